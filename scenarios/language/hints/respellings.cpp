// Compares a word with the keywords, and rewrites addresses and quantities.
#include "scenarios/language/hints/respellings.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "scenarios/language/hints/phrase.hpp"
#include "scenarios/language/parse/other_words.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios {

namespace {

const std::set<std::string_view>& all_keywords() {
    static const std::set<std::string_view> keywords = [] {
        std::set<std::string_view> words = {"->", "=", ">=", "!=", "times", "voter", "ideally"};
        words.insert(reserved_words().begin(), reserved_words().end());
        words.insert(step_words().begin(), step_words().end());
        words.insert(setup_words().begin(), setup_words().end());
        for (const std::string_view kind : words_for<MessageKind>()) words.insert(kind);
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
    if (prefix == "n" && word.find("..") == std::string::npos)
        return {line_of(pieces_of(folded(word), '.'))};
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
    candidates.insert(candidates.end(), all_keywords().begin(), all_keywords().end());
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
