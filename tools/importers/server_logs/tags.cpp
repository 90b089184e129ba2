// Splits a line into names and values, and keeps those that may name a Raft group.
#include "tools/importers/server_logs/tags.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "kv/linearizability/recorded/characters.hpp"
#include "tools/importers/server_logs/lines.hpp"

namespace whitewater::tools {

namespace {

constexpr std::string_view decimal_digits = "0123456789";

bool is_tag_letter(char character) {
    const char lower = linearizability::in_lower_case(character);
    return lower >= 'a' && lower <= 'z';
}

// Returns the part of the line before the library's message, which begins with the server's ID.
std::string_view text_before_message(std::string_view line) {
    std::size_t start = line.size();
    for (const std::string_view mark : {"became ", "[logterm", "newRaft", "raft.node: ",
                                        "entering ", "election won", "Election won", "Node at "})
        start = std::min(start, line.find(mark));
    const std::string_view before = line.substr(0, start);
    const bool follows_id =
        line.substr(start).starts_with("became ") || line.substr(start).starts_with("[logterm");
    if (!follows_id || !before.ends_with(' ')) return before;
    return before.substr(0, before.find_last_not_of("0123456789abcdef", start - 2) + 1);
}

// Returns the last word of the text, which a space must follow.
std::string_view last_word_of(std::string_view text) {
    if (!text.ends_with(' ') && !text.ends_with('\t')) return text.substr(text.size());
    text = text.substr(0, text.find_last_not_of(" \t") + 1);
    return text.substr(text.find_last_of(" \t\"") + 1);
}

// Returns the length of the name at the start of the text: that of "shard_id" in "shard_id=5", and
// that of "shard" in "shard_5".
std::size_t length_of_tag_name(std::string_view text) {
    std::size_t length = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (is_tag_letter(text[i]))
            length = i + 1;
        else if (i > length || !contains("_-", text.substr(i, 1)))
            break;
    }
    return length;
}

// Returns the value that follows a name. That is a number, unless an equals sign or a quote shows
// that a word is a value, too. Otherwise, each "shard is ready" would have the shard "is".
std::string_view tag_value(std::string_view rest) {
    const std::string_view separator = rest.substr(0, rest.find_first_not_of("\\\":=#(-_[ "));
    rest.remove_prefix(separator.size());
    if (contains(separator, "=") || contains(separator, "\":"))
        return rest.substr(0, rest.find_first_of("\\\" ,/)]}\t\r"));
    if (separator.size() > 2) return {};
    return rest.substr(0, rest.find_first_not_of(decimal_digits));
}

// Returns true if a bracket is open at the end of the text.
bool ends_in_brackets(std::string_view text) {
    const std::size_t bracket = text.find_last_of("[]");
    return bracket != std::string_view::npos && text[bracket] == '[';
}

// Returns true for the r of CockroachDB's r5/1, which is replica 1 of range 5.
bool is_range_with_replica(std::string_view name, std::string_view rest) {
    const std::size_t digits = rest.find_first_not_of(decimal_digits);
    return name == "r" && digits != std::string_view::npos && digits > 0 && rest[digits] == '/';
}

}  // namespace

bool names_group(std::string_view name, std::string_view value) {
    constexpr std::array<std::string_view, 6> nouns = {"group",  "shard",   "partition",
                                                       "tablet", "channel", "vnode"};
    std::string letters = linearizability::in_lower_case(name);
    std::erase_if(letters, [](char character) { return !is_tag_letter(character); });
    std::string_view noun = letters;
    if (noun.starts_with("raft")) noun.remove_prefix(4);
    if (noun.ends_with("id")) noun.remove_suffix(2);
    // In region=us-east, the region is the place of a server, and not a group of TiKV.
    if (noun == "region" || noun == "range")
        return value.find_first_not_of(decimal_digits) == std::string_view::npos;
    return std::find(nouns.begin(), nouns.end(), noun) != nouns.end();
}

// Finds the names with values in a log line that may tell Raft groups apart, such as shard-5 or
// [db5]. Two groups may each have a leader of term 3, which must not be reported as a violation. A
// name that groups usually have counts anywhere. Any other counts only before the library's
// message, where loggers put labels.
std::vector<LogTag> tags_of(std::string_view line) {
    constexpr std::size_t longest_context = 200;
    constexpr std::size_t most_tags = 32;
    const std::string_view before_message = text_before_message(line);
    const std::string_view prefix = last_word_of(before_message);
    const auto start_of_prefix = static_cast<std::size_t>(prefix.data() - line.data());
    std::vector<LogTag> tags;
    for (std::size_t start = 0; start < line.size() && tags.size() < most_tags; ++start) {
        if (!is_tag_letter(line[start])) continue;
        const bool follows_digit = start > 0 && linearizability::is_digit(line[start - 1]);
        const std::size_t context = std::min(start, longest_context);
        const std::string_view text_before = line.substr(start - context, context);
        const std::string_view name = line.substr(start, length_of_tag_name(line.substr(start)));
        const std::string_view rest = line.substr(start + name.size());
        const bool is_before_message = start < before_message.size();
        const bool is_in_prefix = start >= start_of_prefix;
        start += name.size();
        // The T of 2026-03-01T10:00 is no name.
        const std::string_view value = follows_digit ? "" : tag_value(rest);
        const auto is_same = [name](const LogTag& tag) { return tag.name == name; };
        if (value.empty() || std::any_of(tags.begin(), tags.end(), is_same)) continue;
        if (names_group(name, value) || is_range_with_replica(name, rest)) {
            tags.push_back({.name = name, .value = value, .is_named_like_group = true});
            continue;
        }
        // In [Mar 01], raft.go:900, and etcd[4711], the number is a day, a line, or a process.
        const bool is_attached = !contains(" :[", rest.substr(0, 1));
        if (is_attached && is_before_message && (is_in_prefix || ends_in_brackets(text_before)))
            tags.push_back({.name = name, .value = value});
    }
    if (!prefix.empty() && prefix.find_first_of(decimal_digits) == std::string_view::npos)
        tags.push_back({.name = "prefix", .value = prefix});
    return tags;
}

}  // namespace whitewater::tools
