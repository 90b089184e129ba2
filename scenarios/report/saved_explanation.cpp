// Reads a folder's shrunk scenario, and judges its trace.
#include "scenarios/report/saved_explanation.hpp"

#include <filesystem>

#include "scenarios/report/result/trace_judgement.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/words.hpp"
#include "sim/trace/files/binary.hpp"

namespace whitewater::scenarios {

namespace {

// A larger trace would take too long to explain while a search runs.
constexpr std::uintmax_t largest_explained_file = 1'000'000;

// Returns the file's contents, or an empty string if it is missing or large.
std::string small_file(const FailureFolder& folder, const char* name) {
    std::error_code error;
    const std::uintmax_t size = std::filesystem::file_size(folder.file(name), error);
    return error || size > largest_explained_file ? "" : folder.text_of(name);
}

}  // namespace

// Explains the failure in a folder from its saved trace, without running the Raft again. It prefers
// the shrunk run. The explanation stays empty if that trace is missing, damaged, or large.
SavedExplanation explanation_in(const FailureFolder& folder) {
    SavedExplanation saved;
    saved.shrunk_scenario = without_first_comment(small_file(folder, failure_files::shrunk));
    const bool is_shrunk = !saved.shrunk_scenario.empty();
    const char* const name = is_shrunk ? failure_files::shrunk_trace : failure_files::trace;
    const Result<sim::Trace> trace = sim::from_binary(as_bytes(small_file(folder, name)), name);
    if (!trace) return saved;
    Result<Judgement> judged = judge(*trace, name, ExplainMode::with_explanation);
    if (!judged) return saved;
    saved.story = std::move(judged->explanation);
    std::vector<Finding> findings = findings_of(*trace);
    // If the process died, the trace's header has only that. But an earlier harm, such as two
    // leaders, has set the verdict.
    const std::vector<Finding>& violations = judged->result.findings;
    const bool has_harm = !violations.empty() && violations.front().verdict == Verdict::safety &&
                          violations.front().gravity == raft::Gravity::harm;
    if (has_harm && findings.size() == 1 && !findings.front().kind.check) findings = violations;
    if (!findings.empty()) saved.opening = short_explanation(findings, *trace, saved.story);
    return saved;
}

}  // namespace whitewater::scenarios
