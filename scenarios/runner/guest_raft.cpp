// Compares a scenario with what the adapter says about its Raft.
#include "scenarios/runner/guest_raft.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>

#include "raft/guest/guest.hpp"

namespace whitewater::scenarios {

namespace {

struct Support {
    Feature feature;
    std::uint64_t flag;
    const char* otherwise;
};
constexpr Support supports[] = {
    {Feature::snapshots, WW_SUPPORTS_SNAPSHOTS, "snapshots are taken"},
    {Feature::membership, WW_SUPPORTS_MEMBERSHIP, "the members change"},
    {Feature::learners, WW_SUPPORTS_LEARNERS, "there are learners"},
    {Feature::joint_consensus, WW_SUPPORTS_JOINT_CONSENSUS,
     "the members change by joint consensus"},
    {Feature::transfers, WW_SUPPORTS_TRANSFER, "leadership is transferred"},
    {Feature::leases, WW_SUPPORTS_LEASES, "reads use leases"},
};

}  // namespace

std::set<Feature> GuestRaft::unsupported_features() const {
    std::set<Feature> missing;
    for (const Support& each : supports)
        if (!adapter_.supports(each.flag)) missing.insert(each.feature);
    return missing;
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
    const std::set<Feature> used = features_of(scenario);
    for (const Support& each : supports)
        if (used.contains(each.feature) && !adapter_.supports(each.flag)) return each.otherwise;
    if (used.contains(Feature::replacement))
        return "only our own Raft can give a new server the ID of a lost one";
    for (const Setting own :
         {Setting::raft_chunk, Setting::raft_uncommitted, Setting::raft_inflight_bytes})
        if (writes(scenario, own))
            return "only our own Raft has 'chunk', 'uncommitted', and 'inflight-bytes'";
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
    std::set<Setting> fixed{Setting::log, Setting::raft_audit, Setting::raft_chunk,
                            Setting::raft_uncommitted, Setting::raft_inflight_bytes};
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
