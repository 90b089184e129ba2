/**
 * Connects a Raft on the JVM to Whitewater, a deterministic simulator.
 *
 * <p>An adapter is a program. It describes its library with {@link whitewater.Raft}, and implements
 * {@link whitewater.Server}. Each start of a server gets a {@link whitewater.Host}, which is its
 * disk, network, and clock. {@link whitewater.Search} runs the adapter from a test.
 *
 * <pre>{@code
 * public final class Adapter implements Server {
 *   public static void main(String[] arguments) {
 *     Raft.named("mine", "1.0").supports(Supports.PRE_VOTE).serve(Adapter::new);
 *   }
 *
 *   Adapter(Host host) { ... }
 * }
 * }</pre>
 *
 * <p>Servers, indexes, and terms count from 1, and 0 means none. Everything runs on one thread. The
 * kit doesn't copy arrays of bytes, so don't change one that you have passed or received.
 */
package whitewater;
