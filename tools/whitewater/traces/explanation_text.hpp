// An explanation as text, for a terminal.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/explain/explanation.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::tools {

// Returns the title for the explanation of a run that failed, or of one that did not.
std::string_view title_of_explanation(bool failed);

// Returns the width at which explanations are wrapped on standard output.
std::size_t explanation_width();

// Returns the cause and its events under their heading, without the loss.
std::string cause_lines(const explain::Explanation& explanation, const sim::Trace& trace);

// Returns the title and numbered steps, each with its time and event, and the servers' states at
// the cause. Control characters are escaped, because keys and values can contain anything. Returns
// an empty string if the explanation has no steps.
std::string to_text(const explain::Explanation& explanation, const sim::Trace& trace,
                    std::string_view title);

// Reports on standard error each step that was left out because the trace contradicts it. A trace
// read from `file` was then probably changed.
void report_refuted_steps(const explain::Explanation& explanation, std::string_view file);

}  // namespace whitewater::tools
