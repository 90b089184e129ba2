package whitewater;

import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import whitewater.internal.Frame;
import whitewater.internal.Hooks;
import whitewater.internal.Pipe;
import whitewater.internal.Stack;

/** Passes on the actions of one start of a server until it ends, and tells why it has ended. */
final class Guard {
  private static final int MOST_CAUSES = 20; // they may form a cycle
  private static Guard running;

  private final Pipe pipe;
  private final Predicate<Throwable> isHandled;
  private final Queue<Throwable> swallowedErrors = new ArrayDeque<>();
  private boolean hasEnded;
  private boolean hasLeft;

  /** Unwinds a server that has ended. A library may catch it, but can do nothing more. */
  private static final class Ended extends Error {
    private static final long serialVersionUID = 1;

    Ended(String reason) {
      super(reason);
    }
  }

  Guard(Pipe pipe, Predicate<Throwable> isHandled) {
    this.pipe = pipe;
    this.isHandled = isHandled;
  }

  /** Ends the run without blaming the Raft. The caller throws the result. */
  static Error unsupported(String sentence) {
    if (running != null) {
      running.end(new Frame('E').put(sentence));
    }
    return new Ended(sentence);
  }

  /** Does the same, and begins the sentence with the caller's place. */
  static Error misused(String problem, String remedy) {
    return unsupported(Stack.caller() + " " + problem + "; " + remedy);
  }

  /** Returns the number, unless it is negative, as the -1 that many libraries have for none. */
  static long nonNegative(long number, String what) {
    if (number < 0) {
      throw misused("passes " + number + " as " + what, "count from 1, and pass 0 for none");
    }
    return number;
  }

  /** Returns the value, unless it is null, which would later pass for a crash of the Raft. */
  static <T> T nonNull(T value, String what) {
    if (value == null) {
      throw misused("passes null as " + what, "pass an empty one for none");
    }
    return value;
  }

  /** Makes this the running server. Returns the result of the work, unless the server fails. */
  <T> Optional<T> run(Callable<T> work) {
    running = this;
    try {
      T result = work.call();
      return hasEnded() && !hasLeft ? Optional.empty() : Optional.of(result);
    } catch (Throwable thrown) {
      crashed(thrown);
      return Optional.empty();
    } finally {
      running = null;
    }
  }

  boolean hasEnded() {
    while (!hasEnded && !swallowedErrors.isEmpty()) {
      Throwable error = swallowedErrors.remove();
      if (!isHandled.test(error)) {
        swallowedErrors.clear();
        crashed(error);
      }
    }
    return hasEnded;
  }

  void act(Frame action) {
    if (running != this || !Hooks.isSimulating()) {
      throw misused("uses the Host of a server that isn't running", "keep it out of static fields");
    }
    if (!hasEnded()) {
      pipe.write(action);
    }
  }

  /** Adds a remark. The one that explains a caught exception still gets into the trace. */
  void note(Frame remark) {
    if (!hasEnded) {
      pipe.write(remark);
    }
  }

  Frame ask(Frame question) {
    act(question);
    if (hasEnded) {
      throw new Ended("the server has ended");
    }
    return pipe.read().orElseThrow();
  }

  void end(Frame reason) {
    act(reason);
    hasEnded = true;
  }

  void leave() {
    hasLeft |= !hasEnded();
    end(new Frame('G'));
  }

  /** Takes an exception that may never escape. It is judged before the server's next action. */
  void swallowed(Throwable thrown) {
    if (thrown instanceof CompletionException || thrown instanceof ExecutionException) {
      swallowed(thrown.getCause());
    } else if (thrown instanceof RuntimeException || thrown instanceof Error) {
      swallowedErrors.add(thrown);
    }
  }

  void crashed(Throwable thrown) {
    if (hasEnded()) {
      return;
    }
    thrown.printStackTrace(new PrintWriter(System.err, true)); // or it would be a suspect again
    Throwable cause = thrown;
    for (int depth = 0; cause.getCause() != null && depth < MOST_CAUSES; depth++) {
      cause = cause.getCause();
    }
    if (cause instanceof ClassNotFoundException || cause instanceof IncompatibleClassChangeError) {
      end(new Frame('E').put("the class path lacks a jar, or has a wrong version: " + cause));
      return;
    }
    Frame frame = new Frame('F').put(Objects.toString(cause.getMessage(), ""));
    List<String> methods = Stack.methods(cause);
    frame.put(cause.getClass().getSimpleName()).put(methods.size());
    methods.forEach(frame::put);
    end(frame);
  }
}
