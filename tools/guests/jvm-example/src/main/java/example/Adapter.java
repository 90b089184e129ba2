package example;

import example.Rpc.Item;
import java.util.List;
import whitewater.Entry;
import whitewater.Host;
import whitewater.Message;
import whitewater.Message.Kind;
import whitewater.Raft;
import whitewater.Role;
import whitewater.Serial;
import whitewater.Server;
import whitewater.Status;
import whitewater.Supports;

/** The adapter for a small Raft. Copy this file for a Raft of your own. */
public final class Adapter implements Server, Node.Ports {
  private final Host host;
  private final Node node;

  /** Describes the library, and runs its servers. */
  public static void main(String[] arguments) {
    Raft.named("example", "1")
        .supports(Supports.NEVER_PRE_VOTE, Supports.NEVER_CHECK_QUORUM)
        .serve(Adapter::new);
  }

  private Adapter(Host host) {
    this.host = host;
    var start = host.start();
    var timeout = start.electionTimeoutMin();
    var config = new Node.Config(start.id(), start.peers(), timeout, start.heartbeatInterval());
    var log = host.disk().entries().stream().map(entry -> new Item(entry.term(), entry.data()));
    node = new Node(config, this, host.newExecutor());
    node.start(host.disk().term(), host.disk().votedFor(), log.toList());
  }

  @Override
  public void receive(int from, byte[] data) {
    node.receive(from, Serial.decode(data, Rpc.class));
  }

  @Override
  public void propose(long id, byte[] command) {
    if (!node.propose(command)) {
      host.refuse(id, node.leader);
    }
  }

  @Override
  public Status status() {
    return new Status(Role.valueOf(node.state.name()), node.term)
        .leader(node.leader)
        .commitIndex(node.commit)
        .appliedIndex(node.commit)
        .matchIndex(node.matched)
        .votesReceived(node.votes);
  }

  @Override
  public void saveVote(long term, int votedFor) {
    host.disk().save().vote(term, votedFor).sync();
  }

  @Override
  public void saveItems(int firstIndex, List<Item> items) {
    host.disk().save().append(firstIndex, items.stream().map(Adapter::entry).toList()).sync();
  }

  @Override
  public void send(int to, Rpc rpc) {
    host.send(to, message(rpc, Serial.encode(rpc)));
  }

  @Override
  public void apply(int index, byte[] command) {
    host.apply(index, command);
  }

  private static Entry entry(Item item) {
    boolean isEmpty = item.command().length == 0;
    return isEmpty ? Entry.noop(item.term()) : Entry.command(item.term(), item.command());
  }

  /** Tells the checks what a message promises, so that they can compare that with the disk. */
  private static Message message(Rpc rpc, byte[] data) {
    long term = rpc.term();
    return switch (rpc) {
      case Rpc.Vote vote ->
          new Message(Kind.REQUEST_VOTE, term, data).last(vote.lastIndex(), vote.lastTerm());
      case Rpc.VoteReply reply ->
          new Message(Kind.REQUEST_VOTE_REPLY, term, data).accepted(reply.granted());
      case Rpc.Append append ->
          new Message(Kind.APPEND_ENTRIES, term, data)
              .previous(append.prevIndex(), append.prevTerm())
              .index(append.prevIndex() + append.items().size())
              .commitIndex(append.commit());
      case Rpc.AppendReply reply ->
          new Message(Kind.APPEND_ENTRIES_REPLY, term, data)
              .accepted(reply.success())
              .index(reply.index());
    };
  }
}
