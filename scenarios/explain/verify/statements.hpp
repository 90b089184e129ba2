// Checks the evidence for a sentence that blames a server against the trace.
//
// The code that builds an explanation is full of heuristics, and a false sentence would send a user
// after a bug that doesn't exist. So the builder writes no finished text. It makes claims, which
// are structs with events and numbers, and a second, simpler reader checks each one against the
// trace before it is put into words. For each claim, that reader scans the trace again, without the
// builder's index.
//
// The steps of the story consist of Claims, which ClaimChecker verifies. If one claim of a step is
// false, the whole step is left out, and can't become the wrong decision. A sentence from
// builder/decisions/ is a Statement: a template, and the facts from which all its names and numbers
// come. is_confirmed() checks every fact, even one that the template doesn't print:
//
// - A cited event must equal the trace's event in each field, and in the contents of its message.
// - A server's state must have the role, term, vote, log, snapshot, members, and durable and commit
//   indexes that the trace shows for that moment.
// - A count of the events that match a pattern is made again. It covers the events after `after`,
//   up to and including `until`. The number, the peers in those events, and the time between the
//   two bounds must be exactly as claimed. "Never" is a count of 0 up to the last event that was
//   examined, which for a stall is the last one up to its deadline.
// - A majority is such a count whose peers, together with the server itself, must also be a
//   majority of the configuration that is in use at `until`.
// - The message of a panic must be a part of the run's first finding.
//
// One false fact rejects the whole statement. Its text then goes into Explanation::refuted, and the
// explanation stays as it was without it. No other statement is tried, and the run's verdict never
// changes. A refuted claim means a bug in the builder, or a damaged trace.
//
// For example, a rule says: "n3 received an append from n1. Such requests arrived 40 times in 2 s:
// n3 received them and never answered." It cites the arrival, event 812, with n3's state at that
// moment, a count of 40 arrivals, and a count of 0 replies from n3 to n1 after event 812. Say the
// rule has overlooked a reply at event 950. The checker counts 1 instead of 0, so the statement is
// dropped, although its other three facts are true. A reply at event 800, or one to n2, would not
// refute it.
//
// Only the facts are checked. The checker doesn't read the template's own words, or the sentence
// about what a correct server does. So it can't notice a rule that draws a wrong conclusion from
// true facts.
#pragma once

#include "scenarios/explain/claims/statement.hpp"

namespace whitewater::kv {

// Returns true if the trace confirms all evidence in `statement.cited_facts`.
// REQUIRES: judge_offline(trace) succeeds.
bool is_confirmed(const Statement& statement, const sim::Trace& trace);

}  // namespace whitewater::kv
