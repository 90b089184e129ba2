// The base of every check: the model of the cluster, and a way to report a violation.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/invariants/judge/table.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"
#include "raft/invariants/safety/ledger.hpp"
#include "raft/invariants/safety/observed_cluster.hpp"

namespace whitewater::raft {

struct ViolationDetails {
    const char* variant = "";  // follows the name of the check in the ID, so it never changes
    std::vector<NodeId> involved;
    std::vector<EntryId> entries{};
    std::uint64_t earlier_event = 0;  // the one that it conflicts with; 0: none or unknown
    std::string sentence{};
    std::string danger{};        // follows the sentence, unless the judge finds that there is none
    bool is_about_read = false;  // see Violation
    bool is_early_replication = false;  // likewise

    ViolationDetails about_read(bool is_read) && {
        is_about_read = is_read;
        return std::move(*this);
    }
    ViolationDetails with_danger(std::string text) && {
        danger = std::move(text);
        return std::move(*this);
    }
};

// Returns `violation` with this sentence, in which each {} stands for one of the parts.
template <class... Parts>
ViolationDetails details(ViolationDetails violation,
                         fmt::format_string<decltype(in_words(std::declval<Parts>()))...> sentence,
                         const Parts&... parts) {
    violation.sentence = fmt::format(sentence, in_words(parts)...);
    return violation;
}

// The base of the classes that hold checks. A method that is named after a check compares, and
// reports a violation if there is one. It forgives nothing: it names the facts, and
// raft/invariants/judge/table.cpp decides.
class Checker {
  public:
    Checker(ObservedCluster& cluster, Ledger& ledger) : cluster_(cluster), ledger_(ledger) {}

  protected:
    ObservedServer& server(NodeId id) const { return cluster_.server(id); }
    bool has(EvidenceSet evidence) const { return ledger_.findings.has(evidence); }
    bool is_skipped(Check check) const { return ledger_.findings.is_skipped(check); }
    void count_comparison(Check check) { ++ledger_.comparisons[std::to_underlying(check)]; }

    // Reports a violation of `check` to the judge. Calls `describe` for the details only if they
    // will be kept. As a `cold` function, this keeps the sentences out of the checks' own code.
    template <class Describe>
    [[gnu::cold, gnu::noinline]] void report_with(Check check, Facts facts, Describe describe) {
        const std::optional<Excuse> excuse = ledger_.excuse_for(check, facts);
        if (!excuse || !ledger_.wants(check, *excuse)) return;
        const TermNotation notation(ledger_.traits);
        add_to_ledger(check, *excuse, describe());
    }
    template <class Describe>
    void report(Check check, Describe describe) {
        report_with(check, {}, describe);
    }

    ObservedCluster& cluster_;  // NOLINT(readability-identifier-naming): private to the subjects
    Ledger& ledger_;            // NOLINT(readability-identifier-naming)

  private:
    void add_to_ledger(Check check, Excuse excuse, ViolationDetails details);
};

// The checks that need only the model and one observation. Each one's row in names.hpp lists the
// observations that it watches, and its file specializes check(). Nothing else names it.
class StandaloneChecks : Checker {
  public:
    using Checker::Checker;

    // Runs the checks that watch `o`, in the order of their rows. The model hasn't recorded it yet.
    template <std::size_t... rows>
    void observe(const ObservedServer& s, const Observation& o, std::index_sequence<rows...>) {
        (check_if_watched<static_cast<Check>(rows)>(s, o), ...);
    }

  private:
    template <Check row>
    void check(const ObservedServer& s, const Observation& o);

    template <Check row>
    void check_if_watched(const ObservedServer& s, const Observation& o) {
        constexpr ObservationKinds watches = check_row(row).watches;
        if constexpr (!watches.is_empty())
            if (watches.contains(o.kind)) check<row>(s, o);
    }
};

// A checker's memory of each server.
template <class Memory>
class PerServer {
  public:
    Memory& operator[](NodeId id) { return servers_[id.value]; }
    const Memory& operator[](NodeId id) const { return servers_[id.value]; }

  private:
    std::array<Memory, max_nodes + 1> servers_{};
};

}  // namespace whitewater::raft
