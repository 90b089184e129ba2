// Numbers the runs of a shard, and compares plans.
#include "scenarios/campaign/plan/plan.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "scenarios/host/files.hpp"
#include "scenarios/language/features.hpp"
#include "scenarios/language/quantity.hpp"
#include "sim/base/text.hpp"

namespace whitewater::campaign {

namespace {

// No shard gets this far, and products with it don't overflow.
constexpr std::uint64_t most_seeds = std::uint64_t{1} << 40;

Seeds seeds_of(const Plan& plan) {
    return plan.seeds.value_or(Seeds{1, ~std::uint64_t{0}});
}

std::uint64_t planned_failures(const Plan& plan) {
    return plan.has_planned_failure && plan.shard.number == 1 ? 1 : 0;
}

// Returns "0.2.0 with the sources 5c1e07a2b9f4".
std::string maker_of(const Plan& plan) {
    return plan.sources.empty() ? plan.version : plan.version + " with the sources " + plan.sources;
}

std::string flags_of(const Plan& plan) {
    const Words flags = plan.terms.flags();
    return flags.empty() ? "the default" : fmt::format("{}", fmt::join(flags, " "));
}

}  // namespace

Result<Shard> parse_shard(const std::string& text) {
    const std::size_t slash = text.find('/');
    const auto number = scenarios::read_count(text.substr(0, slash)).value;
    const auto count = scenarios::read_count(text.substr(slash + 1)).value;
    if (slash == std::string::npos || !number || !count)
        return about("--shard", fmt::format("'{}' is not a shard; write 3/64", text));
    if (*count == 0 || *count > max_shards)
        return about("--shard", fmt::format("there can be 1 to {} shards", max_shards));
    if (*number == 0 || *number > *count)
        return about("--shard", fmt::format("the shards are 1/{0} to {0}/{0}", *count));
    return Shard{*number, *count};
}

Result<Duration> parse_real_time(std::string text) {
    const int factor = text.ends_with('h') ? 3'600 : text.ends_with('m') ? 60 : 1;
    if (factor > 1) text.back() = 's';
    const std::optional<Duration> time = scenarios::read_duration(text).value;
    if (!time || time->us <= 0 || *time * factor > scenarios::longest_duration)
        return about("--for", "write a time of up to 277h, such as 30s, 10m, or 2h");
    return *time * factor;
}

std::uint64_t Plan::size() const {
    const Seeds all = seeds_of(*this);
    const std::uint64_t skipped = shard.number - 1;
    if (all.last - all.first < skipped) return 0;
    const std::uint64_t further = (all.last - all.first - skipped) / shard.count;
    return (std::min(further, most_seeds) + 1) * scenarios.size() + planned_failures(*this);
}

RunId Plan::at(std::uint64_t position) const {
    const std::uint64_t first = seeds_of(*this).first + shard.number - 1;
    if (position < planned_failures(*this)) return {first, scenarios.size()};
    position -= planned_failures(*this);
    return {first + position / scenarios.size() * shard.count, position % scenarios.size()};
}

std::string Plan::name_of_scenario(std::size_t index) const {
    return index == scenarios.size() ? "the planned failure" : scenarios[index].name;
}

std::string Plan::line_for_left_out(const scenarios::Exemption& scenario) const {
    return printable(fmt::format("not applicable to {}: {}: {}",
                                 scenarios::name_for_people(raft_title), scenario.what,
                                 scenario.reason));
}

Plan plan_of(const SimulationOptions& options, const std::vector<scenarios::Scenario>& scenarios,
             Plan plan) {
    for (const scenarios::Scenario& scenario : scenarios)
        plan.scenarios.push_back({printable(scenario.source.file),
                                  fmt::format("{}\n", fmt::join(scenario.source.lines, "\n"))});
    for (const scenarios::Scenario& scenario : scenarios)
        plan.asks_for_snapshots |= features_of(scenario).contains(scenarios::Feature::snapshots);
    const scenarios::RaftUnderTest raft = options.raft();
    plan.declared = features_declared_by(raft.has_old_version() ? raft.guest->mixed() : raft.guest);
    plan.options.known.insert_range(options.saved.known);
    plan.options.fail_on = options.saved.fail_on;
    plan.left_out = options.left_out;
    plan.upgrade_notes = options.upgrade_notes;
    plan.raft_option = options.raft_option;
    if (options.guest == nullptr) {
        plan.raft_source = options.raft_option.empty() ? "" : "--no-project";
        return plan;
    }
    plan.ignores_project = options.ignores_project;
    plan.raft = raft.name + options.sources_of_program;
    plan.raft_title = raft.title();
    plan.raft_name = raft.adapter()->name();
    plan.raft_source = options.guest->option();
    plan.terms = options.terms;
    return plan;
}

std::string difference(const Plan& a, const Plan& b) {
    if (a.version != b.version || a.sources != b.sources)
        return fmt::format("another version of Whitewater ({}, not {})", maker_of(b), maker_of(a));
    if (a.terms != b.terms && !a.raft.empty() && !b.raft.empty())
        return fmt::format("other options ({}, not {})", flags_of(b), flags_of(a));
    if (a.raft != b.raft) return b.raft.empty() ? "another Raft" : "another Raft, " + b.raft;
    if (a.scenarios != b.scenarios || a.is_swarm != b.is_swarm) return "other scenarios";
    if (a.seeds != b.seeds) return "other seeds";
    if (a.shard.count != b.shard.count) return "a different number of shards";
    if (a.options != b.options || a.has_planned_failure != b.has_planned_failure)
        return "other options";
    return {};
}

}  // namespace whitewater::campaign
