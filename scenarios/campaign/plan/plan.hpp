// The plan of a campaign: which runs it consists of, and in which order.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/campaign/options/seeds.hpp"
#include "scenarios/campaign/options/simulation_options.hpp"
#include "scenarios/campaign/plan/source_hash.hpp"
#include "scenarios/campaign/plan/untried_features.hpp"
#include "scenarios/verdict/tally.hpp"

namespace whitewater::campaign {

// Shard 2/3 has the second, the fifth, the eighth seed, and so on.
struct Shard {
    std::uint64_t number = 1;
    std::uint64_t count = 1;
    friend bool operator==(const Shard&, const Shard&) = default;
};
inline constexpr std::uint64_t max_shards = 100'000;

// Reads "2/3".
Result<Shard> parse_shard(const std::string& text);

// Reads the value of --for: a duration of the scenario language, or minutes or hours.
Result<Duration> parse_real_time(std::string text);

struct ScenarioText {
    std::string name;
    std::string text;  // empty: the swarm draws everything
    friend bool operator==(const ScenarioText&, const ScenarioText&) = default;
};

// The planned failure counts as the scenario after the last one.
using scenarios::RunId;

// All scenarios run with the first seed, then all with the next one, and so on. So the runs that
// are done can always be described by their number.
struct Plan {
    std::string version = WHITEWATER_VERSION;
    std::string sources{hash_of_sources()};  // empty in a plan of version 0.1.0
    std::string raft;                        // its title and hash; empty: ours
    std::string raft_title;                  // its name and version
    std::string raft_name;
    std::string raft_source;       // the options that say where it is, such as "--raft @etcd"
    std::string raft_option;       // as in SimulationOptions
    bool ignores_project = false;  // it names a Raft in a project, and lacks that one's options
    rafts::Guest::Terms terms;
    DeclaredFeatures declared;  // empty in a plan of a version before 0.5.0
    std::vector<ScenarioText> scenarios;
    bool asks_for_snapshots = false;             // one of those does; only `run` needs this
    std::vector<scenarios::Exemption> left_out;  // the scenarios that this Raft can't run
    std::vector<std::string> upgrade_notes;      // on changes that the upgrade doesn't test
    scenarios::SavedOptions options;
    bool is_swarm = false;
    bool has_planned_failure = false;  // it is the first run of the first shard
    std::optional<Seeds> seeds;        // nullopt: from 1 on
    Shard shard;

    // These can end the campaign before its last seed. They may change when it is resumed.
    std::optional<Duration> lasting;  // real time
    bool ends_at_failure = false;

    // Returns the number of runs in this shard.
    std::uint64_t size() const;
    // Returns a run of this shard. REQUIRES: position < size().
    RunId at(std::uint64_t position) const;
    bool is_planned_failure(const RunId& run) const { return run.scenario == scenarios.size(); }
    // Returns true if the swarm draws this scenario without any file.
    bool is_all_drawn(std::size_t index) const {
        return index < scenarios.size() && scenarios[index].text.empty();
    }
    std::string name_of_scenario(std::size_t index) const;
    // Returns "not applicable to libmine 1.4.0: a.scenario: ...", without a line end.
    std::string line_for_left_out(const scenarios::Exemption& scenario) const;
};

// Returns `plan` with these scenarios, and with the Raft of the options.
Plan plan_of(const SimulationOptions& options, const std::vector<scenarios::Scenario>& scenarios,
             Plan plan = {});

// Returns why the plans can't be shards of one campaign, such as "other seeds". Returns an empty
// string if they can.
std::string difference(const Plan& a, const Plan& b);

}  // namespace whitewater::campaign
