// Translates chaos clauses for the simulator.
#include "scenarios/run/faults/chaos_run.hpp"

#include <algorithm>
#include <variant>

#include "scenarios/language/chaos.hpp"
#include "sim/chaos/draw.hpp"

namespace whitewater::scenarios {

namespace {

// Leases rely on clocks (§6.4.1). With them, chaos only lets clocks drift, and no clock gets
// faster than the slowest one of the setup by more than the bound.
std::optional<MachineFault> within_drift_bound(MachineFault fault,
                                               const kv::ClusterSettings& cluster) {
    if (cluster.raft.reads != raft::ReadMode::lease) return fault;
    if (auto* drift = std::get_if<ClockDrift>(&fault)) {
        const Ratio slowest = cluster.world.clock.drift_min;
        const Ratio fastest{slowest.ppm +
                            cluster.raft.drift_bound.ppm * (Ratio::one + slowest.ppm) / Ratio::one};
        for (Ratio* rate : {&drift->rate.min, &drift->rate.max})
            *rate = std::clamp(*rate, slowest, fastest);
        return fault;
    }
    const FaultRow& row = row_of(fault);
    if (row.verb == "clock" && row.course != FaultRow::Course::repairs) return std::nullopt;
    return fault;
}

// Translates one clause. If its kind of message has several numbers, returns one action for each.
struct Translator {
    ChaosRun::Targets targets;
    const ChaosClause& clause;
    Time end;  // of the chaos

    using Actions = std::vector<sim::ChaosAction>;

    Actions operator()(const ChaosOnMachines& chaos) const {
        const std::optional<MachineFault> fault =
            within_drift_bound(chaos.fault, targets.cluster.settings());
        if (!fault) return {sim::ChaosCall([](Key) { return false; })};
        return {sim::ChaosOnMachines{victims(chaos.who), *fault}};
    }
    Actions operator()(const ChaosOnLinks& chaos) const {
        sim::ChaosOnLinks on{.fault = chaos.fault};
        if (const auto* count = std::get_if<Range<std::uint32_t>>(&chaos.links)) on.links = *count;
        if (const auto* links = std::get_if<Links>(&chaos.links))
            on.links = sim::ResolvedLinks{resolver(links->from), resolver(links->to)};
        Actions actions;
        for (const std::uint8_t kind : numbers_of(chaos.message_kind)) {
            on.message_kind = kind;
            actions.emplace_back(on);
        }
        return actions;
    }
    Actions operator()(const ChaosPartition& chaos) const {
        sim::ChaosPartition partition{chaos.shape};
        if (chaos.who) partition.victims = resolver(*chaos.who);
        return {partition};
    }
    Actions operator()(const ChaosRequest& request) const {
        if (request.kind >= ChaosRequest::Kind::snapshot) return {on_each_victim(request)};
        return {sim::ChaosCall([*this, &request](Key key) {
            const Duration lasting =
                sim::draw(key.with("for"), clause.lasting.value_or(clause.every));
            const Duration rest = end - targets.cluster.world().now();
            const auto* who = std::get_if<Selector>(&request.who);
            const NodeSet learners =
                who != nullptr ? resolver(*who)(key.with("learners")) : NodeSet();
            return targets.administrator.submit_random(request.kind, std::min(lasting, rest), key,
                                                       learners);
        })};
    }

  private:
    sim::ChaosCall on_each_victim(const ChaosRequest& request) const {
        return [on = targets, who = victims(request.who), &name = request.operation](Key key) {
            const sim::ChaosDraw draw{on.cluster.world(), on.cluster.servers(), key};
            bool has_effect = false;
            for (const NodeId id : draw.draw_nodes(who))
                has_effect |= on.administrator.operate(id, name, {}, key) == nullptr;
            return has_effect;
        };
    }
    sim::Victims victims(const Victims& who) const {
        if (const auto* selector = std::get_if<Selector>(&who)) return resolver(*selector);
        return std::get<Range<std::uint32_t>>(who);
    }
    // Finds nobody if nothing matches.
    sim::Resolver resolver(const Selector& selector) const {
        return [&selection = targets.injector.selection(), &selector](Key key) {
            return selection.choose(selector, key).value_or(NodeSet());
        };
    }
};

// Returns the clauses of a chaos step. Those of a profile get the step's place in the file.
std::vector<ChaosClause> clauses_of(const Step& step) {
    const auto& chaos = std::get<Chaos>(step.action);
    if (chaos.profile.empty()) return chaos.clauses;
    std::vector<ChaosClause> clauses = profile_clauses(chaos.profile);
    for (ChaosClause& clause : clauses) clause.at = step.at;
    return clauses;
}

}  // namespace

ChaosRun::ChaosRun(const Step& step, const Targets& on, std::uint64_t seed)
    : chaos_(std::get<Chaos>(step.action)), clauses_(clauses_of(step)) {
    kv::Cluster& cluster = on.cluster;
    const Time end = cluster.world().now() + chaos_.lasting;
    sim::ChaosProfile profile{seed, cluster.servers(), chaos_.lasting};
    profile.can_lose = [&cluster](NodeSet lost) {
        return !cluster.membership().is_changing() &&
               cluster.configuration().is_met_by(cluster.servers() - lost);
    };
    profile.adjust = [&injector = on.injector](sim::Fault& fault) {
        injector.disarm_if_inert(fault);
    };
    for (const ChaosClause& clause : clauses_) {
        const std::optional<FaultKind> kind = fault_kind(clause.action);
        const bool is_inert = kind && on.injector.is_inert(*kind);
        for (sim::ChaosAction& action : std::visit(Translator{on, clause, end}, clause.action)) {
            if (is_inert) action = sim::ChaosCall([](Key) { return false; });
            profile.clauses.push_back(
                {std::move(action), clause.every, clause.lasting, clause.text, clause.ordinal});
            sources_.push_back(&clause);
            kinds_.push_back(kind);
        }
    }
    injector_ = std::make_unique<sim::ChaosInjector>(cluster.world(), std::move(profile));
}

bool ChaosRun::has_no_turn() const {
    return std::ranges::all_of(
        clauses_, [this](const ChaosClause& clause) { return clause.every.min >= chaos_.lasting; });
}

std::vector<ChaosRun::ClauseRecord> ChaosRun::record() const {
    const std::vector<sim::ChaosInjector::ClauseReport> reports = injector_->report();
    std::vector<ClauseRecord> records;
    for (std::size_t i = 0; i < reports.size(); ++i) {
        const ChaosClause& clause = *sources_[i];
        const bool is_other_kind = i > 0 && sources_[i] == sources_[i - 1];
        // Nobody asked for each clause of a profile, but one of them must have a turn.
        const bool is_too_rare =
            (chaos_.profile.empty() || has_no_turn()) && clause.every.min >= chaos_.lasting;
        if (is_other_kind) {  // of message
            records.back().report.fired += reports[i].fired;
            continue;
        }
        const auto* on = std::get_if<ChaosOnMachines>(&clause.action);
        const bool depends_on_raft =
            on != nullptr && row_of(on->fault).if_idle == FaultRow::IfIdle::depends_on_raft;
        records.push_back(
            {clause.at, clause.is_precaution, is_too_rare, reports[i], depends_on_raft});
    }
    return records;
}

std::uint64_t ChaosRun::fired(FaultKind kind) const {
    if (!std::ranges::contains(kinds_, kind)) return 0;
    const std::vector<sim::ChaosInjector::ClauseReport> reports = injector_->report();
    std::uint64_t total = 0;
    for (std::size_t i = 0; i < reports.size(); ++i)
        if (kinds_[i] == kind) total += reports[i].fired;
    return total;
}

}  // namespace whitewater::scenarios
