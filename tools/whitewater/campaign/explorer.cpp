// Keeps the folder of a campaign up to date with its runs.
#include "tools/whitewater/campaign/explorer.hpp"

#include <filesystem>
#include <map>

#include "scenarios/runner/adapters/lines.hpp"
#include "scenarios/shrink/shrunk_text.hpp"
#include "tools/whitewater/campaign/engine.hpp"
#include "tools/whitewater/campaign/failure/causes.hpp"
#include "tools/whitewater/campaign/failure/worker_folder_writer.hpp"
#include "tools/whitewater/campaign/page/page_file.hpp"
#include "tools/whitewater/campaign/reproduction.hpp"
#include "tools/whitewater/campaign/workers/pool_executor.hpp"
#include "tools/whitewater/guest/guest.hpp"
#include "tools/whitewater/libraries/coverage.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/progress.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

using scenarios::RunResult;
using scenarios::Verdict;

namespace {

// A terminal has one live line. A log gets a new line from time to time.
constexpr Duration log_interval = seconds(30);
constexpr Duration page_interval = seconds(5);

// A failure of a program takes many seconds to shrink. hashicorp/raft fails in several lesser ways
// before it first loses a write, and shrinking those would use up the default minute. So a campaign
// with a limit of time first searches for this long, and then shrinks the gravest failure first.
constexpr Duration head_start_of_search = seconds(60);
constexpr Duration overtime = seconds(20);  // beyond its limit, in which it still begins to shrink

struct Explorer {
    const Plan& plan;
    const Runs& runs;
    CampaignFolder& folder;
    const ExploreOptions& options;
    Summary summary{plan};
    ShardProgress progress{};
    ShardProgress at_start{};
    Stopwatch watch{};
    Duration next_log_line = log_interval;  // since the start
    Duration next_page = page_interval;
    ProgressLine line{};
    bool is_on_terminal = ProgressLine::is_visible();
    PageFile page{folder.page_file(), PageFile::Name::by_default};
    std::multimap<Urgency, std::pair<RunId, std::string>> unshrunk{};  // with their IDs
    std::string last_named{};  // the ID that was printed last

    // The campaign may have been killed while it saved or shrank one of them.
    void complete_earlier_failures() {
        for (const auto& [id, group] : summary.total().failures) {
            const Verdict verdict = group.example.verdict;
            const bool needs_shrinking = options.shrinks && can_shrink(verdict);
            const char* last = needs_shrinking ? failure_files::shrunk : failure_files::verdict;
            if (needs_shrinking && scenarios::may_lead_to_harm(id)) last = failure_files::harm_note;
            if (folder.failure(id).has(last) || options.is_interrupted()) continue;
            const RunResult result = result_alone(runs.scenario(group.first), options);
            if (!was_interrupted(result) && result.verdict == verdict)
                save_failure(group.first, result);
        }
        while (!unshrunk.empty() && !options.is_interrupted()) shrink_gravest();
    }

    void search() {
        print_err("exploring from seed {}{}; the results go to {}\n", plan.at(progress.runs).seed,
                  plan.lasting ? " for " + to_text(*plan.lasting) : "", folder.path());
        at_start = progress;
        watch = {};
        write_page();
        carry_out(
            {{{0, progress.runs, plan.size() - 1}},
             task(),
             [this](const RunId& run) { return runs.scenario(run); },
             [this](const RunId& run, const ScenarioAnswer& answer) { return take(run, answer); },
             [this](const Activity&) { show_progress(); },
             [this](RunId position) { return plan.at(position.seed); }},
            options, summary);
        shrink_while_there_is_time();
        line.clear();
        if (!unshrunk.empty() && !options.is_interrupted())
            print_err(
                "the time is up, so {} of the failures aren't shrunk; to shrink them, run\n  {}\n",
                unshrunk.size(), command_to_resume());
    }

    std::string command_to_resume() const {
        return fmt::format("whitewater explore --resume {}{}", shell_word(folder.path()),
                           options.guest ? " " + options.guest->option() : "");
    }

    bool searches_first() const {
        return plan.lasting && options.crew != nullptr && !plan.ends_at_failure;
    }

    bool has_time_to_shrink() const {
        if (options.is_interrupted()) return false;
        return !searches_first() || at_start.elapsed + watch.elapsed() <= *plan.lasting + overtime;
    }

    // A second cause with the same ID gets a folder, too.
    void tell_causes_apart() {
        const auto folder_of = [this](const scenarios::FailedRun& failed) {
            FailureFolder example(failed.folder);
            const bool is_first = example.path() == folder.failure(failed.finding.id).path();
            if (is_first || example.has(failure_files::shrunk) || !progress.is_complete(plan))
                return example;
            const scenarios::Scenario scenario = runs.scenario(failed.run);
            WorkerFolderWriter writer(options, line);
            if (writer.repeat_and_save(example, scenario) && options.shrinks &&
                has_time_to_shrink() && can_shrink(failed.finding.verdict))
                writer.shrink(example, scenario);
            line.clear();
            return example;
        };
        const auto causes = find_causes(summary.failed_runs(), summary, folder_of);
        for (const FoundCause& each : causes) save_cause(each);
        summary.list_causes(listed_causes(causes, summary));
    }

    void shrink_while_there_is_time() {
        while (!unshrunk.empty() && has_time_to_shrink()) {
            shrink_gravest();
            write_page();
        }
    }

    std::string counters() const { return std::filesystem::absolute(folder.counters_folder()); }

    // An adapter saves its counters after each run, because the next one may kill it. A program
    // learns the folder before its first run, so that it can also save them when it panics.
    Task task() const {
        if (!options.has_coverage) return runs.task();
        std::error_code reported_at_the_end;
        std::filesystem::create_directory(counters(), reported_at_the_end);
        return [run = runs.task(), path = counters(),
                guest = options.guest](const Assignment& assignment) {
            if (guest->is_program() && activity().program == Activity::Program::none)
                guest->save_coverage(path);
            Bytes answer = run(assignment);
            guest->save_coverage(path);
            return answer;
        };
    }

    // Returns that part of the report.
    std::string coverage() const {
        if (!options.has_coverage) return {};
        const Result<std::string> text =
            report_coverage(*options.guest->built(), counters(), folder.coverage_file());
        if (text) return text.value();
        print_unwritten(to_text(text.errors().front()));
        return {};
    }

    Next take(const RunId& run, const ScenarioAnswer& answer) {
        if (was_interrupted(answer.result)) return Next::nothing;
        RunRecord record = runs.record_of(run, answer);
        if (plan.lasting) record.elapsed = at_start.elapsed + watch.elapsed();
        const std::size_t ways = summary.total().failures.size();
        summary.add(record, folder);
        record.is_conclusive = plan.ends_at_failure && summary.is_far_over_a_budget();
        if (!folder.append(record)) return Next::nothing;
        progress.add(record, plan);
        if (summary.total().failures.size() > ways) {
            save_failure(run, answer.result);
            write_page();
        }
        if (!searches_first() || watch.elapsed() >= head_start_of_search)
            shrink_while_there_is_time();
        show_progress();
        return progress.is_complete(plan) || options.is_interrupted() ? Next::nothing : Next::run;
    }

    void save_failure(const RunId& run, const RunResult& result) {
        const scenarios::Scenario scenario = runs.scenario(run);
        const std::string& id = result.findings.front().id;
        const FailureFolder failure = folder.failure(id);
        line.clear();
        print_err("seed {} of {} fails: {}\n", run.seed, scenario.source.file, id);
        last_named = id;
        WorkerFolderWriter writer(options, line);
        // If only the harm is missing, saving would remove a scenario that somebody may have
        // edited.
        if (!failure.has(failure_files::shrunk) && !writer.save(failure, scenario, result)) return;
        if (options.shrinks && can_shrink(result.verdict))
            unshrunk.insert({urgency_of(result.findings.front()), {run, id}});
    }

    void shrink_gravest() {
        const auto [run, id] = unshrunk.extract(unshrunk.begin()).mapped();
        const scenarios::Scenario scenario = runs.scenario(run);
        const FailureFolder failure = folder.failure(id);
        line.clear();
        page.forget(failure.path());
        if (std::exchange(last_named, id) != id && options.verbose) print_err("shrinking {}\n", id);
        WorkerFolderWriter writer(options, line);
        const auto shrunk = writer.shrink(failure, scenario);
        line.clear();
        if (!shrunk) return;
        // The report states the finding.
        if (options.verbose) print_err_lines("\n" + without_first_comment(to_text(*shrunk)) + "\n");
        if (shrunk->cutoff != scenarios::Cutoff::none)
            print_err("{}: {}\n", id, cutoff_note(*shrunk));
        if (scenarios::may_lead_to_harm(id)) writer.add_with_harm(failure, scenario, *shrunk);
        line.clear();
    }

    void write_page() {
        line.clear();
        page.write(summary.page(Summary::Stage::running));
        next_page = watch.elapsed() + page_interval;
    }

    void show_progress() {
        const Duration passed = watch.elapsed();
        if (passed >= next_page) write_page();
        if (!is_on_terminal && passed < next_log_line) return;
        next_log_line = passed + log_interval;
        const auto ratio = [](auto a, auto b) {
            return static_cast<double>(a) / static_cast<double>(b);
        };
        const double of_time =
            plan.lasting ? ratio((at_start.elapsed + passed).us, plan.lasting->us) : 0;
        const double done = std::min(std::max(of_time, ratio(progress.runs, plan.size())), 1.0);
        const std::string speed =
            fmt::format("{:.0f} runs/s", 1e6 * ratio(progress.runs - at_start.runs, passed.us + 1));
        if (is_on_terminal)
            line.show(
                {at_start.elapsed + passed, done, progress.runs, summary.total().failed, speed});
        else
            print_err("{:.0f}%: {}, {}\n", 100 * done, summary.figures(), speed);
    }
};

}  // namespace

int run_search(const Plan& plan, const Runs& runs, CampaignFolder& folder,
               const ExploreOptions& options) {
    Explorer explorer{plan, runs, folder, options};
    Summary& summary = explorer.summary;
    const Result<ShardProgress> earlier = summary.add_saved(folder, plan);
    if (!earlier) return report_errors(earlier.errors());
    if (!folder.begin(plan)) return exit_code(Verdict::undecided);
    explorer.progress = earlier.value();
    explorer.complete_earlier_failures();
    if (!explorer.progress.is_complete(plan) && !options.is_interrupted()) explorer.search();
    explorer.tell_causes_apart();
    std::string next;
    if (!explorer.progress.is_complete(plan)) {
        summary.add_gap(options.is_interrupted() ? Verdict::interrupted : Verdict::undecided,
                        "go on with --resume");
        next = next_step("go on", explorer.command_to_resume());
    }
    Digest digest = summary.digest();
    if (!next.empty()) digest.next = next;
    const std::string coverage = explorer.coverage();
    for (const std::string_view each : scenarios::lines_of(coverage))
        digest.notes.emplace_back(each);
    write_file(folder.report_file(), to_text(digest, Length::complete));
    folder.write_times(summary.times());
    explorer.page.write(summary.page(Summary::Stage::ended));
    explorer.page.announce();
    const int code = summary.finish(options.junit_file);
    publish(digest, options);
    return code;
}

}  // namespace whitewater::tools
