// Injects the faults of steps, and counts how often those of each kind had an effect.
#include "scenarios/run/faults/injector.hpp"

#include <fmt/format.h>

#include <expected>
#include <set>
#include <utility>
#include <variant>

#include "scenarios/language/parse/grammar.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "sim/chaos/draw.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::scenarios {

namespace {

using Plan = std::expected<std::vector<sim::Fault>, Unmatched>;

// Returns what is wrong if the fault makes no sense for this node now, or null.
const char* objection(const FaultStep& step, const sim::World& world, NodeId id) {
    const auto& [who, fault] = std::get<OnMachines>(step.fault);
    const bool is_deliberate = !step.is_precaution && std::ranges::all_of(who.items, is_named);
    if (std::holds_alternative<Restart>(fault) && world.is_retired(id))
        return "was lost in quorum-loss recovery";
    if (std::holds_alternative<DiskRestore>(fault) && !world.would_affect(id, fault))
        return "has no backup";
    if (std::holds_alternative<Crash>(fault) && !world.is_up(id)) return "is down already";
    if (std::holds_alternative<Restart>(fault) && world.is_up(id)) return "is not down";
    if (std::holds_alternative<Restart>(fault) && world.lost_disks().wiped.contains(id) &&
        !is_deliberate)
        return "was wiped, so only a step that names it can restart it";
    if (std::holds_alternative<Resume>(fault) && !world.is_paused(id)) return "is not paused";
    return nullptr;
}

// Returns true for a link from a node to itself, and for a delay of zero.
bool changes_nothing(const sim::OnLinks& on) {
    return (on.from | on.to).size() == 1 || on.fault == LinkFault(Slow{}) ||
           on.fault == LinkFault(MessageRule{MessageRule::Effect::delay});
}

// Says why a fault has no effect, in case it turns out to have none. Call it before the injection.
std::string reason_if_idle(const sim::Fault& fault, const sim::World& world) {
    std::string reason(sim::row_of(fault).why_idle);
    if (const auto* on = std::get_if<sim::OnMachines>(&fault)) {
        if ((on->nodes - world.lost_disks().wiped).is_empty())
            return fmt::format("{} had been wiped", list_of(on->nodes));
        if (is_damage(on->fault))
            if (std::string why = world.why_undamaged(on->nodes.lowest(), on->fault); !why.empty())
                return why;
        const auto* fails = std::get_if<DiskFails>(&on->fault);
        if (fails != nullptr && !fails->files.is_empty())
            return "there was no such call on a file that matches " + fails->files.in_quotes();
        if (whitewater::changes_nothing(on->fault)) return "it changes nothing";
        if (!reason.empty() && !std::holds_alternative<Pause>(on->fault)) return reason;
        if (std::holds_alternative<Crash>(on->fault))
            return fmt::format("{} didn't get that far", names_of(on->nodes));
        std::string states;
        for (const NodeId id : on->nodes) {
            if (world.would_affect(id, on->fault)) return reason;
            states += fmt::format("{}{} was {}", states.empty() ? "" : ", ", name_of(id),
                                  world.is_up(id) ? "paused already" : "down");
        }
        return fmt::format("{} at {}", states, to_text(world.now()));
    }
    const auto* on = std::get_if<sim::OnLinks>(&fault);
    if (on != nullptr && changes_nothing(*on)) return "it changes nothing";
    const auto* rule = on != nullptr ? std::get_if<MessageRule>(&on->fault) : nullptr;
    const bool is_random = rule != nullptr && rule->share != Range<Ratio>(Ratio::percent(100));
    return reason + (is_random ? ", or all were spared by chance" : "");
}

// Returns what it means if the fault has no effect. Call it before the injection.
FaultRow::IfIdle result_if_idle(const sim::Fault& fault, const sim::World& world) {
    const FaultRow::IfIdle of_row = sim::row_of(fault).if_idle;
    if (of_row != FaultRow::IfIdle::warning) return of_row;
    bool can_act = true;
    if (const auto* links = std::get_if<sim::OnLinks>(&fault)) can_act = !changes_nothing(*links);
    if (const auto* on = std::get_if<sim::OnMachines>(&fault))
        can_act = on->nodes.any_of([&](NodeId id) { return world.would_affect(id, on->fault); });
    return can_act ? FaultRow::IfIdle::warning : FaultRow::IfIdle::vacuous;
}

// Takes the targets from a fault. It keeps its event and its duration, and a partition still
// replaces the one before it, so the other faults stay as they were.
void disarm(sim::Fault& fault) {
    if (auto* machines = std::get_if<sim::OnMachines>(&fault)) machines->nodes = {};
    if (auto* links = std::get_if<sim::OnLinks>(&fault)) links->from = links->to = {};
    if (auto* partition = std::get_if<sim::Partition>(&fault)) partition->groups.resize(1);
}

}  // namespace

// Turns one fault step into faults of the simulator.
struct Injector::Planner {
    const kv::Cluster& cluster;
    const FaultStep& step;
    const std::vector<NodeSet>& sets;  // the nodes of each selector in the step
    Key key;
    bool may_be_idle;

    static Plan one(sim::Fault fault) { return std::vector<sim::Fault>{std::move(fault)}; }

    Plan operator()(const OnMachines& on) const {
        const sim::World& world = cluster.world();
        // A scenario can't know whether a removed server shuts itself down.
        const NodeSet chosen =
            std::holds_alternative<Crash>(on.fault) ? sets[0] - cluster.departed() : sets[0];
        if (chosen.is_empty()) return std::vector<sim::Fault>();
        NodeSet nodes = chosen;
        for (const NodeId id : chosen) {
            const char* problem = objection(step, world, id);
            if (problem == nullptr) continue;
            nodes.erase(id);
            if (!may_be_idle || nodes.is_empty())
                return std::unexpected(Unmatched{
                    on.who.at,
                    fmt::format("{} {} at {}", name_of(id), problem, to_text(world.now()))});
        }
        const auto* crash = std::get_if<Crash>(&on.fault);
        if (crash == nullptr || !crash->at) return one(sim::OnMachines{nodes, on.fault});
        // Each node reaches its moment by itself, so each gets a fault of its own.
        std::vector<sim::Fault> crashes;
        for (const NodeId id : nodes)
            crashes.emplace_back(sim::OnMachines{NodeSet::of(id), on.fault});
        return crashes;
    }

    Plan operator()(const OnLinks& on) const {
        sim::OnLinks links{sets[0], sets[1], on.fault, on.direction};
        if (std::holds_alternative<Slow>(on.fault) && on.direction == Direction::both_ways) {
            // Each direction is counted as a fault.
            links.direction = Direction::one_way;
            return std::vector<sim::Fault>{links, sim::OnLinks{sets[1], sets[0], on.fault}};
        }
        std::vector<sim::Fault> faults;
        for (const std::uint8_t kind : numbers_of(on.message_kind)) {
            links.message_kind = kind;
            faults.emplace_back(links);
        }
        return faults;
    }

    Plan operator()(const Partition&) const {
        std::vector<NodeSet> groups = sets;
        NodeSet rest = cluster.servers();
        for (const NodeSet group : sets) rest = rest - group;
        for (const NodeId id : rest) groups.push_back(NodeSet::of(id));
        return one(sim::Partition{std::move(groups)});
    }

    Plan operator()(const Isolate&) const {
        // The network recognizes an isolated node by its place at both ends.
        const NodeSet from = sets.size() > 1 ? sets[1] : cluster.servers() | sets[0];
        return one(sim::OnLinks{sets[0], from, Cut{}, Direction::both_ways});
    }

    Plan operator()(const Bridge&) const {
        const NodeSet others = cluster.servers() - sets[0];
        const NodeSet half = sim::choose_nodes(others, others.size() / 2, key.with("halves"));
        return one(sim::Partition{{half | sets[0], (others - half) | sets[0]}});
    }

    Plan operator()(const Release& release) const {
        if (!release.links) return one(sim::Release{});
        std::vector<sim::Fault> releases;
        for (const std::uint8_t kind : numbers_of(release.kind))
            releases.emplace_back(sim::Release{kind, sets[0], sets[1]});
        return releases;
    }

    Plan operator()(const Heal& heal) const {
        return one(heal.who ? sim::Heal{sets[0]} : sim::Heal{});
    }
};

std::vector<std::uint8_t> numbers_of(MessageKind kind) {
    if (kind == MessageKind::any) return {sim::any_kind};
    return kinds_of(kind);
}

// Up to the inert fault, the run is the recorded one, so the number of the next event finds it.
bool Injector::reaches_inert_fault() {
    return cluster_.world().recorder().last() + 1 == inert_fault_ &&
           !std::exchange(has_reached_inert_fault_, true);
}

void Injector::disarm_if_inert(sim::Fault& fault) {
    if (reaches_inert_fault()) disarm(fault);
}

bool Injector::may_be_idle(const FaultStep& fault) const {
    const auto* on = std::get_if<OnMachines>(&fault.fault);
    const bool is_repair = on != nullptr ? row_of(on->fault).course == FaultRow::Course::repairs
                                         : !fault_kind(fault).has_value();
    return fault.is_precaution || (has_reached_inert_fault_ && is_repair);
}

std::optional<Unmatched> Injector::perform(const FaultStep& fault,
                                           const std::vector<NodeSet>& nodes, const Step& step,
                                           Key key) {
    const bool is_precaution = fault.is_precaution;
    Plan plan = std::visit(Planner{cluster_, fault, nodes, key, may_be_idle(fault)}, fault.fault);
    if (!plan) return may_be_idle(fault) ? std::nullopt : std::optional(plan.error());
    const std::optional<FaultKind> kind = fault_kind(fault);
    if (kind && is_inert(*kind)) {
        if (!is_precaution)
            injected_.push_back(
                {*kind, 0, step.text, step.at, "faults of this kind are switched off"});
        return std::nullopt;
    }
    if (!plan->empty() && reaches_inert_fault())
        for (sim::Fault& planned : *plan) disarm(planned);
    sim::World& world = cluster_.world();
    bool is_needless = !kind;  // only `heal` and `release` have no kind
    for (const sim::Fault& planned : *plan) {
        std::string reason = is_precaution ? "" : reason_if_idle(planned, world);
        const FaultRow::IfIdle if_idle = result_if_idle(planned, world);
        const std::uint64_t ordinal = world.inject(planned, fault.lasting);
        // `restart` repairs, too, but is a kind of its own.
        const bool ends_its_kind =
            sim::row_of(planned).course == FaultRow::Course::repairs && kind != FaultKind::restart;
        if (kind)
            injected_.push_back({*kind, ordinal, step.text, step.at, std::move(reason),
                                 is_precaution, if_idle, ends_its_kind});
        is_needless = is_needless && world.fired(ordinal) == 0;
    }
    if (is_needless && !is_precaution)
        needless(fmt::format("'{}' had no effect at {}: {}", step.text, to_text(world.now()),
                             sim::row_of(plan->front()).why_idle));
    return std::nullopt;
}

// Counting the faults that had an effect.

namespace {

// The first word of a fault's step names its kind. `resume` counts as a part of `pause`.
struct KindOf {
    using Kind = std::optional<FaultKind>;

    Kind operator()(const Partition&) const { return FaultKind::partition; }
    Kind operator()(const ChaosPartition&) const { return FaultKind::partition; }
    Kind operator()(const Isolate&) const { return FaultKind::isolate; }
    Kind operator()(const Bridge&) const { return FaultKind::bridge; }
    template <class Other>
    Kind operator()(const Other& on) const {
        if constexpr (requires { on.fault; }) return fault_kind(row_of(on.fault).verb);
        return std::nullopt;
    }
};

}  // namespace

std::optional<FaultKind> fault_kind(const FaultStep& step) {
    return std::visit(KindOf{}, step.fault);
}

std::optional<FaultKind> fault_kind(const ChaosAction& action) {
    return std::visit(KindOf{}, action);
}

std::optional<FaultKind> fault_kind(std::string_view text) {
    const std::string_view word = text.substr(0, text.find(' '));
    if (word == "kill" || word == "stop") return FaultKind::crash;
    if (word == "resume") return FaultKind::pause;
    if (word == "backup" || word == "restore") return FaultKind::disk;
    return value_for<FaultKind>(word);
}

std::uint64_t Injector::fired(FaultKind kind) const {
    std::uint64_t total = 0;
    for (const Injected& fault : injected_)
        if (fault.kind == kind && fault.ordinal != 0 && !fault.ends_its_kind)
            total += cluster_.world().fired(fault.ordinal);
    return total;
}

// A step may inject several faults, such as one for each kind of message or for each round of a
// `repeat` block. It fired if any of them did.
std::vector<Injector::Injected> Injector::never_fired() const {
    const auto step_of = [](const Injected& fault) {
        return std::pair(fault.at.line, std::string_view(fault.step));
    };
    std::set<std::pair<int, std::string_view>> done;
    for (const Injected& fault : injected_)
        if (fault.ordinal != 0 && cluster_.world().fired(fault.ordinal) > 0)
            done.insert(step_of(fault));
    std::vector<Injected> idle;
    // Say `pause n1` finds n1 down in one round, and meets no message in the next. It was injected
    // once, so the step is idle for the second reason.
    for (const bool is_mild : {true, false})
        for (const Injected& fault : injected_) {
            if (fault.is_precaution || (fault.if_idle != FaultRow::IfIdle::vacuous) != is_mild)
                continue;
            if (done.insert(step_of(fault)).second) idle.push_back(fault);
        }
    return idle;
}

}  // namespace whitewater::scenarios
