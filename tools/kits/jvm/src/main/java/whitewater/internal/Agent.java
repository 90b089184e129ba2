package whitewater.internal;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Redirects the calls by which code reaches the real machine, as its classes are loaded. So a
 * library needs no patch. {@link Hooks} gets the calls.
 */
public final class Agent implements ClassFileTransformer {
  private static boolean isInstalled;

  // A member such as "java/lang/Thread.start0()" maps to the hook that replaces it. inJdk has one
  // such map for each class of the JDK that is rewritten, or for a package, whose name ends in "/".
  private final Map<String, ClassFile.Target> inLibraries = new HashMap<>();
  private final Map<String, Map<String, ClassFile.Target>> inJdk = new HashMap<>();
  private final Map<String, ClassFile.Target> hooks = new HashMap<>();

  private Agent() {
    for (Class<?> owner : List.of(Hooks.class, Logging.class)) {
      for (Method method : owner.getMethods()) {
        hooks.put(method.getName(), ClassFile.Target.of(method));
      }
    }
    redirectClocks();
    redirectRandomness();
    redirectThreads();
    everywhere("java/lang/ProcessHandle.pid()", "idOfProcess");
    String management = "sun/management/VMManagementImpl";
    inJdk(management.concat(".getProcessId()"), "processId", management);
    everywhere("org/slf4j/LoggerFactory.getILoggerFactory()", "loggerFactory");
    inJdk(ClassFile.END_OF_CONSTRUCTOR, "created", "lang/RuntimeException", "lang/Error");
  }

  private void redirectClocks() {
    String nanoTime = "java/lang/System.nanoTime()";
    everywhere(nanoTime, "nanoTime");
    inJdk(nanoTime, "clockOfWaits", "util/concurrent/", "util/concurrent/locks/");
    everywhere(
        "java/lang/System.currentTimeMillis()",
        "currentTimeMillis",
        "util/Date",
        "util/GregorianCalendar",
        "text/SimpleDateFormat",
        "sun/util/locale/provider/CalendarProviderImpl",
        "time/Clock$SystemClock",
        "time/Clock$SystemInstantSource");
    inJdk("jdk/internal/misc/VM.getNanoTimeAdjustment(J)", "nanosSince", "time/Clock");
    everywhere("java/lang/management/RuntimeMXBean.getStartTime()", "startTime");
    everywhere("java/lang/management/RuntimeMXBean.getUptime()", "uptime");
    String system = "com/sun/management/internal/OperatingSystemImpl";
    inJdk(system.concat(".getProcessCpuTime0()"), "cpuTimeOfProcess", system);
    String threads = "sun/management/ThreadImpl";
    inJdk(threads.concat(".getThreadTotalCpuTime0(J)"), "cpuTime", threads);
    inJdk(threads.concat(".getThreadUserCpuTime0(J)"), "cpuTime", threads);
  }

  /**
   * Lets the JDK's generators draw from the running server, unless their user has given them a
   * seed. {@link Hooks} explains how it recognizes a Random without one.
   */
  private void redirectRandomness() {
    String atomic = "java/util/concurrent/atomic/AtomicLong";
    inJdk("java/util/Random.seedUniquifier()", "noSeed", "util/Random");
    inJdk("java/lang/System.nanoTime()", "zero", "util/Random");
    inJdk(atomic.concat(".get()"), "stateOfRandom", "util/Random");
    inJdk(atomic.concat(".compareAndSet(JJ)"), "advanceRandom", "util/Random");
    inJdk(
        atomic.concat(".getAndAdd(J)"), "newSeed", "util/SplittableRandom", "jdk/internal/random/");
    inJdk(
        "java/util/concurrent/ThreadLocalRandom.nextSeed()",
        "nextSeed",
        "util/concurrent/ThreadLocalRandom");
    String secure = "security/SecureRandom";
    inJdk("java/security/SecureRandomSpi.engineNextBytes([B)", "nextBytes", secure);
    inJdk("java/security/SecureRandomSpi.engineGenerateSeed(I)", "generateSeed", secure);
    // Each JVM draws another order for Set.of and Map.of.
    for (String type : List.of("Set12", "Set12$1", "SetN$SetNIterator", "MapN$MapNIterator")) {
      String user = "util/ImmutableCollections$".concat(type);
      inJdk("java/util/ImmutableCollections.SALT32L", "zero", user);
      inJdk("java/util/ImmutableCollections.REVERSE", "isReversed", user);
    }
  }

  private void redirectThreads() {
    inJdk("java/lang/Thread.start0()", "startThread", "lang/Thread");
    inJdk("java/lang/Thread.sleepNanos0(J)", "sleep", "lang/Thread");
    // Every other wait ends up in one of these classes, which first ask for the current thread.
    String asks = "java/lang/Thread.currentThread()";
    inJdk(asks, "blockingThread", "lang/Object", "util/concurrent/locks/LockSupport");
    inJdk(asks, "blockingThread", "nio/channels/spi/AbstractSelector");
    everywhere("java/lang/ref/Cleaner.register(Ljava/lang/Object;Ljava/lang/Runnable;)", "cleanup");
  }

  /** Redirects a member in all libraries, and in these classes of the JDK. */
  private void everywhere(String member, String hook, String... classesOfJdk) {
    inLibraries.put(member, hooks.get(hook));
    inJdk(member, hook, classesOfJdk);
  }

  /** Redirects a member only in these classes of the JDK. Their names leave out "java/". */
  private void inJdk(String member, String hook, String... classes) {
    for (String type : classes) {
      String name = type.contains("sun/") || type.startsWith("jdk/") ? type : "java/".concat(type);
      inJdk.putIfAbsent(name, new HashMap<>());
      inJdk.get(name).put(member, hooks.get(hook));
    }
  }

  /** Runs before {@code main}, with the jar that {@link Launcher} has written. */
  public static void premain(String jar, Instrumentation jvm)
      throws IOException, NoSuchMethodException, UnmodifiableClassException {
    Hooks.simulate(null); // initializes Hooks before the JDK relies on it
    Thread.class.getDeclaredMethod("sleepNanos0", long.class); // stops a JDK that has renamed it
    var agent = new Agent();
    List<Class<?>> classes = new ArrayList<>();
    jvm.addTransformer(agent, true);
    for (Class<?> type : jvm.getAllLoadedClasses()) {
      if (agent.targetsInJdk(type.getName().replace('.', '/')) != null) {
        classes.add(type);
      }
    }
    jvm.retransformClasses(classes.toArray(new Class<?>[0]));
    Logging.captureStandardOutput();
    Files.delete(Path.of(jar)); // later, Whitewater may kill both JVMs
    isInstalled = true;
  }

  private Map<String, ClassFile.Target> targetsInJdk(String name) {
    return inJdk.getOrDefault(name, inJdk.get(name.substring(0, name.lastIndexOf('/') + 1)));
  }

  static boolean isInstalled() {
    return isInstalled;
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
    boolean isOfJdk = loader == null || loader == ClassLoader.getPlatformClassLoader();
    Map<String, ClassFile.Target> targets = isOfJdk ? targetsInJdk(name) : inLibraries;
    try {
      return targets == null ? null : new ClassFile(bytes).redirect(targets);
    } catch (IOException | RuntimeException failure) {
      // The JVM would ignore the exception, and runs wouldn't repeat.
      System.err.printf("Whitewater's kit can't read the class %s: %s%n", name, failure);
      Runtime.getRuntime().halt(2);
      return null;
    }
  }
}
