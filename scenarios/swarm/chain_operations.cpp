// The operations of a chain, and the freezes that overlap them.
#include <algorithm>

#include "scenarios/swarm/chain.hpp"

namespace whitewater::scenarios {

namespace {

// A request with a short time is made once, or a few times. So the next one may overlap it.
Duration time_of_request(Chain& chain) {
    return chain.happens(50) ? milliseconds(1) : chain.trips(2);
}

// A removed server mostly never returns, and some Rafts can't even add it again. So most chains
// only demote servers, if the Raft can do that.
bool should_remove(Chain& chain) {
    const bool can_demote = chain.may_write("add as learner") && chain.may_write("demotion");
    return !can_demote || chain.happens(chain.dials["removals"].any_of({0U, 0U, 50U}));
}

Who some_follower() {
    return Who::one_of(Who(Pick::voters).without(Pick::leader));
}

Who other_voter(Chain& chain) {
    if (chain.happens(25)) return Pick::former_leader;
    // A server without a vote would campaign in vain, while `elect` keeps all others silent.
    return chain.happens(35) ? chain.server().without(Who({Pick::learners, Pick::spares}))
                             : some_follower();
}

void write_values(Chain& chain) {
    for (int left = chain.script.draw().any_of({1, 1, 2, 3}); left > 0; --left)
        chain.put(chain.server(85));
}

void transfer(Chain& chain) {
    chain.script.transfer_to(other_voter(chain));
}

// The successor campaigns late or never, and the leader meanwhile gives up and takes writes again.
void hinder_transfer(Chain& chain) {
    Script& script = chain.script;
    const Who successor = chain.name_server(some_follower());
    const Duration lasting = chain.timeouts(script.draw().between(2, 3));
    using enum MessageRule::Effect;
    const auto fault = script.draw().any_of({hold, hold, drop});
    script.disturb(fault, MessageKind::any, from_to(Pick::leader, successor)).lasting(lasting);
    script.transfer_to(successor);
    script.wait(chain.timeouts(1));
    script.wait(chain.trip);
    chain.put(Pick::leader);
}

void change_one_member(Chain& chain) {
    using enum Administration::Kind;
    Administration::Kind kind = add_learner;
    Who who;
    if (chain.happens(55)) {
        const bool as_learner = chain.may_write("add as learner") && chain.happens(20);
        who = Who::one_of(as_learner ? Pick::spares : Who({Pick::learners, Pick::spares}));
        if (!as_learner) kind = add;
    } else {
        // If the step names a server, and leaves too few voters, the whole chain is not applicable.
        const bool is_aimed = chain.happens(50) && chain.script.fewest_voters() == 1;
        who = is_aimed ? chain.target(50) : Who::one_of(Pick::voters);
        if (should_remove(chain)) kind = remove;
    }
    chain.script.request(kind, who, time_of_request(chain));
}

// A server leaves and returns, perhaps with an empty disk, while its last replies are on their way.
void readmit(Chain& chain) {
    Script& script = chain.script;
    const Who server = chain.name_server(some_follower());
    script.hold(MessageKind::any, from_to(server, Pick::leader)).lasting(chain.time_of_freeze());
    chain.put(Pick::leader);
    script.request(Administration::Kind::remove, server, chain.trips(2));
    script.wait(chain.trip * 2);
    // A server that is still a member keeps its disk, or the cluster might never work again.
    if (script.may_use(Feature::replacement) && chain.happens(50))
        script.inject(server.without(Pick::all), Wipe{});
    script.request(Administration::Kind::add, server, chain.trips(4));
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
    script.change_members(voters, learners, time_of_request(chain));
}

// A joint configuration usually lasts for one round trip. This keeps it for many operations.
void hinder_change(Chain& chain) {
    change_all_members(chain);
    chain.script.await(IsJoint{Who(Pick::leader)}, chain.trips(3));
    if (chain.happens(50))
        split_cluster(chain);
    else
        chain.script.hold(MessageKind::append_entries, from_to(Pick::leader, chain.all_servers()))
            .lasting(chain.time_of_freeze());
    chain.get(Pick::leader);
}

// Unlike `elect`, this silences no rival, and doesn't wait for a log that could win.
void time_out(Chain& chain) {
    const Who who = chain.happens(20) ? chain.all_servers() : chain.server();
    chain.script.inject(who, ClockStep{chain.timeouts(2)});
}

void elect(Chain& chain) {
    chain.script.add(Elect{other_voter(chain), chain.timeouts(2)});
}

// Lets the leader begin a write, a read, or a change of members.
void begin_task(Chain& chain) {
    const std::uint32_t task = chain.script.draw().between(1, 6);
    if (task == 1 && chain.may_write("add")) return change_one_member(chain);
    if (task == 2 && chain.may_write("members")) return change_all_members(chain);
    if (task == 3) return chain.get(Pick::leader);
    chain.put(Pick::leader);
}

// The leader begins something that reaches few servers or none, and another one takes over.
void depose_leader(Chain& chain) {
    Script& script = chain.script;
    const std::uint32_t reached = script.draw().any_of({0U, 0U, 1U, 2U});
    const std::uint32_t servers = script.servers().size();
    const NodeSet deaf =
        script.random_superset({}, script.servers(), servers - std::min(reached, servers - 1));
    using enum MessageRule::Effect;
    const auto fault = script.draw().any_of({drop, drop, hold});
    const Duration lasting = chain.happens(50) ? chain.time_of_freeze() : chain.trips(2);
    script.disturb(fault, MessageKind::append_entries, from_to(Pick::leader, deaf))
        .lasting(lasting);
    begin_task(chain);
    script.wait(chain.trip / 2);
    elect(chain);
}

// Adds steps that test for a stale read. They cut the leader off, so that it doesn't learn of its
// successor, and let that successor serve a write. Then the old leader gets a read, which it must
// not answer with the old value.
void strand_leader(Chain& chain) {
    Script& script = chain.script;
    const Duration lasting = chain.time_of_freeze();
    script.await_leader(chain.timeouts(2));
    // Sometimes the leader is cut off in the middle of other work.
    if (chain.happens(50)) begin_task(chain);
    script.wait_up_to(chain.trip);
    if (chain.happens(50))
        script.isolate(Pick::leader).lasting(lasting);
    else
        script.hold(MessageKind::any, from_to(chain.all_servers(), Pick::leader)).lasting(lasting);
    if (chain.happens(50) && script.may_freeze_clocks())
        script.inject(Pick::leader, ClockFreeze{}).lasting(lasting);
    if (chain.may_write("elect"))
        script.add(Elect{some_follower(), chain.timeouts(3)});
    else
        script.wait(chain.timeouts(3));
    // From here on, `leader` selects the successor, if one was elected.
    chain.put(Pick::leader);
    script.wait(chain.trip * 2);
    chain.victim = Pick::former_leader;
    chain.get(chain.victim);
}

// A server misses a write, which the leader then compacts.
void leave_behind(Chain& chain) {
    const auto kind =
        chain.may_write("kind of message") ? MessageKind::append_entries : MessageKind::any;
    chain.script.drop(kind, from_to(chain.all_servers(), chain.server())).lasting(chain.trips(2));
    chain.put(Pick::leader);
    chain.script.wait(chain.trip * 9 / 5);
    chain.script.snapshot(Pick::leader);
}

void reboot(Chain& chain) {
    const Who who = chain.happens(10) ? chain.all_servers() : chain.target(30);
    chain.script.crash(who).lasting(microseconds(100));
}

// The crash waits for a moment of the next operation, at which that is only half done.
void reboot_halfway(Chain& chain) {
    Script& script = chain.script;
    const Who who = chain.target(30);
    using enum CrashAt::IoAction;
    CrashAt moment = script.draw().any_of(
        {before_io(sync), after_io(sync), before_io(send), after_io(send), before_io(write)});
    // A crash before a later write falls between two saves, often of one event.
    const bool is_between_saves = moment.action == write;
    moment.nth = script.draw().any_of({1U, 1U, 2U, 3U}) + (is_between_saves ? 1 : 0);
    const Crash crash{is_between_saves ? std::optional(CrashStyle::keeping) : std::nullopt, moment};
    script.crash(who, crash).lasting(chain.trips(3));
}

void take_snapshot(Chain& chain) {
    const Who who = chain.happens(40) ? chain.all_servers() : chain.server(60);
    if (chain.dials["machines fail"].one_in(3) && chain.happens(50))
        chain.script.fail_state_machine(chain.server(20));
    chain.script.snapshot(who);
}

void release(Chain& chain) {
    chain.script.release();
}

// Lets timers expire. That costs many events, so it often does nothing.
void idle(Chain& chain) {
    if (chain.happens(50)) chain.script.wait_up_to(chain.script.timeout());
}

void own_operation(Chain& chain) {
    const std::vector<std::string>& names = chain.own_operations;
    const std::string& name = names[chain.script.draw().index_below(names.size())];
    chain.script.do_operation(name, chain.server(30));
}

// Returns the weight of the operations that leave the leader in office.
std::size_t weight_of_work(const Chain& chain) {
    return chain.is_steady ? 5 : 1;
}

}  // namespace

Move writing_for(const Chain& chain) {
    return {.name = "writes", .write = write_values, .weight = weight_of_work(chain)};
}

// Lists all kinds of operations except writes, each with whether the chain's Raft and cluster allow
// it. In a steady chain, those that leave the leader in office weigh more.
std::vector<Move> operations_for(const Chain& chain) {
    const bool has_peers = chain.script.servers().size() > 1;
    const bool can_elect = has_peers && chain.may_write("elect");
    const bool can_transfer = has_peers && chain.may_write("transfer");
    const bool can_change_one = has_peers && chain.may_write("add");
    const bool can_change_all = has_peers && chain.may_write("members");
    const std::size_t work = weight_of_work(chain);
    return {{"change one", change_one_member, can_change_one, work},
            {"change all", change_all_members, can_change_all, work},
            {"hinder change", hinder_change, can_change_all && can_elect, work},
            {"leave behind", leave_behind, has_peers && chain.may_write("snapshot"), work},
            {"snapshot", take_snapshot, chain.may_write("snapshot"), work},
            {"own operation", own_operation, !chain.own_operations.empty(), work},
            {"readmit", readmit, can_change_one && chain.script.may_use(Feature::reused_ids)},
            {"transfer", transfer, can_transfer},
            {"hinder transfer", hinder_transfer, can_transfer},
            // A clock that jumps would break even a correct lease.
            {"time out", time_out, !chain.script.has_leases()},
            {"elect", elect, can_elect},
            {"depose", depose_leader, can_elect},
            {"strand", strand_leader, has_peers},
            {"reboot", reboot},
            {"reboot halfway", reboot_halfway},
            {"release", release},
            {"idle", idle}};
}

// The freezes of a chain. Each keeps a part of the cluster in the past, and most let the rest go
// on.

namespace {

void make_freeze(FaultWords fault, Chain& chain) {
    fault.lasting(chain.time_of_freeze());
}

// Returns the links from one server, or to it.
Links links_of_one(Chain& chain) {
    const Who server = chain.target(30);
    if (chain.happens(50)) return from_to(server, chain.all_servers());
    return from_to(chain.all_servers(), server);
}

Links all_links(const Chain& chain) {
    return from_to(chain.all_servers(), chain.all_servers());
}

// Returns a kind of message that isn't sent all the time.
MessageKind rare_kind(Chain& chain) {
    std::vector kinds{MessageKind::request_vote, MessageKind::request_vote_reply};
    if (chain.may_write("install_snapshot")) kinds.push_back(MessageKind::install_snapshot);
    if (chain.may_write("timeout_now")) kinds.push_back(MessageKind::timeout_now);
    return kinds[chain.script.draw().index_below(kinds.size())];
}

// Returns `any` if the Raft's kinds are hidden.
MessageKind kind_of_message(Chain& chain) {
    if (!chain.may_write("kind of message")) return MessageKind::any;
    if (chain.happens(60)) return rare_kind(chain);
    return chain.script.draw().any_of(
        {MessageKind::append_entries, MessageKind::append_entries_reply});
}

void hold_all(Chain& chain) {
    make_freeze(chain.script.hold(MessageKind::any, links_of_one(chain)), chain);
}

void hold_kind(Chain& chain) {
    const MessageKind kind = kind_of_message(chain);
    make_freeze(chain.script.hold(kind, links_of_one(chain)), chain);
}

void hold_first(Chain& chain) {
    make_freeze(chain.script.hold(kind_of_message(chain), all_links(chain)).nth(1), chain);
}

void hold_share(Chain& chain) {
    const int share = chain.script.draw().any_of({5, 20});
    make_freeze(chain.script.hold(MessageKind::any, all_links(chain)).percent(share), chain);
}

void hold_rare(Chain& chain) {
    const MessageKind kind = rare_kind(chain);
    const int share = chain.script.draw().any_of({50, 100});
    make_freeze(chain.script.hold(kind, all_links(chain)).percent(share), chain);
}

// Duplicates a fixed number of messages on each link, and never a share of them. If two stuck
// servers answer each other without end, a share would make their messages grow exponentially.
void repeat_next(const Links& links, Duration delay, Chain& chain) {
    constexpr std::uint64_t messages_per_link = 3;
    const MessageKind kind = chain.happens(50) ? MessageKind::any : kind_of_message(chain);
    const Duration lasting = chain.time_of_freeze();
    for (std::uint64_t nth = 1; nth <= messages_per_link; ++nth)
        chain.script.disturb(MessageRule::Effect::duplicate, kind, links)
            .nth(nth)
            .by(delay)
            .lasting(lasting);
}

// The cluster goes on unhindered, and gets the messages of the next operations again much later.
void repeat_later(Chain& chain) {
    const Links links = links_of_one(chain);
    repeat_next(links, chain.time_of_freeze(), chain);
}

// The copy of a vote or a reply must arrive while it could still be counted twice.
void repeat_soon(Chain& chain) {
    const Duration delay = chain.trip / chain.script.draw().any_of({1, 20});
    repeat_next(all_links(chain), two_digits(delay), chain);
}

// The leader still hears from learners and removed servers, which it must not count.
void hold_voters(Chain& chain) {
    chain.script.hold(MessageKind::any, from_to(Pick::voters, Pick::leader))
        .lasting(chain.trips(3));
    chain.put(Pick::leader);
    chain.get(Pick::leader);
}

void drop_kind(Chain& chain) {
    const MessageKind kind = kind_of_message(chain);
    make_freeze(chain.script.drop(kind, links_of_one(chain)), chain);
}

void slow_disk(Chain& chain) {
    const Who server = chain.target(15);
    make_freeze(chain.script.inject(server, DiskSlow{chain.time_of_freeze()}), chain);
}

void slow_state_machine(Chain& chain) {
    const Who server = chain.target(30);
    make_freeze(chain.script.inject(server, ApplySlow{chain.time_of_freeze()}), chain);
}

void stop_clock(Chain& chain) {
    make_freeze(chain.script.inject(chain.target(50), ClockFreeze{}), chain);
}

void isolate(Chain& chain) {
    make_freeze(chain.script.isolate(chain.target(30)), chain);
}

void pause_server(Chain& chain) {
    make_freeze(chain.script.inject(chain.target(30), Pause{}), chain);
}

}  // namespace

void split_cluster(Chain& chain) {
    Script& script = chain.script;
    const NodeSet servers = script.servers();
    const NodeSet half = script.random_superset({}, servers, servers.size() / 2);
    const Duration lasting = chain.time_of_freeze();
    for (const NodeSet senders : {half, servers - half})
        script.hold(MessageKind::any, from_to(senders, servers - senders)).lasting(lasting);
}

// Lists all kinds of freezes, which are faults that outlast several operations. Each row says
// whether the chain's Raft and cluster allow it.
std::vector<Move> freezes_for(const Chain& chain) {
    const bool has_peers = chain.script.servers().size() > 1;
    const bool has_kinds = has_peers && chain.may_write("kind of message");
    return {{"hold all", hold_all, has_peers},
            {"hold kind", hold_kind, has_kinds},
            {"hold first", hold_first, has_peers},
            {"hold share", hold_share, has_peers},
            {"hold rare", hold_rare, has_kinds},
            {"repeat later", repeat_later, has_peers},
            {"repeat soon", repeat_soon, has_peers},
            {"hold voters", hold_voters, has_peers && chain.may_write("add")},
            {"split", split_cluster, has_peers},
            {"pause", pause_server},
            {"drop kind", drop_kind, has_peers},
            {"slow disk", slow_disk},
            {"slow state machine", slow_state_machine, chain.applies_late},
            {"stop clock", stop_clock, chain.script.may_freeze_clocks()},
            {"isolate", isolate, has_peers}};
}

}  // namespace whitewater::scenarios
