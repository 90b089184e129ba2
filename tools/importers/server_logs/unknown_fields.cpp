// Tries each unknown field as a group, as the content of an entry, and as a flag of a vote.
#include "tools/importers/server_logs/unknown_fields.hpp"

#include <fmt/format.h>

#include "tools/importers/histories/times.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::tools {

namespace {

using linearizability::Datum;

constexpr std::int64_t small_number_limit = 1'000'000;  // times and checksums are larger

bool is_date_or_fraction(const Datum& value) {
    return linearizability::date_in(value.text) ||
           (value.text.find('.') != std::string_view::npos && linearizability::exact_time(value));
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

}  // namespace whitewater::tools
