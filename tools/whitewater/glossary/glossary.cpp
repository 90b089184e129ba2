// Builds the glossary from the tables of checks, budgets, common names, the judge, and the manual.
#include "tools/whitewater/glossary/glossary.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <span>

#include "raft/judge/table.hpp"
#include "raft/safety/findings.hpp"
#include "raft/safety/old_signatures.hpp"
#include "scenarios/budgets/counts.hpp"
#include "scenarios/failure/common_name.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "tools/whitewater/glossary/texts.hpp"
#include "tools/whitewater/support/words.hpp"

namespace whitewater::tools {

namespace {

using Glossary = std::vector<GlossaryEntry>;

Words pieces_of(std::string_view text, char separator) {
    Words pieces;
    while (!text.empty()) {
        pieces.emplace_back(text.substr(0, text.find(separator)));
        text.remove_prefix(std::min(pieces.back().size() + 1, text.size()));
    }
    return pieces;
}

// The name of a function, such as send(), keeps its small letter.
std::string as_sentence(std::string_view clause) {
    std::string text(clause);
    if (!text.empty() && text.find_first_of("(.") >= text.find(' '))
        text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
    return text.ends_with('.') ? text : text + ".";
}

std::string text_about(std::string_view word, std::span<const glossary_texts::Row> rows) {
    for (const glossary_texts::Row& row : rows)
        for (const std::string& each : pieces_of(row.words, ' '))
            if (each == word) return std::string(row.text);
    return {};
}

std::string what_to_do(std::string_view id) {
    const std::string own = text_about(id, glossary_texts::remedies);
    const std::string_view check = id.starts_with("audit_") ? "audit" : raft::check_in(id);
    return own.empty() ? text_about(check, glossary_texts::remedies) : own;
}

std::string weight_of(raft::Gravity gravity) {
    return fmt::format("{}: {}.", name_of(gravity),
                       text_about(name_of(gravity), glossary_texts::gravities));
}

// Returns the cells of the table in checks.md that has this first line, with links as plain text.
std::vector<Words> manual_table(std::string_view header) {
    std::string page(page_of_checks());
    page.erase(0, page.find(header));
    page.resize(std::min(page.find("\n\n"), page.size()));
    for (std::size_t at = 0; (at = page.find("](")) != std::string::npos;)
        page.erase(at, page.find(')', at) + 1 - at);
    std::erase(page, '[');
    std::erase(page, '*');
    std::vector<Words> rows;
    const Words lines = pieces_of(page, '\n');
    for (std::size_t i = 2; i < lines.size(); ++i)
        rows.push_back(pieces_of(lines[i].substr(1), '|'));
    return rows;
}

// Reads "`recovery.delays`, `.backlog`". In "`known.ID`", the capitals stand for any ending.
Words ids_in_cell(const std::string& cell) {
    const Words pieces = pieces_of(cell, '`');
    Words ids;
    for (std::size_t i = 1; i < pieces.size(); i += 2) {
        std::string id = pieces[i];
        if (id.starts_with('.')) id.insert(0, raft::check_in(ids.back()));
        if (std::isupper(static_cast<unsigned char>(id.back())) != 0)
            id = fmt::format("{}.*", raft::check_in(id));
        ids.push_back(id);
    }
    return ids;
}

GlossaryEntry entry_of_check(raft::Check check) {
    const raft::CheckRow& row = check_row(check);
    const std::string name(row.name);
    GlossaryEntry entry{name, is_property(check) ? "a property of Raft" : "a rule of Raft"};
    if (!row.section.empty()) entry.kind += fmt::format(" ({} of the dissertation)", row.section);
    entry.meaning = fmt::format("{}. What must hold: {}.", row.title, row.meaning);
    entry.importance = "At worst, its gravity is " + weight_of(row.gravity);
    for (std::size_t i = 0; i < raft::check_count; ++i)
        if (const auto harm = static_cast<raft::Check>(i); row.leads_to.contains(harm))
            entry.importance +=
                fmt::format(" It can break {}: {}.", name_of(harm), check_row(harm).meaning);
    if (row.leads_to.has_liveness()) entry.importance += " It can stop the cluster.";
    entry.remedy = what_to_do(name);
    entry.check = name;
    return entry;
}

// For a finding that is no violation of a property or a rule.
std::string importance_of(const std::string& id) {
    const raft::JudgeRow* row = raft::row_for(id, {});
    if (row != nullptr && row->ruling == raft::Ruling::blameless)
        return fmt::format("It says nothing against the Raft, because {}.", row->reason);
    if (row != nullptr)
        return fmt::format("{} Its gravity is {}", as_sentence(row->reason),
                           weight_of(raft::Gravity::advice));
    return text_about(raft::check_in(id), glossary_texts::importances);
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
    for (const glossary_texts::Row& row : glossary_texts::findings)
        for (const std::string& id : pieces_of(row.words, ' '))
            all.push_back(entry_of_finding(id, row.text));
    for (const Words& row : manual_table("|ID|Rule|"))
        all.push_back(
            entry_of_finding(ids_in_cell(row.at(0)).at(0), "This didn't hold: " + row.at(1)));
    for (const scenarios::Budget& budget : scenarios::all_budgets())
        all.push_back(entry_of_finding(
            fmt::format("budget.{}", budget.name),
            fmt::format("too many {}. The budget is {}% of the cases in a campaign, plus what "
                        "chance explains",
                        budget.what, budget.percent)));
    return all;
}

// Adds the part before the dot of each ID. REQUIRES: `all` has only the findings.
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

// A common name shares the rest with its first finding.
void add_common_name_entries(Glossary& all) {
    for (const scenarios::CommonName& row : scenarios::common_names()) {
        const Words findings = pieces_of(row.findings, ' ');
        GlossaryEntry entry = entry_of_finding(findings.at(0), row.meaning);
        entry.word = row.name;
        entry.kind = "a kind of failure";
        entry.meaning = as_sentence(row.meaning);
        entry.related = findings;
        // The name "crash" says all that its check "crash" does.
        std::erase(entry.related, entry.word);
        std::erase_if(all, [&entry](const GlossaryEntry& each) { return each.word == entry.word; });
        all.push_back(entry);
    }
}

void add_manual_entries(Glossary& all) {
    for (const Words& row : manual_table("|Code|Verdict|Meaning|")) {
        const std::string meaning = as_sentence(row.at(2));
        const std::string remedy = what_to_do(row[0]);
        all.push_back({row[0], "the exit code for '" + row[1] + "'", meaning, "", remedy});
        all.push_back({row[1], "the verdict with exit code " + row[0], meaning, "", remedy});
    }
    for (const Words& row : manual_table("|ID|When|Exemption|"))
        for (const std::string& id : ids_in_cell(row.at(0))) {
            // The remedies for "recovery" and "must" are about their findings.
            const bool has_remedy =
                !what_to_do(id).empty() && !id.starts_with("recovery.") && !id.starts_with("must.");
            all.push_back(
                {id, "an exemption", fmt::format("When: {}. Then {}.", row.at(1), row.at(2)),
                 "It is no failure, but such a run proves less than others.",
                 has_remedy
                     ? what_to_do(id)
                     : "Usually nothing. --verbose counts these runs, and names the first."});
        }
}

std::string plain_form(std::string word) {
    for (char& c : word)
        c = c == ' ' || c == '-' || c == ':'
                ? '_'
                : static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    return word;
}

}  // namespace

Glossary glossary() {
    Glossary all = entries_of_findings();
    add_check_entries(all);
    add_common_name_entries(all);
    add_manual_entries(all);
    for (const glossary_texts::Row& row : glossary_texts::gravities)
        all.push_back({std::string(row.words), "a gravity", as_sentence(row.text), "",
                       what_to_do(row.words)});
    for (const glossary_texts::Row& row : glossary_texts::terms)
        for (const std::string& word : pieces_of(row.words, ' '))
            all.push_back({word, "a word of the summary", as_sentence(row.text)});
    return all;
}

Glossary entries_for(const std::string& word) {
    const std::string wanted = plain_form(word);
    Glossary exact;
    Glossary by_pattern;
    static const Glossary all = glossary();
    for (const GlossaryEntry& each : all) {
        const std::string form = plain_form(each.word);
        if (form == wanted || form == "budget." + wanted) exact.push_back(each);
        if (form.ends_with('*') && wanted.starts_with(form.substr(0, form.size() - 1)))
            by_pattern.push_back(each);
    }
    return exact.empty() ? by_pattern : exact;
}

Words similar_words(const std::string& word) {
    constexpr std::size_t most = 5;
    constexpr std::size_t longest = 100;
    const std::string wanted = plain_form(word);
    if (wanted.size() < 3 || wanted.size() > longest) return {};
    std::multimap<std::size_t, std::string> by_distance;
    for (const GlossaryEntry& each : glossary()) {
        const std::string form = plain_form(each.word);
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
