package microraft;

import static microraft.Decoder.MODELS;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.List;
import whitewater.Disk;
import whitewater.Entry;
import whitewater.Host;
import whitewater.Member;
import whitewater.Snapshot;
import whitewater.Start;

/** Reads what {@link Store} has saved. */
final class Recovery {
  private Recovery() {}

  /**
   * Returns a builder with the disk's state. As in RaftSqliteStore, a disk without a term counts as
   * empty.
   */
  static RaftNode.RaftNodeBuilder builderFor(Host host) {
    Start start = host.start();
    if (host.disk().term() != 0) {
      return RaftNode.newBuilder().setRestoredState(restored(host.disk(), start));
    }
    return RaftNode.newBuilder()
        .setLocalEndpoint(new Endpoint(start.id()))
        .setInitialGroupMembers(
            start.members().stream().map(Member::id).<RaftEndpoint>map(Endpoint::new).toList(),
            start.voters().stream().<RaftEndpoint>map(Endpoint::new).toList());
  }

  private static RestoredRaftState restored(Disk disk, Start start) {
    List<LogEntry> entries = new ArrayList<>();
    for (Entry entry : disk.entries()) {
      entries.add(Decoder.loaded(disk.firstIndex() + entries.size(), entry));
    }
    return new RestoredRaftState(
        MODELS
            .createRaftEndpointPersistentStateBuilder()
            .setLocalEndpoint(new Endpoint(start.id()))
            .setVoting(new Decoder(disk.keys().get(Store.IS_VOTING)).flag())
            .build(),
        new Decoder(disk.keys().get(Store.INITIAL_MEMBERS)).view(),
        MODELS
            .createRaftTermPersistentStateBuilder()
            .setTerm((int) disk.term())
            .setVotedFor(disk.votedFor() == 0 ? null : new Endpoint(disk.votedFor()))
            .build(),
        disk.snapshot().map(snapshot -> inChunks(snapshot, start.chunk())).orElse(null),
        entries);
  }

  private static SnapshotEntry inChunks(Snapshot snapshot, long size) {
    RaftGroupMembersView members = new Decoder(snapshot.metadata()).view();
    List<byte[]> parts = Machine.split(snapshot.state(), size);
    List<SnapshotChunk> chunks = new ArrayList<>();
    for (byte[] part : parts) {
      chunks.add(
          MODELS
              .createSnapshotChunkBuilder()
              .setIndex(snapshot.index())
              .setTerm((int) snapshot.term())
              .setSnapshotChunkIndex(chunks.size())
              .setSnapshotChunkCount(parts.size())
              .setGroupMembersView(members)
              .setOperation(part)
              .build());
    }
    return MODELS
        .createSnapshotEntryBuilder()
        .setIndex(snapshot.index())
        .setTerm((int) snapshot.term())
        .setGroupMembersView(members)
        .setSnapshotChunks(chunks)
        .build();
  }
}
