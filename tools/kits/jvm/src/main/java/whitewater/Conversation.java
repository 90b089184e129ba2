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
  private final Raft raft;
  private final Raft.Starter starter;
  private final Pipe pipe = new Pipe();
  private final Map<Long, Incarnation> servers = new HashMap<>();

  Conversation(Raft raft, Raft.Starter starter) {
    this.raft = raft;
    this.starter = starter;
  }

  void run() throws IOException {
    for (Optional<Frame> next = pipe.read(); next.isPresent(); next = pipe.read()) {
      answer(next.get());
    }
  }

  private void answer(Frame frame) throws IOException {
    switch (frame.letter()) {
      case 'H' -> pipe.write(raft.hello());
      case 'I' -> {
        Entry entry = raft.initialEntry.apply(frame.list(Member::read));
        pipe.write(entry.write(new Frame('I')));
      }
      case 'B' -> {
        long handle = frame.number();
        var server = new Incarnation(frame, raft, pipe);
        servers.put(handle, server);
        pipe.write(server.start(starter));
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
