package example;

import example.Rpc.Item;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A small Raft that stands for your library: elections and replication, as in Figure 2 of the Raft
 * paper. It knows nothing of Whitewater.
 */
final class Node {
  enum State {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  record Config(int id, List<Integer> peers, Duration electionTimeout, Duration heartbeat) {}

  /** The disk, network, and state machine of a node. A save is durable when it returns. */
  interface Ports {
    void saveVote(long term, int votedFor);

    void saveItems(int firstIndex, List<Item> items);

    void send(int to, Rpc rpc);

    void apply(int index, byte[] command);
  }

  State state = State.FOLLOWER;
  long term;
  int leader;
  int commit;
  final Set<Integer> votes = new HashSet<>();
  final Map<Integer, Long> matched = new HashMap<>();

  private final Config config;
  private final Ports ports;
  private final ScheduledExecutorService executor;
  private final Random random = new Random();
  private final List<Item> log = new ArrayList<>();
  private final Map<Integer, Integer> sent = new HashMap<>();
  private int votedFor;
  private Future<?> timer;

  Node(Config config, Ports ports, ScheduledExecutorService executor) {
    this.config = config;
    this.ports = ports;
    this.executor = executor;
  }

  void start(long savedTerm, int savedVote, List<Item> savedLog) {
    term = savedTerm;
    votedFor = savedVote;
    log.addAll(savedLog);
    restartElectionTimer();
  }

  /** Appends a command. Returns false if this server doesn't lead. */
  boolean propose(byte[] command) {
    if (state != State.LEADER) {
      return false;
    }
    saveItems(log.size() + 1, List.of(new Item(term, command)));
    replicate();
    countCopy(config.id(), log.size());
    return true;
  }

  void receive(int from, Rpc rpc) {
    if (rpc.term() > term) {
      if (state == State.LEADER) {
        restartElectionTimer();
      }
      enterTerm(rpc.term(), State.FOLLOWER, 0);
    }
    switch (rpc) {
      case Rpc.Vote request -> ports.send(from, new Rpc.VoteReply(term, vote(from, request)));
      case Rpc.Append request -> ports.send(from, append(from, request));
      case Rpc.VoteReply reply when reply.term() == term && reply.granted() -> countVote(from);
      case Rpc.AppendReply reply when reply.term() == term -> track(from, reply);
      default -> {}
    }
  }

  private void standForElection() {
    restartElectionTimer();
    enterTerm(term + 1, State.CANDIDATE, config.id());
    for (int peer : config.peers()) {
      ports.send(peer, new Rpc.Vote(term, log.size(), termAt(log.size())));
    }
    countVote(config.id());
  }

  private boolean vote(int candidate, Rpc.Vote request) {
    long lastTerm = termAt(log.size());
    boolean isBehind =
        request.lastTerm() < lastTerm
            || (request.lastTerm() == lastTerm && request.lastIndex() < log.size());
    if (request.term() < term || isBehind || (votedFor != 0 && votedFor != candidate)) {
      return false;
    }
    votedFor = candidate;
    ports.saveVote(term, votedFor);
    restartElectionTimer();
    return true;
  }

  private void countVote(int voter) {
    votes.add(voter);
    if (state == State.CANDIDATE && isMajority(votes.size())) {
      state = State.LEADER;
      leader = config.id();
      config.peers().forEach(peer -> sent.put(peer, log.size()));
      propose(new byte[0]); // a leader may only commit entries of its own term
    }
  }

  private void replicate() {
    setTimer(config.heartbeat().toNanos(), this::replicate);
    config.peers().forEach(peer -> sendAfter(peer, sent.get(peer)));
  }

  private void sendAfter(int peer, int index) {
    List<Item> items = List.copyOf(log.subList(index, log.size()));
    sent.put(peer, log.size());
    ports.send(peer, new Rpc.Append(term, index, termAt(index), items, commit));
  }

  private Rpc append(int from, Rpc.Append request) {
    if (request.term() == term) {
      state = State.FOLLOWER;
      leader = from;
      restartElectionTimer();
    }
    int previous = request.prevIndex();
    if (request.term() < term || termAt(previous) != request.prevTerm()) {
      return new Rpc.AppendReply(term, false, commit);
    }
    List<Item> items = request.items();
    int known = 0;
    while (known < items.size() && termAt(previous + known + 1) == items.get(known).term()) {
      known++;
    }
    if (known < items.size()) {
      saveItems(previous + known + 1, items.subList(known, items.size()));
    }
    commitUpTo(Math.min(request.commit(), previous + items.size()));
    return new Rpc.AppendReply(term, true, previous + items.size());
  }

  private void track(int peer, Rpc.AppendReply reply) {
    if (state == State.LEADER && reply.success()) {
      countCopy(peer, reply.index());
    } else if (state == State.LEADER) {
      sendAfter(peer, Math.min(reply.index(), log.size()));
    }
  }

  private void countCopy(int server, int index) {
    matched.merge(server, (long) index, Math::max);
    long copies = matched.values().stream().filter(match -> match >= index).count();
    if (isMajority(copies) && termAt(index) == term) {
      commitUpTo(index);
    }
  }

  private void commitUpTo(int index) {
    while (commit < index) {
      byte[] command = log.get(commit++).command();
      if (command.length > 0) {
        ports.apply(commit, command);
      }
    }
  }

  private void enterTerm(long newTerm, State newState, int vote) {
    term = newTerm;
    state = newState;
    votedFor = vote;
    leader = 0;
    votes.clear();
    matched.clear();
    ports.saveVote(term, votedFor);
  }

  private void saveItems(int firstIndex, List<Item> items) {
    log.subList(firstIndex - 1, log.size()).clear();
    log.addAll(items);
    ports.saveItems(firstIndex, items);
  }

  /** Returns the term of an entry, or -1 for an index beyond the log. */
  private long termAt(int index) {
    if (index > log.size()) {
      return -1;
    }
    return index == 0 ? 0 : log.get(index - 1).term();
  }

  private boolean isMajority(long count) {
    return 2 * count > config.peers().size() + 1;
  }

  private void restartElectionTimer() {
    long shortest = config.electionTimeout().toNanos();
    setTimer(random.nextLong(shortest, 2 * shortest), this::standForElection);
  }

  private void setTimer(long nanos, Runnable task) {
    if (timer != null) {
      timer.cancel(false);
    }
    timer = executor.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }
}
