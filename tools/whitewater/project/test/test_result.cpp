// Lists the failures of a test as new, known, or gone, and ends it.
#include "tools/whitewater/project/test/test_result.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <vector>

#include "scenarios/campaign/plan/plan.hpp"
#include "scenarios/campaign/plan/reproduction.hpp"
#include "scenarios/campaign/summarize/causes.hpp"
#include "scenarios/campaign/summarize/digest.hpp"
#include "scenarios/campaign/summarize/upstream_bugs.hpp"
#include "scenarios/report/markdown/course_lab.hpp"
#include "scenarios/triage/known_causes.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "tools/whitewater/project/test/change_summary.hpp"
#include "tools/whitewater/project/test/unreached.hpp"
#include "tools/whitewater/summary/digest_forms.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

// Returns the entry for a failure that `whitewater keep` has saved: known, gone, or back.
// REQUIRES: it has a [[known]] entry, or has failed again.
campaign::ListedFailure entry_for_kept(const scenarios::KeptStatus& status) {
    const scenarios::KeptFailure& kept = *status.kept;
    campaign::ListedFailure entry{.status = campaign::ListedFailure::Status::is_new,
                                  .finding = kept.examples.front().finding,
                                  .runs = status.runs,
                                  .folder = kept.folder,
                                  .scenario = kept.folder};
    if (status.failing) {
        entry.command = "whitewater replay --explain " + shell_word(status.failing->folder);
        entry.needs = scenarios::main_ingredient_phrases(status.failing->cause.needs);
    }
    if (!kept.entry) {
        entry.finding = status.failing->finding;  // today's, and not the saved one
        entry.notes.emplace_back("It is kept without [[known]], so it must pass.");
        return entry;
    }
    entry.status = status.is_gone ? campaign::ListedFailure::Status::gone
                                  : campaign::ListedFailure::Status::known;
    entry.reason = kept.entry->reason.text;
    entry.link = kept.entry->link.text;
    if (!status.is_gone && !status.failing)
        entry.notes.emplace_back(
            "It is unknown whether it is gone, because none of its runs got that far.");
    return entry;
}

// A kept failure without a [[known]] entry must pass, so it is listed only if it fails again, and
// then as new.
std::vector<campaign::ListedFailure> listed_kept(const scenarios::KnownCauses& known,
                                                 const campaign::Plan& plan) {
    std::vector<campaign::ListedFailure> entries;
    for (const scenarios::KeptStatus& status : known.statuses()) {
        if (!status.kept->entry && !status.failing) continue;
        campaign::ListedFailure& entry = entries.emplace_back(entry_for_kept(status));
        campaign::add_other_ids(status.ids, entry);
        // The reruns of a kept failure count as a scenario that is named after its folder.
        for (const std::size_t i : status.scenarios)
            if (plan.name_of_scenario(i) != entry.scenario)
                entry.other_scenarios.push_back(plan.name_of_scenario(i));
    }
    return entries;
}

using Status = campaign::ListedFailure::Status;

std::string title_of_test(const TestPlan& plan) {
    const campaign::Seeds seeds = *plan.search.seeds;
    std::string title = plan.options.raft().title();
    if (plan.options.base) title += " against " + plan.base.title;
    title += fmt::format(": {}, {}", counted(plan.kept.size(), "kept failure"),
                         counted(plan.scenarios.size(), "scenario"));
    if (!plan.searches) return title;
    return plan.has_fresh_seeds ? fmt::format("{}, fresh seeds from {}", title, seeds.first)
                                : fmt::format("{}, {}", title, to_text(seeds));
}

// Says of each cause why it is new, and adds the entries for the failures that `whitewater keep`
// has saved, and for those that the base excuses.
void list_by_status(const TestPlan& plan, campaign::Pipeline& pipeline,
                    const std::vector<campaign::FoundCause>& causes,
                    std::vector<campaign::ListedFailure>& entries) {
    const scenarios::KnownCauses& known = pipeline.classifier().known();
    const scenarios::BugList& listed_bugs = pipeline.classifier().listed_bugs();
    ChangeSummary change(plan, pipeline);
    for (std::size_t i = 0; i < causes.size(); ++i) {
        const scenarios::FailedRun& example = *causes[i].example;
        std::vector<std::string>& notes = entries[i].notes;
        std::string difference = known.difference_from_kept(example.pattern);
        if (difference.empty()) difference = listed_bugs.why_not_excused(example.pattern);
        if (!difference.empty()) notes.insert(notes.begin(), difference);
        change.explain_new(example, entries[i]);
    }
    entries.append_range(listed_kept(known, pipeline.summary().plan()));
    entries.append_range(campaign::listed_sightings(listed_bugs, pipeline.summary()));
    entries.append_range(change.list_excused());
    if (!causes.empty()) return;  // the test fails already
    if (const auto objection = change.objection_to_inconclusive())
        pipeline.summary().add_problem(*objection);
}

// Suggests --base after a test without one has failed. A later Whitewater searches harder, and
// finds old bugs in a project that was green. But a nightly search is meant to find those, and a
// student has to fix them all. A fork that is far from its release has many failures that are new
// only against that.
void suggest_base(const TestPlan& plan, campaign::Digest& digest) {
    const rafts::Guest* guest = plan.options.guest.get();
    const auto needs_attention = [](const campaign::ListedFailure& failure) {
        return failure.runs > 0 && failure.needs_attention();
    };
    if (std::ranges::none_of(digest.failures, needs_attention)) return;
    if (guest == nullptr || plan.has_fresh_seeds || is_course_lab(guest->under_test())) return;
    (plan.release.empty() ? digest.reminders : digest.notes)
        .emplace_back("to fail only on what a change introduces, add a base, such as --base HEAD^");
}

// Adds the reason and the link from whitewater.toml to each failure that is known by its ID.
// Removes the IDs that are known only in the options of a saved example, because they apply to its
// runs alone.
void explain_known_words(const TestPlan& plan, std::vector<campaign::ListedFailure>& entries) {
    const auto is_known_by_id = [](const campaign::ListedFailure& entry) {
        return entry.status == Status::known && entry.folder.empty() && !entry.is_of_bug_list;
    };
    std::erase_if(entries, [&](const campaign::ListedFailure& entry) {
        return is_known_by_id(entry) && !plan.options.saved.known.contains(entry.finding.id);
    });
    for (campaign::ListedFailure& entry : entries)
        for (const scenarios::Project::Known& known : plan.project.known)
            if (is_known_by_id(entry) && known.id.text == entry.finding.id) {
                entry.reason = known.reason.text;
                entry.link = known.link.text;
            }
}

void compare_advice(const TestPlan& plan, const Baseline& now, campaign::Digest& digest) {
    if (!plan.baseline || !plan.searches) return;
    std::vector<std::string> lines;
    for (const auto& [id, sentence] : now.worse_than(*plan.baseline))
        lines.push_back("worse  " + sentence);
    if (lines.empty()) lines.push_back(fmt::format("advice: no worse than in {}", baseline_file));
    digest.notes.insert_range(digest.notes.begin(), lines);
}

// Returns the next step for the first failure that needs one: to remove the entry of one that is
// gone or, with --verbose, to fix or accept a new one.
std::string step_after_test(const TestPlan& plan,
                            const std::vector<campaign::ListedFailure>& failures,
                            scenarios::Verdict verdict) {
    for (const campaign::ListedFailure& failure : failures) {
        if (failure.folder.empty()) continue;
        // The verdict `usage` means bad input, such as a run beyond the limits, and no bug to keep.
        if (plan.digest.verbose && failure.status == Status::is_new &&
            failure.finding.verdict != scenarios::Verdict::usage)
            return campaign::next_step(
                "fix it, or mark it as known",
                "whitewater keep " + shell_word(failure.folder) + " --known 'why'");
        if (failure.status == Status::gone && verdict == scenarios::Verdict::passed)
            return fmt::format(
                "next, if you have fixed it, remove the [[known]] entry for {}; keep its folder\n",
                printable(failure.folder));
    }
    return {};
}

// Turns a campaign's summary into that of a test: each remaining failure is new, and the totals
// count failures by their status.
void conclude_test(const TestPlan& plan, campaign::Digest& digest) {
    // An interruption is no failure to list. The verdict line mentions it.
    std::erase_if(digest.failures, [](const campaign::ListedFailure& failure) {
        return failure.finding.verdict == scenarios::Verdict::interrupted;
    });
    for (campaign::ListedFailure& failure : digest.failures)
        if (failure.status == Status::found) failure.status = Status::is_new;
    const auto failures = campaign::once_for_each_run(digest.failures);
    digest.next += step_after_test(plan, failures, digest.verdict);
    std::map<Status, int> counts;
    for (const campaign::ListedFailure& failure : failures)
        if (!failure.sums_up_others()) ++counts[failure.status];
    digest.title = title_of_test(plan);
    const std::string compared =
        plan.options.base == nullptr && counts[Status::unattributed] + counts[Status::old] == 0
            ? ""
            : fmt::format("{} inconclusive, {} pre-existing, ", counts[Status::unattributed],
                          counts[Status::old]);
    const std::string since = plan.base.in_place_of.empty() ? "" : " since " + plan.base.name;
    digest.totals =
        fmt::format("{} new{}, {}{} known, {} gone; {}", counts[Status::is_new], since, compared,
                    counts[Status::known], counts[Status::gone], counted(digest.runs, "run"));
    if (plan.options.is_interrupted() && digest.verdict != scenarios::Verdict::interrupted)
        digest.totals += "; interrupted";
    if (const std::size_t left_out = plan.options.left_out.size(); left_out > 0)
        digest.totals += "; " + counted(left_out, "scenario") + " not applicable";
}

}  // namespace

// Runs the test, sorts its failures into new, old, known, and gone, and prints and saves the
// summary. Returns the exit code.
int run_test(const TestPlan& plan, campaign::CampaignFolder& folder, TerminalListener& terminal) {
    // Print random seeds first, so that even the log of a killed CI job has them.
    if (plan.has_fresh_seeds && plan.searches)
        print_err("using fresh seeds from {}\n", plan.search.seeds->first);
    TestRuns runs(plan, folder, terminal);
    if (const Result<void> done = runs.run_all(); !done) return report_errors(done.errors());
    if (plan.saves_baseline && !plan.options.is_interrupted() && !runs.has_stopped_early()) {
        std::error_code reported_by_write;
        create_directories(std::filesystem::path(baseline_file).parent_path(), reported_by_write);
        if (write_output(baseline_file, runs.advice().to_json()))
            print_err("wrote {}\n", baseline_file);
    }
    campaign::Pipeline& pipeline = runs.pipeline();
    campaign::Digest digest =
        pipeline.summarize([&plan] { return !plan.options.is_interrupted(); },
                           [&](const auto& causes, auto& entries) {
                               list_by_status(plan, pipeline, causes, entries);
                           });
    explain_known_words(plan, digest.failures);
    digest.details += campaign::rate_lines(pipeline.classifier().listed_bugs());
    if (!runs.calm_summary().empty()) digest.details += runs.calm_summary() + "\n";
    if (!runs.has_stopped_early()) {
        compare_advice(plan, runs.advice(), digest);
        if (plan.counts_statements) {
            terminal.begin_slow_work();  // counting needs another build
            add_unreached_changes(plan, runs, folder, digest);
        }
    }
    // Ctrl-C may have come after the last run, such as during the build for coverage.
    if (plan.options.is_interrupted() && digest.verdict == scenarios::Verdict::passed) {
        digest.verdict = scenarios::Verdict::interrupted;
        pipeline.summary().add_problem(scenarios::make_finding(
            digest.verdict, "campaign.unfinished", "the test was interrupted"));
    }
    // This replaces the totals, so it must come before add_effects(), which appends to them.
    conclude_test(plan, digest);
    if (runs.has_stopped_early()) digest.totals += "; stopped by --fail-fast";
    if (plan.options.base)
        ChangeSummary(plan, pipeline).add_effects(digest);
    else
        suggest_base(plan, digest);
    write_output(folder.report_file(), to_text(digest, campaign::Length::complete));
    const int code = pipeline.finish(digest);
    publish(digest, plan.digest);
    // Delete the log of a finished test. We can't tell whether the code behind --raft-command has
    // changed, so a CI job that always passes --resume would get this verdict forever.
    if (!plan.options.is_interrupted()) folder.forget_results();
    return code;
}

}  // namespace whitewater::tools
