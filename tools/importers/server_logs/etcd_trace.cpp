// Compares each step of etcd's trace with the one before it.
#include "tools/importers/server_logs/libraries.hpp"
#include "tools/importers/server_logs/names.hpp"

namespace whitewater::tools {

// Turns one step of etcd's trace for TLA+ into our events. A step shows the server's whole state,
// so this compares it with that server's previous step, and adds an event for each change of role,
// term, log, vote, or commit index. Returns false if the step lacks a field.
// REQUIRES: is_step(step), so that the step has the field "nid".
bool EtcdTrace::take(const linearizability::Datum& step, std::uint32_t group, ServerLogFile& file) {
    using EventKind = ServerEvent::Kind;
    const linearizability::Datum* state = step.find("state");
    if (state == nullptr || step.find("name") == nullptr || step.find("role") == nullptr)
        return false;
    const auto term = raft_number(state->find("term"));
    const auto commit = raft_number(state->find("commit"));
    const auto last_index = raft_number(step.find("log"));
    if (!term || !commit || !last_index || state->find("vote") == nullptr) return false;
    const std::string_view name = step.find("name")->text;
    const State now{*term, *commit, *last_index, text_of(*state->find("vote")),
                    step.find("role")->text == "StateLeader" || name == "BecomeLeader"};
    ServerEvent event;
    event.server = file.server_named(text_of(*step.find("nid")));
    event.group = group;
    event.term = {now.term};
    const auto add = [&](EventKind kind, std::uint64_t index = 0) {
        event.kind = kind;
        event.entry = {event.term, {index}};
        file.add(event);
    };
    file.logs.styles.insert("etcd's trace");
    State before = std::exchange(states_[{event.server, group}], now);
    // The server has started, so its whole state is reported again, as a change from nothing.
    if (name == "InitState") {
        before = {};
        add(EventKind::start);
    }
    // The trace gives only the last index of a log. But a leader's new entries have its own term,
    // so we know those. Once it steps down, another leader may replace them unseen. An event
    // `snapshot` makes the checks forget them.
    if (now.term != before.term || now.is_leader != before.is_leader) {
        add(now.is_leader ? EventKind::leader : EventKind::other_role);
        if (before.is_leader) add(EventKind::snapshot);
    } else if (now.is_leader && now.last_index != before.last_index) {
        if (now.last_index > before.last_index)
            add(EventKind::append, now.last_index);
        else
            add(EventKind::truncate, now.last_index + 1);
    }
    // etcd writes the ID 0 for no vote. A vote for the same server in a new term is a new vote.
    if (now.vote != "0" && (now.vote != before.vote || now.term != before.term)) {
        event.candidate = file.server_named(now.vote);
        add(EventKind::vote);
    }
    if (now.commit != before.commit) add(EventKind::commit, now.commit);
    return true;
}

}  // namespace whitewater::tools
