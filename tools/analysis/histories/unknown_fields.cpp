// Tries each unknown field as the time, as a result, as a flag, and as a part of the key.
#include "tools/analysis/histories/doubts.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "kv/linearizability/readers/other_fields.hpp"
#include "tools/analysis/histories/judge_log.hpp"

namespace whitewater::analysis {

using namespace linearizability;

namespace {

// Returns true if the field has two values, and clients switch between them at most three times. It
// may then name a table, although the history passes. With many switches between real tables, the
// history would hardly pass as that of one.
bool is_seldom_switched(const Log& log, const UnknownField& field) {
    constexpr std::size_t most_switches = 3;
    std::map<std::uint32_t, std::uint32_t> latest;  // by client
    std::set<std::uint32_t> values;
    std::size_t switches = 0;
    for (const Logged& operation : log.operations) {
        const std::uint32_t value = field.values[operation.number];
        if (value == 0) continue;  // this operation lacks the field
        // `previous` is 0 for a client's first value, which is no switch.
        const std::uint32_t previous = std::exchange(latest[operation.process], value);
        if (previous == value) continue;
        values.insert(value);
        if (values.size() > 2 || (previous != 0 && ++switches > most_switches)) return false;
    }
    return switches > 0;
}

// Returns true if the field marks some operations, as "stale":true or "error":"timeout" does, and a
// marked one is part of the violation.
bool marks_violating_operation(const Log& log, const UnknownField& field,
                               const LogVerdict& verdict) {
    constexpr std::size_t most_values = 4;
    std::set<std::uint32_t> values;
    for (const Logged& operation : log.operations)
        if (operation.ending == Ending::ok && values.size() <= most_values)
            values.insert(field.values[operation.number]);
    const auto has_field = [&](std::size_t i) {
        return field.values[log.operations[i].number] != 0;
    };
    return values.size() > 1 && values.size() <= most_values &&
           (field.is_boolean || values.contains(0)) && std::ranges::any_of(verdict.core, has_field);
}

// Numbers the events without gaps, so that a small part takes little time.
void renumber_events(Log& part) {
    std::map<std::uint32_t, std::uint32_t*> events;
    for (Logged& operation : part.operations) {
        events[operation.called] = &operation.called;
        if (operation.ending) events[operation.ended] = &operation.ended;
    }
    part.events = 0;
    for (const auto& [old, event] : events) *event = part.events++;
}

// Judges the operations with each value of the field by themselves, and returns the worst result.
// The parts share the budget.
linearizability::Judgement judgement_when_split(const Log& log, const UnknownField& field,
                                                const std::string& model,
                                                std::chrono::milliseconds budget) {
    using linearizability::Judgement;
    std::map<std::uint32_t, std::vector<Logged>> parts;
    for (const Logged& operation : log.operations)
        parts[field.values[operation.number]].push_back(operation);
    Log part;
    part.format = log.format;
    part.initial = log.initial;
    const Deadline deadline(budget);
    Judgement worst = Judgement::ok;
    for (auto& [value, operations] : parts) {
        part.operations = std::move(operations);
        renumber_events(part);
        // Transactions get the model "kv" only after judge_log() has rewritten them as plain
        // operations, which it does only if no model is named. No part is empty.
        const bool was_rewritten = model == "kv" && part.operations[0].f == "txn";
        const Result<LogVerdict> verdict =
            judge_log(part, was_rewritten ? "" : model, deadline.rest(), TimelineOf::violations);
        if (!verdict || verdict->judgement == Judgement::not_linearizable)
            return Judgement::not_linearizable;
        if (verdict->judgement == Judgement::undecided) worst = Judgement::undecided;
    }
    return worst;
}

// Returns true if the field may say what writes have found or left. A flag may unless it is the
// same in all operations, or is false in a read that has found a value. Any other field may if it
// is particular to writes, or shows one of the written values, and no read has it.
bool may_describe_writes(const Log& log, const UnknownField& field) {
    const std::uint32_t hash_of_false = hash_of_value({Datum::Kind::boolean, 0, 0, 0, {}, {}});
    std::set<std::uint32_t> written;
    std::set<std::uint32_t> of_writes;
    std::set<std::uint32_t> of_all;  // with 0 for an operation that lacks it
    for (const Logged& operation : log.operations) {
        const std::uint32_t value = field.values[operation.number];
        const bool is_read = is_read_operation(operation.f);
        const bool denies_value = value == hash_of_false && !shows_nothing(operation);
        if (is_read && value != 0 && (!field.is_boolean || denies_value)) return false;
        if (operation.ending == Ending::ok) of_all.insert(value);
        if (is_read || operation.f == "txn") continue;
        if (operation.ending == Ending::ok && value != 0) of_writes.insert(value);
        written.insert(hash_of_value(operation.argument));
        for (const Datum& item : operation.argument.items) written.insert(hash_of_value(item));
    }
    if (of_writes.empty()) return false;
    if (field.is_boolean) return of_all.size() > 1;
    return of_all.contains(0) || std::ranges::any_of(of_writes, [&written](std::uint32_t value) {
               return written.contains(value);
           });
}

// Say a read has its answer in "got":7, so that it seems to have found nothing. That can cause a
// violation, or let a history pass in which no read shows any value.
bool may_be_result(const Log& log, const UnknownField& field, const LogVerdict& verdict) {
    const auto shows_value = [](const Logged& operation) {
        return (is_read_operation(operation.f) || operation.f == "txn") &&
               operation.ending == Ending::ok && !shows_nothing(operation);
    };
    return field.is_in_empty_read && !field.is_in_full_read && !field.is_boolean &&
           (verdict.judgement == linearizability::Judgement::not_linearizable ||
            std::ranges::none_of(log.operations, shows_value));
}

bool is_answered_read(const Logged& operation) {
    return is_read_operation(operation.f) && operation.ending == Ending::ok;
}

// Returns true if the field agrees with more of the values that reads have shown than it
// contradicts.
bool mostly_repeats_answers(const UnknownField& field, const Log& log) {
    std::int64_t lead = 0;
    for (const Logged& read : log.operations)
        if (is_answered_read(read) && !shows_nothing(read))
            lead += field.values[read.number] == hash_of_value(read.result) ? 1 : -1;
    return lead > 0;
}

const Datum& new_value_of(const Logged& write) {
    return write.f == "cas" && write.argument.is_list_of(2) ? write.argument.items[1]
                                                            : write.argument;
}

// Returns the log with the field's values as the answers of its reads, if they are plausible ones.
//
// Say "value" holds what a test expected, and "got" what it read. Then "got" mostly repeats
// "value". In a short history it may not, but each of its values was written to that key before.
// That may also hold for "node", if servers and values both count from 1. But then writes have only
// values that reads have, too. It may hold for "retries", but that is mostly blank
// (test_a_column_that_describes_the_request_is_no_answer).
std::optional<Log> with_answers_from(const UnknownField& field, const Log& log) {
    const bool repeats_answers = mostly_repeats_answers(field, log);
    std::map<std::pair<std::string_view, std::uint32_t>, Datum> written;  // by key and hash
    std::map<std::size_t, Datum> answers;  // those that differ, by index in the log
    std::set<std::uint32_t> of_reads;
    std::size_t blanks = 0;  // among `answers`
    auto write = log.operations.begin();
    for (std::size_t i = 0; i < log.operations.size(); ++i) {
        const Logged& read = log.operations[i];
        const std::uint32_t hash = field.values[read.number];
        if (!is_answered_read(read)) continue;
        if (hash != 0) of_reads.insert(hash);
        const bool agrees = hash == 0 ? shows_nothing(read) : hash == hash_of_value(read.result);
        if (agrees) continue;
        // Catch up with the values that this read may have seen.
        if (log.initial) written.try_emplace({read.key, hash_of_value(*log.initial)}, *log.initial);
        for (; write != log.operations.end() && write->called < read.ended; ++write) {
            const Datum& value = new_value_of(*write);
            written.try_emplace({write->key, hash_of_value(value)}, value);
        }
        blanks += hash == 0 ? 1 : 0;
        const auto origin = written.find({read.key, hash});
        if (hash != 0 && origin == written.end() && !repeats_answers) return std::nullopt;
        // Only the hash is known of a value that nobody wrote, so another such value stands in.
        const Datum unwritten{hash == 0 ? Datum::Kind::nil : Datum::Kind::text, 0, 0, 0, "?", {}};
        answers[i] = origin == written.end() ? unwritten : origin->second;
    }
    const auto is_like_read = [&](const Logged& operation) {
        return operation.ending != Ending::ok || is_answered_read(operation) ||
               of_reads.contains(field.values[operation.number]);
    };
    const bool is_plausible =
        repeats_answers ||
        (2 * blanks <= answers.size() && !std::ranges::all_of(log.operations, is_like_read));
    if (answers.empty() || !is_plausible) return std::nullopt;
    Log other = log;
    for (const auto& [index, answer] : answers) other.operations[index].result = answer;
    return other;
}

// A possible meaning of an unknown field, and the options that declare it.
struct PossibleMeaning {
    std::string_view why;
    std::string_view readings{};
};

// Checks the history again, with the operations of each value of the field apart. Returns nullopt
// if that gives the same judgement.
std::optional<PossibleMeaning> meaning_as_part_of_key(const UnknownField& field, const Log& log,
                                                      const LogVerdict& verdict,
                                                      const HistoryOptions& options) {
    using linearizability::Judgement;
    const bool fails = verdict.judgement == Judgement::not_linearizable;
    // A part of the key must be known at the call. Splitting costs another search, so a history
    // that passes is split only if the field looks like the name of a table.
    const bool may_split = field.is_of_calls && (fails || is_seldom_switched(log, field));
    const Judgement when_split =
        may_split ? judgement_when_split(log, field, verdict.model, options.budget)
                  : verdict.judgement;
    // Without its field, all operations have the client 0. Splitting by client hides a stale read.
    const auto has_client = [](const Logged& operation) { return operation.process != 0; };
    if (fails && when_split != verdict.judgement &&
        std::ranges::none_of(log.operations, has_client))
        return {
            {"may be the client, or a part of the key", "--field client=NAME\n--field group=NAME"}};
    if (when_split == Judgement::undecided)
        return {{"may be a part of the key, and --budget was too small to try that",
                 "--field group=NAME"}};
    if (when_split == verdict.judgement) return std::nullopt;
    return {{"may be a part of the key", "--field group=NAME"}};
}

// Returns what an unknown field may mean if that could change the verdict. The field's values
// decide, not its name.
std::vector<PossibleMeaning> possible_meanings_of(const UnknownField& field, const Log& log,
                                                  const LogVerdict& verdict,
                                                  const HistoryOptions& options) {
    const bool fails = verdict.judgement == linearizability::Judgement::not_linearizable;
    const bool comes_with_answers = !field.is_of_calls || log.has_whole_operations;
    std::vector<PossibleMeaning> meanings;
    if (field.may_be_time)
        meanings.push_back(
            {"may be the time (--field time=NAME), and then the lines are not in "
             "the order of the events",
             "--field time=NAME"});
    if (!fails && field.may_be_end == true)
        meanings.push_back({"may be the time of the answer; in CSV, put all those in one column",
                            "--field end=NAME"});
    const std::optional<Log> as_answers =
        comes_with_answers && (field.is_in_full_read || field.is_in_empty_read)
            ? with_answers_from(field, log)
            : std::nullopt;
    if ((comes_with_answers && may_be_result(log, field, verdict)) ||
        (as_answers && other_verdict(*as_answers, verdict, options)))
        meanings.push_back(
            {"may be what the operation read (--field result=NAME)",
             field.has_inner_value ? "--field result=NAME.value" : "--field result=NAME"});
    if (fails && marks_violating_operation(log, field, verdict))
        meanings.push_back({"may change what the operation means", "--field outcome=NAME"});
    if (const auto meaning = meaning_as_part_of_key(field, log, verdict, options))
        meanings.push_back(*meaning);
    // A reply can't excuse a violation, but it may be what the field means.
    const bool describes_writes = comes_with_answers && may_describe_writes(log, field);
    if ((!fails && describes_writes) ||
        (!meanings.empty() && (describes_writes || field.is_boolean)))
        meanings.push_back({"may say what a write has found or left",
                            field.is_boolean ? "--field found=NAME\n--field outcome=NAME"
                                             : "--field before=NAME\n--field after=NAME"});
    return meanings;
}

}  // namespace

std::vector<Omission> doubtful_fields(const Log& log, const LogVerdict& verdict,
                                      const HistoryOptions& options) {
    std::vector<Omission> doubts;
    for (const UnknownField& field : log.unknown_fields)
        for (Omission omission : log.omissions.all()) {
            if (omission.kind != Ignored::Kind::field || omission.name != field.name ||
                omission.doubt != Doubt::none || is_named_in(options.ignore, omission))
                continue;
            const auto meanings = possible_meanings_of(field, log, verdict, options);
            if (meanings.empty()) continue;
            std::string readings;
            for (const PossibleMeaning& meaning : meanings)
                readings.append(meaning.readings).push_back('\n');
            omission.why = meanings.front().why;
            // Only JSON and CSV can be read with other names.
            omission.readings = log.format == Format::json_lines ? log.store->keep(readings) : "";
            doubts.push_back(omission);
        }
    return doubts;
}

}  // namespace whitewater::analysis
