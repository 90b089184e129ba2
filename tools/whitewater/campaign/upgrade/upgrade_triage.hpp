// Finds out which failures of a campaign belong to the upgrade. That labels them, and excuses none.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "scenarios/failure/cause/failed_runs.hpp"
#include "scenarios/failure/report/upgrade_verdict.hpp"
#include "tools/whitewater/campaign/stages/run_source.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::tools {

class UpgradeTriage {
  public:
    // A search has many failures to compare, so it gives each less time than `run` does.
    enum class Effort : std::uint8_t { brief, thorough };

    // `source` and `line` must outlive this object.
    UpgradeTriage(const RunSource& source, ProgressLine& line, Effort effort)
        : source_(source), line_(line), effort_(effort) {}

    // Compares the failure with each version alone, unless that was done before. Returns nullopt if
    // its run has only one version, or after Ctrl-C. REQUIRES: the source can repeat its runs.
    std::optional<scenarios::UpgradeVerdict> verdict_on(const scenarios::FailedRun& failed);

    // Compares a few runs of each kind, until one belongs to the upgrade. An old bug and the
    // upgrade may both cause stale reads, and the old bug must not stand for both.
    void sample(const scenarios::RunList& runs);

    // Returns true if a failure with the symptom of a known bug belongs to the upgrade. Known bugs
    // can be frequent, so it compares only the first runs with each symptom.
    bool only_looks_known(const scenarios::FailedRun& failed);

    // Returns true if the failure is known to belong to the upgrade. It starts no run.
    bool blames_upgrade(const scenarios::FailedRun& failed) const;

  private:
    const RunSource& source_;
    ProgressLine& line_;
    Effort effort_;
    // By the run, and the ID with which the failure began.
    std::map<std::pair<RunId, std::string>, scenarios::UpgradeVerdict> verdicts_;
};

}  // namespace whitewater::tools
