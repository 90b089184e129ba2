// Builds entries from the tables of language.md, and from the installed scenarios.
#include "tools/whitewater/glossary/language_entries.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "scenarios/language/hints/examples.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/folders.hpp"
#include "tools/whitewater/support/library.hpp"
#include "tools/whitewater/support/output/text_lines.hpp"

namespace whitewater::tools {

namespace {

constexpr const char* syntax_notation =
    "A and B are servers, D is a duration, N a number, and P a percentage.\n"
    "Parts in [brackets] are optional.\n";

struct SyntaxRow {
    std::string table;  // the first cell of the table's header, such as "Step"
    std::string syntax;
    std::string meaning;

    std::string text() const {
        return fmt::format("  {}{}\n      {}\n", syntax,
                           table == "Clause" ? " in a chaos block" : "", meaning);
    }
};

// Replaces each "[text](target)" with its text.
std::string without_link_targets(std::string text) {
    for (std::size_t end = text.find("]("); end != std::string::npos; end = text.find("](")) {
        const std::size_t begin = text.rfind('[', end);
        const std::size_t target_end = text.find(')', end);
        if (begin == std::string::npos || target_end == std::string::npos) break;
        text.erase(end, target_end + 1 - end).erase(begin, 1);
    }
    return text;
}

// Returns the rows of language.md that describe syntax, which are those that begin with a backtick.
// Returns none if the manual isn't installed.
std::vector<SyntaxRow> read_syntax_rows() {
    const Result<Bytes> page = read_file(installed_folder("docs") / "language.md");
    std::vector<SyntaxRow> rows;
    std::string table;  // the first cell of the current table's header; empty outside of a table
    for (std::string line : split_at_each(page ? as_text(page.value()) : "", '\n')) {
        if (!line.starts_with('|')) {
            table.clear();
        } else if (table.empty()) {
            table = line.substr(1, line.find('|', 1) - 1);
        } else if (line.starts_with("|`")) {
            // Drop the closing bar, and split at the last one that is left, because the syntax may
            // have an escaped bar of its own, as in `partition A \| B`.
            line.pop_back();
            const std::size_t border = line.rfind('|');
            std::string syntax = line.substr(1, border - 1);
            std::erase(syntax, '\\');
            rows.push_back({table, syntax, without_link_targets(line.substr(border + 1))});
        }
    }
    return rows;
}

const std::vector<SyntaxRow>& syntax_rows() {
    static const std::vector<SyntaxRow> rows = read_syntax_rows();
    return rows;
}

bool has_keyword(std::string syntax, const std::string& word) {
    const auto is_mark = [](char mark) { return mark == '`' || mark == '[' || mark == ']'; };
    std::replace_if(syntax.begin(), syntax.end(), is_mark, ' ');
    return syntax.find(" " + word + " ") != std::string::npos;
}

GlossaryEntry entry_of_table(const char* topic, std::string_view table) {
    std::string page = fmt::format("{}: a topic\n\n", topic);
    for (const SyntaxRow& row : syntax_rows())
        if (row.table == table) page += row.text();
    page += fmt::format("\n{}'whitewater explain WORD' shows examples.\n", syntax_notation);
    return {.word = topic, .kind = "a topic", .page = page};
}

struct InstalledScenario {
    std::string name;                // without its folder
    std::string comment;             // the first one, as one line
    std::vector<std::string> lines;  // those after that comment
};

std::vector<InstalledScenario> installed_scenarios(const std::string& folder) {
    std::vector<InstalledScenario> found;
    const Result<std::vector<ScenarioFile>> files = find_scenarios({folder});
    if (!files) return found;
    for (const ScenarioFile& file : files.value()) {
        const Result<std::string> text = read_scenario_text(file);
        if (!text) continue;
        std::string_view rest = text.value();
        std::string comment;
        while (rest.starts_with("# ")) comment += take_line(rest).substr(comment.empty() ? 2 : 1);
        found.push_back({file.name.substr(folder.size() + 1), comment, split_at_each(rest, '\n')});
    }
    return found;
}

}  // namespace

std::vector<GlossaryEntry> entries_of_topics_and_recipes() {
    std::vector<GlossaryEntry> entries = {
        entry_of_table("setup", "Setting"), entry_of_table("steps", "Step"),
        entry_of_table("selectors", "Selector"), entry_of_table("conditions", "Condition")};
    std::string list = "recipes: short scenarios to copy\n\n";
    for (const InstalledScenario& recipe : installed_scenarios("@recipes")) {
        list += fmt::format("  {}\n      {}\n", recipe.name, recipe.comment);
        const std::string page = fmt::format(
            "{0}: a recipe\n\n{1}\n\n  {2}\n\nTo copy it\n"
            "  whitewater format @recipes/{0} > my.scenario\n",
            recipe.name, recipe.comment, fmt::join(recipe.lines, "\n  "));
        entries.push_back({.word = recipe.name, .kind = "a recipe", .page = page});
    }
    list += "\n'whitewater explain NAME' prints one, and 'whitewater run @recipes/NAME' runs it.\n";
    // The word is singular, because entries_for() also finds it by its plural.
    entries.push_back({.word = "recipe", .kind = "a topic", .page = list});
    return entries;
}

std::vector<GlossaryEntry> entries_of_planted_bugs() {
    std::vector<GlossaryEntry> entries;
    for (const InstalledScenario& bug : installed_scenarios("@bugs")) {
        const std::string remedy = fmt::format(
            "The setup line 'mutation {0}' enables it in Whitewater's own Raft. To see it fail:\n"
            "  whitewater run @bugs/{0} --explain",
            bug.name);
        entries.push_back({bug.name, "a planted bug", bug.comment, "", remedy});
    }
    return entries;
}

std::string page_of_keyword(const std::string& word) {
    // A number is an exit code, although the syntax has numbers, too.
    if (word.find_first_not_of("0123456789") == std::string::npos) return {};
    std::string page;
    for (const SyntaxRow& row : syntax_rows())
        if (has_keyword(row.syntax, word)) page += row.text();
    if (page.empty()) return {};
    page = fmt::format("In a scenario:\n{}\n{}", page, syntax_notation);
    if (const std::vector<std::string> examples = scenarios::examples_like({word});
        !examples.empty())
        page += fmt::format("\nFor example:\n  {}\n", fmt::join(examples, "\n  "));
    return page;
}

}  // namespace whitewater::tools
