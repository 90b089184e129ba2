// Answers for a guest from its declarations, and otherwise for our own Raft.
#include "scenarios/run/setup/raft_under_test.hpp"

#include "scenarios/language/applicability.hpp"
#include "scenarios/run/setup/guest_raft.hpp"

namespace whitewater::scenarios {

std::string RaftUnderTest::title() const {
    return guest != nullptr ? guest->title() : name_for_people(name);
}

const raft::guest::Adapter* RaftUnderTest::adapter() const {
    return guest != nullptr ? &guest->adapter() : nullptr;
}

bool RaftUnderTest::declares(std::uint64_t flag) const {
    return guest != nullptr && guest->adapter().supports(flag);
}

raft::Traits RaftUnderTest::traits() const {
    return guest != nullptr ? guest->adapter().traits() : raft::Traits{};
}

OptionValues RaftUnderTest::option_defaults() const {
    OptionValues defaults;
    if (guest == nullptr) return defaults;
    for (const auto& option : guest->adapter().options()) defaults[option.name] = option.values[0];
    return defaults;
}

sim::CheckedFiles RaftUnderTest::checked_files() const {
    return guest != nullptr ? guest->checked_files() : sim::CheckedFiles();
}

bool RaftUnderTest::has_old_version() const {
    return guest != nullptr && guest->mixed() != nullptr;
}

RaftUnderTest RaftUnderTest::as_in(const Scenario& scenario) const {
    RaftUnderTest running = *this;
    if (guest != nullptr) running.guest = &guest->as_in(scenario);
    return running;
}

bool RaftUnderTest::has_same_switches(const Scenario& scenario) const {
    return guest == nullptr || guest->has_same_switches(scenario);
}

std::string RaftUnderTest::obstacle(const Scenario& scenario) const {
    return guest != nullptr ? guest->obstacle(scenario) : obstacle_for_our_raft(scenario);
}

bool RaftUnderTest::accepts(const Scenario& scenario) const {
    return guest == nullptr || guest->obstacle(scenario).empty();
}

Setup RaftUnderTest::setup_for(const Scenario& scenario) const {
    if (guest == nullptr) return scenario.setup;
    Scenario fitted = scenario;
    guest->fit(fitted);
    return std::move(fitted.setup);
}

void RaftUnderTest::configure(kv::ClusterSettings& settings, const Setup& setup) const {
    settings.can_replace = is_ours();
    if (guest == nullptr) return;
    settings.quorums = guest->quorums();
    settings.obeys_pre_vote = setup.raft.pre_vote;
    settings.world.checked_files = guest->rotting_files(setup);
    settings.raft.mixes_versions = guest->is_mixed();
    settings.raft.runs_old_version = guest->is_mixed();
}

std::string name_for_people(const std::string& raft) {
    return raft.empty() ? "Whitewater's own Raft" : raft;
}

}  // namespace whitewater::scenarios
