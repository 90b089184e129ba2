// Removes machines and restores the defaults of settings.
#include "scenarios/language/fault_selectors.hpp"
#include "scenarios/shrink/simpler.hpp"

namespace whitewater::scenarios {

namespace {

// Renames the machines after a removed one, so that no number is missing. Returns false if the
// selector named only removed machines.
bool renumber(Selector& selector, NodeId removed) {
    const auto is_same_kind = [removed](NodeId id) { return is_client(id) == is_client(removed); };
    std::erase_if(selector.items, [removed](const SelectorItem& item) {
        return item.pick == Pick::node && item.node == removed;
    });
    for (std::vector<SelectorItem>* items : {&selector.items, &selector.except})
        for (SelectorItem& item : *items)
            if (item.pick == Pick::node && is_same_kind(item.node) && removed < item.node)
                --item.node.value;
    return !selector.items.empty();
}

// Returns false if the fault has no nodes left.
bool renumber(FaultStep& fault, NodeId removed) {
    if (auto* partition = std::get_if<Partition>(&fault.fault)) {
        std::erase_if(partition->groups,
                      [removed](Selector& group) { return !renumber(group, removed); });
        return partition->groups.size() >= 2;
    }
    for (Selector* selector : selectors_of(fault))
        if (!renumber(*selector, removed)) return false;
    return true;
}

// Returns false if the step makes no sense without the machine.
bool renumber(Action& action, NodeId removed) {
    if (auto* fault = std::get_if<FaultStep>(&action)) return renumber(*fault, removed);
    if (auto* elect = std::get_if<Elect>(&action)) return renumber(elect->who, removed);
    if (auto* request = std::get_if<Administration>(&action)) {
        if (request->learners && !renumber(*request->learners, removed)) request->learners.reset();
        return renumber(request->who, removed);
    }
    if (auto* operation = std::get_if<ClientOperation>(&action)) {
        if (operation->via && !renumber(*operation->via, removed)) operation->via.reset();
        if (operation->client == removed) return false;
        if (is_client(removed) && removed < operation->client) --operation->client.value;
    }
    if (auto* load = std::get_if<Load>(&action); load != nullptr && is_client(removed)) {
        for (Range<NodeId>& clients : load->clients) {
            if (removed < clients.min) --clients.min.value;
            if (removed <= clients.max) --clients.max.value;
        }
        std::erase_if(load->clients,
                      [](const Range<NodeId>& clients) { return clients.max < clients.min; });
        return !load->clients.empty();
    }
    return true;
}

std::uint32_t& count_with(NodeId machine, Setup& setup) {
    if (is_client(machine)) return setup.clients;
    if (machine.value <= setup.nodes) return setup.nodes;
    return machine.value <= setup.nodes + setup.learners ? setup.learners : setup.spares;
}

Draft without_machine(const Draft& draft, NodeId removed) {
    Draft smaller = draft;
    --count_with(removed, smaller.setup);
    std::uint32_t& with_own_election = smaller.setup.raft.own_election_of;
    if (removed < node(with_own_election)) --with_own_election;
    for (std::size_t i = smaller.steps.size(); i-- > 0;)
        if (!renumber(smaller.steps[i].action, removed)) smaller = without_steps(smaller, i, i + 1);
    return smaller;
}

}  // namespace

std::vector<Draft> with_fewer_machines(const Draft& draft) {
    std::vector<Draft> drafts;
    const std::uint32_t nodes = draft.setup.nodes;
    for (std::uint32_t last = draft.setup.machines(); last > nodes; --last)
        drafts.push_back(without_machine(draft, node(last)));
    for (std::uint32_t last = nodes; nodes > 1 && last >= 1; --last) {
        const Draft smaller = without_machine(draft, node(last));
        if (nodes % 2 == 0) drafts.push_back(smaller);
        for (std::uint32_t other = last - 1; nodes % 2 == 1 && other >= 1; --other)
            drafts.push_back(without_machine(smaller, node(other)));
    }
    // One client is the default.
    for (std::uint32_t last = draft.setup.clients; draft.setup.clients > 1 && last >= 1; --last)
        drafts.push_back(without_machine(draft, client(last)));
    return drafts;
}

std::vector<Draft> with_fewer_options(const Draft& draft) {
    std::vector<Draft> drafts;
    if (draft.setup.options.size() > 1) drafts.emplace_back(draft).setup.options.clear();
    for (const auto& each : draft.setup.options)
        drafts.emplace_back(draft).setup.options.erase(each.first);
    return drafts;
}

std::vector<Draft> with_default_settings(const Draft& draft) {
    std::vector<Draft> drafts;
    const SettingRows& defaults = setting_rows();
    for (std::size_t i = 0; i < defaults.size(); ++i) {
        if (defaults[i].uses.shrinker == SettingRow::Shrinker::keeps_it) continue;
        Setup setup = draft.setup;
        copy_value(defaults[i], setting_rows(setup)[i]);
        if (setup != draft.setup) drafts.emplace_back(draft).setup = setup;
    }
    for (Draft& each : with_fewer_options(draft)) drafts.push_back(std::move(each));
    if (draft.setup.seed != Setup().seed) drafts.emplace_back(draft).setup.seed = Setup().seed;
    return drafts;
}

}  // namespace whitewater::scenarios
