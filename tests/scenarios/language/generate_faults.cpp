// Generates random faults and chaos.
#include "scenarios/language/chaos.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "tests/scenarios/language/generator.hpp"

namespace whitewater::scenarios::random {

MessageRule Generator::message_rule() {
    MessageRule rule{any_word<MessageRule::Effect>()};
    if (maybe()) rule.nth = between(1, 9);
    rule.share = ratio(1'000'000);
    if (rule.effect == MessageRule::Effect::delay) rule.by = duration();
    return rule;
}

Crash Generator::crash() {
    Crash c;
    if (maybe()) c.style = any_word<CrashStyle>();
    if (maybe())
        c.at = CrashAt{any_word<CrashAt::Moment>(), any_word<CrashAt::IoAction>(), between(1, 99)};
    return c;
}

MachineFault Generator::machine_fault() {
    switch (below(14)) {
        case 0:
            return crash();
        case 1:
            return Restart{};
        case 2:
            return Pause{};
        case 3:
            return Resume{};
        case 4:
            return Wipe{};
        case 5:
            return DiskFails{any_word<DiskFails::Operation>(),
                             maybe() ? DiskFails::Extent::once : DiskFails::Extent::every_time};
        case 6:
            return DiskFull{};
        case 7:
            return DiskSlow{duration()};
        case 8:
            return DiskRots{any_word<DiskRots::Area>()};
        case 9:
            return DiskMends{};
        case 10:
            return ClockStep{signed_duration()};
        case 11:
            return ClockDrift{drift()};
        case 12:
            return ClockFreeze{};
        default:
            return ClockMends{};
    }
}

OnLinks Generator::on_links() {
    switch (below(3)) {
        case 0:
            return {links(), Cut{}, any_word<Direction>()};
        case 1:
            return {links(), Slow{duration()}, any_word<Direction>()};
        default:
            return {links(), message_rule(), Direction::one_way, any_word<MessageKind>()};
    }
}

Partition Generator::partition() {
    Partition p;
    for (auto count = between(2, 4); count > 0; --count) {
        p.groups.push_back(selector(Naming::nodes_and_clients));
    }
    return p;
}

FaultStep Generator::fault() {
    FaultStep step = endless_fault();
    if (may_have_duration(step)) step.lasting = maybe_for();
    return step;
}

FaultStep Generator::endless_fault() {
    switch (below(8)) {
        case 0:
            return {partition()};
        case 1:
            return {Isolate{selector(Naming::nodes_and_clients), maybe_selector()}};
        case 2:
            return {Bridge{selector()}};
        case 3:
            return {Heal{maybe_selector()}};
        case 4:
            if (maybe()) return {Release{}};
            return {Release{any_word<MessageKind>(), links()}};
        case 5:
            return {on_links()};
        default:
            return {OnMachines{selector(), machine_fault()}};
    }
}

// No node may follow `learners` in a list of members.
Selector Generator::voters() {
    Selector who = selector();
    for (std::size_t i = 0; i + 1 < who.items.size(); ++i)
        if (who.items[i].pick == Pick::learners) who.items[i].pick = Pick::voters;
    return who;
}

Administration Generator::administration() {
    Administration request{static_cast<Administration::Kind>(below(7)), selector()};
    if (request.kind == Administration::Kind::members) request.who = voters();
    if (request.kind != Administration::Kind::snapshot && maybe()) request.lasting = seconds(2);
    return request;
}

Victims Generator::victims() {
    if (maybe()) return selector();
    return few(5);
}

// A fault that a chaos clause can have, with amounts that are ranges.
MachineFault Generator::drawn_machine_fault() {
    switch (below(10)) {
        case 0:
            if (maybe()) return Crash{};
            return Crash{any_word<CrashStyle>()};
        case 1:
            return Pause{};
        case 2:
            return Wipe{};
        case 3: {
            const Ratio first = drift();
            return ClockDrift{ordered(first, drift())};
        }
        case 4: {
            const Duration first = signed_duration();
            return ClockStep{ordered(first, signed_duration())};
        }
        case 5:
            return ClockFreeze{};
        case 6:
            return DiskFails{any_word<DiskFails::Operation>()};
        case 7:
            return DiskFull{};
        case 8:
            return DiskSlow{durations()};
        default:
            return DiskRots{any_word<DiskRots::Area>()};
    }
}

ChaosOnLinks Generator::chaos_on_links() {
    if (maybe()) return {few(9), Cut{}};
    if (maybe()) return {few(9), Slow{durations()}};
    ChaosOnLinks chaos;
    MessageRule rule{any_word<MessageRule::Effect>()};
    chaos.message_kind = any_word<MessageKind>();
    if (maybe()) chaos.links = links();
    const Ratio first = ratio(1'000'000);
    rule.share = ordered(first, ratio(1'000'000));
    if (rule.effect == MessageRule::Effect::delay) rule.by = durations();
    chaos.fault = rule;
    return chaos;
}

ChaosPartition Generator::chaos_partition() {
    using enum PartitionShape;
    const PartitionShape shapes[] = {any, split, isolate, bridge};
    const PartitionShape shape = shapes[below(4)];
    if (shape == any) return {shape, std::nullopt};
    return {shape, selector()};
}

ChaosAction Generator::chaos_action() {
    switch (below(6)) {
        case 0:
            return chaos_partition();
        case 1:
            return chaos_on_links();
        case 2:
            if (maybe()) return ChaosRequest{ChaosRequest::Kind::snapshot, victims()};
            return ChaosRequest{static_cast<ChaosRequest::Kind>(below(3))};
        default:
            return ChaosOnMachines{victims(), drawn_machine_fault()};
    }
}

Chaos Generator::chaos() {
    Chaos c;
    c.lasting = duration();
    if (maybe()) {
        c.profile = profile_names()[below(3)];
        return c;
    }
    for (auto count = between(1, 4); count > 0; --count) {
        ChaosClause clause;
        clause.action = chaos_action();
        clause.every = durations();
        clause.every.min = std::max(clause.every.min, microseconds(1));
        clause.every.max = std::max(clause.every.max, clause.every.min);
        if (maybe()) clause.lasting = durations();
        clause.is_precaution = maybe();
        clause.layout = layout();
        c.clauses.push_back(std::move(clause));
    }
    return c;
}

}  // namespace whitewater::scenarios::random
