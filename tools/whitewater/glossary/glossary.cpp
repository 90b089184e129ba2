// Builds the glossary from this folder's Markdown, and from the program's tables of checks and
// names.
#include "tools/whitewater/glossary/glossary.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <string>
#include <vector>

#include "raft/invariants/judge/table.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "raft/invariants/safety/old_signatures.hpp"
#include "scenarios/advice/budgets/counts.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/host/library.hpp"
#include "scenarios/host/text_lines.hpp"
#include "scenarios/language/hints/examples.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/rafts/build/manifest.hpp"
#include "scenarios/report/markdown/common_name.hpp"
#include "scenarios/verdict/excuses.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

using Glossary = std::vector<GlossaryEntry>;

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
    const auto page = host::read_text(host::installed_folder("docs") / "language.md");
    std::vector<SyntaxRow> rows;
    std::string table;  // the first cell of the current table's header; empty outside of a table
    for (std::string line : split_at_each(page.value_or(""), '\n')) {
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
    std::ranges::replace_if(syntax, is_mark, ' ');
    return syntax.contains(" " + word + " ");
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
    const Result<std::vector<host::ScenarioFile>> files = host::find_scenarios({folder}, console());
    if (!files) return found;
    for (const host::ScenarioFile& file : *files) {
        const Result<std::string> text = host::read_scenario_text(file);
        if (!text) continue;
        std::string_view rest = *text;
        const std::string comment = host::take_comment(rest);
        found.push_back({file.name.substr(folder.size() + 1), comment, split_at_each(rest, '\n')});
    }
    return found;
}

// Returns a page for each topic of the language, such as "conditions", and for each recipe.
Glossary entries_of_topics_and_recipes() {
    Glossary entries = {entry_of_table("setup", "Setting"), entry_of_table("steps", "Step"),
                        entry_of_table("selectors", "Selector"),
                        entry_of_table("conditions", "Condition")};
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

// Returns an entry for each planted bug.
Glossary entries_of_planted_bugs() {
    Glossary entries;
    for (const InstalledScenario& bug : installed_scenarios("@bugs")) {
        const std::string remedy = fmt::format(
            "The setup line 'mutation {0}' enables it in Whitewater's own Raft. To see it fail:\n"
            "  whitewater run @bugs/{0} --explain",
            bug.name);
        entries.push_back({bug.name, "a planted bug", bug.comment, "", remedy});
    }
    return entries;
}

// Returns the syntax of the lines that have this keyword, and examples. Returns "" for other words.
std::string page_of_keyword(const std::string& word) {
    // A number is an exit code, although the syntax has numbers, too.
    if (word.find_first_not_of("0123456789") == std::string::npos) return {};
    std::string page;
    for (const SyntaxRow& row : syntax_rows())
        if (has_keyword(row.syntax, word)) page += row.text();
    if (page.empty()) return {};
    page = fmt::format("In a scenario:\n{}\n{}", page, syntax_notation);
    if (const Words examples = scenarios::examples_like({word}); !examples.empty())
        page += fmt::format("\nFor example:\n  {}\n", fmt::join(examples, "\n  "));
    return page;
}

// Returns the clause with a capital letter and a period. A first word such as send() keeps its
// small letter.
std::string as_sentence(std::string_view clause) {
    std::string text(clause);
    if (!text.empty() && text.find_first_of("(.") >= text.find(' '))
        text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
    return text.ends_with('.') ? text : text + ".";
}

struct MarkdownRow {
    std::vector<std::string> words;  // those in backticks in the first cell
    std::vector<std::string> cells;
};

// Returns the rows of the table that has this first line.
std::vector<MarkdownRow> table_in(std::string_view page, std::string_view header) {
    page.remove_prefix(std::min(page.find(header), page.size()));
    const std::vector<std::string> lines = split_at_each(page.substr(0, page.find("\n\n")), '\n');
    std::vector<MarkdownRow> rows;
    for (std::size_t i = 2; i < lines.size(); ++i) {
        MarkdownRow row{{}, split_at_each(lines[i].substr(1), '|')};
        row.cells.resize(split_at_each(header.substr(1), '|').size());
        const std::vector<std::string> pieces = split_at_each(row.cells[0], '`');
        for (std::size_t k = 1; k < pieces.size(); k += 2) row.words.push_back(pieces[k]);
        rows.push_back(row);
    }
    return rows;
}

std::string text_about(std::string_view word, const std::vector<MarkdownRow>& rows) {
    for (const MarkdownRow& row : rows)
        if (std::ranges::contains(row.words, word)) return row.cells[1];
    return {};
}

std::string what_to_do(std::string_view id) {
    static const auto remedies = table_in(page_of_ids(), "|ID or check|What to do|");
    const std::string own = text_about(id, remedies);
    const bool is_of_audit = scenarios::finding_kind(id).is(scenarios::Family::audit);
    const std::string_view check = is_of_audit ? "audit" : raft::check_in(id);
    return own.empty() ? text_about(check, remedies) : own;
}

std::string gravity_text(raft::Gravity gravity) {
    static const auto gravities = table_in(page_of_terms(), "|Severity|Meaning|");
    return fmt::format("{}: {}.", name_of(gravity), text_about(name_of(gravity), gravities));
}

// Returns the entry of a property or a rule of Raft. It says what must hold, how grave a violation
// can be, and which other checks such a violation can break later.
GlossaryEntry entry_of_check(raft::Check check) {
    const raft::CheckRow& row = check_row(check);
    const std::string name(row.name);
    GlossaryEntry entry{name, is_property(check) ? "a safety property" : "an invariant"};
    if (!row.section.empty()) entry.kind += fmt::format(" ({} of the dissertation)", row.section);
    entry.meaning = fmt::format("{}. What must hold: {}.", row.title, row.meaning);
    entry.importance = "Its highest severity is " + gravity_text(row.gravity);
    for (std::size_t i = 0; i < raft::check_count; ++i)
        if (const auto harm = static_cast<raft::Check>(i); row.leads_to.contains(harm))
            entry.importance += fmt::format(" It can lead to a violation of {} ({}).",
                                            name_of(harm), check_row(harm).meaning);
    if (row.leads_to.has_liveness()) entry.importance += " It can stall the cluster.";
    entry.remedy = what_to_do(name);
    entry.check = name;
    return entry;
}

// Returns "Why it matters" for a finding that violates no property or rule of Raft.
std::string importance_of(const std::string& id) {
    const raft::JudgeRow* row = raft::row_for(id, {});
    if (row != nullptr && row->ruling == raft::Ruling::blameless)
        return fmt::format("This isn't a bug in the Raft, because {}.", row->reason);
    if (row != nullptr)
        return fmt::format("{} Its severity is {}", as_sentence(row->reason),
                           gravity_text(raft::Gravity::advice));
    static const auto importances = table_in(page_of_ids(), "|Check|Why it matters|");
    return text_about(raft::check_in(id), importances);
}

GlossaryEntry entry_of_finding(const std::string& id, std::string_view meaning) {
    GlossaryEntry entry{id, "a finding", as_sentence(meaning), importance_of(id), what_to_do(id)};
    const std::optional<raft::Check> check = raft::check_named(raft::check_in(id));
    if (!check || id.ends_with(".undecided")) return entry;
    const GlossaryEntry whole = entry_of_check(*check);
    entry.kind = "a violation of " + whole.kind;
    entry.meaning += fmt::format(" What must hold: {}.", check_row(*check).meaning);
    entry.importance = whole.importance;
    entry.check = whole.check;
    return entry;
}

// Returns an entry for each ID of a finding. The IDs come from three places: the checks of Raft,
// the table in page_of_ids(), and the budgets.
Glossary entries_of_findings() {
    Glossary entries;
    const auto meanings = table_in(page_of_ids(), "|ID|Meaning|");
    for (const auto& [id, text] : raft::described_ids())
        if (text_about(id, meanings).empty()) entries.push_back(entry_of_finding(id, text));
    for (const MarkdownRow& row : meanings)
        for (const std::string& id : row.words)
            entries.push_back(entry_of_finding(id, row.cells[1]));
    for (const scenarios::Budget& budget : scenarios::all_budgets())
        entries.push_back(entry_of_finding(
            fmt::format("budget.{}", budget.name),
            fmt::format("too many {}. The budget is {}% of the cases in a search, plus a "
                        "tolerance (see 'whitewater explain budget')",
                        budget.what, budget.percent)));
    return entries;
}

// Adds an entry for each check, which is the part of an ID before the dot. REQUIRES: `entries` has
// only the entries of findings.
void add_check_entries(Glossary& entries) {
    std::map<std::string, Glossary> by_check;
    for (const GlossaryEntry& finding : entries)
        by_check[std::string(raft::check_in(finding.word))].push_back(finding);
    for (const auto& [name, findings] : by_check) {
        GlossaryEntry entry{name, "a check", "It reports the IDs below. Look one up for details.",
                            importance_of(name), what_to_do(name)};
        if (findings.size() == 1) entry.meaning = findings.front().meaning;
        if (const auto check = raft::check_named(name)) entry = entry_of_check(*check);
        for (const GlossaryEntry& finding : findings)
            // A pattern such as "crash.*" is no word that a user could look up.
            if (!finding.word.ends_with('*')) entry.related.push_back(finding.word);
        entries.push_back(entry);
    }
}

// Adds an entry for each common name, such as "lost write". It takes "Why it matters" and "What to
// do" from the first ID that has this name.
void add_common_name_entries(Glossary& entries) {
    for (const scenarios::CommonName& row : scenarios::common_names()) {
        const std::vector<std::string> findings = split_at_each(row.findings, ' ');
        GlossaryEntry entry = entry_of_finding(findings.at(0), row.meaning);
        entry.word = row.name;
        entry.kind = "a kind of failure";
        entry.meaning = as_sentence(row.meaning);
        entry.related = findings;
        // "crash" is both a common name and a check. Keep only the common name's entry, which says
        // all that the other does.
        std::erase(entry.related, entry.word);
        std::erase_if(entries,
                      [&entry](const GlossaryEntry& check) { return check.word == entry.word; });
        entries.push_back(entry);
    }
}

std::string importance_of(scenarios::ExcuseRow::Ground ground) {
    using enum scenarios::ExcuseRow::Ground;
    const std::string less = "This isn't a failure, but the run proves less than usual. ";
    if (ground == neither) return less + "No evidence shows that the change is correct.";
    return less + (ground == evidence ? "The runs themselves justify that."
                                      : "Your scenario, project, options, or adapter allow that.");
}

// Adds the verdicts and the exemptions. A verdict gets two entries, so that users can look up its
// exit code or its name.
void add_verdicts_and_exemptions(Glossary& entries) {
    for (const auto& [codes, cells] : table_in(page_of_ids(), "|Code|Verdict|Meaning|")) {
        const std::string remedy = what_to_do(codes.at(0));
        entries.push_back({codes[0], "the exit code for '" + cells[1] + "'", cells[2], "", remedy});
        entries.push_back(
            {cells[1], "the verdict with exit code " + codes[0], cells[2], "", remedy});
    }
    const std::string usual = "Usually nothing. --verbose counts these runs and names the first.";
    for (const scenarios::ExcuseRow& excuse : scenarios::excuses())
        for (const std::string_view id : parts_between(excuse.ids))
            entries.push_back({std::string(id), "an exemption",
                               fmt::format("If {}, then {}.", excuse.when, excuse.then),
                               importance_of(excuse.ground),
                               excuse.remedy.empty() ? usual : std::string(excuse.remedy)});
}

// Returns the Markdown with each row of a table as two lines, because tables are too wide for a
// terminal. The second line has the last cell.
std::string with_tables_flattened(std::string_view markdown) {
    std::string text;
    for (const std::string& line : split_at_each(markdown, '\n')) {
        if (!line.starts_with('|')) {
            text += line + '\n';
        } else if (const std::vector<std::string> cells = split_at_each(line.substr(1), '|');
                   line[1] != '-' && !cells.empty()) {
            text += fmt::format("  {}\n      {}\n",
                                fmt::join(cells.begin(), cells.end() - 1, " | "), cells.back());
        }
    }
    return text;
}

// Adds each installed adapter with its README, and the options that the README lists.
void add_adapter_entries(Glossary& entries) {
    for (const std::string& name : rafts::shipped_libraries().value_or(Words())) {
        const std::string folder = name.substr(1);  // "etcd" for "@etcd"
        const auto readme =
            host::read_text(host::installed_folder("guests") / folder / "README.md");
        if (!readme) continue;
        entries.push_back(
            {.word = name, .kind = "an adapter", .page = with_tables_flattened(*readme)});
        for (const auto& [options, cells] : table_in(*readme, "|Option|Default|Others|Meaning|"))
            for (const std::string& option : options)
                entries.push_back({option, "an option of " + name,
                                   fmt::format("{} Values: {} (the default), {}.", cells[3],
                                               cells[1], cells[2])});
    }
}

// Returns the entries of page_of_terms(). A term such as "exemption" gets each entry of that
// kind in `others` under "See also".
Glossary entries_of_terms(const Glossary& others) {
    Glossary terms;
    for (const auto& [words, cells] : table_in(page_of_terms(), "|Term|Meaning|")) {
        GlossaryEntry entry{"", "a term", replace_all(cells[1], "<br>", "\n\n  ")};
        for (const GlossaryEntry& other : others)
            if (other.kind == "a " + words.at(0) || other.kind == "an " + words[0])
                entry.related.push_back(other.word);
        // A row may name several words for one term, and each gets a copy of the entry.
        for (const std::string& word : words) terms.emplace_back(entry).word = word;
    }
    return terms;
}

void add_roles_and_messages(Glossary& entries) {
    for (const MarkdownRow& row : table_in(page_of_terms(), "|Role|Meaning|"))
        entries.push_back({row.words.at(0), "a role", row.cells[1]});
    for (const MarkdownRow& row : table_in(page_of_terms(), "|Message|Meaning|"))
        for (const std::string& kind : row.words)
            entries.push_back({kind, "a kind of message", row.cells[1]});
}

// Returns the form in which words are compared, so that "Lost-Write" finds "lost write".
std::string normalized_word(std::string word) {
    for (char& letter : word) {
        const bool is_separator = letter == ' ' || letter == '-' || letter == ':';
        letter = is_separator ? '_' : in_lower_case(letter);
    }
    return word;
}

}  // namespace

const Glossary& glossary() {
    static const Glossary whole = [] {
        Glossary entries = entries_of_findings();
        // The order matters: the checks are derived from the findings alone, a common name replaces
        // a check, and the terms refer to all other entries.
        add_check_entries(entries);
        add_common_name_entries(entries);
        add_verdicts_and_exemptions(entries);
        add_adapter_entries(entries);
        add_roles_and_messages(entries);
        entries.append_range(entries_of_topics_and_recipes());
        entries.append_range(entries_of_planted_bugs());
        entries.insert_range(entries.begin(), entries_of_terms(entries));
        return entries;
    }();
    return whole;
}

Glossary entries_for(const std::string& word) {
    const std::string wanted = normalized_word(word);
    Glossary exact;
    Glossary by_pattern;
    for (const GlossaryEntry& entry : glossary()) {
        const std::string form = normalized_word(entry.word);
        const std::string stem = form.substr(0, form.size() - 1);  // without a final 'y' or '*'
        const bool is_plural = wanted == form + "s" || wanted == form + "es" ||
                               (form.ends_with('y') && wanted == stem + "ies");
        if (form == wanted || is_plural || form == "budget." + wanted) exact.push_back(entry);
        if (form.ends_with('*') && wanted.starts_with(stem)) by_pattern.push_back(entry);
    }
    // A pattern such as "crash.*" counts only for an ID that has no entry of its own.
    Glossary entries = exact.empty() ? by_pattern : exact;
    if (const std::string page = page_of_keyword(word); !page.empty())
        entries.push_back({.word = word, .kind = "a keyword", .page = page});
    return entries;
}

std::vector<std::string> similar_words(const std::string& word) {
    constexpr std::size_t most_words = 5;
    constexpr std::size_t shortest_word = 3;   // a shorter one is a part of too many others
    constexpr std::size_t longest_word = 100;  // a longer one is no typo, and slow to compare
    constexpr std::size_t most_typos = 3;
    const std::string wanted = normalized_word(word);
    if (wanted.size() < shortest_word || wanted.size() > longest_word) return {};
    std::multimap<std::size_t, std::string> by_distance;
    for (const GlossaryEntry& entry : glossary()) {
        const std::string form = normalized_word(entry.word);
        if (form.ends_with('*')) continue;  // a pattern for IDs, which nobody can type
        // Users may leave out the check before the dot. A word without a dot stays whole.
        const std::string without_check = form.substr(form.find('.') + 1);
        const std::size_t distance = std::min(scenarios::edit_distance(wanted, form),
                                              scenarios::edit_distance(wanted, without_check));
        const bool is_close = distance <= std::min(wanted.size() / 3, most_typos);
        const bool contains_wanted = form.contains(wanted);
        const bool is_check_of_wanted = form == raft::check_in(wanted);
        if (is_close || contains_wanted || is_check_of_wanted)
            by_distance.emplace(distance, entry.word);
    }
    std::vector<std::string> words;
    for (const auto& [distance, similar] : by_distance)
        if (words.size() < most_words && !std::ranges::contains(words, similar))
            words.push_back(similar);
    return words;
}

}  // namespace whitewater::tools
