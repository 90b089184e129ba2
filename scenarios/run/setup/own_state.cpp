// Finds the requests that a guest with its own state machine doesn't know.
#include "scenarios/run/setup/own_state.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/language/vocabulary.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"

namespace whitewater::scenarios {

namespace {

bool knows_request(const GuestRaft& guest, OperationKind kind) {
    const std::uint32_t known = guest.adapter().functions().requests;
    return known == 0 || (known >> static_cast<unsigned>(operation_kind(kind)) & 1U) != 0;
}

}  // namespace

std::optional<UnmetLine> first_unknown_request(const Scenario& scenario, const GuestRaft& guest) {
    for (const Step& step : scenario.steps) {
        const auto* operation = std::get_if<ClientOperation>(&step.action);
        if (operation == nullptr || knows_request(guest, operation->kind)) continue;
        return UnmetLine{step.at, step.text,
                         fmt::format("this state machine has no '{}'", word_for(operation->kind)),
                         "write a 'put' or a 'get' instead"};
    }
    return std::nullopt;
}

// Removes from each load the kinds of requests that the guest's state machine doesn't know, and
// gives their share to `put`. Returns true if the scenario has changed.
bool fit_loads(Scenario& scenario, const GuestRaft& guest) {
    bool has_changed = false;
    for (Step& step : scenario.steps) {
        auto* load = std::get_if<Load>(&step.action);
        const auto is_lacking = [&](const Load::Share& part) {
            return !knows_request(guest, part.kind);
        };
        if (load == nullptr || std::none_of(load->mix.begin(), load->mix.end(), is_lacking))
            continue;
        // Take `put` out, too, and insert it again with all that the remaining kinds leave of 100%.
        std::erase_if(load->mix, [&](const Load::Share& part) {
            return is_lacking(part) || part.kind == OperationKind::put;
        });
        Ratio rest{Ratio::one};
        for (const Load::Share& part : load->mix) rest.ppm -= part.share.ppm;
        load->mix.insert(load->mix.begin(), {OperationKind::put, rest});
        has_changed = true;
    }
    if (has_changed) label(scenario);  // the steps' texts still show the old mix
    return has_changed;
}

}  // namespace whitewater::scenarios
