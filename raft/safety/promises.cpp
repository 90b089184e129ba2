// Checks what messages promise: a server sends them only after that is durable, and a leader
// believes no more than acknowledgements say.
#include <algorithm>

#include "raft/safety/checkers.hpp"
#include "raft/safety/sentences.hpp"

namespace whitewater::raft {

namespace {

// A violation adds this if the guest's adapter may merely have reported in the wrong order.
constexpr std::string_view about_order =
    " The message left before a blocking save of the same call. If the adapter only reports them "
    "in the wrong order, --saves-first lets the saves take effect first.";

std::string_view remark_on(const Observation& sent) {
    return sent.detail == 1 ? about_order : "";
}

}  // namespace

// Adds the vote to those that its candidate may count.
void Checkers::vote_sent(ObservedServer& s, const Observation& o) {
    const CastVote vote{o.term, o.peer};
    vote_once_per_term(s, vote);
    const bool is_durable = persisted_before_sent_of_vote(s, o);
    if (vote.term >= s.vote_sent.term) s.vote_sent = vote;
    if (vote.term >= s.vote.term) s.vote = vote;
    if (!is_node(vote.candidate)) return;
    VotesForCandidate& votes = server(vote.candidate).votes_in(vote.term);
    votes.sent.insert(s.self);
    if (is_durable) votes.durable.insert(s.self);
}

// Adds the acknowledgement to those that its leader may count, if that still leads the term.
void Checkers::ack_sent(ObservedServer& s, const Observation& o) {
    const bool is_durable = persisted_before_sent_of_ack(s, o);
    s.promised = std::max(s.promised, std::min(o.entry.index, s.log.last().index));
    if (o.peer != s.self) s.followed_in = std::max(s.followed_in, o.term);
    if (!is_node(o.peer) || !server(o.peer).leads_in(o.term)) return;
    FollowerAcks& acks = server(o.peer).followers[s.self];
    acks.sent = std::max(acks.sent, o.entry.index);
    if (is_durable) acks.durable = std::max(acks.durable, o.entry.index);
}

// Checks only the first request of each term, whether it asks for votes or comes from the leader.
// If a request for votes was excused, the leader's first one is checked, too.
void Checkers::sent(const SentMessage& m) {
    const bool is_from_leader =
        m.kind == MessageKind::append_entries || m.kind == MessageKind::install_snapshot;
    if (!is_from_leader && m.kind != MessageKind::request_vote) return;
    ObservedServer& s = server(m.from);
    if (m.term > s.requested_in && (is_from_leader || m.term > s.asked_in)) {
        if (!is_from_leader) s.asked_in = m.term;
        if (persisted_before_sent_of_request(s, m)) s.requested_in = m.term;
    }
    if (is_from_leader && !unproven_.empty()) heard_from_leader(m.term, m.to);
}

void Checkers::match_advanced(ObservedServer& s, const Observation& o) {
    if (!is_node(o.peer)) return;
    monotonic_match(s, o.peer, o.entry.index);
    match_is_acknowledged(s, o.peer, o.entry.index);
    s.followers[o.peer].match = o.entry.index;
}

// persisted_before_sent, for votes (§3.8, Figure 3.1): currentTerm and votedFor are "updated on
// stable storage before responding to RPCs". A later durable term is fine, too, because the server
// can then no longer vote in the old one. Returns true if the vote was safe to send.
// Cost: two comparisons.
bool Checkers::persisted_before_sent_of_vote(const ObservedServer& s, const Observation& o) {
    const CastVote vote{o.term, o.peer};
    count_comparison(Check::persisted_before_sent);
    if (s.disk.term() > vote.term) return true;
    if (s.disk.term() == vote.term && s.disk.vote() == vote.candidate) return true;
    report(Check::persisted_before_sent, [&] {
        return details({"vote", {s.self, vote.candidate}},
                       "{} sent {} its vote for term {} before the vote was durable: its disk had "
                       "term {} and {}. After a crash, it may vote again in term {}.{}",
                       s.self, vote.candidate, vote.term, s.disk.term(), vote_for(s.disk.vote()),
                       vote.term, remark_on(o));
    });
    return false;
}

// persisted_before_sent, for acknowledgements (§3.8, Figure 3.1): log[] is "updated on stable
// storage before responding to RPCs". The follower confirms that it has the leader's log up to an
// index. That entry must be durable. Beyond the leader's saved log, it has the leader's term.
// Returns true if the acknowledgement was safe to send.
//
// The term must be durable so that no earlier leader can replace what this one counts. It counts
// only entries of its own term. Cost: a few comparisons and one lookup in each log.
bool Checkers::persisted_before_sent_of_ack(const ObservedServer& s, const Observation& o) {
    count_comparison(Check::persisted_before_sent);
    const Index match = o.entry.index;
    const bool is_term_durable = s.disk.term() >= o.term;
    const bool is_long_enough = (is_term_durable ? s.disk.last_in(o.term) : s.disk.last()) >= match;
    bool agrees = true;
    if (is_node(o.peer) && server(o.peer).leads_in(o.term) && s.disk.term() <= o.term) {
        const TermRuns& leaders = server(o.peer).log;
        const Term expected = match > leaders.last().index ? o.term : leaders.term_at(match);
        agrees = expected == Term{} || s.disk.holds({expected, match});
    }
    if (is_term_durable && is_long_enough && agrees) return true;
    const bool is_old = is_long_enough && agrees && s.disk.log().term_at(match) < o.term;
    const Excuse excuse = is_old ? "because it confirmed no entry of that term" : Excuse{};
    report(Check::persisted_before_sent, excuse, [&] {
        const bool is_other_entry = is_term_durable && is_long_enough;
        const std::string why =
            is_other_entry ? fmt::format("but it has entry {} there, not the leader's",
                                         text(entry_at(s.disk.log(), match)))
                           : fmt::format("but its disk had only term {} and the log up to index {}",
                                         s.disk.term().value, s.disk.last().value);
        const char* danger = is_other_entry ? "The leader may count a copy that doesn't exist."
                                            : "The leader may count a copy that a crash can lose.";
        return details(
            {is_other_entry ? "other_entries" : "acknowledgement",
             {s.self, o.peer},
             {entry_at(s.log, match)}},
            "{} acknowledged to {} in term {} that it has the log up to index {}, {}.{}{}", s.self,
            o.peer, o.term, match, why, outlook(excuse, danger), remark_on(o));
    });
    return false;
}

// persisted_before_sent, for requests of candidates and leaders. A server that forgets its term
// could start a second election in it. Then it would count the votes that its first request got,
// although its log may be shorter now. Or it would lead the term twice, with different entries.
//
// So a candidate whose whole log is durable may ask at once, as etcd's raft does.
//
// Nothing else must be durable. A candidate counts its own vote only later, and quorum_recount
// checks that this vote is durable then. So hashicorp/raft may save it while it asks the others. A
// leader may write its entries while it sends them (§10.2.1). Pre-votes, refusals, and timeout_now
// promise nothing. Returns false if the request was excused.
// Cost: one comparison for each term of a server.
bool Checkers::persisted_before_sent_of_request(const ObservedServer& s,
                                                const SentMessage& request) {
    count_comparison(Check::persisted_before_sent);
    if (s.disk.term() >= request.term) return true;
    const bool is_for_votes = request.kind == MessageKind::request_vote;
    const Excuse excuse = is_for_votes && s.disk.holds(s.log.last())
                              ? "here, because its whole log was on disk"
                              : Excuse{};
    report(Check::persisted_before_sent, excuse, [&] {
        const std::uint64_t term = request.term.value;
        const std::string to = name_of(request.to);
        const std::string what =
            is_for_votes ? fmt::format("asked {} for its vote in term {}", to, term)
                         : fmt::format("sent {} a message as leader of term {}", to, term);
        const std::string danger =
            is_for_votes
                ? fmt::format(
                      "After a crash, it may stand again in term {} with a shorter log, "
                      "and count the same vote.",
                      term)
                : fmt::format("After a crash, it may lead term {} again, with other entries.",
                              term);
        return details({is_for_votes ? "vote_request" : "replication", {s.self, request.to}},
                       "{} {} before that term was durable: its disk had term {}.{}{}", s.self,
                       what, s.disk.term(), outlook(excuse, danger),
                       request.precedes_save ? about_order : "");
    });
    return excuse.empty();
}

// §3.5: matchIndex is the "highest log entry known to be replicated on server". The leader can know
// only what was acknowledged to it in its term. But it may assume more, for example after it has
// sent a snapshot, if that can't lead to a wrong commit. Cost: one comparison.
void Checkers::match_is_acknowledged(const ObservedServer& s, NodeId follower, Index match) {
    if (s.role != Role::leader || follower == s.self) return;
    count_comparison(Check::match_is_acknowledged);
    const Index sent = s.followers[follower].sent;
    if (match <= sent) return;
    Excuse excuse;
    if (match <= s.log.last().index && server(follower).disk.holds(entry_at(s.log, match)))
        excuse = "here, because the follower had these entries on disk";
    if (match <= committed_.last().index) excuse = "here, because these entries were committed";
    if (!findings_.has(committed_log | EvidenceSet{Evidence::disk}))
        excuse = "if these entries were committed, or on the follower's disk";
    report(Check::match_is_acknowledged, excuse, [&] {
        return details({"too_high", {s.self, follower}, {entry_at(s.log, match)}},
                       "{}, leader of term {}, set its match index for {} to {}, but {} had "
                       "acknowledged only entries up to index {} in that term.{}",
                       s.self, s.term, follower, match, follower, sent, outlook(excuse));
    });
}

// Figure 3.1: matchIndex "increases monotonically" until the next election. Cost: one comparison.
void Checkers::monotonic_match(const ObservedServer& s, NodeId follower, Index match) {
    if (s.role != Role::leader) return;
    count_comparison(Check::monotonic_match);
    const Index before = s.followers[follower].match;
    if (match >= before) return;
    report(Check::monotonic_match, [&] {
        return details({"decreased", {s.self, follower}},
                       "{}, leader of term {}, lowered its match index for {} from {} to {}.",
                       s.self, s.term, follower, before, match);
    });
}

}  // namespace whitewater::raft
