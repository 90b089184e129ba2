// Maintains the history and the commit order.
#include "kv/cluster/observers/operation_tracker.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kv/linearizability/history/final_operations.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "raft/invariants/safety/findings.hpp"

namespace whitewater::kv {

namespace {

// No run has the memory for 2^32 entries. Terms and events are only displayed.
std::uint32_t small(std::uint64_t number) {
    return static_cast<std::uint32_t>(number);
}

}  // namespace

raft::Violation executed_again(NodeId client, std::uint64_t ordinal, const sim::Record& event,
                               const linearizability::Operation* operation) {
    const std::string subject =
        operation != nullptr && operation->is_final
            ? fmt::format("{} by {}", linearizability::final_label(operation->request),
                          name_of(client))
            : fmt::format("operation {} of {}", ordinal, name_of(client));
    // A get that runs twice changes no data. It still fails the run, because it shows that the
    // client's session is lost or ignored, so a write would run twice, too.
    const bool is_read = operation != nullptr && operation->request.kind == OperationKind::get;
    const std::string effect =
        is_read ? fmt::format("the retry of a {} wasn't recognized", raft::logged_read)
                : "a retry took effect twice";
    raft::Violation violation = raft::violation_of(
        raft::Check::exactly_once, "executed_again",
        fmt::format("{} was executed again at index {}: {}", subject, event.a, effect));
    violation.is_about_read = is_read;
    violation.at = event.time;
    violation.event = event.seq;
    violation.involved = {event.node};
    violation.entries = {{raft::Term{event.term}, raft::Index{event.a}}};
    violation.events = {event.seq};
    return violation;
}

void OperationTracker::invoked(NodeId client, const Task& task, Time now) {
    history_.invoke(task.op, client, task.request, now);
    real_time_order_.called();
    services_.push_back({});
}

void OperationTracker::served(OperationId op, NodeId by, raft::Role role, raft::Term term) {
    const std::size_t operation = history_.index_of(op);
    if (operation == linearizability::History::nowhere) return;
    Service& service = services_[operation];
    if (service.answer != 0) return;  // a late attempt, whose answer nobody waits for
    service.by = static_cast<std::uint8_t>(by.value);
    service.role = role;
    service.believed = small(term.value);
}

std::string OperationTracker::service_details(OperationId op) const {
    const std::optional<std::size_t> operation = history_.find(op);
    if (!operation) return {};
    const Service& service = services_[*operation];
    std::string details;
    if (service.index != 0) details = fmt::format("index {}", service.index);
    if (service.term != 0) details += fmt::format(" of term {}", raft::Term{service.term});
    if (service.by == 0) return details;
    details +=
        fmt::format("{}served by {}", details.empty() ? "" : ", ", name_of(node(service.by)));
    if (service.believed == 0) return details;
    return fmt::format("{}, which believed it was {} of term {}", details,
                       raft::name_of(service.role), raft::Term{service.believed});
}

// The outcome of a refused write stays unknown, as after a timeout. A copy of its request may still
// be in flight to a node that will be the leader when it arrives.
void OperationTracker::resulted(const Task& task, const OperationResult& result, Time now,
                                sim::Seq event) {
    if (result.response.outcome == Outcome::not_done)
        return history_.complete(task.op, result.response, now);
    if (!result.is_answered()) return history_.abandon(task.op, now);
    ++answered_;
    history_.complete(task.op, result.response, now);
    const std::size_t operation = history_.index_of(task.op);
    Service& service = services_[operation];
    const auto answerer = static_cast<std::uint8_t>(result.by.value);
    // The role and term that we know may be those of a server that handled another attempt.
    if (answerer != 0 && service.by != 0 && service.by != answerer) service = {.by = answerer};
    service.index = small(result.index);
    service.term = small(result.term);
    service.answer = small(event);
    if (!knows_effects_) {
        service.by = answerer;
        return;
    }
    if (result.term != 0) return real_time_order_.answered_from_log(operation, result.index, now);
    reads_.push_back({small(result.index), small(operation)});
    real_time_order_.answered_without_log_entry(operation, result.index, now);
}

sim::Record OperationTracker::result_of(OperationId op) const {
    const std::optional<std::size_t> operation = history_.find(op);
    if (!operation || services_[*operation].answer == 0) return {};
    const Service& service = services_[*operation];
    return {.seq = service.answer,
            .time = history_.operations()[*operation].return_time,
            .peer = node(service.by),
            .term = service.term,
            .op = op,
            .a = service.index};
}

void OperationTracker::proposed(raft::EntryId entry, OperationId op) {
    proposals_.push_back(
        {small(entry.index.value), history_.index_of(op), small(entry.term.value)});
}

std::optional<std::uint64_t> OperationTracker::applied(raft::EntryId entry, const Command& command,
                                                       Store::Taken taken, Time now) {
    if (!is_first_to_apply(entry.index)) return std::nullopt;
    frontier_ = entry.index;
    const std::uint32_t operation = history_.index_of(command.op);
    if (taken != Store::Taken::executed || operation == linearizability::History::nowhere)
        return std::nullopt;
    const std::size_t slot = command.client.value - 65;
    if (slot >= sequences_.size()) sequences_.resize(slot + 1);
    // Only an operation with an old sequence number can have been executed before.
    const bool is_late = command.sequence <= sequences_[slot];
    const bool is_again =
        is_late && std::ranges::contains(executed_, operation, &Effect::operation);
    executed_.push_back({small(entry.index.value), operation});
    sequences_[slot] = std::max(sequences_[slot], command.sequence);
    real_time_order_.took_effect(operation, entry.index.value, now);
    if (!is_again) return std::nullopt;
    return command.sequence;
}

void OperationTracker::begin_again(NodeId reader, Time kept_until) {
    beginnings_.push_back({history_.size(), reader, kept_until});
    real_time_order_.begin_again();
    executed_ = {};
    reads_.clear();
    sequences_.clear();
    frontier_ = {};
}

std::vector<OperationId> OperationTracker::commit_order() const {
    std::vector<Effect> reads = reads_;
    std::ranges::stable_sort(reads, {}, &Effect::index);
    std::vector<OperationId> order;
    order.reserve(reads.size() + executed_.size());
    const auto add = [&](Effect e) { order.push_back(history_.operations()[e.operation].id); };
    std::size_t next_read = 0;
    for (const Effect& effect : executed_) {
        while (next_read < reads.size() && reads[next_read].index < effect.index)
            add(reads[next_read++]);
        add(effect);
    }
    while (next_read < reads.size()) add(reads[next_read++]);
    return order;
}

const std::vector<raft::EntryId>& OperationTracker::entries_writing(std::string_view value) const {
    auto found = writes_.find(value);
    if (found == writes_.end()) found = writes_.emplace(value, Writes{}).first;
    Writes& writes = found->second;
    for (; writes.examined < proposals_.size(); ++writes.examined) {
        const Proposal& proposal = proposals_[writes.examined];
        if (proposal.operation == linearizability::History::nowhere) continue;
        const linearizability::RequestView& request =
            history_.operations()[proposal.operation].request;
        const bool is_write = request.kind == OperationKind::put ||
                              request.kind == OperationKind::append ||
                              request.kind == OperationKind::cas;
        if (is_write && request.argument == value)
            writes.entries.push_back({{proposal.term}, {proposal.index}});
    }
    return writes.entries;
}

}  // namespace whitewater::kv
