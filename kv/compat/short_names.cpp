// Finds short names of entries, such as "2^1" for index 2 of term 1, in a text. Only programs
// written against earlier versions call this.
#include <fmt/format.h>

#include <algorithm>

#include "kv/explanation/claims/phrases.hpp"

namespace whitewater::kv {

namespace {

// Returns the first entry name such as "2^1" (index^term) in `text`; empty if there is none.
std::string_view first_short_name(std::string_view text) {
    constexpr std::string_view digits = "0123456789";
    for (std::size_t caret = text.find('^'); caret < text.size();
         caret = text.find('^', caret + 1)) {
        const std::size_t from = text.substr(0, caret).find_last_not_of(digits) + 1;
        const std::size_t end = std::min(text.find_first_not_of(digits, caret + 1), text.size());
        if (from < caret && end > caret + 1) return text.substr(from, end - from);
    }
    return {};
}

// REQUIRES: `part` lies within `whole`.
std::string_view text_before(std::string_view part, std::string_view whole) {
    return whole.substr(0, static_cast<std::size_t>(part.data() - whole.data()));
}

}  // namespace

std::string with_entry_names(std::string_view sentence) {
    std::string text;
    for (std::string_view short_name; !(short_name = first_short_name(sentence)).empty();) {
        const std::string_view before = text_before(short_name, sentence);
        const std::size_t caret = short_name.find('^');
        // "entries 7^3 to 9^4" becomes "entries 7 (term 3) to 9 (term 4)".
        const bool is_range = !text.empty() && before == " to ";
        const bool has_noun = before.ends_with("entry ") || before.ends_with("entries ");
        text += fmt::format("{}{}{} (term {})", before, is_range || has_noun ? "" : "entry ",
                            short_name.substr(0, caret), short_name.substr(caret + 1));
        sentence.remove_prefix(before.size() + short_name.size());
    }
    return text.append(sentence);
}

bool mentions(std::string_view sentence, raft::EntryId entry) {
    const std::string searched = fmt::format("{}^{}", entry.index.value, entry.term.value);
    for (std::string_view short_name; !(short_name = first_short_name(sentence)).empty();) {
        if (short_name == searched) return true;
        sentence.remove_prefix(text_before(short_name, sentence).size() + short_name.size());
    }
    return false;
}

}  // namespace whitewater::kv
