// Applies idioms and respellings, the cheapest first, until the parser accepts the result.
//
// "eventually one leader" becomes "await one leader" by a synonym, and then "await leaders = 1" and
// "await leaders = 1 within 5s" by two idioms. Most drafts are nonsense, which the parser rejects.
#include "scenarios/language/hints/correction.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "scenarios/language/hints/pattern.hpp"
#include "scenarios/language/parse/grammar.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios {

namespace {

// An idiom or a synonym costs 1. These changes are more likely to alter the meaning.
constexpr std::size_t cost_of_typo = 2;
constexpr std::size_t cost_of_dropped_word = 1;
constexpr std::size_t cost_of_move_to_setup = 2;

constexpr std::size_t max_changes = 5;
constexpr std::size_t max_drafts = 1500;
constexpr std::size_t max_corrected_words = 24;

const std::vector<IdiomPattern>& idiom_patterns() {
    static const std::vector<IdiomPattern> patterns = [] {
        std::vector<IdiomPattern> all;
        for (const auto table : {setup_idioms(), condition_idioms(), step_idioms(), fault_idioms()})
            for (const Idiom& idiom : table) all.emplace_back(idiom);
        return all;
    }();
    return patterns;
}

// Returns the index of the word at which the parser rejects the line, or nullopt if it accepts it.
// Adds the names that the line defines to `scope`.
std::optional<std::size_t> rejected_word(const std::string& line, FileSection section,
                                         Scope& scope) {
    const LexedLine lexed = lex_line(line, 1);
    if (lexed.is_blank()) return std::nullopt;
    Cursor cursor(lexed, scope);
    if (section == FileSection::chaos) {
        parse_chaos_clause(cursor);
    } else if (!is_setup_line(cursor)) {
        cursor.accept("ideally");  // a prefix that parse_action() doesn't read
        parse_action(cursor);
    } else if (const auto parsed = parse(line + "\nwait 1s", ""); !parsed) {
        // A line of the setup was parsed as a whole scenario, with one step that is always valid.
        cursor.fail({1, parsed.errors().front().place.column, 1}, "");
    }
    if (!cursor.failed()) return std::nullopt;
    // Find the last token that begins at or before the mistake.
    std::size_t index = 0;
    while (index + 1 < lexed.tokens.size() &&
           lexed.tokens[index + 1].at.column <= cursor.mistake().at.column)
        ++index;
    return index;
}

// Returns one `await` for each operation of a race, such as "await a -> ok and b -> failed or a ->
// failed and b -> ok within 1s". Each line allows all outcomes that its operation has there.
// Returns no lines for other phrases, such as "await a -> ok or b -> ok".
std::vector<std::string> awaits_for_race(const LineWords& phrase) {
    std::map<std::string, std::set<std::string, std::greater<>>> outcomes;  // "ok" before "failed"
    for (std::size_t i = 2; i + 1 < phrase.size(); ++i)
        if (phrase[i] == "->") outcomes[phrase[i - 1]].insert(phrase[i + 1]);
    const std::string limit = line_of({std::ranges::find(phrase, "within"), phrase.end()});
    std::vector<std::string> lines;
    for (const auto& [name, allowed] : outcomes) {
        if (allowed.size() < 2) return {};
        lines.push_back(fmt::format("await {} -> {} {}", name, fmt::join(allowed, " or "),
                                    limit.empty() ? "within 5s" : limit));
    }
    return lines;
}

class CorrectionSearch {
  public:
    CorrectionSearch(FileSection section, const Scope& scope) : section_(section), scope_(scope) {}

    std::vector<std::string> find(const LineWords& phrase) {
        enqueue({{line_of(phrase)}});
        while (!queue_.empty()) {
            const Draft draft = std::move(queue_.extract(queue_.begin()).mapped());
            if (!draft.wrong_line) return draft.lines;
            if (draft.changes < max_changes && expanded_.size() < max_drafts &&
                expanded_.insert(draft.lines).second)
                expand(draft);
        }
        return {};
    }

  private:
    struct Draft {
        std::vector<std::string> lines;
        std::size_t cost = 0;
        std::size_t changes = 0;
        std::optional<std::size_t> wrong_line{};  // the first one
        std::size_t wrong_word = 0;
    };

    // Finds the first word of the draft that the parser rejects, and queues the draft by its cost.
    // find() returns the cheapest draft that has no such word.
    void enqueue(Draft draft) {
        // The names that one draft defines must not be known in other drafts.
        Scope scope = scope_;
        for (std::size_t i = 0; i < draft.lines.size() && !draft.wrong_line; ++i) {
            const std::string& line = draft.lines[i];
            const bool is_clause = line.starts_with(' ') && draft.lines[0].starts_with("chaos");
            const auto word = rejected_word(line, is_clause ? FileSection::chaos : section_, scope);
            if (!word) continue;
            draft.wrong_line = i;
            draft.wrong_word = *word;
        }
        // Among the steps, "network loss 5%" rather means a fault than a line of the setup.
        if (!draft.wrong_line && section_ == FileSection::steps &&
            belongs_to_setup(draft.lines[0])) {
            // Queue the valid line at a higher cost, and also as a wrong one, so that idioms apply.
            queue_.emplace(draft.cost + cost_of_move_to_setup, draft);
            draft.wrong_line = 0;
        }
        queue_.emplace(draft.cost, draft);
    }

    // Enqueues a copy of the draft in which `lines` replace the wrong line.
    void enqueue_change(const Draft& draft, const std::vector<std::string>& lines,
                        std::size_t cost) {
        Draft changed{{}, draft.cost + cost, draft.changes + 1};
        for (std::size_t i = 0; i < draft.lines.size(); ++i) {
            const std::string& old = draft.lines[i];
            if (i != draft.wrong_line) {
                changed.lines.push_back(old);
                continue;
            }
            const std::string indentation = old.substr(0, old.find_first_not_of(' '));
            for (const std::string& line : lines) {
                // An empty line corrects nothing, so the whole change is dropped.
                if (line.empty()) return;
                changed.lines.push_back(indentation + line);
            }
        }
        enqueue(std::move(changed));
    }

    // Enqueues each draft that is one change away: by an idiom, a synonym, or a corrected typo.
    // REQUIRES: the draft has a wrong line.
    void expand(const Draft& draft) {
        const LineWords phrase = phrase_of(draft.lines[draft.wrong_line.value()]);
        if (phrase.size() > max_corrected_words) return;
        for (const IdiomPattern& pattern : idiom_patterns())
            for (const Rewording& rewording : pattern.reword(phrase, scope_))
                enqueue_change(draft, rewording.lines,
                               1 + rewording.dropped_words * cost_of_dropped_word);
        if (const auto awaits = awaits_for_race(phrase); !awaits.empty())
            enqueue_change(draft, awaits, 1);
        // A chaos clause may only lack its timing.
        if (section_ == FileSection::chaos)
            enqueue_change(draft, {line_of(phrase) + " every 1s..2s for 500ms"}, 1);
        // If the line ends too early, the mistake is at its end, and there is no word to replace.
        if (draft.wrong_word >= phrase.size()) return;
        const auto replace_word = [&](const std::string& word, std::size_t cost) {
            LineWords changed = phrase;
            changed[draft.wrong_word] = word;
            enqueue_change(draft, {line_of(changed)}, cost);
        };
        const std::string& wrong = phrase[draft.wrong_word];
        for (const std::string& word : synonyms_of(wrong)) replace_word(word, 1);
        for (const std::string& word : near_spellings_of(wrong, scope_))
            replace_word(word, cost_of_typo);
    }

    FileSection section_;
    const Scope& scope_;
    std::multimap<std::size_t, Draft> queue_;  // by cost, and then in the order of insertion
    std::set<std::vector<std::string>> expanded_;
};

}  // namespace

bool belongs_to_setup(const std::string& line) {
    const LexedLine lexed = lex_line(line, 1);
    Scope scope;
    return is_setup_line(Cursor(lexed, scope));
}

std::vector<std::string> correction_of(const LineWords& phrase, FileSection section,
                                       const Scope& scope) {
    return CorrectionSearch(section, scope).find(phrase);
}

// Compares a word with the keywords, and rewrites addresses and quantities.

namespace {

const std::set<std::string_view>& all_keywords() {
    static const std::set<std::string_view> keywords = [] {
        std::set<std::string_view> words = {"->", "=", ">=", "!=", "times", "voter", "ideally"};
        words.insert_range(reserved_words());
        words.insert_range(step_words());
        words.insert_range(setup_words());
        words.insert_range(words_for<MessageKind>());
        for (const SettingRow& row : setting_rows())
            if (!row.part().empty()) words.insert(row.part());
        return words;
    }();
    return keywords;
}

// Rewrites "node1", "client2", "n1-n3", and "n1.term".
std::vector<std::string> address_forms(const std::string& word) {
    const std::size_t first_digit = word.find_first_of("0123456789");
    if (first_digit == std::string::npos) return {};
    const std::string prefix = folded(word.substr(0, first_digit));
    if (const LineWords ends = pieces_of(word, '-'); prefix == "n" && ends.size() == 2)
        return {ends[0] + ".." + ends[1], line_of(ends)};
    if (prefix == "n" && !word.contains("..")) return {line_of(pieces_of(folded(word), '.'))};
    if (prefix == "node" || prefix == "server" || prefix == "s")
        return {"n" + word.substr(first_digit)};
    if (prefix == "client" || prefix == "c") return {"c" + word.substr(first_digit)};
    return {};
}

// Returns the length of a duration with two units, such as "1m30s", or nullopt for any other word.
std::optional<Duration> sum_of_two_durations(std::string_view word) {
    const std::size_t first_unit = word.find_first_not_of("0123456789");
    const std::size_t second_number = word.find_first_of("0123456789", first_unit);
    if (second_number == std::string_view::npos) return std::nullopt;
    const std::optional<Duration> first = read_duration(word.substr(0, second_number)).value;
    const std::optional<Duration> second = read_duration(word.substr(second_number)).value;
    if (!first || !second) return std::nullopt;
    return *first + *second;
}

// Rewrites "500", "0.3", "5sec", "1m30s", "10-50ms", and "10..50ms".
// REQUIRES: `word` starts with a digit.
std::vector<std::string> quantity_forms(std::string word) {
    if (const auto sum = sum_of_two_durations(word)) return {to_text(*sum)};
    constexpr std::uint64_t least_milliseconds = 50;  // a smaller number probably means seconds
    if (const auto count = read_count(word).value)
        return {word + (*count < least_milliseconds ? "s" : "ms"), word + "%", "n" + word};
    const std::size_t unit_begin = word.find_last_of("0123456789") + 1;
    const std::string unit = word.substr(unit_begin);
    // A fraction such as 0.3 may mean 0.3s or 30%. Reading "0.3%" gives a hundredth of the latter.
    if (const auto hundredth = read_ratio(word + "%").value)
        return {word + "s", to_text(Ratio{hundredth->ppm * 100})};
    // "10-50ms" becomes "10..50ms", and a later change of the draft makes that "10ms..50ms".
    if (const std::size_t dash = word.find('-'); dash != std::string::npos)
        return {word.replace(dash, 1, "..")};
    if (const std::size_t dots = word.find(".."); dots != std::string::npos)
        return {word.insert(dots, unit)};
    if (is_unit(unit)) return {};
    // "5sec" becomes "5 sec", two words that the next change of the draft can match.
    return {word.insert(unit_begin, " ")};
}

}  // namespace

std::vector<std::string> synonyms_of(const std::string& word) {
    if (word.find_first_of("0123456789") == 0) return quantity_forms(word);
    std::vector<std::string> synonyms = address_forms(word);
    const std::string form = folded(word);
    std::vector<std::string_view> keywords(all_keywords().begin(), all_keywords().end());
    for (const std::string_view keyword : keywords)
        if (folded(keyword) == form) synonyms.emplace_back(keyword);
    // our_word_for() gives one answer, which starts with one of `keywords`. Removing that keyword
    // brings up the next answer, and ends the loop at last.
    for (const std::string& spelling : {word, form}) {
        for (std::string_view ours = our_word_for(spelling, keywords); !ours.empty();
             ours = our_word_for(spelling, keywords)) {
            synonyms.emplace_back(ours);
            std::erase(keywords, ours.substr(0, ours.find(' ')));
        }
    }
    return synonyms;
}

std::vector<std::string> near_spellings_of(const std::string& word, const Scope& scope) {
    if (word.size() < 3 || all_keywords().contains(word)) return {};
    const std::vector<std::string> names = scope.names_with(Meaning::unknown);
    std::vector<std::string_view> candidates(names.begin(), names.end());
    candidates.append_range(all_keywords());
    // People rarely mistype the first letter, and "unhold" is no typo of "hold".
    std::erase_if(candidates, [&](std::string_view known) { return known[0] != word[0]; });
    std::vector<std::string> spellings;
    for (std::string_view best = closest(word, candidates); !best.empty();
         best = closest(word, candidates)) {
        spellings.emplace_back(best);
        std::erase(candidates, best);
    }
    return spellings;
}

}  // namespace whitewater::scenarios
