package whitewater.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Repeats the adapter's command with the flags and the agent that a simulation needs. */
public final class Launcher {
  private static final List<String> FLAGS =
      List.of(
          // All identity hashes are the same, so the order of a HashMap of enums repeats.
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:hashCode=2",
          // Otherwise, an exception loses its message and stack once its method is compiled.
          "-XX:-OmitStackTraceInFastThrow",
          "-enableassertions",
          "--finalization=disabled", // finalizers would run on a real thread
          // A job has one processor. This also chooses the serial collector.
          "-XX:ActiveProcessorCount=1",
          // The optimizing compiler would take half of a JVM's first 20 seconds.
          "-XX:TieredStopAtLevel=1",
          "-Xms96m",
          "-Xmx640m",
          "-XX:+ExitOnOutOfMemoryError",
          // Whitewater may kill the JVM, which would leave this data in a temporary file.
          "-XX:-UsePerfData",
          // Standard output belongs to the pipe.
          "-XX:+DisplayVMOutputToStderr",
          "-Xlog:disable",
          "-Xlog:all=warning:stderr",
          "--add-opens=java.base/java.lang=ALL-UNNAMED");

  private Launcher() {}

  /**
   * Returns if this JVM has the agent, and no other thread. Without the agent, runs the same
   * command in a second JVM that has it, and exits with that one's code.
   */
  public static void requirePreparedJvm() throws IOException {
    if (Agent.isInstalled()) {
      refuseThreads();
      return;
    }
    String input = Files.readSymbolicLink(Path.of("/proc/self/fd/0")).toString();
    if (input.startsWith("/dev/")) {
      System.err.println(
          "This is an adapter, which Whitewater runs. Pass its command to --raft-command.");
      System.exit(2);
    }
    String jar = writeAgent().toString();
    List<String> command = new ArrayList<>(FLAGS);
    command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Xbootclasspath/a:".concat(jar));
    command.add(String.join("", "-javaagent:", jar, "=", jar));
    command.addAll(arguments()); // the user's flags come last, so they win
    try {
      int code = new ProcessBuilder(command).inheritIO().start().waitFor();
      Files.deleteIfExists(Path.of(jar));
      System.exit(code);
    } catch (InterruptedException failure) {
      throw new IOException(failure);
    }
  }

  /**
   * Exits if a thread that {@code main} has started still runs. A server could pass it work through
   * any shared object, which no hook would see.
   */
  private static void refuseThreads() throws IOException {
    for (var started : Hooks.THREADS.entrySet()) {
      try {
        started.getKey().join(500); // the threads of a closed pool end a bit later
      } catch (InterruptedException failure) {
        throw new IOException(failure);
      }
      if (started.getKey().isAlive()) {
        String place = Stack.caller(started.getValue());
        System.err.println(place + " starts a real thread; end it before Raft.serve()");
        System.exit(2);
      }
    }
  }

  /** Returns this JVM's arguments from /proc, because ProcessHandle cuts a long class path off. */
  private static List<String> arguments() throws IOException {
    byte[] line = Files.readAllBytes(Path.of("/proc/self/cmdline"));
    String[] words = new String(line, System.getProperty("sun.jnu.encoding")).split("\0", -1);
    return Arrays.asList(words).subList(1, words.length - 1);
  }

  /** Writes a jar that names the agent, and holds what the JDK's own classes must see. */
  private static Path writeAgent() throws IOException {
    // Files.createTempFile would load 200 classes for its random name.
    String name = "whitewater-agent-".concat(Long.toHexString(new Random().nextLong()));
    Path jar = Path.of(System.getProperty("java.io.tmpdir"), name);
    try (var zip = new ZipOutputStream(Files.newOutputStream(jar, StandardOpenOption.CREATE_NEW))) {
      zip.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
      String manifest = "Premain-Class: whitewater.internal.Agent\nCan-Retransform-Classes: true\n";
      zip.write(manifest.getBytes(StandardCharsets.UTF_8));
      for (Class<?> type : Hooks.class.getNestMembers()) {
        String file = type.getName().replace('.', '/').concat(".class");
        zip.putNextEntry(new ZipEntry(file));
        try (InputStream bytes = type.getClassLoader().getResourceAsStream(file)) {
          bytes.transferTo(zip);
        }
      }
    }
    return jar;
  }
}
