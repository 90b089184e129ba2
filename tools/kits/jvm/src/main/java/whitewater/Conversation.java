package whitewater;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import whitewater.internal.Coverage;
import whitewater.internal.Frame;
import whitewater.internal.Pipe;

/** Answers Whitewater's frames, for all servers of all runs of one job. */
final class Conversation {
  private Conversation() {}

  /** Returns when Whitewater closes the pipe. {@code hello} is the library's description. */
  static void run(Frame hello, Settings settings, Incarnation.ServerFactory factory)
      throws IOException {
    var pipe = new Pipe();
    Map<Long, Incarnation> servers = new HashMap<>();
    for (Optional<Frame> next = pipe.read(); next.isPresent(); next = pipe.read()) {
      Frame frame = next.get();
      switch (frame.letter()) {
        case 'H' -> pipe.write(hello);
        case 'I' -> {
          Entry entry = settings.initialEntry.apply(frame.list(Member::read));
          pipe.write(entry.write(new Frame('I')));
        }
        case 'B' -> {
          long handle = frame.number();
          var server = new Incarnation(Boot.read(frame, settings), settings, pipe);
          servers.put(handle, server);
          pipe.write(server.start(factory));
        }
        case 'E' -> pipe.write(servers.get(frame.number()).step(frame));
        case 'C' -> servers.remove(frame.number());
        case 'V' -> {
          Coverage.save(Path.of(frame.text()));
          pipe.write(new Frame('V'));
        }
        default -> throw new IOException("the kit knows no frame " + frame.letter());
      }
    }
  }
}
