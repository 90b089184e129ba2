package kraft;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import whitewater.Start;

/** The names and addresses by which Kafka knows the servers. No address is ever resolved. */
final class Addresses {
  static final String CLUSTER_ID = "whitewater";
  static final TopicPartition PARTITION = new TopicPartition("__cluster_metadata", 0);
  static final ListenerName LISTENER = new ListenerName("CONTROLLER");
  static final SupportedVersionRange VERSIONS = new SupportedVersionRange((short) 0, (short) 1);

  private static final int PORT = 9093;

  private Addresses() {}

  static Uuid directory(int id) {
    return new Uuid(1, id);
  }

  static ReplicaKey key(int id) {
    return ReplicaKey.of(id, directory(id));
  }

  static InetSocketAddress address(int id) {
    return InetSocketAddress.createUnresolved("n" + id, PORT);
  }

  /**
   * Returns the ID in a node's host name, because the client makes up the IDs of its bootstrap
   * servers.
   */
  static int serverAt(Node node) {
    return Integer.parseInt(node.host().substring(1));
  }

  /** Returns a server's fixed listener, which an operator names when adding it as a voter. */
  static Endpoints endpoints(int id) {
    return Endpoints.fromInetSocketAddresses(Map.of(LISTENER, address(id)));
  }

  /**
   * Returns a server's listeners. With the option listeners=moving, a second one has a new port at
   * each start.
   */
  static Endpoints listeners(Start start) {
    if (start.option("listeners").equals("fixed")) {
      return endpoints(start.id());
    }
    InetSocketAddress main = address(start.id());
    int port = PORT + 1 + (int) (start.incarnation() % 1000);
    var second = InetSocketAddress.createUnresolved(main.getHostString(), port);
    return Endpoints.fromInetSocketAddresses(
        Map.of(LISTENER, main, new ListenerName("ADMIN"), second));
  }

  /** Returns the servers that this one asks for the leader. */
  static List<InetSocketAddress> bootstrapServers(Start start) {
    List<Integer> ids = start.peers().isEmpty() ? start.voters() : start.peers();
    return ids.stream().map(Addresses::address).toList();
  }

  static VoterSet firstVoters(Start start) {
    Map<Integer, VoterSet.VoterNode> voters = new TreeMap<>();
    for (int id : start.voters()) {
      voters.put(id, VoterSet.VoterNode.of(key(id), endpoints(id), VERSIONS));
    }
    return VoterSet.fromMap(voters);
  }
}
