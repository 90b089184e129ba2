// Lists the failures of a test as new, known, or gone, and ends it.
#include "tools/whitewater/project/test_result.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "raft/safety/findings.hpp"
#include "scenarios/runner/findings.hpp"
#include "tools/whitewater/campaign/reproduction.hpp"
#include "tools/whitewater/project/test_runs.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

namespace {

using Status = ListedFailure::Status;

std::string title_of_test(const TestPlan& plan) {
    const Seeds seeds = *plan.search.seeds;
    std::string title = plan.options.guest ? plan.options.guest->title() : "Whitewater's own Raft";
    if (plan.options.base) title += " against " + plan.base_title;
    title += fmt::format(": {}, {}", counted(plan.kept.size(), "kept failure"),
                         counted(plan.scenarios.size(), "scenario"));
    if (!plan.searches) return title;
    return plan.has_fresh_seeds ? fmt::format("{}, fresh seeds from {}", title, seeds.first)
                                : fmt::format("{}, {}", title, to_text(seeds));
}

// Returns the entries for the new causes, and then those for the failures that `whitewater keep`
// has saved. It first shrinks an example of each new cause, except after Ctrl-C.
std::vector<ListedFailure> new_and_kept_failures(const TestPlan& plan, TestRuns& runs) {
    Pipeline& pipeline = runs.pipeline();
    const auto found = pipeline.find_causes([&plan] { return !plan.options.is_interrupted(); });
    std::vector<ListedFailure> entries = listed_causes(found, pipeline.summary());
    for (std::size_t i = 0; i < found.size(); ++i) {
        const scenarios::FailurePattern& pattern = found[i].example->pattern;
        Words reasons;  // why it is new, which comes first
        for (const std::string& note : {runs.new_failures().evidence_that_new(pattern.symptom),
                                        runs.known().difference_from_kept(pattern)})
            if (!note.empty()) reasons.push_back(note);
        entries[i].notes.insert(entries[i].notes.begin(), reasons.begin(), reasons.end());
    }
    for (const ListedFailure& each : runs.known().listed()) entries.push_back(each);
    return entries;
}

// Returns the summary's lines about the comparison with the version before the change.
Words notes_on_base(const TestPlan& plan, const NewFailureFilter& new_failures,
                    const std::vector<ListedFailure>& excused) {
    if (plan.options.base == nullptr) return {};
    Words notes;
    if (!plan.options.is_interrupted()) notes.push_back(new_failures.changed_runs_text());
    std::set<std::string> harm;
    for (const ListedFailure& each : excused) {
        if (each.status != Status::unattributed) continue;
        if (gravity_of(each.finding) == "harm") harm.insert(each.finding.id);
        for (const std::string& id : each.other_ids)
            if (const auto check = raft::check_named(raft::check_in(id));
                !check || check_row(*check).gravity == raft::Gravity::harm)
                harm.insert(id);
    }
    if (!harm.empty())
        notes.push_back(
            fmt::format("warning: the change may have brought harm: {}", fmt::join(harm, ", ")));
    return notes;
}

// Adds the reason and the link from whitewater.toml to each failure that is known by its ID.
// Removes the IDs that are known only in the options of a saved example, because they apply to its
// runs alone.
void explain_known_words(const TestPlan& plan, std::vector<ListedFailure>& entries) {
    const auto is_word = [](const ListedFailure& each) {
        return each.status == Status::known && each.folder.empty();
    };
    std::erase_if(entries, [&](const ListedFailure& each) {
        return is_word(each) && !plan.options.known.contains(each.finding.id);
    });
    for (ListedFailure& each : entries)
        for (const scenarios::Project::Known& known : plan.project.known)
            if (is_word(each) && known.id.text == each.finding.id) {
                each.reason = known.reason.text;
                each.link = known.link.text;
            }
}

void compare_advice(const TestPlan& plan, const Baseline& now, Digest& digest) {
    if (!plan.baseline || !plan.searches) return;
    Words lines;
    for (const auto& [id, sentence] : now.worse_than(*plan.baseline))
        lines.push_back("worse  " + sentence);
    if (lines.empty()) lines.push_back(fmt::format("advice: no worse than in {}", baseline_file));
    digest.notes.insert(digest.notes.begin(), lines.begin(), lines.end());
}

void conclude_test(const TestPlan& plan, Digest& digest) {
    std::map<Status, int> counts;
    digest.next.clear();
    // An interruption is no failure to list. The verdict line mentions it.
    std::erase_if(digest.failures, [](const ListedFailure& each) {
        return each.finding.verdict == scenarios::Verdict::interrupted;
    });
    for (ListedFailure& each : digest.failures) {
        if (each.status == Status::found) each.status = Status::is_new;
        // "campaign.unattributed" only sums up failures that are already counted.
        if (each.finding.id != "campaign.unattributed") ++counts[each.status];
        if (!digest.next.empty() || each.folder.empty()) continue;
        if (each.status == Status::is_new && each.finding.verdict != scenarios::Verdict::usage)
            digest.next =
                next_step("mend it, or accept it for now",
                          "whitewater keep " + shell_word(each.folder) + " --known 'why'");
        if (each.status == Status::gone)
            digest.next = fmt::format("next, remove the [[known]] entry for {}; keep its folder\n",
                                      printable(each.folder));
    }
    digest.title = title_of_test(plan);
    const std::string compared =
        plan.options.base == nullptr
            ? ""
            : fmt::format("{} unattributed, {} old, ", counts[Status::unattributed],
                          counts[Status::old]);
    digest.totals =
        fmt::format("{} new, {}{} known, {} gone; {}", counts[Status::is_new], compared,
                    counts[Status::known], counts[Status::gone], counted(digest.runs, "run"));
    if (plan.options.is_interrupted() && digest.verdict != scenarios::Verdict::interrupted)
        digest.totals += "; interrupted";
    if (const std::size_t left_out = plan.options.left_out.size(); left_out > 0)
        digest.totals += "; " + counted(left_out, "scenario") + " not applicable";
}

}  // namespace

int run_test(const TestPlan& plan, CampaignFolder& folder) {
    // Print random seeds first, so that even the log of a killed CI job has them.
    if (plan.has_fresh_seeds && plan.searches)
        print_err("drew fresh seeds from {}\n", plan.search.seeds->first);
    TestRuns runs(plan, folder);
    if (const auto code = runs.run_all()) return *code;
    if (plan.saves_baseline && !plan.options.is_interrupted()) {
        std::error_code reported_by_write;
        create_directories(std::filesystem::path(baseline_file).parent_path(), reported_by_write);
        if (write_file(baseline_file, runs.advice().to_json()))
            print_err("wrote {}\n", baseline_file);
    }
    Summary& summary = runs.pipeline().summary();
    std::vector<ListedFailure> entries = new_and_kept_failures(plan, runs);
    const std::vector<ListedFailure> excused = runs.list_excused();
    entries.insert(entries.end(), excused.begin(), excused.end());
    summary.list_causes(std::move(entries));
    const auto is_open = [](const ListedFailure& each) {
        return each.status == Status::unattributed;
    };
    if (plan.fails_unattributed && std::any_of(excused.begin(), excused.end(), is_open))
        summary.add_problem(scenarios::make_finding(
            scenarios::Verdict::undecided, "campaign.unattributed",
            "it is open whether the base has all failures, and --fail-unattributed asks for that"));

    Digest digest = summary.digest();
    const Words on_base = notes_on_base(plan, runs.new_failures(), excused);
    digest.notes.insert(digest.notes.begin(), on_base.begin(), on_base.end());
    explain_known_words(plan, digest.failures);
    compare_advice(plan, runs.advice(), digest);
    conclude_test(plan, digest);
    write_file(folder.report_file(), to_text(digest, Length::complete));
    const int code = runs.pipeline().finish(digest, plan.options);
    // Delete the log of a finished test. We can't tell whether the code behind --raft-command has
    // changed, so a CI job that always passes --resume would get this verdict forever.
    if (!plan.options.is_interrupted()) folder.forget_results();
    return code;
}

}  // namespace whitewater::tools
