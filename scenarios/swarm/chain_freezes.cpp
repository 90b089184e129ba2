// The freezes of a chain. Each keeps a part of the cluster in the past, and most let the rest go
// on.
#include "scenarios/swarm/chain.hpp"

namespace whitewater::scenarios {

namespace {

void add_freeze(const std::string& fault, Chain& chain) {
    chain.script.add("{} for {}", fault, chain.time_of_freeze());
}

// Returns the links from one server, or to it.
std::string links_of_one(Chain& chain) {
    const std::string server = chain.target(30);
    if (chain.happens(50)) return fmt::format("from {} to {}", server, chain.all_servers());
    return fmt::format("from {} to {}", chain.all_servers(), server);
}

std::string all_links(const Chain& chain) {
    return fmt::format("from {0} to {0}", chain.all_servers());
}

// Returns a kind of message that isn't sent all the time.
std::string_view rare_kind(Chain& chain) {
    std::vector<std::string_view> kinds{"request_vote", "request_vote_reply"};
    for (const std::string_view kind : {"install_snapshot", "timeout_now"})
        if (chain.may_write(kind)) kinds.push_back(kind);
    return kinds[chain.script.draw().index_below(kinds.size())];
}

// Returns "any" if the Raft's kinds are hidden.
std::string_view kind_of_message(Chain& chain) {
    if (!chain.may_write("kind of message")) return "any";
    if (chain.happens(60)) return rare_kind(chain);
    return chain.script.draw().any_of({"append_entries", "append_entries_reply"});
}

void hold_all(Chain& chain) {
    add_freeze("hold any " + links_of_one(chain), chain);
}

void hold_kind(Chain& chain) {
    const std::string_view kind = kind_of_message(chain);
    add_freeze(fmt::format("hold {} {}", kind, links_of_one(chain)), chain);
}

void hold_first(Chain& chain) {
    add_freeze(fmt::format("hold {} #1 {}", kind_of_message(chain), all_links(chain)), chain);
}

void hold_share(Chain& chain) {
    const int percent = chain.script.draw().any_of({5, 20});
    add_freeze(fmt::format("hold any {} {}%", all_links(chain), percent), chain);
}

void hold_rare(Chain& chain) {
    const std::string_view kind = rare_kind(chain);
    const int percent = chain.script.draw().any_of({50, 100});
    add_freeze(fmt::format("hold {} {} {}%", kind, all_links(chain), percent), chain);
}

// Duplicates a fixed number of messages on each link, and never a share of them. If two stuck
// servers answer each other without end, a share would make their messages grow exponentially.
void repeat_next(const std::string& links, const std::string& delay, Chain& chain) {
    constexpr int messages_per_link = 3;
    const std::string_view kind = chain.happens(50) ? "any" : kind_of_message(chain);
    const std::string lasting = chain.time_of_freeze();
    for (int nth = 1; nth <= messages_per_link; ++nth)
        chain.script.add("duplicate {} #{} {} by {} for {}", kind, nth, links, delay, lasting);
}

// The cluster goes on unhindered, and gets the messages of the next operations again much later.
void repeat_later(Chain& chain) {
    const std::string links = links_of_one(chain);
    repeat_next(links, chain.time_of_freeze(), chain);
}

// The copy of a vote or a reply must arrive while it could still be counted twice.
void repeat_soon(Chain& chain) {
    const Duration delay = chain.trip / chain.script.draw().any_of({1, 20});
    repeat_next(all_links(chain), to_text(two_digits(delay)), chain);
}

// The leader still hears from learners and removed servers, which it must not count.
void hold_voters(Chain& chain) {
    chain.script.add("hold any from voters to leader for {}", chain.trips(3));
    chain.put("leader");
    chain.get("leader");
}

void drop_kind(Chain& chain) {
    const std::string_view kind = kind_of_message(chain);
    add_freeze(fmt::format("drop {} {}", kind, links_of_one(chain)), chain);
}

void slow_disk(Chain& chain) {
    const std::string server = chain.target(15);
    add_freeze(fmt::format("disk {} slow by {}", server, chain.time_of_freeze()), chain);
}

void slow_state_machine(Chain& chain) {
    const std::string server = chain.target(30);
    add_freeze(fmt::format("apply {} slow by {}", server, chain.time_of_freeze()), chain);
}

void stop_clock(Chain& chain) {
    add_freeze(fmt::format("clock {} freezes", chain.target(50)), chain);
}

void isolate(Chain& chain) {
    add_freeze("isolate " + chain.target(30), chain);
}

void pause_server(Chain& chain) {
    add_freeze("pause " + chain.target(30), chain);
}

}  // namespace

void split_cluster(Chain& chain) {
    Script& script = chain.script;
    const NodeSet servers = script.servers();
    const NodeSet half = script.random_superset({}, servers, servers.size() / 2);
    const std::string lasting = chain.time_of_freeze();
    for (const NodeSet senders : {half, servers - half})
        script.add("hold any from {} to {} for {}", names_of(senders), names_of(servers - senders),
                   lasting);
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
