// Finds names such as "2^1" in a text. Only programs written against earlier versions call this.
#include <fmt/format.h>

#include "kv/explanation/claims/phrases.hpp"

namespace whitewater::kv {

namespace {

bool is_digit(char letter) {
    return letter >= '0' && letter <= '9';
}

// Returns the end of the digits that start at `from`.
std::size_t end_of_number(std::string_view text, std::size_t from) {
    while (from < text.size() && is_digit(text[from])) ++from;
    return from;
}

// Returns the position after the next "2^1" that starts at or after `from`, and sets `from` to its
// start. Returns npos if there is none.
std::size_t next_short_name(std::string_view text, std::size_t& from) {
    while (from < text.size()) {
        const std::size_t middle = end_of_number(text, from);
        if (middle == from) {
            ++from;
            continue;
        }
        const bool is_name = middle + 1 < text.size() && text[middle] == '^';
        const std::size_t end = is_name ? end_of_number(text, middle + 1) : middle;
        if (is_name && end > middle + 1) return end;
        from = end;
    }
    return std::string_view::npos;
}

}  // namespace

std::string with_entry_names(std::string_view sentence) {
    std::string text;
    std::size_t done = 0;
    std::size_t from = 0;
    for (std::size_t end = next_short_name(sentence, from); end != std::string_view::npos;
         end = next_short_name(sentence, from)) {
        const std::string_view before = sentence.substr(done, from - done);
        const std::string_view found = sentence.substr(from, end - from);
        const std::size_t middle = found.find('^');
        // "entries 7^3 to 9^4" becomes "entries 7 (term 3) to 9 (term 4)".
        const bool is_range = done != 0 && before == " to ";
        const bool has_noun = before.ends_with("entry ") || before.ends_with("entries ");
        text += fmt::format("{}{}{} (term {})", before, is_range || has_noun ? "" : "entry ",
                            found.substr(0, middle), found.substr(middle + 1));
        done = from = end;
    }
    return text.append(sentence.substr(done));
}

bool mentions(std::string_view sentence, raft::EntryId entry) {
    const std::string searched = fmt::format("{}^{}", entry.index.value, entry.term.value);
    std::size_t from = 0;
    for (std::size_t end = next_short_name(sentence, from); end != std::string_view::npos;
         from = end, end = next_short_name(sentence, from))
        if (sentence.substr(from, end - from) == searched) return true;
    return false;
}

}  // namespace whitewater::kv
