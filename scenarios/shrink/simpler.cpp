// Makes simpler variants of a draft: with rounder steps, fewer machines, and default settings.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "kv/cluster/workload.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/shrink/convincing.hpp"
#include "scenarios/shrink/draft.hpp"
#include "scenarios/swarm/step_writer.hpp"

namespace whitewater::scenarios {

namespace {

// Returns simpler durations: zero, rounder ones near `d`, or shorter ones that are as round.
std::vector<Duration> rounder(Duration d) {
    std::vector<Duration> simpler;
    if (d > Duration{}) simpler.push_back({});
    for (const std::int64_t unit : {1'000'000, 100'000, 10'000, 1'000, 100}) {
        const Duration down{d.us - d.us % unit};
        if (down == d) {
            const Duration half{d.us / 2 / unit * unit};
            if (half > Duration{}) simpler.push_back(half);
            if (d - Duration{unit} > half) simpler.push_back(d - Duration{unit});
            break;  // other shorter durations are less round
        }
        if (down > Duration{}) simpler.push_back(down);
        simpler.push_back(down + Duration{unit});
    }
    return simpler;
}

// Rounds the amounts of a fault towards zero, but not to zero.
template <class... Faults>
void round_amounts(std::variant<Faults...>& fault, std::int64_t unit) {
    const auto rounded = [unit](std::int64_t n) { return n / unit == 0 ? n : n / unit * unit; };
    const auto round_each = [&](auto& one) {
        if constexpr (requires { one.by; }) one.by = Duration{rounded(one.by.value().us)};
        if constexpr (requires { one.rate; }) one.rate = Ratio{rounded(one.rate.value().ppm)};
        if constexpr (requires { one.share; }) one.share = Ratio{rounded(one.share.value().ppm)};
    };
    std::visit(round_each, fault);
}

bool is_repair(const FaultStep& step) {
    const auto* on = std::get_if<OnMachines>(&step.fault);
    return on != nullptr && (std::holds_alternative<Restart>(on->fault) ||
                             std::holds_alternative<Resume>(on->fault));
}

// Collects variants of one step.
struct StepVariants {
    const Draft& draft;
    std::size_t step;
    std::vector<Draft> drafts{};

    // Returns the step if it is of this kind, or null.
    template <class Kind>
    const Kind* as() const {
        return std::get_if<Kind>(&draft.steps[step].action);
    }

    // Adds a copy of the draft. Returns its step, which the caller then changes.
    template <class Kind>
    Kind& add() {
        return std::get<Kind>(drafts.emplace_back(draft).steps[step].action);
    }

    // Does the same, but returns the fault of the step.
    template <class On>
    decltype(On::fault)& add_fault() {
        return std::get<On>(add<FaultStep>().fault).fault;
    }
};

template <class Item>
void erase_at(std::vector<Item>& items, std::size_t index) {
    items.erase(items.begin() + static_cast<std::ptrdiff_t>(index));
}

void simplify_fault(const FaultStep& fault, StepVariants& variants) {
    if (fault.lasting) variants.add<FaultStep>().lasting.reset();
    if (fault.is_precaution && !is_repair(fault)) variants.add<FaultStep>().is_precaution = false;

    const std::vector<const Selector*> selectors = selectors_of(fault);
    for (std::size_t s = 0; s < selectors.size(); ++s)
        if (const std::size_t count = selectors[s]->items.size(); count > 1)
            for (std::size_t i = 0; i < count; ++i)
                erase_at(selectors_of(variants.add<FaultStep>())[s]->items, i);

    if (const auto* on = std::get_if<OnMachines>(&fault.fault)) {
        if (std::holds_alternative<Wipe>(on->fault)) variants.add_fault<OnMachines>() = Crash{};
        if (const auto* crash = std::get_if<Crash>(&on->fault)) {
            if (crash->at) std::get<Crash>(variants.add_fault<OnMachines>()).at.reset();
            if (crash->style && is_power_loss(*crash->style))
                std::get<Crash>(variants.add_fault<OnMachines>()).style.reset();
        }
    }
    if (const auto* on = std::get_if<OnLinks>(&fault.fault)) {
        if (std::holds_alternative<Cut>(on->fault) && on->links.from.items.size() == 1)
            variants.add<FaultStep>().fault = Isolate{on->links.from, std::nullopt};
        const auto* rule = std::get_if<MessageRule>(&on->fault);
        if (rule != nullptr && rule->share != Range<Ratio>(Ratio::percent(100)))
            std::get<MessageRule>(variants.add_fault<OnLinks>()).share = Ratio::percent(100);
    }
    if (const auto* partition = std::get_if<Partition>(&fault.fault))
        for (const Selector& group : partition->groups)
            if (group.items.size() == 1)
                variants.add<FaultStep>().fault = Isolate{group, std::nullopt};
}

void simplify_operation(const ClientOperation& operation, StepVariants& variants) {
    if (operation.via) variants.add<ClientOperation>().via.reset();
    if (operation.kind == OperationKind::call) return;  // only its application understands it
    // A store may need a large value to fill a block, but not all of it.
    if (const std::size_t size = operation.value.size(); size > 100)
        for (const std::size_t kept : {std::size_t{4}, size / 2, size * 3 / 4})
            variants.add<ClientOperation>().value.erase(0, size - kept);
    // Some Rafts put reads into their logs, but nobody expects a `get` to make an entry.
    if (operation.kind == OperationKind::get && operation.outcomes.empty() &&
        operation.name.empty())
        make_put(variants.add<ClientOperation>(), variants.draft);
    if (operation.kind == OperationKind::put || operation.kind == OperationKind::get) return;
    auto& put = variants.add<ClientOperation>();
    put.kind = OperationKind::put;
    put.expected.clear();
    if (put.value.empty()) put.value = std::string(1, '0');
}

void simplify_load(const Load& load, StepVariants& variants) {
    if (load.is_precaution) variants.add<Load>().is_precaution = false;
    if (load.keys > 1) variants.add<Load>().keys = 1;
    // A mix usually begins with `put`, which should stay.
    for (std::size_t i = load.mix.size(); load.mix.size() > 1 && i-- > 0;) {
        std::vector<Load::Share>& mix = variants.add<Load>().mix;
        erase_at(mix, i);
        mix.front().share.ppm += load.mix[i].share.ppm;
    }
}

// Returns the selector that says whom the step is about, or null.
Selector* subject_of(Action& action) {
    if (auto* elect = std::get_if<Elect>(&action)) return &elect->who;
    if (auto* request = std::get_if<Administration>(&action)) return &request->who;
    if (auto* call = std::get_if<ClientOperation>(&action); call && call->via) return &*call->via;
    auto* fault = std::get_if<FaultStep>(&action);
    const std::vector<Selector*> of_fault = fault ? selectors_of(*fault) : std::vector<Selector*>();
    return of_fault.empty() ? nullptr : of_fault.front();
}

// `former leader` and `one of voters` mean another server once an earlier step is gone, and they
// don't tell a reader which. A name needs a further step. So this tries each server in their place.
void name_the_subject(StepVariants& variants) {
    Action action = variants.draft.steps[variants.step].action;
    Selector* const subject = subject_of(action);
    if (subject == nullptr || subject->items.size() != 1) return;
    const SelectorItem& item = subject->items.front();
    const bool is_one_of = item.pick == Pick::some_of && item.count == 1;
    if (!is_one_of && item.pick != Pick::former_leader && item.pick != Pick::name) return;
    for (const NodeId id : NodeSet::first(variants.draft.setup.machines())) {
        *subject = Who(id);
        variants.drafts.emplace_back(variants.draft).steps[variants.step].action = action;
    }
}

template <class On>
void round_fault(const On& on, StepVariants& variants) {
    for (const std::int64_t unit : {100'000, 10'000, 1'000, 100}) {
        auto rounded = on.fault;
        round_amounts(rounded, unit);
        if (!(rounded == on.fault)) variants.add_fault<On>() = rounded;
    }
}

template <class Kind>
void shorten_step(const Kind& step, StepVariants& variants) {
    const std::optional<Duration> before = step.lasting;
    for (const Duration lasting : rounder(before.value_or(Duration{})))
        if (lasting > Duration{} && lasting < before) variants.add<Kind>().lasting = lasting;
}

}  // namespace

std::vector<Draft> with_simpler_step(const Draft& draft, std::size_t step) {
    StepVariants variants{draft, step};
    name_the_subject(variants);
    if (const auto* fault = variants.as<FaultStep>()) simplify_fault(*fault, variants);
    if (const auto* call = variants.as<ClientOperation>()) simplify_operation(*call, variants);
    if (const auto* load = variants.as<Load>()) simplify_load(*load, variants);
    if (const auto* request = variants.as<Administration>(); request && request->lasting)
        variants.add<Administration>().lasting.reset();
    if (const auto* elect = variants.as<Elect>(); elect && elect->within)
        variants.add<Elect>().within.reset();
    if (const auto* chaos = variants.as<Chaos>(); chaos && chaos->clauses.size() > 1)
        for (std::size_t i = 0; i < chaos->clauses.size(); ++i)
            erase_at(variants.add<Chaos>().clauses, i);
    return std::move(variants.drafts);
}

std::vector<Draft> with_rounder_times(const Draft& draft, std::size_t step) {
    StepVariants variants{draft, step};
    const bool is_rest = step == draft.steps.size();
    for (const Duration pause : rounder(is_rest ? draft.rest : draft.steps[step].after)) {
        Draft& rounded = variants.drafts.emplace_back(draft);
        (is_rest ? rounded.rest : rounded.steps[step].after) = pause;
    }
    if (is_rest) return std::move(variants.drafts);

    // Rounds everything that has an amount.
    if (const auto* fault = variants.as<FaultStep>()) {
        for (const Duration lasting : rounder(fault->lasting.value_or(Duration{})))
            if (lasting > Duration{}) variants.add<FaultStep>().lasting = lasting;
        if (const auto* on = std::get_if<OnMachines>(&fault->fault)) round_fault(*on, variants);
        if (const auto* on = std::get_if<OnLinks>(&fault->fault)) round_fault(*on, variants);
    }
    if (const auto* chaos = variants.as<Chaos>()) shorten_step(*chaos, variants);
    if (const auto* load = variants.as<Load>()) shorten_step(*load, variants);
    if (const auto* request = variants.as<Administration>()) shorten_step(*request, variants);
    return std::move(variants.drafts);
}

std::vector<Draft> with_fewer_pauses(const Draft& draft) {
    const auto pause_in = [](Draft& variant, std::size_t step) -> Duration& {
        return step < variant.steps.size() ? variant.steps[step].after : variant.rest;
    };
    std::vector<Draft> drafts;
    for (std::size_t step = draft.steps.size(); step-- > 0;) {
        if (draft.steps[step].after == Duration{}) continue;
        Draft earlier = draft;
        const Duration pause = std::exchange(pause_in(earlier, step), {});
        drafts.push_back(earlier);
        erase_at(drafts.emplace_back(draft).steps, step);
        // The steps up to the next pause happen earlier, and the others keep their times.
        std::size_t next = step + 1;
        while (next < draft.steps.size() && draft.steps[next].after == Duration{}) ++next;
        pause_in(earlier, next) = pause_in(earlier, next) + pause;
        if (pause_in(earlier, next) > pause) drafts.push_back(std::move(earlier));
    }
    return drafts;
}

std::vector<Draft> with_plain_values(const Draft& draft) {
    std::vector<Draft> drafts;
    std::map<std::string, std::string> names;
    Draft plain = draft;
    for (Draft::TimedStep& step : plain.steps) {
        auto* operation = std::get_if<ClientOperation>(&step.action);
        if (operation == nullptr || operation->kind == OperationKind::call) continue;
        for (std::string* value : {&operation->expected, &operation->value}) {
            if (value->empty()) continue;
            const auto [name, is_new] = names.try_emplace(*value, std::to_string(names.size() + 1));
            if (*value == name->second) continue;
            *value = name->second;
            drafts.push_back(plain);
        }
    }
    std::ranges::reverse(drafts);  // the one with all values comes first
    return drafts;
}

std::vector<Draft> with_plain_keys(const Draft& draft) {
    std::map<std::string, std::string> names;
    Draft plain = draft;
    bool is_changed = false;
    for (Draft::TimedStep& step : plain.steps) {
        auto* operation = std::get_if<ClientOperation>(&step.action);
        if (operation == nullptr || operation->kind == OperationKind::call) continue;
        const auto name = names.try_emplace(operation->key, kv::key_name(names.size() + 1)).first;
        is_changed = is_changed || operation->key != name->second;
        operation->key = name->second;
    }
    if (!is_changed) return {};
    return {plain};
}

Draft with_cautious_repairs(Draft draft) {
    for (Draft::TimedStep& step : draft.steps)
        if (auto* fault = std::get_if<FaultStep>(&step.action); fault && is_repair(*fault))
            fault->is_precaution = true;
    return draft;
}

std::vector<Draft> without_caution(const Draft& draft, std::size_t step) {
    const auto* fault = std::get_if<FaultStep>(&draft.steps[step].action);
    if (fault == nullptr || !fault->is_precaution) return {};
    Draft plain = draft;
    std::get<FaultStep>(plain.steps[step].action).is_precaution = false;
    return {plain, without_steps(draft, step, step + 1)};
}

std::vector<Draft> with_leader_first(const Draft& draft) {
    if (draft.steps.empty() || draft.steps.front().after == Duration{}) return {};
    Draft readable = draft;
    readable.steps.front().after = {};
    const Await leader{{HasLeader{}, {}}, {}, seconds(5)};
    readable.steps.insert(readable.steps.begin(), Draft::TimedStep{{}, leader});
    return {readable};
}

// Removes machines and restores the defaults of settings.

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
    drafts.append_range(with_fewer_options(draft));
    if (draft.setup.seed != Setup().seed) drafts.emplace_back(draft).setup.seed = Setup().seed;
    return drafts;
}

}  // namespace whitewater::scenarios
