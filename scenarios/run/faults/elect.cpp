// How a campaign holds the other nodes back, and why a candidate can't win.
#include "scenarios/run/faults/elect.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "kv/cluster/observers/phrases.hpp"
#include "raft/interface/configuration.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"

namespace whitewater::scenarios {

namespace {

// The clock of a Raft that counts ticks is set forward this often, and up to this many times.
constexpr Duration tick_pause = microseconds(200);
constexpr std::size_t most_ticks = 1'000;

// Sets the cause of the events that follow, until it is destroyed.
class CausedBy {
  public:
    CausedBy(sim::World& world, sim::Seq cause) : world_(world), before_(world.current_cause()) {
        world.set_cause(cause);
    }
    ~CausedBy() { world_.set_cause(before_); }
    CausedBy(const CausedBy&) = delete;

  private:
    sim::World& world_;
    sim::Seq before_;
};

// Returns how long an election takes: two rounds of messages, and a write on both sides.
Duration round_of(const kv::Cluster& cluster, const Setup& setup) {
    return longest_latency(setup) * 4 + with_saves_of(cluster, setup).disk.sync.max * 2 +
           milliseconds(1);
}

}  // namespace

Duration campaign_bound(const Setup& setup) {
    return recovery_bound(setup) / 4;
}

Campaign::Campaign(kv::Cluster& cluster, const Setup& setup, NodeId candidate, Duration within)
    : cluster_(cluster),
      setup_(setup),
      candidate_(candidate),
      began_(cluster.world().now()),
      deadline_(began_ + within),
      cause_(cluster.world().current_cause()),
      can_catch_up_(!is_behind() || knows_leader(reachable())),
      pause_(round_of(cluster, setup)) {}

bool Campaign::advance() {
    const kv::ServerView& view = cluster_.view(candidate_);
    if (view.role != role_ || view.term != term_) {
        role_ = view.role;
        term_ = view.term;
        since_ = cluster_.world().now();
        end(clock_steps_);
    }
    if (leads()) {
        end();
        return true;
    }
    if (keeps_up()) kept_up_ = cluster_.world().now();
    if ((can_catch_up_ && (is_behind() || is_outrun())) || is_outranked()) {
        end();
    } else {
        if (faults_.empty()) begin();
        if (cluster_.world().now() >= next_try_) {
            drop_fetches();
            expire_election_timeout();
        }
    }
    return false;
}

Time Campaign::wakes_at() const {
    return std::min(next_try_, deadline_);
}

NodeSet Campaign::in_later_terms() const {
    const raft::Term own = cluster_.view(candidate_).term;
    return others().where([&](NodeId id) { return cluster_.view(id).term > own; });
}

// A node in a later term would depose the candidate as soon as the two can talk. If the others have
// elected a later leader, or too many have left its term, the candidate leads nobody.
bool Campaign::leads() const {
    if (cluster_.leader(cluster_.servers()) != candidate_) return false;
    const NodeSet later = in_later_terms();
    return (later & reachable()).is_empty() &&
           cluster_.membership().used_by(candidate_).is_met_by(cluster_.servers() - later);
}

// Returns true if the candidate has won a while ago, but another node is in a later term. Some
// Rafts don't answer a leader of an earlier term, so only a request for a vote can tell it that.
bool Campaign::is_outranked() const {
    return role_ == raft::Role::leader && !(in_later_terms() & reachable()).is_empty() &&
           cluster_.world().now() >= since_ + setup_.raft.election.max;
}

// Returns false if a majority can be reached, but too many of its members are in later terms.
bool Campaign::keeps_up() const {
    const NodeSet later = in_later_terms();
    if (later.is_empty()) return true;
    const NodeSet voters = reachable();
    const raft::Configuration& cluster = cluster_.membership().used_by(candidate_);
    return !cluster.is_met_by(voters) || cluster.is_met_by(voters - later);
}

// Returns true if the campaign itself keeps the candidate in an old term. Without pre-vote, the
// nodes that are held back time out again and again, so n2 and n3 may be in term 9 when n1 stands
// in term 7. Most Rafts would tell n1 so, but etcd's ignores a request from an earlier term. Then
// only the requests of n2 and n3 can tell it, and we drop those. Letting them through may elect
// another node for a while, so it is the last resort
// (Elect.ACandidateLearnsTermsThatNoReplyTellsIt).
bool Campaign::is_outrun() const {
    const Time now = cluster_.world().now();
    return now >= began_ + campaign_bound(setup_) / 2 &&
           now >= kept_up_ + setup_.raft.election.max + round_of(cluster_, setup_);
}

// Returns the running nodes that can exchange messages with the candidate, and the candidate.
NodeSet Campaign::reachable() const {
    const NodeSet members = cluster_.membership().used_by(candidate_).members();
    return (cluster_.reached_by(candidate_) & members) | NodeSet::of(candidate_);
}

// Returns those whose logs are more up to date than the candidate's, so they don't vote for it.
NodeSet Campaign::ahead_among(NodeSet voters) const {
    const raft::EntryId own = cluster_.view(candidate_).last_entry();
    return voters.where(
        [&](NodeId id) { return !raft::is_up_to_date(own, cluster_.view(id).last_entry()); });
}

// Returns true if a majority can be reached, but too many of its members have better logs.
bool Campaign::is_behind() const {
    const NodeSet voters = reachable();
    const raft::Configuration& cluster = cluster_.membership().used_by(candidate_);
    return cluster.is_met_by(voters) && !cluster.is_met_by(voters - ahead_among(voters));
}

bool Campaign::knows_leader(NodeSet voters) const {
    return (voters - NodeSet::of(candidate_)).any_of([&](NodeId id) {
        return cluster_.view(id).leader != nobody || cluster_.is_leader(id);
    });
}

void Campaign::begin() {
    sim::World& world = cluster_.world();
    const CausedBy step(world, cause_);
    const auto drop = [&](NodeSet to, std::uint8_t kind) {
        faults_.push_back(
            world.inject(sim::OnLinks{others(), to, MessageRule{}, Direction::one_way, kind}));
    };
    drop(others(), sim::any_kind);
    for (const raft::MessageKind kind :
         {raft::MessageKind::request_vote, raft::MessageKind::pre_vote,
          raft::MessageKind::append_entries})
        drop(NodeSet::of(candidate_), std::to_underlying(kind));
    next_try_ = world.now();
    if (!knows_leader(reachable())) return;
    // The leader's last messages are still on their way. Then voters may refuse their votes for a
    // while, because they have just heard from it.
    next_try_ = next_try_ + longest_latency(setup_);
    if (setup_.raft.pre_vote || setup_.raft.check_quorum)
        next_try_ = next_try_ + setup_.raft.election.min;
}

// n2 no longer hears its leader n1, but goes on fetching. So n1 keeps its quorum, and refuses the
// pre-vote that n2 needs. A fetch is a reply to an append that says neither yes nor no.
void Campaign::drop_fetches() {
    sim::World& world = cluster_.world();
    const std::optional<NodeId> leader = cluster_.leader(others());
    if (drops_fetches_ || !leader || world.now() < began_ + setup_.raft.election.max * 2) return;
    constexpr auto kind = std::to_underlying(raft::MessageKind::append_entries_reply);
    const auto sent = [&](ReplyAnswer answer) {
        return world.messages_sent(kind, candidate_, *leader, answer);
    };
    const std::uint64_t fetches =
        sent(ReplyAnswer::any) - sent(ReplyAnswer::accepted) - sent(ReplyAnswer::rejected);
    if (fetches <= std::exchange(fetches_, fetches).value_or(fetches)) return;
    const CausedBy step(world, cause_);
    faults_.push_back(world.inject(
        sim::OnLinks{NodeSet::of(candidate_), others(), MessageRule{}, Direction::one_way, kind}));
    drops_fetches_ = true;
}

void Campaign::end() {
    drops_fetches_ = false;
    fetches_.reset();
    end(clock_steps_);
    end(faults_);
    next_try_ = Time::never();
    pause_ = round_of(cluster_, setup_);
}

void Campaign::end(std::vector<std::uint64_t>& faults) {
    sim::World& world = cluster_.world();
    const CausedBy latest(world, world.recorder().last());
    for (const std::uint64_t fault : std::exchange(faults, {})) world.undo(fault);
}

// Sets the candidate's clock forward. If the election fails, the next try comes after a longer
// pause, in case messages take longer than the setup says. An election in progress gets the time
// that it needs: another timeout would start a new term.
void Campaign::expire_election_timeout() {
    const Time now = cluster_.world().now();
    if (!clock_steps_.empty() && ignores_clock_steps()) {
        next_try_ = now + tick_pause;
        return step_clock();
    }
    const bool stands = kv::is_campaigning(role_);
    if (stands && now < since_ + pause_) {
        next_try_ = since_ + pause_;
        return;
    }
    next_try_ = now + pause_;
    pause_ = pause_ * 2 < setup_.raft.election.max ? pause_ * 2 : round_of(cluster_, setup_);
    // A lease may rely on this clock, but only until the candidate's own timeout has expired.
    const bool is_late = now >= began_ + setup_.raft.election.max * 2;
    if (setup_.raft.reads != ReadMethod::lease || (stands && is_late)) step_clock();
}

// A Raft that counts ticks takes a step of any size for one tick, so it needs many. A step that
// starts an election changes the role or the term, unless the candidate only asks for pre-votes.
bool Campaign::ignores_clock_steps() const {
    const bool may_stand = role_ == raft::Role::follower || role_ == raft::Role::candidate;
    return may_stand && cluster_.membership().used_by(candidate_).voters().contains(candidate_) &&
           clock_steps_.size() < most_ticks;
}

void Campaign::step_clock() {
    sim::World& world = cluster_.world();
    if (!world.is_up(candidate_) || world.is_paused(candidate_) || cluster_.is_leader(candidate_))
        return;
    const CausedBy step(world, cause_);
    clock_steps_.push_back(world.inject(
        sim::OnMachines{NodeSet::of(candidate_), ClockStep{setup_.raft.election.max * 2}}));
}

std::string Campaign::obstacle() const {
    if (!cluster_.view(candidate_).is_up) return "it is down";
    if (cluster_.world().is_paused(candidate_)) return "it is paused";
    const NodeSet voters = reachable();
    const raft::Configuration& cluster = cluster_.membership().used_by(candidate_);
    if (!cluster.voters().contains(candidate_)) return "it is not a voter";
    if (!cluster.is_met_by(voters))
        return fmt::format("it can reach {}, but a majority is {} of {} nodes",
                           voters.size() == 1 ? "no other node"
                                              : "only " + list_of(voters - NodeSet::of(candidate_)),
                           raft::majority_of(cluster.voters()), cluster.voters().size());
    const NodeSet ahead = ahead_among(voters);
    if (!cluster.is_met_by(voters - ahead)) return log_ends(ahead);
    // A leader ignores pre-votes, and without CheckQuorum it never steps down by itself (§9.6).
    const std::optional<NodeId> leader = cluster_.leader(voters - NodeSet::of(candidate_));
    const bool stays = leader && setup_.raft.pre_vote && !setup_.raft.check_quorum;
    if (stays && !cluster.is_met_by(voters - ahead - NodeSet::of(*leader)))
        return fmt::format(
            "it needs the vote of {}, which leads and only steps down with 'check-quorum on'",
            name_of(*leader));
    return "";
}

// Returns "its log ends at entry 3 (term 1), n1's and n2's at entry 5 (term 1)".
std::string Campaign::log_ends(NodeSet ahead) const {
    const raft::EntryId own = cluster_.view(candidate_).last_entry();
    std::string text =
        own.index == raft::Index{} ? "its log is empty" : "its log ends at " + kv::name(own);
    while (!ahead.is_empty()) {
        const raft::EntryId last = cluster_.view(ahead.lowest()).last_entry();
        std::vector<std::string> owners;
        for (const NodeId id : NodeSet(ahead)) {
            if (cluster_.view(id).last_entry() != last) continue;
            owners.push_back(name_of(id) + "'s");
            ahead.erase(id);
        }
        text += fmt::format(", {}{} at {}", kv::joined(owners),
                            own.index == raft::Index{} ? " ends" : "", kv::name(last));
    }
    return text;
}

}  // namespace whitewater::scenarios
