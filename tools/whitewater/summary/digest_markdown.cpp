// Lays out the final summary for a pull request, and keeps each part within its share of the size.
#include <fmt/format.h>

#include "scenarios/campaign/summarize/digest.hpp"
#include "scenarios/report/markdown/markdown.hpp"
#include "scenarios/report/saved_explanation.hpp"
#include "tools/whitewater/summary/digest_forms.hpp"

namespace whitewater::tools {

namespace {

using scenarios::fenced;
using scenarios::markdown_escaped;

constexpr std::size_t max_failures_bytes = 32'000;
constexpr std::size_t max_known_bytes = 10'000;
constexpr std::size_t max_notes_bytes = 4'000;
constexpr std::size_t max_difference_bytes = 3'000;
constexpr std::size_t max_command_bytes = 2'000;

std::string markdown_line(const std::string& line) {
    if (line.empty()) return {};
    return line.starts_with("whitewater ") ? "\n" + fenced("sh", line, max_command_bytes) + "\n"
                                           : "- " + markdown_escaped(line) + "\n";
}

// Returns a Markdown link for a plain http or https address, and escaped text for anything else.
std::string markdown_link(const std::string& link) {
    constexpr std::string_view plain =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~:/?#&=%+,";
    const bool is_address = (link.starts_with("https://") || link.starts_with("http://")) &&
                            link.find_first_not_of(plain) == std::string::npos;
    return is_address ? "<" + link + ">" : markdown_escaped(link);
}

std::string markdown_sentence(const campaign::SimilarBug& bug) {
    return markdown_escaped(bug.words_before_link()) + " " + markdown_link(bug.link);
}

// Returns the loss, its cause, and the shrunk scenario. Without a saved run, there is only the
// finding.
std::string markdown_explanation(const campaign::ListedFailure& failure) {
    constexpr std::size_t largest_scenario = 2'000;  // in bytes
    scenarios::SavedExplanation saved;
    if (!failure.folder.empty()) saved = explanation_in(scenarios::FailureFolder(failure.folder));
    if (!saved.opening) return markdown_escaped(failure.finding.sentence) + "\n\n";
    std::string text;
    for (const std::string& loss : saved.opening->losses) text += markdown_escaped(loss) + "\n\n";
    if (!saved.opening->cause.empty()) text += markdown_escaped(saved.opening->cause) + "\n\n";
    if (!saved.shrunk_scenario.empty())
        text += fenced("text", saved.shrunk_scenario, largest_scenario) + "\n";
    return text;
}

// Returns the section for a failure that needs attention: what happened and why, what is known
// about its cause, and how to repeat it. Its text may come from the Raft under test, so it is
// escaped.
std::string markdown_section(const campaign::ListedFailure& failure) {
    std::string text = fmt::format(
        "\n### {}: {}\n\n**{}**", campaign::label_of(failure),
        markdown_escaped(campaign::title_of(failure) + campaign::later_harm_text(failure)),
        markdown_escaped(id_or_files_of(failure)));
    if (failure.runs > 0) text += ", " + failure.in_runs();
    if (!failure.first_run.empty()) text += ", " + markdown_escaped(failure.example_words());
    text += ": " + markdown_explanation(failure);
    if (!failure.first_difference.empty())
        text += "The first difference from the base:\n\n" +
                fenced("text", failure.first_difference, max_difference_bytes) + "\n";
    text += markdown_line(failure.reason);
    // facts_about() would give the similar bugs as plain text. They follow below, as Markdown.
    campaign::ListedFailure without_links = failure;
    without_links.resembles.clear();
    for (const std::string& fact : campaign::facts_about(without_links, campaign::Length::complete))
        text += "- " + markdown_escaped(fact) + "\n";
    for (const campaign::SimilarBug& bug : failure.resembles)
        text += "- " + markdown_sentence(bug) + "\n";
    if (!failure.folder.empty()) text += markdown_line("Failure folder: " + failure.folder);
    text += markdown_line(failure.command);
    for (const std::string& note : failure.notes) text += markdown_line(note);
    return text;
}

std::string markdown_row(const campaign::ListedFailure& failure) {
    std::string why = markdown_escaped(failure.reason);
    if (!failure.link.empty()) why += " " + markdown_link(failure.link);
    for (const std::string& note : failure.notes) why += " " + markdown_escaped(note);
    for (const campaign::SimilarBug& bug : failure.resembles) why += " " + markdown_sentence(bug);
    return fmt::format("| {} | {} | {} | {} | {} |\n", campaign::label_of(failure),
                       markdown_escaped(campaign::title_of(failure)),
                       markdown_escaped(id_or_files_of(failure)), failure.runs, why);
}

// Joins as many of the parts as fit, and counts the others.
std::string join_within_limit(const std::vector<std::string>& parts, std::size_t share) {
    std::string text;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (text.size() + parts[i].size() > share)
            return fmt::format("{}\n{} more don't fit here. The printed summary lists them all.\n",
                               text, parts.size() - i);
        text += parts[i];
    }
    return text;
}

}  // namespace

// Returns the summary for a pull request. A failure that needs attention gets a section, a known,
// gone, or fixed one a row of a table, and all old ones share a note. A pass should take only a few
// lines, so there the known ones share a note, too. Each part has a limit, so that the whole fits
// into a comment on GitHub.
std::string to_markdown(const campaign::Digest& digest) {
    using enum campaign::ListedFailure::Status;
    const bool has_passed = digest.verdict == scenarios::Verdict::passed;
    const std::vector<campaign::ListedFailure> failures =
        campaign::once_for_each_run(digest.failures);
    std::vector<std::string> sections;
    std::vector<std::string> rows;
    for (const campaign::ListedFailure& failure : failures) {
        if (failure.needs_attention())
            sections.push_back(markdown_section(failure));
        else if (failure.status != old && (failure.status != known || !has_passed))
            rows.push_back(markdown_row(failure));
    }
    std::vector<std::string> notes;
    if (const std::string names = line_of_all(old, failures); !names.empty())
        notes.push_back(markdown_line("pre-existing (the base fails, too): " + names));
    if (const std::string names = line_of_all(known, failures); has_passed && !names.empty())
        notes.push_back(markdown_line("known: " + names));
    for (const std::string& note : digest.notes) notes.push_back(markdown_line(note));
    for (const std::string& line : untried_lines(digest, campaign::Length::brief))
        notes.push_back(markdown_line(line));

    std::string text =
        fmt::format("## Whitewater {}\n\n{}\n", markdown_escaped(verdict_line(digest)),
                    markdown_escaped(digest.title));
    text += join_within_limit(sections, max_failures_bytes);
    if (!rows.empty())
        text += "\n| Status | Failure | ID | Runs | Reason |\n|---|---|---|--:|---|\n" +
                join_within_limit(rows, max_known_bytes);
    if (!notes.empty()) text += "\n### Notes\n\n" + join_within_limit(notes, max_notes_bytes);
    return text;
}

}  // namespace whitewater::tools
