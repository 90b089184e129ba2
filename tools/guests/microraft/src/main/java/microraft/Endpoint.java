package microraft;

import io.microraft.RaftEndpoint;

/**
 * A server, as the library names it.
 *
 * @param id its number in Whitewater
 */
record Endpoint(int id) implements RaftEndpoint {
  /** Returns the number of a server, or 0 for null. */
  static int idOf(RaftEndpoint server) {
    return server == null ? 0 : ((Endpoint) server).id;
  }

  @Override
  public Object getId() {
    return toString();
  }

  @Override
  public String toString() {
    return "n" + id;
  }
}
