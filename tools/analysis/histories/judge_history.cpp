// Judges the operations of a history, and then each other reading of its file.
#include "tools/analysis/histories/judge_history.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.hpp"
#include "tools/analysis/histories/doubts.hpp"

namespace whitewater::analysis {

using namespace linearizability;

namespace {

// Removes the unknown kinds of operations that `ignore` names, which the user thereby declares
// read-only. Returns a sentence for each kind, or an error if a kind is a known one.
Result<std::vector<std::string>> remove_ignored_operations(Log& log,
                                                           const std::vector<std::string>& ignore) {
    constexpr std::string_view other_writes =
        " set mset update upsert insert swap add inc incr increment dec decr decrement transfer ";
    std::vector<std::string> sentences;
    for (const std::string& name : ignore) {
        const std::string kind = in_lower_case(name.substr(name.starts_with(':') ? 1 : 0));
        const auto is_of_kind = [&kind](const Logged& operation) { return operation.f == kind; };
        const auto is_named = [&](const Omission& omission) {
            return is_named_in({name}, omission);
        };
        if (is_known_operation(kind) || other_writes.contains(' ' + kind + ' ')) {
            // The name may also be that of a field, such as memcached's token "cas".
            if (std::ranges::any_of(log.omissions.all(), is_named) ||
                std::ranges::none_of(log.operations, is_of_kind))
                continue;
            return about("--ignore", fmt::format("the verdict on {} depends on '{}'; name only "
                                                 "unknown operations that change nothing",
                                                 log.file, kind));
        }
        for (const Logged& operation : log.operations)
            if (is_of_kind(operation))
                log.ignore({Ignored::Kind::operation, kind}, operation.call_line);
        if (const std::size_t count = std::erase_if(log.operations, is_of_kind))
            sentences.push_back(fmt::format("Assumed that '{}' is read-only, and left out {}.",
                                            kind, counted(count, "such operation")));
        if (log.with_spaces) std::erase_if(log.with_spaces->operations, is_of_kind);
    }
    return sentences;
}

// Returns the ignored lines, operations, and fields that could make this judgement wrong, except
// those that `ignore` names.
std::vector<Omission> doubts_about(const Log& log, Judgement judgement,
                                   const std::vector<std::string>& ignore) {
    const Doubt relevant =
        judgement == Judgement::not_linearizable ? Doubt::of_violation : Doubt::of_pass;
    std::vector<Omission> doubts;
    for (const Omission& omission : log.omissions.all())
        if ((omission.doubt == relevant || omission.doubt == Doubt::of_any_verdict) &&
            !is_named_in(ignore, omission))
            doubts.push_back(omission);
    return doubts;
}

// Adds `lines` to the log's omissions, and returns all input that could make the verdict wrong.
std::vector<Omission> find_doubts(Log& log, const std::vector<DoubtfulLine>& lines,
                                  const LogVerdict& verdict, const HistoryOptions& options) {
    for (const auto& [doubt, line] : lines) log.ignore(doubt, line);
    if (options.fails_together)
        log.omissions.note(
            {Ignored::Kind::assumption, "overlap", Doubt::of_pass,
             "may be from the same run as the other files, and they don't pass together", "",
             "--together"},
            log.file, log.operations.front().call_line);
    std::vector<Omission> doubts = doubts_about(log, verdict.judgement, options.ignore);
    doubts.append_range(doubtful_fields(log, verdict, options));
    return doubts;
}

// A violation stands even if the times give no order.
scenarios::Verdict verdict_as_read(const Log& log, Judgement judgement, const TimeDefects& times) {
    if (judgement == Judgement::not_linearizable) return scenarios::Verdict::not_linearizable;
    if (!has_success(log) || !times.why_orderless.empty()) return scenarios::Verdict::vacuous;
    return judgement == Judgement::ok ? scenarios::Verdict::passed : scenarios::Verdict::undecided;
}

// Gives the log the initial value of the options, and says how explanations quote its times.
void prepare_log(Log& log, const HistoryOptions& options) {
    if (options.initial) log.initial = initial_value(log.store->keep(*options.initial), *log.store);
    // A history in a format such as CSV writes a missing value as an empty one. So an empty initial
    // value means none.
    if (!log.style.empty() && log.initial && text_of(*log.initial).empty()) log.initial.reset();
    // If the file has its own text for any time, an explanation quotes the times as written.
    for (const Logged& operation : log.operations)
        log.quotes_times |= !operation.call_time_text.empty() || !operation.end_time_text.empty();
}

}  // namespace

bool is_named_in(const std::vector<std::string>& names, const Omission& omission) {
    return std::ranges::any_of(names, [&omission](const std::string& name) {
        const auto is = [&name](std::string_view known) {
            return name == known || name == ':' + std::string(known);
        };
        return is(omission.name) || (!omission.role.empty() && is(omission.role));
    });
}

bool has_success(const Log& log) {
    return std::ranges::contains(log.operations, Ending::ok, &Logged::ending);
}

bool has_answers(const Log& log) {
    return has_success(log) || std::ranges::contains(log.operations, Ending::fail, &Logged::ending);
}

Result<HistoryResult> judge_history(Log& log, const HistoryOptions& options) {
    if (options.is_exact && log.with_spaces) log = Log(*log.with_spaces);
    const Result<std::vector<std::string>> assumed = remove_ignored_operations(log, options.ignore);
    if (!assumed) return assumed.errors();
    prepare_log(log, options);
    const std::optional<Log> exact = unify_value_spellings(log, options);
    // Without any answer there is nothing to search, and the verdict will be vacuous.
    Result<LogVerdict> judged =
        has_answers(log) ? judge_log(log, options.model, options.budget, options.timeline_of)
                         : LogVerdict();
    if (!judged) return judged.errors();
    HistoryResult result{log, std::move(*judged)};
    const TimeDefects times = time_defects_of(log, options.ignore);
    std::vector<DoubtfulLine> lines = judge_replies(log, options, result.judged);
    lines.append_range(times.doubts);
    // Looking for doubts may repeat the search, and could only lead to undecided again.
    if (result.judged.judgement != Judgement::undecided) {
        try_other_readings(log, exact, result.judged, options);
        result.doubts = find_doubts(log, lines, result.judged, options);
    }
    result.as_read = verdict_as_read(log, result.judged.judgement, times);
    if (result.as_read == scenarios::Verdict::vacuous && !times.why_orderless.empty())
        result.notes.push_back(times.why_orderless);
    result.notes.append_range(times.notes);
    result.notes.append_range(*assumed);
    return result;
}

}  // namespace whitewater::analysis
