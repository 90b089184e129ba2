// Generates random conditions, operations, steps, and whole scenarios.
#include "tests/scenarios/language/generate_scenario.hpp"

#include "scenarios/language/chaos.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "sim/base/overloaded.hpp"
#include "tests/scenarios/language/generator.hpp"

namespace whitewater::scenarios::random {

Scenario Generator::scenario() {
    Scenario scenario;
    scenario.setup = setup();
    setup_ = scenario.setup;
    add_steps(scenario.steps, between(1, 40), 0);
    for (ClientOperation& write : writes_) {
        scenario.steps.emplace_back();
        scenario.steps.back().action = std::move(write);
    }
    if (maybe()) scenario.source.below = {"", comment()};
    label(scenario);
    return scenario;
}

namespace {

// A call would need a state machine.
OperationKind of_store(OperationKind kind) {
    return kind == OperationKind::call ? OperationKind::get : kind;
}

}  // namespace

std::string Generator::written(const std::string& value, const std::string& key) {
    ClientOperation write;
    write.client = any_client();
    write.kind = OperationKind::put;
    write.key = key;
    write.value = value;
    writes_.push_back(std::move(write));
    return value;
}

Condition Generator::condition() {
    const std::vector<Condition::Test> kinds = condition_kinds();
    Condition c{kinds[below(kinds.size())], {}};
    if (std::holds_alternative<HasOutcome>(c.test) && operations_.empty()) return condition();
    std::string key = "x";
    const Overloaded draw{
        [](std::string_view) {},
        [&](Selector* who) { *who = selector(); },
        [&](Syntax::OptionalNodes nodes) { *nodes.who = maybe_selector(); },
        [&](std::optional<Links>* some) {
            *some = maybe() ? std::optional(links()) : std::nullopt;
        },
        [&](NodeId* client) { *client = any_client(); },
        [](Syntax::Number number) { *number.value = below(99); },
        [&](Syntax::StoreKey named) {
            *named.text = key = text();
            written("", key);
        },
        [&](Syntax::Value value) { *value.text = written(text(), key); },
        [&](Syntax::Term term) {
            *term.number = below(9);
            if (!terms_.empty() && maybe()) *term.name = terms_[below(terms_.size())];
        },
        [&](Syntax::Terms* terms) { *terms = log_terms(); },
        [&](Syntax::Answer reply) {
            if (*reply.kind == MessageKind::reply)
                *reply.answer = static_cast<ReplyAnswer>(below(3));
        },
        [&](Syntax::Moment moment) {
            if (!times_.empty() && maybe())
                *moment.name = times_[below(times_.size())];
            else
                *moment.time = Time{duration().us};
        },
        [&](Syntax::Outcomes some) {
            const ClientOperation named = operations_[below(operations_.size())];
            *some.operation = named.name;
            *some.allowed = outcomes(named, between(1, 3));
        },
        []<class Enum>(Enum* value) { *value = any_word<Enum>(); },
    };
    for (const Syntax::Part& part : syntax_of(c.test).parts) std::visit(draw, part);
    if (auto* members = std::get_if<MembersAre>(&c.test)) members->who = voters();
    if (auto* role = std::get_if<HasRole>(&c.test); role && role->role != Role::voter)
        role->on.reset();
    return c;
}

Outcome Generator::outcome(OperationKind kind, const std::string& key) {
    switch (below(4)) {
        case 0:
            return {Outcome::Kind::refused, ""};
        case 1:
            return {Outcome::Kind::timeout, ""};
        case 2:
            if (kind == OperationKind::get) return {Outcome::Kind::none, ""};
            if (kind == OperationKind::cas) return {Outcome::Kind::failed, ""};
            return {Outcome::Kind::ok, ""};
        default:
            if (kind == OperationKind::get) return {Outcome::Kind::value, written(text(), key)};
            return {Outcome::Kind::ok, ""};
    }
}

std::vector<Outcome> Generator::outcomes(const ClientOperation& operation, std::uint64_t count) {
    std::vector<Outcome> outcomes;
    for (; count > 0; --count) outcomes.push_back(outcome(operation.kind, operation.key));
    return outcomes;
}

ClientOperation Generator::operation() {
    ClientOperation o;
    o.client = any_client();
    o.kind = of_store(any_word<OperationKind>());
    o.key = text();
    if (o.kind == OperationKind::cas) o.expected = written(text(), o.key);
    if (o.kind != OperationKind::get && o.kind != OperationKind::remove) o.value = text();
    o.via = maybe_selector();
    o.outcomes = outcomes(o, below(3));
    if (o.outcomes.empty() && maybe()) {
        o.name = "operation_" + std::to_string(operations_.size());
        operations_.push_back(o);
    }
    return o;
}

Load Generator::load() {
    Load l;
    NodeSet listed;
    for (auto count = between(1, 3); count > 0; --count) listed.insert(any_client());
    for (const NodeId id : listed) l.clients.emplace_back(id);
    if (maybe()) l.clients = {clients()};
    const Ratio puts = ratio(1'000'000);
    l.mix = {{OperationKind::put, puts},
             {of_store(any_word<OperationKind>()), Ratio{Ratio::one - puts.ppm}}};
    if (l.mix[1].kind == OperationKind::put) l.mix = {{OperationKind::put, Ratio{Ratio::one}}};
    l.keys = between(1, 9);
    l.every = durations();
    l.via = maybe_selector();
    l.lasting = maybe_for();
    if (!l.lasting && maybe()) l.operations = between(1, 1000);
    l.is_precaution = maybe();
    return l;
}

Action Generator::await() {
    Await await{condition(), std::nullopt, duration()};
    const bool can_name = std::holds_alternative<HasLeader>(await.condition.test);
    if (can_name && maybe()) await.name = new_name();
    return await;
}

Action Generator::let() {
    if (below(4) == 0) {
        times_.push_back(times_.empty() ? "before" : "time_" + std::to_string(times_.size()));
        return Let{times_.back(), Now{}};
    }
    Selector nodes = selector();  // must not use the new name
    if (below(4) == 0) {
        terms_.push_back(terms_.empty() ? "after" : "term_" + std::to_string(terms_.size()));
        return Let{terms_.back(), TermOf{std::move(nodes)}};
    }
    return Let{new_name(), std::move(nodes)};
}

At Generator::at() {
    At at{Time{duration().us}, ""};
    if (!times_.empty() && maybe()) at.base = times_[below(times_.size())];
    return at;
}

Action Generator::any_action() {
    switch (below(19)) {
        case 0:
            return Wait{duration()};
        case 1:
            return at();
        case 2:
            return await();
        case 3:
            return let();
        case 4: {
            Expect expect{condition()};
            if (maybe()) expect.condition.just_with = any_word<Feature>();
            return expect;
        }
        case 5:
            return Watch{any_word<Watch::Demand>(), condition(), maybe_for()};
        case 6:
            return administration();
        case 7:
            return operation();
        case 8:
            return load();
        case 9:
            return StopLoad{};
        case 10:
            return chaos();
        case 11:
            return Elect{selector(), maybe_for()};
        default: {
            FaultStep step = fault();
            step.is_precaution = maybe();
            if (maybe()) step.just_with = any_word<Feature>();
            return step;
        }
    }
}

void Generator::add_steps(std::vector<Step>& steps, std::uint64_t count, std::uint32_t depth) {
    for (; count > 0; --count) {
        const bool is_repeat = depth < 3 && below(10) == 0;
        Step step;
        step.action = is_repeat ? Action(Repeat{between(1, 9)}) : any_action();
        step.depth = depth;
        step.is_quality = can_be_quality(step.action) && maybe();
        step.layout = layout();
        steps.push_back(std::move(step));
        if (is_repeat) add_steps(steps, between(1, 4), depth + 1);
    }
}

}  // namespace whitewater::scenarios::random

namespace whitewater::scenarios {

rc::Gen<Scenario> any_scenario() {
    return rc::gen::exec([] { return random::Generator().scenario(); });
}

}  // namespace whitewater::scenarios
