// Compares a scenario with what the adapter says about its Raft.
#include "scenarios/run/setup/guest_raft.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

#include "raft/guest/harness/guest.hpp"
#include "scenarios/language/applicability.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "scenarios/run/real_files/real_folder.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "scenarios/run/setup/common_ground.hpp"
#include "scenarios/run/setup/options.hpp"

namespace whitewater::scenarios {

namespace {

// Fits scenarios to guests that have their own state machine instead of our key-value store.

bool knows_request(const GuestRaft& guest, OperationKind kind) {
    const std::uint32_t known = guest.adapter().functions().requests;
    return known == 0 || (known >> static_cast<unsigned>(operation_kind(kind)) & 1U) != 0;
}

// Returns the first operation of a client that the guest's state machine doesn't know, if any.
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
        if (load == nullptr || std::ranges::none_of(load->mix, is_lacking)) continue;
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

// A Raft has the feature if its adapter sets one of the flags `with`, and none of `without`.
struct Declaration {
    Feature feature;
    std::uint64_t ww_raft::* field;
    std::uint64_t with;  // 0: it takes no flag
    std::uint64_t without = 0;
};
constexpr Declaration declarations[] = {
    {Feature::snapshots, &ww_raft::supports, WW_SUPPORTS_SNAPSHOTS},
    {Feature::membership, &ww_raft::supports, WW_SUPPORTS_MEMBERSHIP},
    {Feature::learners, &ww_raft::supports, WW_SUPPORTS_LEARNERS},
    {Feature::joint_consensus, &ww_raft::supports, WW_SUPPORTS_JOINT_CONSENSUS},
    {Feature::transfers, &ww_raft::supports, WW_SUPPORTS_TRANSFER},
    {Feature::leases, &ww_raft::supports, WW_SUPPORTS_LEASES},
    {Feature::read_index, &ww_raft::supports, WW_SUPPORTS_READS},
    {Feature::demotion, &ww_raft::needs, 0, WW_NEEDS_NO_DEMOTION},
    {Feature::reused_ids, &ww_raft::needs, 0, WW_NEEDS_NEW_IDS},
    {Feature::replacement, &ww_raft::needs, 0, WW_NEEDS_NEW_IDS},
    {Feature::single_voter, &ww_raft::needs, 0, WW_NEEDS_TWO_VOTERS | WW_NEEDS_THREE_VOTERS},
    {Feature::two_voters, &ww_raft::needs, 0, WW_NEEDS_THREE_VOTERS},
    {Feature::pre_vote, &ww_raft::supports, WW_SUPPORTS_PRE_VOTE | WW_ALWAYS_PRE_VOTE,
     WW_NEVER_PRE_VOTE},
    {Feature::no_pre_vote, &ww_raft::supports, WW_SUPPORTS_PRE_VOTE | WW_NEVER_PRE_VOTE,
     WW_ALWAYS_PRE_VOTE},
    {Feature::check_quorum, &ww_raft::supports, WW_SUPPORTS_CHECK_QUORUM | WW_ALWAYS_CHECK_QUORUM,
     WW_NEVER_CHECK_QUORUM},
    {Feature::no_check_quorum, &ww_raft::supports, WW_SUPPORTS_CHECK_QUORUM | WW_NEVER_CHECK_QUORUM,
     WW_ALWAYS_CHECK_QUORUM},
    {Feature::batch, &ww_raft::obeys, WW_OBEYS_BATCH},
    {Feature::inflight, &ww_raft::obeys, WW_OBEYS_INFLIGHT},
    {Feature::chunk, &ww_raft::obeys, WW_OBEYS_CHUNK},
    {Feature::keep, &ww_raft::obeys, WW_OBEYS_KEEP},
    {Feature::members_on_append, &ww_raft::supports, 0, WW_APPLIES_MEMBERS},
    {Feature::threads, &ww_raft::supports, WW_SUPPORTS_THREADS},
    {Feature::follower_reads, &ww_raft::supports, WW_SUPPORTS_FOLLOWER_READS},
    {Feature::sessions, &ww_raft::supports, 0, WW_OWN_STATE},
    {Feature::visible_log, &ww_raft::supports, 0, WW_HIDDEN_LOG},
    {Feature::file_faults, &ww_raft::supports, WW_SUPPORTS_FILE_FAULTS},
    {Feature::forced_cluster, &ww_raft::supports, WW_SUPPORTS_FORCED_CLUSTER},
    {Feature::cold_start, &ww_raft::supports, 0, WW_FORMS_CLUSTER},
    {Feature::frozen_clocks, &ww_raft::needs, 0, WW_NEEDS_DISTINCT_TIMES},
};

// A setting that a Raft may be able to switch, or have fixed to either value.
struct SwitchRow {
    bool RaftSettings::* in_scenario;
    raft::Switch raft::Settings::* of_server;
    Feature on;
    Feature off;
};
constexpr SwitchRow switch_rows[] = {
    {&RaftSettings::pre_vote, &raft::Settings::pre_vote, Feature::pre_vote, Feature::no_pre_vote},
    {&RaftSettings::check_quorum, &raft::Settings::check_quorum, Feature::check_quorum,
     Feature::no_check_quorum}};

// Returns true if the Raft is known to run with the switch on, when `asked` is its setting. If the
// adapter says nothing, either may be true. A Raft without the feature has to achieve less.
bool is_on(const SwitchRow& row, const GuestRaft& guest, const RaftSettings& asked) {
    return guest.has(row.on) && (asked.*row.in_scenario || !guest.has(row.off));
}

bool is_on_in_one_version(const SwitchRow& row, const GuestRaft& guest, const RaftSettings& asked) {
    return guest.is_mixed() && is_on(row, guest.versions().front(), asked) !=
                                   is_on(row, guest.versions().back(), asked);
}

// Gives each deadline of the scenario `factor` times as long.
void stretch_deadlines(std::int64_t factor, Scenario& scenario) {
    const auto stretch = [factor](Duration& time) {
        time = time < longest_duration / factor ? time * factor : longest_duration;
    };
    stretch(scenario.setup.timeout);
    stretch(scenario.setup.limit);
    for (Step& step : scenario.steps) {
        if (auto* await = std::get_if<Await>(&step.action)) stretch(await->within);
        if (auto* elect = std::get_if<Elect>(&step.action); elect && elect->within)
            stretch(*elect->within);
        if (auto* call = std::get_if<ClientOperation>(&step.action); call && call->within)
            stretch(*call->within);
    }
    label(scenario);
}

// Returns the reason from the table of features, unless this adapter has a more exact one.
std::string reason_for_lacking(Feature feature, const raft::guest::Adapter& adapter) {
    const ww_raft& raft = adapter.functions();
    if (feature == Feature::replacement && adapter.supports(WW_HIDDEN_LOG))
        return "this is an end-to-end test, whose hidden log doesn't show when a wiped server may "
               "return";
    std::string reason(row_of(feature).if_lacking);
    const char* option = feature == Feature::files ? raft.files_option : nullptr;
    if (feature == Feature::rot && raft.rot_option != nullptr) {
        reason = "no bit flips in this Raft's files";
        option = raft.rot_option;
    }
    if (option != nullptr) reason += ", unless you set its option '" + std::string(option) + "'";
    return reason;
}

// Returns the first step that restarts a server with a setting which the Raft doesn't obey.
std::optional<UnmetLine> first_unknown_setting(const Scenario& scenario, const GuestRaft& guest) {
    for (const Step& step : scenario.steps) {
        const ServerSettings* settings = new_settings_in(step);
        if (settings == nullptr) continue;
        // `upgrade n1 with pre-vote on` needs pre-vote only in the new version.
        const auto kind = std::get<Administration>(step.action).kind;
        if (guest.is_mixed() && kind == Administration::Kind::upgrade) continue;
        RaftSettings values = settings->raft;
        for (const SettingRow& row : setting_table::of_raft(values)) {
            const std::optional<Feature> need = feature_for(row);
            if (!settings->written.contains(row.setting) || !need || guest.has(*need)) continue;
            const std::string reason(row_of(*need).if_lacking);
            const char* instead = guest.is_mixed() ? "give that setting to 'upgrade' instead"
                                                   : "leave out that setting";
            return UnmetLine{step.at, step.text, reason, instead, need};
        }
    }
    return std::nullopt;
}

}  // namespace

void GuestRaft::mix_with(const GuestRaft& old_version) {
    const auto common = std::make_shared<CommonGround>(old_version.adapter_, adapter_);
    const auto mixed = std::make_shared<GuestRaft>(common->declared());
    mixed->common_ = common;
    mixed->versions_ = {old_version, *this};
    mixed_ = mixed;
}

const GuestRaft& GuestRaft::as_in(const Scenario& scenario) const {
    return mixed_ != nullptr && mixes_versions(scenario) ? *mixed_ : *this;
}

bool GuestRaft::has_same_switches(const Scenario& scenario) const {
    return std::ranges::none_of(switch_rows, [&](const SwitchRow& row) {
        return is_on_in_one_version(row, as_in(scenario), scenario.setup.raft);
    });
}

void GuestRaft::use_common_switches(Scenario& scenario) const {
    RaftSettings& raft = scenario.setup.raft;
    for (const SwitchRow& row : switch_rows)
        if (is_on_in_one_version(row, as_in(scenario), raft))
            raft.*row.in_scenario = is_on(row, as_in(scenario), raft);
    // The language has no leases without check-quorum.
    if (!raft.check_quorum && raft.reads == ReadMethod::lease) raft.reads = ReadMethod::index;
}

bool GuestRaft::has(Feature feature) const {
    const ww_raft& raft = adapter_.functions();
    if (feature == Feature::two_versions) return is_mixed() || mixed_ != nullptr;
    if (feature == Feature::majorities) return raft.quorum_count == 0;
    if (feature == Feature::files) return adapter_.has_files({});
    if (feature == Feature::rot) return !adapter_.has_files({}) || adapter_.detects_rot({});
    // Only the logs show when the old vote of a wiped server can no longer count.
    if (feature == Feature::replacement && adapter_.supports(WW_HIDDEN_LOG)) return false;
    for (const Declaration& each : declarations) {
        const std::uint64_t flags = raft.*each.field;
        if (each.feature == feature)
            return (each.with == 0 || (flags & each.with) != 0) && (flags & each.without) == 0;
    }
    return false;  // no adapter can declare it
}

// Returns the value of each option of the adapter.
std::vector<std::string> GuestRaft::values_in(const Setup& setup) const {
    std::vector<std::string> chosen;
    for (const auto& [name, value] : setup.options)
        chosen.push_back(fmt::format("{}={}", name, value));
    return option_values(adapter_.options(), chosen);
}

bool GuestRaft::has_files(const Setup& setup) const {
    return adapter_.has_files(values_in(setup));
}

sim::CheckedFiles GuestRaft::checked_files() const {
    using enum DiskRots::Area;
    sim::CheckedFiles checked;
    for (const DiskRots::Area area : {log, meta, snapshot})
        if (std::vector<std::string> patterns = adapter_.checked_files(area); !patterns.empty())
            checked[area] = std::move(patterns);
    return checked;
}

sim::CheckedFiles GuestRaft::rotting_files(const Setup& setup) const {
    return adapter_.detects_rot(values_in(setup)) ? checked_files() : sim::CheckedFiles();
}

std::set<Feature> GuestRaft::unsupported_features() const {
    std::set<Feature> missing;
    for (const FeatureRow& row : feature_rows)
        if (!has(row.feature)) missing.insert(row.feature);
    return missing;
}

std::set<Feature> GuestRaft::unsupported_features(const Setup& setup) const {
    std::set<Feature> missing = unsupported_features();
    if (has_files(setup)) {
        missing.erase(Feature::files);
        missing.erase(Feature::rot);
        if (!adapter_.detects_rot(values_in(setup))) missing.insert(Feature::rot);
    }
    return missing;
}

std::string GuestRaft::title() const {
    const std::string version = adapter_.version();
    return adapter_.name() + (version.empty() ? "" : " " + version);
}

raft::QuorumSizes GuestRaft::quorums() const {
    const ww_raft& declared = adapter_.functions();
    raft::QuorumSizes sizes;
    for (const ww_quorum& each : std::span(declared.quorums, declared.quorum_count))
        sizes.push_back({each.voters, each.to_elect, each.to_commit});
    return sizes;
}

kv::ConsensusFactory GuestRaft::factory() {
    return [this, declared = adapter_.options()](raft::Settings settings) {
        settings.options = option_values(declared, settings.options);
        for (const SwitchRow& row : switch_rows) {
            // An adapter may read a switch without declaring it. It gets the default, not our
            // guess. And a version gets its fixed value, even if the other version can switch.
            if (!has(row.off))
                settings.*row.of_server = raft::Switch::on;
            else if (!has(row.on) && settings.mixes_versions)
                settings.*row.of_server = raft::Switch::off;
        }
        return std::make_unique<raft::guest::Guest>(adapter_, settings, make_real_folder);
    };
}

std::string GuestRaft::obstacle(const Scenario& scenario, Remedy remedy) const {
    if (const GuestRaft& mixed = as_in(scenario); &mixed != this) {
        if (const auto line = first_unknown_setting(scenario, *this)) return to_text(*line, remedy);
        std::string reason = mixed.common_->problem_with_options(scenario, remedy);
        if (reason.empty()) reason = mixed.obstacle(scenario, remedy);
        return reason.empty() ? "" : "with the old or the new version, " + reason;
    }
    if (has_only_one_server && scenario.setup.machines() > 1)
        return "the example has only one server";
    const std::set<Feature> lacking = unsupported_features(scenario.setup);
    for (const Feature feature : scenario.setup.requirements.value_or(std::set<Feature>()))
        if (lacking.contains(feature)) return reason_for_lacking(feature, adapter_);
    if (scenario.setup.application && !has(Feature::sessions))
        return reason_for_lacking(Feature::sessions, adapter_);
    std::optional<UnmetLine> line = first_obstacle(scenario, lacking);
    if (line) line->reason = reason_for_lacking(*line->need, adapter_);
    if (!line) line = first_unknown_request(scenario, *this);
    if (!line) line = first_unknown_setting(scenario, *this);
    return line ? to_text(*line, remedy) : "";
}

std::set<Setting> GuestRaft::fixed_settings() const {
    std::set<Setting> fixed;
    for (const SettingRow& row : setting_rows())
        for (const std::optional<Feature> need : {row.uses.guests.need, row.uses.guests.if_off})
            if (need && !has(*need)) fixed.insert(row.setting);
    return fixed;
}

Duration GuestRaft::min_heartbeat() const {
    return milliseconds(adapter_.functions().min_heartbeat_interval_ms);
}

std::uint32_t GuestRaft::min_heartbeats_per_election() const {
    return adapter_.functions().min_heartbeats_per_election;
}

Duration GuestRaft::min_election_timeout() const {
    return std::max(milliseconds(adapter_.functions().min_election_timeout_ms),
                    min_heartbeat() * std::max(min_heartbeats_per_election(), 3U));
}

std::set<std::string> GuestRaft::fit(Scenario& scenario) const {
    if (const GuestRaft& mixed = as_in(scenario); &mixed != this) return mixed.fit(scenario);
    RaftSettings& raft = scenario.setup.raft;
    // The checks may rely on a switch only if each version has it on.
    for (const SwitchRow& row : switch_rows)
        raft.*row.in_scenario = is_on(row, *this, raft) && !is_on_in_one_version(row, *this, raft);
    if (raft.reads == ReadMethod::lease && !has(Feature::leases)) raft.reads = ReadMethod::index;
    if (raft.reads == ReadMethod::index && !has(Feature::read_index)) raft.reads = ReadMethod::log;
    leave_out_steps(scenario, unsupported_features(scenario.setup));
    std::set<std::string> changes = lengthen_timeouts(scenario);
    const Duration shortest = raft.has_own_election()
                                  ? std::min(raft.election.min, raft.own_election.min)
                                  : raft.election.min;
    if (const std::uint32_t least = min_heartbeats_per_election();
        raft.heartbeat * least > shortest) {
        raft.heartbeat = std::max(shortest / least, microseconds(1));
        changes.insert(fmt::format("heartbeats are {} apart: {} needs {} in an election timeout",
                                   to_text(raft.heartbeat), title(), least));
    }
    if (fit_loads(scenario, *this))
        changes.insert(fmt::format("loads use 'put' for the requests that {} lacks", title()));
    if (adapter_.needs(WW_NEEDS_ORDERED_LINKS))
        changes.insert(fmt::format(
            "messages that arrive late or twice are dropped: {} needs ordered links", title()));
    return changes;
}

std::set<std::string> GuestRaft::lengthen_timeouts(Scenario& scenario) const {
    RaftSettings& raft = scenario.setup.raft;
    std::set<std::string> changes;
    if (raft.heartbeat < min_heartbeat()) {
        raft.heartbeat = min_heartbeat();
        changes.insert(fmt::format("heartbeats are {} apart: {} needs at least that",
                                   to_text(raft.heartbeat), title()));
    }
    const Duration least = min_election_timeout();
    if (Range<Duration>& own = raft.own_election; raft.has_own_election() && own.min < least) {
        own = {least, own.max + (least - own.min)};
        changes.insert(fmt::format("n{}'s election timeout is {}: {} needs at least {}",
                                   raft.own_election_of, to_text(own), title(), to_text(least)));
    }
    if (raft.election.min >= least) return changes;
    const Duration longer = least - raft.election.min;
    const Duration usual = raft.election.max;
    raft.election = {least, usual + longer};
    stretch_deadlines((raft.election.max.us + usual.us - 1) / usual.us, scenario);
    changes.insert(fmt::format(
        "election timeouts are {}..{}, and deadlines grow with them: {} needs at least {}",
        to_text(raft.election.min), to_text(raft.election.max), title(), to_text(least)));
    return changes;
}

bool drop_mutation(Scenario& scenario) {
    if (!scenario.setup.mutation) return false;
    scenario.setup.mutation.reset();
    scenario.setup.must.reset();
    return true;
}

}  // namespace whitewater::scenarios
