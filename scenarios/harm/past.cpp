// Cuts a recorded run at a finding, and reads the state of its servers there.
#include "scenarios/harm/past.hpp"

#include <algorithm>
#include <utility>

#include "kv/cluster/observers/membership.hpp"
#include "kv/cluster/observers/offline.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/shrink/plain_steps.hpp"
#include "scenarios/swarm/opponent.hpp"

namespace whitewater::scenarios {

namespace {

bool is_during_elect(const sim::Trace& trace, sim::Seq event) {
    for (; event > 0; --event)
        if (const auto kind = kv::step_kind(trace.records[event - 1]))
            return kind == kv::StepKind::elect;
    return false;
}

// Returns plain steps that repeat the run up to the finding, so that other steps can follow. If the
// finding came during an `elect` step, that step is cut short there. Returns nullopt if the
// scenario language can't express the run.
std::optional<Draft> steps_up_to(const Finding& finding, const Scenario& scenario,
                                 const sim::Trace& trace) {
    const std::optional<Scenario> plain = plain_steps(scenario, trace, finding, Loads::kept);
    if (!plain) return std::nullopt;
    if (plain->setup.liveness != LivenessScope::off) {
        std::vector<Draft> drafts = with_phase_as_steps(*plain, trace, finding);
        return drafts.empty() ? std::nullopt : std::optional(std::move(drafts.front()));
    }
    Draft draft = draft_of(*plain);
    if (!draft.steps.empty() && is_during_elect(trace, finding.event))
        if (auto* elect = std::get_if<Elect>(&draft.steps.back().action))
            elect->within = std::exchange(draft.rest, {});
    return draft;
}

// Replays the trace up to the finding, and fills in `past` with what the next steps need to aim at
// the breach: who leads, who broke the rule, how good each log is, and who has the entry at risk.
void read_servers(const sim::Trace& trace, const Finding& finding, RunPrefix& past) {
    kv::ObservationDecoder decoder(trace);
    kv::ServerViews views;
    kv::Membership members(kv::configuration_at(trace, 0));
    ExpectedCluster& position = past.position;
    for (sim::Seq seq = 1; seq <= finding.event; ++seq) {
        const std::optional<raft::Observation> observation =
            decoder.observation(trace.records[seq - 1]);
        if (!observation) continue;
        views.follow(*observation);
        members.follow(*observation, views[observation->node]);
        if (observation->kind == raft::ObservationKind::role_changed &&
            observation->role == raft::Role::leader && observation->node != position.leader)
            position.previous = std::exchange(position.leader, observation->node);
    }
    past.culprit = finding.servers.empty() ? position.leader : finding.servers.front();
    raft::EntryId entry =
        finding.entries.empty() ? views[past.culprit].last_entry() : finding.entries.front();
    // If the entry's term is unknown, assume that the leader's entry at that index is meant.
    if (entry.term == raft::Term{}) entry.term = views[position.leader].term_at(entry.index);
    const NodeSet servers = NodeSet::first(past.scenario.setup.machines());
    for (const NodeId id : servers) {
        position[id].voters = members.used_by(id).new_voters();
        // A log's rank is the number of servers whose logs are less up to date.
        for (const NodeId other : servers)
            if (views[other].last_entry() < views[id].last_entry()) ++position[id].log;
        if (views[id].durable >= entry.index && views[id].term_at(entry.index) == entry.term)
            past.holders.insert(id);
        if (views[id].role == raft::Role::leader) past.leaders.insert(id);
    }
    for (const NodeId id : finding.servers)
        if (servers.contains(id)) past.involved.insert(id);
}

}  // namespace

// Returns the run up to the finding as plain steps, with the servers' state at that moment, or
// nullopt if the scenario language can't express it. The setup gets idle clients and more time, for
// the steps that a search for harm will append.
std::optional<RunPrefix> prefix_up_to(const Scenario& scenario, const sim::Trace& trace,
                                      const Finding& finding) {
    if (finding.event == 0 || finding.event > trace.records.size()) return std::nullopt;
    std::optional<Draft> draft = steps_up_to(finding, scenario, trace);
    if (!draft) return std::nullopt;
    constexpr int further_timeouts = 200;
    Setup& setup = draft->setup;
    const std::uint32_t busy_clients = std::min(setup.clients, max_clients - clients_of_opponent);
    setup.clients = busy_clients + clients_of_opponent;
    // The appended steps only guess at the cluster's state, so one that fails must be skipped.
    setup.is_lenient = true;
    setup.liveness = LivenessScope::all;
    setup.limit =
        std::max(setup.limit, finding.at - Time{} + setup.raft.election.max * further_timeouts);
    const std::uint32_t first_idle_client = busy_clients + 1;
    RunPrefix past{scenario_of(*draft), first_idle_client, ExpectedCluster(setup)};
    read_servers(trace, finding, past);
    return past;
}

}  // namespace whitewater::scenarios
