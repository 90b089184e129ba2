// The names of the subcases, and the phrases that mark them in files without those names.
#include "scenarios/verdict/subcase.hpp"

#include <array>
#include <utility>

#include "raft/invariants/safety/logged_read.hpp"
#include "scenarios/verdict/findings.hpp"
#include "sim/base/lines.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::array<std::string_view, 5> subcase_names = {"plain", "logged_read", "stale_read",
                                                           "lost_data", "broken_promise"};

constexpr std::pair<std::string_view, std::string_view> headlines_by_id[] = {
    {"election_safety.elected_twice", "A server is elected twice in one term"},
    {"persisted_before_sent.acknowledgement", "A server sends an unsafe acknowledgment"},
    {"persisted_before_sent.other_entries", "A server acknowledges entries that its disk lacks"},
    {"quorum_recount.votes", "A leader is elected without a quorum of durable votes"},
    {"quorum_recount.acknowledgements", "A leader commits without a quorum of durable copies"},
    {"state_machine_safety.applied_again", "A server applies an entry twice"},
    {"state_machine_safety.applied_with_gap", "A server skips an entry"},
    {"state_machine_safety.applied_uncommitted", "A server applies an uncommitted entry"},
    {"state_machine_safety.snapshot_not_committed", "A snapshot ends with an uncommitted entry"},
};

Subcase subcase_in_sentence(const Finding& finding) {
    const auto says = [&](std::string_view phrase) { return has_any(finding.sentence, {phrase}); };
    if (finding.verdict == Verdict::not_linearizable && says(" before the get was called"))
        return says(after_recovery_suffix) ? Subcase::lost_data : Subcase::stale_read;
    if (finding.id.starts_with("failure.") && says(broken_promise_prefix))
        return Subcase::broken_promise;
    const bool is_about_entry =
        starts_with_any(finding.id, {"durability", "acknowledged_before_durable", "exactly_once"});
    return is_about_entry && says(raft::logged_read) ? Subcase::logged_read : Subcase::plain;
}

}  // namespace

std::string_view name_of(Subcase subcase) {
    return subcase_names.at(static_cast<std::size_t>(subcase));
}

Subcase stored_subcase(const Finding& finding, std::string_view name) {
    for (std::size_t i = 0; i < subcase_names.size(); ++i)
        if (subcase_names[i] == name) return static_cast<Subcase>(i);
    return subcase_in_sentence(finding);
}

std::string_view headline_of(raft::Check check, Subcase subcase) {
    if (subcase != Subcase::logged_read) return check_row(check).title;
    if (check == raft::Check::durability) return "The entry of an answered read is lost";
    if (check == raft::Check::exactly_once) return "A read is executed twice";
    return "A read is answered before its entry is safe";
}

std::string_view headline_of(raft::Check check, const Finding& violation) {
    for (const auto& [id, headline] : headlines_by_id)
        if (id == violation.id) return headline;
    return headline_of(check, violation.subcase);
}

}  // namespace whitewater::scenarios
