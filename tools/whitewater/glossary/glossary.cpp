// Builds the glossary from this folder's Markdown, and from the program's tables of checks and
// names.
#include "tools/whitewater/glossary/glossary.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <map>

#include "raft/judge/table.hpp"
#include "raft/safety/findings.hpp"
#include "raft/safety/old_signatures.hpp"
#include "scenarios/failure/common_name.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/search/budgets/counts.hpp"
#include "tools/whitewater/adapters/libraries/manifest.hpp"
#include "tools/whitewater/glossary/language_entries.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/folders.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

namespace {

using Glossary = std::vector<GlossaryEntry>;

// Returns the clause with a capital letter and a period. A first word such as send() keeps its
// small letter.
std::string as_sentence(std::string_view clause) {
    std::string text(clause);
    if (!text.empty() && text.find_first_of("(.") >= text.find(' '))
        text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
    return text.ends_with('.') ? text : text + ".";
}

struct MarkdownRow {
    Words words;  // those in backticks in the first cell
    Words cells;
};

// Returns the rows of the table that has this first line.
std::vector<MarkdownRow> table_in(std::string_view page, std::string_view header) {
    page.remove_prefix(std::min(page.find(header), page.size()));
    const Words lines = split_at_each(page.substr(0, page.find("\n\n")), '\n');
    std::vector<MarkdownRow> rows;
    for (std::size_t i = 2; i < lines.size(); ++i) {
        MarkdownRow row{{}, split_at_each(lines[i].substr(1), '|')};
        row.cells.resize(split_at_each(header.substr(1), '|').size());
        const Words pieces = split_at_each(row.cells[0], '`');
        for (std::size_t k = 1; k < pieces.size(); k += 2) row.words.push_back(pieces[k]);
        rows.push_back(row);
    }
    return rows;
}

std::string text_about(std::string_view word, const std::vector<MarkdownRow>& rows) {
    for (const MarkdownRow& row : rows)
        if (std::count(row.words.begin(), row.words.end(), word) > 0) return row.cells[1];
    return {};
}

std::string what_to_do(std::string_view id) {
    static const auto remedies = table_in(page_of_ids(), "|ID or check|What to do|");
    const std::string own = text_about(id, remedies);
    const std::string_view check = id.starts_with("audit_") ? "audit" : raft::check_in(id);
    return own.empty() ? text_about(check, remedies) : own;
}

std::string gravity_text(raft::Gravity gravity) {
    static const auto gravities = table_in(page_of_terms(), "|Gravity|Meaning|");
    return fmt::format("{}: {}.", name_of(gravity), text_about(name_of(gravity), gravities));
}

GlossaryEntry entry_of_check(raft::Check check) {
    const raft::CheckRow& row = check_row(check);
    const std::string name(row.name);
    GlossaryEntry entry{name, is_property(check) ? "a property of Raft" : "a rule of Raft"};
    if (!row.section.empty()) entry.kind += fmt::format(" ({} of the dissertation)", row.section);
    entry.meaning = fmt::format("{}. What must hold: {}.", row.title, row.meaning);
    entry.importance = "At worst, its gravity is " + gravity_text(row.gravity);
    for (std::size_t i = 0; i < raft::check_count; ++i)
        if (const auto harm = static_cast<raft::Check>(i); row.leads_to.contains(harm))
            entry.importance +=
                fmt::format(" It can break {}: {}.", name_of(harm), check_row(harm).meaning);
    if (row.leads_to.has_liveness()) entry.importance += " It can stop the cluster.";
    entry.remedy = what_to_do(name);
    entry.check = name;
    return entry;
}

// Returns "Why it matters" for a finding that violates no property or rule of Raft.
std::string importance_of(const std::string& id) {
    const raft::JudgeRow* row = raft::row_for(id, {});
    if (row != nullptr && row->ruling == raft::Ruling::blameless)
        return fmt::format("It says nothing against the Raft, because {}.", row->reason);
    if (row != nullptr)
        return fmt::format("{} Its gravity is {}", as_sentence(row->reason),
                           gravity_text(raft::Gravity::advice));
    static const auto importances = table_in(page_of_ids(), "|Check|Why it matters|");
    return text_about(raft::check_in(id), importances);
}

GlossaryEntry entry_of_finding(const std::string& id, std::string_view meaning) {
    GlossaryEntry entry{id, "a finding", as_sentence(meaning), importance_of(id), what_to_do(id)};
    const std::optional<raft::Check> check = raft::check_named(raft::check_in(id));
    if (!check || id.ends_with(".undecided")) return entry;
    const GlossaryEntry whole = entry_of_check(*check);
    entry.kind = "breaks " + whole.kind;
    entry.meaning += fmt::format(" What must hold: {}.", check_row(*check).meaning);
    entry.importance = whole.importance;
    entry.check = whole.check;
    return entry;
}

Glossary entries_of_findings() {
    Glossary all;
    for (const auto& [id, text] : raft::described_ids()) all.push_back(entry_of_finding(id, text));
    for (const MarkdownRow& row : table_in(page_of_ids(), "|ID|Meaning|"))
        for (const std::string& id : row.words) all.push_back(entry_of_finding(id, row.cells[1]));
    for (const scenarios::Budget& budget : scenarios::all_budgets())
        all.push_back(entry_of_finding(
            fmt::format("budget.{}", budget.name),
            fmt::format("too many {}. The budget is {}% of the cases in a search, plus the "
                        "tolerance that 'whitewater explain budget' describes",
                        budget.what, budget.percent)));
    return all;
}

// Adds an entry for each check, which is the part of an ID before the dot. REQUIRES: `all` has only
// the entries of findings.
void add_check_entries(Glossary& all) {
    std::map<std::string, Glossary> by_check;
    for (const GlossaryEntry& each : all)
        by_check[std::string(raft::check_in(each.word))].push_back(each);
    for (const auto& [name, findings] : by_check) {
        GlossaryEntry entry{name, "a check",
                            "It reports the findings below, and each has its own explanation.",
                            importance_of(name), what_to_do(name)};
        if (findings.size() == 1) entry.meaning = findings.front().meaning;
        if (const auto check = raft::check_named(name)) entry = entry_of_check(*check);
        for (const GlossaryEntry& each : findings)
            if (!each.word.ends_with('*')) entry.related.push_back(each.word);
        all.push_back(entry);
    }
}

// Adds an entry for each common name, such as "lost write". It takes "Why it matters" and "What to
// do" from the first ID that has this name.
void add_common_name_entries(Glossary& all) {
    for (const scenarios::CommonName& row : scenarios::common_names()) {
        const Words findings = split_at_each(row.findings, ' ');
        GlossaryEntry entry = entry_of_finding(findings.at(0), row.meaning);
        entry.word = row.name;
        entry.kind = "a kind of failure";
        entry.meaning = as_sentence(row.meaning);
        entry.related = findings;
        // "crash" is both a common name and a check. Keep only the common name's entry, which says
        // all that the other does.
        std::erase(entry.related, entry.word);
        std::erase_if(all, [&entry](const GlossaryEntry& each) { return each.word == entry.word; });
        all.push_back(entry);
    }
}

void add_verdicts_and_exemptions(Glossary& all) {
    for (const auto& [codes, cells] : table_in(page_of_ids(), "|Code|Verdict|Meaning|")) {
        const std::string remedy = what_to_do(codes.at(0));
        all.push_back({codes[0], "the exit code for '" + cells[1] + "'", cells[2], "", remedy});
        all.push_back({cells[1], "the verdict with exit code " + codes[0], cells[2], "", remedy});
    }
    const std::string usual = "Usually nothing. --verbose counts these runs, and names the first.";
    for (const auto& [ids, cells] : table_in(page_of_ids(), "|Exemption|When|Then|What to do|"))
        for (const std::string& id : ids)
            all.push_back({id, "an exemption", fmt::format("If {}, then {}.", cells[1], cells[2]),
                           "It is no failure, but such a run proves less than others.",
                           cells[3].empty() ? usual : cells[3]});
}

// Returns the Markdown with each row of a table as two lines, because tables are too wide for a
// terminal. The second line has the last cell.
std::string with_tables_flattened(std::string_view markdown) {
    std::string text;
    for (const std::string& line : split_at_each(markdown, '\n')) {
        if (!line.starts_with('|')) {
            text += line + '\n';
        } else if (const Words cells = split_at_each(line.substr(1), '|');
                   line[1] != '-' && !cells.empty()) {
            text += fmt::format("  {}\n      {}\n",
                                fmt::join(cells.begin(), cells.end() - 1, " | "), cells.back());
        }
    }
    return text;
}

// Adds each installed adapter with its README, and the options that the README lists.
void add_adapter_entries(Glossary& all) {
    const Result<Words> names = shipped_libraries();
    for (const std::string& name : names ? names.value() : Words{}) {
        const auto file = read_file(installed_folder("guests") / name.substr(1) / "README.md");
        if (!file) continue;
        const std::string_view readme = as_text(ByteView(file.value()));
        all.push_back({.word = name, .kind = "an adapter", .page = with_tables_flattened(readme)});
        for (const auto& [options, cells] : table_in(readme, "|Option|Default|Others|Meaning|"))
            for (const std::string& option : options)
                all.push_back({option, "an option of " + name,
                               fmt::format("{} The values are {} (the default), {}.", cells[3],
                                           cells[1], cells[2])});
    }
}

// Returns the entries of page_of_terms(). A term such as "exemption" gets each entry of that
// kind in `others` under "See also".
Glossary entries_of_terms(const Glossary& others) {
    Glossary terms;
    for (const auto& [words, cells] : table_in(page_of_terms(), "|Term|Meaning|")) {
        GlossaryEntry entry{"", "a term", cells[1]};
        for (std::size_t at = 0; (at = entry.meaning.find("<br>")) != std::string::npos;)
            entry.meaning.replace(at, 4, "\n\n  ");
        for (const GlossaryEntry& each : others)
            if (each.kind == "a " + words.at(0) || each.kind == "an " + words[0])
                entry.related.push_back(each.word);
        for (const std::string& word : words) terms.emplace_back(entry).word = word;
    }
    return terms;
}

void add_roles_and_messages(Glossary& all) {
    for (const MarkdownRow& row : table_in(page_of_terms(), "|Role|Meaning|"))
        all.push_back({row.words.at(0), "a role", row.cells[1]});
    for (const MarkdownRow& row : table_in(page_of_terms(), "|Message|Meaning|"))
        for (const std::string& kind : row.words)
            all.push_back({kind, "a kind of message", row.cells[1]});
}

std::string normalized_word(std::string word) {
    for (char& c : word)
        c = c == ' ' || c == '-' || c == ':'
                ? '_'
                : static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    return word;
}

}  // namespace

const Glossary& glossary() {
    static const Glossary entries = [] {
        Glossary all = entries_of_findings();
        add_check_entries(all);
        add_common_name_entries(all);
        add_verdicts_and_exemptions(all);
        add_adapter_entries(all);
        add_roles_and_messages(all);
        for (const Glossary& more : {entries_of_topics_and_recipes(), entries_of_planted_bugs()})
            all.insert(all.end(), more.begin(), more.end());
        const Glossary terms = entries_of_terms(all);
        all.insert(all.begin(), terms.begin(), terms.end());
        return all;
    }();
    return entries;
}

Glossary entries_for(const std::string& word) {
    const std::string wanted = normalized_word(word);
    Glossary exact;
    Glossary by_pattern;
    for (const GlossaryEntry& each : glossary()) {
        const std::string form = normalized_word(each.word);
        const std::string stem = form.substr(0, form.size() - 1);
        const bool is_plural = wanted == form + "s" || wanted == form + "es" ||
                               (form.ends_with('y') && wanted == stem + "ies");
        if (form == wanted || is_plural || form == "budget." + wanted) exact.push_back(each);
        if (form.ends_with('*') && wanted.starts_with(stem)) by_pattern.push_back(each);
    }
    Glossary entries = exact.empty() ? by_pattern : exact;
    if (const std::string page = page_of_keyword(word); !page.empty())
        entries.push_back({.word = word, .kind = "a keyword", .page = page});
    return entries;
}

Words similar_words(const std::string& word) {
    constexpr std::size_t most = 5;
    constexpr std::size_t longest = 100;
    const std::string wanted = normalized_word(word);
    if (wanted.size() < 3 || wanted.size() > longest) return {};
    std::multimap<std::size_t, std::string> by_distance;
    for (const GlossaryEntry& each : glossary()) {
        const std::string form = normalized_word(each.word);
        const std::size_t distance =
            std::min(scenarios::edit_distance(wanted, form),
                     scenarios::edit_distance(wanted, form.substr(form.find('.') + 1)));
        const bool is_close = distance <= std::min<std::size_t>(wanted.size() / 3, 3);
        if (!form.ends_with('*') &&
            (is_close || form.find(wanted) != std::string::npos || form == raft::check_in(wanted)))
            by_distance.emplace(distance, each.word);
    }
    Words words;
    for (const auto& [distance, each] : by_distance)
        if (words.size() < most && std::count(words.begin(), words.end(), each) == 0)
            words.push_back(each);
    return words;
}

}  // namespace whitewater::tools
