/**
 * Connects a Raft on the JVM to Whitewater, a deterministic simulator.
 *
 * <p>An adapter is a program. It describes its library with {@link whitewater.Raft}, and implements
 * {@link whitewater.Server}. Each start of a server gets a {@link whitewater.Host}, which is its
 * disk, network, and clock. {@link whitewater.Search} runs the adapter from a test.
 *
 * <p>This is a whole adapter, for a cluster of one server:
 *
 * <pre>{@code
 * public final class Alone implements Server {
 *   private final Host host;
 *   private final Disk disk;
 *
 *   public static void main(String[] arguments) {
 *     Raft.named("alone", "1.0").serve(Alone::new);
 *   }
 *
 *   Alone(Host host) {
 *     this.host = host;
 *     disk = host.disk();
 *     disk.save().vote(disk.term() + 1, host.start().id()).sync();
 *     long index = 0;
 *     for (Entry entry : disk.entries()) {
 *       host.apply(++index, entry.command());
 *     }
 *   }
 *
 *   public void propose(long id, byte[] command) {
 *     long index = disk.lastIndex() + 1;
 *     disk.save().append(index, List.of(Entry.command(disk.term(), command))).sync();
 *     host.apply(index, command);
 *   }
 *
 *   public Status status() {
 *     return new Status(Role.LEADER, disk.term()).commitIndex(disk.lastIndex());
 *   }
 * }
 * }</pre>
 *
 * <p>Servers, indexes, and terms count from 1, and 0 means none. Everything runs on one thread. The
 * kit doesn't copy arrays of bytes, so don't change one that you have passed or received.
 *
 * <p>An adapter can also be a class among your own tests. Add the folder {@code
 * /usr/share/whitewater/guests/jvm/src/main/java} to their sources. Maven does that with the goal
 * {@code add-test-source} of {@code build-helper-maven-plugin}, and needs {@code mvn clean} after
 * an upgrade of Whitewater. With a {@code module-info.java}, set {@code useModulePath} to false.
 * Gradle has {@code sourceSets.test.java.srcDir}. For any other tool, {@code whitewater-jvm
 * classpath} compiles the kit, and prints the folder of its classes.
 *
 * <p>These are the rarer limits:
 *
 * <ul>
 *   <li>The clock stands still during an event, so a loop that waits for it hangs.
 *   <li>{@code CompletableFuture.orTimeout} starts a thread, so use {@link whitewater.Host#after}.
 *   <li>An exception in a later stage of a future, such as {@code thenApply}, goes unnoticed.
 *   <li>A {@code ThreadLocal}, a static {@code Random} with a seed, and a static {@code
 *       SplittableRandom} survive from run to run, so runs may not repeat.
 *   <li>The uptime and CPU times in {@code ManagementFactory}'s beans are simulated. Load, memory,
 *       the collector's statistics, and the uptime in an {@code MBeanServer} are real.
 *   <li>Finalizers never run, and a {@code Cleaner}'s action runs only if you call {@code clean}.
 *   <li>All identity hashes are equal, so a large map is slow if its keys lack a {@code hashCode}.
 *   <li>The heap has 640 MB, unless you pass {@code -Xmx} to {@code java}.
 *   <li>The trace gets log lines from the level {@code info} on. A flag such as {@code
 *       -Dwhitewater.log=debug} changes that, also in {@code JDK_JAVA_OPTIONS}.
 * </ul>
 *
 * <p>The kit has five layers. A class uses only those that this list names before it.
 *
 * <ol>
 *   <li>The package {@code internal}: frames, timers, and the agent that redirects the JDK's calls.
 *   <li>{@code Guard}, through which each action of a server passes, and {@code Serial}.
 *   <li>Values, such as {@code Entry}, {@code Message}, {@code Status}, and {@code Start}.
 *   <li>One server: {@code Server}, {@code DiskState}, {@code Save}, {@code Disk}, {@code Network},
 *       {@code Settings}, {@code Boot}, {@code Host}, {@code Sandbox}, {@code Incarnation}.
 *   <li>The entry points: {@code Conversation} and {@code Raft} serve, and {@code JavaCommand} and
 *       {@code Search} start a search.
 * </ol>
 */
package whitewater;
