// Lays out the final summary for a pull request, and keeps each part within its share of the size.
#include <fmt/format.h>

#include "scenarios/failure/markdown.hpp"
#include "tools/whitewater/report/digest.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

namespace {

using scenarios::fenced;
using scenarios::prose;

constexpr std::size_t share_of_failures = 32'000;
constexpr std::size_t share_of_known = 10'000;
constexpr std::size_t share_of_notes = 4'000;
constexpr std::size_t share_of_details = 12'000;
constexpr std::size_t share_of_difference = 3'000;
constexpr std::size_t share_of_command = 2'000;

std::string markdown_line(const std::string& line) {
    if (line.empty()) return {};
    return line.starts_with("whitewater ") ? "\n" + fenced("sh", line, share_of_command) + "\n"
                                           : "- " + prose(line) + "\n";
}

// Returns a Markdown link for a plain http or https address, and escaped text for anything else.
std::string markdown_link(const std::string& link) {
    constexpr std::string_view plain =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~:/?#&=%+,";
    const bool is_address = (link.starts_with("https://") || link.starts_with("http://")) &&
                            link.find_first_not_of(plain) == std::string::npos;
    return is_address ? "<" + link + ">" : prose(link);
}

// Returns the sentence as Markdown. An https address at its end becomes a link.
std::string with_link(const std::string& sentence) {
    const std::size_t link = std::min(sentence.rfind(" https://"), sentence.size());
    return prose(sentence.substr(0, link)) +
           (link == sentence.size() ? "" : " " + markdown_link(sentence.substr(link + 1)));
}

std::string markdown_section(const ListedFailure& failure) {
    std::string text = fmt::format("\n### {}: {}\n\n**{}**", label_of(failure),
                                   prose(title_of(failure)), prose(failure.finding.id));
    if (failure.runs > 0) text += ", in " + counted(failure.runs, "run");
    if (!failure.first_run.empty()) text += ", first with " + prose(failure.first_run);
    text += ": " + prose(failure.finding.sentence) + "\n\n";
    if (!failure.first_difference.empty())
        text += "The first difference from the base:\n\n" +
                fenced("text", failure.first_difference, share_of_difference) + "\n";
    text += markdown_line(failure.reason);
    for (const std::string& fact : facts_about(failure, Length::complete))
        text += "- " + with_link(fact) + "\n";
    if (!failure.folder.empty()) text += markdown_line("Its folder: " + failure.folder);
    text += markdown_line(failure.command);
    for (const std::string& note : failure.notes) text += markdown_line(note);
    return text;
}

std::string markdown_row(const ListedFailure& failure) {
    std::string why = prose(failure.reason);
    if (!failure.link.empty()) why += " " + markdown_link(failure.link);
    for (const std::string& note : failure.notes) why += " " + prose(note);
    for (const std::string& each : failure.resembles) why += " " + with_link(each);
    return fmt::format("| {} | {} | {} | {} | {} |\n", label_of(failure), prose(title_of(failure)),
                       prose(failure.finding.id), failure.runs, why);
}

// Joins as many of the parts as fit, and counts the others.
std::string within_share(const Words& parts, std::size_t share) {
    std::string text;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (text.size() + parts[i].size() > share)
            return fmt::format("{}\n{} more don't fit here. The printed summary has all.\n", text,
                               parts.size() - i);
        text += parts[i];
    }
    return text;
}

}  // namespace

std::string to_markdown(const Digest& digest) {
    Words sections;
    Words rows;
    for (const ListedFailure& each : worst_first(digest.failures)) {
        if (each.needs_a_look())
            sections.push_back(markdown_section(each));
        else
            rows.push_back(markdown_row(each));
    }
    Words notes;
    for (const std::string& note : digest.notes) notes.push_back(markdown_line(note));
    if (!digest.counts.empty()) notes.push_back(markdown_line(digest.counts));

    std::string text =
        fmt::format("## Whitewater {}\n\n{}\n", prose(verdict_line(digest)), prose(digest.title));
    text += within_share(sections, share_of_failures);
    if (!rows.empty())
        text += "\n| Status | Failure | ID | Runs | Reason |\n|---|---|---|--:|---|\n" +
                within_share(rows, share_of_known);
    if (!notes.empty()) text += "\n### Notes\n\n" + within_share(notes, share_of_notes);
    if (digest.details.empty()) return text;
    return text + "\n<details><summary>Details</summary>\n\n" +
           fenced("text", digest.details, share_of_details) + "\n</details>\n";
}

}  // namespace whitewater::tools
