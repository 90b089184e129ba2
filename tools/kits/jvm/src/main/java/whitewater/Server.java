package whitewater;

import java.util.List;
import java.util.function.Consumer;

/**
 * A server from its start until its next crash, which just drops the object. It gets events, and
 * acts through its {@link Host}. A plain Raft needs {@link #receive}, {@link #propose}, and {@link
 * #status}.
 *
 * <pre>{@code
 * public void propose(long id, byte[] command) {
 *   if (!node.submit(command)) {
 *     host.refuse(id, node.leader());
 *   }
 * }
 * }</pre>
 *
 * <p>An exception ends the server, and is a finding, in these cases:
 *
 * <ul>
 *   <li>It escapes from one of these methods, or from a task. A future may hold a checked one.
 *   <li>It is unchecked, and is passed to SLF4J as an error.
 *   <li>It is a failed assertion or a fault that the JVM detects, such as a null pointer, a wrong
 *       index, or a wrong cast. That counts wherever it is caught.
 * </ul>
 */
public interface Server {
  /** Returns the present state. It must not lag behind what the server has saved or sent. */
  Status status();

  /** Takes the data that another server has passed to {@link Host#send}. */
  default void receive(int from, byte[] data) throws Exception {
    throw missing("receive");
  }

  /** Takes the data of another server's {@link Host#call}. It may reply now, later, or never. */
  default void receiveCall(int from, byte[] data, Consumer<Message> reply) throws Exception {
    throw missing("receiveCall");
  }

  /** Appends a command, to {@link Host#apply} it later, or calls {@link Host#refuse}. */
  default void propose(long id, byte[] command) throws Exception {
    throw missing("propose");
  }

  /** Begins a read, which ends with {@link Host#serveRead} or {@link Host#refuse}. */
  default void read(long id) throws Exception {
    throw missing("read");
  }

  /**
   * Begins the next change that leads to the wanted members. Whitewater repeats the call until they
   * are in force.
   */
  default void changeMembers(List<Member> wanted, boolean isJoint) throws Exception {
    throw missing("changeMembers");
  }

  /**
   * Proposes a change of members that Whitewater has planned. The list has one element, unless the
   * change is joint.
   */
  default void changeStep(List<Change> changes, boolean isJoint) throws Exception {
    throw missing("changeStep");
  }

  /** Hands the leadership over. Whitewater repeats the call until that has happened. */
  default void transferLeadership(int to) throws Exception {
    throw missing("transferLeadership");
  }

  /**
   * Receives the state at an applied index, to save it as a snapshot. With {@link
   * Supports#OWN_STATE}, the state is empty.
   */
  default void snapshotTaken(long index, byte[] state) throws Exception {
    throw missing("snapshotTaken");
  }

  /** Begins a client's request, which ends with {@link Host#answer} or {@link Host#refuse}. */
  default void request(long id, Request request) throws Exception {
    throw missing("request");
  }

  /** Does one of {@link Raft#operations}, with a random number for its choices. */
  default void operate(String name, long random) throws Exception {
    throw missing("operate");
  }

  /** Begins an orderly stop, which ends with {@link Host#leave}. */
  default void shutDown() throws Exception {
    throw missing("shutDown");
  }

  /** Runs after each event, once no task is due. Poll your library here, if it needs that. */
  default void idle() throws Exception {}

  private Error missing(String method) {
    return Guard.unsupported(getClass().getName() + " must implement Server." + method);
  }
}
