// The operations of a chain. Each is likely to change the cluster within a round trip or two.
#include <algorithm>

#include "scenarios/search/swarm/chains/chain.hpp"

namespace whitewater::scenarios {

namespace {

// A request with a short time is made once, or a few times. So the next one may overlap it.
std::string time_of_request(Chain& chain) {
    return chain.happens(50) ? "1ms" : chain.trips(2);
}

// A removed server mostly never returns, and some Rafts can't even add it again. So most chains
// only demote servers, if the Raft can do that.
bool should_remove(Chain& chain) {
    const bool can_demote = chain.may_write("add as learner") && chain.may_write("demotion");
    return !can_demote || chain.happens(chain.dials["removals"].any_of({0U, 0U, 30U}));
}

std::string other_voter(Chain& chain) {
    if (chain.happens(25)) return "former leader";
    return chain.happens(50) ? chain.server() : "one of voters except leader";
}

void transfer(Chain& chain) {
    chain.script.add("transfer leadership to {} for 1ms", other_voter(chain));
}

void change_one_member(Chain& chain) {
    std::string request;
    if (chain.happens(55)) {
        const bool as_learner = chain.may_write("add as learner") && chain.happens(20);
        request = as_learner ? "add one of spares as learner" : "add one of learners spares";
    } else {
        const std::string voter = chain.happens(30) ? "leader" : "one of voters";
        request = should_remove(chain) ? "remove " + voter : "add " + voter + " as learner";
    }
    chain.script.add("{} for {}", request, time_of_request(chain));
}

void change_all_members(Chain& chain) {
    Script& script = chain.script;
    const NodeSet servers = script.servers();
    const std::uint32_t fewest =
        std::max(script.fewest_voters(), chain.dials["fewest voters"].between(1, 2));
    const std::uint32_t count =
        script.draw().between(std::min(fewest, servers.size()), servers.size());
    const NodeSet voters = script.random_superset({}, servers, count);
    NodeSet learners;
    for (const NodeId id : servers - voters)
        if (!should_remove(chain)) learners.insert(id);
    const std::string rest = learners.is_empty() ? "" : " learners " + names_of(learners);
    script.add("members {}{} for {}", names_of(voters), rest, time_of_request(chain));
}

void elect(Chain& chain) {
    chain.script.add("elect {} within {}", other_voter(chain), chain.timeouts(2));
}

// Lets the leader begin a write, a read, or a change of members.
void begin_task(Chain& chain) {
    const std::uint32_t task = chain.script.draw().between(1, 6);
    if (task == 1 && chain.may_write("add")) return change_one_member(chain);
    if (task == 2 && chain.may_write("members")) return change_all_members(chain);
    if (task == 3) return chain.get("leader");
    chain.put("leader");
}

// The leader begins something that reaches few servers or none, and another one takes over.
void depose_leader(Chain& chain) {
    Script& script = chain.script;
    const std::uint32_t reached = script.draw().any_of({0U, 0U, 1U, 2U});
    const std::uint32_t servers = script.servers().size();
    const NodeSet deaf =
        script.random_superset({}, script.servers(), servers - std::min(reached, servers - 1));
    const std::string_view fault = script.draw().any_of({"drop", "drop", "hold"});
    const std::string lasting = chain.happens(50) ? chain.time_of_freeze() : chain.trips(2);
    script.add("{} append_entries from leader to {} for {}", fault, names_of(deaf), lasting);
    begin_task(chain);
    script.wait(chain.trip / 2);
    elect(chain);
}

// The leader is cut off, so it doesn't learn of its successor. Later, it gets a read.
void strand_leader(Chain& chain) {
    Script& script = chain.script;
    const std::string lasting = chain.time_of_freeze();
    script.add("await leader within {}", chain.timeouts(2));
    if (chain.happens(50)) begin_task(chain);
    script.wait_up_to(chain.trip);
    if (chain.happens(50))
        script.add("isolate leader for {}", lasting);
    else
        script.add("hold any from {} to leader for {}", chain.all_servers(), lasting);
    // A frozen clock would break even a correct lease.
    if (chain.happens(50) && !script.has_leases())
        script.add("clock leader freezes for {}", lasting);
    if (chain.may_write("elect"))
        script.add("elect one of voters except leader within {}", chain.timeouts(3));
    else
        script.add("wait {}", chain.timeouts(3));
    chain.put("leader");
    script.wait(chain.trip * 2);
    chain.victim = "former leader";
    chain.get(chain.victim);
}

// A server misses a write, which the leader then compacts.
void leave_behind(Chain& chain) {
    const std::string_view kind = chain.may_write("kind of message") ? "append_entries" : "any";
    chain.script.add("drop {} from {} to {} for {}", kind, chain.all_servers(), chain.server(),
                     chain.trips(2));
    chain.put("leader");
    chain.script.wait(chain.trip * 9 / 5);
    chain.script.add("snapshot leader");
}

void reboot(Chain& chain) {
    const std::string who = chain.happens(10) ? chain.all_servers() : chain.server(30);
    chain.script.add("crash {} for 100us", who);
}

// The crash waits for a moment of the next operation, at which that is only half done.
void reboot_halfway(Chain& chain) {
    Script& script = chain.script;
    const std::string who = chain.server(30);
    const std::string_view moment =
        script.draw().any_of({"before sync", "after sync", "before send", "after send"});
    const std::uint32_t nth = script.draw().any_of({1U, 1U, 2U, 3U});
    script.add("crash {} {} #{} for {}", who, moment, nth, chain.trips(3));
}

void take_snapshot(Chain& chain) {
    chain.script.add("snapshot {}", chain.server(60));
}

void release(Chain& chain) {
    chain.script.add("release");
}

// Lets timers expire. That costs many events, so it often does nothing.
void idle(Chain& chain) {
    if (chain.happens(50)) chain.script.wait_up_to(chain.script.timeout());
}

void own_operation(Chain& chain) {
    const std::vector<std::string>& names = chain.own_operations;
    const std::string& name = names[chain.script.draw().index_below(names.size())];
    chain.script.add("do {} on {}", name, chain.server(30));
}

}  // namespace

std::vector<Move> operations_for(const Chain& chain) {
    const bool has_peers = chain.script.servers().size() > 1;
    const bool can_elect = has_peers && chain.may_write("elect");
    return {{"transfer", transfer, has_peers && chain.may_write("transfer")},
            {"change one", change_one_member, has_peers && chain.may_write("add")},
            {"change all", change_all_members, has_peers && chain.may_write("members")},
            {"elect", elect, can_elect},
            {"depose", depose_leader, can_elect},
            {"strand", strand_leader, has_peers},
            {"leave behind", leave_behind, has_peers && chain.may_write("snapshot")},
            {"reboot", reboot},
            {"reboot halfway", reboot_halfway},
            {"snapshot", take_snapshot, chain.may_write("snapshot")},
            {"release", release},
            {"idle", idle},
            {"own operation", own_operation, !chain.own_operations.empty()}};
}

}  // namespace whitewater::scenarios
