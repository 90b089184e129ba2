// Looks at what a cluster has finished by itself, long before its next heartbeat.
#include "scenarios/run/calm_check.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>

#include "scenarios/run/liveness/liveness_phase.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios {

namespace calm_ids {

constexpr const char* no_leader = "calm.no_leader";
constexpr const char* unanswered_read = "calm.unanswered_read";
constexpr const char* unanswered_write = "calm.unanswered_write";
constexpr const char* open_request = "calm.open_request";
constexpr const char* joint_configuration = "calm.joint_configuration";
constexpr const char* lagging_log = "calm.lagging_log";
constexpr const char* uncommitted_entry = "calm.uncommitted_entry";
constexpr const char* no_service = "calm.no_service";

constexpr const char* with_leader[] = {unanswered_read,     unanswered_write, open_request,
                                       joint_configuration, lagging_log,      uncommitted_entry,
                                       no_service};

}  // namespace calm_ids

CalmCheck::CalmCheck(const Scenario& scenario, const StepRunner& steps, kv::Cluster& cluster)
    : scenario_(scenario),
      steps_(steps),
      cluster_(cluster),
      probe_(cluster, Key(cluster.settings().seed).with("calm"), pause * 2) {
    cluster.note_failures([&cluster] { cluster.world().inject(sim::Release{}); });
}

// n3 of n1..n3 is isolated, and the scenario removes n2. Then nothing can be committed.
bool CalmCheck::has_quorum() const {
    for (const NodeId id : leader_ == nobody ? cluster_.up() : NodeSet::of(leader_))
        if (cluster_.membership().is_met_by(cluster_.reached_by(id))) return true;
    return false;
}

bool CalmCheck::check_rest() {
    leader_ = cluster_.leader(cluster_.servers()).value_or(nobody);
    const bool could_work = cluster_.elections() > 0 && has_quorum();
    if (!could_work || leader_ == nobody || !cluster_.configuration().voters().contains(leader_)) {
        if (could_work)
            fail(calm_ids::no_leader, "no voter led");
        else
            excuse(calm_ids::no_leader, "no server was elected, or no quorum was connected");
        for (const char* id : calm_ids::with_leader) excuse(id, "no voter led a quorum");
        return false;
    }
    check_operations();
    if (const Step* step = steps_.administrator().unfinished())
        fail(calm_ids::open_request, fmt::format("'{}' had not taken effect", step->text), leader_);
    check_logs();
    if (cluster_.clients().is_empty() || !cluster_.is_idle(1)) {
        excuse(calm_ids::no_service, "c1 wasn't free to ask the leader");
        return false;
    }
    cluster_.note_failures([this] { probe_.ask(leader_); });
    return true;
}

// Any Raft may drop a request when its leader changes. Many tell a follower of a commit only with
// the next heartbeat, and a read at that follower has to wait for it.
void CalmCheck::check_operations() {
    std::map<NodeId, const Step*> last_steps;  // of each client
    for (const Step& step : scenario_.steps)
        if (const auto* operation = std::get_if<ClientOperation>(&step.action))
            last_steps[operation->client] = &step;
    const NodeSet members = cluster_.reached_by(leader_) & cluster_.configuration().members();
    for (const auto& [asker, step] : last_steps) {
        if (cluster_.is_idle(client_ordinal(asker))) continue;
        const bool is_read = std::get<ClientOperation>(step->action).kind == OperationKind::get;
        const char* id = is_read ? calm_ids::unanswered_read : calm_ids::unanswered_write;
        const NodeSet asked = steps_.servers_named_by(*step);
        const NodeId server = asked.is_empty() ? leader_ : asked.lowest();
        if (!members.contains(server))
            excuse(id, "the server that was asked is cut off, or is no member");
        else if (cluster_.elections() > 1)
            excuse(id, "the leader changed");
        else if (cluster_.view(server).committed < cluster_.view(leader_).committed)
            excuse(id, "the server that was asked may wait for the leader's commit index");
        else
            fail(id, fmt::format("'{}' was neither answered nor refused", step->text), server,
                 latest_operation_of(asker));
    }
}

// Returns the operation that the client has called last, unless it hasn't called any.
std::vector<OperationId> CalmCheck::latest_operation_of(NodeId asker) const {
    for (const auto& operation : cluster_.operations().history().operations() | std::views::reverse)
        if (operation.client == asker) return {operation.id};
    return {};
}

void CalmCheck::check_logs() {
    const kv::ServerView& leader = cluster_.view(leader_);
    const std::string name = name_of(leader_);
    if (cluster_.membership().used_by(leader_).is_joint() || cluster_.configuration().is_joint())
        fail(calm_ids::joint_configuration, "the cluster had not left its joint configuration",
             leader_);
    for (const NodeId id : cluster_.reached_by(leader_) & cluster_.configuration().members())
        if (cluster_.view(id).last < leader.last)
            fail(calm_ids::lagging_log,
                 fmt::format("{} lacked entry {} of the leader {}", name_of(id), leader.last.value,
                             name),
                 id);
    if (leader.committed < leader.last)
        fail(calm_ids::uncommitted_entry,
             fmt::format("the leader {} had not committed its entry {}", name, leader.last.value),
             leader_);
}

void CalmCheck::check_service() {
    if (probe_.take_success()) return;
    fail(calm_ids::no_service,
         fmt::format("the leader {} had not served a later {}", name_of(leader_),
                     probe_.has_written() ? "read" : "write"),
         leader_);
}

// Keeps only the first finding with each ID.
void CalmCheck::fail(const char* id, const std::string& problem, NodeId server,
                     std::vector<OperationId> operations) {
    if (std::ranges::contains(findings, id, &Finding::id)) return;
    const std::string sentence = fmt::format(
        "{} after {}, so only a timer or a retry could still help", problem, to_text(pause));
    findings.push_back(stall_finding(id, sentence, cluster_));
    if (server != nobody) findings.back().servers = {server};
    findings.back().operations = std::move(operations);
}

// Exempts the finding with this ID, which doesn't count, or can't be looked for.
void CalmCheck::excuse(const char* id, const char* reason) {
    const Exemption exemption{id_of(ExemptionKind::calm_not_checked), id, reason};
    if (!std::ranges::contains(exemptions, exemption)) exemptions.push_back(exemption);
}

}  // namespace whitewater::scenarios
