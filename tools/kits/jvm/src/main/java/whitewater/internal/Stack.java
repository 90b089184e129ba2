package whitewater.internal;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Finds the user's code on a stack, between that of the JDK and that of the kit. */
public final class Stack {
  private static final int MOST_METHODS = 30;
  private static final String RUNTIME = "(javax?|jdk|sun|com\\.sun|kotlin|scala)\\..*";
  private static final String JDK_OR_KIT = RUNTIME + "|whitewater\\.(internal\\.)?[^.]*";

  private Stack() {}

  /** Returns the innermost place in the user's code, such as "Node.start (Node.java:12)". */
  public static String caller() {
    return caller(new Throwable());
  }

  /** Returns the innermost place in the user's code at which a stack was taken. */
  public static String caller(Throwable stack) {
    return ofUser(stack)
        .findFirst()
        .map(frame -> name(frame) + " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")")
        .orElse("the adapter");
  }

  /**
   * Returns the user's methods in which an exception arose, the innermost first. If it is the kit's
   * own, "whitewater.panic" comes before them, so the library gets no blame.
   */
  public static List<String> methods(Throwable thrown) {
    Stream<String> names = ofUser(thrown).limit(MOST_METHODS).map(Stack::nameAndPlace);
    if (thrown instanceof StackOverflowError) {
      // The compiler decides where a recursion overflows, so name its methods in a fixed order.
      names = ofUser(thrown).skip(MOST_METHODS).map(Stack::name).distinct().sorted();
    }
    return (isInKit(thrown) ? Stream.concat(Stream.of("whitewater.panic"), names) : names).toList();
  }

  /**
   * Returns true if an exception arose in the kit's public package. The package internal doesn't
   * count. It replaces parts of the JDK, so a library may fail in it, as with a task for an
   * executor that it has shut down. And a library's endless recursion may overflow anywhere.
   */
  private static boolean isInKit(Throwable thrown) {
    var types = Stream.of(thrown.getStackTrace()).map(StackTraceElement::getClassName);
    String innermost = types.filter(type -> !type.matches(RUNTIME)).findFirst().orElse("");
    return innermost.matches("whitewater\\.[^.]*") && !(thrown instanceof VirtualMachineError);
  }

  /** Returns the innermost class whose static initializer is running. */
  public static Optional<String> initializer() {
    return StackWalker.getInstance()
        .walk(
            frames -> frames.filter(frame -> frame.getMethodName().equals("<clinit>")).findFirst())
        .map(StackWalker.StackFrame::getClassName);
  }

  /** Returns true if runAsync or supplyAsync has made this wrapper for what its task has thrown. */
  public static boolean endsAsyncTask(Throwable wrapper) {
    String future = CompletableFuture.class.getName();
    return Stream.of(wrapper.getStackTrace())
        .map(StackTraceElement::getClassName)
        .dropWhile(future::equals)
        .limit(1)
        .anyMatch(type -> type.startsWith(future + "$Async"));
  }

  private static Stream<StackTraceElement> ofUser(Throwable thrown) {
    return Stream.of(thrown.getStackTrace())
        .filter(frame -> !frame.getClassName().matches(JDK_OR_KIT));
  }

  /** Returns "Node.start", a tab, and "org/raft/Node.java:12", if the class has line numbers. */
  private static String nameAndPlace(StackTraceElement frame) {
    String type = frame.getClassName();
    String folder = type.substring(0, type.lastIndexOf('.') + 1).replace('.', '/');
    String place = "\t" + folder + frame.getFileName() + ":" + frame.getLineNumber();
    return name(frame) + (frame.getLineNumber() > 0 ? place : "");
  }

  /** Names a lambda after the method around it, because its number changes with any edit. */
  private static String name(StackTraceElement frame) {
    String type = frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1);
    String method = frame.getMethodName().replaceFirst("^lambda\\$([^$]*)\\$.*", "$1");
    return method.equals("new") || method.startsWith("<") ? type : type + "." + method;
  }
}
