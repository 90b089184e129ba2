// Selects the events of a trace that a filter asks for.
#include "scenarios/export/event_filter.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "kv/cluster/observers/membership.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/language/parse/suggest.hpp"

namespace whitewater::scenarios {

using sim::Record;
using sim::Seq;
using sim::Trace;

namespace {

// Returns what sets a message apart from others with the same index: its outcome, or where its
// entries or its chunk begin. A heartbeat has nothing of the kind.
std::optional<std::uint64_t> distinguishing_value(const Record& sent, sim::Details details) {
    using enum kv::TraceDetail;
    if (const auto previous = details.find(prev_index); previous && previous != sent.a)
        return previous;
    return details.find(outcome) ? details.find(outcome) : details.find(offset);
}

// Finds messages that repeat an earlier one, such as heartbeats: same kind, sender, receiver, term,
// index, and operation, and no new result of distinguishing_value().
class RepeatedMessages {
  public:
    explicit RepeatedMessages(const Trace& trace) : trace_(trace) {}

    // Returns true if the message of this event repeats no earlier one. Call it for each event in
    // order.
    bool is_new(const Record& record) {
        if (record.kind != sim::Kind::send) return new_messages_.contains(record.msg);
        auto& distinctions =
            seen_[{record.label, record.node, record.peer, record.term, record.a, record.op}];
        const auto distinction = distinguishing_value(record, trace_.details_of(record.seq));
        const bool is_first = distinctions.insert(distinction).second;
        distinctions.insert(std::nullopt);
        if (is_first) new_messages_.insert(record.msg);
        return is_first;
    }
    // Returns true if another Raft has attached a text to this event, and it differs from the last
    // text for the same kind, node, and peer.
    bool has_new_text(const Record& record) {
        const std::string_view text = trace_.text_of(record.seq);
        if (text.empty() || trace_.raft.empty()) return false;
        // If a whole server is tested, such as etcd, sends and file calls only name ports and
        // paths, which change all the time. Any other text is a line of its log, and counts as new.
        if (hides_log_)
            return record.kind != sim::Kind::send && record.kind != sim::Kind::file_call;
        return std::exchange(texts_[{record.kind, record.node, record.peer}], text) != text;
    }

  private:
    using Message =
        std::tuple<std::uint8_t, NodeId, NodeId, std::uint64_t, std::uint64_t, OperationId>;
    const Trace& trace_;
    bool hides_log_ = kv::traits_in(trace_).hides_log;
    std::map<Message, std::set<std::optional<std::uint64_t>>> seen_;
    std::set<std::uint64_t> new_messages_;
    std::map<std::tuple<sim::Kind, NodeId, NodeId>, std::string_view> texts_;
};

// Selects a chain of causes, and what each cause did before it led to the next one. For example, a
// node's vote explains its reply, although the trace doesn't name the vote as the reply's cause.
std::vector<bool> causes_with_side_effects(const Trace& trace, Seq last,
                                           const explain::EventFormatter& formatter) {
    std::vector<bool> selected(trace.records.size(), false);
    for (Seq seq = last; seq != 0; seq = trace.records[seq - 1].cause) {
        selected[seq - 1] = true;
        const Seq cause = trace.records[seq - 1].cause;
        for (Seq other = cause + 1; cause != 0 && other < seq; ++other) {
            const Record& record = trace.records[other - 1];
            if (record.cause == cause && formatter.is_notable(record)) selected[other - 1] = true;
        }
    }
    return selected;
}

// Returns true if the filter's level of detail includes the event. Call it for each event in order,
// because repeated messages depend on earlier ones.
bool is_at_detail_level(const Record& record, const EventFilter& filter,
                        const explain::EventFormatter& formatter, RepeatedMessages& messages) {
    // A user who names kinds with --kind wants all events of them, even repeated heartbeats.
    if (filter.detail == EventFilter::Detail::everything || !filter.kinds.empty()) return true;
    const explain::Importance importance = formatter.importance(record);
    if (filter.detail == EventFilter::Detail::summary)
        return importance == explain::Importance::milestone;
    if (importance == explain::Importance::unless_repeated && messages.is_new(record)) return true;
    // The text of a heartbeat may have a counter, which doesn't make it a new message.
    if (filter.with_remarks && messages.has_new_text(record) &&
        (record.kind != sim::Kind::send || formatter.is_unknown_message(record)))
        return true;
    if (importance == explain::Importance::unless_repeated) return false;
    if (importance != explain::Importance::minor) return formatter.is_notable(record);
    // A delivery is minor, so it appears only on request, and only if its send was no repetition.
    return filter.with_arrivals && record.kind == sim::Kind::deliver && messages.is_new(record);
}

// Finds the first calls after an error of a file, which show how the store handles that.
class CallsAfterErrors {
  public:
    // Returns true for the first four file calls and syncs of a node after a file error. Call it
    // for each event in order.
    bool has(const Record& record) {
        constexpr int events_per_error = 4;
        if (record.kind == sim::Kind::file_error) left_[record.node] = events_per_error;
        if (record.kind == sim::Kind::crash) left_.erase(record.node);
        return (record.kind == sim::Kind::file_call || record.kind == sim::Kind::file_synced) &&
               left_[record.node]-- > 0;
    }

  private:
    std::map<NodeId, std::int64_t> left_;
};

// Suggests a similar name or, if there is none, lists all kinds.
std::string unknown_kind(const std::string& kind, const std::vector<std::string_view>& names) {
    const std::string hint = did_you_mean(kind, names);
    return fmt::format(
        "the trace has no event kind '{}'{}", kind,
        hint.empty() ? fmt::format("; its kinds are {}", fmt::join(names, " ")) : hint);
}

}  // namespace

// Returns for each event of the trace whether the filter selects it. An event must pass every
// option: the level of detail, the nodes, the kinds, and the span of time. With --why, only the
// chain of causes is selected, at any level of detail.
std::vector<bool> selected_events(const Trace& trace, const EventFilter& filter,
                                  const explain::EventFormatter& formatter) {
    constexpr std::size_t possible_kinds = 256;  // a kind has one byte
    std::vector<bool> is_kind_wanted(possible_kinds, filter.kinds.empty());
    for (const sim::Schema::KindRow& row : trace.schema.kinds)
        if (std::ranges::contains(filter.kinds, row.name))
            is_kind_wanted[std::to_underlying(row.kind)] = true;
    std::vector<bool> selected = filter.why
                                     ? causes_with_side_effects(trace, *filter.why, formatter)
                                     : std::vector<bool>(trace.records.size(), true);
    RepeatedMessages messages(trace);
    CallsAfterErrors after_errors;
    for (const Record& record : trace.records) {
        // The file calls right after an error show how the store handles that error.
        const bool has_detail =
            filter.why ||
            (filter.detail != EventFilter::Detail::summary && after_errors.has(record)) ||
            is_at_detail_level(record, filter, formatter, messages);
        // Steps and faults happen at no node, so every selection of nodes includes them.
        const bool is_at_nodes = filter.nodes.is_empty() || record.node == nobody ||
                                 filter.nodes.contains(record.node) ||
                                 filter.nodes.contains(record.peer);
        const bool is_wanted = has_detail && is_at_nodes &&
                               is_kind_wanted[std::to_underlying(record.kind)] &&
                               record.time >= filter.from && record.time <= filter.to;
        if (!is_wanted) selected[record.seq - 1] = false;
    }
    return selected;
}

// Returns an error for each event number, node, or kind in the filter that the trace doesn't have.
// Without these errors, a typo would silently select nothing.
std::vector<Diagnostic> filter_errors(const Trace& trace, const EventFilter& filter,
                                      const std::string& file) {
    std::vector<Diagnostic> errors;
    const std::size_t events = trace.records.size();
    // read_filter_options() has already rejected event 0.
    if (filter.why && *filter.why > events)
        errors.push_back(about(file, fmt::format("there is no event {}; the trace has {} events",
                                                 *filter.why, events)));
    NodeSet strangers = filter.nodes;  // those that take part in no event
    for (const Record& record : trace.records) {
        if (strangers.is_empty()) break;
        strangers = strangers - NodeSet::of(record.node, record.peer);
    }
    for (const NodeId stranger : strangers)
        errors.push_back(about(file, fmt::format("{} is not part of this run", name_of(stranger))));
    std::vector<std::string_view> names;
    for (const sim::Schema::KindRow& row : trace.schema.kinds) names.push_back(row.name);
    for (const std::string& kind : filter.kinds)
        if (!std::ranges::contains(names, kind))
            errors.push_back(about(file, unknown_kind(kind, names)));
    return errors;
}

}  // namespace whitewater::scenarios
