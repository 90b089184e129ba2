// Finds the steps of the protocol that led to an event, and the spans in which to look for faults.
#include "scenarios/explain/why/reasons.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kv/cluster/observers/membership.hpp"
#include "raft/interface/consensus.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "scenarios/explain/events/vocabulary.hpp"
#include "scenarios/explain/statements/messages.hpp"
#include "scenarios/explain/why/obstacles.hpp"

namespace whitewater::explain {

namespace {

// Another Raft may not say what its messages are.
bool may_be_heartbeat(const Record& message) {
    const raft::MessageKind kind{message.label};
    return is_replication(kind) || kind == raft::MessageKind::other;
}

EventTest heartbeats_between(NodeId leader, NodeId follower) {
    return [leader, follower](const Record& sent) {
        return sent.node == leader && sent.peer == follower && may_be_heartbeat(sent);
    };
}

// Explains one event of a trace in at most ten lines, for `whitewater show --why`.
//
// A trace gives each event one cause, but a server starts an election because something did not
// happen. Its causes lead through its timer to a heartbeat that arrived, and never to the fault
// that dropped the next ones. So this class asks which messages would have prevented the event, and
// what became of them. It collects *steps*, which are events of the protocol, and *obstacles*,
// which are the faults that hit those messages or their servers.
//
// If a server becomes a pre-candidate, a candidate, or the leader, the search goes like this:
//
//  1. Go back to the start of its candidacy, before any rounds that it has lost since.
//  2. Find the old leader: the winner of the highest term before that start.
//  3. Find the *silence*. It begins right after the old leader sent the last heartbeat that this
//     server received, or else at that leader's election. It ends at the start of the candidacy.
//     Entries and snapshots count as heartbeats.
//  4. Name what lost or delayed the heartbeats that the old leader sent to this server in the
//     silence. Also name the crashes, pauses, and faults of disks, clocks, and state machines that
//     these two servers had in it. Faults of other links and servers, or that ended earlier, are
//     left out.
//  5. If the old leader had stepped down, explain that, too. If it saw a higher term, search in the
//     same way for the candidacy that brought that term. Otherwise, name any request to remove it,
//     and what kept each follower from answering it.
//  6. Only if the event is a victory, also name its votes, and what hit the voters or the winner's
//     links with them during the candidacy. Servers that didn't vote for it are left out.
//
// For example, n1 leads term 2, and these events follow:
//
//     400   1.00 s   n1 sends n3 a heartbeat, which arrives at 1.01 s
//     410   1.02 s   the link from n1 to n3 is cut, and then loses three heartbeats
//     420   1.03 s   n2 is paused
//     500   1.20 s   n3 becomes a candidate
//
// For event 500, the silence lasts from event 401 to 500. The answer has two lines: the cut drops
// three messages from n1 to n3, and n3 becomes a candidate 190 ms after its last heartbeat. The
// pause isn't named, because n2 is neither the old leader nor the candidate.
//
// For a truncation, the missing messages are those that should have brought the removed entry to
// the next leader. For a client's timeout, they are those of its operation, and those between the
// servers that should have answered. Any other event gets the messages in its chain of causes, back
// to a step of the scenario, a client's call, or a timer. If that timer began a candidacy, the
// search above runs.
//
// If there are too many lines, the steps keep up to five, and the obstacles get the rest in the
// order in which they were found. The earliest steps are dropped, and further obstacles are only
// counted. No run is repeated, so a named fault was in the way, but the event might have happened
// without it.
class ReasonFinder {
  public:
    explicit ReasonFinder(const sim::Trace& trace)
        : trace_(trace),
          formatter_(trace, EventFormatter::Wording::sentences),
          search_(trace),
          faults_(trace),
          obstacles_(trace, faults_) {}

    // Returns the lines that explain the event. Elections, truncations, and timeouts happen because
    // some message didn't arrive, so each has its own search. Any other event has a chain of
    // causes.
    Reasons explain(const Record& event) {
        const bool is_timeout =
            has_kind(event, TraceKind::result) && ResultWord{event.label} == ResultWord::timeout;
        if (wins_election(event) || stands_for_election(event))
            explain_candidacy(event);
        else if (has_kind(event, TraceKind::truncated))
            explain_truncation(event);
        else if (is_timeout)
            explain_timeout(event);
        else
            follow_causes(event);
        if (wins_election(event)) explain_late_votes(event);
        // Add the event last. add_step() keeps an event's first sentence, and the searches above
        // may have a fuller one.
        add_step(event);
        return within_limit();
    }

  private:
    void add_step(const Record& event, const std::string& addition = "") {
        std::string words = formatter_.describe(event);
        if (step_kind(event) && event.a != 0)
            words = fmt::format("the step '{}' (line {}) begins", words, event.a);
        if (wins_election(event)) words += words_for_votes(event);
        steps_.try_emplace(event.seq, words + addition);
    }

    // Names the votes that the winner has counted in its term, whether or not they were cast.
    std::string words_for_votes(const Record& victory) const {
        const EventPattern counts =
            does(victory.node, TraceKind::vote_received).in_term(victory.term);
        NodeSet voters;
        EventSpan rest{search_.start_of_candidacy(victory).seq, victory.seq};
        while (const Record* vote = search_.last_in(rest, counts)) {
            voters.insert(vote->peer);
            rest.last = vote->seq - 1;
        }
        if (voters.is_empty()) return {};
        return fmt::format("; it has counted the {} of {}", kv::plural("vote", voters.size()),
                           list_of(voters));
    }

    // Merges the obstacles and the steps of the protocol into at most `most_reasons` lines, in the
    // order of their events. The steps may take half of the lines, or more if the obstacles leave
    // room. The earliest steps are dropped first, and obstacles that don't fit are only counted.
    Reasons within_limit() {
        std::vector<Reason> lines = obstacles_.reasons();
        const std::size_t faults = lines.size();
        const std::size_t room_for_faults =
            most_reasons - std::min(steps_.size(), most_reasons / 2);
        lines.resize(std::min(faults, room_for_faults));
        const std::size_t omitted_faults = faults - lines.size();
        for (const Reason& fault : lines) steps_.erase(fault.event);
        while (lines.size() + steps_.size() > most_reasons) steps_.erase(steps_.begin());
        for (const auto& [seq, sentence] : steps_) lines.push_back({seq, sentence});
        std::ranges::stable_sort(lines, {}, &Reason::event);
        return {lines, omitted_faults};
    }

    // Adds the messages in the event's chain of causes, back to a timer or a step of the scenario.
    void follow_causes(const Record& event) {
        if (event.kind == sim::Kind::crash)
            obstacles_.add_server(event.node, {event.seq, event.seq});
        // Stop at half of the lines, because within_limit() leaves the other half to the obstacles.
        for (Seq seq = event.cause; seq != 0 && steps_.size() < most_reasons / 2;) {
            const Record& cause = trace_.records[seq - 1];
            if (cause.kind == sim::Kind::send) {
                add_step(cause);
                const auto is_this_message = [seq](const Record& sent) { return sent.seq == seq; };
                obstacles_.add_messages({seq, event.seq}, is_this_message);
            }
            if (step_kind(cause) || has_kind(cause, TraceKind::invoke)) return add_step(cause);
            if (cause.kind == sim::Kind::timer_fired) return explain_timer(cause, event);
            seq = cause.cause;
        }
    }

    void explain_timer(const Record& timer, const Record& consequence) {
        const Record* candidacy =
            search_.first_in({timer.seq, consequence.seq}, [&](const Record& event) {
                return event.cause == timer.seq && stands_for_election(event);
            });
        if (candidacy == nullptr) return add_step(timer);
        explain_candidacy(*candidacy);
    }

    // Explains why a server began to campaign. It finds the last heartbeat that the server got from
    // the previous leader, and adds the faults that hit the later ones, or one of the two servers.
    // `last` is any change of role that belongs to the candidacy, such as its victory.
    void explain_candidacy(const Record& last) {
        const Record& start = search_.start_of_candidacy(last);
        // Each candidacy may lead to an earlier one, which has deposed the last leader.
        if (steps_.contains(start.seq) || steps_.size() >= most_reasons / 2) return;
        const NodeId candidate = start.node;
        // If the scenario's current step is `elect`, that step has arranged the election.
        const Record* step = search_.last_in(
            {1, last.seq}, [](const Record& event) { return step_kind(event).has_value(); });
        if (step != nullptr && step_kind(*step) == StepKind::elect) add_step(*step);
        const Record* election = search_.newest_leader(start.seq - 1);
        if (election == nullptr) return add_step(start, "; no server has led yet");

        const NodeId leader = election->node;
        const Record* last_heartbeat =
            search_.last_in({election->seq, start.seq}, [&](const Record& event) {
                return event.kind == sim::Kind::deliver && event.node == candidate &&
                       event.peer == leader && may_be_heartbeat(event);
            });
        add_step(start, words_for_silence(start, *election, last_heartbeat));
        // Later heartbeats may have been lost while the last one was still on its way.
        const EventSpan silence{last_heartbeat == nullptr ? election->seq : last_heartbeat->msg + 1,
                                start.seq};
        add_orders({election->seq, start.seq}, start);
        const Record* end_of_leadership = search_.end_of_leadership(*election, start.seq);
        // A leader that stands again has no heartbeats of its own to miss.
        const EventSpan span = leader == candidate && end_of_leadership != nullptr
                                   ? EventSpan{end_of_leadership->seq, start.seq}
                                   : silence;
        obstacles_.add_messages(span, heartbeats_between(leader, candidate));
        // Faults of the old leader matter only for as long as it led.
        const Seq led_until = end_of_leadership == nullptr ? span.last : end_of_leadership->seq;
        obstacles_.add_server(leader, {span.first, led_until});
        if (end_of_leadership != nullptr) explain_end_of_leadership(*election, *end_of_leadership);
        obstacles_.add_server(candidate, span);
    }

    // Adds what kept the winner's voters from answering it sooner.
    void explain_late_votes(const Record& victory) {
        const EventSpan candidacy{search_.start_of_candidacy(victory).seq, victory.seq};
        for (const NodeId peer : search_.peers_of(victory.node, candidacy)) {
            const auto votes =
                does(peer, TraceKind::voted).with(victory.node).in_term(victory.term);
            if (search_.last_in(candidacy, votes) != nullptr)
                add_link(victory.node, peer, candidacy);
        }
    }

    static std::string words_for_silence(const Record& start, const Record& election,
                                         const Record* heard) {
        if (start.node == election.node) return {};
        const std::string leader = fmt::format("{}, the leader of term {}", name_of(election.node),
                                               raft::Term{election.term});
        if (heard == nullptr) return "; it has had no heartbeat from " + leader;
        return fmt::format("; the last heartbeat from {}, came {}", leader,
                           earlier(start.time - heard->time));
    }

    // Adds the request that has told a server to campaign, if there was one: a transfer of
    // leadership, or an operation of its adapter. `start` is the beginning of its candidacy.
    void add_orders(EventSpan span, const Record& start) {
        const Record* input = search_.last_in(span, [&start](const Record& event) {
            const bool is_order = event.kind == sim::Kind::deliver && event.node == start.node &&
                                  raft::MessageKind{event.label} == raft::MessageKind::timeout_now;
            return is_order || (event.seq < start.seq && event.node == start.node &&
                                has_kind(event, TraceKind::role_changed));
        });
        if (input != nullptr && input->kind == sim::Kind::deliver) add_transfer(*input);
        add_request(span, [&start](const Record& request) {
            return kv::RequestKind{request.label} == kv::RequestKind::operation &&
                   request.time == start.time;
        });
    }

    // Adds the message timeout_now, and the request for a transfer that led to it. The
    // administrator asks one leader after the other until the successor has won, so the request may
    // be from an earlier term.
    void add_transfer(const Record& order) {
        const NodeId successor = order.node;
        const Record* victory =
            search_.last_in({1, order.seq}, becomes(successor, raft::Role::leader));
        add_step(order);
        add_request({victory == nullptr ? 1 : victory->seq, order.seq}, [&](const Record& request) {
            const NodeSet nodes = trace_.details_of(request.seq).nodes(sim::DetailKey::nodes);
            return kv::RequestKind{request.label} == kv::RequestKind::transfer &&
                   (nodes.is_empty() || nodes.contains(successor));
        });
    }

    void add_request(EventSpan span, const EventTest& test) {
        const Record* request = search_.last_in(span, [&test](const Record& event) {
            return has_kind(event, TraceKind::requested) && test(event);
        });
        if (request == nullptr) return;
        steps_[request->seq] = "the administrator asks for " + faults_.name_with_line(request->seq);
    }

    // Explains why the winner of `election` stopped leading at the event `end`. It crashed, or saw
    // the higher term of a rival, whose candidacy is then explained, or it stepped down within its
    // own term.
    void explain_end_of_leadership(const Record& election, const Record& end) {
        const EventSpan reign{election.seq, end.seq};
        obstacles_.add_server(end.node, {end.seq, end.seq});
        if (end.kind == sim::Kind::crash) return;
        steps_[end.seq] = fmt::format("{} steps down as the leader of term {}", name_of(end.node),
                                      raft::Term{election.term});
        if (const std::uint64_t term = search_.term_after_input(end); term > election.term) {
            const EventPattern candidacies =
                becomes(nobody, raft::Role::candidate).term_at_least(election.term + 1);
            const Record* rival =
                search_.last_in({1, end.seq - 1}, candidacies.where(&EventPattern::max_term, term));
            if (rival != nullptr) explain_candidacy(*rival);
            return;
        }
        // Within its term, a leader steps down because it was removed, or has lost its quorum.
        add_request(reign, [&](const Record& request) {
            const NodeSet nodes = trace_.details_of(request.seq).nodes(sim::DetailKey::nodes);
            const kv::RequestKind kind{request.label};
            if (kind == kv::RequestKind::members) return !nodes.contains(end.node);
            return kind == kv::RequestKind::remove && nodes.contains(end.node);
        });
        // Look at each follower from right after it sent the last message that reached the leader.
        // `msg` is the event of a message's send.
        for (const NodeId follower : search_.peers_of(end.node, reign)) {
            const Record* reply =
                search_.last_in(reign, EventPattern{Kind::deliver, end.node, follower});
            add_link(end.node, follower,
                     {reply == nullptr ? reign.first : reply->msg + 1, end.seq});
        }
    }

    // Adds what kept `peer` from answering `node`.
    void add_link(NodeId node, NodeId peer, EventSpan span) {
        obstacles_.add_messages(span, [node, peer](const Record& sent) {
            return (sent.node == node && sent.peer == peer) ||
                   (sent.node == peer && sent.peer == node);
        });
        obstacles_.add_server(peer, span);
    }

    // Explains why a server removed an entry from its log. A later leader lacked the entry, so this
    // adds where the entry was made, what kept it from reaching that leader, and why that leader
    // was elected.
    void explain_truncation(const Record& truncation) {
        const EventSpan past{1, truncation.seq};
        // `a` is the index of an appended entry, and the first index that a truncation removes.
        const Record* removed = search_.last_in(
            past, does(truncation.node, TraceKind::appended).at_index(truncation.a));
        if (removed == nullptr) return follow_causes(truncation);
        // This is never null, because `removed` itself passes the test.
        const Record* origin =
            search_.first_in(past, does(nobody, TraceKind::appended).of_entry(entry_of(*removed)));
        const EventPattern elections = becomes(nobody, raft::Role::leader);
        const Record* old_election = search_.first_in(past, elections.in_term(removed->term));
        const Record* new_election =
            search_.first_in(past, elections.term_at_least(removed->term + 1));
        // A snapshot, or a Raft with a bug, removes entries without another leader.
        if (old_election == nullptr || new_election == nullptr) return follow_causes(truncation);
        add_step(*origin);
        add_step(*new_election);
        obstacles_.add_messages({origin->seq, new_election->seq},
                                heartbeats_between(old_election->node, new_election->node));
        explain_candidacy(*new_election);
    }

    // Explains why a client got no answer in time. It adds the faults that hit the operation's
    // messages and the servers that the client asked. If the request did arrive, it also adds why
    // the leader couldn't answer: its leadership ended, or something kept the other servers from
    // answering it.
    void explain_timeout(const Record& timeout) {
        const auto is_of_operation = [&](const Record& event) { return event.op == timeout.op; };
        // The search can't fail, because the timeout itself is an event of the operation.
        const Record& call = *search_.first_in({1, timeout.seq}, is_of_operation);
        const EventSpan wait{call.seq, timeout.seq};
        add_step(call);
        obstacles_.add_messages(wait, is_of_operation);
        const NodeSet asked = search_.peers_of(call.node, wait);
        for (const NodeId server : asked) obstacles_.add_server(server, wait);
        const auto last_of_operation = [&](const EventPattern& pattern) {
            return search_.last_in(wait, pattern.of_operation(timeout.op));
        };
        if (last_of_operation({Kind::deliver}) == nullptr) return;

        const Record* proposal = last_of_operation(does(nobody, TraceKind::proposed));
        const Record* reply = last_of_operation({Kind::deliver, call.node});
        if (proposal != nullptr) add_step(*proposal);
        if (reply != nullptr) add_step(*reply);

        // A server that has taken the request needed its followers, even if a later leader exists.
        const Record* election = search_.newest_leader(call.seq);
        if (proposal != nullptr) add_cluster_of(proposal->node, {proposal->seq, timeout.seq});
        const Record* end =
            election == nullptr ? nullptr : search_.end_of_leadership(*election, timeout.seq);
        if (end != nullptr) explain_end_of_leadership(*election, *end);
        // The last leader had stopped leading even before the call, so show when it was elected.
        if (end != nullptr && end->seq < call.seq) add_step(*election);
        if (election != nullptr && end == nullptr) add_cluster_of(election->node, wait);
        for (const NodeId server : asked) add_cluster_of(server, wait);
    }

    // Adds what hit the server, and what kept other servers from answering it.
    void add_cluster_of(NodeId server, EventSpan span) {
        obstacles_.add_server(server, span);
        for (const NodeId peer : search_.peers_of(server, span)) add_link(server, peer, span);
    }

    const sim::Trace& trace_;
    EventFormatter formatter_;
    EventSearch search_;
    FaultHistory faults_;
    Obstacles obstacles_;
    std::map<Seq, std::string> steps_;  // of the protocol, with their sentences
};

}  // namespace

Reasons reasons_for(const sim::Trace& trace, Seq event) {
    const raft::TermNotation notation(kv::traits_in(trace));
    return ReasonFinder(trace).explain(trace.records[event - 1]);
}

}  // namespace whitewater::explain
