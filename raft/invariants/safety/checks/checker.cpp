// Turns the details that a check reports into a violation at the current event.
#include "raft/invariants/safety/checks/checker.hpp"

#include <algorithm>

#include "raft/invariants/safety/old_signatures.hpp"

namespace whitewater::raft {

void Checker::add_to_ledger(Check check, Excuse excuse, ViolationDetails details) {
    if (!excuse.empty())
        details.sentence += fmt::format(" That is harmless {}.", excuse);
    else if (!details.danger.empty())
        details.sentence += " " + details.danger;
    Violation violation = violation_of(check, details.variant, std::move(details.sentence));
    std::erase(details.involved, nobody);
    details.involved.erase(std::ranges::unique(details.involved).begin(), details.involved.end());
    if (!details.involved.empty())
        violation.signature =
            old_signature(violation.id, {name_of(server(details.involved.front()).role)});
    violation.at = cluster_.now;
    violation.event = cluster_.event;
    violation.involved = std::move(details.involved);
    violation.entries = std::move(details.entries);
    violation.is_about_read = details.is_about_read;
    violation.is_early_replication = details.is_early_replication;
    violation.events = {cluster_.event};
    if (details.earlier_event != 0) violation.events.push_back(details.earlier_event);
    ledger_.add(std::move(violation), excuse, cluster_);
}

}  // namespace whitewater::raft
