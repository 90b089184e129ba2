package whitewater;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A search for bugs, which a test of JUnit or any other framework runs.
 *
 * <pre>{@code
 * Search.of(Adapter.class).scenarios("@election").seeds(1, 500).args("--set=nodes=5").run();
 * }</pre>
 *
 * <p>If the working directory or one above it has a {@code whitewater.toml}, the search is {@code
 * whitewater test} with this adapter. So it has the file's scenarios, seeds, and known failures.
 * Otherwise, the swarm draws one scenario per seed, by default for the seeds 1 to 100. The methods
 * of this class override these choices.
 *
 * <p>The program is {@code whitewater} on the {@code PATH}, unless the variable {@code WHITEWATER}
 * names another. The adapter runs in JVMs of its own, with the test's class path.
 */
public final class Search {
  private static final String INSTALL =
      "The kit doesn't include the program. Install Whitewater's package, or run tools/demo in a"
          + " clone of its repository, which builds build/release/tools/whitewater. Put the program"
          + " on the PATH, or set WHITEWATER to its path.";

  private final JavaCommand adapter;
  private final List<String> scenarios = new ArrayList<>();
  private final List<String> args = new ArrayList<>();
  private final List<String> flags = new ArrayList<>();
  private List<String> seeds = List.of();

  private Search(JavaCommand adapter) {
    this.adapter = adapter;
  }

  /** Returns a search with the adapter that the {@code main} method of this class serves. */
  public static Search of(Class<?> adapter) {
    return new Search(new JavaCommand(adapter));
  }

  /** Sets the range of seeds to search, including the last. */
  public Search seeds(long first, long last) {
    seeds = List.of("--seeds=" + first + ".." + last);
    return this;
  }

  /** Runs only these scenarios: files, folders, or names such as {@code @all}. */
  public Search scenarios(String... names) {
    scenarios.addAll(List.of(names));
    return this;
  }

  /**
   * Passes more arguments to the program, such as {@code --profile=nightly}. With one that only
   * {@code whitewater explore} has, the search ignores {@code whitewater.toml}, and prints that.
   */
  public Search args(String... words) {
    args.addAll(List.of(words));
    return this;
  }

  /** Passes flags such as {@code -Dname=value} to the adapter's JVMs, which lack the test's. */
  public Search flags(String... words) {
    flags.addAll(List.of(words));
    return this;
  }

  /**
   * Searches, and prints the summary.
   *
   * @throws AssertionError with the report of each shrunk failure, or with the reason why the
   *     program can't search. The results then stay on disk, for the commands in that report.
   */
  public void run() {
    try {
      Path folder = Files.createTempDirectory(Files.createDirectories(outputFolder()), "search-");
      List<String> words = new ArrayList<>(List.of("kit", "search"));
      words.add("--raft-command=" + adapter.saveIn(folder, flags));
      words.add("--out=" + folder.resolve("results"));
      Stream.of(seeds, args, List.of("--"), scenarios).forEach(words::addAll);
      Path output = folder.resolve("output.txt");
      int exitCode = execute(words, output);
      // Files.readString would throw if a library has printed anything but UTF-8.
      String printed = new String(Files.readAllBytes(output), UTF_8);
      if (exitCode != 0) {
        throw new AssertionError("whitewater exited with %d%n%s".formatted(exitCode, printed));
      }
      System.out.print(printed); // the summary names each check that was skipped
      delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a folder that the build tool cleans: Gradle has build, Maven and sbt have target. */
  private static Path outputFolder() {
    boolean isGradle = System.getProperty("org.gradle.test.worker") != null;
    return Path.of(isGradle ? "build" : "target", "whitewater").toAbsolutePath();
  }

  // The output goes to a file, because JUnit's @Timeout couldn't interrupt a read from a pipe.
  private static int execute(List<String> words, Path output) {
    String chosen = System.getenv().getOrDefault("WHITEWATER", "");
    ProcessBuilder builder = new ProcessBuilder(chosen.isEmpty() ? "whitewater" : chosen);
    builder.command().addAll(words);
    Process process;
    try {
      process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    } catch (IOException e) {
      throw new AssertionError(e.getMessage() + "\n" + INSTALL, e);
    }
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new AssertionError("The search was interrupted. Its output is in " + output, e);
    }
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
