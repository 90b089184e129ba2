// Chooses a model, searches within the budget, and translates the result back to the log.
#include "tools/analysis/histories/judge_log.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "kv/linearizability/explain/observed.hpp"
#include "kv/linearizability/models/causes.hpp"
#include "kv/linearizability/models/transactions.hpp"
#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/readers/parse_data.hpp"
#include "kv/linearizability/readers/store_history.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/text_lines.hpp"
#include "sim/base/text.hpp"

namespace whitewater::analysis {

using namespace linearizability;

namespace {

// Returns a mark on the timeline for each fault in the log, placed at the call of the next
// operation.
std::vector<Mark> marks_of(const Log& log, const std::vector<Bar>& bars) {
    std::vector<Mark> marks;
    std::size_t next = 0;
    for (const Disturbance& disturbance : log.disturbances) {
        while (next < bars.size() && log.operations[next].called < disturbance.at) ++next;
        const bool is_late = next == bars.size();
        marks.push_back({disturbance.what, is_late ? bars.back().from : bars[next].from});
    }
    return marks;
}

std::string edge_text(const History& history, const Edge& edge) {
    const auto label = [&](OperationId id) {
        const Operation& operation = history.operations()[*history.find(id)];
        return fmt::format("{} {}", client_name(operation.client), label_of(operation));
    };
    if (edge.reason == Edge::Reason::was_read)
        return fmt::format("{}  after  {}: it saw that value", label(edge.to), label(edge.from));
    return fmt::format("{}  before  {}: it returned before the other began", label(edge.from),
                       label(edge.to));
}

// Counts the key's failed cas operations outside the violation's conflicting answers. The violation
// relies on these having had no effect.
std::size_t failed_cas(const History& history, const Violation& violation) {
    const auto has_failed = [](const Operation& operation) {
        return operation.response.outcome == Outcome::failed ||
               operation.response.outcome == Outcome::failed_seeing;
    };
    std::size_t count = 0;
    for (const Operation& operation : history.operations())
        count += operation.request.key == violation.key && has_failed(operation) ? 1 : 0;
    for (const OperationId id : violation.core)
        count -= has_failed(history.operations()[*history.find(id)]) ? 1 : 0;
    return count;
}

bool is_linearizable(const History& history, const Deadline& deadline) {
    const auto search_with = [&](const SearchBudget& search) { return judge(history, search); };
    return until(deadline.explanation(), search_with).judgement == Judgement::ok;
}

// Returns a hint if the history is linearizable provided that a write which was recorded as failed
// did write what the wrong answer shows. Otherwise returns an empty string. `culprit` is the index
// of that answer in the log.
std::string hint_at_failed_write(const Log& log, StoreModel model, std::size_t culprit,
                                 const Deadline& deadline) {
    // judge_store() has already converted this log, so the conversion can't fail.
    const History history = store_history(log, model).value();
    const Operation& wrong_answer = history.operations()[culprit];
    const Operation* failed_write =
        shows_value(wrong_answer) ? failed_write_shown_by(history, wrong_answer) : nullptr;
    if (failed_write == nullptr) return {};
    const auto index = static_cast<std::size_t>(failed_write - history.operations().data());
    Log retried_log = log;
    // An operation that ends with `info` may take effect at any time after its call, or never.
    retried_log.operations[index].ending = Ending::info;
    if (!is_linearizable(store_history(retried_log, model).value(), deadline)) return {};
    return fmt::format(
        "If {}, which was recorded as failed {}, had taken effect, this history would be "
        "linearizable. After a timeout, nobody knows that, so record it as info.",
        describe(*failed_write), when_ended(log.operations[index]));
}

// Returns a hint if the history is linearizable with another initial value: the one that `culprit`,
// the wrong answer, shows. Otherwise returns an empty string.
std::string hint_at_start(const Log& log, StoreModel model, const Operation& culprit,
                          const Deadline& deadline) {
    if (!shows_value(culprit)) return {};
    const Value shown = value_shown(culprit);
    if (!is_linearizable(store_history(log, model, shown).value(), deadline)) return {};
    DataStore store;
    const bool needs_quotes = shown && (shown == "nil" || shown->empty() ||
                                        text_of(initial_value(*shown, store)) != *shown);
    const std::string value = needs_quotes ? '"' + *shown + '"' : shown.value_or("nil");
    return hint_at(value, fmt::format("every key held {}", describe(shown)));
}

// Returns a hint if Knossos would accept this wrong answer, or else an empty string.
std::string hint_at_knossos(const Log& log, const Operation& culprit) {
    if (!is_of_jepsen(log) || culprit.request.kind != Kind::get || culprit.response.value)
        return {};
    return "Knossos takes a read of nil for unknown, so it accepts this one. Here, nil means that "
           "nothing was there.";
}

// Returns how to record a history that is easier to check. Looks only at the first undecided key,
// and names only what made that key hard.
std::string advice_on(const History& history, const std::string& key) {
    std::vector<std::string_view> written;
    bool has_silent_cas = false;
    for (const Operation& operation : history.operations()) {
        const RequestView& request = operation.request;
        const Outcome outcome = operation.response.outcome;
        if (request.key != key) continue;
        // `failed` is a cas that doesn't say what it found, unlike `failed_seeing`.
        has_silent_cas |= outcome == Outcome::failed;
        const bool may_have_written = outcome == Outcome::ok || outcome == Outcome::unknown;
        if (request.kind != Kind::get && may_have_written) written.push_back(request.argument);
    }
    std::ranges::sort(written);
    std::vector<std::string_view> wishes;
    if (std::ranges::adjacent_find(written) != written.end())
        wishes.emplace_back("no value is written twice");
    if (has_silent_cas) wishes.emplace_back("a failed cas reports what it found");
    if (wishes.empty()) return "record a shorter history";
    return fmt::format("record a history in which {}", fmt::join(wishes, " and "));
}

// Checks the log as a history of a key-value store or a register, within the budget of time, and
// translates the result back: the checker numbers operations from 1, but the log's indices begin at
// 0. For a violation, it adds hints at mistakes in the recording that could explain it.
Result<LogVerdict> judge_store(const Log& log, StoreModel model, const JudgeOptions& options) {
    const Result<History> history = store_history(log, model);
    if (!history) return history.errors();
    const Deadline deadline(options.budget);
    const linearizability::Verdict result = until(
        deadline.verdict, [&](const SearchBudget& search) { return check(*history, search); });
    LogVerdict verdict;
    verdict.judgement = result.judgement;
    verdict.path = name_of(result.path);
    verdict.steps = result.steps;
    verdict.is_out_of_time = deadline.has_passed();
    if (!result.undecided_keys.empty())
        verdict.advice = advice_on(*history, result.undecided_keys.front());
    for (const OperationId id : result.order) verdict.order.push_back(id.value - 1);
    if (result.violation || options.timeline_of == TimelineOf::everything)
        verdict.timeline = timeline_of(*history, result);
    if (!result.violation) return verdict;
    verdict.is_core_minimal = result.violation->is_core_minimal;
    verdict.settled = result.violation->superseded_count;
    verdict.failed_cas = failed_cas(*history, *result.violation);
    for (const OperationId id : result.violation->core) verdict.core.push_back(id.value - 1);
    for (const Edge& edge : result.violation->edges)
        verdict.edges.push_back(edge_text(*history, edge));
    // A core begins with the wrong answer.
    const Operation& culprit = history->operations()[verdict.core.front()];
    verdict.hint = hint_at_failed_write(log, model, verdict.core.front(), deadline);
    // If nobody gave an initial value, the store may not have been empty when recording began.
    if (!log.initial && verdict.hint.empty())
        verdict.hint = hint_at_start(log, model, culprit, deadline);
    if (const std::string knossos_hint = hint_at_knossos(log, culprit); !knossos_hint.empty())
        verdict.hint += (verdict.hint.empty() ? "" : " ") + knossos_hint;
    return verdict;
}

constexpr std::array<std::string_view, 8> known_models = {
    "kv", "register", "cas-register", "append", "mutex", "queue", "stack", "multi-register"};

// Checks the log with the model of this name, in any letter case. Returns an error if we have no
// such model, which names another tool if one is known for it.
Result<LogVerdict> judge_named(const Log& log, std::string model, const JudgeOptions& options) {
    model = in_lower_case(model);
    // Elle's names for models that we have.
    if (model == "list-append" || model == "rw-register") model = "multi-register";
    if (std::ranges::contains(known_models, model)) {
        const std::optional<StoreModel> store = store_model_named(model);
        Result<LogVerdict> verdict =
            store ? judge_store(log, *store, options) : judge_object(log, model, options);
        if (verdict) verdict->model = model;
        return verdict;
    }
    if (const std::string refusal = unsupported_model_text(model); !refusal.empty())
        return about(log.file, refusal);
    return about(log.file,
                 fmt::format("there is no model '{}'; choose one of {}", model, model_names()));
}

// Checks a log for which the user gave no --model. Transactions that can be rewritten as plain
// operations go to the checker for key-value stores. If they don't pass there, an explanation in
// terms of lists is preferred. Any other log gets the model that it names, or that its operations
// suggest.
Result<LogVerdict> judge_unnamed(const Log& log, const JudgeOptions& options) {
    if (const std::optional<Log> plain =
            log.model.empty() ? as_plain_operations(log) : std::nullopt) {
        Result<LogVerdict> verdict = judge_named(*plain, "kv", options);
        if (!verdict || verdict->judgement == Judgement::ok) return verdict;
        std::optional<LogVerdict> list_verdict = judge_lists(log);
        if (!list_verdict) return verdict;
        list_verdict->model = "kv";
        return *list_verdict;
    }
    const Result<std::string> model = suggested_model(log);
    if (!model) return model.errors();
    return judge_named(log, *model, options);
}

}  // namespace

std::string model_names() {
    return fmt::format("{}", fmt::join(known_models, ", "));
}

Result<LogVerdict> judge_log(const Log& log, const std::string& model,
                             std::chrono::milliseconds budget, TimelineOf timeline_of) {
    const JudgeOptions options{budget, timeline_of};
    Result<LogVerdict> verdict =
        model.empty() ? judge_unnamed(log, options) : judge_named(log, model, options);
    if (!verdict) return log.located(verdict.errors().front());
    Timeline& timeline = verdict->timeline;
    timeline.title = log.file;
    if (!timeline.bars.empty()) timeline.marks = marks_of(log, timeline.bars);
    if (verdict->judgement == Judgement::undecided)
        timeline.sentence = "undecided within the budget";
    return verdict;
}

// Recognizes Jepsen's and Maelstrom's workloads by their operations and by what their reads return.

namespace {

// A kind of history that we have no model for, and the tool that can check it.
struct UnsupportedWorkload {
    std::string_view model;       // its name in Jepsen or elle-cli
    std::string_view operations;  // the names that identify it, each between spaces
    std::string_view plural;
    std::string_view tool;
};

constexpr std::array<UnsupportedWorkload, 8> unsupported_workloads = {{
    {"counter", " add inc incr increment dec decr decrement ", "counters",
     "Jepsen's or elle-cli's counter checker"},
    {"set", " broadcast insert ", "sets", "Jepsen's or elle-cli's set checker"},
    {"bank", " transfer ", "banks", "Jepsen's or elle-cli's bank checker"},
    {"total-queue", " drain ", "queues that are drained", "Jepsen's total-queue checker"},
    {"kafka", " send poll assign subscribe ", "logs like Kafka's", "Jepsen's kafka checker"},
    {"unique-ids", " generate ", "generators of IDs", "Jepsen's unique-ids checker"},
    {"echo", " echo ", "echo servers", "Maelstrom"},
    {"list", " ", "lists outside of transactions",
     "transactions such as [[:append x 1] [:r x nil]]"},
}};

// Returns true if every value is [key value].
bool has_keys_in_values(const Log& log) {
    return std::ranges::all_of(log.operations, [](const Logged& operation) {
        return !operation.has_key && (operation.argument.is_list_of(2) || operation.f == "cas");
    });
}

const Datum& last_of_pair(const Datum& value) {
    return value.is_list_of(2) ? value.items[1] : value;
}

bool is_collection(const Datum& value) {
    return value.kind == Datum::Kind::list || value.kind == Datum::Kind::map;
}

// Returns the first read of a collection if all reads find one, and no write writes one. Such a
// history is not that of a register, whatever its operations are called.
const Logged* read_of_collection(const Log& log) {
    const bool has_keys = has_keys_in_values(log);
    const Logged* first = nullptr;
    for (const Logged& operation : log.operations) {
        const bool reads = operation.f == "read" || operation.f == "get" || operation.f == "r";
        const Datum& whole = reads ? operation.result : operation.argument;
        const Datum& value = has_keys ? last_of_pair(whole) : whole;
        if (value.is_nil() || (reads && operation.ending != Ending::ok)) continue;
        if (!reads && is_collection(value) && is_known_operation(operation.f)) return nullptr;
        if (reads && !is_collection(value)) return nullptr;
        if (reads && first == nullptr) first = &operation;
    }
    return first;
}

Diagnostic unsupported_model_error(const Log& log, const Logged& operation,
                                   const std::string& model) {
    return log.error_in(operation.call_line, operation.call_column,
                        fmt::format("this '{}' looks like an operation of a {}, and {}",
                                    printable(operation.f), model, unsupported_model_text(model)));
}

// Returns the error for an operation that none of our models has. If it belongs to a well-known
// workload of Jepsen, such as a counter, the error names the tool that can check it.
Diagnostic no_model_error(const Log& log, const Logged& operation) {
    // The table has spaces around each name, so only whole names match.
    const std::string name = fmt::format(" {} ", operation.f);
    // Counters and sets both have "add", and the table lists it for counters. The reads decide.
    const bool is_set = operation.f == "add" && read_of_collection(log) != nullptr;
    for (const UnsupportedWorkload& workload : unsupported_workloads)
        if (workload.operations.contains(name))
            return unsupported_model_error(log, operation,
                                           is_set ? "set" : std::string(workload.model));
    return log.error_in(
        operation.call_line, operation.call_column,
        fmt::format("no model has the operation '{0}'. If it means get, put, remove, append, cas, "
                    "acquire, release, enqueue, dequeue, push, pop, or txn, say so, as in --field "
                    "get={1} or --field put={1}. If it changes nothing, --ignore {1} leaves it out",
                    printable(operation.f), as_argument(std::string(operation.f))));
}

// Returns the name of `model`, which the names of the operations suggest. But Jepsen's banks,
// lists, and sets also have an operation "read". If all reads return collections that nobody wrote,
// this returns an error instead, because checking such a history as a register would raise a false
// alarm.
Result<std::string> model_of_store(const Log& log, StoreModel model) {
    const char* const model_name = model == StoreModel::kv ? "kv" : "cas-register";
    const bool may_be_other = log.format != Format::json_lines && log.format != Format::etcd_report;
    const Logged* read = may_be_other && !log.initial ? read_of_collection(log) : nullptr;
    if (read == nullptr) return std::string(model_name);
    const bool appends = std::ranges::contains(log.operations, "append", &Logged::f);
    // A bank's read returns a map of its accounts, and only a list is appended to.
    const char* workload = appends ? "list" : "set";
    if (last_of_pair(read->result).kind == Datum::Kind::map) workload = "bank";
    Diagnostic error = unsupported_model_error(log, *read, workload);
    error.message += ". If it is a register, add --model ";
    error.message += model_name;
    return error;
}

}  // namespace

std::string unsupported_model_text(const std::string& model) {
    for (const UnsupportedWorkload& workload : unsupported_workloads)
        if (model == workload.model || model == std::string(workload.model) + "-full")
            return fmt::format("{} are not supported; use {}", workload.plural, workload.tool);
    return {};
}

Result<std::string> suggested_model(const Log& log) {
    if (!log.model.empty()) return log.model;
    if (const auto store = suggested_store_model(log)) return model_of_store(log, *store);
    for (const Logged& operation : log.operations)
        if (!is_known_operation(operation.f)) return no_model_error(log, operation);
    const std::string_view f = log.operations.front().f;
    if (f == "acquire" || f == "release") return std::string("mutex");
    if (f == "enqueue" || f == "dequeue") return std::string("queue");
    if (f == "push" || f == "pop") return std::string("stack");
    if (f == "txn") return std::string("multi-register");
    return no_model_error(log, log.operations.front());
}

// Reads initial values, and tries whether another one would explain a violation.

std::string as_argument(const std::string& value) {
    constexpr std::size_t longest = 40;
    return value.size() <= longest && printable(value) == value ? shell_word(value) : "VALUE";
}

std::string hint_at(const std::string& value, std::string_view state) {
    return fmt::format(
        "If {} at first, this history would be linearizable. In this case, add --init {}.", state,
        as_argument(value));
}

Datum initial_value(std::string_view text, DataStore& store) {
    const Datum as_text{Datum::Kind::text, 0, 0, 0, text, {}};  // it is in no line of the file
    const Datum value = whole_value(text, store, as_text.line).value_or(as_text);
    const bool is_another_number = value.kind == Datum::Kind::integer && to_text(value) != text;
    return is_another_number ? as_text : value;
}

}  // namespace whitewater::analysis
