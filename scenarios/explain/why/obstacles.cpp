// Groups hindered messages and machines by their faults, and puts each group into words.
#include "scenarios/explain/why/obstacles.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "raft/interface/consensus.hpp"
#include "scenarios/explain/events/vocabulary.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::explain {

namespace {

// Returns "5 append_entries messages from n1 to n2 and n3".
// REQUIRES: `sends` isn't empty.
std::string words_for_messages(const sim::Trace& trace, const std::set<Seq>& sends) {
    NodeSet senders;
    NodeSet receivers;
    std::set<std::uint8_t> labels;
    for (const Seq seq : sends) {
        const Record& sent = trace.records[seq - 1];
        senders.insert(sent.node);
        receivers.insert(sent.peer);
        labels.insert(sent.label);
    }
    std::string noun = kv::plural("message", sends.size());
    const raft::MessageKind kind{*labels.begin()};
    if (labels.size() == 1 && kind < raft::MessageKind::other)
        noun = fmt::format("{} {}", name_of(kind), noun);
    if (senders.size() > 1 && receivers.size() > 1)
        return fmt::format("{} {} between {}", sends.size(), noun, list_of(senders | receivers));
    return fmt::format("{} {} from {} to {}", sends.size(), noun, list_of(senders),
                       list_of(receivers));
}

}  // namespace

// Finds out what lost or delayed each wanted message that was sent within the span, and groups the
// messages by that cause. If a message was lost because its receiver was down, the receiver's crash
// is the obstacle.
void Obstacles::add_messages(EventSpan span, const EventTest& is_wanted) {
    NodeSet unreachable;
    for (Seq seq = span.first; seq <= span.last; ++seq) {
        const Record& sent = trace_.records[seq - 1];
        if (sent.kind != sim::Kind::send || !is_wanted(sent)) continue;
        const std::optional<Hindrance> hindrance = faults_.hindrance_of(sent);
        // A fault that began after the span can't explain why the message was missing within it.
        if (!hindrance || hindrance->fault > span.last) continue;
        if (hindrance->fate == Hindrance::Fate::receiver_was_down) {
            unreachable.insert(sent.peer);
            continue;
        }
        const auto is_same = [&hindrance](const Obstacle& obstacle) {
            return !obstacle.messages.empty() && obstacle.hindrance == *hindrance;
        };
        const auto same = std::ranges::find_if(obstacles_, is_same);
        // A loss without a fault, as by chance, is shown at the first message that it hit.
        const Seq shown_at = hindrance->fault == 0 ? seq : hindrance->fault;
        if (same != obstacles_.end())
            same->messages.insert(seq);
        else
            obstacles_.push_back({shown_at, *hindrance, {seq}});
    }
    for (const NodeId server : unreachable) add_server(server, span);
}

// Adds what kept the server from working within the span: each crash since its last start before
// the span, and the faults of its machine, such as a pause. Leaves out the faults that `elect` has
// made.
void Obstacles::add_server(NodeId server, EventSpan span) {
    std::vector<Seq> crashes;
    for (Seq seq = 1; seq <= span.last; ++seq) {
        const Record& record = trace_.records[seq - 1];
        if (record.node != server) continue;
        if (record.kind == sim::Kind::crash) crashes.push_back(seq);
        if (record.kind == sim::Kind::boot && seq < span.first) crashes.clear();
    }
    for (const Seq crash : crashes) {
        const Seq fault = faults_.fault_behind(trace_.records[crash - 1]);
        // `crash all` crashes each server at the fault's own instant. Filing these crashes under
        // the fault gives them one line. A later crash keeps its own event.
        const bool is_at_once =
            fault != 0 && trace_.records[crash - 1].time == trace_.records[fault - 1].time;
        add_machine(server, is_at_once ? fault : crash);
    }
    for (const Seq fault : faults_.faults_of_machine(server, span))
        if (!faults_.is_part_of_elect(fault)) add_machine(server, fault);
}

void Obstacles::add_machine(NodeId server, Seq event) {
    const auto is_same = [event](const Obstacle& obstacle) { return obstacle.event == event; };
    const auto same = std::ranges::find_if(obstacles_, is_same);
    if (same != obstacles_.end())
        same->machines.insert(server);
    else
        obstacles_.push_back({.event = event, .machines = NodeSet::of(server)});
}

Seq Obstacles::fault_of(const Obstacle& obstacle) const {
    if (!obstacle.messages.empty()) return obstacle.hindrance.fault;
    const Record& event = trace_.records[obstacle.event - 1];
    return event.kind == sim::Kind::crash ? faults_.fault_behind(event) : event.seq;
}

// Puts each obstacle into one sentence, in the order in which they were added. One step, such as
// chaos, may make many faults of a kind. Only the first of those gets a sentence, which says how
// many there were.
std::vector<Reason> Obstacles::reasons() const {
    std::vector<Reason> reasons;
    std::vector<std::set<Seq>> alike_faults;  // of each reason
    for (const Obstacle& obstacle : obstacles_) {
        const Seq fault = fault_of(obstacle);
        // One fault can be two obstacles, as when it drops some messages and delays others. Each of
        // these keeps its own sentence.
        const auto is_alike = [&](const std::set<Seq>& group) {
            return !group.contains(fault) && faults_.are_alike(*group.begin(), fault);
        };
        const auto group = std::ranges::find_if(alike_faults, is_alike);
        if (group != alike_faults.end()) {
            group->insert(fault);
            continue;
        }
        alike_faults.push_back({fault});
        reasons.push_back({obstacle.event, obstacle.messages.empty()
                                               ? sentence_on_machines(obstacle)
                                               : sentence_on_messages(obstacle)});
    }
    for (std::size_t i = 0; i < reasons.size(); ++i) {
        const std::size_t count = alike_faults[i].size();
        // The user wrote only `elect`, and not the faults that it makes, so their number is left
        // out.
        if (count > 1 && !faults_.is_part_of_elect(*alike_faults[i].begin()))
            reasons[i].sentence += fmt::format("; it is one of {} such faults in the way", count);
    }
    return reasons;
}

std::string Obstacles::sentence_on_machines(const Obstacle& obstacle) const {
    const std::string machines = list_of(obstacle.machines);
    const Seq fault = fault_of(obstacle);
    if (fault == 0) return fmt::format("{} goes down", machines);
    const std::string name = faults_.name_with_line(fault);
    const std::string_view verb = sim::row_of(trace_.records[fault - 1]).verb;
    if (verb == "pause") return fmt::format("{} pauses {}", name, machines);
    if (verb == "apply") return fmt::format("{} slows the state machine of {}", name, machines);
    if (verb == "disk" || verb == "clock")
        return fmt::format("{} hits the {} of {}", name, verb, machines);
    return fmt::format("{} takes {} down", name, machines);
}

std::string Obstacles::sentence_on_messages(const Obstacle& obstacle) const {
    const auto [fate, fault] = obstacle.hindrance;
    const std::string messages = words_for_messages(trace_, obstacle.messages);
    if (fault == 0) return "the network loses " + messages;
    const char* const verb = fate == Hindrance::Fate::delayed ? "delays" : "drops";
    return fmt::format("{} {} {}", faults_.name_with_line(fault), verb, messages);
}

}  // namespace whitewater::explain
