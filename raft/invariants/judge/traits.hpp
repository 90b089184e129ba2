// The traits that a Raft has declared about its design. Ours declares nothing.
#pragma once

#include <fmt/format.h>

#include <string>

#include "raft/interface/types.hpp"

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

// While this object lives, terms are printed as a Raft with these traits writes them. A run has
// one, and so does each function that puts a trace into words. A violation's sentence, for example,
// is formatted many calls below the code that knows the Raft.
class TermNotation {
  public:
    explicit TermNotation(const Traits& traits);
    ~TermNotation();
    TermNotation(const TermNotation&) = delete;

  private:
    bool was_paired_;
};

// Returns "194", or "(3, n2)" if the innermost TermNotation has paired terms.
std::string term_text(Term term);

}  // namespace whitewater::raft

// Formats a Term as term_text() does. So a sentence must get the Term, and not its `value`.
template <>
struct fmt::formatter<whitewater::raft::Term> : fmt::formatter<fmt::string_view> {
    format_context::iterator format(whitewater::raft::Term term, format_context& context) const;
};
