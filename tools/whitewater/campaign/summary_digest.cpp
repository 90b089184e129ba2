// Builds the summary of a campaign: its failures, and a few lines on what the runs didn't check or
// try.
#include <fmt/ranges.h>

#include <algorithm>

#include "raft/safety/findings.hpp"
#include "scenarios/failure/report/course_lab.hpp"
#include "tools/whitewater/campaign/failure/causes.hpp"
#include "tools/whitewater/campaign/failure/upstream_bugs.hpp"
#include "tools/whitewater/campaign/reproduction.hpp"
#include "tools/whitewater/campaign/summary.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

namespace {

constexpr std::string_view known_prefix = "known.";

// Returns true if the IDs are equal, or belong to the same rule of Raft. For example, committing
// too early is advice if no later leader could lack the entry, and a failure if one could. Both
// show the same mistake. Two IDs of "recovery" or "budget" are unrelated.
bool is_same_rule(const std::string& id, const std::string& other) {
    return id == other ||
           (raft::check_in(id) == raft::check_in(other) && raft::check_named(raft::check_in(id)));
}

ListedFailure entry_for_known_id(const scenarios::Tally& tally, const std::string& word) {
    ListedFailure known{ListedFailure::Status::known};
    known.finding.id = word;
    std::string& sentence = known.finding.sentence;
    sentence = "It doesn't fail the test, because --known names it.";
    const auto found = tally.consequences.find(std::string(known_prefix) + word);
    if (found == tally.consequences.end()) return known;
    for (const auto& [id, group] : found->second) {
        const std::string runs = counted(group.runs, "run");
        if (id != scenarios::rest_of_run) known.other_ids.push_back(group.example.what);
        sentence += id == scenarios::rest_of_run
                        ? fmt::format(" It ended {}.", runs)
                        : fmt::format(" It led to {} in {}.", group.example.what, runs);
    }
    return known;
}

// Adds a line for each thing that the adapter could report, with the checks that need it.
void add_adapter_remedies(const scenarios::Tally& tally, Words& notes) {
    constexpr std::size_t room = 90;
    std::map<std::string, Words> checks;  // by what the adapter would have to report
    for (const auto& each : tally.exemptions) {
        const scenarios::Exemption& lost = each.second.example;
        for (std::size_t at = 0, end = 0; at < lost.remedy.size(); at = end + 2) {
            end = std::min(lost.remedy.find("; ", at), lost.remedy.size());
            checks[lost.remedy.substr(at, end - at)].push_back(lost.what);
        }
    }
    for (const auto& [remedy, names] : checks)
        notes.push_back(fmt::format("to check {}, {}", abbreviated_list(names, room), remedy));
}

}  // namespace

std::string title_of_plan(const Plan& plan) {
    std::string subject = plan.scenarios.size() == 1 ? plan.scenarios.front().name
                                                     : counted(plan.scenarios.size(), "scenario");
    subject.erase(0, subject.rfind('/') + 1);  // a long path would push the failures down
    if (plan.is_swarm)
        subject = plan.is_all_drawn(0) ? "random scenarios" : subject + " with random faults";
    return fmt::format("{}: {}{}", plan.raft.empty() ? "Whitewater's own Raft" : plan.raft, subject,
                       plan.seeds ? ", " + to_text(*plan.seeds) : "");
}

ListedFailure Summary::listed(const CampaignProblem& problem) const {
    ListedFailure failure{.finding = problem.finding, .runs = problem.runs};
    add_other_ids_and_scenarios(problem.ids, {}, plan_, failure);
    if (problem.runs > 0)
        failure.first_run = run_name({problem.seed, *problem.scenario});
    else if (problem.scenario)
        failure.finding.sentence.insert(0, plan_.name_of_scenario(*problem.scenario) + ": ");
    if (!problem.command_and_folder.empty()) failure.command = problem.command_and_folder.front();
    if (problem.command_and_folder.size() > 1) {
        failure.folder = problem.command_and_folder.back();
        failure.harm = FailureFolder(failure.folder).harm_note();
    }
    return failure;
}

std::vector<ListedFailure> Summary::grouped(const std::vector<CampaignProblem>& problems) const {
    std::vector<ListedFailure> groups = causes_.value_or(std::vector<ListedFailure>());
    std::map<std::string, std::size_t> positions;  // in `groups`, by ID
    for (const CampaignProblem& problem : problems) {
        if (causes_ && problem.runs > 0) continue;
        const auto [position, is_first] = positions.emplace(problem.finding.id, groups.size());
        if (is_first || !problem.scenario) {
            groups.push_back(listed(problem));
            continue;
        }
        ListedFailure& group = groups[position->second];
        group.runs += problem.runs;
        add_other_ids_and_scenarios(problem.ids, {*problem.scenario}, plan_, group);
    }
    return groups;
}

std::vector<ListedFailure> Summary::failures(Stage stage) const {
    std::vector<CampaignProblem> all = problems();
    if (stage == Stage::running)
        std::erase_if(all, [](const CampaignProblem& problem) { return problem.runs == 0; });
    std::vector<ListedFailure> list = grouped(all);
    for (ListedFailure& failure : list)
        for (const auto& advice : total_.advice) {
            const auto is_same = [&](const auto& id) { return is_same_rule(id, advice.first); };
            if (is_same(failure.finding.id) ||
                std::any_of(failure.other_ids.begin(), failure.other_ids.end(), is_same))
                failure.advice.push_back(advice.first);
        }
    for (ListedFailure& failure : list)
        failure.resembles = similar_upstream_bugs(plan_.raft_name, failure);
    for (ListedFailure& each : list)
        for (const std::string& note : scenarios::notes_for_student(
                 plan_.raft_title, each.finding.id, each.needs, each.first_run))
            each.notes.push_back(note);
    for (const auto& [id, group] : total_.exemptions) {
        if (!id.starts_with(known_prefix)) continue;
        list.push_back(entry_for_known_id(total_, id.substr(known_prefix.size())));
        list.back().runs = group.runs;
        list.back().first_run = run_name(group.first);
        list.back().command = command_to_repeat(plan_, group.first);
    }
    if (stage == Stage::ended)
        for (const std::string& word : judge_whole_campaign().known)
            list.push_back(entry_for_known_id(total_, word));
    return worst_first(std::move(list));
}

void Summary::add_remarks(Digest& digest) const {
    const auto add_exemption = [&digest](const scenarios::Exemption& each, std::uint64_t runs,
                                         const std::string& first_run) {
        if (each.id.starts_with(known_prefix)) return;  // listed as a known failure instead
        const std::string remedy = each.remedy.empty() ? "" : "; to check that, " + each.remedy;
        digest.exemptions.push_back(
            {each.id, each.what + ", because " + each.reason + remedy, runs, first_run});
    };
    for (const auto& [id, group] : total_.advice)
        digest.advice.push_back({id, group.example.sentence, group.runs, run_name(group.first)});
    for (const auto& [id, group] : total_.exemptions)
        add_exemption(group.example, group.runs, run_name(group.first));
    const scenarios::RunResult together = judge_whole_campaign();
    for (const scenarios::Finding& each : together.advice)
        digest.advice.push_back({each.id, each.sentence});
    for (const scenarios::Exemption& each : together.exemptions) add_exemption(each, 0, "");
    for (const scenarios::Exemption& each : plan_.left_out)
        digest.not_applicable.push_back({each.what, each.reason});
}

// Returns a line for each of the user's scenarios that only its runs have shown not to be
// applicable.
Words Summary::lines_for_inapplicable_runs() const {
    Words lines;
    for (const auto& [scenario, sentence] : why_inapplicable_) {
        const std::string name = plan_.name_of_scenario(scenario);
        if (tallies_[scenario].inapplicable == tallies_[scenario].runs && !name.starts_with('@'))
            lines.push_back(printable(fmt::format("{}: {}", name, sentence)));
    }
    return lines;
}

void Summary::add_notes(Digest& digest) const {
    if (is_search_ && faults_.empty()) digest.notes.emplace_back("no fault took effect");
    // Much of the library doesn't apply to a given Raft, and needs no remark. But the user can
    // change their own files, and if no scenario applies, there is no other result.
    constexpr std::size_t most_left_out = 3;
    std::size_t named = 0;
    for (const scenarios::Exemption& scenario : plan_.left_out) {
        const bool is_only_result = plan_.scenarios.empty() && named == 0;
        if (named == most_left_out || (scenario.what.starts_with('@') && !is_only_result)) continue;
        digest.notes.push_back(plan_.line_for_left_out(scenario));
        ++named;
    }
    for (const std::string& line : lines_for_inapplicable_runs()) digest.notes.push_back(line);
    Words warned;  // warnings about scenarios; if there are several, only their number is shown
    for (const std::string& each : warnings())
        (each.starts_with("warning: ") ? digest.notes : warned).push_back(each);
    if (warned.size() == 1) digest.notes.push_back(warned.front());
    if (warned.size() > 1)
        digest.notes.push_back(counted(warned.size(), "warning") + "; --verbose lists them");
    // A user can't add a field to an adapter that comes with Whitewater, such as @hashicorp or
    // that of the lab.
    if (!plan_.raft_option.starts_with("--raft @") && !scenarios::is_course_lab(plan_.raft_title))
        add_adapter_remedies(total_, digest.notes);
}

Digest Summary::digest() const {
    Digest digest{.title = title_of_plan(plan_),
                  .failures = failures(Stage::ended),
                  .untried = untried(),
                  .details = details(),
                  .verdict = verdict(),
                  .totals = figures(),
                  .runs = total_.runs,
                  .failed = total_.failed};
    if (!plan_.left_out.empty())
        digest.totals += "; " + counted(plan_.left_out.size(), "scenario") + " not applicable";
    for (std::size_t i = 0; i < raft::check_count; ++i)
        if (total_.checked && total_.checked->test(i))
            digest.checked.emplace_back(raft::check_names()[i]);
    add_remarks(digest);
    add_notes(digest);
    for (ListedFailure& each : digest.failures) {
        each.command = without_comment(plan_, each.command);  // the title names the Raft
        if (digest.next.empty() && each.fails() && !each.folder.empty())
            digest.next = next_step_to_explain("whitewater replay " + shell_word(each.folder));
    }
    return digest;
}

Digest Summary::digest_after_runs() const {
    Digest rest = digest();
    rest.title.clear();
    for (const std::string& printed : warnings()) std::erase(rest.notes, printed);
    for (const std::string& printed : lines_for_inapplicable_runs())
        std::erase(rest.notes, printed);
    const auto is_printed = [](const ListedFailure& each) { return each.fails() && each.runs > 0; };
    // After a single run, the list would only repeat what stands right above it.
    if (total_.runs == 1) std::erase_if(rest.failures, is_printed);
    for (ListedFailure& each : rest.failures) each.was_printed = is_printed(each);
    return rest;
}

int report_nothing_applicable(const SimulationOptions& options) {
    const Plan plan = plan_of(options, {});
    publish(Summary(plan).digest(), options);
    return Summary(plan).finish(options.junit_file);
}

}  // namespace whitewater::tools
