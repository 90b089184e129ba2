package whitewater;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The shell command that starts a class of a test in another JVM, also after the test has ended.
 */
record JavaCommand(Class<?> main) {
  /**
   * Returns the shell command. Reports show it, so the long class path goes to a file in the
   * folder.
   */
  String saveIn(Path folder, List<String> flags) throws IOException {
    List<String> words = new ArrayList<>(flags);
    words.addAll(List.of("-cp", String.join(File.pathSeparator, classPath())));
    words.replaceAll(JavaCommand::argumentFileWord);
    Path file = Files.write(folder.resolve("java.args"), words);
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return String.join(" ", shellWord(java), shellWord("@" + file), shellWord(main.getName()));
  }

  // Surefire without a fork loads the tests with a class loader of its own. Then java.class.path
  // has only Maven, so it comes last.
  private Set<String> classPath() {
    Set<String> paths = new LinkedHashSet<>();
    for (ClassLoader loader = main.getClassLoader(); loader != null; loader = loader.getParent()) {
      if (loader instanceof URLClassLoader withUrls) {
        for (URL url : withUrls.getURLs()) {
          paths.add(pathOf(url));
        }
      }
    }
    for (String property : List.of("java.class.path", "jdk.module.path")) {
      for (String path : System.getProperty(property, "").split(File.pathSeparator)) {
        if (!path.isEmpty()) {
          paths.add(new File(path).getAbsolutePath());
        }
      }
    }
    // In a project with a module-info.java, the tests are a patch that is on neither path.
    paths.add(pathOf(main.getProtectionDomain().getCodeSource().getLocation()));
    return paths;
  }

  private static String pathOf(URL url) {
    try {
      return Path.of(url.toURI()).toString();
    } catch (URISyntaxException e) {
      return url.getPath(); // File.toURL doesn't escape a space
    }
  }

  /** Quotes a word for a file of arguments, in which java reads backslashes as escapes. */
  private static String argumentFileWord(String word) {
    return '"' + word.replaceAll("[\\\\\"]", "\\\\$0").replace("\n", "\\n") + '"';
  }

  private static String shellWord(String word) {
    return word.matches("[\\w@./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
