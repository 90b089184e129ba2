// Puts the world's list of faults into words.
#include "scenarios/run/faults/in_force.hpp"

#include <fmt/format.h>

#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/language/print/print.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t max_listed = 6;

// A step that is in force. It may have several faults, such as one for each round of `repeat`.
struct ListedFault {
    const Step* step = nullptr;
    Time since;
    bool had_traffic = false;  // messages were in flight when it began
    NodeSet nodes{};           // the nodes that it still keeps down or isolated
    bool selects_messages = false;
    bool is_delay = false;
};

void add(ListedFault& listed, const sim::Fault& fault, NodeSet up) {
    const auto* on = std::get_if<sim::OnMachines>(&fault);
    if (on != nullptr && std::holds_alternative<Crash>(on->fault))
        listed.nodes = listed.nodes | (on->nodes - up);
    const auto* links = std::get_if<sim::OnLinks>(&fault);
    if (links == nullptr) return;
    const auto* isolate = std::get_if<Isolate>(&std::get<FaultStep>(listed.step->action).fault);
    if (isolate != nullptr && !isolate->from) listed.nodes = listed.nodes | links->from;
    const auto* rule = std::get_if<MessageRule>(&links->fault);
    listed.selects_messages = rule != nullptr;
    listed.is_delay = rule != nullptr && rule->effect == MessageRule::Effect::delay;
}

// Returns "'isolate n1' (line 12, since 1.204s)".
std::string listed_words(const ListedFault& listed) {
    std::string text = listed.step->text;
    if (!listed.nodes.is_empty())
        text =
            fmt::format("{} {}", phrase_of(listed.step->action).statement, names_of(listed.nodes));
    return fmt::format("'{}' (line {}, since {}{}{})", text, listed.step->at.line,
                       to_text(listed.since),
                       listed.selects_messages && listed.had_traffic
                           ? "; it spares messages that were already sent"
                           : "",
                       listed.is_delay ? "; later messages on these links wait, too" : "");
}

}  // namespace

void FaultsInForce::note(const Step& step) {
    const sim::World& world = cluster_.world();
    steps_[world.current_cause()] = {&step, world.now(), world.messages_in_flight() > 0};
}

// Returns a clause such as ", with 'isolate n1' (line 12, since 1.204s) in force" for the message
// of a failed step, or "" without faults. A forgotten fault often explains the failure. The steps
// come in the order of their lines, and then the faults that a chaos has drawn.
std::string FaultsInForce::clause() const {
    std::map<int, ListedFault> listed;  // by line
    // A chaos step is listed while it runs, even if none of its faults is in force just now.
    for (const auto& [event, noted] : steps_) {
        const auto* chaos = std::get_if<Chaos>(&noted.step->action);
        if (chaos != nullptr && cluster_.world().now() < noted.began + chaos->lasting)
            listed.emplace(noted.step->at.line, ListedFault{noted.step, noted.began});
    }
    std::vector<std::string> drawn;
    for (const sim::FaultInForce& active : cluster_.world().faults_in_force()) {
        const auto noted = steps_.find(active.cause);
        if (noted == steps_.end()) continue;  // such as a fault of `elect`
        const Step* step = noted->second.step;
        if (std::holds_alternative<Chaos>(step->action)) {
            drawn.push_back(
                fmt::format("'{}' (chaos, since {})", active.text, to_text(active.since)));
            continue;
        }
        // One step may have several faults in force. They share the entry of its line.
        const auto of_line =
            listed
                .emplace(step->at.line, ListedFault{step, active.since, noted->second.had_traffic})
                .first;
        add(of_line->second, active.fault, cluster_.up());
    }
    std::vector<std::string> faults;
    faults.reserve(listed.size() + drawn.size());
    for (const auto& [line, listed_fault] : listed) faults.push_back(listed_words(listed_fault));
    faults.append_range(drawn);
    if (faults.empty()) return {};
    if (faults.size() > max_listed) {
        // The count takes the last place in the list, so it also covers the fault that was there.
        const std::size_t more = faults.size() - max_listed + 1;
        faults.resize(max_listed - 1);
        faults.push_back(fmt::format("{} more faults", more));
    }
    return fmt::format(", with {} in force", kv::joined(faults));
}

}  // namespace whitewater::scenarios
