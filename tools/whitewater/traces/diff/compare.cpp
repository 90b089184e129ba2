// Pairs the events of two traces and separates root differences from their consequences.
#include <algorithm>
#include <array>
#include <map>
#include <vector>

#include "kv/linearizability/history/probe_table.hpp"
#include "tools/whitewater/traces/diff/diff.hpp"
#include "tools/whitewater/traces/diff/names.hpp"

namespace whitewater::tools {

using linearizability::ProbeTable;
using sim::Kind;
using sim::Record;
using sim::Trace;

namespace {

// An event of A, of B, or of both.
struct EventPair {
    Time time;  // the earlier of the two times
    std::uint32_t a = 0;
    std::uint32_t b = 0;

    // Returns the event's number in its trace, or the lower one if both traces have it.
    std::uint32_t order() const { return a == 0 || b == 0 ? a + b : std::min(a, b); }
};

// Pairs each event of A with the event of B that has the same name, if there is one. A name is a
// hash that identifies an event in both runs (names.hpp). Returns the pairs and the unpaired
// events, sorted by time, so that causes come before their effects.
std::vector<EventPair> paired_events(const Trace& a, const Trace& b, const EventNames& names_a,
                                     const EventNames& names_b) {
    ProbeTable b_by_name;
    b_by_name.reserve(b.records.size());
    for (std::uint32_t i = 0; i < b.records.size(); ++i) b_by_name.insert(names_b.names[i], i);
    std::vector<bool> is_paired(b.records.size(), false);
    std::vector<EventPair> pairs;
    pairs.reserve(a.records.size() + b.records.size());
    for (const Record& record : a.records) {
        // Events count from 1, and 0 means that a run lacks the event.
        EventPair pair{record.time, static_cast<std::uint32_t>(record.seq), 0};
        // The hash is the whole name, so the table has nothing else to compare.
        const std::uint32_t index_in_b =
            b_by_name.find(names_a.names[record.seq - 1], [](std::uint32_t) { return true; });
        if (index_in_b != ProbeTable::absent && !is_paired[index_in_b]) {
            const Record& partner = b.records[index_in_b];
            is_paired[index_in_b] = true;
            pair.b = index_in_b + 1;
            pair.time = std::min(pair.time, partner.time);
        }
        pairs.push_back(pair);
    }
    for (const Record& record : b.records)
        if (!is_paired[record.seq - 1])
            pairs.push_back({record.time, 0, static_cast<std::uint32_t>(record.seq)});
    b_by_name = {};  // frees its memory before the sort needs more
    std::stable_sort(pairs.begin(), pairs.end(), [](const EventPair& left, const EventPair& right) {
        return left.time != right.time ? left.time < right.time : left.order() < right.order();
    });
    return pairs;
}

// In place of the index of a root difference: no earlier difference can have led to this event.
constexpr std::uint32_t no_root_difference = from_scenario;

// One of the two runs, and how far the differences have spread in it.
struct ComparedTrace {
    const Trace& trace;
    EventNames names;
    // For each event, the index of the root difference that may have led to it, or
    // `no_root_difference`.
    std::vector<std::uint32_t> reached =
        std::vector<std::uint32_t>(trace.records.size() + 1, no_root_difference);
    // By fault that only this run has: the root difference that led to it.
    std::map<std::uint64_t, std::uint32_t> faults{};

    const Record& at(sim::Seq seq) const { return trace.records[seq - 1]; }
    std::uint64_t name_of_cause(sim::Seq seq) const {
        return at(seq).cause == 0 ? 0 : names.names[at(seq).cause - 1];
    }
};

class Comparer {
  public:
    Comparer(const Trace& a, const Trace& b)
        : a_{a, event_names(a)},
          b_{b, event_names(b, replaced_operations(a, b))},
          is_same_a_(a.records.size() + 1, false) {
        reached_nodes_.fill(no_root_difference);
    }

    // Goes through the events of both runs in the order of time. A difference that no earlier one
    // can have led to is a root, and any other is a consequence of a root.
    Comparison compare() {
        const std::vector<EventPair> pairs = paired_events(a_.trace, b_.trace, a_.names, b_.names);
        result_.differences.reserve(pairs.size());
        for (const EventPair& pair : pairs) {
            if (is_same(pair)) {
                ++result_.same;
                is_same_a_[pair.a] = true;
                // An equal event still passes on an earlier difference. If n1 differs and then
                // sends n2 the same message in both runs, what n2 does later may be a consequence.
                reach(pair, root_behind(pair));
            } else {
                differ(pair);
            }
        }
        if (!result_.roots.empty())
            find_input_of(result_.differences[result_.roots.front()], pairs);
        return std::move(result_);
    }

  private:
    // Notes the input that led to the first root difference, if both runs have that input. If the
    // two events of the root differ in time, it starts from the earlier one. The later one may be
    // the answer to another input.
    void find_input_of(const Difference& root, const std::vector<EventPair>& pairs) {
        const bool is_of_a =
            root.b == 0 || (root.a != 0 && a_.at(root.a).time <= b_.at(root.b).time);
        const sim::Seq action = is_of_a ? root.a : root.b;
        const ComparedTrace& side = is_of_a ? a_ : b_;
        const sim::Seq input = input_of(side.trace, action);
        if (input == action || !is_node(side.at(action).node)) return;
        for (const EventPair& pair : pairs)
            if ((is_of_a ? pair.a : pair.b) == input && pair.a != 0 && is_same_a_[pair.a])
                result_.input_of_first_root = {Difference::Kind::changed, pair.a, pair.b};
    }

    Difference::Kind kind_of(const EventPair& pair) const {
        if (pair.b == 0) return Difference::Kind::only_a;
        if (pair.a == 0) return Difference::Kind::only_b;
        const bool is_changed = a_.names.contents[pair.a - 1] != b_.names.contents[pair.b - 1];
        return is_changed ? Difference::Kind::changed : Difference::Kind::moved;
    }
    bool is_same(const EventPair& pair) const {
        return kind_of(pair) == Difference::Kind::moved &&
               a_.at(pair.a).time == b_.at(pair.b).time &&
               (a_.name_of_cause(pair.a) == b_.name_of_cause(pair.b) || is_step_or_fault(pair));
    }
    // Returns true if the event is a step or a fault of the scenario.
    bool is_step_or_fault(const EventPair& pair) const {
        const ComparedTrace& side = pair.a != 0 ? a_ : b_;
        const Kind kind = side.at(pair.a != 0 ? pair.a : pair.b).kind;
        return kind == Kind::fault_on || kind == Kind::fault_off ||
               name_of(kind, side.trace.schema) == "step";
    }

    // Returns the node that the event affects. The trace records a loss at the sender, but only the
    // receiver misses the message.
    static NodeId place_of(const Record& record) {
        return record.kind == Kind::drop ? record.peer : record.node;
    }

    // Returns true if a message was sent at the same time in both runs, but arrived or was lost
    // differently. Only the network decides that, unless the receiver was down.
    bool is_network_difference(const EventPair& pair) const {
        const auto is_by_network = [](const Record& record) {
            const bool is_of_receiver =
                record.kind == Kind::drop &&
                record.b == static_cast<std::uint64_t>(sim::DropCause::down);
            return ends_earlier_message(record) && !is_of_receiver;
        };
        return pair.a != 0 && pair.b != 0 && is_by_network(a_.at(pair.a)) &&
               is_by_network(b_.at(pair.b)) && is_same_a_[a_.at(pair.a).msg];
    }

    // Records a difference. It is a new root if no earlier difference can have led to it, or if the
    // network alone caused it. A step or a fault of the scenario is never a root.
    void differ(const EventPair& pair) {
        Difference difference{kind_of(pair), pair.a, pair.b, root_behind(pair)};
        if (is_step_or_fault(pair)) {
            difference.root = root_of_step_or_fault(pair, difference.root);
        } else if (difference.root == no_root_difference || is_network_difference(pair)) {
            difference.root = static_cast<std::uint32_t>(result_.roots.size());
            result_.roots.push_back(result_.differences.size());
        }
        result_.differences.push_back(difference);
        reach(pair, difference.root);
    }

    // Returns the root difference that a differing step or fault follows from. An await that ends
    // at a different time follows from the first difference. The end of a fault has the same root
    // as its start.
    std::uint32_t root_of_step_or_fault(const EventPair& pair, std::uint32_t explained) {
        if (pair.a != 0 && pair.b != 0)
            return explained == no_root_difference && !result_.roots.empty() ? 0 : explained;
        ComparedTrace& side = pair.a != 0 ? a_ : b_;
        const Record& record = side.at(pair.order());
        if (record.kind == Kind::fault_on) side.faults[record.a] = explained;
        const auto begun = side.faults.find(record.a);
        const bool is_end = record.kind == Kind::fault_off && begun != side.faults.end();
        return is_end ? begun->second : explained;
    }

    // Returns the index of the earliest root difference that may have led to the event.
    std::uint32_t root_behind(const EventPair& pair) const {
        return std::min(root_behind(a_, pair.a), root_behind(b_, pair.b));
    }
    // Returns the earliest root difference that has affected the event's cause or its node. An
    // event without a cause comes from the scenario, which may have waited for an event that
    // differs.
    std::uint32_t root_behind(const ComparedTrace& side, sim::Seq seq) const {
        if (seq == 0) return no_root_difference;
        const Record& record = side.at(seq);
        const std::uint32_t cause =
            record.cause == 0 ? reached_nodes_[nobody.value] : side.reached[record.cause];
        return std::min(cause, reached_nodes_[place_of(record).value]);
    }

    // Notes that the root difference `root` has spread to these events and to their nodes.
    // Everything that such a node does later may be a consequence of it.
    void reach(const EventPair& pair, std::uint32_t root) {
        for (const auto& [side, seq] : {std::pair(&a_, pair.a), std::pair(&b_, pair.b)}) {
            if (seq == 0) continue;
            side->reached[seq] = root;
            std::uint32_t& at_node = reached_nodes_[place_of(side->at(seq)).value];
            at_node = std::min(at_node, root);
        }
    }

    ComparedTrace a_;
    ComparedTrace b_;
    std::vector<bool> is_same_a_;  // by event of A
    std::array<std::uint32_t, max_addresses> reached_nodes_{};
    Comparison result_;
};

}  // namespace

Comparison compare(const Trace& a, const Trace& b) {
    return Comparer(a, b).compare();
}

}  // namespace whitewater::tools
