// Explains why a run failed, for the command line and the replay page.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/explain/builder/builder.hpp"

namespace whitewater::explain {

// One step of an explanation in words.
struct Sentence {
    std::string text;
    std::vector<sim::Seq> events;          // the step's own event first, then those that support it
    std::vector<raft::EntryId> entries{};  // that the step is about
    std::vector<Remark> remarks{};
    std::string check{};             // that the step reports as violated; empty: none
    std::vector<std::string> log{};  // what another Raft logged in that call; only for the cause
    // The text for a reader who has just seen the loss and the scenario, if that differs. It is
    // empty if the step tells that reader nothing new.
    std::optional<std::string> abridged{};
};

struct Explanation {
    std::vector<Sentence> sentences;  // in the order of time
    // Statements that the trace refutes. Their steps are left out. Each is a bug in the code that
    // made it, or the trace is damaged.
    std::vector<std::string> refuted;
    // The first wrong decision or, if no check saw one, the event that shows the failure best. A
    // debugger stops here, and the page opens here. 0: there are no sentences.
    sim::Seq cause = 0;
    bool is_decision = false;  // a rule shows that a server decided wrongly at `cause`
    // One sentence about `cause`: who did what and, for a decision, why that is wrong. It is empty
    // if the failure itself is the first sign.
    std::string gist{};
    std::vector<sim::Seq> evidence{};  // a few events that show the cause and the harm, by time
    std::string complaint{};     // a warning that another Raft keeps logging while it is stalled
    std::string rule{};          // a sentence that says what a correct Raft does instead, if any
    std::string check{};         // the check whose violation `gist` states; empty: none
    std::string wrong_answer{};  // the headline of the history's violation, if it has one
    // Says that the message behind `cause` was late, duplicated, or from an earlier term, and why.
    std::string unusual{};
    // The mistake is that a server never did something, so the event `cause` isn't wrong itself. n2
    // is rightly elected at that event, and then never leaves its joint configuration.
    bool is_omission = false;
    bool names_line = false;   // `gist` or `unusual` names a line of the scenario
    sim::Seq detected_at = 0;  // the event at which a check saw the mistake of `cause`; 0: the same
};

// Returns true if an event is known to have led to the failure. The gist then describes it.
inline bool has_lead(const Explanation& explanation) {
    return !explanation.gist.empty();
}

// Returns true if the event is the cause, or the later one at which a check saw that mistake.
inline bool is_at_cause(sim::Seq event, const Explanation& explanation) {
    return event == (explanation.detected_at != 0 ? explanation.detected_at : explanation.cause);
}

// Returns the heading of the gist and the evidence, in lowercase.
inline const char* heading_of(const Explanation& explanation) {
    if (!explanation.is_decision) return "where the failure shows";
    return explanation.is_omission ? "where the mistake shows" : "the wrong decision";
}

// Returns the words that mark the sentence about the cause.
inline const char* mark_of(const Explanation& explanation) {
    if (!explanation.is_decision) return "start here";
    return explanation.is_omission ? "the mistake shows here" : "the first wrong decision";
}

// Explains a failure, from the steps of its scenario over the first wrong decision to the harm.
// For a run without violations, it explains what became of the operations whose clients never
// learned the outcome. Every statement has been checked against the trace.
// REQUIRES: judge_offline(trace) succeeds, and `detected` is what the checkers found in this trace.
Explanation explain(const sim::Trace& trace, const DetectedViolations& detected);

// Puts the steps into words, except those that the trace refutes.
Explanation checked(const std::vector<Step>& steps, const sim::Trace& trace);

}  // namespace whitewater::explain
