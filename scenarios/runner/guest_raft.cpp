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

// Returns true if the adapter has a flag for a setting that other guests lack.
bool declares(const raft::guest::Adapter& adapter, Setting setting) {
    return (setting == Setting::raft_pre_vote && adapter.supports(WW_SUPPORTS_PRE_VOTE)) ||
           (setting == Setting::raft_check_quorum && adapter.supports(WW_SUPPORTS_CHECK_QUORUM));
}

std::string obstacle_of(const SettingRow& row) {
    if (!row.uses.obstacle.empty()) return std::string(row.uses.obstacle);
    return fmt::format("only our own Raft has '{}'", row.words);
}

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
    Setup setup = scenario.setup;
    const SettingRows rows = setting_rows(setup);
    for (const SettingRow& row : rows)
        if (row.uses.guests == SettingRow::Guests::need_default && is_changed(row))
            return obstacle_of(row);
    const std::set<Feature> used = features_of(scenario);
    for (const Support& each : supports)
        if (used.contains(each.feature) && !adapter_.supports(each.flag)) return each.otherwise;
    if (used.contains(Feature::replacement))
        return "only our own Raft can give a new server the ID of a lost one";
    for (const SettingRow& row : rows)
        if (row.uses.guests == SettingRow::Guests::lack_it && writes(scenario, row.setting) &&
            !declares(adapter_, row.setting))
            return obstacle_of(row);
    return {};
}

std::set<Setting> GuestRaft::fixed_settings() const {
    std::set<Setting> fixed;
    for (const SettingRow& row : setting_rows())
        if (row.uses.guests != SettingRow::Guests::obey && !declares(adapter_, row.setting))
            fixed.insert(row.setting);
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
