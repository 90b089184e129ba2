// Tries each unknown field as a group, as the content of an entry, and as a flag of a vote.
#include "tools/importers/server_logs/log_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string>

#include "kv/linearizability/readers/times.hpp"
#include "kv/linearizability/recorded/datum.hpp"
#include "sim/base/hash.hpp"
#include "tools/importers/server_logs/lines.hpp"

namespace whitewater::importers {

namespace {

using linearizability::Datum;

constexpr std::int64_t small_number_limit = 1'000'000;  // times and checksums are larger

bool is_date_or_fraction(const Datum& value) {
    return linearizability::date_in(value.text) ||
           (value.text.contains('.') && linearizability::exact_time(value));
}

// Returns a hash of the value. An integer is its own hash, so that small numbers can be recognized.
std::uint64_t hash_of_logged_value(const Datum& value) {
    if (value.kind == Datum::Kind::integer) return static_cast<std::uint64_t>(value.integer);
    return value.is_word() ? hash_text(value.text) : hash_text(to_text(value));
}

// Records one value of an unknown field, as evidence for judge_unknown_fields(). The field may be
// an entry's data if it has two values for the same entry. It may name a Raft group if servers
// share its values, and each value has a leader.
void note_value(UnknownFieldValues& field, const Datum& value, const ServerEvent& event) {
    constexpr std::size_t enough_values = 4'096;
    field.is_in_start |= event.kind == ServerEvent::Kind::start;
    // The kinds before `append` are starts, roles, and votes, which have no entry. A real value
    // there isn't an entry's data, but 0 or an empty one may only fill an unused field.
    field.is_logger_metadata |= event.kind < ServerEvent::Kind::append &&
                                (value.integer != 0 || value.is_word() || !value.items.empty());
    const bool lacks_content = event.kind == ServerEvent::Kind::apply
                                   ? !event.data || !event.state
                                   : event.kind == ServerEvent::Kind::append && !event.data;
    // If the event already has its data, an unknown field only matters if it is a checksum of the
    // state. A small number, as in "took_us":14, is none.
    const bool is_measure = event.data && value.integer > 0 && value.integer < small_number_limit;
    const bool may_be_content =
        lacks_content && !is_measure && !field.is_logger_metadata && !field.differs;
    // Skip the hashing if neither of the two steps below needs it.
    if (!may_be_content && field.groups.size() == enough_values) return;
    const std::uint64_t hash = hash_of_logged_value(value);
    if (may_be_content) {
        const auto first_content =
            field.contents.try_emplace({event.group, event.kind, event.entry}, hash).first;
        field.differs = first_content->second != hash;
    }
    if (field.groups.size() == enough_values) return;
    UnknownFieldValues::Group& group =
        field.groups.try_emplace(hash, UnknownFieldValues::Group{event.server}).first->second;
    group.has_leader |= event.kind == ServerEvent::Kind::leader;
    field.is_shared |= group.server != event.server;
}

// Reports unknown flags that could change the verdict on a double vote. Say n1 votes for n2 and
// then for n3 in one term. "granted":false may mean that one of these is no vote. With a restart
// between them, "synced":true may mean that n1 had to remember the first.
void note_vote(const std::vector<Datum>& fields, const ServerEvent& vote, ServerLogFile& file) {
    FlaggedVote now{vote.term, vote.candidate};
    for (std::size_t i = 0; i < fields.size(); i += 2)
        if (fields[i + 1].kind == Datum::Kind::boolean)
            now.flags.emplace(fields[i].text, fields[i + 1].integer != 0);
    const FlaggedVote before = std::exchange(file.logs.votes[{vote.server, vote.group}], now);
    if (before.term != now.term || before.candidate == now.candidate) return;
    for (const auto& flags : {before.flags, now.flags})
        for (const auto& flag : flags) {
            const auto meaning = [&](const char* what) {
                return file.this_field(
                    flag.first,
                    fmt::format("the field \"{}\", which may mean {}", flag.first, what));
            };
            if (flag.second) file.doubt(meaning("\"durable\""));
            // A flag that is equal in both votes can't mean that only one of them counts.
            if (before.flags.contains(flag) != now.flags.contains(flag))
                file.note_false_alarm_risk(meaning("that this is no vote"));
        }
}

// Notes a value of the event that was added last. Returns the field, or nullptr if there are too
// many.
UnknownFieldValues* note_field(std::string_view name, const Datum& value, ServerLogFile& file) {
    constexpr std::size_t most_names = 1'000;
    ServerLogs& logs = file.logs;
    auto known = logs.unknown.find(name);
    if (known == logs.unknown.end()) {
        if (logs.unknown.size() == most_names) return nullptr;
        const UnknownFieldValues field{file.this_field(name), is_date_or_fraction(value)};
        known = logs.unknown.emplace(name, field).first;
        // A field "group" of the event itself is known. Any other is a label of a log shipper.
        known->second.is_named_like_group = name != "group" && names_group(name, text_of(value));
    }
    UnknownFieldValues& field = known->second;
    // A time differs from line to line, so it would look like an entry's data.
    if (!field.is_time && !is_blank(value)) note_value(field, value, logs.events.back());
    return &field;
}

}  // namespace

void note_tag(const LogTag& tag, ServerLogFile& file) {
    const Datum value = linearizability::datum_of_word(tag.value, file.line, 0);
    UnknownFieldValues* const field = note_field(tag.name, value, file);
    if (field != nullptr) field->is_named_like_group |= tag.is_named_like_group;
}

void note_unknown_fields(const std::vector<Datum>& fields, ServerLogFile& file) {
    ServerLogs& logs = file.logs;
    const ServerEvent& event = logs.events.back();
    logs.has_start |= event.kind == ServerEvent::Kind::start;
    logs.has_leader |= event.kind == ServerEvent::Kind::leader;
    if (event.kind == ServerEvent::Kind::vote) note_vote(fields, event, file);
    for (std::size_t i = 0; i < fields.size(); i += 2) {
        const std::string_view name = fields[i].text;
        if (logs.fields.count++ == 0) logs.fields = file.this_field(name);
        note_field(name, fields[i + 1], file);
    }
}

// Reports each unknown field that could change the verdict, because it may be an entry's data, or
// may name a Raft group.
//
// A field may name a group if several of its values, and more than half, have a leader. That rules
// out "caller", of which few values have one. It also must not belong to single servers, as "pid"
// does: no two servers share a value, and each has its own from its start.
//
// The values of a short log may not show that. In [n1,r5/1] and [n2,r6/2], both n and r have one
// value for each server. So a field that is named like a group only needs two values.
void judge_unknown_fields(ServerLogFile& file) {
    for (const auto& [name, field] : file.logs.unknown) {
        IgnoredInLogs ignored = field.first;
        ignored.what = fmt::format(
            "the field \"{0}\", which differs for one entry and may be its data or the state "
            "(--field data={0} or state={0})",
            name);
        if (field.differs && !field.is_logger_metadata) file.doubt(ignored);
        // If the logs show no leader at all, leaders tell nothing, so every value counts.
        std::size_t values_with_leader = 0;
        for (const auto& [value, group] : field.groups)
            values_with_leader += group.has_leader || !file.logs.has_leader ? 1 : 0;
        // An integer is its own hash, so the largest key shows whether all values are small
        // numbers.
        const bool is_numbering =
            !field.groups.empty() && field.groups.rbegin()->first < small_number_limit;
        const bool is_of_server =
            !field.is_shared && (field.is_in_start || !file.logs.has_start || !is_numbering);
        ignored.what = fmt::format(
            "the field \"{0}\", which may mean that these are several Rafts (--field group={0})",
            name);
        ignored.may_name_group = true;
        const bool acts_like_group =
            values_with_leader > 1 && 2 * values_with_leader > field.groups.size() && !is_of_server;
        if (acts_like_group || (field.is_named_like_group && field.groups.size() > 1))
            file.note_false_alarm_risk(ignored);
    }
}

// Splits a line into names and values, and keeps those that may name a Raft group.

namespace {

constexpr std::string_view decimal_digits = "0123456789";

bool is_tag_letter(char character) {
    const char lower = in_lower_case(character);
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
        else if (i > length || !std::string_view("_-").contains(text.substr(i, 1)))
            break;
    }
    return length;
}

// Returns the value that follows a name. That is a number, unless an equals sign or a quote shows
// that a word is a value, too. Otherwise, each "shard is ready" would have the shard "is".
std::string_view tag_value(std::string_view rest) {
    const std::string_view separator = rest.substr(0, rest.find_first_not_of("\\\":=#(-_[ "));
    rest.remove_prefix(separator.size());
    if (separator.contains("=") || separator.contains("\":"))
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
    std::string letters = in_lower_case(name);
    std::erase_if(letters, [](char character) { return !is_tag_letter(character); });
    std::string_view noun = letters;
    if (noun.starts_with("raft")) noun.remove_prefix(4);
    if (noun.ends_with("id")) noun.remove_suffix(2);
    // In region=us-east, the region is the place of a server, and not a group of TiKV.
    if (noun == "region" || noun == "range")
        return value.find_first_not_of(decimal_digits) == std::string_view::npos;
    return std::ranges::contains(nouns, noun);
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
        const bool follows_digit = start > 0 && is_digit(line[start - 1]);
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
        if (value.empty() || std::ranges::any_of(tags, is_same)) continue;
        if (names_group(name, value) || is_range_with_replica(name, rest)) {
            tags.push_back({.name = name, .value = value, .is_named_like_group = true});
            continue;
        }
        // In [Mar 01], raft.go:900, and etcd[4711], the number is a day, a line, or a process.
        const bool is_attached = !std::string_view(" :[").contains(rest.substr(0, 1));
        if (is_attached && is_before_message && (is_in_prefix || ends_in_brackets(text_before)))
            tags.push_back({.name = name, .value = value});
    }
    if (!prefix.empty() && prefix.find_first_of(decimal_digits) == std::string_view::npos)
        tags.push_back({.name = "prefix", .value = prefix});
    return tags;
}

}  // namespace whitewater::importers
