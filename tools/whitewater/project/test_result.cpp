// Settles the cause of each failed run, shrinks an example of each new one, and makes the digest.
#include "tools/whitewater/project/test_result.hpp"

#include <algorithm>
#include <filesystem>

#include "scenarios/cause/attribution.hpp"
#include "tools/whitewater/campaign/failure/causes.hpp"
#include "tools/whitewater/campaign/failure/worker_folder_writer.hpp"
#include "tools/whitewater/campaign/page/page_file.hpp"
#include "tools/whitewater/campaign/reproduction.hpp"
#include "tools/whitewater/project/keep.hpp"
#include "tools/whitewater/project/test_runs.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

using scenarios::FailedRun;
using scenarios::KeptFailure;
using scenarios::Likeness;

namespace {

using Status = ListedFailure::Status;

std::string title_of_test(const TestPlan& plan) {
    const Seeds seeds = *plan.search.seeds;
    std::string title = plan.options.guest ? plan.options.guest->title() : "Whitewater's own Raft";
    title += fmt::format(": {}, {}", counted(plan.kept.size(), "kept failure"),
                         counted(plan.scenarios.size(), "scenario"));
    if (!plan.searches) return title;
    return plan.has_fresh_seeds ? fmt::format("{}, fresh seeds from {}", title, seeds.first)
                                : fmt::format("{}, {}", title, to_text(seeds));
}

std::string name_of_kept(const KeptFailure& kept) {
    return std::filesystem::path(kept.folder).filename();
}

ListedFailure entry_for(const KeptFailure& kept, Status status) {
    ListedFailure entry{
        .status = status, .finding = kept.examples[0].finding, .folder = kept.folder};
    if (kept.entry) {
        entry.reason = kept.entry->reason.text;
        entry.link = kept.entry->link.text;
    }
    return entry;
}

// Returns why a new cause isn't the kept one with the same symptom.
std::string difference_to(const LivingExample& kept, const FoundCause& found) {
    const scenarios::Ingredients missing = lacking(found.example->signs, kept.cause);
    const std::string name = name_of_kept(*kept.kept);
    if (missing.empty()) {
        for (const std::string& extra : extras_of({.ingredients = found.cause.needs}, kept.cause))
            if (!kept.cause.extras.contains(extra) ||
                kept.cause.extras.at(extra) * 2 < kept.cause.rate.runs)
                return fmt::format("Unlike {}, it always has {}.", name,
                                   scenarios::ingredient_words(extra));
        return fmt::format("It resembles {}, which had {} of {} runs.", name, kept.cause.rate.runs,
                           kept.cause.rate.of);
    }
    const auto telling = std::min_element(missing.begin(), missing.end(), [](auto& a, auto& b) {
        return scenarios::kind_of_ingredient(a) < scenarios::kind_of_ingredient(b);
    });
    return fmt::format("Unlike {}, it happens without {}.", name,
                       scenarios::ingredient_words(*telling));
}

class FailureSorter {
  public:
    FailureSorter(const TestPlan& plan, TestRuns& runs, const CampaignFolder& folder)
        : plan_(plan), runs_(runs), folder_(folder) {
        for (const LivingExample& each : runs.living()) causes_.push_back(each.cause);
    }

    std::vector<ListedFailure> sort() {
        const auto owners = attribute(runs_.waiting(), causes_, runs_.drawn());
        for (const FailedRun* run : runs_.waiting()) {
            const auto owner = owners.find(run);
            const LivingExample* example =
                owner == owners.end() ? nullptr : &runs_.living()[owner->second];
            const KeptFailure* kept = example == nullptr ? nullptr : example->kept;
            runs_.settle(*run, kept);
            runs_of_[kept].push_back(run);
            if (example != nullptr && likeness_of(run->signs, example->cause) != Likeness::same)
                similar_[kept].push_back(run);
        }
        list_new();
        for (const KeptFailure& kept : plan_.kept) list_kept(kept);
        return entries_;
    }

    // Names the runs that count as known although they differ a little.
    void add_doubts(Digest& digest) const {
        std::uint64_t count = 0;
        for (const auto& [kept, runs] : similar_) {
            count += count_of(runs);
            digest.details += fmt::format("only similar to {}: {}, such as {}\n", kept->folder,
                                          counted(count_of(runs), "run"),
                                          runs_.summary().run_name(runs.front()->run));
        }
        if (count == 0) return;
        digest.notes.insert(digest.notes.begin(),
                            fmt::format("counted under a kept failure, but only similar: {}",
                                        counted(count, "run")));
    }

  private:
    void list_new() {
        const auto found = find_causes(runs_of_[nullptr], runs_.summary(),
                                       [this](const FailedRun& run) { return save_example(run); });
        entries_ = listed_causes(found, runs_.summary());
        for (std::size_t i = 0; i < found.size(); ++i) {
            save_cause(found[i]);
            ListedFailure& entry = entries_[i];
            entry.status = Status::is_new;
            entry.command = runs_.command_for(found[i].example->run);
            if (const LivingExample* kept = nearest_kept(found[i].example->signs))
                entry.notes.push_back(difference_to(*kept, found[i]));
        }
    }

    const LivingExample* nearest_kept(const scenarios::Signs& signs) const {
        const LivingExample* nearest = nullptr;
        for (const LivingExample& each : runs_.living()) {
            if (!each.cause.symptoms.contains(signs.symptom)) continue;
            if (nearest == nullptr ||
                lacking(signs, each.cause).size() < lacking(signs, nearest->cause).size())
                nearest = &each;
        }
        return nearest;
    }

    // After Ctrl-C, the failures of a long search are still saved, but not shrunk.
    FailureFolder save_example(const FailedRun& run) const {
        FailureFolder example(free_folder(folder_.path() + "/failures", run.finding));
        const scenarios::Scenario scenario = runs_.scenario_of(run.run);
        SimulationOptions options = runs_.options_of(run.run);
        const bool is_interrupted = options.is_interrupted();
        if (is_interrupted) options.is_interrupted = [] { return false; };
        ProgressLine line;
        WorkerFolderWriter writer(options, line);
        if (!writer.repeat_and_save(example, scenario) || is_interrupted ||
            !plan_.options.shrinks || !can_shrink(run.finding.verdict))
            return example;
        print_err("shrinking {}\n", example.path());
        const auto shrunk = writer.shrink(example, scenario, causes_);
        if (shrunk && scenarios::may_lead_to_harm(run.finding.id))
            writer.add_with_harm(example, scenario, *shrunk);
        line.clear();
        return example;
    }

    void list_kept(const KeptFailure& kept) {
        ListedFailure entry = entry_for(kept, kept.entry ? Status::known : Status::is_new);
        for (const LivingExample& each : runs_.living()) {
            if (each.kept != &kept || entry.runs++ > 0) continue;
            entry.needs = scenarios::telling_words(each.cause.needs);
            entry.command = "whitewater replay --explain " + shell_word(each.example->folder);
        }
        if (entry.runs == 0 && !kept.entry) return;
        if (std::count(runs_.gone().begin(), runs_.gone().end(), &kept) > 0)
            entry.status = Status::gone;
        else if (entry.runs == 0)
            entry.notes.emplace_back("Nothing shows if it is gone: none of its runs got that far.");
        add_runs(runs_of_[&kept], runs_.summary().plan(), entry);
        if (!kept.entry) entry.notes.emplace_back("It is kept without [[known]], so it must pass.");
        entries_.push_back(std::move(entry));
    }

    const TestPlan& plan_;
    TestRuns& runs_;
    const CampaignFolder& folder_;
    std::vector<scenarios::Cause> causes_;                      // of the living examples
    std::map<const KeptFailure*, scenarios::RunList> runs_of_;  // null has the new ones
    std::map<const KeptFailure*, scenarios::RunList> similar_;
    std::vector<ListedFailure> entries_;
};

// Gives the entries with an `id` their reasons. Drops the words that a search has only used to look
// behind a known failure, because that failure is listed.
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

// Replaces the line that counts the advice.
void compare_advice(const TestPlan& plan, const Baseline& now, Digest& digest) {
    if (!plan.baseline || !plan.searches) return;
    std::erase_if(digest.notes,
                  [](const std::string& note) { return note.starts_with("advice ("); });
    Words lines;
    for (const auto& [id, sentence] : now.worse_than(*plan.baseline))
        lines.push_back("worse  " + sentence);
    if (lines.empty()) lines.push_back(fmt::format("advice: no worse than in {}", baseline_file));
    digest.notes.insert(digest.notes.begin(), lines.begin(), lines.end());
}

void conclude_test(const TestPlan& plan, Digest& digest) {
    std::map<Status, int> counts;
    digest.next.clear();
    // The last line says so.
    std::erase_if(digest.failures, [](const ListedFailure& each) {
        return each.finding.verdict == scenarios::Verdict::interrupted;
    });
    for (ListedFailure& each : digest.failures) {
        if (each.status == Status::found) each.status = Status::is_new;
        ++counts[each.status];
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
    digest.totals =
        fmt::format("{} new, {} known, {} gone; {}", counts[Status::is_new], counts[Status::known],
                    counts[Status::gone], counted(digest.runs, "run"));
    if (const std::size_t left_out = plan.options.left_out.size(); left_out > 0)
        digest.totals += "; " + counted(left_out, "scenario") + " not applicable";
}

}  // namespace

int run_test(const TestPlan& plan, const CampaignFolder& folder) {
    // A job that is killed must have said its seeds.
    if (plan.has_fresh_seeds && plan.searches)
        print_err("drew fresh seeds from {}\n", plan.search.seeds->first);
    TestRuns runs(plan);
    runs.run_all();
    if (plan.saves_baseline && !plan.options.is_interrupted()) {
        std::error_code reported_by_write;
        create_directories(std::filesystem::path(baseline_file).parent_path(), reported_by_write);
        if (write_file(baseline_file, runs.advice().to_json()))
            print_err("wrote {}\n", baseline_file);
    }
    Summary& summary = runs.summary();
    FailureSorter sorter(plan, runs, folder);
    summary.list_causes(sorter.sort());

    Digest digest = summary.digest();
    explain_known_words(plan, digest.failures);
    sorter.add_doubts(digest);
    compare_advice(plan, runs.advice(), digest);
    conclude_test(plan, digest);
    write_file(folder.report_file(), to_text(digest, Length::complete));
    PageFile page(folder.page_file(), PageFile::Name::by_default);
    page.write(summary.page(Summary::Stage::ended));
    page.announce();
    const int code = summary.finish(plan.options.junit_file);
    publish(digest, plan.options);
    return code;
}

}  // namespace whitewater::tools
