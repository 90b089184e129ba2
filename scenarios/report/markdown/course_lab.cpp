// Relates scenarios and findings to the parts of the lab, and to the figures of the Raft paper.
#include "scenarios/report/markdown/course_lab.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "scenarios/report/saved/saved_lab_title.hpp"
#include "scenarios/run/faults/injector.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

// Returns the part that a built-in scenario of the lab tests, such as part B for the run "seed 1 of
// @mit/3b_backup". Returns nullopt for a run of any other scenario.
std::optional<LabPart> part_tested_by(std::string_view run) {
    constexpr std::string_view before_letter = "@mit/3";
    const std::size_t start = run.find(before_letter);
    if (start == std::string_view::npos) return std::nullopt;
    const std::string_view rest = run.substr(start + before_letter.size());
    if (rest.empty() || rest.front() < 'a' || rest.front() > 'd') return std::nullopt;
    return static_cast<LabPart>(rest.front() - 'a');
}

std::string title_of_part(LabPart part) {
    constexpr const char* titles[] = {"A (elections)", "B (log)", "C (persistence)",
                                      "D (snapshots)"};
    return titles[std::to_underlying(part)];
}

// Returns the first part that a solution must have finished to get through this step.
LabPart part_needed_for(const Action& action) {
    const auto* fault = std::get_if<FaultStep>(&action);
    if (fault != nullptr && fault_kind(*fault) == FaultKind::crash) return LabPart::persistence;
    if (const auto* chaos = std::get_if<Chaos>(&action))
        for (const ChaosClause& clause : chaos->clauses)
            if (fault_kind(clause.action) == FaultKind::crash) return LabPart::persistence;
    const bool has_client =
        std::holds_alternative<ClientOperation>(action) || std::holds_alternative<Load>(action);
    return has_client ? LabPart::log : LabPart::elections;
}

// Returns the highest four bits of `supports`, which the flags of whitewater.h leave free. Package
// lab of the kit for Go sets them to the number of finished parts, plus `next_part_fails`.
std::uint64_t lab_bits_of(const GuestRaft& guest) {
    constexpr int lab_parts_shift = 60;
    return guest.adapter().functions().supports >> lab_parts_shift;
}
constexpr std::uint64_t next_part_fails = 8;

struct RuleOfPaper {
    const char* ids;  // their beginnings, separated by spaces
    LabPart part;
    const char* rule;
};

// The first row that fits is taken.
constexpr RuleOfPaper rules_of_paper[] = {
    {"election_safety vote_once_per_term keeps_saved_vote", LabPart::elections,
     "Figure 2, RequestVote: a server has one vote in a term, so reset votedFor only when "
     "currentTerm grows."},
    {"quorum_recount.votes", LabPart::elections,
     "Figure 2, Candidates: only votes for currentTerm count, and the leader must keep its own."},
    {"monotonic_term", LabPart::elections, "Figure 2, State: currentTerm never decreases."},
    {"leader_completeness", LabPart::log,
     "Figure 2, RequestVote: refuse a candidate whose log is behind yours."},
    {"log_matching contiguous_log removes_only_conflicts keeps_committed leader_append_only",
     LabPart::log,
     "Figure 2, AppendEntries, steps 2 to 4: check prevLogTerm, and delete only entries that "
     "conflict."},
    {"commit_within_log monotonic_commit leader_commits_first", LabPart::log,
     "Figure 2, AppendEntries, step 5: commitIndex only grows, and never past this request's "
     "last entry."},
    {"commits_own_term_only quorum_recount", LabPart::log,
     "Figure 2, Leaders: commit only an entry of currentTerm that a majority has acknowledged in "
     "this term."},
    {"persisted_before_sent acknowledged_before_durable durab failure.it_lost",
     LabPart::persistence,
     "Figure 2, State: update currentTerm, votedFor, and log before you reply. From part C on, "
     "persist them first."},
    {"impossible_snapshot state_machine_safety.snapshot failure.it_saved failure.it_applied_a_snap",
     LabPart::snapshots,
     "Figure 13: a snapshot replaces exactly the entries up to its index. Save it and the shorter "
     "log in one call."},
    {"state_machine_safety apply_within_commit impossible_state linearizability failure.it_",
     LabPart::log, "Figure 2, All Servers: apply each committed entry once, and in order."},
    {"recovery.no_leader", LabPart::elections,
     "Figure 2, Followers and Candidates: begin an election when your timer ends, and reset it "
     "only for the leader or a granted vote."},
    {"recovery", LabPart::log,
     "Figure 2, Leaders: go on sending to each follower, and lower nextIndex after a refusal."},
};

const RuleOfPaper* rule_of_paper_for(const std::string& id) {
    for (const RuleOfPaper& row : rules_of_paper)
        for (const std::string_view beginning : parts_between(row.ids))
            if (id.starts_with(beginning)) return &row;
    return nullptr;
}

}  // namespace

std::optional<LabPart> lab_part_numbered(std::uint64_t number) {
    constexpr std::uint64_t part_count = 4;
    if (number == 0 || number > part_count) return std::nullopt;
    return static_cast<LabPart>(number - 1);
}

std::optional<LabPart> declared_lab_part(const GuestRaft& guest) {
    const std::uint64_t declared = lab_bits_of(guest) & ~next_part_fails;
    return lab_part_numbered(declared != 0 ? declared : lab_parts_in_old_title(guest.title()));
}

bool has_failing_lab_part(const GuestRaft& guest) {
    return (lab_bits_of(guest) & next_part_fails) != 0;
}

Finding failing_part_after(LabPart last_finished) {
    const auto count = static_cast<std::size_t>(last_finished) + 1;
    const LabPart failing = lab_part_numbered(count + 1).value_or(LabPart::snapshots);
    return make_finding(
        Verdict::vacuous, "campaign.lab_part_fails",
        fmt::format("part {} doesn't work in a trial without faults, so it wasn't tested; to leave "
                    "it out, add parts={} to the build command",
                    title_of_part(failing), std::string_view("ABCD").substr(0, count)));
}

bool is_course_lab(const RaftUnderTest& raft) {
    return raft.guest != nullptr && declared_lab_part(*raft.guest).has_value();
}

LabPart last_finished_part(const RaftUnderTest& raft) {
    return is_course_lab(raft) ? declared_lab_part(*raft.guest).value() : LabPart::snapshots;
}

std::string fit_to_lab(Scenario& scenario, LabPart last) {
    if (last == LabPart::elections) scenario.setup.liveness = LivenessScope::off;
    for (const Step& step : scenario.steps)
        if (const LabPart part = part_needed_for(step.action); part > last)
            return fmt::format("part {} is unfinished", title_of_part(part));
    return {};
}

std::string rule_for_student(const std::string& id) {
    const RuleOfPaper* const rule = rule_of_paper_for(id);
    return rule == nullptr ? "" : rule->rule;
}

// The rule that was broken suggests a part, or else the scenario does. But a failure that needs a
// snapshot belongs to part D, and one that needs a crash to part C or later, whatever its rule.
std::vector<std::string> notes_for_student(LabPart last_finished, const std::string& id,
                                           const std::vector<std::string>& needs,
                                           const std::string& run) {
    const RuleOfPaper* const rule = rule_of_paper_for(id);
    std::optional<LabPart> part = rule == nullptr ? part_tested_by(run) : rule->part;
    for (const std::string& ingredient : needs) {
        if (ingredient.starts_with("a snapshot")) part = LabPart::snapshots;
        if (ingredient.starts_with("a restart") || ingredient.starts_with("a crash"))
            part = std::max(part.value_or(LabPart::elections), LabPart::persistence);
    }
    if (!part) return {};  // a panic in a random scenario may come from any part
    const std::string opening =
        fmt::format("Part {}.", title_of_part(std::min(*part, last_finished)));
    return {rule == nullptr ? opening : opening + " " + rule->rule};
}

}  // namespace whitewater::scenarios
