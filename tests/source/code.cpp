// Blanks the comments, literals, and preprocessor lines of C++ text.
#include "tests/source/code.hpp"

#include <algorithm>
#include <cctype>

namespace whitewater::source {

namespace {

// Reads C++ text once. Each step blanks a comment, literal, or preprocessor line, or keeps a word
// or character.
class Blanker {
  public:
    explicit Blanker(std::string_view text) : text_(text), code_(text) {}

    std::string run() {
        while (at_ < text_.size()) step();
        return std::move(code_);
    }

  private:
    bool here(std::string_view token) const { return text_.substr(at_).starts_with(token); }

    void step() {
        const char c = text_[at_];
        if (here("//")) {
            blank_to(text_.find('\n', at_));
        } else if (here("/*")) {
            blank_to(after(text_.find("*/", at_ + 2), 2));
        } else if (c == '#' && is_first_on_line()) {
            blank_directive();
        } else if (here("R\"")) {
            raw_string();
        } else if (c == '"' || c == '\'') {
            literal(c);
        } else if (is_word_char(c)) {
            word();
        } else {
            ++at_;
        }
    }

    // Skips a whole word, so that the ' in 1'000 doesn't start a literal and the R in FOUR" doesn't
    // start a raw string.
    void word() {
        const bool is_number = std::isdigit(static_cast<unsigned char>(text_[at_])) != 0;
        while (at_ < text_.size() &&
               (is_word_char(text_[at_]) || (is_number && text_[at_] == '\'')))
            ++at_;
    }

    void literal(char quote) {
        const std::size_t first = ++at_;
        while (at_ < text_.size() && text_[at_] != quote && text_[at_] != '\n')
            at_ += text_[at_] == '\\' ? 2 : 1;
        const std::size_t end = std::min(at_, text_.size());
        at_ = first;
        blank_to(end);
        ++at_;
    }

    void raw_string() {
        const std::size_t open = text_.find('(', at_);
        if (open == std::string_view::npos) return blank_to(open);
        const std::string close = ")" + std::string(text_.substr(at_ + 2, open - at_ - 2)) + '"';
        blank_to(after(text_.find(close, open), close.size()));
    }

    void blank_directive() {
        std::size_t end = text_.find('\n', at_);
        while (end != std::string_view::npos && end > 0 && text_[end - 1] == '\\')
            end = text_.find('\n', end + 1);
        blank_to(end);
    }

    bool is_first_on_line() const {
        const std::size_t before = text_.substr(0, at_).find_last_not_of(" \t");
        return before == std::string_view::npos || text_[before] == '\n';
    }

    static std::size_t after(std::size_t found, std::size_t width) {
        return found == std::string_view::npos ? found : found + width;
    }

    void blank_to(std::size_t end) {
        end = std::min(end, text_.size());
        for (; at_ < end; ++at_)
            if (code_[at_] != '\n') code_[at_] = ' ';
    }

    std::string_view text_;
    std::string code_;
    std::size_t at_ = 0;
};

}  // namespace

bool is_word_char(char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

std::string code_of(std::string_view text) {
    return Blanker(text).run();
}

}  // namespace whitewater::source
