// Runs scenarios in a test's process although they crash or hang the code under test.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "scenarios/run/run.hpp"
#include "scenarios/workers/worker.hpp"

namespace whitewater::test::detail {

// While this object lives, each run with run_options() first takes place in a forked worker. If
// that dies, the run then ends just before the fatal event, and has the crash as its finding. So it
// can be shrunk, recorded, and reported like any other failure.
class CrashForesight {
  public:
    explicit CrashForesight(std::optional<Time> hung_at);  // as in FatalRun
    ~CrashForesight();
    CrashForesight(const CrashForesight&) = delete;
    CrashForesight& operator=(const CrashForesight&) = delete;

    // Returns false if the scenario crashes outside of its events, such as in a destructor.
    bool can_run_safely(const scenarios::Scenario& scenario);

  private:
    std::optional<scenarios::Abort> foresee(const scenarios::Scenario& scenario,
                                            const scenarios::RunOptions& options);
    std::optional<scenarios::Abort> death_in(const scenarios::Scenario& scenario,
                                             scenarios::RunOptions options) const;

    std::optional<Time> hung_at_;
    std::optional<scenarios::Abort> false_hang_;
    workers::HangLimits limits_;
    std::map<std::string, scenarios::Abort> deaths_;  // by scenario, because a hang takes long
};

}  // namespace whitewater::test::detail
