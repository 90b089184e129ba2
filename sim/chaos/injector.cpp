// When each clause fires, and how the chaos ends.
#include "sim/chaos/injector.hpp"

#include <algorithm>
#include <utility>

#include "sim/chaos/draw.hpp"

namespace whitewater::sim {

namespace {

constexpr std::uint64_t the_end =
    ~std::uint64_t{0};  // other calls are for the clause with that index

}  // namespace

ChaosInjector::ChaosInjector(World& world, ChaosProfile profile)
    : world_(world),
      profile_(std::move(profile)),
      began_(world.now()),
      ends_(began_ + profile_.lasting) {
    const Key key = Key(profile_.seed).with("nemesis");
    for (const ChaosClause& clause : profile_.clauses)
        progress_.push_back({key.with(clause.text).with(clause.ordinal)});
    for (std::size_t clause = 0; clause < profile_.clauses.size(); ++clause) schedule(clause);
    world_.call_at(ends_, *this, the_end);
}

ChaosInjector::~ChaosInjector() {
    world_.cancel_calls(*this);
}

void ChaosInjector::schedule(std::size_t clause) {
    const Progress& progress = progress_[clause];
    const Key key = progress.key.with(progress.attempted).with("every");
    const Duration pause = std::max(draw(key, profile_.clauses[clause].every), microseconds(1));
    const Time next = world_.now() + pause;
    if (next < ends_) world_.call_at(next, *this, clause);
}

void ChaosInjector::act(std::uint64_t what) {
    if (what == the_end) return stop();
    fire(what);
    schedule(what);
}

void ChaosInjector::fire(std::size_t clause) {
    Progress& progress = progress_[clause];
    const Key key = progress.key.with(progress.attempted++);
    const ChaosClause& fired = profile_.clauses[clause];
    if (const auto* call = std::get_if<ChaosCall>(&fired.action)) {
        if ((*call)(key)) ++progress.fired;
        return;
    }
    const Duration rest = ends_ - world_.now();
    const Duration lasting =
        fired.lasting ? std::min(rest, draw(key.with("for"), *fired.lasting)) : rest;
    std::vector<Fault> faults =
        ChaosDraw{world_, profile_.targets, key, profile_.can_lose}.faults(fired.action);
    for (Fault& fault : faults) {
        if (profile_.adjust) profile_.adjust(fault);
        drawn_.push_back({world_.now(), lasting, fault, clause, world_.inject(fault, lasting)});
    }
}

void ChaosInjector::stop() {
    if (is_over_) return;
    is_over_ = true;
    world_.cancel_calls(*this);
    for (Drawn& drawn : drawn_) {
        drawn.lasting = std::min(drawn.lasting, world_.now() - drawn.at);
        world_.undo(drawn.ordinal);
    }
}

std::vector<ChaosInjector::ClauseReport> ChaosInjector::report() const {
    const Duration passed = std::min(ends_, world_.now()) - began_;
    std::vector<ClauseReport> reports;
    for (std::size_t i = 0; i < progress_.size(); ++i) {
        const ChaosClause& clause = profile_.clauses[i];
        const Duration mean = std::max((clause.every.min + clause.every.max) / 2, Duration{1});
        const auto expected = static_cast<std::uint64_t>(passed.us / mean.us);
        reports.push_back({clause.text, expected, progress_[i].attempted, progress_[i].fired});
    }
    for (const Drawn& fault : drawn_) ++reports[fault.clause].injected;
    // One firing may draw several faults.
    std::vector<Time> counted(reports.size(), Time::never());
    for (const Drawn& each : drawn_)
        if (world_.fired(each.ordinal) > 0 &&
            std::exchange(counted[each.clause], each.at) != each.at)
            ++reports[each.clause].fired;
    return reports;
}

}  // namespace whitewater::sim
