package alone;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import whitewater.Search;

/** Runs a search as a test runner does that has a class loader of its own. */
final class Runner {
  private Runner() {}

  /** Takes the folder of the adapter's classes, an unlucky term, scenarios, and more arguments. */
  public static void main(String[] words) throws Exception {
    try (var loader = new URLClassLoader(new URL[] {Path.of(words[0]).toUri().toURL()})) {
      Search search = Search.of(loader.loadClass("alone.Alone"));
      if (!words[2].isEmpty()) {
        search.scenarios(words[2]).seeds(1, 2);
      }
      search.flags("-Dname=it's \"alone\"", "-Dunlucky=" + words[1]).args("--jobs=1");
      search.args(Arrays.copyOfRange(words, 3, words.length)).run();
    }
  }
}
