package alone;

import java.util.List;
import org.opentest4j.ValueWrapper;
import whitewater.Entry;
import whitewater.Host;
import whitewater.Raft;
import whitewater.Role;
import whitewater.Server;
import whitewater.Status;

/** The adapter for a cluster of one server, which passes its term through a library. */
public final class Alone implements Server {
  private final Host host;
  private final long term;
  private long applied;

  public static void main(String[] arguments) {
    String version = System.getProperty("whitewater.library.version", "1");
    Raft.named(System.getProperty("name"), version).serve(Alone::new);
  }

  private Alone(Host host) {
    this.host = host;
    term = (Long) ValueWrapper.create(host.disk().term() + 1).getValue();
    host.disk().save().vote(term, host.start().id()).sync();
    host.disk().entries().forEach(entry -> host.apply(++applied, entry.data()));
  }

  @Override
  public void receive(int from, byte[] data) {
    throw new IllegalStateException("there is no other server");
  }

  @Override
  public void propose(long id, byte[] command) {
    host.disk().save().append(applied + 1, List.of(Entry.command(term, command))).sync();
    host.apply(++applied, command);
  }

  @Override
  public Status status() {
    return new Status(Role.LEADER, term).commitIndex(applied);
  }
}
