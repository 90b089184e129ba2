package kraft;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.generated.QuorumStateData;
import org.apache.kafka.server.common.KRaftVersion;
import whitewater.Host;

/** Stands for the file quorum-state, which Kafka syncs and replaces as a whole. */
record ElectionStore(Host host) implements QuorumStateStore {
  private static final String NAME = "quorum-state";

  @Override
  public Optional<ElectionState> readElectionState() {
    return Optional.ofNullable(host.disk().keys().get(NAME)).map(ElectionStore::decode);
  }

  @Override
  public void writeElectionState(ElectionState state, KRaftVersion kraftVersion) {
    short version = kraftVersion.quorumStateVersion();
    byte[] data = MessageUtil.toVersionPrefixedBytes(version, state.toQuorumStateData(version));
    // n1 wins, and saves that it leads in place of its vote. That, too, forbids another vote.
    int self = host.start().id();
    int vote = state.optionalVotedKey().map(ReplicaKey::id).orElse(state.isLeader(self) ? self : 0);
    host.disk().save().vote(state.epoch(), vote).key(NAME, data).sync();
  }

  @Override
  public Path path() {
    return Path.of(NAME);
  }

  @Override
  public void clear() {
    host.disk().save().vote(0, 0).key(NAME, new byte[0]).sync();
  }

  private static ElectionState decode(byte[] data) {
    var input = new ByteBufferAccessor(ByteBuffer.wrap(data));
    return ElectionState.fromQuorumStateData(new QuorumStateData(input, input.readShort()));
  }
}
