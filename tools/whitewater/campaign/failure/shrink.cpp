// Shows the shrinker's progress, and writes its result.
#include <fmt/format.h>

#include "tools/whitewater/campaign/failure/to_shrink.hpp"
#include "tools/whitewater/campaign/failure/worker_folder_writer.hpp"
#include "tools/whitewater/campaign/workers/pool_executor.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/interrupt.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

using scenarios::Shrunk;
using scenarios::Verdict;

namespace {

class Shrink {
  public:
    Shrink(const SimulationOptions& options, std::string output)
        : options_(options), output_(std::move(output)) {}

    int run(const FailureFile& file) {
        const std::optional<scenarios::Scenario> failing = first_failure(file, executor_);
        progress_.clear();
        if (!failing)
            return exit_code(is_interrupted() ? Verdict::interrupted : Verdict::expectation);
        scenarios::Shrinker shrinker(executor_, [this](const Shrunk& best) { show(best); });
        const std::optional<Shrunk> shrunk = shrinker.shrink(*failing);
        progress_.clear();
        if (!shrunk && is_interrupted()) return exit_code(Verdict::interrupted);
        if (!shrunk) {
            print_err("{}: the failure did not happen again, so the run is not deterministic\n",
                      file.scenario.source.file);
            return exit_code(Verdict::nondeterministic);
        }
        write(*shrunk);
        if (output_.empty() && !file.folder.empty() && !is_interrupted())
            renew(file, *failing, *shrunk);
        return is_interrupted() ? exit_code(Verdict::interrupted) : 0;
    }

  private:
    void show(const Shrunk& best) {
        if (line_.empty()) events_at_first_ = best.events;
        line_ = fmt::format("{} steps, {} events", best.scenario.steps.size(), best.events);
        show_progress();
    }
    void show_progress() {
        if (line_.empty()) return progress_.show("looking for the failure");
        progress_.show(fmt::format("shrinking: {}, {} runs", line_, ++shown_));
    }

    // All files of a folder must tell of one failure, with the options that it remembers.
    void renew(const FailureFile& file, const scenarios::Scenario& failing, const Shrunk& shrunk) {
        const scenarios::Finding& found = shrunk.finding;
        const SavedVerdict& saved = file.saved;
        const bool is_same =
            (saved.id == found.id || saved.id == found.signature || saved.id == found.old_id) &&
            saved.raft.empty() == options_.raft().empty() && saved.terms == options_.terms &&
            saved.options == options_;
        const FailureFolder folder(file.folder);
        if (!is_same)
            return print_err("{} stays as it is, because its failure or its options differ\n",
                             file.folder);
        const bool is_written = scenarios::may_lead_to_harm(found.id)
                                    ? writer_.add_with_harm(folder, failing, shrunk)
                                    : writer_.add(folder, shrunk);
        progress_.clear();
        if (!is_written) return;
        if (const std::string note = folder.harm_note(); !note.empty()) print_err("{}\n", note);
        print_err("wrote {}\n", folder.file(failure_files::report));
    }

    void write(const Shrunk& shrunk) {
        const std::string text = writer_.text_of(shrunk);
        if (output_.empty())
            print_lines(with_wrapped_comment(text, terminal_width()));
        else if (!write_file(output_, text))
            return;
        flush_output();
        if (is_interrupted()) print_err("interrupted; this is the shortest scenario so far\n");
        // Rounder times can make a simpler run longer.
        const std::string saved =
            shrunk.events < events_at_first_
                ? fmt::format(" from {} events to {},", events_at_first_, shrunk.events)
                : "";
        print_err("shrunk {}{} in {} runs\n", shrunk.finding.id, saved, shrunk.runs);
        if (output_.empty()) return;
        print_out("{} steps; reproduce with\n  {}\n", shrunk.scenario.steps.size(),
                  writer_.command_for(output_, shrunk.scenario.setup.seed));
    }

    const SimulationOptions& options_;
    std::string output_;
    std::string line_;
    std::uint64_t events_at_first_ = 0;
    std::uint64_t shown_ = 0;
    ProgressLine progress_;
    WorkerFolderWriter writer_{options_, progress_};
    PoolExecutor executor_{options_, [this] { show_progress(); }};
};

}  // namespace

int shrink_failure(const FailureFile& file, const SimulationOptions& options,
                   const std::string& output) {
    return Shrink(options, output).run(file);
}

}  // namespace whitewater::tools
