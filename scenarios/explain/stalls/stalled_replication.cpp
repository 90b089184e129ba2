// Finds the step at which replication gets stuck: sending, acknowledging, committing, or applying.
#include <algorithm>

#include "scenarios/explain/stalls/decisions.hpp"

namespace whitewater::explain::decisions {

namespace {

// Examines the messages between the leader and one follower, and blames the one that keeps the
// follower from catching up.
class FollowerExchange {
  public:
    FollowerExchange(StalledCluster& stall, const Record& election, NodeId follower)
        : stall_(stall),
          run_(stall.run),
          election_(election),
          leader_(election.node),
          follower_(follower) {}

    // Follows a round trip from the leader to the follower and back, and blames the server at the
    // first step that never happens. Blames nobody if the Raft doesn't report what its replies say.
    void examine() {
        // Any server's reply shows whether this Raft reports details, and whether it fetches.
        const Seq last_reply = run_.last(sends(nobody, append_entries_reply));
        if (last_reply != 0 && run_.index().details(last_reply).is_empty()) return;
        if (last_reply != 0 &&
            kv::last_term_of_fetch(run_[last_reply], run_.index().details(last_reply)))
            return examine_fetches();
        find_missing_reply(stall_, arrivals(), answers());
        // A follower in a later term is right to refuse this leader. find_ignored_term() blames a
        // leader that doesn't adopt that term.
        if (stall_.final_states[follower_].term.value > election_.term) return;
        if (stall_.lacks(appends())) return find_missing_heartbeats();
        // The remaining checks are about what the leader does with replies, so they need some.
        if (stall_.lacks(replies().with_answer(yes)) && stall_.lacks(replies().with_answer(no)))
            return;
        std::uint64_t needed = 1;  // the first entry that the follower hasn't acknowledged
        for (Seq ack = election_.seq; ack != 0;) {
            ack = run_.first(replies().with_answer(yes).index_at_least(needed), ack);
            needed = std::max(needed, run_[ack].a + 1);
        }
        // If the follower has lost entries that it had acknowledged, a correct leader may never
        // send them again.
        if (needed > stall_.final_states[follower_].last.value + 1) return;
        find_unknown_commit(needed - 1);
        const bool has_acknowledged_all = needed > stall_.middle_states[leader_].last.value;
        if (has_acknowledged_all || find_unused_snapshot()) return;
        if (stall_.repeats(replies().with_answer(no))) return find_ignored_rejection();
        if (stall_.lacks(appends().index_at_least(needed))) return find_missing_append(needed);
        find_missing_acknowledgment(needed);
    }

  private:
    // These four match the steps of a round trip: the leader sends, the follower receives, the
    // follower answers, and the leader receives the answer.
    EventPattern appends() const {
        return sends(leader_, append_entries).labeled(install_snapshot).with(follower_);
    }
    EventPattern arrivals() const {
        return gets(follower_, append_entries)
            .labeled(install_snapshot)
            .with(leader_)
            .in_term(election_.term);
    }
    EventPattern answers() const {
        return sends(follower_, append_entries_reply).labeled(install_snapshot_reply).with(leader_);
    }
    EventPattern replies() const {
        return gets(leader_, append_entries_reply)
            .labeled(install_snapshot_reply)
            .with(follower_)
            .in_term(election_.term);
    }

    // Examines a Raft whose followers pull entries, as KRaft's do. Blames a follower that is behind
    // but stops fetching, or a leader that never sends the next entry. Here, answers() and
    // replies() match the fetches, and appends() the leader's responses.
    void examine_fetches() {
        const ServerView& follower_state = stall_.final_states[follower_];
        const ServerView& leader_state = stall_.middle_states[leader_];
        const bool has_caught_up =
            follower_state.term_at(leader_state.last) == leader_state.term_at(leader_state.last);
        if (follower_state.term.value != election_.term || has_caught_up) return;
        if (stall_.lacks(answers())) return find_missing_fetch();
        if (stall_.lacks(appends())) return find_missing_reply(stall_, replies(), appends());
        // If the logs diverge, the follower must truncate its own before the next entry can help.
        const bool logs_diverge = follower_state.term_at(follower_state.last) !=
                                  leader_state.term_at(follower_state.last);
        if (logs_diverge || !stall_.repeats(replies())) return;
        const EventPattern useful = appends().index_at_least(follower_state.last.value + 1);
        const Seq fetch =
            run_.first(replies().index_at_least(follower_state.last.value), stall_.middle);
        if (fetch == 0 || !stall_.lacks(useful)) return;
        stall_.blame(
            run_.on_arrival(fetch)
                .add(" Its log {0.log}, but it never sent entry {1.index}, although "
                     "{1.peer}'s request arrived {2.times} more.",
                     {run_.state(leader_, fetch), run_.never(useful, fetch),
                      run_.count(replies(), fetch)})
                .with_rule("A correct leader answers with the next entries, or with its snapshot.")
                .with_summary("{0.node} never sent {0.peer} the next entry, although {0.peer} "
                              "kept asking for it."));
    }

    // Blames a follower that has heard from its leader, but never fetches again.
    void find_missing_fetch() {
        const Seq arrival = run_.first(arrivals(), stall_.since(answers()));
        if (arrival == 0 || arrival > stall_.middle) return;
        stall_.blame(
            run_.on_arrival(arrival)
                .add(" It fetched nothing in the next {0.span}, and in the end, its log {1.log}.",
                     {run_.never(answers(), arrival), run_.state(follower_, run_.end())})
                .with_rule("A correct follower keeps fetching from its leader.")
                .with_summary("{0.node} stopped fetching from its leader {0.peer}, although "
                              "it lacked entries."));
    }

    // Blames a leader that sends nothing to a follower that is behind. A leader need not send
    // anything to one that is up to date.
    void find_missing_heartbeats() {
        const ServerView& follower_state = stall_.final_states[follower_];
        const ServerView& leader_state = stall_.middle_states[leader_];
        if (follower_state.last >= leader_state.last &&
            follower_state.committed >= leader_state.committed)
            return;
        // The leader owes nothing before its election, or before a change of members that may have
        // added this follower.
        const Seq silence_start =
            std::max({run_.last(appends()), election_.seq,
                      run_.last(does(leader_, TraceKind::configured), stall_.middle)});
        stall_.blame(
            Statement{silence_start}
                .add("From here on, {0.node}, {1.role}, sent the member {0.peer} neither entries "
                     "nor a heartbeat for {0.span}. In the end, its log {1.log}, and {0.peer}'s "
                     "{2.log}.",
                     {run_.never(appends(), silence_start), run_.state(leader_, run_.end()),
                      run_.state(follower_, run_.end())})
                .with_rule("A correct leader keeps sending to every member (§3.5).")
                .with_summary(
                    "The leader {0.node} sent {0.peer} neither entries nor a heartbeat for "
                    "{0.span} after the marked event, although {0.peer} was behind."));
    }

    // Blames a leader that never sends the entry `needed`, the first that the follower hasn't
    // acknowledged, although the follower keeps answering. If the leader had sent it once, the
    // statement says whether that message was lost.
    void find_missing_append(std::uint64_t needed) {
        const EventPattern useful = appends().index_at_least(needed);
        const Seq sent = run_.last(useful.in_term(election_.term));
        // Find the next event about the message `sent`. The result is 0 if nothing was sent, or if
        // the message is still in flight at the end.
        Seq delivery_or_drop = sent == 0 ? 0 : sent + 1;
        while (delivery_or_drop != 0 && run_[delivery_or_drop].msg != sent)
            delivery_or_drop = delivery_or_drop < run_.end() ? delivery_or_drop + 1 : 0;
        const Seq appended =
            run_.first(does(leader_, TraceKind::appended).index_at_least(needed), election_.seq);
        // The leader has had the entry since it appended it or, if it inherited it, since its
        // election.
        const Seq available = run_[appended].a == needed ? appended : election_.seq;
        const Seq progress =
            run_.first(replies().with_answer(yes).index_at_least(needed - 1), election_.seq);
        // After a snapshot, a correct leader sends nothing until it learns the outcome or times
        // out.
        const bool is_snapshot = sends(leader_, install_snapshot).matches(run_.trace(), run_[sent]);
        const Seq end_of_wait = is_snapshot ? stall_.middle : 0;
        // The leader should have sent the entry, at the latest, on its first reply after all these.
        // `progress`, which acknowledges the preceding entry, may itself be that reply. So it alone
        // gets no + 1.
        const Seq reply = run_.first(
            replies(),
            std::max({sent + 1, delivery_or_drop + 1, available + 1, progress, end_of_wait}) - 1);
        if (reply == 0) return;
        Statement statement = run_.on_arrival(reply);
        if (delivery_or_drop != 0)
            statement.add(run_[delivery_or_drop].kind == Kind::drop
                              ? " At {0.time}, it had sent {0.peer} {0.message}, which was lost."
                              : " At {0.time}, it had sent {0.peer} {0.message}, which arrived.",
                          {run_.cite(sent), run_.cite(delivery_or_drop)});
        statement.add(
            " In this term, it had no acknowledgment from {0.peer} of entry {0.index} or a later "
            "one, but sent "
            "it none of those, then or in the next {0.span}, in which a reply "
            "arrived {1.times}.",
            {run_.never(useful, reply), run_.count(replies(), reply),
             run_.never(replies().with_answer(yes).index_at_least(needed), election_.seq)});
        // index_at_least(1) leaves out heartbeats that name no entry.
        if (stall_.repeats(appends().index_at_least(1)))
            statement.add(" Instead, it sent {0.message}.",
                          {run_.cite(run_.first(appends().index_at_least(1), reply))});
        stall_.blame(
            statement
                .with_rule("A correct leader goes on after what a follower has acknowledged, and "
                           "retries until it has every entry (§3.5).")
                .with_summary(
                    "After the marked event, the leader {0.node} never sent {0.peer} the entries "
                    "that it had no acknowledgment for, although {0.peer} kept answering."));
    }

    // Blames a follower that keeps getting the entry `needed`, but neither acknowledges nor rejects
    // it. If it does acknowledge the entry, the leader may be repeating a snapshot instead.
    void find_missing_acknowledgment(std::uint64_t needed) {
        const EventPattern useful = arrivals().index_at_least(needed);
        const EventPattern acks = answers().index_at_least(needed);
        const EventPattern rejections = answers().with_answer(no);
        if (!stall_.repeats(useful)) return;
        if (!stall_.lacks(acks)) return find_repeated_snapshot();
        const Seq arrival = run_.first(useful, std::max(stall_.since(acks), run_.last(rejections)));
        if (arrival == 0 || arrival > stall_.middle) return;
        stall_.blame(
            run_.on_arrival(arrival)
                .add(" It neither acknowledged entry {0.index} nor sent a rejection, although such "
                     "messages arrived {0.times} in {0.span}. In the end, its log {1.log}.",
                     {run_.count(useful, arrival - 1), run_.state(follower_, run_.end()),
                      run_.never(acks, arrival), run_.never(rejections, arrival)})
                .with_rule("A correct follower acknowledges what it has stored, and rejects what "
                           "doesn't fit (§3.5).")
                .with_summary("{0.node} neither acknowledged nor rejected the entries that "
                              "{0.peer} kept sending."));
    }

    // Blames a leader whose appends are rejected again and again, but that never goes back far
    // enough in its log to find an entry that the follower has. The follower can then never catch
    // up.
    void find_ignored_rejection() {
        // A probe is an append that names an entry, which the follower compares with its own log.
        const EventPattern probes =
            sends(leader_, append_entries).with(follower_).index_at_least(1);
        const std::uint64_t previous = run_.detail(run_.last(probes), TraceDetail::prev_index);
        const ServerView& follower_state = stall_.final_states[follower_];
        // If the latest probe fits the follower's log, the leader has gone back far enough.
        if (follower_state.term_at(Index{previous}) ==
            stall_.final_states[leader_].term_at(Index{previous}))
            return;
        // To make progress, an append must follow an entry that is before the rejected one, and
        // within the follower's log.
        const std::uint64_t gap = std::min(previous, follower_state.last.value + 1);
        const EventPattern earlier_appends =
            appends().index_at_least(1).where(&EventPattern::previous_below, gap);
        if (!stall_.lacks(earlier_appends)) return find_repeated_snapshot();
        const Seq rejection = run_.first(replies().with_answer(no), run_.last(earlier_appends));
        const Seq next_probe = run_.first(probes, rejection);
        if (next_probe == 0) return;
        stall_.blame(
            run_.on_arrival(rejection)
                .add(" {0.node}'s log {0.log}, but {1.node} next sent {1.message}. It never went "
                     "back far enough, and received a rejection {2.times} more.",
                     {run_.state(follower_, rejection), run_.cite(next_probe),
                      run_.count(replies().with_answer(no), rejection),
                      run_.never(earlier_appends, rejection)})
                .with_rule("A correct leader answers a rejection with earlier entries, or with its "
                           "snapshot (§3.5).")
                .with_summary("The leader {0.node} never went back far enough in its log, although "
                              "{0.peer} kept rejecting its appends."));
    }

    // Blames a leader that keeps sending a snapshot, although the follower has loaded it and has
    // said so. The follower then never gets the entries after the snapshot.
    void find_repeated_snapshot() {
        const EventPattern snapshots = sends(leader_, install_snapshot).with(follower_);
        const auto receipts = gets(leader_, install_snapshot_reply).with(follower_);
        // Find when the follower first loaded a snapshot that reaches as far as the last one sent.
        const Seq loaded = run_.first(does(follower_, TraceKind::snapshot_loaded)
                                          .index_at_least(run_[run_.last(snapshots)].a),
                                      election_.seq);
        const Seq receipt = run_.first(receipts, loaded);
        if (loaded == 0 || receipt == 0 || receipt > stall_.middle) return;
        // A rejection gives the leader a reason to send the snapshot again.
        if (!stall_.repeats(snapshots) || !stall_.lacks(replies().with_answer(no))) return;
        stall_.blame(
            run_.on_arrival(receipt)
                .add(" {0.node} had loaded the snapshot up to entry {0.index}, but {1.node} sent a "
                     "snapshot {1.times} more.",
                     {run_.cite(loaded), run_.count(snapshots, receipt)})
                .with_rule("A correct leader goes on with the entries after it (§5.1).")
                .with_summary("The leader {0.node} kept sending {0.peer} a snapshot, although "
                              "{0.peer} had loaded it."));
    }

    // Returns true if a snapshot keeps arriving that the follower never installs. Blames the
    // follower only if it comes in one message, because one in chunks may never have arrived in
    // full.
    bool find_unused_snapshot() {
        const auto snapshots = gets(follower_, install_snapshot)
                                   .in_term(election_.term)
                                   .index_at_least(stall_.final_states[follower_].last.value + 1);
        const EventPattern loads = does(follower_, TraceKind::snapshot_loaded);
        const Seq arrival = run_.first(snapshots, stall_.since(loads));
        if (arrival == 0 || arrival > stall_.middle || !stall_.repeats(snapshots)) return false;
        // A snapshot's details are the byte range of a chunk.
        const bool comes_in_chunks = !run_.index().details(run_[arrival].msg).is_empty();
        if (comes_in_chunks) return true;
        stall_.blame(
            run_.on_arrival(arrival)
                .add(" Its log {0.log}, but from then on it installed no snapshot, although one "
                     "arrived {1.times}.",
                     {run_.state(follower_, arrival), run_.count(snapshots, arrival - 1),
                      run_.never(loads, arrival)})
                .with_rule("A correct follower replaces its log with a snapshot that "
                           "reaches further (§5.1).")
                .with_summary("{0.node} never installed the snapshot that {0.peer} kept "
                              "sending, although it reached beyond its log."));
        return true;
    }

    // Blames the follower or the leader if the follower never commits entries that it has
    // acknowledged, and that the leader has committed.
    void find_unknown_commit(std::uint64_t acknowledged) {
        const ServerView& follower_state = stall_.final_states[follower_];
        const std::uint64_t due_commit =
            std::min(acknowledged, stall_.middle_states[leader_].committed.value);
        const std::uint64_t first_uncommitted =
            std::max(follower_state.committed, follower_state.applied).value + 1;
        if (first_uncommitted > due_commit ||
            stall_.middle_states[leader_].term_at(Index{due_commit}).value != election_.term)
            return;
        // First suspect the follower: appends keep telling it of the commit, but it doesn't follow.
        const EventPattern commits =
            does(follower_, TraceKind::committed).index_at_least(first_uncommitted);
        const Seq acked = run_.first(
            answers().with_answer(yes).in_term(election_.term).index_at_least(first_uncommitted),
            0);
        const EventPattern commit_arrivals =
            arrivals().where(&EventPattern::min_commit, first_uncommitted);
        const Seq told = run_.first(commit_arrivals, std::max(acked, stall_.since(commits)));
        if (told != 0 && told < stall_.middle && stall_.repeats(commit_arrivals))
            return stall_.blame(
                run_.on_arrival(told)
                    .add(" It had acknowledged entry {1.index}, but never committed it in the next "
                         "{1.span}.",
                         {run_.cite(acked), run_.never(commits, told)})
                    .with_rule("A correct follower adopts the leader's commit index for such "
                               "entries (§3.5).")
                    .with_summary("{0.node} never committed an entry that it had acknowledged, "
                                  "although {0.peer} kept saying that it was committed."));
        // Then suspect the leader: it has committed the entry and has the acknowledgment, but its
        // appends keep a lower commit index.
        const EventPattern commit_sends =
            appends().where(&EventPattern::min_commit, first_uncommitted);
        const Seq leader_commit = run_.first(
            does(leader_, TraceKind::committed).index_at_least(first_uncommitted), election_.seq);
        const Seq ack_arrival =
            run_.first(replies().with_answer(yes).index_at_least(first_uncommitted), election_.seq);
        const Seq sent =
            run_.first(appends(), std::max({leader_commit, ack_arrival, run_.last(commit_sends)}));
        // Without details, every append seems to have the commit index 0, which proves nothing.
        const bool has_contents =
            !run_.index().details(run_.last(appends().index_at_least(1))).is_empty();
        if (sent == 0 || sent > stall_.middle || !has_contents) return;
        stall_.blame(
            Statement{sent}
                .add("{0.node}, {1.role}, had commit index {1.commit}, and {0.peer} had "
                     "acknowledged entry {2.index}. But it sent {0.peer} {0.message}, and did not "
                     "tell it of the commit in the next {3.span}.",
                     {run_.cite(sent), run_.state(leader_, sent), run_.cite(ack_arrival),
                      run_.never(commit_sends, sent)})
                .with_rule("A correct leader keeps sending its commit index (§3.5).")
                .with_summary("The leader {0.node} never told {0.peer} of a commit, although "
                              "{0.peer} had acknowledged that entry."));
    }

    StalledCluster& stall_;
    const TraceQueries& run_;
    const Record& election_;
    NodeId leader_;
    NodeId follower_;
};

// Blames the leader that won `election` if its commit index stays behind for one of two reasons.
// Either it never appends an entry of its own term, without which it can't commit earlier ones. Or
// a majority has stored such an entry before the middle of the stall, and it never commits that.
void find_missing_commit(StalledCluster& stall, const Record& election) {
    const TraceQueries& run = stall.run;
    const NodeId leader = election.node;
    const ServerView& view = stall.final_states[leader];
    const EventPattern own_appends = does(leader, TraceKind::appended).in_term(election.term);
    if (run.last(own_appends) == 0 && view.committed < view.last)
        return stall.blame(
            Statement{election.seq}
                .add("{0.node} became {0.role}, but appended no entry in the next {1.span}.",
                     {run.state(leader, election.seq), run.never(own_appends, election.seq)})
                .with_rule("A correct leader appends one of its own term, because only that can "
                           "commit earlier ones (§3.6.2).")
                .with_summary("{0.node} appended no entry as leader, although only an "
                              "entry of its own term can commit the earlier ones."));
    // Take the first uncommitted entry of the leader's term; `entry.a` is its index. The leader
    // counts toward the majority below, so the entry must be on its own disk.
    const Record& entry = run[run.first(own_appends.index_at_least(view.committed.value + 1), 0)];
    if (entry.seq == 0 || stall.middle_states[leader].durable.value < entry.a) return;
    const auto acks = gets(leader, append_entries_reply)
                          .in_term(election.term)
                          .with_answer(yes)
                          .index_at_least(entry.a);
    // Count after the last change of members, because first_majority() gives up across one.
    const Seq begin =
        std::max({entry.seq, election.seq, run.last(does(leader, TraceKind::configured))});
    const Seq deciding_ack = run.first_majority(acks, begin);
    if (deciding_ack == 0 || deciding_ack > stall.middle) return;
    // If the leader alone is a majority, `deciding_ack` is `begin`, and there is no arrival to
    // cite.
    Statement statement = deciding_ack != begin ? run.on_arrival(deciding_ack)
                                                : Statement{begin}.add("{0.node} was {0.role}.",
                                                                       {run.state(leader, begin)});
    stall.blame(
        statement
            .add(" A majority ({0.servers}) stored entry {0.index}, but {0.node} never committed "
                 "it in the next {1.span}.",
                 {run.majority(acks, begin, deciding_ack),
                  run.never(does(leader, TraceKind::committed).index_at_least(entry.a),
                            deciding_ack),
                  run.cite(entry.seq), run.state(leader, stall.middle)})
            .with_rule("A correct leader counts each stored copy, also its own, and commits an "
                       "entry of its term once a majority has it (§3.5).")
            .with_summary(
                "The leader {0.node} never committed its next entry, although a majority had "
                "stored it."));
}

// Blames a server that has committed a command, but never applies it. Other entries don't count,
// because a Raft need not pass them to its state machine.
void find_missing_apply(StalledCluster& stall, NodeId server) {
    const TraceQueries& run = stall.run;
    const ServerView& view = stall.middle_states[server];
    const auto commands = does(server, TraceKind::appended).labeled(raft::EntryKind::command);
    const Seq start = run.last(does(server, TraceKind::recovered));
    const Record& entry = run[run.first(
        commands.index_at_least(stall.final_states[server].applied.value + 1), start)];
    // `entry` appends the first unapplied command, at index `entry.a`. If the log has another term
    // there by now, a later leader has replaced that command.
    if (entry.seq == 0 || view.term_at(Index{entry.a}).value != entry.term) return;
    const Seq commit = run.first(does(server, TraceKind::committed).index_at_least(entry.a), start);
    const EventPattern applies = does(server, TraceKind::applied).index_at_least(entry.a);
    if (commit == 0 || commit > stall.middle || run.first(applies, commit) != 0) return;
    stall.blame(
        Statement{commit}
            .add("{0.node}, {1.role}, advanced its commit index to {0.index}, but never applied "
                 "entry {2.index} in the next {2.span}.",
                 {run.cite(commit), run.state(server, commit), run.never(applies, commit)})
            .with_rule(
                "A correct server hands each committed command to its state machine (Figure 3.1).")
            .with_summary("{0.node} stopped applying commands, although it had committed up to "
                          "entry {0.index}."));
}

}  // namespace

void examine_replication(StalledCluster& stall, const Record& election) {
    using enum raft::Evidence;
    if (!stall.run.sees({commits, acks_sent, members})) return;
    find_missing_commit(stall, election);
    for (const NodeId server : stall.members_of(election.node).members() & stall.running) {
        if (server != election.node) FollowerExchange(stall, election, server).examine();
        if (stall.run.sees({states})) find_missing_apply(stall, server);
    }
}

}  // namespace whitewater::explain::decisions
