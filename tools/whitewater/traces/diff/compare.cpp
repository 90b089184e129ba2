// Pairs the events of two traces and separates root differences from their consequences.
#include <algorithm>
#include <array>
#include <map>
#include <vector>

#include "kv/linearizability/probe_table.hpp"
#include "tools/whitewater/traces/diff/diff.hpp"
#include "tools/whitewater/traces/diff/names.hpp"

namespace whitewater::tools {

using linearizability::ProbeTable;
using sim::Kind;
using sim::Record;
using sim::Trace;

namespace {

// An event of A, of B, or of both.
struct Pair {
    Time time;  // the earlier of the two times
    std::uint32_t a = 0;
    std::uint32_t b = 0;

    // Returns the lower of the two numbers.
    std::uint32_t order() const { return a == 0 || b == 0 ? a + b : std::min(a, b); }
};

// Returns the events of both traces, sorted by time. Causes come before their effects.
std::vector<Pair> paired(const Trace& a, const Trace& b, const EventNames& names_a,
                         const EventNames& names_b) {
    ProbeTable in_b;
    in_b.reserve(b.records.size());
    for (std::uint32_t i = 0; i < b.records.size(); ++i) in_b.insert(names_b.names[i], i);
    std::vector<bool> is_paired(b.records.size(), false);
    std::vector<Pair> pairs;
    pairs.reserve(a.records.size() + b.records.size());
    for (const Record& record : a.records) {
        Pair pair{record.time, static_cast<std::uint32_t>(record.seq), 0};
        const std::uint32_t at =
            in_b.find(names_a.names[record.seq - 1], [](std::uint32_t) { return true; });
        if (at != ProbeTable::absent && !is_paired[at]) {
            const Record& other = b.records[at];
            is_paired[at] = true;
            pair.b = at + 1;
            pair.time = std::min(pair.time, other.time);
        }
        pairs.push_back(pair);
    }
    for (const Record& record : b.records)
        if (!is_paired[record.seq - 1])
            pairs.push_back({record.time, 0, static_cast<std::uint32_t>(record.seq)});
    in_b = {};
    std::stable_sort(pairs.begin(), pairs.end(), [](const Pair& one, const Pair& other) {
        return one.time != other.time ? one.time < other.time : one.order() < other.order();
    });
    return pairs;
}

class Comparer {
  public:
    Comparer(const Trace& a, const Trace& b)
        : a_(a),
          b_(b),
          names_a_(event_names(a)),
          names_b_(event_names(b, replaced_operations(a, b))) {
        reached_a_.resize(a.records.size() + 1, none);
        reached_b_.resize(b.records.size() + 1, none);
        is_same_a_.resize(a.records.size() + 1, false);
        reached_nodes_.fill(none);
        for (std::size_t kind = 0; kind < 256; ++kind) {
            is_script_a_.push_back(is_of_script(a, static_cast<Kind>(kind)));
            is_script_b_.push_back(is_of_script(b, static_cast<Kind>(kind)));
        }
    }

    Comparison compare() {
        const std::vector<Pair> pairs = paired(a_, b_, names_a_, names_b_);
        result_.differences.reserve(pairs.size());
        for (const Pair& pair : pairs) {
            if (is_same(pair)) {
                ++result_.same;
                is_same_a_[pair.a] = true;
                reach(pair, explanation(pair));
            } else {
                differ(pair);
            }
        }
        return std::move(result_);
    }

  private:
    static constexpr std::uint32_t none = from_scenario;

    const Record* record_a(const Pair& pair) const {
        return pair.a == 0 ? nullptr : &a_.records[pair.a - 1];
    }
    const Record* record_b(const Pair& pair) const {
        return pair.b == 0 ? nullptr : &b_.records[pair.b - 1];
    }

    Difference::Kind kind_of(const Pair& pair) const {
        if (pair.b == 0) return Difference::Kind::only_a;
        if (pair.a == 0) return Difference::Kind::only_b;
        const bool is_changed = names_a_.contents[pair.a - 1] != names_b_.contents[pair.b - 1];
        return is_changed ? Difference::Kind::changed : Difference::Kind::moved;
    }
    bool is_same(const Pair& pair) const {
        if (kind_of(pair) != Difference::Kind::moved) return false;
        const Record& one = *record_a(pair);
        const Record& other = *record_b(pair);
        const std::uint64_t cause_a = one.cause == 0 ? 0 : names_a_.names[one.cause - 1];
        const std::uint64_t cause_b = other.cause == 0 ? 0 : names_b_.names[other.cause - 1];
        return one.time == other.time && (cause_a == cause_b || is_script(pair));
    }
    bool is_script(const Pair& pair) const {
        return pair.a != 0 ? is_script_a_[static_cast<std::size_t>(record_a(pair)->kind)]
                           : is_script_b_[static_cast<std::size_t>(record_b(pair)->kind)];
    }

    // Returns the node that the event affects. The trace records a loss at the sender, but only the
    // receiver misses the message.
    static NodeId place_of(const Record& record) {
        return record.kind == Kind::drop ? record.peer : record.node;
    }

    // Returns true if a message was sent at the same time in both runs, but arrived or was lost
    // differently. Only the network decides that, unless the receiver was down.
    bool is_fate(const Pair& pair) const {
        const auto is_end = [](const Record* record) {
            const bool is_arrival = record->kind == Kind::deliver || record->kind == Kind::drop;
            const bool is_of_receiver =
                record->kind == Kind::drop &&
                record->b == static_cast<std::uint64_t>(sim::DropCause::down);
            return is_arrival && !is_of_receiver && record->msg != 0 && record->msg < record->seq;
        };
        const Record* const one = record_a(pair);
        const Record* const other = record_b(pair);
        if (one == nullptr || other == nullptr) return false;
        return is_end(one) && is_end(other) && is_same_a_[one->msg];
    }

    void differ(const Pair& pair) {
        Difference difference{kind_of(pair), pair.a, pair.b, explanation(pair)};
        if (is_script(pair)) {
            difference.root = explanation_of_script(pair, difference.root);
        } else if (difference.root == none || is_fate(pair)) {
            difference.root = static_cast<std::uint32_t>(result_.roots.size());
            result_.roots.push_back(result_.differences.size());
        }
        result_.differences.push_back(difference);
        reach(pair, difference.root);
    }

    // Returns the root of a difference in a step or fault. An await that ends at a different time
    // follows from the first difference. The end of a fault has the same root as its start.
    std::uint32_t explanation_of_script(const Pair& pair, std::uint32_t explained) {
        if (pair.a != 0 && pair.b != 0)
            return explained == none && !result_.roots.empty() ? 0 : explained;
        const Record& record = pair.a != 0 ? *record_a(pair) : *record_b(pair);
        std::map<std::uint64_t, std::uint32_t>& faults = pair.a != 0 ? faults_a_ : faults_b_;
        if (record.kind == Kind::fault_on) faults[record.a] = explained;
        const auto begun = faults.find(record.a);
        const bool is_end = record.kind == Kind::fault_off && begun != faults.end();
        return is_end ? begun->second : explained;
    }

    // Returns the earliest root that may have led to the event.
    std::uint32_t explanation(const Pair& pair) const {
        std::uint32_t earliest = none;
        if (const Record* const record = record_a(pair))
            earliest = std::min(earliest, explanation(*record, reached_a_));
        if (const Record* const record = record_b(pair))
            earliest = std::min(earliest, explanation(*record, reached_b_));
        return earliest;
    }
    // The scenario causes events without a cause, and it waits for earlier events.
    std::uint32_t explanation(const Record& record,
                              const std::vector<std::uint32_t>& reached) const {
        const std::uint32_t cause =
            record.cause == 0 ? reached_nodes_[nobody.value] : reached[record.cause];
        return std::min(cause, reached_nodes_[place_of(record).value]);
    }

    void reach(const Pair& pair, std::uint32_t root) {
        if (root == none) return;
        reached_a_[pair.a] = pair.a == 0 ? none : root;
        reached_b_[pair.b] = pair.b == 0 ? none : root;
        if (const Record* const record = record_a(pair)) reach(place_of(*record), root);
        if (const Record* const record = record_b(pair)) reach(place_of(*record), root);
    }
    void reach(NodeId node, std::uint32_t root) {
        std::uint32_t& reached = reached_nodes_[node.value];
        reached = std::min(reached, root);
    }

    const Trace& a_;
    const Trace& b_;
    EventNames names_a_;
    EventNames names_b_;
    std::vector<bool> is_script_a_;  // by kind
    std::vector<bool> is_script_b_;
    std::vector<bool> is_same_a_;           // by event of A
    std::vector<std::uint32_t> reached_a_;  // by event: the root that may have led to it
    std::vector<std::uint32_t> reached_b_;
    std::array<std::uint32_t, max_addresses> reached_nodes_{};
    std::map<std::uint64_t, std::uint32_t>
        faults_a_;  // roots of faults that only A has, by ordinal
    std::map<std::uint64_t, std::uint32_t> faults_b_;
    Comparison result_;
};

}  // namespace

Comparison compare(const Trace& a, const Trace& b) {
    return Comparer(a, b).compare();
}

}  // namespace whitewater::tools
