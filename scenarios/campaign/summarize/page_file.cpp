// Collects what the page of a campaign says from its summary and its failures' folders, and writes
// it.
#include "scenarios/campaign/summarize/page_file.hpp"

#include <fmt/ranges.h>

#include <filesystem>
#include <utility>

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "scenarios/campaign/pages/campaign_page.hpp"
#include "scenarios/campaign/summarize/summary.hpp"
#include "scenarios/host/file_writer.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "scenarios/report/saved_explanation.hpp"
#include "scenarios/run/observers/feature_watch.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::campaign {

namespace fs = std::filesystem;

namespace {

// Returns the path of `file` relative to the page. Like a browser, it doesn't follow symbolic
// links.
std::string path_relative_to_page(const std::string& page, const std::string& file) {
    std::error_code ignored;
    const fs::path base = fs::absolute(page, ignored).lexically_normal().parent_path();
    return fs::absolute(file, ignored).lexically_normal().lexically_relative(base);
}

}  // namespace

// Returns what the page shows of a failure's folder: the explanation, the shrunk scenario, and
// links to its files. The page is rewritten often, so each folder is read only once.
const FailureDetails& PageFile::details_in(const std::string& folder) {
    // When a folder gets its report or is shrunk, its Failure calls forget(), so it is read again.
    const auto [found, is_new] = details_by_folder_.try_emplace(folder);
    FailureDetails& details = found->second;
    if (!is_new) return details;
    const FailureFolder failure(folder);
    scenarios::SavedExplanation saved = scenarios::explanation_in(failure);
    details.scenario = std::move(saved.shrunk_scenario);
    details.opening = std::move(saved.opening);
    details.harm = failure.harm_note();
    for (const FailureDetails::Link& link :
         {FailureDetails::Link{"Watch the replay", failure_files::page},
          FailureDetails::Link{failure_files::report, failure_files::report},
          FailureDetails::Link{"Watch the unshrunk run", failure_files::unshrunk_page},
          FailureDetails::Link{"The unshrunk scenario", failure_files::scenario},
          FailureDetails::Link{"The unshrunk trace", failure_files::trace},
          FailureDetails::Link{"Watch the harm",
                               fs::path(failure_files::harm) / failure_files::page}})
        if (failure.has(link.path))
            details.links.push_back(
                {link.title, path_relative_to_page(path_, failure.file(link.path))});
    return details;
}

bool PageFile::write(const CampaignPage& page, host::Notifier& notifier) {
    std::error_code reported_by_commit;
    fs::create_directories(fs::path(path_).parent_path(), reported_by_commit);
    const std::string html = to_html(
        page,
        [this](const std::string& folder) -> const FailureDetails& { return details_in(folder); });
    host::FileWriter file(path_);
    file.write(html);
    const std::string before = std::exchange(problem_, file.commit());
    if (!problem_.empty() && problem_ != before) notifier.on_lost_file(problem_);
    return problem_.empty();
}

// Collects what the page of a campaign says from its summary.

namespace {

CampaignPage::Kind kind_on_page(const scenarios::Finding& finding) {
    using enum CampaignPage::Kind;
    if (gravity_of(finding).empty()) return other;
    if (finding.gravity == raft::Gravity::advice) return advice;
    return finding.gravity == raft::Gravity::harm ? harm : hazard;
}

std::vector<std::string> facts_of(const Plan& plan) {
    std::vector<std::string> facts = {
        fmt::format("{}; Whitewater {}", title_of_plan(plan), plan.version)};
    if (!plan.options.settings.empty())
        facts.push_back(fmt::format("Settings: {}", fmt::join(plan.options.settings, ", ")));
    return facts;
}

// Sorts the checks into those that some run has exercised, and those that none has. A skipped check
// gets the reason and the remedy in place of its meaning.
CampaignPage::Coverage coverage_of_checks(const scenarios::Tally& tally) {
    CampaignPage::Coverage coverage{"Checks", "A check is exercised once it compares something."};
    if (!tally.checked) return {"Checks", "No run has recorded which checks compared something."};
    for (std::size_t i = 0; i < raft::check_count; ++i) {
        const raft::CheckRow& row = raft::check_row(static_cast<raft::Check>(i));
        CampaignPage::Item item{std::string(row.name), std::string(row.meaning)};
        const bool is_checked = tally.checked->test(i);
        const auto* skipped = tally.exempt(scenarios::ExemptionKind::not_checked, item.name);
        if (!is_checked && skipped != nullptr) {
            const scenarios::Exemption& exemption = skipped->example;
            item.remark = "skipped, because " + exemption.reason;
            if (!exemption.remedy.empty()) item.remark += "; to check it, " + exemption.remedy;
        }
        if (is_checked) item.remark.clear();  // only a check that never ran shows its meaning
        (is_checked ? coverage.exercised : coverage.never).push_back(item);
    }
    return coverage;
}

// Sorts the kinds of faults into those that took effect, and those that never did. `runs` has the
// number of runs in which each took effect.
CampaignPage::Coverage coverage_of_faults(const std::map<std::string, std::uint64_t>& runs) {
    using enum scenarios::FaultKind;
    CampaignPage::Coverage coverage{
        "Faults",
        "A fault is exercised once it takes effect. A random partition of any shape counts as a "
        "partition. Background network faults, such as the loss rate, aren't counted."};
    for (const auto& [name, count] : runs)
        coverage.exercised.push_back({name, counted(count, "run")});
    for (const std::string_view word : scenarios::words_for<scenarios::FaultKind>()) {
        const scenarios::FaultKind kind = *scenarios::value_for<scenarios::FaultKind>(word);
        const bool is_shape_of_partition = kind == isolate || kind == bridge;
        const bool is_rate_of_network = kind >= loss && kind <= reorder;
        if (!is_shape_of_partition && !is_rate_of_network && !runs.contains(std::string(word)))
            coverage.never.push_back({std::string(word)});
    }
    return coverage;
}

// Sorts features such as snapshots into those that worked in some run, and those that never did.
// Our own Raft, for which `plan.raft` is empty, is watched only in a sample of `watched` runs. For
// another Raft, it says whether any run has asked for the feature.
CampaignPage::Coverage coverage_of_features(const scenarios::Tally& tally, const Plan& plan,
                                            std::uint64_t watched) {
    const bool is_own_raft = plan.raft.empty();
    CampaignPage::Coverage coverage{"Features", "A feature is exercised once it works."};
    // The records of older versions have neither the checks nor the features.
    const bool is_recorded = is_own_raft ? watched != 0 : tally.checked.has_value();
    if (!is_recorded) return {"Features", "No run has recorded which features worked."};
    if (is_own_raft)
        coverage.note += fmt::format(" This is based on a sample of {}.", counted(watched, "run"));
    for (const scenarios::WatchedFeature& feature : scenarios::watched_features) {
        CampaignPage::Item item{std::string(feature.name)};
        const bool has_worked = tally.worked.contains(item.name);
        if (const auto asked = tally.asked.find(item.name); !has_worked && !is_own_raft)
            item.remark =
                asked == tally.asked.end()
                    ? fmt::format("no run that passed asked for it; that needs {}", feature.flag)
                    : fmt::format("{} asked for it, but {}", counted(asked->second.runs, "run"),
                                  feature.missing);
        (has_worked ? coverage.exercised : coverage.never).push_back(item);
    }
    return coverage;
}

// Adds the failures, the advice, and the exemptions to the page. Skipped checks are no exemptions
// here, because the page lists them elsewhere.
void add_findings(const Digest& digest, CampaignPage& page) {
    using enum CampaignPage::Kind;
    for (ListedFailure& failure : once_for_each_run(digest.failures)) {
        if (failure.status == ListedFailure::Status::fixed) continue;  // no run here has it
        failure.harm.clear();  // the page shows it with the explanation instead
        std::vector<std::string> facts = facts_about(failure, Length::complete);
        for (const std::string& fact : {failure.reason, failure.link})
            if (!fact.empty()) facts.push_back(fact);
        facts.append_range(failure.notes);
        // After a comparison with a base, the label replaces the kind, unless the failure is new.
        const bool is_unattributed = failure.status == ListedFailure::Status::unattributed;
        const bool is_compared = is_unattributed || failure.status == ListedFailure::Status::old;
        page.findings.push_back(
            {.kind = failure.needs_attention() ? kind_on_page(failure.finding) : known,
             .id = failure.finding.id,
             .sentence = failure.finding.sentence,
             .runs = failure.runs,
             .example = failure.example_words(),
             .command = failure.command,
             .folder = failure.folder,
             .title = title_of(failure) + later_harm_text(failure),
             .facts = facts,
             .label = is_compared ? label_of(failure) : "",
             .runs_as_far = failure.runs_as_far,
             .related = failure.related});
    }
    for (const ListedRemark& remark : digest.advice)
        page.findings.push_back({advice, remark.id, remark.sentence, remark.runs,
                                 "first with " + remark.first_run, remark.command});
    for (const ListedRemark& remark : digest.exemptions)
        if (remark.runs > 0 && !is_of_kind(remark.id, scenarios::ExemptionKind::not_checked))
            page.exemptions.push_back(
                {remark.id, fmt::format("{}, first with {}: {}", counted(remark.runs, "run"),
                                        remark.first_run, remark.sentence)});
    for (const ListedRemark& left_out : digest.not_applicable)
        page.exemptions.push_back({left_out.id, "not applicable: " + left_out.sentence});
}

}  // namespace

// Adds a folded section that says for each budget what the runs have counted, or that none reached
// one of its cases.
void Summary::add_budgets(CampaignPage& page) const {
    CampaignPage::Coverage coverage{
        "Budgets",
        "Budgets measure how features and settings behave, in a third of the runs. A budget is "
        "exercised once a run reaches one of its cases."};
    // `budgets_` is in the order of all_budgets(). `total.all` counts the cases, needless or not.
    for (std::size_t i = 0; i < budgets_.size(); ++i) {
        const scenarios::Budget& budget = scenarios::all_budgets()[i];
        const std::string name(budget.name);
        if (budgets_[i].total.all == 0)
            coverage.never.push_back(
                {name, fmt::format("no run could show whether {}", budget.what)});
        else
            coverage.exercised.push_back(
                {name, to_text(budgets_[i].total, budget) +
                           (is_judged(i) ? "" : ", but these are too few to judge")});
    }
    coverage.is_folded = true;
    page.coverage.push_back(std::move(coverage));
}

// Returns the contents of the campaign's page. While the search is running, the page has no final
// verdict, and no remarks on what was never tried, because later runs may still try it.
CampaignPage Summary::page(const Digest& digest, Stage stage) const {
    using enum CampaignPage::State;
    CampaignPage page;
    page.figures = digest.totals;
    page.facts = facts_of(plan_);
    page.runs = digest.runs;
    add_findings(digest, page);
    page.coverage = {coverage_of_checks(total_), coverage_of_faults(faults_),
                     coverage_of_features(total_, plan_, sampled_runs_)};
    add_budgets(page);
    if (stage == Stage::running) {
        page.state = total_.failed > 0 ? failed : unfinished;
        page.verdict = total_.failed > 0 ? "FAILED, and not finished" : "Not finished";
        page.facts.emplace_back(
            "The search was still running when this page was written. Reload to update it.");
        return page;
    }
    for (const UntriedFeature& feature : digest.untried) page.facts.push_back(feature.sentence);
    page.facts.append_range(texts_of(warnings()));
    page.facts.append_range(lines_for_inapplicable_runs());
    const scenarios::Verdict worst = digest.verdict;
    page.state = failed;
    if (worst == scenarios::Verdict::passed) page.state = passed;
    if (worst == scenarios::Verdict::interrupted) page.state = unfinished;
    page.verdict = fmt::format("{}{}", page.state == failed ? "FAILED: " : "", name_of(worst));
    return page;
}

}  // namespace whitewater::campaign
