// Computes the names of events and hashes of their other contents.
#include "tools/whitewater/traces/diff/names.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>

#include "kv/linearizability/history/probe_table.hpp"
#include "sim/base/hash.hpp"
#include "sim/trace/names.hpp"

namespace whitewater::tools {

using sim::Kind;
using sim::Names;
using sim::Record;
using sim::Trace;

namespace {

// The fields of an event, as a bit mask.
enum Part : std::uint32_t {
    node_part = 1,
    peer_part = 2,
    label_part = 4,
    term_part = 8,
    op_part = 16,
    a_part = 32,
    b_part = 64,
    cause_part = 128,
    text_part = 256,
    details_part = 512,
};

// The fields that identify an event of each of these kinds.
struct Identity {
    std::array<std::string_view, 7> kinds;
    std::uint32_t by = 0;      // these fields
    std::uint32_t noise = 0;   // fields that only count, and so are ignored
    std::string_view alias{};  // shared by kinds that are different outcomes of the same action
};

constexpr std::array identities = {
    Identity{{"timer_fired", "leased", "overloaded", "stall"}, node_part | cause_part},
    Identity{{"send"}, node_part | peer_part | label_part | term_part | op_part | a_part},
    Identity{{"disk_write"}, node_part | label_part | a_part},
    Identity{{"sync_begun"}, node_part | label_part | cause_part, b_part},
    Identity{{"sync_done", "sync_failed"}, node_part | label_part | cause_part, b_part, "sync_end"},
    Identity{{"file_call", "file_damaged"}, node_part | label_part | a_part | text_part},
    Identity{{"file_synced", "file_error"}, node_part | label_part | cause_part, 0, "file_end"},
    Identity{{"file_lost"}, node_part | label_part | cause_part | text_part, a_part},
    Identity{{"disk_lost"}, node_part | label_part | cause_part},
    Identity{
        {"boot", "truncate", "commit", "apply", "snapshot_taken", "snapshot_loaded", "restored"},
        node_part | a_part},
    Identity{{"crash", "pause", "resume", "clock_changed", "recovered", "replaced"}, node_part},
    Identity{{"fault_on", "fault_off"}, label_part | details_part, a_part | text_part},
    Identity{{"step"}, text_part, a_part},
    Identity{{"role"}, node_part | label_part | term_part},
    Identity{{"term", "vote"}, node_part | term_part},
    Identity{{"vote_received", "transferring", "vote_sent"}, node_part | peer_part | term_part},
    Identity{{"append", "read_confirmed"}, node_part | term_part | a_part},
    Identity{{"configured"}, node_part | details_part, text_part},
    Identity{{"members"}, details_part, text_part},
    Identity{{"requested"}, label_part | details_part, text_part},
    Identity{{"match", "ack_sent"}, node_part | peer_part | term_part | a_part},
    Identity{{"persisting"}, node_part | term_part | a_part, b_part},
    Identity{{"persisted"}, node_part | cause_part, b_part},
    Identity{{"ignored"}, node_part | peer_part | label_part | cause_part},
    Identity{{"unreported"}, node_part | label_part},
    Identity{{"invoke", "result", "read_served", "proposed"}, op_part},
    Identity{{"converged"}, 0},
    Identity{{"violation"}, label_part, text_part | a_part},
};
constexpr Identity any_other{{},
                             node_part | peer_part | label_part | op_part | a_part | cause_part};

// A kind of one trace.
struct KindIdentity {
    const Identity* identity = &any_other;
    std::uint64_t hash = 0;  // of the kind's name, or of its alias
};

KindIdentity identity_of_kind(std::string_view kind, std::size_t number) {
    if (kind.empty()) return {&any_other, number};
    for (const Identity& each : identities)
        if (std::find(each.kinds.begin(), each.kinds.end(), kind) != each.kinds.end())
            return {&each, hash_text(each.alias.empty() ? kind : each.alias)};
    return {&any_other, hash_text(kind)};
}

// Numbers the events that would otherwise have the same name.
class Counts {
  public:
    explicit Counts(std::size_t events) { place_.reserve(events); }

    std::uint64_t next(std::uint64_t name) {
        const std::uint32_t at = place_.find(name, [](std::uint32_t) { return true; });
        if (at != linearizability::ProbeTable::absent) return counts_[at]++;
        place_.insert(name, static_cast<std::uint32_t>(counts_.size()));
        counts_.push_back(1);
        return 0;
    }

  private:
    linearizability::ProbeTable place_;
    std::vector<std::uint32_t> counts_;
};

class EventNamer {
  public:
    EventNamer(const Trace& trace, const OperationAliases& aliases)
        : trace_(trace),
          aliases_(aliases),
          names_(trace.schema),
          rows_(256),
          counts_(trace.records.size()) {
        for (std::size_t kind = 0; kind < rows_.size(); ++kind)
            rows_[kind] = identity_of_kind(names_.kinds().word(kind), kind);
    }

    EventNames name_all() {
        result_.names.reserve(trace_.records.size());
        result_.contents.reserve(trace_.records.size());
        ends_.resize(trace_.records.size() + 1, 0);
        for (const Record& record : trace_.records) {
            const std::string_view text = trace_.text_of(record.seq);
            const std::uint64_t name = name_of_event(record, text);
            result_.names.push_back(combine(name, counts_.next(name)));
            result_.contents.push_back(content_of(record, text));
        }
        return std::move(result_);
    }

  private:
    // A delivery or loss is named after its message and the copy.
    std::uint64_t name_of_event(const Record& record, std::string_view text) {
        if (ends_earlier_message(record)) {
            const std::uint64_t ended = ends_[record.msg]++;
            const std::uint64_t copy = record.kind == Kind::deliver ? record.b : ended;
            return combine(combine(hash_text("end"), result_.names[record.msg - 1]), copy);
        }
        const KindIdentity& row = rows_[static_cast<std::size_t>(record.kind)];
        return fold(row.hash, record, text, row.identity->by);
    }

    std::uint64_t content_of(const Record& record, std::string_view text) {
        const KindIdentity& row = rows_[static_cast<std::size_t>(record.kind)];
        std::uint32_t parts = ~(row.identity->by | row.identity->noise | cause_part);
        if (ends_earlier_message(record)) parts = ~std::uint32_t{cause_part};
        if (record.kind == Kind::deliver && ends_earlier_message(record))
            parts &= ~std::uint32_t{b_part};
        parts &= ~std::uint32_t{details_part};  // the messages of old traces have none
        std::uint64_t content =
            fold(hash_text(names_.kinds().word(static_cast<std::uint64_t>(record.kind))), record,
                 text, parts);
        for (; fact_ < trace_.facts.size() && trace_.facts[fact_].seq <= record.seq; ++fact_) {
            const sim::Fact& fact = trace_.facts[fact_];
            if (names_.fields().word(fact.field) == "deadline") continue;  // times aren't content
            const sim::WordList* const words = names_.values_of_field(fact.field);
            content = combine(content, fact.entity.value);
            content = combine(content, hash_text(names_.fields().word(fact.field)));
            content = combine(content, value(words, fact.after));
        }
        return content;
    }

    std::uint64_t fold(std::uint64_t hash, const Record& record, std::string_view text,
                       std::uint32_t parts) const {
        const Names::KindNames& names = names_.of(record.kind);
        const auto add = [&](Part part, std::uint64_t word) {
            if ((parts & part) != 0) hash = combine(hash, word);
        };
        add(node_part, record.node.value);
        add(peer_part, record.peer.value);
        add(label_part, value(names.label.words, record.label));
        add(term_part, record.term);
        add(op_part, known(record.op).value);
        add(a_part, value(names.a.words, record.a));
        add(b_part, value(names.b.words, record.b));
        if ((parts & cause_part) != 0)
            hash = combine(hash, record.cause == 0 ? 0 : result_.names[record.cause - 1]);
        if ((parts & details_part) != 0)
            for (const sim::Detail& detail : trace_.details_of(record.seq))
                hash = combine(combine(hash, static_cast<std::uint8_t>(detail.key)),
                               value(names_.of(detail.key).words, detail.value));
        if ((parts & text_part) != 0 && !text.empty()) hash = hash_text(text, hash);
        return hash;
    }

    OperationId known(OperationId op) const {
        const auto found = aliases_.find(op);
        return found == aliases_.end() ? op : found->second;
    }

    // Hashes the word for a number, because another version may number the same words differently.
    static std::uint64_t value(const sim::WordList* words, std::uint64_t number) {
        const std::string_view word = scenarios::word_in(words, number);
        return word.empty() ? number : hash_text(word);
    }

    const Trace& trace_;
    const OperationAliases& aliases_;
    Names names_;
    std::vector<KindIdentity> rows_;  // by kind
    Counts counts_;
    std::vector<std::uint32_t> ends_;  // by message: the number of deliveries and losses so far
    std::size_t fact_ = 0;
    EventNames result_;
};

// Returns the operations of each client, in order.
std::map<NodeId, std::vector<OperationId>> operations_of(const Trace& trace) {
    const auto invoke = Names(trace.schema).kinds().number("invoke");
    std::map<NodeId, std::vector<OperationId>> found;
    for (const Record& record : trace.records)
        if (static_cast<std::uint64_t>(record.kind) == invoke)
            found[record.node].push_back(record.op);
    return found;
}

}  // namespace

EventNames event_names(const Trace& trace, const OperationAliases& aliases) {
    return EventNamer(trace, aliases).name_all();
}

OperationAliases replaced_operations(const Trace& a, const Trace& b) {
    OperationAliases aliases;
    const std::map<NodeId, std::vector<OperationId>> of_b = operations_of(b);
    for (const auto& [client, operations_a] : operations_of(a)) {
        const auto found = of_b.find(client);
        if (found == of_b.end()) continue;
        const std::vector<OperationId>& operations_b = found->second;
        const std::set<OperationId> all_in_a(operations_a.begin(), operations_a.end());
        const std::set<OperationId> all_in_b(operations_b.begin(), operations_b.end());
        for (std::size_t i = 0; i < std::min(operations_a.size(), operations_b.size()); ++i)
            if (!all_in_b.contains(operations_a[i]) && !all_in_a.contains(operations_b[i]))
                aliases.emplace(operations_b[i], operations_a[i]);
    }
    return aliases;
}

}  // namespace whitewater::tools
