package whitewater.internal;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Leads SLF4J and standard output into the trace. Each logger is a proxy, so the kit works with any
 * version of SLF4J, and leaves the logging of a project's other tests alone.
 */
public final class Logging implements InvocationHandler {
  private static final List<String> LEVELS = List.of("trace", "debug", "info", "warn", "error");
  private static final int LOWEST_LEVEL = lowestLevel();
  private static final int ERROR = LEVELS.indexOf("error");

  private static final Lines LINES = new Lines();

  private final String name;

  private Logging(String name) {
    this.name = name;
  }

  private static int lowestLevel() {
    String level = System.getProperty("whitewater.log", "info").toLowerCase(Locale.ROOT);
    if (!LEVELS.contains(level)) {
      System.err.println("whitewater.log must be one of " + LEVELS + ", not '" + level + "'");
      System.exit(2);
    }
    return LEVELS.indexOf(level);
  }

  /** Replaces the factory that SLF4J would look for. */
  public static Object loggerFactory() throws ClassNotFoundException {
    return proxy(
        "org.slf4j.ILoggerFactory",
        (factory, method, arguments) ->
            method.getName().equals("getLogger")
                ? proxy("org.slf4j.Logger", new Logging((String) arguments[0]))
                : method.invoke(Logging.class, arguments));
  }

  private static Object proxy(String type, InvocationHandler handler)
      throws ClassNotFoundException {
    Class<?>[] interfaces = {Class.forName(type)};
    return Proxy.newProxyInstance(interfaces[0].getClassLoader(), interfaces, handler);
  }

  /**
   * Calls the supplier as if no server were running. Only a recorded run asks for such text. If a
   * toString() drew one of the server's random numbers, the replay would differ from the search.
   */
  public static String isolated(Supplier<String> text) {
    Hooks.Simulation server = Hooks.simulation();
    Hooks.simulate(null);
    try {
      return text.get();
    } catch (RuntimeException | AssertionError failure) {
      return "(no text, because of " + failure + ")";
    } finally {
      Hooks.simulate(server);
    }
  }

  @Override
  public Object invoke(Object logger, Method method, Object[] arguments) throws Throwable {
    return switch (method.getName()) {
      // The levels don't depend on whether the run is traced, or a replay would run other code.
      case "isTraceEnabled" -> LOWEST_LEVEL <= 0;
      case "isDebugEnabled" -> LOWEST_LEVEL <= 1;
      case "isInfoEnabled" -> LOWEST_LEVEL <= 2;
      case "isWarnEnabled" -> LOWEST_LEVEL <= 3;
      case "isErrorEnabled" -> true;
      case "trace", "debug", "info", "warn", "error" -> {
        log(LEVELS.indexOf(method.getName()), method, arguments);
        yield null;
      }
      case "getName", "toString" -> name;
      case "hashCode" -> name.hashCode();
      case "equals" -> logger == arguments[0];
      default -> InvocationHandler.invokeDefault(logger, method, arguments);
    };
  }

  private static boolean isShown(int level) {
    return level >= LOWEST_LEVEL && Hooks.isSimulating() && Hooks.simulation().isRecorded();
  }

  /**
   * Handles a call such as {@code logger.info(pattern, values)}. Formats the line only if the trace
   * shows it, but reports the exceptions of an error in every run, because they may be findings.
   */
  private static void log(int level, Method method, Object[] arguments) {
    if (level == ERROR ? !Hooks.isSimulating() : !isShown(level)) {
      return;
    }
    int pattern = method.getParameterTypes()[0] == String.class ? 0 : 1; // a Marker may come first
    Object[] values =
        method.isVarArgs() && arguments[pattern + 1] instanceof Object[] given
            ? given
            : Arrays.copyOfRange(arguments, pattern + 1, arguments.length);
    if (isShown(level)) {
      String text = isolated(() -> format(String.valueOf(arguments[pattern]), values));
      Hooks.simulation().log(LEVELS.get(level).toUpperCase(Locale.ROOT) + " " + text);
    }
    for (Object value : values) {
      if (level == ERROR && value instanceof Throwable thrown) {
        Hooks.simulation().swallowed(thrown);
      }
    }
  }

  /** Puts the values into the pattern's {@code {}}, as SLF4J does. Appends a further exception. */
  private static String format(String pattern, Object[] values) {
    var line = new StringBuilder();
    int copied = 0;
    for (Object value : values) {
      int hole = pattern.indexOf("{}", copied);
      if (hole >= 0) {
        String inBrackets = Arrays.deepToString(new Object[] {value});
        line.append(pattern, copied, hole).append(inBrackets, 1, inBrackets.length() - 1);
        copied = hole + 2;
      } else if (value instanceof Throwable) {
        return line + pattern.substring(copied) + ": " + value;
      }
    }
    return line + pattern.substring(copied);
  }

  static void captureStandardOutput() {
    System.setOut(new PrintStream(LINES, false, StandardCharsets.UTF_8));
    System.setErr(new Errors());
  }

  /**
   * Standard error, on which printStackTrace() counts as logging an error. That method begins with
   * println(this).
   */
  private static final class Errors extends PrintStream {
    Errors() {
      super(System.err, true, StandardCharsets.UTF_8);
    }

    @Override
    public void println(Object printed) {
      super.println(printed);
      if (printed instanceof Throwable thrown && Hooks.isSimulating()) {
        Hooks.simulation().swallowed(thrown);
      }
    }
  }

  /** Ends the running server's last line, which would otherwise go to the next server. */
  public static void endLine() {
    if (LINES.line.size() > 0) {
      LINES.write('\n');
    }
  }

  /** An output stream that logs each line for the running server, or else to standard error. */
  private static final class Lines extends OutputStream {
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    @Override
    public void write(int next) {
      Hooks.Simulation server = Hooks.simulation();
      if (server == null) {
        System.err.write(next);
      } else if (server.isRecorded() && next == '\n') {
        server.log(line.toString(StandardCharsets.UTF_8));
        line.reset();
      } else if (server.isRecorded()) {
        line.write(next);
      }
    }
  }
}
