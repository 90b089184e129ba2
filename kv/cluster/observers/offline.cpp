// Converts events to observations, and feeds these to the checkers.
#include "kv/cluster/observers/offline.hpp"

#include <array>
#include <map>
#include <set>
#include <utility>

#include "kv/cluster/observers/membership.hpp"
#include "kv/cluster/observers/operation_tracker.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "sim/base/check.hpp"

namespace whitewater::kv {

using raft::Observation;
using raft::ObservationKind;

namespace {

// Returns the hash of the log that a server recovers, which the event for its last entry contains.
std::uint64_t recovered_hash(const sim::Trace& trace, const sim::Record& event) {
    for (std::size_t i = event.seq; event.a > 0 && i < trace.records.size(); ++i) {
        const sim::Record& later = trace.records[i];
        const bool is_entry =
            has_kind(later, TraceKind::appended) || has_kind(later, TraceKind::snapshot_loaded);
        if (is_entry && later.node == event.node && later.a == event.a) return later.b;
    }
    return 0;
}

}  // namespace

std::optional<Observation> ObservationDecoder::observation(const sim::Record& event) {
    const std::optional<ObservationKind> kind = observation_kind(event.kind);
    if (!kind.has_value() || !is_node(event.node)) return std::nullopt;
    const ServerView& view = views_[event.node];
    Observation said;
    said.node = event.node;
    said.peer = event.peer;
    said.term = raft::Term{event.term};
    said.entry.index = raft::Index{event.a};
    said.kind = *kind;
    if (is_about_entry(said.kind)) {
        said.entry.term = said.term;
        said.term = view.term;
    } else {
        said.entry.term = view.term_at(said.entry.index);
    }
    said.hash = event.b;
    if (said.kind == ObservationKind::recovered) {
        said.entry.term = raft::Term{event.b};
        said.hash = recovered_hash(trace_, event);
    }
    said.token = raft::Token{event.b};
    said.role = static_cast<raft::Role>(event.label);
    said.detail = event.label;
    if (said.kind == ObservationKind::configured ||
        (is_about_snapshot(said.kind) && !trace_.details_of(event.seq).is_empty()))
        said.configuration = configuration_of(trace_, event.seq);
    views_.follow(said);
    return said;
}

namespace {

// Checks one trace, event by event.
class OfflineJudge {
  public:
    OfflineJudge(const sim::Trace& trace, const raft::Configuration& first)
        : trace_(trace), decoder_(trace), safety_(first.voters(), first.learners()) {
        safety_.findings().ignore({trace.known.begin(), trace.known.end()});
        safety_.declare(quorum_sizes_in(trace));
        safety_.declare_traits(traits_);
        safety_.findings().fail_on(
            raft::gravity_named(trace.fail_on).value_or(raft::default_fail_on(trace.raft)));
    }

    OfflineJudgement judge() {
        for (const sim::Record& event : trace_.records) add(event);
        judgement_.findings = safety_.findings();
        judgement_.checked = safety_.checked(answers_);
        return std::move(judgement_);
    }

    raft::Causes causes() {
        safety_.link_violations();
        judge();
        return safety_.causes();
    }

  private:
    void add(const sim::Record& event) {
        if (const auto said = decoder_.observation(event)) {
            ++judgement_.observations;
            if (said->kind == ObservationKind::forced) return begin_again(*said, event);
            // The entries of a hidden log have no events, and the checkers don't read its indexes.
            if (traits_.hides_log && said->entry.index != raft::Index{}) return;
            check_index(event);
            if (said->kind == ObservationKind::recovered) up_.insert(said->node);
            safety_.observe(*said, event.time, event.seq);
            if (said->kind == ObservationKind::applied) check_exactly_once(event);
            return;
        }
        if (event.kind == sim::Kind::send && is_node(event.node) && is_node(event.peer)) {
            const auto kind = static_cast<raft::MessageKind>(event.label);
            const auto outcome = trace_.details_of(event.seq).find(TraceDetail::outcome);
            const bool grants = outcome == static_cast<std::uint64_t>(MessageOutcome::granted);
            const bool refuses = outcome.has_value() && !grants;
            return safety_.sent({event.node,
                                 event.peer,
                                 kind,
                                 raft::Term{event.term},
                                 false,
                                 {event.a},
                                 grants,
                                 refuses},
                                event.time, event.seq);
        }
        if (event.kind == sim::Kind::deliver && is_node(event.node) && is_node(event.peer))
            return safety_.received({event.peer, event.node, event.msg}, event.seq);
        if (event.kind == sim::Kind::boot && is_node(event.node)) {
            const bool is_on = trace_.details_of(event.seq).find(TraceDetail::pre_vote).has_value();
            return safety_.declare_pre_vote(event.node,
                                            is_on ? raft::Switch::on : raft::Switch::off);
        }
        if (event.kind == sim::Kind::crash && up_.contains(event.node)) {
            up_.erase(event.node);
            return safety_.crashed(event.node);
        }
        if (step_kind(event) == StepKind::closing) judgement_.history.begin_final_operations();
        if (has_kind(event, TraceKind::invoke)) add_call(event, trace_.text_of(event.seq));
        if (has_kind(event, TraceKind::proposed)) operation_in_[entry_of(event)] = event.op;
        if (has_kind(event, TraceKind::result)) add_result(event, trace_.text_of(event.seq));
        if (has_kind(event, TraceKind::read_served)) add_read(event);
        if (has_kind(event, TraceKind::observed)) add_observed(event);
        if (has_kind(event, TraceKind::requested)) add_request(event);
        if (has_kind(event, TraceKind::members))
            safety_.members_committed({entry_of(event), configuration_of(trace_, event.seq)},
                                      event.time, event.seq);
        if (has_kind(event, TraceKind::converged))
            safety_.converged(up_ & configuration_at(trace_, event.seq).members(), event.time,
                              event.seq);
    }

    void begin_again(const Observation& forced, const sim::Record& event) {
        safety_.observe(forced, event.time, event.seq);
        const Time kept_until{static_cast<std::int64_t>(forced.hash)};
        judgement_.beginnings.push_back({judgement_.history.size(), forced.peer, kept_until});
        executed_.clear();
        frontier_ = 0;
    }

    // The checkers' tables grow up to the highest index. An index can't exceed the number of
    // events, because each entry is appended by its own event. So a damaged file can't exhaust the
    // memory.
    void check_index(const sim::Record& event) const {
        CHECK(event.a <= trace_.records.size(),
              "event {} is about index {}, in a trace of {} events", event.seq, event.a,
              trace_.records.size());
        const bool changes_log = has_kind(event, TraceKind::appended) ||
                                 has_kind(event, TraceKind::truncated) ||
                                 has_kind(event, TraceKind::snapshot_loaded);
        CHECK(event.a > 0 || !changes_log, "event {} changes a log at index 0", event.seq);
    }

    // Does what OperationTracker::applied does live (§6.3): only the first server to apply an index
    // counts.
    void check_exactly_once(const sim::Record& event) {
        if (event.a <= frontier_) return;
        frontier_ = event.a;
        const auto held = operation_in_.find(entry_of(event));
        const bool is_executed = event.label == std::to_underlying(Effect::executed);
        if (!is_executed || held == operation_in_.end()) return;
        if (executed_.insert(held->second).second) return;
        const auto call = ordinals_.find(held->second);
        if (call == ordinals_.end()) return;
        const linearizability::History& history = judgement_.history;
        safety_.findings().add(
            executed_again(call->second.first, call->second.second, event,
                           &history.operations()[history.index_of(call->first)]));
    }

    // Older traces lack the details of these two.
    void add_read(const sim::Record& event) {
        const sim::Details details = trace_.details_of(event.seq);
        if (details.is_empty()) return;
        safety_.read_served({event.node,
                             {details.number(TraceDetail::read_index)},
                             {details.number(TraceDetail::acknowledged)},
                             details.number(TraceDetail::read_arrived)},
                            event.time, event.seq);
    }

    void add_request(const sim::Record& event) {
        const sim::Details details = trace_.details_of(event.seq);
        if (details.is_empty()) return;
        safety_.requested(wishes_of(RequestKind{event.label}, details.nodes(sim::DetailKey::nodes),
                                    details.nodes(TraceDetail::learners)));
    }

    void add_observed(const sim::Record& event) {
        const sim::Details details = trace_.details_of(event.seq);
        const std::string text(trace_.text_of(event.seq));
        const std::size_t space = text.find(' ');
        safety_.observed(
            {event.node, text.substr(0, space), event.a, event.b, text.substr(space + 1),
             details.number(TraceDetail::subscriber), details.number(TraceDetail::from_position),
             details.number(TraceDetail::progress) != 0},
            event.time, event.seq);
    }

    void add_call(const sim::Record& event, std::string_view text) {
        const auto request = parse_request(text);
        CHECK(request.has_value(), "event {} calls no operation: '{}'", event.seq, text);
        judgement_.history.invoke(event.op, event.node, *request, event.time);
        ordinals_.emplace(event.op, std::pair(event.node, ++call_counts_[event.node.value]));
    }

    void add_result(const sim::Record& event, std::string_view text) {
        const auto response = response_of(static_cast<ResultWord>(event.label), text);
        if (!response.has_value()) return judgement_.history.abandon(event.op, event.time);
        ++answers_;
        judgement_.history.complete(event.op, *response, event.time);
        const bool was_written = event.term != 0 && response->outcome == Outcome::ok;
        if (!was_written) return;
        check_index(event);
        const raft::EntryId entry = entry_of(event);
        const linearizability::History& history = judgement_.history;
        if (history.operations()[history.index_of(event.op)].request.kind == OperationKind::get)
            safety_.acknowledged_read(entry, event.peer, event.time, event.seq);
        else
            safety_.acknowledged(entry, event.peer, event.time, event.seq);
    }

    const sim::Trace& trace_;
    raft::Traits traits_ = traits_in(trace_);
    ObservationDecoder decoder_;
    raft::SafetyChecker safety_;
    NodeSet up_;
    OfflineJudgement judgement_;
    std::map<raft::EntryId, OperationId> operation_in_;
    std::map<OperationId, std::pair<NodeId, std::uint64_t>>
        ordinals_;                                            // client, and number of its call
    std::array<std::uint64_t, max_addresses> call_counts_{};  // by client
    std::set<OperationId> executed_;
    std::uint64_t answers_ = 0;
    std::uint64_t frontier_ = 0;  // the last index that any server has applied
};

}  // namespace

OfflineJudgement judge_offline(const sim::Trace& trace) {
    return OfflineJudge(trace, configuration_at(trace, 0)).judge();
}

raft::Causes causes_in(const sim::Trace& trace) {
    return OfflineJudge(trace, configuration_at(trace, 0)).causes();
}

}  // namespace whitewater::kv
