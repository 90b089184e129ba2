// whitewater shrink: finds the shortest scenario that fails in the same way.
#include "scenarios/campaign/runs/pool_executor.hpp"
#include "scenarios/campaign/save/worker_folder_writer.hpp"
#include "scenarios/campaign/trials/trials.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/host/outputs.hpp"
#include "scenarios/triage/causes/failure_pattern.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/replay/to_shrink.hpp"
#include "tools/whitewater/summary/terminal_listener.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/output/wrap.hpp"

namespace whitewater::tools {

using scenarios::Shrunk;
using scenarios::Verdict;

namespace {

// Shows the shrinker's progress. Writes the shortest scenario to `output`, or prints it if that is
// empty. Then a folder gets it, too.
class Shrink {
  public:
    Shrink(const campaign::SimulationOptions& options, std::string output)
        : options_(options), output_(std::move(output)) {}

    int run(const FailureFile& file) {
        const std::optional<scenarios::Scenario> failing = first_failure(file, executor_);
        terminal_.on_idle();
        if (!failing)
            return exit_code(host::is_interrupted() ? Verdict::interrupted : Verdict::expectation);
        const std::optional<Shrunk> shrunk = shrink(file, *failing);
        terminal_.on_idle();
        if (!shrunk && host::is_interrupted()) return exit_code(Verdict::interrupted);
        if (!shrunk) {
            print_err("{}: the failure did not happen again, so the run is not deterministic\n",
                      file.scenario.source.file);
            return exit_code(Verdict::nondeterministic);
        }
        write(*shrunk);
        if (updates_folder(file)) renew(file, *failing, *shrunk);
        if (const auto& error = writer_.recording_error()) return report_internal_error(*error);
        return host::is_interrupted() ? exit_code(Verdict::interrupted) : 0;
    }

  private:
    std::optional<Shrunk> shrink(const FailureFile& file, const scenarios::Scenario& failing) {
        const auto shrink_with = [&](scenarios::Shrinker::Guard guard) {
            scenarios::Shrinker shrinker(executor_, [&](const Shrunk& best) { show(file, best); });
            shrinker.set_guard(std::move(guard));
            return shrinker.shrink(failing, scenarios::beginning_of);
        };
        return campaign::shrink_alone({failing, options_, file.folder}, terminal_, shrink_with);
    }

    void show(const FailureFile& file, const Shrunk& best) {
        const scenarios::FailureFolder folder(file.folder);
        if (updates_folder(file) && is_saved_failure(file, best) &&
            !folder.has(scenarios::failure_files::shrunk))
            writer_.announce_if_short(folder, best);
        if (line_.empty()) events_at_first_ = best.events;
        line_ = fmt::format("{} steps, {} events", best.scenario.steps.size(), best.events);
        show_progress();
    }
    void show_progress() {
        if (line_.empty()) return terminal_.on_task({"looking for the failure"});
        terminal_.on_task({fmt::format("shrinking: {}, {} runs", line_, ++shown_)});
    }

    bool updates_folder(const FailureFile& file) const {
        return output_.empty() && !file.folder.empty();
    }

    // All files of a folder must tell of one failure, with the options that it remembers.
    bool is_saved_failure(const FailureFile& file, const Shrunk& shrunk) const {
        const scenarios::SavedVerdict& saved = file.saved;
        return shrunk.finding.is_stored_as(saved.finding.id) &&
               saved.raft.empty() == options_.raft().is_ours() &&
               saved.raft_flags == options_.terms.flags() && saved.options == options_.saved;
    }

    void renew(const FailureFile& file, const scenarios::Scenario& failing, const Shrunk& shrunk) {
        const scenarios::FailureFolder folder(file.folder);
        if (!is_saved_failure(file, shrunk))
            return print_err("{} stays as it is, because its failure or its options differ\n",
                             file.folder);
        // The search for harm may be interrupted, so the result is saved first. If the folder has
        // it already, its report may tell of harm, and stays until the search has ended.
        const bool is_saved =
            !host::is_interrupted() && folder.has(scenarios::failure_files::harm_note) &&
            folder.text_of(scenarios::failure_files::shrunk) == writer_.text_of(shrunk);
        if (!is_saved && !writer_.add_shrunk(folder, shrunk)) return;
        if (scenarios::may_lead_to_harm(shrunk.finding.id)) {
            print_err(
                "saved the shrunk run; searching for harm that it leads to, for up to {} minutes\n"
                "  Ctrl-C stops here\n",
                campaign::time_of_a_stage / std::chrono::minutes(1));
            if (!writer_.search_harm_and_add(folder, failing, shrunk,
                                             campaign::HarmEffort::thorough))
                return;
        }
        if (const std::string note = folder.harm_note(); !note.empty()) print_err("{}\n", note);
        print_err("wrote {}\n", folder.file(scenarios::failure_files::report));
    }

    void write(const Shrunk& shrunk) {
        const std::string text = writer_.text_of(shrunk);
        if (output_.empty())
            print_lines(with_wrapped_comment(text, terminal_width()));
        else if (!write_output(output_, text))
            return;
        flush_output();
        if (host::is_interrupted())
            print_err("interrupted; this is the shortest scenario so far\n");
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

    const campaign::SimulationOptions& options_;
    std::string output_;
    std::string line_;
    std::uint64_t events_at_first_ = 0;
    std::uint64_t shown_ = 0;
    TerminalListener terminal_;
    campaign::WorkerFolderWriter writer_{options_, terminal_};
    campaign::PoolExecutor executor_{options_, [this] { show_progress(); }};
};

po::options_description shrink_options() {
    po::options_description options("options");
    options.add_options()("output,o", text_value("FILE"),
                          "write the scenario to this file (default: standard output)");
    add_seed_options(options);
    add_project_options(options);
    add_simulation_options(options);
    return options;
}

}  // namespace

int shrink_command(const Words& words) {
    const Help help{
        "usage: whitewater shrink [OPTION]... FAILURE",
        "Minimizes a failure to the shortest scenario that fails in the same way. FAILURE is a "
        "failure folder, the trace of a failed run, or a scenario, in which case the first failing "
        "seed is used. The result lists each fault and each operation on its own line. Without "
        "--output, a failure folder is updated with the result and a new REPORT.md.\n" +
            std::string(about_names)};
    const Parsed parsed = parse_words(words, shrink_options(), help);

    CommandOptions options;
    std::vector<Diagnostic> errors = read_options_and_project(parsed, options);
    const std::optional<campaign::Seeds> seeds = seeds_given(parsed, errors);
    if (parsed.files.size() > 1) errors.push_back(about("FAILURE", "shrink one failure at a time"));
    refuse_any(errors);
    const std::string output = text_of(parsed, "output");
    if (!output.empty())
        refuse_any(host::output_errors(scenarios::FailureFolder(parsed.files.front()).originals(),
                                       outputs_given(parsed, {"output"})));
    FailureFile file = or_refuse(read_failure(
        parsed.files.front(), campaign::setup_overrides(options.simulation.saved), seeds));
    std::vector<scenarios::Scenario> runnable{file.scenario};
    refuse_any(campaign::error_for_property(file.saved, file.folder));
    or_refuse(adopt_options(parsed, file, options));
    or_refuse(choose_raft(parsed, options, runnable));
    if (runnable.empty()) return report_nothing_applicable(options.simulation, options.digest);
    file.scenario = std::move(runnable.front());
    host::catch_interrupts();
    return Shrink(options.simulation, output).run(file);
}

}  // namespace whitewater::tools
