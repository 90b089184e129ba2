// Executes each kind of step.
#include <fmt/format.h>

#include <algorithm>

#include "raft/invariants/judge/table.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/run/conditions/what_it_saw.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "scenarios/run/steps/step_runner.hpp"
#include "sim/chaos/draw.hpp"

namespace whitewater::scenarios {

void StepRunner::execute(const Step& step) {
    last_step_ = &step;
    const auto position = static_cast<std::size_t>(&step - scenario_.steps.data());
    begun_count_ = std::max(begun_count_, position + 1);
    std::visit([this, &step](const auto& action) { execute(action, step); }, step.action);
}

void StepRunner::execute(const Wait& wait, const Step& step) {
    cursor_ = {Until{}, &step, cluster_.world().now() + wait.lasting};
}

void StepRunner::execute(const At& at, const Step& step) {
    const Time now = cluster_.world().now();
    if (named_.time_of(at) < now)
        failures_.fail(
            Verdict::expectation, step, "at",
            fmt::format("'{}' is in the past: the time is already {}", step.text, to_text(now)));
}

void StepRunner::execute(const Await& await, const Step& step) {
    cursor_ = {Awaiting{&await, key_of(step)}, &step, cluster_.world().now() + await.within};
}

void StepRunner::execute(const Elect& elect, const Step& step) {
    const auto who = selection_.choose(elect.who, key_of(step));
    if (!who) return failures_.fail(step, who.error());
    if (who->size() != 1)
        return failures_.fail(
            step,
            {elect.who.at, fmt::format("only one node can be elected, but '{}' names {} at {}",
                                       step.text, list_of(*who), to_text(cluster_.world().now()))});
    const Duration within = elect.within.value_or(campaign_bound(scenario_.setup));
    auto campaign = std::make_unique<Campaign>(cluster_, scenario_.setup, who->lowest(), within);
    cursor_ = {Electing{std::move(campaign)}, &step};
}

// The key of random choices is the name, not the line, so moving the line doesn't change them.
void StepRunner::execute(const Let& let, const Step& step) {
    if (std::holds_alternative<Now>(let.value)) {
        named_.times[let.name] = cluster_.world().now();
        return messages_.remember(let.name);
    }
    const auto* term = std::get_if<TermOf>(&let.value);
    const Selector& who = term != nullptr ? term->who : std::get<Selector>(let.value);
    const Key key = Key(seed()).with("let").with(let.name);
    const auto nodes = selection_.choose(who, key);
    if (!nodes) return failures_.fail(step, nodes.error());
    if (term == nullptr) return selection_.bind(let.name, *nodes);
    const NodeId first = nodes->lowest();
    for (const NodeId id : *nodes)
        if (cluster_.view(id).term != cluster_.view(first).term)
            return failures_.fail(
                step, {who.at, fmt::format("{} is in term {}, but {} is in term {}; name one node",
                                           name_of(first), cluster_.view(first).term, name_of(id),
                                           cluster_.view(id).term)});
    named_.terms[let.name] = cluster_.view(first).term.value;
}

void StepRunner::execute(const Expect& expect, const Step& step) {
    if (conditions().holds(expect.condition, key_of(step)))
        return inputs_.note(step, missing_input(conditions(), expect.condition,
                                                Watch::Demand::always, key_of(step)));
    failures_.miss(Verdict::expectation, step, "expect",
                   why_unmet(step, key_of(step), "failed", cluster_.world().now()));
}

void StepRunner::execute(const Watch& watch, const Step& step) {
    const Time now = cluster_.world().now();
    const Time until = watch.lasting.has_value() ? now + *watch.lasting : Time::never();
    // Without `for`, the one of an earlier round is still active.
    if (!watch.lasting.has_value())
        std::erase_if(watches_, [&step](const ActiveWatch& old) { return old.step == &step; });
    watches_.push_back({&watch, &step, key_of(step), until});
    checked_changes_ = ~std::uint64_t{0};  // check it at once
    cluster_.monitor().on_brief_leader([this] { check_watches(); });
    if (watch.lasting.has_value()) cursor_ = {Until{}, &step, until};
}

namespace {

bool names_only_running(const SelectorItem& item) {
    if (item.pick == Pick::some_of) {
        const std::vector<SelectorItem>& among = item.argument.front().items;
        return std::ranges::all_of(among, names_only_running);
    }
    return item.pick == Pick::leader || item.pick == Pick::leader_among ||
           item.pick == Pick::followers || item.pick == Pick::follower ||
           item.pick == Pick::follower_of;
}

// Returns a hint for a fault that has failed, or "". After `crash leader`, people write `restart
// leader`. But by then, that word names nobody, or the successor.
std::string hint_for(const FaultStep& fault) {
    const auto* on = std::get_if<OnMachines>(&fault.fault);
    if (on == nullptr || !std::holds_alternative<Restart>(on->fault)) return "";
    const auto item = std::ranges::find_if(on->who.items, names_only_running);
    if (item == on->who.items.end()) return "";
    const std::string words = print_selector({{*item}, {}, {}});
    const bool is_leader = item->pick == Pick::leader || item->pick == Pick::leader_among;
    return fmt::format(
        "; '{0}' matches only running servers, so write {1}'let old = {0}' before the crash, and "
        "then 'restart old'",
        words, is_leader ? fmt::format("'await {} as old within 5s' or ", words) : "");
}

// `c1 put x 1 -> ok` precedes `snapshot n2`, but many libraries tell the follower n2 of that commit
// only with the next heartbeat.
bool is_behind_first_entry(NodeSet nodes, const kv::Cluster& cluster) {
    const NodeSet have_applied =
        cluster.up().where([&](NodeId id) { return cluster.view(id).applied != raft::Index{}; });
    return !have_applied.is_empty() && !((nodes & cluster.up()) - have_applied).is_empty();
}

}  // namespace

void StepRunner::execute(const FaultStep& fault, const Step& step) {
    const Key key = key_of(step);
    const auto nodes = selection_.choose(selectors_of(fault), key);
    if (!nodes) {
        if (injector_.may_be_idle(fault)) return;
        failures_.fail(step, nodes.error());
        failures_.amend().sentence += hint_for(fault);
        return;
    }
    active_faults_.note(step);
    const std::optional<Unmatched> problem = injector_.perform(fault, *nodes, step, key);
    const auto* on = std::get_if<OnMachines>(&fault.fault);
    if (on != nullptr && on->fault == MachineFault(Crash{CrashStyle::stopped}))
        cursor_ = {Stopping{nodes->front()}, &step,
                   cluster_.world().now() + recovery_bound(scenario_.setup)};
    if (!problem.has_value()) return;
    failures_.fail(Verdict::expectation, step, "selector", problem->sentence + hint_for(fault));
    if (problem->at.line == step.at.line) failures_.amend().where = problem->at;
}

void StepRunner::execute(const Administration& request, const Step& step) {
    std::vector<const Selector*> selectors{&request.who};
    if (request.learners) selectors.push_back(&*request.learners);
    const auto chosen = selection_.choose(selectors, key_of(step));
    if (!chosen) return failures_.fail(step, chosen.error());
    const NodeSet who = chosen->front();
    if (request.restarts_servers()) return begin_restart(request, who, step);
    if (request.kind == Administration::Kind::force_cluster) return force_cluster(who, step);
    const Time now = cluster_.world().now();
    if (request.kind == Administration::Kind::transfer && who.size() > 1)
        return failures_.fail(
            step, {request.who.at, fmt::format("only one node can lead, but '{}' names {} at {}",
                                               step.text, list_of(who), to_text(now))});
    const NodeSet learners = request.learners ? chosen->back() : NodeSet();
    if (!(who & learners).is_empty())
        return failures_.fail(
            step, {request.who.at, fmt::format("'{}' names {} both as voter and as learner at {}",
                                               step.text, list_of(who & learners), to_text(now))});
    if (request.kind < Administration::Kind::snapshot)
        return administrator_.submit({request.kind, who, request.lasting, &step, learners});
    if (request.operation.empty() && !scenario_.setup.is_lenient &&
        is_behind_first_entry(who, cluster_))
        cursor_ = {Lagging{who}, &step, now + scenario_.setup.raft.election.max};
    else
        operate(who, step);
}

bool StepRunner::has_caught_up(const Lagging& lagging) {
    if (is_behind_first_entry(lagging.nodes, cluster_) && cluster_.world().now() < cursor_.deadline)
        return false;
    operate(lagging.nodes, *cursor_.step);
    return !failure().has_value();
}

void StepRunner::operate(NodeSet nodes, const Step& step) {
    const auto& request = std::get<Administration>(step.action);
    const std::string& name = request.operation;
    for (const NodeId id : nodes)
        if (const char* obstacle = administrator_.operate(id, name, request.seed, key_of(step)))
            return failures_.fail(
                step, {request.who.at, fmt::format("{} can't {} at {}: it {}", name_of(id),
                                                   name.empty() ? "take a snapshot" : "do " + name,
                                                   to_text(cluster_.world().now()), obstacle)});
}

std::optional<NodeId> StepRunner::one_node(const std::optional<Selector>& via, const Step& step) {
    if (!via.has_value()) return nobody;
    const auto among = selection_.choose(*via, key_of(step).with("via"));
    if (among) return sim::choose_nodes(*among, 1, key_of(step).with("one")).lowest();
    failures_.fail(step, among.error());
    return std::nullopt;
}

namespace {

kv::Request request_of(const ClientOperation& operation) {
    if (operation.kind == OperationKind::call) return kv::Request::call(operation.value);
    kv::Request request = kv::Request::get(operation.key);
    request.kind = operation_kind(operation.kind);
    if (operation.kind == OperationKind::cas) request.expected = operation.expected;
    if (operation.kind != OperationKind::get && operation.kind != OperationKind::remove)
        request.argument = operation.value;
    return request;
}

}  // namespace

void StepRunner::execute(const ClientOperation& operation, const Step& step) {
    const std::optional<NodeId> via = one_node(operation.via, step);
    if (!via.has_value()) return;
    kv::Task task;
    task.op = kv::operation_id(key_of(step).with("operation"));
    last_operation_ = task.op;
    task.request = request_of(operation);
    task.via = *via;
    if (operation.outcomes.empty()) {
        ++open_operations_;
        if (!operation.name.empty()) named_.operations[operation.name] = {task.op, operation.kind};
        task.done = [this, &name = operation.name,
                     id = task.op](const kv::OperationResult& result) {
            --open_operations_;
            if (result.is_answered()) ++answered_operations_;
            const auto named = named_.operations.find(name);
            if (named != named_.operations.end() && named->second.id == id)
                named->second.result = result;
        };
    } else {
        const Time now = cluster_.world().now();
        cursor_ = {Answer{}, &step, operation.within ? now + *operation.within : Time::never()};
        // With `lenient on` or `ideally`, the steps may have gone on without the answer.
        task.done = [this, event = last_step_event_, kind = operation.kind,
                     elections = cluster_.elections(),
                     leaders = cluster_.leader_count()](const kv::OperationResult& result) {
            was_write_interrupted_ = kind != OperationKind::get &&
                                     result.ending == kv::OperationResult::Ending::timed_out &&
                                     (leaders > 1 || cluster_.elections() != elections);
            auto* answer = std::get_if<Answer>(&cursor_.goal);
            if (answer != nullptr && last_step_event_ == event) answer->result = result;
        };
    }
    cluster_.submit(client_ordinal(operation.client), std::move(task));
}

bool StepRunner::is_answered(const Answer& answer) {
    const Step& step = *cursor_.step;
    if (!answer.result.has_value()) {
        const sim::World& world = cluster_.world();
        if (world.now() < cursor_.deadline || world.next_event() <= cursor_.deadline) return false;
        failures_.note_ending(kv::OperationResult::Ending::timed_out);
        return failures_.miss(
            Verdict::liveness, step, "outcome",
            fmt::format("'{}' had no outcome yet at {}{}: {}", step.text, to_text(cursor_.deadline),
                        active_faults_.clause(), describe(cluster_)));
    }
    const auto& operation = std::get<ClientOperation>(step.action);
    const kv::OperationResult result = *answer.result;
    if (matches(operation.outcomes, operation.kind, result)) return true;
    failures_.note_ending(result.ending);
    const bool goes_on = failures_.miss(
        Verdict::expectation, step, "outcome",
        fmt::format("'{}' ended with '{}' at {}{}: {}", step.text,
                    kv::describe(operation_kind(operation.kind), result),
                    to_text(cluster_.world().now()), active_faults_.clause(), describe(cluster_)));
    if (failure() && was_write_interrupted_)
        failures_.amend().facts.add(raft::FindingFact::write_interrupted);
    return goes_on;
}

void StepRunner::execute(const Load& load, const Step& step) {
    const std::optional<NodeId> via = one_node(load.via, step);
    if (!via.has_value()) return;
    kv::WorkloadSettings settings;
    settings.key = key_of(step);
    for (const Range<NodeId>& clients : load.clients)
        for (NodeId id = clients.min; id <= clients.max; ++id.value)
            settings.clients.push_back(client_ordinal(id));
    for (const Load::Share& share : load.mix)
        settings.mix.push_back({operation_kind(share.kind), share.share});
    settings.keys = load.keys;
    settings.think_min = load.every.min;
    settings.think_max = load.every.max;
    settings.via = *via;
    settings.lasting = load.lasting;
    settings.operations = load.operations;
    settings.tag = fmt::format("{}v", loads_.empty() ? "" : std::to_string(loads_.size() + 1));
    settings.on_failure = [this, number = loads_.size()] {
        const std::optional<NodeId> leader = cluster_.leader(cluster_.servers());
        load_records_[number].failure =
            fmt::format("; when the first one failed at {}, {}{}", to_text(cluster_.world().now()),
                        leader ? name_of(*leader) + " was the leader" : "there was no leader",
                        active_faults_.clause());
    };
    load_records_.push_back({&step, load.lasting.has_value() || load.operations.has_value(), ""});
    loads_.push_back(std::make_unique<kv::Workload>(cluster_, std::move(settings)));
}

void StepRunner::execute(const StopLoad&, const Step& step) {
    if (loads_.empty())
        injector_.needless(fmt::format("'{}' had no effect at {}: no load had started", step.text,
                                       to_text(cluster_.world().now())));
    for (const auto& load : loads_) load->stop();
}

void StepRunner::execute(const Chaos&, const Step& step) {
    active_faults_.note(step);
    chaos_runs_.push_back(std::make_unique<ChaosRun>(
        step, ChaosRun::Targets{cluster_, injector_, administrator_}, seed()));
}

// The sequence counts the rounds.
void StepRunner::execute(const Repeat&, const Step&) {}

}  // namespace whitewater::scenarios
