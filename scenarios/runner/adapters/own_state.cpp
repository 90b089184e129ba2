// Finds the steps that a guest with its own state machine can't run.
#include "scenarios/runner/adapters/own_state.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/language/vocabulary.hpp"
#include "scenarios/runner/cluster_settings.hpp"

namespace whitewater::scenarios {

namespace {

bool knows_request(const GuestRaft& guest, OperationKind kind) {
    const std::uint32_t known = guest.adapter().functions().requests;
    return known == 0 || (known >> static_cast<unsigned>(operation_kind(kind)) & 1U) != 0;
}

// A visitor that returns why the guest can't run a step or a part of one, or "" if it can.
struct StateObstacle {
    const GuestRaft& guest;

    template <class Part>
    std::string operator()(const Part& part) const {
        if constexpr (requires { part.condition; }) return std::visit(*this, part.condition.test);
        return {};
    }
    std::string operator()(const FaultStep& step) const {
        return step.is_precaution ? "" : std::visit(*this, step.fault);
    }
    std::string operator()(const Chaos& chaos) const {
        for (const ChaosClause& clause : chaos.clauses) {
            if (clause.is_precaution) continue;
            if (std::string found = std::visit(*this, clause.action); !found.empty()) return found;
        }
        return {};
    }
    std::string operator()(const ClientOperation& step) const {
        if (knows_request(guest, step.kind)) return {};
        return fmt::format("this state machine has no '{}'", word_for(step.kind));
    }
    std::string operator()(const OnLinks& fault) const { return messages(fault.message_kind); }
    std::string operator()(const ChaosOnLinks& fault) const { return messages(fault.message_kind); }
    std::string operator()(const MessageCount& test) const { return messages(test.kind); }
    std::string operator()(const Elect&) const { return needs(Feature::visible_log); }
    std::string operator()(const LogIs&) const { return needs(Feature::visible_log); }
    std::string operator()(const LogHas&) const { return needs(Feature::sessions); }
    std::string operator()(const Committed&) const { return needs(Feature::sessions); }
    std::string operator()(const StoreHolds&) const { return needs(Feature::sessions); }
    std::string operator()(const StoreLacks&) const { return needs(Feature::sessions); }

    std::string needs(Feature feature) const {
        return guest.has(feature) ? "" : std::string(row_of(feature).if_lacking);
    }
    std::string messages(MessageKind kind) const {
        const bool is_visible =
            kind == MessageKind::any || kind == MessageKind::request || kind == MessageKind::reply;
        return is_visible ? "" : needs(Feature::visible_log);
    }
};

}  // namespace

std::string why_steps_cannot_run(const Scenario& scenario, const GuestRaft& guest) {
    const StateObstacle obstacle{guest};
    for (const Step& step : scenario.steps) {
        if (const auto feature = just_with(step.action);
            feature && !obstacle.needs(*feature).empty())
            continue;
        if (std::string found = std::visit(obstacle, step.action); !found.empty()) return found;
    }
    return scenario.setup.liveness == LivenessScope::each_voter ? obstacle(Elect{}) : "";
}

bool fit_loads(Scenario& scenario, const GuestRaft& guest) {
    bool has_changed = false;
    for (Step& step : scenario.steps) {
        auto* load = std::get_if<Load>(&step.action);
        const auto is_lacking = [&](const Load::Share& each) {
            return !knows_request(guest, each.kind);
        };
        if (load == nullptr || std::none_of(load->mix.begin(), load->mix.end(), is_lacking))
            continue;
        std::erase_if(load->mix, [&](const Load::Share& each) {
            return is_lacking(each) || each.kind == OperationKind::put;
        });
        Ratio rest{Ratio::one};
        for (const Load::Share& each : load->mix) rest.ppm -= each.share.ppm;
        load->mix.insert(load->mix.begin(), {OperationKind::put, rest});
        has_changed = true;
    }
    if (has_changed) label(scenario);
    return has_changed;
}

}  // namespace whitewater::scenarios
