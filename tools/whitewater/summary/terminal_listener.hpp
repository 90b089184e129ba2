// Prints the events of a campaign to standard error.
#pragma once

#include <optional>
#include <string>

#include "scenarios/campaign/events/listener.hpp"
#include "scenarios/campaign/summarize/digest.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::tools {

// A terminal shows the progress in one live line. A log gets a new line from time to time.
class TerminalListener final : public campaign::Listener {
  public:
    struct Options {
        bool prints_shrunk = true;  // `run` has printed the failure already
        bool verbose = false;
    };
    TerminalListener() = default;
    explicit TerminalListener(Options options) : options_(options) {}

    void on_note(std::string_view text) override { cleared_console().on_note(text); }
    void on_warning(const Diagnostic& warning) override { cleared_console().on_warning(warning); }
    void on_build(std::string_view script) override { cleared_console().on_build(script); }
    void on_output(std::string_view bytes) override { console().on_output(bytes); }
    void on_lost_file(std::string_view why) override { cleared_console().on_lost_file(why); }

    void on_search(const campaign::Plan& plan, std::uint64_t seed,
                   const std::string& folder) override;
    void on_progress(const campaign::SearchProgress& progress,
                     const campaign::Summary& summary) override;
    void on_failure(const scenarios::FailedRun& failed, const campaign::Plan& plan) override;
    void on_suspect(const scenarios::FailedRun& failed, const campaign::Plan& plan) override;
    void on_shrinking(const scenarios::FailedRun& failed, campaign::ShrinkReason reason) override;
    void on_reporting(const scenarios::FailedRun& /*failed*/) override { begin_slow_work(); }
    void on_shrunk(const campaign::ListedFailure& entry) override;
    void on_harm_search(const scenarios::Finding& finding) override;
    void on_slow_task(std::string_view task) override;
    void on_task(const campaign::TaskProgress& progress) override;
    void on_idle() override { line_.clear(); }

    // Prints the failure that was shrunk last, unless that has been done. If no slow work follows a
    // shrink, the final summary does, and says the same.
    void begin_slow_work();
    // Shows the progress of a command that executes its own runs.
    void show(const ProgressSnapshot& progress) { line_.show(progress); }

  private:
    host::Notifier& cleared_console();
    void announce(const char* opening, const scenarios::FailedRun& failed,
                  const campaign::Plan& plan);

    Options options_;
    ProgressLine line_;
    bool is_log_ = !ProgressLine::is_visible();
    host::Stopwatch since_search_line_;
    host::Stopwatch since_task_line_;
    std::string last_printed_id_;
    std::optional<campaign::ListedFailure> unprinted_;
};

}  // namespace whitewater::tools
