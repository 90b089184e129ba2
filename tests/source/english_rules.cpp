// Finds English in comments and strings that slows readers down.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>

#include "tests/source/rules.hpp"

namespace whitewater::source {

namespace {

// Each word follows a '_', so that a search for these phrases doesn't find this table.
constexpr std::array<std::string_view, 7> outdated = {
    "_so_many", "_for_ever", "_save_that", "_took_itself_for", "_lest", "_whence", "_anew"};

// Parts of words that only British spelling has. None is a whole word, so this table passes, too.
constexpr std::array<std::string_view, 12> british = {
    "isation", "ehaviour", "eighbour", "olour",     "avour",     "mortise",
    "inalise", "ptimise",  "andomise", "eneralise", "pecialise", "abelled"};

// A comment that opens with one of these puts its subject last.
constexpr std::array<std::string_view, 5> inverted = {"Of", "Who", "Whom", "Whoever", "What"};

std::string lower_case(std::string text) {
    for (char& c : text) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    return text;
}

// Turns "_for_example" into "for example".
std::string spoken(std::string_view phrase) {
    std::string text(phrase.substr(1));
    std::replace(text.begin(), text.end(), '_', ' ');
    return text;
}

// The words of a file's comments and strings.
class Prose {
  public:
    explicit Prose(std::string_view text) : text_(prose_of(text)), words_(words_of(text_)) {}

    const std::vector<Word>& words() const { return words_; }

    // Returns whether `phrase` starts at words()[first]. A line break may divide it.
    bool has(std::string_view phrase, std::size_t first) const {
        if (lower_case(words_[first].name)[0] != phrase[1]) return false;  // the usual case
        std::string read;
        for (std::size_t i = first; i < words_.size() && read.size() < phrase.size(); ++i) {
            if (i > first && !is_next_to(words_[i - 1], words_[i])) return false;
            read += "_" + lower_case(words_[i].name);
        }
        return read == phrase;
    }

    // Returns whether `word` is the first on its line of a comment, with a space after it.
    bool opens_comment(const Word& word) const {
        const std::string_view before = std::string_view(text_).substr(0, word.at);
        const std::size_t end = before.find_last_not_of(' ') + 1;
        return before.substr(0, end).ends_with("//") &&
               text_.substr(word.at + word.name.size(), 1) == " ";
    }

  private:
    bool is_next_to(const Word& word, const Word& next) const {
        const std::size_t end = word.at + word.name.size();
        return text_.substr(end, next.at - end).find_first_not_of(" \n/") == std::string::npos;
    }

    std::string text_;
    std::vector<Word> words_;
};

bool is_british(const Word& word) {
    const std::string name = lower_case(word.name);
    return std::any_of(british.begin(), british.end(), [&](std::string_view part) {
        return name.size() > part.size() && name.find(part) != std::string::npos;
    });
}

// "E3": a letter and a number.
bool is_catalog_number(std::string_view name) {
    return name.size() >= 2 && std::isupper(static_cast<unsigned char>(name[0])) != 0 &&
           name.find_first_not_of("0123456789", 1) == std::string_view::npos;
}

}  // namespace

Findings outdated_english(const SourceFile& file) {
    Findings findings;
    if (!is_cpp_or_java(file.path)) return findings;
    const Prose prose(file.text);
    const auto add = [&](const Word& word, std::string_view found, std::string_view advice) {
        findings.push_back({file.path, word.line, fmt::format("'{}': {}", found, advice)});
    };
    for (std::size_t i = 0; i < prose.words().size(); ++i) {
        const Word& word = prose.words()[i];
        for (const std::string_view phrase : outdated)
            if (prose.has(phrase, i)) add(word, spoken(phrase), "use today's English");
        if (is_british(word)) add(word, word.name, "use the American spelling");
        if (std::find(inverted.begin(), inverted.end(), word.name) != inverted.end() &&
            prose.opens_comment(word))
            add(word, word.name, "start the comment with its verb or subject");
    }
    return findings;
}

Findings bug_numbers(const SourceFile& file) {
    Findings findings;
    if (!is_cpp_or_java(file.path)) return findings;
    const Prose prose(file.text);
    for (std::size_t i = 0; i + 1 < prose.words().size(); ++i) {
        const std::string& number = prose.words()[i + 1].name;
        if ((prose.has("_bug", i) || prose.has("_bugs", i)) && is_catalog_number(number))
            findings.push_back({file.path, prose.words()[i].line,
                                fmt::format("'{}': say what the bug does", number)});
    }
    return findings;
}

}  // namespace whitewater::source
