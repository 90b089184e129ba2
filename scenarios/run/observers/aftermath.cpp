// Tries the order of the commits first, and searches for another one only if that fails.
#include "scenarios/run/observers/aftermath.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kv/cluster/observers/forced_history.hpp"
#include "scenarios/verdict/findings.hpp"

namespace whitewater::scenarios {

namespace {

// Describes where and by whom the first few conflicting operations were executed.
std::string server_details(const linearizability::Violation& violation,
                           const kv::OperationTracker& operations) {
    constexpr std::size_t most = 3;
    std::string details;
    for (std::size_t i = 0; i < std::min(violation.core.size(), most); ++i) {
        const std::string account = operations.service_details(violation.core[i]);
        const auto operation = operations.history().find(violation.core[i]);
        if (account.empty() || !operation) continue;
        details += fmt::format("{}{}: {}", details.empty() ? " [" : "; ",
                               describe(operations.history().operations()[*operation]), account);
    }
    return details.empty() ? details : details + "]";
}

}  // namespace

// Checks that the clients' history is linearizable. Returns how that was decided, and a finding if
// it isn't, or if the search used up its budget. The order of the commits is tried first, which
// almost always spares the search.
JudgedHistory check_history(const kv::OperationTracker& operations,
                            const linearizability::SearchBudget& budget) {
    const linearizability::History& history = operations.history();
    // Try the commit order as the linearization. check() would do that too, but would copy the
    // order.
    const bool is_one_cluster = operations.beginnings().empty();
    if (is_one_cluster && !verify_order(history, operations.commit_order()))
        return {std::string(name_of(linearizability::Path::witness))};
    const linearizability::Verdict verdict =
        kv::check_clusters({history, operations.beginnings(), !operations.knows_effects()}, budget);
    JudgedHistory judged{std::string(linearizability::name_of(verdict.path))};
    if (verdict.judgement == linearizability::Judgement::not_linearizable) {
        judged.finding = finding_of(*verdict.violation,
                                    [&](OperationId op) { return operations.result_of(op); });
        judged.finding->summary = verdict.violation->sentence;
        judged.finding->sentence += server_details(*verdict.violation, operations);
    } else if (verdict.judgement == linearizability::Judgement::undecided) {
        judged.finding = make_finding(
            Verdict::undecided, "linearizability.undecided",
            fmt::format("it is unknown whether the history of {} operations is linearizable: the "
                        "search stopped after {} steps",
                        history.size(), verdict.steps));
    }
    return judged;
}

void exempt_lost_writes(const kv::OperationTracker& operations, std::vector<Exemption>& list) {
    const std::uint64_t lost =
        kv::count_lost_writes({operations.history(), operations.beginnings()});
    if (lost == 0) return;
    list.push_back(
        {"force.lost_writes",
         fmt::format("the loss of at least {} acknowledged write{}", lost, lost == 1 ? "" : "s"),
         "quorum-loss recovery need only keep what the survivor's disk records as committed"});
}

std::string unobserved_violations(const kv::OperationTracker& operations) {
    const kv::RealTimeOrderChecker& watch = operations.real_time_order();
    if (watch.unobserved_violations().empty()) return {};
    return watch.unobserved_violations().front().sentence +
           (watch.count() > 1 ? fmt::format(" (and {} more)", watch.count() - 1) : "");
}

std::optional<Finding> unobserved_violation(const kv::OperationTracker& operations,
                                            const std::vector<Finding>& others) {
    const std::string sentence = unobserved_violations(operations);
    const auto is_early = [](const Finding& other) { return raft::is_early_warning(other.name); };
    if (sentence.empty() || !std::all_of(others.begin(), others.end(), is_early))
        return std::nullopt;
    Finding finding =
        make_finding(Verdict::safety, "unobserved_violation.real_time_order", sentence);
    finding.gravity = raft::Gravity::hazard;
    return finding;
}

}  // namespace whitewater::scenarios
