// Lists and prints exemptions.
#include "scenarios/runner/exemption.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/base/printable.hpp"

namespace whitewater::scenarios {

namespace {

void add_once(Exemption exemption, std::vector<Exemption>& list) {
    if (std::find(list.begin(), list.end(), exemption) == list.end())
        list.push_back(std::move(exemption));
}

}  // namespace

void exempt_skipped(const std::vector<raft::SkippedCheck>& skipped, std::vector<Exemption>& list) {
    for (const raft::SkippedCheck& each : skipped) {
        const std::string check(name_of(each.check));
        add_once({"not_checked." + check, check, raft::reason_for(each)}, list);
    }
}

void exempt_known(const std::set<std::string>& known, std::vector<Exemption>& list) {
    for (const std::string& finding : known)
        add_once({"known." + finding, "the finding " + finding, "it is known"}, list);
}

std::string exemption_lines(const std::vector<Exemption>& list) {
    std::string lines;
    std::set<std::string> printed;
    for (const Exemption& first : list) {
        if (!printed.insert(first.reason).second) continue;
        std::vector<std::string> exempt;
        for (const Exemption& each : list)
            if (each.reason == first.reason) exempt.push_back(printable(each.what));
        lines += fmt::format("  exempt: {}, because {}\n", fmt::join(exempt, ", "),
                             printable(first.reason));
    }
    return lines;
}

nlohmann::ordered_json exemptions_json(const std::vector<Exemption>& list) {
    auto json = nlohmann::ordered_json::array();
    for (const Exemption& each : list)
        json.push_back({{"id", each.id}, {"what", each.what}, {"reason", each.reason}});
    return json;
}

}  // namespace whitewater::scenarios
