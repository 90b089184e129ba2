// The simulator as a WebAssembly module, for the replay page. The caller writes a request to
// memory, calls whitewater_run() or whitewater_open(), and reads the answer from memory.
#include <fmt/format.h>

#include <cstdint>
#include <exception>
#include <nlohmann/json.hpp>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/runner/missing_features.hpp"
#include "scenarios/runner/run.hpp"
#include "sim/trace/binary.hpp"
#include "tools/live/inflated_chunks.hpp"
#include "tools/whitewater/report/replay_report.hpp"
#include "tools/whitewater/traces/judge.hpp"

namespace whitewater::live {

namespace {

// A part of the answer in the module's memory. The caller reads `parts` as pairs of u32.
struct Part {
    const void* data = nullptr;
    std::size_t size = 0;
};

struct Answer {
    Bytes trace;              // in binary form
    std::string report;       // as the page reads it
    std::string fingerprint;  // 16 hexadecimal digits
    std::string problems;     // a JSON list of {"line", "column", "message", "hint"}
    std::string failure;      // why the module has no answer; normally empty
    Part parts[5];
};

struct Request {
    std::string_view first() const { return std::string_view(text).substr(0, first_size); }
    std::string_view second() const { return std::string_view(text).substr(first_size); }

    std::string text;  // of two parts
    std::size_t first_size = 0;
    std::uint64_t seed = 1;
    std::optional<Time> until;
    bool should_explain = false;
};

Request request;
Answer answer;

// Returns the line of the source with a caret below the mistake, or "".
std::string hint_of(const Diagnostic& error) {
    if (error.source_line.empty()) return {};
    const std::string text = to_text(error);
    return text.substr(text.find('\n') + 1);
}

std::string problems_json(const std::vector<Diagnostic>& errors) {
    auto list = nlohmann::ordered_json::array();
    for (const Diagnostic& error : errors)
        list.push_back({{"line", error.place.line},
                        {"column", error.place.column},
                        {"message", error.message},
                        {"hint", hint_of(error)}});
    return list.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

void simulate(const scenarios::Scenario& scenario) {
    sim::Trace trace;
    scenarios::RunOptions options;
    options.seed = request.seed;
    options.until = request.until;
    options.trace = &trace;
    const scenarios::RunResult result = scenarios::run(scenario, options);
    trace.version = WHITEWATER_VERSION;
    kv::Explanation explanation;
    if (request.should_explain) {
        const auto judged =
            tools::judge(trace, trace.scenario_file, tools::ExplainMode::with_explanation);
        if (judged) explanation = judged.value().explanation;
    }
    tools::ReplayReport report = tools::report_of(result.findings, explanation);
    report.verdict = result.verdict;
    answer.trace = to_binary(trace);
    answer.report = report_json(report);
    answer.fingerprint = fmt::format("{:016x}", result.fingerprint);
}

void run() {
    const auto scenario = scenarios::parse(request.first(), std::string(request.second()));
    if (!scenario) {
        answer.problems = problems_json(scenario.errors());
        return;
    }
    const std::vector<Diagnostic> missing = scenarios::missing_features(scenario.value());
    answer.problems = problems_json(missing);
    if (missing.empty()) simulate(scenario.value());
}

void open() {
    supply_inflated(as_bytes(request.second()));
    const Result<sim::Trace> trace = sim::from_binary(as_bytes(request.first()), "trace");
    if (!trace) throw std::runtime_error(trace.errors().front().message);
    answer.trace = to_binary(trace.value());
    const auto judged = tools::judge(trace.value(), "trace", tools::ExplainMode::with_explanation);
    if (!judged) throw std::runtime_error(judged.errors().front().message);
    answer.report = report_json(tools::report_of(findings_to_show(judged.value(), trace.value()),
                                                 judged.value().explanation));
}

// Returns the parts of the answer that `work` writes.
const Part* answer_of(void (&work)()) {
    answer = {};
    try {
        work();
    } catch (const std::exception& failure) {
        answer.failure = failure.what();
    }
    const std::string_view texts[] = {as_text(ByteView(answer.trace)), answer.report,
                                      answer.fingerprint, answer.problems, answer.failure};
    for (std::size_t i = 0; i < std::size(texts); ++i)
        answer.parts[i] = {texts[i].data(), texts[i].size()};
    return answer.parts;
}

}  // namespace

}  // namespace whitewater::live

using namespace whitewater;

// Returns where to write the two parts of the next request, one after the other.
extern "C" char* whitewater_request(std::size_t first_size, std::size_t second_size) {
    live::request.text.assign(first_size + second_size, '\0');
    live::request.first_size = first_size;
    return live::request.text.data();
}

// Runs a scenario and returns the parts of the answer. They are valid until the next request.
// Simulates up to `until` microseconds, or until the scenario is over if that is negative.
// The request is the scenario and the name of its file.
extern "C" const live::Part* whitewater_run(std::uint64_t seed, std::int64_t until, int explain) {
    live::request.seed = seed;
    live::request.until = until < 0 ? std::nullopt : std::optional(Time{until});
    live::request.should_explain = explain != 0;
    return live::answer_of(live::run);
}

// Answers with a recorded trace in today's format, and with its report. The request is a binary
// trace of any known format, and its chunks after inflating.
extern "C" const live::Part* whitewater_open() {
    return live::answer_of(live::open);
}
