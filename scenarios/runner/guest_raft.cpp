// Compares a scenario with what the adapter says about its Raft.
#include "scenarios/runner/guest_raft.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>

#include "raft/guest/guest.hpp"
#include "scenarios/language/features.hpp"

namespace whitewater::scenarios {

bool asks_for_snapshots(const Scenario& scenario) {
    const auto takes_one = [](const Step& step) {
        const auto* request = std::get_if<Administration>(&step.action);
        return request != nullptr && request->kind == Administration::Kind::snapshot;
    };
    const std::uint64_t every = scenario.setup.raft.snapshot_every;
    const bool is_chosen =
        writes(scenario, Setting::raft_snapshot_every) || every != RaftSettings().snapshot_every;
    return (is_chosen && every > 0) ||
           std::any_of(scenario.steps.begin(), scenario.steps.end(), takes_one);
}

std::string GuestRaft::title() const {
    const std::string version = adapter_.version();
    return adapter_.name() + (version.empty() ? "" : " " + version);
}

kv::ConsensusFactory GuestRaft::factory() {
    return [this](const raft::Settings& settings) {
        return std::make_unique<raft::guest::Guest>(adapter_, settings);
    };
}

std::string GuestRaft::obstacle(const Scenario& scenario) const {
    if (scenario.setup.mutation) return "a bug is planted in our own Raft";
    if (scenario.setup.raft.audit) return "only our own Raft can be audited";
    if (asks_for_snapshots(scenario)) return "only our own Raft can take snapshots so far";
    if (!scenario.setup.logs.empty())
        return "only our own Raft can start with the logs of the setup";
    if (writes(scenario, Setting::raft_pre_vote) && !adapter_.supports(WW_SUPPORTS_PRE_VOTE))
        return "pre-vote is switched on or off";
    if (writes(scenario, Setting::raft_check_quorum) &&
        !adapter_.supports(WW_SUPPORTS_CHECK_QUORUM))
        return "check-quorum is switched on or off";
    return {};
}

std::set<Setting> GuestRaft::fixed_settings() const {
    std::set<Setting> fixed{Setting::log, Setting::raft_audit, Setting::raft_snapshot_every};
    if (!adapter_.supports(WW_SUPPORTS_PRE_VOTE)) fixed.insert(Setting::raft_pre_vote);
    if (!adapter_.supports(WW_SUPPORTS_CHECK_QUORUM)) fixed.insert(Setting::raft_check_quorum);
    return fixed;
}

Duration GuestRaft::min_election_timeout() const {
    return milliseconds(adapter_.functions().min_election_timeout_ms);
}

std::set<std::string> GuestRaft::adapt(Scenario& scenario) const {
    std::set<std::string> changes;
    RaftSettings& raft = scenario.setup.raft;
    if (!adapter_.supports(WW_SUPPORTS_READS)) raft.reads = ReadMode::log;
    const Duration least = min_election_timeout();
    if (raft.election.min < least) {
        const Duration longer = least - raft.election.min;
        raft.election = {raft.election.min + longer, raft.election.max + longer};
        changes.insert(fmt::format("election timeouts are {}..{}: {} needs at least {}",
                                   to_text(raft.election.min), to_text(raft.election.max), title(),
                                   to_text(least)));
    }
    if (adapter_.needs(WW_NEEDS_ORDERED_LINKS))
        changes.insert(fmt::format(
            "messages that arrive late or twice are dropped: {} needs ordered links", title()));
    return changes;
}

}  // namespace whitewater::scenarios
