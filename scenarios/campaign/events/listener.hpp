// The events through which a campaign tells its caller what it is doing. It never prints.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "scenarios/host/notifier.hpp"
#include "scenarios/triage/causes/failed_runs.hpp"
#include "sim/base/time.hpp"

namespace whitewater::campaign {

struct ListedFailure;
struct Plan;
class Summary;

struct SearchProgress {
    Duration elapsed;  // including the time before --resume
    double done = 0;   // from 0 to 1
    std::uint64_t runs = 0;
    double runs_per_second = 0;
};

// Work on a single failure, such as shrinking it.
struct TaskProgress {
    std::string_view task;  // "shrinking: 12 steps, 340 events"
    Duration used{};
    Duration limit{};  // 0: it has none
};

enum class ShrinkReason : std::uint8_t {
    first_with_id,
    example_of_cause,
    start_of_harm_search,  // an earlier process has shrunk it, but the search needs the result
};

// All events come from the process that has started the campaign. A forked worker uses its copy of
// the listener only for a note that it can't save its coverage.
class Listener : public host::Notifier {
  public:
    // A search begins or resumes its runs.
    virtual void on_search(const Plan&, std::uint64_t /*seed*/, const std::string& /*folder*/) {}
    // Comes after each run of a search, and during a long one.
    virtual void on_progress(const SearchProgress&, const Summary&) {}

    // The stages of a failure (save/failure.hpp). Only the first failure of its kind has events.
    //
    // A failure was found, and its folder has the files that repeat it.
    virtual void on_failure(const scenarios::FailedRun&, const Plan&) {}
    // The same for a failure of which it is still open whether the base has it, too.
    virtual void on_suspect(const scenarios::FailedRun&, const Plan&) {}
    // A failure is next to be shrunk. If it has no report yet, it gets that first.
    virtual void on_shrinking(const scenarios::FailedRun&, ShrinkReason) {}
    virtual void on_reporting(const scenarios::FailedRun&) {}
    // The folder has the shrunk run and its report. The entry doesn't count runs.
    virtual void on_shrunk(const ListedFailure&) {}
    virtual void on_harm_search(const scenarios::Finding&) {}

    // A task begins that may take minutes, but can't tell how far it is.
    virtual void on_slow_task(std::string_view /*task*/) {}
    virtual void on_task(const TaskProgress&) {}
    // The search or the task whose progress came last has ended.
    virtual void on_idle() {}
};

}  // namespace whitewater::campaign
