// Puts the explanation between a failure and its command.
#include "tools/whitewater/campaign/failure_text.hpp"

#include "scenarios/runner/report.hpp"
#include "tools/whitewater/campaign/run_files.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/traces/explanation_text.hpp"

namespace whitewater::tools {

void print_failure(const scenarios::Scenario& scenario, const scenarios::RunResult& result,
                   const std::string& command, const sim::Trace* trace) {
    const kv::Explanation explanation =
        trace != nullptr ? explanation_of(*trace) : kv::Explanation();
    print_wrapped(failure_lines(scenario, result, explanation));
    if (trace != nullptr) print_lines(to_text(explanation, *trace, title_of_explanation(true)));
    print_wrapped("reproduce with\n  " + command + "\n");
}

std::string next_step(std::string_view purpose, const std::string& command) {
    return fmt::format("next, {}\n  {}\n", purpose, printable(command));
}

// The command may end with a comment, so the option follows its first two words.
std::string next_step_to_explain(std::string command) {
    command.insert(command.find(' ', command.find(' ') + 1), " --explain");
    return next_step("read how it happened", command);
}

}  // namespace whitewater::tools
