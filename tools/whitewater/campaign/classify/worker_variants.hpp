// Gives the classifier its variants of the Raft, whose trials run in worker processes.
#pragma once

#include <functional>
#include <optional>
#include <set>

#include "scenarios/triage/variants.hpp"
#include "tools/whitewater/campaign/classify/trials.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::tools {

// Builds and opens the release that stands in for a base. Returns null if that fails.
using ReleaseOpener = std::function<std::shared_ptr<Guest>()>;

class WorkerVariants final : public scenarios::Variants {
  public:
    // A search has many failures of upgrades to compare, so it gives each less time than `run`.
    enum class Effort : std::uint8_t { brief, thorough };

    // `options` has the base, if any. `show_comparison` is called while that is compared. `line`
    // must outlive this object.
    struct Setup {
        OriginalRunLookup original_of;
        SimulationOptions options{};
        Effort effort = Effort::thorough;
        std::function<void()> show_comparison{};
        ReleaseOpener open_release{};
    };
    WorkerVariants(Setup setup, ProgressLine& line);

    std::optional<scenarios::BaseVariants> for_base() override;
    std::optional<scenarios::BaseVariants> for_release() override;
    std::optional<scenarios::UpgradeVariants> for_upgrade(
        const scenarios::FailedRun& failed) override;
    bool is_interrupted() const override { return setup_.options.is_interrupted(); }

    // Ends the workers of the change and the base. They hold memory, and as forks of this process,
    // they don't know a run that has been added since.
    void end_workers();

  private:
    std::optional<scenarios::BaseVariants> compare_with(const std::shared_ptr<Guest>& base);

    Setup setup_;
    ProgressLine& line_;
    std::optional<Trials> change_;
    std::optional<Trials> base_;
    std::set<std::pair<RunId, std::string>> announced_;  // the failures of upgrades, by run and ID
};

}  // namespace whitewater::tools
