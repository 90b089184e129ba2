// The traits that a Raft has declared about its design. Ours declares nothing.
#pragma once

#include <string>

namespace whitewater::raft {

// A trait is the condition of a row in table.cpp or among the budgets, and never switches off a
// property. whitewater.h has a flag for each.
struct Traits {
    bool resumes_term = false;          // a restarted leader may go on leading its term
    bool has_paired_terms = false;      // a term is 64 times a round, plus a candidate
    bool has_priorities = false;        // some voters never win while others run
    bool learners_never_stand = false;  // a server stands only if it is a voter in its own log
    bool has_own_state = false;         // it answers the clients itself, without sessions
    bool hides_log = false;             // only its status tells of its Raft
    bool limits_bytes = false;          // a leader also limits the bytes in flight
};

// Returns the text with "term (3, n2)" in place of "term 194" if terms are pairs.
std::string in_terms_of(const Traits& traits, std::string text);

}  // namespace whitewater::raft
