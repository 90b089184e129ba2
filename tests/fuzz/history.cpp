// Fuzzes the readers of recorded histories and the linearizability checker. Errors must name the
// file, and verdicts must agree with a brute-force search.
#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/explain/timeline.hpp"
#include "kv/linearizability/models/causes.hpp"
#include "kv/linearizability/models/models.hpp"
#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/readers/store_history.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/input.hpp"
#include "sim/base/check.hpp"
#include "tests/fuzz/fuzz.hpp"
#include "tests/kv/linearizability/brute_force.hpp"
#include "tests/kv/linearizability/random_history.hpp"
#include "tools/analysis/histories/doubts.hpp"
#include "tools/analysis/histories/judge_log.hpp"
#include "tools/whitewater/check/histories/timeline_html.hpp"

namespace whitewater::fuzz {
namespace {

using namespace linearizability;

constexpr const char* file = "fuzzed.history";
const SearchBudget budget{.steps = 20'000, .memory = 10'000'000};

void check_errors(const std::vector<Diagnostic>& errors) {
    for (const Diagnostic& error : errors)
        CHECK(!error.message.empty() && error.place.file.starts_with(file));
}

void judge_history(const History& history) {
    const Verdict verdict = check(history, budget);
    if (verdict.judgement == Judgement::ok) CHECK(!verify_order(history, verdict.order));
    if (verdict.judgement == Judgement::not_linearizable)
        CHECK(verdict.violation && !verdict.violation->core.empty());
    constexpr std::size_t small = 7;
    if (history.size() <= small && verdict.judgement != Judgement::undecided)
        CHECK(BruteForce(history).finds_an_order() == (verdict.judgement == Judgement::ok));
    if (history.size() <= small && verdict.violation) {
        const History core = with_answers_only_to(history, verdict.violation->core);
        CHECK(!BruteForce(core).finds_an_order());
    }
    const Timeline timeline = timeline_of(history, verdict);
    CHECK(!to_text(timeline).empty() && tools::to_html(timeline).size() < 3'000'000);
}

// Judges the log as a history of one model. A linearizable log must have no cause of failure.
template <class Model, Cause (*cause_of)(const Log&, const Core&, const ShouldStop&)>
void judge_as(const Log& log) {
    const auto operations = operations_for<Model>(log);
    if (!operations) return check_errors(operations.errors());
    const auto initial = initial_state<Model>(log);
    if (!initial) return check_errors(initial.errors());
    const ModelVerdict verdict = check_model<Model>(operations.value(), budget, initial.value());
    if (verdict.judgement == Judgement::not_linearizable) CHECK(!verdict.core.empty());
    if (verdict.judgement != Judgement::ok) return;
    CHECK(!verify_model_order<Model>(operations.value(), verdict.order, initial.value()));
    const bool knows_start = std::is_same_v<Model, MultiRegister>;
    if (!knows_start && log.initial && !log.initial->is_nil()) return;
    Core answers;
    for (std::size_t i = 0; i < log.operations.size(); ++i)
        if (log.operations[i].ending == Ending::ok) answers.push_back(i);
    if (!answers.empty()) CHECK(cause_of(log, answers, {}).empty());
}

void judge_unknown_fields(const Log& log) {
    analysis::HistoryOptions options;
    options.budget = std::chrono::milliseconds(10);
    if (const auto verdict = analysis::judge_log(log, "", options.budget))
        for (const Omission& each : doubtful_fields(log, verdict.value(), options))
            CHECK(each.line > 0 && !each.why.empty());
}

void judge(const Log& log) {
    if (!log.unknown_fields.empty()) judge_unknown_fields(log);
    if (const Result<std::string> model = analysis::suggested_model(log); !model)
        check_errors(model.errors());
    for (const StoreModel model : {StoreModel::kv, StoreModel::cas_register, StoreModel::append}) {
        const Result<History> history = store_history(log, model);
        if (history)
            judge_history(history.value());
        else
            check_errors(history.errors());
    }
    judge_as<Mutex, lock_cause>(log);
    judge_as<Queue, queue_cause>(log);
    judge_as<Stack, stack_cause>(log);
    judge_as<MultiRegister, registers_cause>(log);
    if (const auto plain = as_plain_operations(log)) {
        const auto history = store_history(*plain, StoreModel::kv);
        if (history) judge_history(history.value());
    }
}

}  // namespace
}  // namespace whitewater::fuzz

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace whitewater;
    const Result<Bytes> input = host::decoded_input(Bytes(data, data + size), fuzz::file);
    if (!input) return 0;
    // A form feed begins another file.
    const std::string_view text = as_text(input.value());
    const std::size_t second = text.find('\f');
    std::vector<linearizability::NamedText> files = {{text.substr(0, second), fuzz::file}};
    if (second != std::string_view::npos) files.push_back({text.substr(second + 1), fuzz::file});
    linearizability::Renamings renamings;
    if (text.contains("Op"))
        renamings = {{"op", "Op"}, {"get", "0"}, {"put", "1"}, {"group", "shard"}};
    const auto log = linearizability::read_logs(files, std::nullopt, renamings);
    if (log)
        fuzz::judge(log.value());
    else
        fuzz::check_errors(log.errors());
    return 0;
}
