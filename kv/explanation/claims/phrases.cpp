// How entries, durations and quantities are written.
#include "kv/explanation/claims/phrases.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "raft/configuration.hpp"
#include "sim/base/utf8.hpp"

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

std::string shortened(std::string_view text) {
    constexpr std::size_t longest = 60;
    if (text.size() <= longest) return std::string(text);
    return fmt::format("{}...{}", utf8_prefix(text, longest / 2), utf8_suffix(text, longest / 3));
}

std::string name(raft::EntryId entry) {
    return fmt::format("entry {} (term {})", entry.index.value, entry.term.value);
}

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

std::string spaced(std::string_view name) {
    std::string words(name);
    std::replace(words.begin(), words.end(), '_', ' ');
    if (words.starts_with("pre ")) words[3] = '-';
    return words;
}

std::string span_text(Duration span) {
    if (span.us < 1'000) return fmt::format("{} us", span.us);
    if (span.us < 1'000'000) return fmt::format("{}.{} ms", span.us / 1'000, span.us / 100 % 10);
    return fmt::format("{}.{:02} s", span.us / 1'000'000, span.us / 10'000 % 100);
}

std::string plural(std::string_view noun, std::uint64_t count) {
    return fmt::format("{}{}", noun, count == 1 ? "" : "s");
}

std::string share_of(NodeSet nodes, const raft::Configuration& members) {
    const NodeSet voters = members.new_voters();
    const std::string share = fmt::format("{} of {}", (nodes & voters).size(), voters.size());
    if (const NodeSet old = members.old_voters(); members.is_joint())
        return fmt::format("({} of {} old voters and {} new ones; each needs a majority)",
                           (nodes & old).size(), old.size(), share);
    const bool are_all_voters = members.learners().is_empty() && (nodes - voters).is_empty();
    return fmt::format("({} {}; a majority is {})", share,
                       plural(are_all_voters ? "server" : "voter", voters.size()),
                       raft::majority_of(voters));
}

}  // namespace whitewater::kv
