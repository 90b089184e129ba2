// Draws the steps that may turn a broken rule into harm.

#include "scenarios/harm/past.hpp"
#include "scenarios/language/print/lines.hpp"
#include "scenarios/swarm/opponent.hpp"

namespace whitewater::scenarios {

namespace {

using Answer = Script::Answer;

// Adds steps that let the broken rule take effect: the unsafe message arrives, and a client gets
// its answer. Meanwhile, they may keep the entry from other servers and from the culprit's disk.
void let_violation_take_effect(const RunPrefix& past, Script& script) {
    const Draws draws = script.draw();
    const NodeId leader = past.position.leader;
    if (draws["slow disk"].one_in(4)) script.inject(past.culprit, DiskSlow{script.timeout() * 4});
    if (draws["apart"].one_in(2))
        script.connect_only(past.holders | NodeSet::of(leader, past.culprit));
    if (draws["write"].one_in(2))
        script.write(draws["culprit"].one_in(4) ? past.culprit : leader, Answer::awaited);
    else if (draws["wait"].one_in(2))
        script.wait_up_to(script.trip());
}

// Adds steps in which followers with slow disks must answer an append after a lost one, while a new
// entry is only in their memory. Then they restart, and the leader is isolated.
void restart_before_sync(Script& script) {
    const NodeId leader = script.position.leader;
    const NodeSet followers = script.servers() - NodeSet::of(leader);
    script.repair();
    script.write(leader, Answer::awaited);
    script.wait(script.setup().raft.heartbeat + script.trip());
    for (const NodeId id : followers) script.delay_syncs(id, script.timeout() * 2);
    // The first write below reaches only the memory of the followers, the second is lost, and the
    // third makes them answer.
    for (const NodeId id : followers)
        script.drop(MessageKind::append_entries, from_to(leader, id)).nth(2);
    for (int writes = 0; writes < 3; ++writes) script.write(leader, Answer::ignored);
    script.wait(script.trip() * 2);
    script.reboot(followers);
    script.isolate(leader);
    script.wait(script.timeout() * 2);
}

// Adds steps that restart servers to drop unsynced data, and then elect a leader among servers that
// lack the entry at risk, as far as possible.
void elect_without_holders(const RunPrefix& past, Script& script) {
    const Draws draws = script.draw();
    const NodeSet lacking = script.servers() - past.holders - NodeSet::of(past.position.leader);
    const NodeId candidate = draws["culprit"].one_in(5) ? past.culprit : script.one_of(lacking);
    const NodeSet voters = past.position[candidate].voters;
    const std::uint32_t size = past.position.majority_for(candidate);
    // Prefer voters that lack the entry, because one that has it may refuse its vote. Take others
    // only if a majority needs them.
    NodeSet group = script.random_superset(NodeSet::of(candidate), lacking & voters, size);
    group = script.random_superset(group, voters, size);
    const NodeSet restarted = draws["restarts"].any_of(
        {NodeSet(), NodeSet::of(past.culprit), past.involved, script.servers()});
    script.reboot(restarted);
    script.repair();
    script.connect_only(group);
    script.elect(candidate);
    script.read(candidate, Answer::ignored);
    script.write(candidate, Answer::awaited);
    // This adds no step. It tells later steps that these servers should now have the new log.
    script.position.replicate(group);
}

// Adds steps for a split brain: first the culprit leads and writes with a majority of the voters
// that it knows, and then a rival does so with the other servers.
void let_both_sides_serve(const RunPrefix& past, Script& script) {
    const ExpectedCluster& position = past.position;
    const NodeSet side =
        script.random_superset(NodeSet::of(past.culprit), position[past.culprit].voters,
                               position.majority_for(past.culprit));
    script.repair();
    for (const NodeSet group : {side, script.servers() - side}) {
        if (group.is_empty()) continue;
        const NodeId leader = group == side ? past.culprit : script.one_of(group);
        script.connect_only(group);
        script.elect(leader);
        script.write(leader, Answer::awaited);
        script.position.replicate(group);
    }
}

// Adds steps that isolate an earlier leader, write through the current one, and then read from the
// earlier one.
void read_from_deposed_leader(const RunPrefix& past, Script& script) {
    const NodeSet leader = NodeSet::of(past.position.leader);
    const NodeId stale = script.one_of((past.leaders | past.involved) - leader);
    script.isolate(stale);
    script.write(past.position.leader, Answer::awaited);
    script.read(stale, Answer::awaited);
}

}  // namespace

// Returns the run up to a broken rule, followed by random steps that may turn the breach into harm,
// such as a lost write. It draws one of several plans. The most likely one lets the breach take
// effect, and then elects a server that lacks the entry at risk.
Scenario continuation_of(const RunPrefix& past, const Draws& draws,
                         const std::set<Feature>& missing) {
    Script script(draws, past.scenario.setup, missing, past.first_idle_client);
    script.position = past.position;
    script.add(StopLoad{});
    if (past.leaders.size() > 1 && draws["reads"].one_in(script.has_leases() ? 2 : 8)) {
        read_from_deposed_leader(past, script);
    } else if (draws["sides"].one_in(6)) {
        let_both_sides_serve(past, script);
    } else if (draws["disks"].one_in(10)) {
        restart_before_sync(script);
    } else if (draws["unaimed"].one_in(4)) {
        if (draws["repairs"].one_in(2)) script.repair();
        play_terms(script, draws["terms"].between(1, 3));
    } else {
        let_violation_take_effect(past, script);
        elect_without_holders(past, script);
        play_terms(script, draws["terms"].any_of({0U, 0U, 1U}));
    }
    Scenario future = past.scenario;
    for (Step& step : script.take_paragraph()) future.steps.push_back(std::move(step));
    lay_out(future);
    return future;
}

}  // namespace whitewater::scenarios
