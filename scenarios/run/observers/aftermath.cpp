// Collects what a finished run adds to its result: findings, statistics, and stacks.
#include "scenarios/run/observers/aftermath.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "kv/cluster/observers/forced_history.hpp"
#include "raft/guest/bookkeeping/context.hpp"
#include "raft/invariants/judge/table.hpp"
#include "raft/invariants/safety/known.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/text.hpp"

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

std::optional<Exemption> lost_writes_exemption(const kv::OperationTracker& operations) {
    const std::uint64_t lost =
        kv::count_lost_writes({operations.history(), operations.beginnings()});
    if (lost == 0) return std::nullopt;
    return Exemption{
        id_of(ExemptionKind::lost_writes),
        "the loss of at least " + counted(lost, "acknowledged write"),
        "quorum-loss recovery need only keep what the survivor's disk records as committed"};
}

std::optional<Finding> unobserved_violation(const kv::OperationTracker& operations,
                                            const std::vector<Finding>& others) {
    const kv::RealTimeOrderChecker& order = operations.real_time_order();
    const auto is_early = [](const Finding& other) { return other.kind.is_early_warning(); };
    if (order.count() == 0 || !std::ranges::all_of(others, is_early)) return std::nullopt;
    std::string sentence = order.unobserved_violations().front().sentence;
    if (order.count() > 1) sentence += fmt::format(" (and {} more)", order.count() - 1);
    Finding finding =
        make_finding(Verdict::safety, "unobserved_violation.real_time_order", sentence);
    finding.gravity = raft::Gravity::hazard;
    return finding;
}

// A failed CHECK in raft/ is a bug in the Raft under test. Elsewhere it is a bug in Whitewater,
// unless Raft has already violated a property that the other code relies on.
std::vector<Finding> failed_checks(const kv::Cluster& cluster) {
    std::vector<Finding> findings;
    if (const auto& broken = cluster.failed_consensus()) findings.push_back(finding_of(*broken));
    if (const std::optional<CheckFailure>& failure = cluster.failed_check()) {
        const bool is_raft_bug = failure->file().starts_with("raft/") ||
                                 cluster.first_property() != nullptr ||
                                 divergence_in(cluster.safety().findings().excused()) != nullptr;
        findings.push_back(
            finding_of(*failure, is_raft_bug ? Verdict::safety : Verdict::internal_error));
    }
    return findings;
}

// Counts events, operations, faults, and the checks that compared something.

namespace {

// Returns how much it says that a feature didn't work in this run. A run without faults says most.
// Faults that the scenario has chosen may be meant to spoil a request, so such a run says nothing.
std::uint64_t evidence_weight_of(const Scenario& scenario, const RunFigures& figures) {
    if (figures.fault_counts.empty()) return 5;
    return has_step_of<Chaos>(scenario) ? 1 : 0;
}

}  // namespace

// Copies the statistics of an ended run into `figures`: its length, its operations, the faults that
// took effect, and the checks that compared something. They show whether a run that passed has
// tested anything.
void add_figures(const Scenario& scenario, const kv::Cluster& cluster, const Conditions& conditions,
                 RunFigures& figures) {
    const sim::World& world = cluster.world();
    figures.ended = world.now();
    figures.steps = world.steps();
    figures.elections = cluster.elections();
    for (const NodeId id : cluster.servers())
        figures.committed = std::max(figures.committed, cluster.view(id).committed.value);
    figures.operations = cluster.operations().history().size();
    figures.answered = cluster.operations().answered();
    for (const Entry<FaultKind>& kind : entries<FaultKind>()) {
        const std::uint64_t count = conditions.fired(kind.value);
        const bool is_rate = kind.value >= FaultKind::loss && kind.value <= FaultKind::reorder;
        if (count == 0 || is_rate) continue;  // rates are no injected faults
        figures.fault_counts[kind.value] = count;
        figures.faults.push_back(fmt::format("{} {}", kind.word, count));
    }
    figures.checked = cluster.safety().checked(figures.answered);
    // This comes last, because it is computed from the other figures.
    figures.fairness = evidence_weight_of(scenario, figures);
}

// Describes what happened to a guest's own files.

namespace {

// Returns the exemption for a halt or a loss that the judge's table allows.
Exemption exemption_for_notice(const raft::Notice& notice) {
    using enum raft::FindingFact;
    const auto exemption = [](const raft::JudgeRow* row, const std::string& what) {
        return Exemption{std::string(row->exemption), what, std::string(row->reason)};
    };
    if (notice.kind == raft::Notice::Kind::undetectable_loss)
        return exemption(row_for("storage", undetectable), notice.text);
    if (notice.kind == raft::Notice::Kind::halt_after_damage)
        return exemption(row_for("halt", after_damage), notice.text);
    return exemption(row_for("halt", after_disk_error),
                     fmt::format("the halt with '{}'", notice.text));
}

bool has_undetectable_loss(const kv::Cluster& cluster) {
    return std::ranges::contains(cluster.seen().notices, raft::Notice::Kind::undetectable_loss,
                                 &raft::Notice::kind);
}

}  // namespace

Reports notices_of(const kv::Cluster& cluster) {
    Reports reports;
    for (const raft::Notice& notice : cluster.seen().notices) {
        if (notice.kind == raft::Notice::Kind::warning)
            reports.emplace_back(adapter_warning(notice.text));
        else
            reports.emplace_back(exemption_for_notice(notice));
    }
    return reports;
}

void name_damage(const kv::Cluster& cluster, Finding& finding) {
    constexpr std::size_t most = 3;
    std::vector<std::string> clauses;
    for (const sim::FileDamage& damage : cluster.world().file_damage())
        if (damage.time <= finding.at)
            clauses.push_back(fmt::format("{} on {} at {}", damage.words, name_of(damage.node),
                                          to_text(damage.time)));
    if (clauses.empty() || gravity_of(finding).empty()) return;
    if (clauses.size() > most) clauses.erase(clauses.begin(), clauses.end() - most);
    finding.sentence +=
        fmt::format("{} Before that, {}.", finding.sentence.ends_with('.') ? "" : ".",
                    fmt::join(clauses, ", and "));
    if (!finding.kind.is(Family::storage) && has_undetectable_loss(cluster))
        finding.sentence += " That counts as a wiped disk, which is outside Raft's fault model.";
}

void name_overtaking(const kv::Cluster& cluster, Finding& finding) {
    const auto* memory = std::any_cast<raft::guest::RunMemory>(&cluster.seen().memo);
    if (memory == nullptr || !finding.hint.empty() || gravity_of(finding).empty()) return;
    for (const auto& [server, from, until] : memory->overtakings) {
        if (finding.at < from || until < finding.at) continue;
        const bool is_named = std::ranges::contains(finding.servers, server);
        if (until != Time::never() && !is_named) continue;
        finding.hint = fmt::format(
            "at {}, a save of {} overtook an earlier one that went to another file; "
            "if the library has one write-ahead log, declare WW_NEEDS_ONE_LOG",
            to_text(from), name_of(server));
    }
}

// Collects the stacks of all servers, and prints the first lines of each.

std::string stacks_of(const kv::Cluster& cluster) {
    std::string text;
    try {
        for (const NodeId server : cluster.up()) {
            const std::string stacks = cluster.consensus(server).stacks();
            for (const std::string_view line : lines_of(stacks))
                text += fmt::format("{}: {}\n", name_of(server), line);
        }
    } catch (const raft::ConsensusFailure& failure) {  // the run already has its finding
        text += failure.sentence + "\n";
    }
    return text;
}

// Formats the stacks of the waiting threads for a report, with only the first lines of each server.
// They help to explain a stall, so a safety violation gets none.
std::string stack_lines(const Finding& finding, std::string_view stacks) {
    constexpr std::size_t most_of_a_server = 16;
    constexpr std::size_t widest = 200;
    if (stacks.empty() || finding.verdict == Verdict::safety) return {};
    std::string text = "  threads that were waiting at the end:\n";
    std::string_view server;
    std::size_t count = 0;
    // Each line begins with its server, as in "n1:", and the lines of one server are adjacent.
    for (const std::string_view line : lines_of(stacks)) {
        const std::string_view name = line.substr(0, line.find(':'));
        count = name == server ? count + 1 : 1;
        server = name;
        if (count <= most_of_a_server)
            text += fmt::format("  | {}\n", printable(utf8_prefix(line, widest)));
        else if (count == most_of_a_server + 1)
            text += fmt::format("  | {}: --json has the rest\n", server);
    }
    return text;
}

}  // namespace whitewater::scenarios
