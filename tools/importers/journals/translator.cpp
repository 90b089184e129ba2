// The events that change on their way from a journal to the trace.
#include "tools/importers/journals/translator.hpp"

#include <algorithm>

#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::tools {

using kv::Field;
using kv::TraceKind;

namespace {

std::optional<kv::Request> request_in(std::string_view text) {
    const std::optional<kv::Transaction> transaction = kv::decode_transaction(text);
    return transaction ? kv::as_request(*transaction) : std::nullopt;
}

}  // namespace

void JournalTranslator::preview(std::string_view transaction) {
    const std::optional<kv::Transaction> decoded = kv::decode_transaction(transaction);
    if (!decoded || kv::as_request(*decoded)) return;
    for (const kv::KeyRange& range : kv::changed_by(*decoded)) {
        if (range.end.empty())
            unjudged_keys_.insert(range.key);
        else
            unjudged_ranges_.emplace(range.key, range.end);
    }
}

bool JournalTranslator::is_judged(const std::string& key) const {
    const auto has_it = [&key](const auto& range) {
        return kv::KeyRange{range.first, range.second}.contains(key);
    };
    return !unjudged_keys_.contains(key) &&
           std::none_of(unjudged_ranges_.begin(), unjudged_ranges_.end(), has_it);
}

// If there are more than 63 clients, several share a name.
NodeId JournalTranslator::renamed(NodeId address) {
    if (address == nobody || is_node(address)) return address;
    const auto ordinal = static_cast<std::uint32_t>(clients_.size() % max_clients + 1);
    return clients_.try_emplace(address, client(ordinal)).first->second;
}

sim::Seq JournalTranslator::add(NodeId server, sim::Record event, std::string_view text,
                                sim::Details details) {
    timeline_.now = event.time;
    timeline_.cause = event.cause;
    event.node = renamed(event.node);
    event.peer = renamed(event.peer);
    if (has_kind(event, TraceKind::invoke)) return add_call(server, event, text);
    if (has_kind(event, TraceKind::result)) return add_result(event, text);
    if (event.kind == sim::Kind::fault_on)
        return add_partition(details.groups(sim::DetailKey::groups));
    if (event.kind == sim::Kind::boot) return add_boot(server);
    if (event.kind == sim::Kind::crash) return add_crash(server);
    if (event.kind == sim::Kind::send) event.msg = timeline_.recorder.last() + 1;
    return timeline_.record(std::move(event), details, text);
}

void JournalTranslator::set(NodeId server, std::uint8_t field, std::uint64_t value) {
    timeline_.recorder.fact(server, field, std::exchange(fields_[server][field], value), value);
}

void JournalTranslator::lose(const sim::Record& sent) {
    const NodeSet side = partition_.empty() ? NodeSet() : partition_.front();
    const bool are_servers = is_node(sent.node) && is_node(sent.peer);
    sim::DropCause why = sim::DropCause::loss;
    if (is_node(sent.peer) && !up_.contains(sent.peer)) why = sim::DropCause::down;
    if (are_servers && side.contains(sent.node) != side.contains(sent.peer))
        why = sim::DropCause::cut;
    sim::Record drop = sent;
    drop.kind = sim::Kind::drop;
    drop.b = static_cast<std::uint64_t>(why);
    timeline_.cause = sent.seq;
    timeline_.record(std::move(drop));
}

// -- Clients --------------------------------------------------------------------------------------

sim::Seq JournalTranslator::add_call(NodeId server, sim::Record event, std::string_view text) {
    const std::optional<kv::Request> request = request_in(text);
    if (!request || !is_judged(request->key)) {
        ++left_out_;
        return 0;
    }
    open_[event.op] = {server, event.node, *request};
    event.label = static_cast<std::uint8_t>(request->kind);
    return timeline_.record(std::move(event), kv::words_of(*request));
}

// In a journal, the label is the ending of the operation, and the text is its encoded answer.
sim::Seq JournalTranslator::add_result(sim::Record event, std::string_view text) {
    const auto operation = open_.extract(event.op);
    if (operation.empty()) return 0;
    const kv::Request& request = operation.mapped().request;
    using Ending = kv::OperationResult::Ending;
    kv::OperationResult result;
    const bool is_refused = event.label == static_cast<std::uint8_t>(Ending::refused);
    result.ending = is_refused ? Ending::refused : Ending::timed_out;
    const std::optional<kv::Answer> answer = kv::decode_answer(text);
    if (answer && answer->failure == kv::Failure::none) {
        result.ending = Ending::answered;
        result.response = kv::response_to(request, *answer);
    }
    event.label = static_cast<std::uint8_t>(kv::word_for(request.kind, result));
    return timeline_.record(std::move(event), result.response.value.value_or(""));
}

// -- Faults ---------------------------------------------------------------------------------------

// Each server reports the same partition, and its end as a fault without groups.
sim::Seq JournalTranslator::add_partition(const std::vector<NodeSet>& groups) {
    if (groups == partition_) return 0;
    if (!partition_.empty())
        sim::record_fault(timeline_, {.kind = sim::Kind::fault_off, .a = partition_ordinal_},
                          sim::Partition{partition_});
    partition_ = groups;
    if (groups.empty()) return 0;
    partition_ordinal_ = faults_ + 1;
    return add_fault(sim::Partition{groups});
}

// The fault causes the events that follow.
sim::Seq JournalTranslator::add_fault(const sim::Fault& fault) {
    return timeline_.cause =
               sim::record_fault(timeline_, {.kind = sim::Kind::fault_on, .a = ++faults_}, fault);
}

// A server that starts reports only the fields that are not 0.
sim::Seq JournalTranslator::add_boot(NodeId server) {
    up_.insert(server);
    if (boots_[server] > 0) add_fault(sim::OnMachines{NodeSet::of(server), Restart{}});
    const sim::Seq boot =
        timeline_.record({.kind = sim::Kind::boot, .node = server, .a = ++boots_[server]});
    for (const auto& field : fields_[server]) set(server, field.first, 0);
    return boot;
}

sim::Seq JournalTranslator::add_crash(NodeId server) {
    if (!up_.contains(server)) return 0;
    up_.erase(server);
    add_fault(sim::OnMachines{NodeSet::of(server), Crash{}});
    const auto style = static_cast<std::uint8_t>(CrashStyle::any);
    const sim::Seq crash =
        timeline_.record({.kind = sim::Kind::crash, .label = style, .node = server});
    for (const Field field : {Field::up, Field::role, Field::leader, Field::deadline})
        set(server, static_cast<std::uint8_t>(field), 0);
    return crash;
}

void JournalTranslator::end_program(NodeId server) {
    timeline_.cause = 0;
    timeline_.cause = add_crash(server);
    std::vector<sim::Record> results;
    for (const auto& [op, operation] : open_)
        if (operation.server == server)
            results.push_back({.kind = static_cast<sim::Kind>(TraceKind::result),
                               .node = operation.client,
                               .op = op});
    for (const sim::Record& result : results) add_result(result, "");
}

}  // namespace whitewater::tools
