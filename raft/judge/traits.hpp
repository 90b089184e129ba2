// The traits that a Raft has declared about its design. Ours declares nothing.
#pragma once

#include <string>

namespace whitewater::raft {

// The ways in which a Raft's design differs from ours, as its adapter declares them with flags of
// whitewater.h. A trait may make certain findings harmless (table.cpp), or change a limit on wasted
// work. It never switches off a safety property.
struct Traits {
    bool resumes_term = false;      // a restarted leader may go on leading its term
    bool has_paired_terms = false;  // a term is (round, candidate), sent as 64 * round + candidate
    bool has_priorities = false;    // some voters never win while others run
    bool learners_never_stand = false;  // a server stands only if it is a voter in its own log
    bool has_own_state = false;  // the Raft has its own state machine, and no client sessions
    bool hides_log = false;      // we see only the server's status, not its log or votes
    bool limits_bytes = false;   // a leader also limits the bytes in flight
    bool retries_soon = false;   // it never waits for more than 25 election timeouts
};

// Returns the text with "term (3, n2)" in place of "term 194" if terms are pairs.
std::string in_terms_of(const Traits& traits, std::string text);

}  // namespace whitewater::raft
