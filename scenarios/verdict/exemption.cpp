// Lists and prints exemptions: the checks, findings, and demands that didn't count in a run.
#include "scenarios/verdict/exemption.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "raft/invariants/judge/table.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

void add_once(Exemption exemption, std::vector<Exemption>& list) {
    if (!std::ranges::contains(list, exemption)) list.push_back(std::move(exemption));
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

void exempt_skipped(const std::vector<raft::SkippedCheck>& skipped, std::vector<Exemption>& list) {
    // A guest that shows neither its disk nor its votes is a whole server, such as etcd. Its
    // adapter can't report more, so we suggest no remedy.
    const bool is_whole_server = std::ranges::any_of(skipped, [](const auto& skipped_check) {
        return skipped_check.missing.contains(raft::Evidence::disk) &&
               skipped_check.missing.contains(raft::Evidence::votes);
    });
    for (const raft::SkippedCheck& skipped_check : skipped) {
        const std::string check(name_of(skipped_check.check));
        add_once({"not_checked." + check, check, raft::reason_for(skipped_check),
                  is_whole_server ? "" : remedy_for(skipped_check.missing)},
                 list);
    }
}

void exempt_known(const std::set<std::string>& known, std::vector<Exemption>& list) {
    for (const std::string& word : known) {
        const raft::JudgeRow& row = *row_for(word, raft::FindingFact::known);
        add_once(
            {std::string(row.exemption) + word, "the finding " + word, std::string(row.reason)},
            list);
    }
}

void exempt_consequence(const std::string& id, const std::string& word,
                        std::vector<Exemption>& list) {
    const raft::JudgeRow& row = *row_for(id, raft::FindingFact::follows_from_known);
    add_once({std::string(row.exemption) + id, id, fmt::format(fmt::runtime(row.reason), word), "",
              "known." + word},
             list);
}

void exempt_rest_of_run(const std::string& word, std::vector<Exemption>& list) {
    add_once({rest_of_run, "the rest of the run", "the known failure " + word + " ended it", "",
              "known." + word},
             list);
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
