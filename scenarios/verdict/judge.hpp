// Turns what the observers of a run have found into its verdict, by the table in
// raft/invariants/judge.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "raft/invariants/judge/table.hpp"
#include "raft/invariants/safety/safety.hpp"
#include "scenarios/verdict/run_result.hpp"

namespace whitewater::scenarios {

// Something that an observer tells the judge. The safety checkers report their violations together,
// and have already consulted the judge's table about each.
using Report = std::variant<Finding, const raft::Findings*, Exemption, RunWarning>;
// The result lists its advice, exemptions, and warnings in the order of their reports.
using Reports = std::vector<Report>;

// What the judge needs to know about a run as a whole.
struct RunContext {
    std::vector<raft::ExcusedViolation> known_violations{};
    // Returns the word of --known that explains an effect, such as a stall, or "".
    std::function<std::string(raft::Symptom)> known_cause_of = [](raft::Symptom) { return ""; };
    // Adds to a failure what came before it, such as damage to a file.
    std::function<void(Finding&)> add_circumstances = [](Finding&) {};
    sim::Seq first_posix_loss = 0;  // a loss that neither ext4 nor XFS can have; 0: none
    bool has_raft_stopped = false;  // the Raft's own failure has ended the run
    // A finding of the audit that the run went on after. It ranks below all that it led to.
    std::optional<Finding> wrong_step{};
};

// How much time a recovery gets. A slow recovery is only wasteful, so it must not be mistaken for a
// stall if the Raft may back off.
enum class Patience : std::uint8_t {
    usual,     // for a Raft that retries at each heartbeat and election timeout, as ours does
    generous,  // for one that may back off
};

// Decides which findings fail a run. It keeps no state besides these four settings.
struct Judge {
    std::set<std::string> known{};
    raft::Gravity fail_on = raft::Gravity::advice;  // the lightest finding that fails a run
    bool is_strict = false;
    raft::Traits traits{};

    // Rules on all findings of a run, and returns its result without the statistics.
    RunResult rule(const Reports& reports, const RunContext& context = {}) const;
    // Returns the findings that fail the run by the table alone, whether or not they are known, in
    // the order of their reports. They tell a run whether it can go on.
    std::vector<Finding> failures_in(const Reports& reports) const;

    // Copies these settings to a cluster's checkers. Our Raft's self-check (`audit`) gives only
    // advice, so this switches it off unless advice fails a run.
    void configure_checkers(kv::ClusterSettings& cluster) const {
        cluster.known = known;
        cluster.fail_on = fail_on;
        cluster.traits = traits;
        if (!fails_on_advice()) cluster.raft.audit = raft::Switch::off;
    }

    // Returns true if even advice fails a run.
    bool fails_on_advice() const { return fail_on == raft::Gravity::advice; }
    // Returns the time limit for recovery. A slow recovery is only advice, so it gets the generous
    // limit unless advice fails a run.
    Patience patience() const { return fails_on_advice() ? Patience::usual : Patience::generous; }
    bool knows(const Finding& finding) const;
    // Returns true if no --known entry explains the timeout of a step yet, but a failure of the
    // liveness phase is known. If the phase then fails in that way, the timeout follows from it.
    bool suspects_known_stall(const Finding& timeout, const raft::SafetyChecker& safety) const;
};

// If a step may have failed for lack of a feature, the run has neither failed nor passed. It is
// vacuous, and its finding has this ID.
inline constexpr const char* inapplicable_step = "not_applicable.step";

}  // namespace whitewater::scenarios
