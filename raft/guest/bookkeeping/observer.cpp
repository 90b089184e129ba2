// How a status becomes observations.
#include "raft/guest/bookkeeping/observer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/guest/bookkeeping/status_filter.hpp"

namespace whitewater::raft::guest {

namespace {

Role role_of(const ww_status& status) {
    switch (status.role) {
        case WW_PRE_CANDIDATE:
            return Role::pre_candidate;
        case WW_CANDIDATE:
            return Role::candidate;
        case WW_LEADER:
            return Role::leader;
        case WW_LEARNER:
            return Role::learner;
        default:
            return Role::follower;
    }
}

}  // namespace

std::vector<ww_member> members_of(const Configuration& c) {
    std::vector<ww_member> members;
    for (const NodeId id : c.members()) {
        const std::uint32_t is_old = c.old_voters().contains(id) ? 1 : 0;
        const std::uint32_t is_new = c.new_voters().contains(id) ? 1 : 0;
        members.push_back({id.value, c.is_joint() ? is_old + 2 * is_new : is_new});
    }
    return members;
}

Configuration configuration_of(std::span<const ww_member> members) {
    std::array<NodeSet, 4> with;  // by the value of `voter`
    for (const ww_member& member : members) {
        if (!is_node({member.id}) || member.voter >= with.size())
            throw ConsensusFailure{
                "adapter", fmt::format("its members include {{{}, {}}}", member.id, member.voter),
                "", "members"};
        with[member.voter].insert({member.id});
    }
    if ((with[2] | with[3]).is_empty()) return Configuration(with[1], with[0]);
    return Configuration(with[2] | with[3], with[0], with[1] | with[3]);
}

Observer::Observer(NodeId self, const Configuration& first)
    : self_(self), first_(first), first_members_(members_of(first)), configuration_(first) {}

Observation& Observer::observe(ObservationKind kind) {
    Observation& observation = seen_.emplace_back();
    observation.kind = kind;
    observation.node = self_;
    observation.term = term_;
    observation.role = role_;
    return observation;
}

void Observer::take(std::vector<Observation>& out) {
    if (out.empty()) return out.swap(seen_);
    out.append_range(seen_);
    seen_.clear();
}

void Observer::recovered(HardState found, const Log& log) {
    term_ = found.term;
    Observation& recovered = observe(ObservationKind::recovered);
    recovered.peer = found.vote;
    recovered.entry = log.last();
    recovered.hash = log.hash_at(log.last().index);
    commit_ = loaded_ = log.base().index;
    if (loaded_ > Index{}) {
        Observation& loaded = observe(ObservationKind::snapshot_loaded);
        loaded.entry = log.base();
        loaded.hash = log.hash_at(loaded_);
    }
    for (Index i = next(log.base().index); i <= log.last().index; i = next(i)) {
        Observation& appended = observe(ObservationKind::appended);
        appended.entry = log.id_at(i);
        appended.hash = log.hash_at(i);
        appended.detail = std::to_underlying(log.at(i).kind);
    }
}

void Observer::term(Term term) {
    if (term == term_) return;
    term_ = term;
    leader_ = nobody;
    votes_ = unknown_from_ = acknowledged_by_ = {};
    observe(ObservationKind::term_changed);
}

void Observer::role(const ww_status& status) {
    if (status.role == WW_UNKNOWN_ROLE) missing(Evidence::roles);
    term({status.term});
    const Role role = role_of(status);
    const NodeId leader{role == Role::leader ? nobody.value : status.leader};
    if (role == role_ && leader == leader_) return;
    if (role == Role::leader && role_ != Role::leader) count_remaining_votes();
    if (role != role_) match_.fill({});
    role_ = role;
    leader_ = leader;
    observe(ObservationKind::role_changed).peer = leader;
}

void Observer::step_down() {
    if (role_ != Role::leader) return;
    match_.fill({});
    role_ = Role::follower;
    observe(ObservationKind::role_changed);
}

void Observer::got_event(NodeId from, MessageKind kind, Envelope::Claim claim) {
    is_event_unknown_ = claim == Envelope::Claim::unknown;
    if (is_event_unknown_) unknown_from_.insert(from);
    if (is_event_unknown_) last_unknown_ = kind;
    if (claim == Envelope::Claim::acknowledgement) acknowledged_by_.insert(from);
    has_vote_request_ |= kind == MessageKind::request_vote;
    has_leader_request_ |= is_from_a_leader(kind);
}

void Observer::sends(const Outgoing& message, Envelope::Claim claim) {
    using enum MessageKind;
    const bool is_request = message.kind == request_vote || message.kind == append_entries;
    if (is_request && message.term == Term{}) missing(Evidence::message_terms);
    const bool is_vote = message.kind == request_vote_reply;
    if (!is_vote && message.kind != append_entries_reply) return;
    if (claim == Envelope::Claim::unknown) {
        missing(is_vote ? Evidence::votes_sent : Evidence::acks_sent);
        missing(message.term == Term{} ? Evidence::message_terms : Evidence::reply_answers);
    }
    // n2 grants a vote, but has got only messages without a kind. So one of those was the request,
    // and nothing has checked that its term was durable. A fetch answers no request.
    const bool is_answer = message.promise.kind != Promise::Kind::none && !message.promise.is_fetch;
    if (is_answer && last_unknown_ == other && !(is_vote ? has_vote_request_ : has_leader_request_))
        missing(Evidence::message_kinds);
}

// The server has acted on a vote or an acknowledgement that only a message with an incomplete
// description can have brought. For the usual replies, their sender has reported what they lack. A
// reply to a snapshot needs no answer, because that of the paper has none (Figure 5.3).
void Observer::relies_on_unknown_message(Evidence promise) {
    missing(promise);
    if (last_unknown_ == MessageKind::other) missing(Evidence::message_kinds);
}

void Observer::got_vote(NodeId voter, Term term) {
    if (term > arrived_votes_of_) arrived_votes_ = {};
    if (term < arrived_votes_of_) return;
    arrived_votes_of_ = term;
    arrived_votes_.insert(voter);
}

// A server can become leader in the same call in which it counts the last votes, so its status
// never shows them. It has counted those that arrived, and its own if it needed that. etcd's raft
// counts its own vote only once that is durable, so two other votes can elect it before then.
void Observer::count_remaining_votes() {
    if (missing_.test(static_cast<std::size_t>(Evidence::votes))) return;
    const NodeSet arrived = arrived_votes_of_ == term_ ? arrived_votes_ : NodeSet{};
    const bool lists_votes = !missing_.test(static_cast<std::size_t>(Evidence::votes_received));
    if (!lists_votes || !configuration_.is_met_by(votes_ | arrived)) count_vote(self_);
    for (const NodeId voter : arrived) count_vote(voter);
    if (!unknown_from_.is_empty() && !configuration_.is_met_by(votes_))
        relies_on_unknown_message(Evidence::votes_sent);
}

void Observer::count_vote(NodeId voter) {
    if (votes_.contains(voter)) return;
    votes_.insert(voter);
    const bool has_arrived = arrived_votes_of_ == term_ && arrived_votes_.contains(voter);
    if (!has_arrived && unknown_from_.contains(voter))
        relies_on_unknown_message(Evidence::votes_sent);
    observe(ObservationKind::vote_received).peer = voter;
}

void Observer::wrote(Observation observation) {
    observation.node = self_;
    observation.role = role_;
    if (observation.kind == ObservationKind::snapshot_loaded) {
        observation.peer = leader_ != nobody ? leader_ : self_;  // nobody would mean its disk
        commit_ = loaded_ = observation.entry.index;
    }
    seen_.push_back(observation);
}

void Observer::persisted(Token token) {
    observe(ObservationKind::persisted).token = token;
}

void Observer::commit_part(Index index, Index whole, const Log& log, Index bootstrapped) {
    const Index commit = std::max(index, loaded_);
    if (commit == commit_ || (commit <= bootstrapped && commit_ <= bootstrapped)) return;
    const bool is_unknown = acknowledged_by_.is_empty() && !unknown_from_.is_empty();
    if (role_ == Role::leader && (is_unknown || is_event_unknown_))
        relies_on_unknown_message(Evidence::acks_sent);
    commit_ = commit;
    const bool is_in_log = commit >= log.base().index && commit <= log.last().index;
    Observation& advanced = observe(ObservationKind::commit_advanced);
    advanced.entry = is_in_log ? log.id_at(commit) : EntryId{{}, commit};
    advanced.hash = is_in_log ? log.hash_at(commit) : 0;
    advanced.detail = commit < whole ? 1 : 0;
}

void Observer::knowledge(const ww_status& status, const Log& log, Index bootstrapped) {
    commit({status.commit_index}, log, bootstrapped);
    if (role_ == Role::leader) matches(status);
    if (role_ == Role::candidate) votes(status);
}

void Observer::matches(const ww_status& status) {
    if (status.match_index == nullptr) return missing(Evidence::matches);
    const std::span<const ww_member> all = members(status);
    for (std::size_t i = 0; i < all.size(); ++i) {
        const NodeId peer{all[i].id};
        const Index match{status.match_index[i]};
        if (peer == self_ || !is_node(peer) || match == match_[peer.value]) continue;
        const bool is_unknown = (unknown_from_ - acknowledged_by_).contains(peer);
        if (match > match_[peer.value] && (is_unknown || is_event_unknown_))
            relies_on_unknown_message(Evidence::acks_sent);
        match_[peer.value] = match;
        Observation& advanced = observe(ObservationKind::match_advanced);
        advanced.peer = peer;
        advanced.entry.index = match;
    }
}

void Observer::votes(const ww_status& status) {
    if (status.votes_received == nullptr) return missing(Evidence::votes_received);
    const std::span<const ww_member> all = members(status);
    for (std::size_t i = 0; i < all.size(); ++i) {
        const NodeId voter{all[i].id};
        if (is_node(voter) && status.votes_received[i] != 0) count_vote(voter);
    }
}

Configuration Observer::configuration_in(const ww_status& status) const {
    return status.members == nullptr ? first_ : configuration_of(members(status));
}

void Observer::configuration(const ww_status& status, EntryId entry) {
    const Configuration used = configuration_in(status);
    if (used == configuration_ && entry == configured_) return;
    for (const NodeId id : configuration_.members() - used.members()) match_[id.value] = {};
    Observation& configured = observe(ObservationKind::configured);
    configured.entry = configured_ = entry;
    configured.configuration = configuration_ = used;
}

// The status has one match index and one vote for each of these.
std::span<const ww_member> Observer::members(const ww_status& status) const {
    if (status.members == nullptr) return first_members_;
    return {status.members, status.member_count};
}

void Observer::missing(Evidence evidence) {
    const auto position = static_cast<std::size_t>(evidence);
    if (missing_.test(position)) return;
    missing_.set(position);
    observe(ObservationKind::unreported).detail = std::to_underlying(evidence);
}

}  // namespace whitewater::raft::guest
