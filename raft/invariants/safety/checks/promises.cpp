// Checks what messages promise: a server sends them only after that is durable, and a leader
// believes no more than acknowledgements say.
#include <algorithm>
#include <ranges>

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

namespace {

// A violation adds this if the guest's adapter may merely have reported in the wrong order.
constexpr std::string_view about_order =
    " The message left before a blocking save of the same call. If the adapter only reports them "
    "in the wrong order, --saves-first lets the saves take effect first.";

std::string_view remark_on(const Observation& sent) {
    return (sent.detail & 1) != 0 ? about_order : "";
}

}  // namespace

// Acknowledgements may reach a leader after a restart, so one that resumes its term keeps them.
void PromiseChecker::elected(ObservedServer& s) {
    if (s.elected_in == s.term) {
        for (const NodeId id : NodeSet::first(max_nodes)) s.followers[id].match = {};
        return;
    }
    s.followers = {};
    s.sent_up_to = {};
    // n2 votes for n1, and looks for a leader with a fetch, which arrives after n1 has won.
    for (const NodeId id : NodeSet::first(max_nodes))
        if (const auto& [term, entry] = senders_[id].early_fetch;
            term == s.term && s.log.holds(entry))
            s.followers[id].sent = entry.index;
}

// Adds the vote to those that its candidate may count.
void PromiseChecker::vote_sent(ObservedServer& s, const Observation& o) {
    const CastVote vote{o.term, o.peer};
    const bool is_durable = persisted_before_sent_of_vote(s, o);
    if (vote.term >= s.vote_sent.term) s.vote_sent = vote;
    if (vote.term >= s.vote.term) s.vote = vote;
    if (!is_node(vote.candidate)) return;
    ObservedServer& candidate = server(vote.candidate);
    std::erase_if(senders_[s.self].supported,
                  [&](const auto& old) { return old.first < s.disk.term(); });
    if (candidate.term == vote.term && candidate.asked_in == vote.term)
        senders_[s.self].supported.emplace_back(vote.term, candidate.log.last());
    VotesForCandidate& votes = candidate.votes_in(vote.term);
    votes.sent.insert(s.self);
    if (is_durable) votes.durable.insert(s.self);
}

// Adds the acknowledgement to those that its leader may count, if that has led no later term.
[[gnu::flatten, gnu::noinline]] void PromiseChecker::ack_sent(ObservedServer& s,
                                                              const Observation& o) {
    if (o.entry.index > Index{}) cluster_.has_acked_entry = true;
    // n2 fetches after its entry 7 of term 2, but the leader has another one. That promises
    // nothing, even if n2 has the leader's entry in memory by the time that the fetch leaves. If
    // the leader counts it, match_is_acknowledged objects.
    if (const bool is_fetch = (o.detail & 2) != 0; is_fetch) {
        if (cluster_.election_in(o.term) == nullptr && o.entry.index <= s.disk.last())
            senders_[s.self].early_fetch = {o.term, entry_at(s.disk.log(), o.entry.index)};
        const EntryId leaders = cluster_.leaders_entry(o.term, o.entry.index);
        // If its log is shorter, the same batch has removed that entry, or a save is about to bring
        // it.
        bool has_other = (o.detail & 1) == 0;
        if (leaders.index <= s.log.last().index) has_other = !s.log.holds(leaders);
        if (leaders.index <= s.disk.last()) has_other = !s.disk.holds(leaders);
        // A later leader may have replaced the entry that the fetch is about.
        if (has_other && !facts_of_late_ack(s, o).has(FindingFact::replaced_by_later_leader))
            return;
    }
    const bool is_durable = persisted_before_sent_of_ack(s, o);
    if (is_durable && s.disk.term() > o.term && s.disk.holds({o.term, o.entry.index}))
        s.disk.count_in_its_term({o.term, o.entry.index});
    s.promised = std::max(s.promised, std::min(o.entry.index, s.log.last().index));
    if (o.peer != s.self) s.followed_in = std::max(s.followed_in, o.term);
    if (!is_node(o.peer) || server(o.peer).elected_in != o.term) return;
    FollowerAcks& acks = server(o.peer).followers[s.self];
    acks.sent = std::max(acks.sent, o.entry.index);
    if (is_durable) acks.durable = std::max(acks.durable, o.entry.index);
}

[[gnu::flatten, gnu::noinline]] void PromiseChecker::match_advanced(ObservedServer& s,
                                                                    const Observation& o) {
    if (!is_node(o.peer)) return;
    match_is_acknowledged(s, o.peer, o.entry.index);
    s.followers[o.peer].match = o.entry.index;
}

// persisted_before_sent, for votes (§3.8, Figure 3.1): currentTerm and votedFor are "updated on
// stable storage before responding to RPCs". A later durable term is fine, too, because the server
// can then no longer vote in the old one. Returns true if the vote was safe to send.
// Cost: two comparisons.
bool PromiseChecker::persisted_before_sent_of_vote(const ObservedServer& s, const Observation& o) {
    const CastVote vote{o.term, o.peer};
    count_comparison(Check::persisted_before_sent);
    if (s.disk.term() > vote.term) return true;
    if (s.disk.term() == vote.term && s.disk.vote() == vote.candidate) return true;
    const Facts facts{
        {FindingFact::vote_is_for_winner,
         s.disk.term() == vote.term && cluster_.is_for_winner({vote.term, s.disk.vote()})}};
    report_with(Check::persisted_before_sent, facts, [&] {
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
bool PromiseChecker::persisted_before_sent_of_ack(const ObservedServer& s, const Observation& o) {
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
    const Facts facts =
        facts_of_late_ack(s, o) | Facts{{FindingFact::confirms_old_entries, is_old}};
    report_with(Check::persisted_before_sent, facts, [&] {
        if (s.disk.term() > o.term && s.disk.last() >= match)
            return details({"acknowledgement", {s.self, o.peer}, {entry_at(s.log, match)}},
                           "{} acknowledged to {} in term {} that it has the log up to index {}, "
                           "but it had entered term {} without these entries. It may have voted "
                           "for a candidate that lacks them.",
                           s.self, o.peer, o.term, match, s.disk.term());
        const bool is_other_entry = is_term_durable && is_long_enough;
        const std::string why =
            is_other_entry ? fmt::format("but its disk had entry {} there, not the leader's",
                                         text(entry_at(s.disk.log(), match)))
                           : fmt::format("but its disk had only term {} and the log up to index {}",
                                         s.disk.term(), s.disk.last().value);
        return details({is_other_entry ? "other_entries" : "acknowledgement",
                        {s.self, o.peer},
                        {entry_at(s.log, match)}},
                       "{} acknowledged to {} in term {} that it has the log up to index {}, {}.",
                       s.self, o.peer, o.term, match, why)
            .with_danger(fmt::format("The leader may rely on state that isn't on that disk.{}",
                                     remark_on(o)));
    });
    return facts.has(FindingFact::saved_with_later_term) &&
           facts.has(FindingFact::no_vote_for_worse_log);
}

// Says what became of the entries if the disk has a later term than their acknowledgement.
[[gnu::noinline]] Facts PromiseChecker::facts_of_late_ack(const ObservedServer& s,
                                                          const Observation& o) {
    if (s.disk.term() <= o.term) return {};
    const EntryId entry = cluster_.leaders_entry(o.term, o.entry.index);
    const auto lacks_it = [&](const ObservedElection& e) {
        return e.term > o.term && e.term <= s.disk.term() &&
               cluster_.leaders_entry(e.term, entry.index) != entry;
    };
    const auto is_worse = [&](const auto& vote) {
        return vote.first > o.term && vote.second < entry;
    };
    const bool is_saved = s.disk.holds(entry);
    const bool was_sent = cluster_.entries.find(entry) != nullptr ||
                          (is_node(o.peer) && server(o.peer).sent_up_to >= entry.index);
    return {{FindingFact::saved_with_later_term,
             is_saved && s.disk.last_on_entering_term() >= entry.index},
            {FindingFact::replaced_by_later_leader,
             !is_saved && was_sent &&
                 std::ranges::any_of(std::views::reverse(cluster_.elections), lacks_it)},
            {FindingFact::no_vote_for_worse_log,
             std::ranges::none_of(senders_[s.self].supported, is_worse)}};
}

// persisted_before_sent, for requests of candidates and leaders. A server that forgets its term
// could start a second election in it. Then it would count the votes that its first request got,
// although its log may be shorter now. Or it would lead the term twice, with different entries.
//
// Nothing else must be durable. A candidate counts its own vote only later, and quorum_recount
// checks that this vote is durable then. So hashicorp/raft may save it while it asks the others. A
// leader may write its entries while it sends them (§10.2.1). Pre-votes, refusals, and timeout_now
// promise nothing. Returns false if the next request can show something new.
// Cost: one comparison for each term of a server.
[[gnu::noinline]] bool PromiseChecker::persisted_before_sent_of_request(
    const ObservedServer& s, const SentMessage& request) {
    count_comparison(Check::persisted_before_sent);
    if (s.disk.term() >= request.term) return true;
    const bool is_for_votes = request.kind == MessageKind::request_vote;
    const Facts facts{
        {FindingFact::whole_log_is_saved, is_for_votes && s.disk.holds(s.log.last())}};
    report_with(Check::persisted_before_sent, facts, [&] {
        const Term term = request.term;
        const std::string to = name_of(request.to);
        const std::string what =
            is_for_votes ? fmt::format("asked {} for its vote in term {}", to, term)
                         : fmt::format("sent {} a message as leader of term {}", to, term);
        const std::string danger =
            is_for_votes
                ? fmt::format(
                      "After a crash, it may campaign again in term {} with a shorter log, and "
                      "count the same vote.",
                      term)
                : fmt::format("After a crash, it may lead term {} again, with other entries.",
                              term);
        return details({.variant = is_for_votes ? "vote_request" : "replication",
                        .involved = {s.self, request.to},
                        .is_early_replication = !is_for_votes},
                       "{} {} before that term was durable: its disk had term {}.", s.self, what,
                       s.disk.term())
            .with_danger(danger + std::string(request.precedes_save ? about_order : ""));
    });
    return !facts.has(FindingFact::whole_log_is_saved);
}

// §3.5: matchIndex is the "highest log entry known to be replicated on server". The leader can know
// only what was acknowledged to it in its term. Cost: one comparison.
void PromiseChecker::match_is_acknowledged(const ObservedServer& s, NodeId follower, Index match) {
    if (s.role != Role::leader || follower == s.self) return;
    count_comparison(Check::match_is_acknowledged);
    const Index sent = s.followers[follower].sent;
    if (match <= sent) return;
    const bool is_saved =
        match <= s.log.last().index && server(follower).disk.holds(entry_at(s.log, match));
    const Facts facts{
        {FindingFact::follower_has_entries, is_saved},
        {FindingFact::committed, match <= cluster_.committed.last().index},
        {FindingFact::unverifiable, !has(committed_log | EvidenceSet{Evidence::disk})}};
    report_with(Check::match_is_acknowledged, facts, [&] {
        const std::string acknowledged =
            sent == Index{} ? "no entry" : fmt::format("only entries up to index {}", sent.value);
        return details({"too_high", {s.self, follower}, {entry_at(s.log, match)}},
                       "{}, leader of term {}, had the match index {} for {}, but {} had "
                       "acknowledged {} in that term.",
                       s.self, s.term, match, follower, follower, acknowledged);
    });
}

}  // namespace whitewater::raft
