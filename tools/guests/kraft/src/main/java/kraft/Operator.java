package kraft;

import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.errors.NotLeaderException;
import whitewater.Change;
import whitewater.Host;

/** Makes the requests of the tools kafka-metadata-quorum and kafka-features. */
record Operator(Host host, KafkaRaftClient<?> client) {
  /** Requests a change of voters once. Whitewater repeats the change until it has taken effect. */
  void change(Change change) {
    int id = change.id();
    if (!client.kraftVersion().isReconfigSupported()) {
      upgrade();
    } else if (change.kind() == Change.Kind.REMOVE) {
      submit(RaftUtil.removeVoterRequest(Addresses.CLUSTER_ID, Addresses.key(id)));
    } else {
      // RaftUtil.addVoterRequest would do, but it has other parameters before Kafka 4.2.
      submit(
          new AddRaftVoterRequestData()
              .setClusterId(Addresses.CLUSTER_ID)
              .setTimeoutMs(QuorumConfig.DEFAULT_QUORUM_REQUEST_TIMEOUT_MS)
              .setVoterId(id)
              .setVoterDirectoryId(Addresses.directory(id))
              .setListeners(Addresses.endpoints(id).toAddVoterRequest()));
    }
  }

  /** Turns static voters into dynamic ones. The leader refuses until it has heard from each. */
  void upgrade() {
    try {
      Version.upgrade(client);
    } catch (NotLeaderException | InvalidUpdateVersionException refusal) {
      host.log(refusal.getMessage());
    }
  }

  void describe() {
    submit(RaftUtil.singletonDescribeQuorumRequest(Addresses.PARTITION));
  }

  private void submit(ApiMessage request) {
    Channel.submit(host, client, request, response -> host.log(response.toString()));
  }
}
