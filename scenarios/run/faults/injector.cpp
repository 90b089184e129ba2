// Turns fault steps into faults of the simulator and injects them.
#include "scenarios/run/faults/injector.hpp"

#include <fmt/format.h>

#include <variant>

#include "scenarios/language/parse/grammar.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "sim/chaos/choose_nodes.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::scenarios {

namespace {

using Plan = std::variant<std::vector<sim::Fault>, Unmatched>;

// Returns what is wrong if the fault makes no sense for this node now, or null.
const char* objection(const FaultStep& step, const sim::World& world, NodeId id) {
    const auto& [who, fault] = std::get<OnMachines>(step.fault);
    const bool is_deliberate =
        !step.is_precaution && std::all_of(who.items.begin(), who.items.end(), is_named);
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
        if (const auto* rot = std::get_if<DiskRots>(&on->fault))
            if (std::string why = world.why_undamaged(on->nodes.lowest(), *rot); !why.empty())
                return why;
        const auto* fails = std::get_if<DiskFails>(&on->fault);
        if (fails != nullptr && !fails->files.is_empty())
            return "there was no such call on a file that matches " + fails->files.in_quotes();
        const auto* slow = std::get_if<DiskSlow>(&on->fault);
        if ((slow != nullptr && slow->by.max == Duration{}) ||
            on->fault == MachineFault(ClockStep{}))
            return "it changes nothing";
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
    if (const auto* machines = std::get_if<sim::OnMachines>(&fault)) {
        can_act = false;
        for (const NodeId id : machines->nodes) can_act |= world.would_affect(id, machines->fault);
    }
    return can_act ? FaultRow::IfIdle::warning : FaultRow::IfIdle::vacuous;
}

}  // namespace

// Turns one fault step into faults of the simulator.
struct Injector::Planner {
    const kv::Cluster& cluster;
    const FaultStep& step;
    const std::vector<NodeSet>& sets;  // the nodes of each selector in the step
    Key key;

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
            if (!step.is_precaution || nodes.is_empty())
                return Unmatched{on.who.at, fmt::format("{} {} at {}", name_of(id), problem,
                                                        to_text(world.now()))};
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

std::optional<Unmatched> Injector::perform(const FaultStep& fault,
                                           const std::vector<NodeSet>& nodes, const Step& step,
                                           Key key) {
    const bool is_precaution = fault.is_precaution;
    const Plan plan = std::visit(Planner{cluster_, fault, nodes, key}, fault.fault);
    if (const auto* unmatched = std::get_if<Unmatched>(&plan)) {
        if (is_precaution) return std::nullopt;
        return *unmatched;
    }
    const std::optional<FaultKind> kind = fault_kind(fault);
    if (kind && is_inert(*kind)) {
        if (!is_precaution) counts_.withheld(*kind, step.text, step.at);
        return std::nullopt;
    }
    sim::World& world = cluster_.world();
    bool is_needless = !kind;  // only `heal` and `release` have no kind
    for (const sim::Fault& planned : std::get<0>(plan)) {
        std::string reason = reason_if_idle(planned, world);
        const FaultRow::IfIdle if_idle = result_if_idle(planned, world);
        const std::uint64_t ordinal = world.inject(planned, fault.lasting);
        // `restart` repairs, too, but is a kind of its own.
        const bool ends_its_kind =
            sim::row_of(planned).course == FaultRow::Course::repairs && kind != FaultKind::restart;
        if (kind)
            counts_.injected({*kind, ordinal, step.text, step.at, std::move(reason), is_precaution,
                              if_idle, ends_its_kind});
        is_needless = is_needless && world.fired(ordinal) == 0;
    }
    if (is_needless && !is_precaution)
        counts_.needless(fmt::format("'{}' had no effect at {}: {}", step.text,
                                     to_text(world.now()),
                                     sim::row_of(std::get<0>(plan).front()).why_idle));
    return std::nullopt;
}

}  // namespace whitewater::scenarios
