package microraft;

import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import whitewater.Entry;

/** Reads what {@link Encoder} has written. */
final class Decoder {
  static final RaftModelFactory MODELS = new DefaultRaftModelFactory();
  static final String GROUP = "group";

  private final ByteBuffer in;

  Decoder(byte[] data) {
    in = ByteBuffer.wrap(data);
  }

  /** Converts the entry at this index of Whitewater's log to one of the library. */
  static LogEntry loaded(long index, Entry entry) {
    Object operation =
        switch (entry.kind()) {
          case NOOP -> Machine.Marker.NEW_TERM;
          case CONFIGURATION -> new Decoder(entry.data()).change();
          default -> entry.command();
        };
    return MODELS
        .createLogEntryBuilder()
        .setIndex(index)
        .setTerm((int) entry.term())
        .setOperation(operation)
        .build();
  }

  long number() {
    return in.getLong();
  }

  int integer() {
    return (int) number();
  }

  boolean flag() {
    return number() != 0;
  }

  List<RaftEndpoint> servers() {
    return list(() -> new Endpoint(integer()));
  }

  RaftGroupMembersView view() {
    return MODELS
        .createRaftGroupMembersViewBuilder()
        .setLogIndex(number())
        .setMembers(servers())
        .setVotingMembers(servers())
        .build();
  }

  UpdateRaftGroupMembersOp change() {
    return MODELS
        .createUpdateRaftGroupMembersOpBuilder()
        .setMembers(servers())
        .setVotingMembers(servers())
        .setEndpoint(new Endpoint(integer()))
        .setMode(MembershipChangeMode.values()[integer()])
        .build();
  }

  List<LogEntry> entries() {
    return list(this::entry);
  }

  SnapshotChunk chunkOrNull() {
    if (!flag()) {
      return null;
    }
    return MODELS
        .createSnapshotChunkBuilder()
        .setIndex(number())
        .setTerm(integer())
        .setSnapshotChunkIndex(integer())
        .setSnapshotChunkCount(integer())
        .setGroupMembersView(view())
        .setOperation(bytes())
        .build();
  }

  private LogEntry entry() {
    long index = number();
    return loaded(index, new Entry(number(), Entry.Kind.values()[integer()], 0, bytes()));
  }

  private byte[] bytes() {
    byte[] data = new byte[integer()];
    in.get(data);
    return data;
  }

  private <T> List<T> list(Supplier<T> next) {
    List<T> items = new ArrayList<>();
    for (int left = integer(); left > 0; left--) {
      items.add(next.get());
    }
    return items;
  }
}
