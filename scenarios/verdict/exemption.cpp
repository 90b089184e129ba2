// Lists and prints exemptions: the checks, findings, and demands that didn't count in a run.
#include "scenarios/verdict/exemption.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

using IdOfKind = std::pair<ExemptionKind, std::string_view>;

// A final dot stands for any subject.
constexpr IdOfKind ids_of_kinds[] = {
    {ExemptionKind::known, "known."},
    {ExemptionKind::known_cause, "kept.known_cause"},
    {ExemptionKind::known_bug, "kept.known_bug"},
    {ExemptionKind::rest_of_run, "ended.run"},
    {ExemptionKind::not_checked, "not_checked."},
    {ExemptionKind::calm_not_checked, "not_checked.calm"},
    {ExemptionKind::forgotten_promises, "not_checked.forgotten_promises"},
    {ExemptionKind::undetectable_loss, "storage.undetectable_loss"},
    {ExemptionKind::halt_after_damage, "halted.damage"},
    {ExemptionKind::lost_disks, "void.lost_disks"},
    {ExemptionKind::lost_writes, "force.lost_writes"},
    {ExemptionKind::expected_violation, "must.expected"},
    {ExemptionKind::vacuous_run, "vacuous.run"},
    {ExemptionKind::inapplicable_scenario, "not_applicable.scenario"},
};

std::string_view stem_of(ExemptionKind kind) {
    return std::ranges::find(ids_of_kinds, kind, &IdOfKind::first)->second;
}

// Returns "" if the ID is of another kind.
std::string_view subject_in(std::string_view id, ExemptionKind kind) {
    return is_of_kind(id, kind) ? id.substr(stem_of(kind).size()) : "";
}

// Returns one clause for each thing to report, joined by "; ". The kits spell the fields in their
// own ways, so each clause has words, and then the name in whitewater.h.
std::string remedy_for(raft::EvidenceSet missing) {
    using enum raft::Evidence;
    constexpr std::pair<raft::EvidenceSet, const char*> fields[] = {
        {{roles}, "report each server's role (ww_status.role)"},
        {{commits}, "report each server's commit index (ww_status.commit_index)"},
        {{votes_received}, "report the votes that a candidate has (ww_status.votes_received)"},
        {{matches}, "report a leader's match indexes (ww_status.match_index)"},
        {{members}, "report the members that each server uses (ww_status.members)"},
        {{votes_sent, acks_sent},
         "report each message's kind, which may be plain, and each reply's term and whether it "
         "accepts (ww_message.kind, term, accepted)"},
        {{changes}, "report the status between two membership changes (ww_harness.report)"},
    };
    // A check that lacks `configurations` or `recovery` is skipped because of the Raft's design,
    // and no field can change that. For example, a Raft that uses a configuration only once it is
    // applied never gets `latest_configuration`.
    if (!(missing & raft::EvidenceSet{configurations, recovery}).is_empty()) return {};
    std::vector<const char*> wanted;
    for (const auto& [evidence, field] : fields)
        if (!(evidence & missing).is_empty()) wanted.push_back(field);
    return fmt::format("{}", fmt::join(wanted, "; "));
}

}  // namespace

std::string id_of(ExemptionKind kind, std::string_view subject) {
    return std::string(stem_of(kind)).append(subject);
}

bool is_of_kind(std::string_view id, ExemptionKind kind) {
    const std::string_view stem = stem_of(kind);
    return stem.ends_with('.') ? id.starts_with(stem) : id == stem;
}

bool Exemption::is_skipped_check() const {
    return raft::check_named(subject_in(id, ExemptionKind::not_checked)).has_value();
}

std::string Exemption::known_word() const {
    return std::string(subject_in(under.empty() ? id : under, ExemptionKind::known));
}

const Exemption* find_exemption(const std::vector<Exemption>& list, ExemptionKind kind) {
    for (const Exemption& exemption : list)
        if (exemption.is(kind)) return &exemption;
    return nullptr;
}

std::vector<Exemption> exemptions_for(const std::vector<raft::SkippedCheck>& skipped) {
    // A guest that shows neither its disk nor its votes is a whole server, such as etcd. Its
    // adapter can't report more, so we suggest no remedy.
    const bool is_whole_server = std::ranges::any_of(skipped, [](const auto& skipped_check) {
        return skipped_check.missing.contains(raft::Evidence::disk) &&
               skipped_check.missing.contains(raft::Evidence::votes);
    });
    std::vector<Exemption> list;
    for (const raft::SkippedCheck& skipped_check : skipped) {
        const std::string check(name_of(skipped_check.check));
        list.push_back({id_of(ExemptionKind::not_checked, check), check,
                        raft::reason_for(skipped_check),
                        is_whole_server ? "" : remedy_for(skipped_check.missing)});
    }
    return list;
}

std::string exemption_lines(const std::vector<Exemption>& list) {
    std::string lines;
    std::set<std::string> printed;
    for (const Exemption& first : list) {
        if (!printed.insert(first.reason).second) continue;
        std::vector<std::string> exempt;
        for (const Exemption& exemption : list)
            if (exemption.reason == first.reason) exempt.push_back(printable(exemption.what));
        lines += fmt::format("  exempt: {}, because {}\n", fmt::join(exempt, ", "),
                             printable(first.reason));
        if (!first.remedy.empty())
            lines += fmt::format("    to check that, {}\n", printable(first.remedy));
    }
    return lines;
}

}  // namespace whitewater::scenarios
