// The origin of a campaign's runs, as the later stages see it.
#pragma once

#include <string>

#include "tools/whitewater/campaign/runs/runs.hpp"

namespace whitewater::tools {

// A run, as it first happened.
struct OriginalRun {
    scenarios::Scenario scenario;  // with its seed
    SimulationOptions options;
};

// Describes the runs of a command, so that later stages can name and repeat them.
class RunSource {
  public:
    virtual ~RunSource() = default;

    // Returns the command that repeats a failure.
    virtual std::string command_for(const scenarios::FailedRun& failed) const = 0;
    // Returns the folder for a failure, or an empty string if it should not be saved.
    virtual std::string folder_for(const scenarios::Finding& finding) const = 0;
    // Does the same for a failure that the base may have, too. Only `test` has a base.
    virtual std::string folder_for_suspect(const scenarios::Finding&) const { return {}; }
    // Returns false for `merge`, which only reads logs.
    virtual bool can_repeat() const { return true; }
    // REQUIRES: can_repeat().
    virtual OriginalRun original(const RunId& run) const = 0;
};

// The runs of a search, or of one of its shards, whose results are in `folder`.
class SearchSource final : public RunSource {
  public:
    // The arguments must outlive this object. `merge` has no `runs`, and changes `folder` for each
    // shard.
    SearchSource(const Plan& plan, const std::string& folder, const Runs* runs)
        : plan_(plan), folder_(folder), runs_(runs) {}

    std::string command_for(const scenarios::FailedRun& failed) const override;
    std::string folder_for(const scenarios::Finding& finding) const override;
    bool can_repeat() const override { return runs_ != nullptr; }
    OriginalRun original(const RunId& run) const override;

  private:
    const Plan& plan_;
    const std::string& folder_;
    const Runs* runs_;
};

}  // namespace whitewater::tools
