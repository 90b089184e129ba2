// Saves the message counters at each time that a condition counts from, to subtract them later.
#include "scenarios/run/conditions/message_counts.hpp"

#include "raft/interface/consensus.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t kind_count = raft::message_kind_count;

// Returns those of the nodes that can send or get this kind of message.
NodeSet possible_ends(std::uint8_t kind, NodeSet nodes) {
    const bool is_of_clients = raft::MessageKind{kind} == raft::MessageKind::request ||
                               raft::MessageKind{kind} == raft::MessageKind::reply;
    return is_of_clients ? nodes : nodes & NodeSet::first(max_nodes);
}

}  // namespace

std::size_t MessageCounts::Counts::slot(std::uint8_t kind, NodeId from, NodeId to,
                                        ReplyAnswer answer) const {
    const std::size_t row = static_cast<std::size_t>(answer) * kind_count + kind;
    return (row * place_count + places[from.value]) * place_count + places[to.value];
}

MessageCounts::MessageCounts(const Scenario& scenario, kv::Cluster& cluster) : cluster_(cluster) {
    for (const Step& step : scenario.steps)
        if (const Condition* condition = condition_of(step)) watch(*condition);
    // A live run doesn't know its conditions yet, so it saves the counts that any could need.
    is_live_ = scenario.steps.empty();
    if (!is_live_) return;
    last_answer_ = ReplyAnswer::rejected;
    cluster_.world().call_at(Time{}, *this, 0);
    at_.try_emplace(0);
}

MessageCounts::~MessageCounts() {
    cluster_.world().cancel_calls(*this);
}

void MessageCounts::watch(const Condition& condition) {
    const auto* count = std::get_if<MessageCount>(&condition.test);
    if (count == nullptr) return;
    last_answer_ = std::max(last_answer_, count->answer);
    if (!count->since_name.empty())
        at_named_[count->since_name] = {};
    else if (at_.try_emplace(count->since.us).second)
        cluster_.world().call_at(count->since, *this, static_cast<std::uint64_t>(count->since.us));
}

void MessageCounts::act(std::uint64_t microseconds) {
    at_[static_cast<std::int64_t>(microseconds)] = counts();
}

void MessageCounts::remember(const std::string& name) {
    if (is_live_ || at_named_.contains(name)) at_named_[name] = counts();
}

// Returns a copy of the world's message counters, by kind, sender, receiver, and answer. A
// condition that counts messages since this time subtracts them later.
MessageCounts::Counts MessageCounts::counts() const {
    Counts counts;
    const NodeSet everyone = cluster_.servers() | cluster_.clients();
    // Number the nodes densely to keep the table small. Place 0 is for all other IDs.
    for (const NodeId id : everyone)
        counts.places[id.value] = static_cast<std::uint8_t>(counts.place_count++);
    // `kind_count` is one past the last kind, so this slot is one past the end of the table.
    counts.values.resize(counts.slot(kind_count, nobody, nobody, last_answer_));
    for (std::uint8_t kind = 0; kind < kind_count; ++kind)
        for (const NodeId from : possible_ends(kind, everyone))
            for (const NodeId to : possible_ends(kind, everyone))
                for (const ReplyAnswer answer :
                     {ReplyAnswer::any, ReplyAnswer::accepted, ReplyAnswer::rejected})
                    // The table has no room for answers beyond the highest that a condition
                    // selects.
                    if (answer <= last_answer_)
                        counts.values[counts.slot(kind, from, to, answer)] =
                            cluster_.world().messages_sent(kind, from, to, answer);
    return counts;
}

std::uint64_t MessageCounts::sent(const MessageCount& test, NodeSet from, NodeSet to) const {
    const Counts& at_start =
        test.since_name.empty() ? at_.at(test.since.us) : at_named_.at(test.since_name);
    if (at_start.values.empty()) return 0;  // that time is in the future
    std::uint64_t total = 0;
    for (const std::uint8_t kind : kinds_of(test.kind))
        for (const NodeId sender : possible_ends(kind, from))
            for (const NodeId receiver : possible_ends(kind, to))
                if (sender != receiver)
                    total += cluster_.world().messages_sent(kind, sender, receiver, test.answer) -
                             at_start.values[at_start.slot(kind, sender, receiver, test.answer)];
    return total;
}

}  // namespace whitewater::scenarios
