// Lists the settings and steps that another Raft doesn't get.
#include "scenarios/run/steps/fitted_scenario.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <utility>

#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/language/applicability.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/run/faults/administrator.hpp"
#include "scenarios/run/setup/guest_raft.hpp"

namespace whitewater::scenarios {

namespace {

// Returns a note that `what` was left out because the Raft lacks the feature. `id` is, for example,
// "setting.batch".
Exemption for_lack_of(Feature feature, std::string id, std::string what) {
    return {std::move(id), std::move(what), std::string(row_of(feature).if_lacking)};
}

Exemption for_need(Feature feature, std::string what) {
    return for_lack_of(feature, fmt::format("needs.{}", row_of(feature).word), std::move(what));
}

}  // namespace

// Fits a scenario to the Raft under test, which is ours if `guest` is null. It leaves out the
// settings, steps, and chaos clauses that this Raft can't meet, and notes an exemption for each, so
// that the result says what wasn't tested.
FittedScenario::FittedScenario(const Scenario& written, const GuestRaft* guest)
    : written_(written), guest_(guest) {
    const std::set<Feature> lacking =
        guest == nullptr ? lacking_in_our_raft : guest->unsupported_features(written.setup);
    if (guest == nullptr) {
        if (written.setup.raft.yields != Ratio{} || written.setup.raft.stalls != Ratio{})
            exemptions_.push_back(
                for_lack_of(Feature::threads, "setting.stalls", "'raft yields' and 'raft stalls'"));
        // The scenario is copied into `fitted_` only if something has to change, or will be added.
        if (written.steps.empty()) fitted_ = written;
        if (note_steps(lacking)) leave_out_steps(fitted_.emplace(written), lacking);
    } else {
        guest->fit(fitted_.emplace(written));
        note_settings();
        note_timeouts();
        note_steps(lacking);
    }
    leave_out_clauses(lacking);
    cover_own_election();
    if (guest != nullptr && guest->is_mixed()) cover_versions();
    cover_restarts();
    if (guest != nullptr) note_needs();
}

// Notes the guest's needs that change each run, or that keep a swarm from drawing some scenarios.
void FittedScenario::note_needs() {
    if (guest_->adapter().needs(WW_NEEDS_SAVES_FIRST))
        exemptions_.push_back({"needs.saves-first", "the order of actions",
                               "the saves of each call are moved before its other actions"});
    if (!written_.source.is_random) return;
    for (const auto& [feature, what] : {std::pair{Feature::single_voter, "clusters with one voter"},
                                        {Feature::two_voters, "clusters with two voters"},
                                        {Feature::frozen_clocks, "frozen clocks"}})
        if (!guest_->has(feature)) exemptions_.push_back(for_need(feature, what));
}

void FittedScenario::append(const Step& written) {
    Scenario alone;
    alone.setup = written_.setup;
    alone.steps = {written};
    const FittedScenario fitted(alone, guest_);
    for (const Exemption& exemption : fitted.exemptions_)
        if (!std::ranges::contains(exemptions_, exemption)) exemptions_.push_back(exemption);
    warnings_.append_range(fitted.warnings_);
    fitted_->steps.reserve(max_live_steps);
    labeler_.label(fitted_->steps.emplace_back(fitted.scenario().steps.front()));
}

std::set<Feature> FittedScenario::lacking() const {
    return guest_ == nullptr ? std::set<Feature>() : guest_->unsupported_features();
}

void FittedScenario::leave_out_clauses(const std::set<Feature>& lacking) {
    const std::vector<UnmetLine> lines = unmet_clauses(written_, lacking);
    if (lines.empty()) return;
    for (const UnmetLine& line : lines) {
        exemptions_.push_back(
            {"not_applicable.clause", fmt::format("'{}'", line.text), line.reason});
        if (!line.is_optional)
            warnings_.push_back("not applicable, and left out: " + to_text(line));
    }
    if (!fitted_) fitted_ = written_;
    remove_unmet_clauses(*fitted_, lacking);
}

void FittedScenario::cover_own_election() {
    if (!written_.setup.raft.has_own_election()) return;
    if (!fitted_) fitted_ = written_;
    RaftSettings& raft = fitted_->setup.raft;
    usual_election_ = raft.election;
    raft.election = {std::min(raft.election.min, raft.own_election.min),
                     std::max(raft.election.max, raft.own_election.max)};
}

// hashicorp/raft 1.6 has no pre-vote, and 1.7 has it on by default. An operator who upgrades n1
// gets it there, although the checks can't rely on it. So the servers start with the written
// switches, and each version takes those that it supports.
void FittedScenario::cover_versions() {
    first_setup_ = fitted_->setup;
    first_setup_->raft.pre_vote = written_.setup.raft.pre_vote;
    first_setup_->raft.check_quorum = written_.setup.raft.check_quorum;
}

// After `restart n1 with pre-vote off`, n1 may disturb the leader, although the setup has pre-vote.
// So the checks get the weakest value that any server may have.
void FittedScenario::cover_restarts() {
    for (const Step& step : written_.steps) {
        const ServerSettings* settings = new_settings_in(step);
        if (settings == nullptr) continue;
        if (!fitted_) fitted_ = written_;
        if (!first_setup_) first_setup_ = fitted_->setup;
        Setup changed = fitted_->setup;
        settings->apply_to(changed);
        RaftSettings& weakest = fitted_->setup.raft;
        weakest.pre_vote &= changed.raft.pre_vote;
        weakest.check_quorum &= changed.raft.check_quorum;
        weakest.batch = std::min(weakest.batch, changed.raft.batch);
        weakest.inflight = std::min(weakest.inflight, changed.raft.inflight);
    }
}

kv::ConsensusFactory FittedScenario::with_timeouts(kv::ConsensusFactory factory) const {
    if (!usual_election_) return factory;
    return [this, create = std::move(factory)](raft::Settings settings) {
        const RaftSettings& raft = fitted_->setup.raft;
        const Range<Duration>& timeout =
            settings.self == node(raft.own_election_of) ? raft.own_election : *usual_election_;
        settings.election_min = timeout.min;
        settings.election_max = timeout.max;
        return create(settings);
    };
}

void FittedScenario::note_settings() {
    Setup setup = written_.setup;
    for (const SettingRow& row : setting_rows(setup)) {
        const std::optional<Feature> need = feature_for(row);
        if (!need || guest_->has(*need)) continue;
        if (!writes(written_, row.setting) && !is_changed(row)) continue;
        const std::string_view name = row.part().empty() ? row.words : row.part();
        exemptions_.push_back(
            for_lack_of(*need, fmt::format("setting.{}", name), fmt::format("'{}'", row.words)));
        const std::vector<GuestRaft>& versions = guest_->versions();
        const auto has_need = [&need](const GuestRaft& version) { return version.has(*need); };
        const bool is_switch = row.uses.guests.if_off.has_value();
        if (is_switch && std::ranges::any_of(versions, has_need))
            exemptions_.back().reason = "only one of the two versions can run with this value";
        else
            ignored_settings_.push_back(exemptions_.back().what);
    }
}

void FittedScenario::note_timeouts() {
    const RaftSettings& asked = written_.setup.raft;
    const RaftSettings& fitted = fitted_->setup.raft;
    const char* reason = "this Raft needs longer timeouts";
    if (fitted.election != asked.election || fitted.own_election != asked.own_election)
        exemptions_.push_back({"setting.election", "'raft election'", reason});
    if (fitted.heartbeat != asked.heartbeat)
        exemptions_.push_back({"setting.heartbeat", "'raft heartbeat'",
                               fitted.heartbeat > asked.heartbeat
                                   ? reason
                                   : "this Raft needs more heartbeats in an election timeout"});
}

// Returns true if a step is `just with` a lacking feature.
bool FittedScenario::note_steps(const std::set<Feature>& lacking) {
    std::map<Feature, std::vector<std::string>> left_out;
    for (const Step& step : written_.steps)
        if (const auto feature = just_with(step.action); feature && lacking.contains(*feature))
            left_out[*feature].push_back(fmt::format("'{}'", step.cause));
    for (const auto& [feature, steps] : left_out)
        exemptions_.push_back(for_lack_of(feature,
                                          fmt::format("just_with.{}", row_of(feature).word),
                                          fmt::format("{}", fmt::join(steps, ", "))));
    return !left_out.empty();
}

void FittedScenario::name_ignored_settings(Finding& finding) const {
    if (ignored_settings_.empty()) return;
    finding.sentence.insert(
        0, fmt::format("this Raft ignores {}, and ", kv::joined(ignored_settings_)));
}

std::vector<Exemption> FittedScenario::exemptions(const Administrator& administrator) const {
    std::vector<Exemption> list = exemptions_;
    for (const Feature feature : administrator.avoided())
        list.push_back(for_need(feature, "some membership changes"));
    return list;
}

}  // namespace whitewater::scenarios
