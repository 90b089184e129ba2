package whitewater;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import whitewater.internal.Frame;
import whitewater.internal.Timers;

/**
 * Messages and calls of one start of a server. The data on the wire begins with a number: 0 for a
 * message, the ID of a call, or the negated ID for its reply.
 */
final class Network {
  private final Start start;
  private final Guard guard;
  private final Timers timers;
  private final Map<Long, Call> unanswered = new HashMap<>();
  private long lastId;

  private record Call(Consumer<Optional<byte[]>> onReply, Timers.Timer timeout) {}

  Network(Start start, Guard guard, Timers timers) {
    this.start = start;
    this.guard = guard;
    this.timers = timers;
    lastId = start.incarnation() << Integer.SIZE; // so a reply to an earlier start fits no call
  }

  void send(int to, long call, Message message) {
    guard.act(message.frame(to, call, start.isRecorded()));
  }

  void call(int to, Message message, Duration timeout, Consumer<Optional<byte[]>> onReply) {
    long id = ++lastId;
    long nanos = TimeUnit.NANOSECONDS.convert(timeout);
    unanswered.put(id, new Call(onReply, timers.add(nanos, () -> end(id, Optional.empty()))));
    send(to, id, message);
  }

  void deliver(int from, Frame data, Server server) throws Exception {
    long call = data.number();
    if (call == 0) {
      server.receive(from, data.rest());
    } else if (call > 0) {
      server.receiveCall(from, data.rest(), reply -> send(from, -call, reply));
    } else {
      end(-call, Optional.of(data.rest()));
    }
  }

  private void end(long id, Optional<byte[]> reply) {
    Call call = unanswered.remove(id);
    if (call != null) {
      timers.remove(call.timeout());
      call.onReply().accept(reply);
    }
  }
}
