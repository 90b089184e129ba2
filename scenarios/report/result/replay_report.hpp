// The verdict of a run, its findings, and their explanation, as the replay page reads them.
#pragma once

#include <string>
#include <vector>

#include "scenarios/explain/explanation.hpp"
#include "scenarios/report/result/needed_faults.hpp"
#include "scenarios/report/result/short_explanation.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::scenarios {

// The content of the page in addition to the trace.
struct ReplayReport {
    Verdict verdict{};
    std::vector<Finding> findings;  // the first one determines the verdict
    // The steps of the guided tour, which jumps to the first event of each. May be empty.
    std::vector<explain::Sentence> explanation;
    std::string reproduction;  // a command line; may be empty
    sim::Seq cause = 0;        // the event at which the page opens; 0: the page chooses one
    ShortExplanation opening{};
    std::vector<TestedFault> faults{};  // empty if there was no experiment
};

// REQUIRES: the findings are ranked.
ReplayReport report_of(std::vector<Finding> findings, const sim::Trace& trace,
                       const explain::Explanation& explanation);

// Returns the report as the page reads it: one line of ASCII JSON with "<" escaped. Keys: `verdict`
// and `exit` (its code); `findings` as in --json, each also with `summary` and, for a violation,
// its check's `title` and `severity` ("property" or "rule"); `explanation`, each step with `title`,
// `text`, `events`, `entries`, `remarks`, and any `log`; `cause`; for a failure, `opening`;
// after an experiment, `faults`, each with its `events`, its `need`, `instead`, a `sentence`, and
// the events that show how it `acted`; `reproduction`.
std::string report_json(const ReplayReport& report);

}  // namespace whitewater::scenarios
