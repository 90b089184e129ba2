// Checks the facts that a statement cites against the trace.
//
// The code that builds an explanation is full of heuristics, and a false sentence would send a user
// after a bug that doesn't exist. So each statement cites the facts that it rests on, and a second,
// simpler reader checks them. For each fact, that reader scans the trace again, without the
// builder's index:
//
// - A cited event must equal the trace's, and be what the statement takes it for.
// - The events that match a pattern are counted again. "Never" is a count of 0.
// - A server's state must be what the trace's own record of state changes shows for that moment.
// - A server's log is rebuilt from its events.
// - The message of a panic must be a part of the run's first finding.
//
// One false fact rejects the statement, and the whole step that it belongs to. Its text then goes
// into Explanation::refuted, and the run's verdict never changes. A refuted statement means a bug
// in the builder, or a damaged trace.
//
// For example, a rule says: "n3 received an append from n1. Such requests arrived 40 times in 2 s:
// n3 received them and never answered." It cites the arrival, event 812, with n3's state at that
// moment, a count of 40 arrivals, and a count of 0 replies from n3 to n1 after event 812. Say the
// rule has overlooked a reply at event 950. The checker counts 1 instead of 0, so the statement is
// dropped, although its other three facts are true. A reply at event 800, or one to n2, would not
// refute it.
//
// Only the facts are checked, and not the words. So the checker can't notice a rule that draws a
// wrong conclusion from true facts.
#pragma once

#include "scenarios/explain/statements/statement.hpp"

namespace whitewater::explain {

// REQUIRES: judge_offline(trace) succeeds.
bool is_confirmed(const Statement& statement, const sim::Trace& trace);

}  // namespace whitewater::explain
