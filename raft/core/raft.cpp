// One step of a Raft server, and what all roles share: terms, the timer, and the write to disk.
#include "raft/core/raft.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/base/check.hpp"
#include "sim/base/overloaded.hpp"
#include "sim/base/prng.hpp"

namespace whitewater::raft {

Raft::Raft(const Settings& settings, HardState hard_state, Log log)
    : settings_(settings),
      configurations_({{}, Configuration(settings.voters, settings.learners)}),
      peers_(configuration().members() - NodeSet::of(settings.self)),
      hard_state_(hard_state),
      log_(std::move(log)),
      durability_(log_.last().index),
      commit_(log_.base().index) {
    CHECK(!settings.voters.is_empty(), "a cluster needs a voter");
    CHECK(settings.batch > 0 && settings.inflight > 0, "batch and inflight must be at least 1");
}

void Raft::recover_snapshots(Snapshot snapshot, PartialSnapshot partial) {
    snapshot_ = std::move(snapshot);
    partial_ = std::move(partial);
}

void Raft::start(LocalTime now, Output& out) {
    out.clear();
    out_ = &out;
    now_ = now;
    lease_granted_ = now;
    Observation& recovered = observe(ObservationKind::recovered);
    recovered.peer = hard_state_.vote;
    recovered.entry = log_.last();
    recovered.hash = log_.hash_at(log_.last().index);
    if (snapshot_.last().index > Index{}) load_snapshot();
    for (Index i = next(log_.base().index); i <= log_.last().index; i = next(i))
        note_entry(log_.id_at(i), log_.at(i));
    if (settings_.learners.contains(settings_.self)) use_latest_configuration();
    draw_election_timeout();
    restart_election_timer();
}

void Raft::step(LocalTime now, const Event& event, Output& out) {
    out.clear();
    out_ = &out;
    set_clock(now);
    std::visit(Overloaded{
                   [this](const DeadlinePassed&) { deadline_passed(); },
                   [this](const Received& r) { receive(r.from, r.message); },
                   [this](const Persisted& p) { persisted(p.token); },
                   [this](const Propose& p) { client_request(p.command); },
                   [this](const ReadRequest& r) { read_request(r.id); },
                   [this](const Compact& c) { take_snapshot(c); },
                   [this](const ChangeMembers& c) { change_members(c); },
                   [this](const TransferLeadership& t) { transfer_leadership(t.to); },
               },
               event);
    if (!forwarded_.empty()) refuse_forwarded_reads();
    persist();
}

// §4.1: servers process requests "without consulting their current configurations". The sender may
// have a newer one.
void Raft::receive(NodeId from, const Message& message) {
    if (!is_node(from) || from == settings_.self) return drop(from, DropReason::not_a_member);
    std::visit(Overloaded{
                   [&](const RequestVote& m) { handle_request_vote_request(from, m); },
                   [&](const RequestVoteReply& m) { handle_request_vote_reply(from, m); },
                   [&](const AppendEntries& m) { handle_append_entries_request(from, m); },
                   [&](const AppendEntriesReply& m) { handle_append_entries_reply(from, m); },
                   [&](const InstallSnapshot& m) { handle_install_snapshot_request(from, m); },
                   [&](const InstallSnapshotReply& m) { handle_install_snapshot_reply(from, m); },
                   [&](const TimeoutNow& m) { handle_timeout_now(from, m); },
                   [&](const ReadIndex& m) { handle_read_index_request(from, m); },
                   [&](const ReadIndexReply& m) { handle_read_index_reply(m); },
               },
               message);
}

// §3.3: "if a candidate or leader discovers that its term is out of date, it immediately reverts to
// follower state". A vote belongs to one term. Only a new term clears it: a server that forgot its
// vote within a term could vote twice.
void Raft::update_term(Term term) {
    if (term <= hard_state_.term) return;
    hard_state_.term = term;
    hard_state_changed_ = true;
    observe(ObservationKind::term_changed);
    if (hard_state_.vote != nobody) {
        hard_state_.vote = nobody;
        observe(ObservationKind::voted);
    }
    timeouts_drawn_ = 0;
    draw_election_timeout();
    become_follower(nobody);
}

// Drops a reply to a request from an earlier term and returns true: such a reply says nothing about
// the current term.
bool Raft::drop_stale_reply(NodeId from, Term term) {
    if (term >= hard_state_.term) return false;
    drop(from, DropReason::stale_reply);
    return true;
}

// Returns the role if the server leads this term, and the sender is its follower. A follower may
// have replaced the entries that it acknowledged in an earlier term.
Leader* Raft::accept_reply(NodeId from, Term term) {
    if (drop_stale_reply(from, term)) return nullptr;
    auto* leading = std::get_if<Leader>(&role_);
    if (leading != nullptr && peers_.contains(from)) return leading;
    drop(from, DropReason::stale_reply);
    return nullptr;
}

// Becomes a follower in the current term. A running election timer keeps running.
void Raft::become_follower(NodeId new_leader) {
    auto* following = std::get_if<Follower>(&role_);
    if (following != nullptr && following->leader == new_leader) {
        following->heard = now_;
        return;
    }
    if (auto* leading = std::get_if<Leader>(&role_)) {
        refuse_reads(*leading);
        restart_election_timer();
    }
    role_ = Follower{new_leader, now_};
    observe(ObservationKind::role_changed).peer = new_leader;
}

void Raft::deadline_passed() {
    if (now_ < deadline()) return;  // the clock went back after deadline() was called
    if (auto* leading = std::get_if<Leader>(&role_))
        heartbeat(*leading);
    else
        timeout();
}

void Raft::persisted(Token token) {
    durability_.complete(token);
    observe(ObservationKind::persisted).token = token;
    if (auto* candidate = std::get_if<Candidate>(&role_)) {
        if (candidate->own_vote <= token) count_vote(settings_.self);
    } else if (auto* leading = std::get_if<Leader>(&role_)) {
        advance_commit_index(*leading);
        confirm_reads(*leading);
    }
}

EntryId Raft::append_to_log(const Entry& entry) {
    const EntryId id = log_.append(entry);
    if (appended_from_ == Index{}) appended_from_ = id.index;
    note_entry(id, entry);
    return id;
}

// §4.1: a configuration takes effect as soon as it is in the log.
void Raft::note_entry(EntryId id, const Entry& entry) {
    Observation& appended = observe(ObservationKind::appended);
    appended.entry = id;
    appended.hash = log_.hash_at(id.index);
    appended.detail = std::to_underlying(entry.kind);
    if (entry.kind != EntryKind::configuration) return;
    configurations_.append({id, Configuration::read(entry.command).value_or(configuration())});
    use_latest_configuration();
}

[[gnu::noinline]] void Raft::truncate_log_from(Index first) {
    CHECK(first > commit_, "the entry at {} is committed and would be removed", first.value);
    observe(ObservationKind::truncated).entry = log_.id_at(first);
    log_.truncate_from(first);
    durability_.truncate_from(first);
    if (configurations_.latest().id.index < first) return;
    configurations_.truncate_from(first);
    use_latest_configuration();
}

// Moves the commit index forward; it never goes back.
void Raft::commit_up_to(Index index) {
    if (index <= commit_) return;
    commit_ = index;
    Observation& advanced = observe(ObservationKind::commit_advanced);
    advanced.entry = log_.id_at(index);
    advanced.hash = log_.hash_at(index);
}

// Turns everything that changed in this step into one write, so a crash keeps all of it or none:
// the term with the vote, a truncation with the entries that replace the removed ones, and a
// snapshot with the entries after it.
[[gnu::flatten]] void Raft::persist() {
    if (!hard_state_changed_ && !snapshot_changed_ && appended_from_ == Index{}) return;
    Persist& write = out_->persist.emplace();
    write.hard_state = hard_state_;
    write.first = appended_from_;
    write.last = log_.last().index;
    write.token =
        write.first != Index{} ? durability_.begin(write.first, write.last) : durability_.begin();
    if (std::exchange(snapshot_changed_, false)) {
        write.snapshot = snapshot_.bytes();
        write.first = next(snapshot_.last().index);
    }
    if (hard_state_changed_) hard_state_written_ = write.token;
    hard_state_changed_ = false;
    appended_from_ = {};
    Observation& persisting = observe(ObservationKind::persisting);
    persisting.token = write.token;
    persisting.peer = hard_state_.vote;
    persisting.entry = log_.last();
}

// If the clock was set back, moves all remembered times back with it. Otherwise the election timer
// would fire late, and a silent leader would seem alive for too long.
//
// The server doesn't know how much time has passed since the last step. A leader assumes that its
// next heartbeat is due. So it never leads for longer without a quorum, however often its clock is
// set back.
void Raft::set_clock(LocalTime now) {
    if (now < now_) [[unlikely]] {
        auto* leading = std::get_if<Leader>(&role_);
        const bool has_heartbeat = leading != nullptr && !peers_.is_empty();
        const LocalTime before = has_heartbeat ? std::max(now_, leading->heartbeat_due) : now_;
        const Duration by = before - now;
        election_due_ = election_due_ - by;
        lease_granted_ = lease_granted_ - by;
        if (leading != nullptr) leading->lease.interrupt();
        if (auto* following = std::get_if<Follower>(&role_))
            following->heard = following->heard - by;
        if (has_heartbeat) {
            leading->heartbeat_due = leading->heartbeat_due - by;
            for (NodeId peer : peers_) leading->followers[peer.value].rewind(by);
        }
    }
    now_ = now;
}

// Restarts the election timer. Only these functions do so:
//
//     start                            the server has just started
//     become_pre_candidate             it gives the others time to answer its pre-vote
//     become_candidate                 it gives the others time to answer its election
//     become_follower                  a leader stepped down, and leaders have no election timer
//     handle_request_vote_request      it granted its vote; being asked is not enough
//     react_to_refusal                 it may have to stand, or waits for a better candidate
//     accept_leader                    the current leader is alive
//
// A new term brings a new timeout but doesn't restart the timer.
void Raft::restart_election_timer() {
    election_due_ = now_ + election_timeout_;
    blocks_candidate_ = false;
}

// Draws a random timeout, so that split votes are rare and don't repeat (§3.4). The draw depends on
// the seed, the server, the term, and the number of timeouts drawn in this term.
[[gnu::noinline]] void Raft::draw_election_timeout() {
    const Key key = Key(settings_.seed)
                        .with("election timeout")
                        .with(settings_.self.value)
                        .with(hard_state_.term.value)
                        .with(timeouts_drawn_++);
    election_timeout_ = uniform(key, settings_.election_min, settings_.election_max);
}

// Returns the write that makes the current term and vote durable; 0 if they already are.
Token Raft::hard_state_token() const {
    const Token token = hard_state_changed_ ? durability_.next() : hard_state_written_;
    return durability_.is_durable(token) ? Token{} : token;
}

LocalTime Raft::deadline() const {
    const auto* leading = std::get_if<Leader>(&role_);
    if (leading != nullptr) return leading->heartbeat_due;
    return may_stand() ? election_due_ : LocalTime::never();
}

Role Raft::role() const {
    static constexpr std::array names = {Role::follower, Role::pre_candidate, Role::candidate,
                                         Role::leader};
    if (is_learner_ && std::holds_alternative<Follower>(role_)) return Role::learner;
    return names[role_.index()];  // in the order of the variant
}

NodeId Raft::leader() const {
    if (std::holds_alternative<Leader>(role_)) return settings_.self;
    const auto* following = std::get_if<Follower>(&role_);
    return following != nullptr ? following->leader : nobody;
}

const Progress* Raft::progress(NodeId follower) const {
    const auto* leading = std::get_if<Leader>(&role_);
    if (leading == nullptr || !peers_.contains(follower)) return nullptr;
    return &leading->followers[follower.value];
}

// Adds an observation with node, term, and role filled in.
[[gnu::flatten]] Observation& Raft::observe(ObservationKind kind) {
    Observation& observation = out_->observations.emplace_back();
    observation.kind = kind;
    observation.node = settings_.self;
    observation.term = hard_state_.term;
    observation.role = role();
    return observation;
}

[[gnu::noinline]] void Raft::drop(NodeId from, DropReason reason) {
    Observation& dropped = observe(ObservationKind::dropped);
    dropped.peer = from;
    dropped.detail = std::to_underlying(reason);
}

}  // namespace whitewater::raft
