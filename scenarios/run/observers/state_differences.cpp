// Finds two stores that should be equal, and the first thing in which they differ.
#include "scenarios/run/observers/state_differences.hpp"

#include <fmt/format.h>

#include <optional>

#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

std::string shown(const std::optional<std::string>& value) {
    return value ? '"' + printable(*value) + '"' : "missing";
}

// Returns a sentence about how the server's store differs from another at the same applied index,
// or else from its own snapshot. Returns "" if it finds no difference.
std::string difference_at(NodeId id, const kv::Cluster& cluster) {
    const kv::Store* store = cluster.store(id);
    if (store == nullptr) return {};
    const raft::Index applied = cluster.view(id).applied;
    const auto sentence = [applied](const std::string& clause) {
        return fmt::format(" After index {}, {}.", applied.value, clause);
    };
    for (const NodeId other : cluster.up()) {
        const kv::Store* theirs = cluster.store(other);
        if (theirs == nullptr || cluster.view(other).applied != applied) continue;
        const std::string clause =
            difference_of(*store, "at " + name_of(id), *theirs, "at " + name_of(other));
        if (!clause.empty()) return sentence(clause);
    }
    // No other server shows a difference. Check whether a snapshot of this store loses something.
    if (store->application() != nullptr) return {};  // its own checks do that
    const auto loaded = kv::Store::restore(store->snapshot(), cluster.settings().session_expiry);
    if (!loaded || loaded->hash() == store->hash()) return {};
    return sentence(difference_of(*loaded, "in the snapshot", *store, "in the store"));
}

}  // namespace

// Returns a clause that names the first difference between two stores: a key's value, else the
// revision, else the sessions or versions. Returns "" if they are equal. `here` and `there` say
// where each store is, such as "at n1".
std::string difference_of(const kv::Store& first, const std::string& here, const kv::Store& second,
                          const std::string& there) {
    if (first.hash() == second.hash()) return {};
    // Only the keys of the merged map are used, so that a key that one store lacks is found, too.
    auto keys = first.contents();
    keys.merge(second.contents());
    for (const auto& [key, value] : keys) {
        if (first.read(key) != second.read(key))
            return fmt::format("the key {} is {} {}, but {} {}", printable(key),
                               shown(first.read(key)), here, shown(second.read(key)), there);
    }
    if (first.keys().revision() != second.keys().revision())
        return fmt::format("the values are equal, but the revision is {} {} and {} {}",
                           first.keys().revision(), here, second.keys().revision(), there);
    return fmt::format(
        "the values are equal, but the {} {} are not those {}",
        first.keys().hash() == second.keys().hash() ? "clients' sessions" : "keys' versions", here,
        there);
}

void StateDifferences::look(const kv::Cluster& cluster) {
    const std::vector<raft::Violation>& violations = cluster.safety().findings().all();
    for (; seen_ < violations.size(); ++seen_) {
        const raft::Violation& violation = violations[seen_];
        if (finding_kind(violation.id).is(Variant::different_states))
            differences_.push_back({violation.id, violation.event,
                                    difference_at(violation.involved.front(), cluster)});
    }
    seen_ = violations.size();  // the list shrinks when known violations are set aside
}

void StateDifferences::add_to(Finding& finding) const {
    for (const Seen& difference : differences_)
        if (difference.id == finding.id && difference.event == finding.event)
            finding.sentence += difference.sentence;
}

}  // namespace whitewater::scenarios
