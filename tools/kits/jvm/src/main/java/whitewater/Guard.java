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

/**
 * Passes a server's actions to Whitewater until the server fails or leaves, and reports the reason.
 * The static methods end the run if the adapter misuses the kit.
 */
final class Guard {
  private static final int MOST_CAUSES = 20; // the causes of an exception may form a cycle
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

  /** Ends the run because of a mistake in the adapter, and names its file and line. */
  static Error misused(String problem, String remedy) {
    return unsupported(Stack.caller() + " " + problem + "; " + remedy);
  }

  /** Returns the number, or ends the run if it is negative. Many libraries use -1 for none. */
  static long nonNegative(long number, String what) {
    if (number < 0) {
      throw misused("passes " + number + " as " + what, "count from 1, and pass 0 for none");
    }
    return number;
  }

  /** Returns the value, or ends the run if it is null. A later exception would blame the Raft. */
  static <T> T nonNull(T value, String what) {
    if (value == null) {
      throw misused("passes null as " + what, "pass an empty one for none");
    }
    return value;
  }

  /**
   * Runs the work with this as the running server. Returns its result, or empty if the server
   * fails.
   */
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

  /**
   * Returns true if the server has failed or left. First reports each swallowed exception that the
   * adapter doesn't declare as handled, which ends the server.
   */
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

  /**
   * Writes a log line or a warning. Unlike {@link #act}, it doesn't first report an exception that
   * the library has caught, so a line that explains one gets into the trace before the server ends.
   */
  void note(Frame remark) {
    if (!hasEnded) {
      pipe.write(remark);
    }
  }

  /** Sends a question, and waits for Whitewater's answer. Throws if the server has ended. */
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

  /**
   * Records an exception that the library may catch and hide. Unless {@link Raft#handles} accepts
   * it, it ends the server before the next action.
   */
  void swallowed(Throwable thrown) {
    if (thrown instanceof CompletionException || thrown instanceof ExecutionException) {
      swallowed(thrown.getCause());
    } else if (thrown instanceof RuntimeException || thrown instanceof Error) {
      swallowedErrors.add(thrown);
    }
  }

  /**
   * Ends the server with a finding that names the exception's root cause. A missing or incompatible
   * class is a mistake in the setup instead, so the Raft gets no blame for it.
   */
  void crashed(Throwable thrown) {
    if (hasEnded()) {
      return;
    }
    // Printing directly to System.err would record the exception again.
    thrown.printStackTrace(new PrintWriter(System.err, true));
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
