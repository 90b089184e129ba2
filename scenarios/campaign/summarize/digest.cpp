// Orders and words the entries of a command's final summary, and writes it as JSON.
#include "scenarios/campaign/summarize/digest.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <utility>

#include "scenarios/report/markdown/common_name.hpp"
#include "scenarios/report/saved/files.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::campaign {

using scenarios::Verdict;

namespace {

std::vector<std::string> resemblance_sentences(const ListedFailure& failure) {
    std::vector<std::string> sentences;
    for (const SimilarBug& bug : failure.resembles)
        sentences.push_back(bug.words_before_link() + " " + bug.link);
    return sentences;
}

// Replaces the sentence in "... leads to ID: sentence", from a failure's folder, with the ID's
// common name.
std::string short_harm_note(const std::string& note) {
    const std::size_t colon = note.find(": ");
    if (colon == std::string::npos) return note;
    const std::string opening = note.substr(0, colon);
    const std::string id = opening.substr(opening.rfind(' ') + 1);
    scenarios::Finding harm = scenarios::make_finding(Verdict::safety, id, note);
    if (harm.kind.is(raft::Check::linearizability)) harm.verdict = Verdict::not_linearizable;
    resolve_stored(harm, name_of(raft::Gravity::harm));
    return fmt::format("{} ({}).", opening, common_name(harm));
}

// Returns true if the ID names a step of the scenario by its hash. A crash may begin with the same
// word, as "exit.step_down_failed" does.
bool is_hashed_step(const std::string& id) {
    using enum scenarios::Family;
    constexpr std::array of_steps = {await,    assertion_step, never,     outcome,
                                     selector, stop,           other_step};
    return std::ranges::contains(of_steps, scenarios::finding_kind(id).family) &&
           id.contains(".step_");
}

// Puts the IDs of failed steps into words, because the hash in "await.step_5c0e1f7a" tells a reader
// nothing. The complete form adds the ID, for --known.
std::vector<std::string> in_words(const std::vector<std::string>& ids, Length length) {
    std::vector<std::string> names;
    for (const std::string& id : ids) {
        std::string name = fmt::format("a step of the scenario ({})", raft::check_in(id));
        if (scenarios::finding_kind(id).is(scenarios::Family::outcome))
            name = "an answer that the scenario expects";
        if (length == Length::complete) name += " [" + id + "]";
        if (!is_hashed_step(id)) name = id;
        if (!std::ranges::contains(names, name)) names.push_back(name);
    }
    return names;
}

nlohmann::ordered_json text_or_null(std::string_view text) {
    return text.empty() ? nlohmann::ordered_json() : nlohmann::ordered_json(text);
}

// Returns a failure as an object of the JSON summary. Each field is always there, with null for an
// empty text, so that programs needn't test for it.
nlohmann::ordered_json failure_json(const ListedFailure& failure) {
    // In the order of ListedFailure::Status.
    constexpr std::array statuses = {"found", "new",  "unattributed", "old",
                                     "known", "gone", "fixed"};
    const scenarios::Finding& finding = failure.finding;
    // An ID from --known has no finding of its own. Its verdict is `passed`, and becomes null.
    return {{"status", statuses[std::to_underlying(failure.status)]},
            {"id", finding.id},
            {"title", title_of(failure)},
            {"verdict",
             text_or_null(finding.verdict == Verdict::passed ? "" : name_of(finding.verdict))},
            {"gravity", text_or_null(gravity_of(finding))},
            {"sentence", finding.sentence},
            {"hint", text_or_null(finding.hint)},
            {"signature", text_or_null(finding.aliases.signature)},
            {"runs", failure.runs},
            {"first_run", text_or_null(failure.first_run)},
            {"command", text_or_null(failure.command)},
            {"folder", text_or_null(failure.folder)},
            {"harm", text_or_null(failure.harm)},
            {"reason", text_or_null(failure.reason)},
            {"link", text_or_null(failure.link)},
            {"needs", failure.needs},
            {"other_ids", failure.other_ids},
            {"other_scenarios", failure.other_scenarios},
            {"advice", failure.advice},
            {"notes", failure.notes},
            {"first_difference", text_or_null(failure.first_difference)},
            {"resembles", resemblance_sentences(failure)},
            {"belongs_to", text_or_null(failure.upgrade ? name_of(failure.upgrade->owner) : "")},
            {"later_runs", failure.later_runs},
            {"later_ids", failure.later_ids}};
}

nlohmann::ordered_json remarks_json(const std::vector<ListedRemark>& remarks) {
    auto list = nlohmann::ordered_json::array();
    for (const ListedRemark& remark : remarks)
        list.push_back({{"id", remark.id},
                        {"sentence", remark.sentence},
                        {"runs", remark.runs},
                        {"first_run", text_or_null(remark.first_run)}});
    return list;
}

void sort_by_status(std::vector<ListedFailure>& failures,
                    Urgency (*urgency_within_status)(const ListedFailure&)) {
    // `found` ranks as `is_new`, because both fail.
    const auto rank = [&](const ListedFailure& failure) {
        return std::pair(std::max(failure.status, ListedFailure::Status::is_new),
                         urgency_within_status(failure));
    };
    std::ranges::stable_sort(failures, {}, rank);
}

}  // namespace

void read_shrunk_hint(ListedFailure& failure) {
    const scenarios::FailureFolder folder(failure.folder);
    if (!failure.folder.empty() && folder.has(scenarios::failure_files::shrunk))
        failure.shrunk_hint = folder.text_of(scenarios::failure_files::shrunk_hint);
}

Urgency urgency_of(const scenarios::Finding& finding) {
    const bool is_seen =
        finding.kind.is(raft::Check::durability) || finding.verdict == Verdict::not_linearizable;
    return {!is_seen, finding.gravity == raft::Gravity::advice, finding.verdict, finding.gravity};
}

std::vector<ListedFailure> worst_first(std::vector<ListedFailure> failures) {
    sort_by_status(failures,
                   [](const ListedFailure& failure) { return urgency_of(failure.finding); });
    return failures;
}

std::vector<ListedFailure> once_for_each_run(std::vector<ListedFailure> failures) {
    std::erase_if(failures, [](const ListedFailure& failure) {
        return failure.later_runs > 0 && failure.later_runs == failure.runs;
    });
    for (ListedFailure& failure : failures) failure.runs -= std::exchange(failure.later_runs, 0);
    sort_by_status(failures, [](const ListedFailure& failure) {
        return urgency_of(failure.later_harm ? failure.later_harm->finding : failure.finding);
    });
    return failures;
}

std::string label_of(const ListedFailure& failure) {
    if (failure.fails() && failure.sums_up_others()) return "FAIL";
    constexpr std::array labels = {"FAIL",  "NEW",  "inconclusive", "pre-existing",
                                   "known", "gone", "fixed"};
    return labels[std::to_underlying(failure.status)];
}

std::string title_of(const ListedFailure& failure) {
    const scenarios::Finding& finding = failure.finding;
    return finding.verdict == Verdict::passed ? finding.id : common_name(finding);
}

std::string later_harm_text(const ListedFailure& failure) {
    return failure.later_harm ? ", then " + common_name(failure.later_harm->finding) : "";
}

std::string abbreviated_list(const std::vector<std::string>& items, std::size_t room) {
    const auto rest_after = [&items](std::size_t count) {
        return count == items.size() ? "" : fmt::format(", and {} more", items.size() - count);
    };
    std::string text;
    for (std::size_t i = 0; i < items.size(); ++i) {
        if (i > 0 && text.size() + 2 + items[i].size() + rest_after(i + 1).size() > room)
            return text + rest_after(i);
        text += (i == 0 ? "" : ", ") + items[i];
    }
    return text;
}

// Returns sentences on a failure's cause: a hint, what it needs, the harm that it leads to, and
// where else it shows. The brief form shortens those that are less important.
std::vector<std::string> facts_about(const ListedFailure& failure, Length length, HintOf run) {
    constexpr std::size_t one_line = 73;
    std::vector<std::string> facts;
    const auto add = [&](const std::string& opening, const std::vector<std::string>& items,
                         Length list_length) {
        const std::size_t room =
            list_length == Length::brief ? one_line - opening.size() : SIZE_MAX;
        if (!items.empty()) facts.push_back(opening + abbreviated_list(items, room));
    };
    const std::string& hint = run == HintOf::shrunk_run && failure.shrunk_hint
                                  ? *failure.shrunk_hint
                                  : failure.finding.hint;
    if (!hint.empty() && !failure.was_printed) facts.push_back("Hint: " + hint);
    if (failure.upgrade) facts.push_back(to_text(*failure.upgrade));
    add("Seen with: ", failure.needs, Length::complete);
    if (!failure.harm.empty())
        facts.push_back(length == Length::brief ? short_harm_note(failure.harm) : failure.harm);
    // Never cut, because any of these may be as grave as a lost write.
    add("It also fails: ", in_words(failure.other_ids, length), Length::complete);
    add("Later in the same runs: ", in_words(failure.later_ids, length), Length::complete);
    if (const auto& harm = failure.later_harm)
        facts.push_back(fmt::format("{} went on to {}{}{}", counted(harm->runs, "run"),
                                    harm->finding.id, harm->folder.empty() ? "" : ": ",
                                    harm->folder));
    add("Also in: ", failure.other_scenarios, length);
    if (length == Length::complete) add("Advice on the same invariant: ", failure.advice, length);
    facts.append_range(resemblance_sentences(failure));
    return facts;
}

// Returns the summary for --json. Programs rely on its fields, so new information gets a new field.
nlohmann::ordered_json to_json(const Digest& digest) {
    auto failures = nlohmann::ordered_json::array();
    // Programs for earlier versions may take any status that they don't know for a failure.
    auto fixed = nlohmann::ordered_json::array();
    for (const ListedFailure& failure : worst_first(digest.failures)) {
        auto& list = failure.status == ListedFailure::Status::fixed ? fixed : failures;
        list.push_back(failure_json(failure));
    }
    auto unreached = nlohmann::ordered_json::array();
    for (const auto& [file, line, name, was_called, missed_lines] : digest.unreached)
        unreached.push_back({{"file", file},
                             {"line", line},
                             {"function", name},
                             {"called", was_called},
                             {"missed_lines", missed_lines}});
    std::vector<std::string> notes = digest.notes;
    notes.append_range(digest.reminders);
    // Programs for earlier versions may expect that there is always a note.
    notes.push_back(fmt::format("ran {} of {} checks", digest.checked.size(), raft::check_count));
    auto untried = nlohmann::ordered_json::array();
    for (const UntriedFeature& feature : digest.untried)
        untried.push_back({{"id", feature.id}, {"sentence", feature.sentence}});
    return {{"version", WHITEWATER_VERSION},
            {"title", digest.title},
            {"verdict", name_of(digest.verdict)},
            {"exit", exit_code(digest.verdict)},
            {"totals", digest.totals},
            {"runs", digest.runs},
            {"failed", digest.failed},
            {"failures", std::move(failures)},
            {"fixed", std::move(fixed)},
            {"unreached", std::move(unreached)},
            {"advice", remarks_json(digest.advice)},
            {"exemptions", remarks_json(digest.exemptions)},
            {"not_applicable", remarks_json(digest.not_applicable)},
            {"checked", digest.checked},
            {"untried", std::move(untried)},
            {"notes", notes},
            {"details", digest.details}};
}

std::string ListedFailure::in_runs() const {
    if (runs == 0) return {};
    if (runs_as_far == 0 || runs_as_far >= runs) return "in " + counted(runs, "run");
    return fmt::format("in {} of the {} runs with this cause", runs_as_far, runs);
}

std::string ListedFailure::example_words() const {
    if (first_run.empty()) return "";
    return (may_have_earlier_run ? "for example with " : "first with ") + first_run;
}

}  // namespace whitewater::campaign
