// The table of checks and evidence.
#include "raft/safety/evidence.hpp"

#include <fmt/format.h>

#include <array>
#include <string_view>

namespace whitewater::raft {

namespace {

struct Need {
    Check check;
    EvidenceSet evidence;
};

using enum Evidence;

// The evidence that a check needs to compare anything and to never blame a correct server. A check
// that has two rows needs only one of them. linearizability needs only the answers to clients, and
// monotonic_term compares whatever terms are reported.
constexpr std::array needs = {
    Need{Check::election_safety, {roles}},
    Need{Check::leader_append_only, {roles, log}},
    Need{Check::log_matching, {log}},
    Need{Check::leader_completeness, committed_log},
    Need{Check::state_machine_safety, {states}},       // servers apply the same entries
    Need{Check::state_machine_safety, committed_log},  // or at least commit the same entries
    Need{Check::durability, committed_log},
    Need{Check::exactly_once, {states}},
    Need{Check::persisted_before_sent, {log, disk, votes_sent, acks_sent}},
    Need{Check::quorum_recount,
         committed_log | EvidenceSet{disk, votes_sent, acks_sent, configurations}},
    Need{Check::counts_votes_sent, {roles, votes_sent, votes_received}},
    Need{Check::match_is_acknowledged, {roles, acks_sent, matches}},
    Need{Check::commits_own_term_only, committed_log},
    Need{Check::leader_commits_first, committed_log},
    Need{Check::commit_within_log, {log, commits}},
    Need{Check::apply_within_commit, {commits, states}},
    Need{Check::acknowledged_before_durable, {log, disk, configurations}},
    Need{Check::contiguous_log, {log}},
    Need{Check::removes_only_conflicts, {roles, log}},
    Need{Check::keeps_committed, {log, commits}},
    Need{Check::durable_state_recovered, {log, disk, recovery}},
    Need{Check::monotonic_commit, {commits}},
    Need{Check::monotonic_match, {roles, matches}},
    Need{Check::vote_once_per_term, {votes}},
    Need{Check::exclusive_lease, {roles}},
    Need{Check::overlapping_quorums, {log}},
    Need{Check::one_change_at_a_time, committed_log},
    Need{Check::latest_configuration, {log, configurations}},
};

// In the order of Evidence.
constexpr std::array<std::string_view, evidence_count> reasons = {
    "roles are unknown",
    "votes are unknown",
    "logs are unknown",
    "disk writes are unknown",
    "Whitewater kept the disk",
    "commit indexes are unknown",
    "applied entries are unknown",
    "sent votes are unknown",
    "counted votes are unknown",
    "sent acknowledgements are unknown",
    "match indexes are unknown",
    "configurations take effect when they are applied",
};

}  // namespace

EvidenceSet lacked_by(Check check, EvidenceSet missing) {
    EvidenceSet lacked;
    for (const Need& need : needs) {
        if (need.check != check) continue;
        if ((need.evidence & missing).is_empty()) return {};
        lacked = lacked | (need.evidence & missing);
    }
    return lacked;
}

std::vector<SkippedCheck> checks_skipped_without(EvidenceSet missing) {
    std::vector<SkippedCheck> skipped;
    for (std::size_t i = 0; i < check_count; ++i) {
        const auto check = static_cast<Check>(i);
        const EvidenceSet lacked = lacked_by(check, missing);
        if (!lacked.is_empty()) skipped.push_back({check, lacked});
    }
    return skipped;
}

std::string reason_for(const SkippedCheck& skipped) {
    std::string reason;
    for (std::size_t i = 0; i < evidence_count; ++i) {
        if (!skipped.missing.contains(static_cast<Evidence>(i))) continue;
        reason += fmt::format("{}{}", reason.empty() ? "" : ", ", reasons[i]);
    }
    return reason;
}

std::string describe(const std::vector<SkippedCheck>& skipped) {
    std::string text =
        fmt::format("checked: {} of {}; not checked: ", check_count - skipped.size(), check_count);
    for (const SkippedCheck& each : skipped)
        text += fmt::format("{}{} ({})", &each == &skipped.front() ? "" : ", ", name_of(each.check),
                            reason_for(each));
    return text;
}

}  // namespace whitewater::raft
