// The description of a known bug, which people read and edit.
//
//     Bug: A removed leader serves stale reads
//     IDs: linearizability.no_order read_covers_writes.*
//     Needs: members, one_voter, restart or disk_error
//     Later: recovery.no_leader
//     Rate: 12 of 3000
//
// A kept failure has these lines in a file of their own. A scenario has them in its first comment.
// A value goes on in the indented lines below it.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/triage/causes/cause.hpp"
#include "scenarios/triage/project/project.hpp"

namespace whitewater::scenarios {

struct KnownBug {
    std::string name{};  // of its file, such as "@upstream/etcd/leading_a_term_twice"
    std::string title{};
    std::string link{};  // the address of its issue, or else `name`
    FailureCause cause{};
    ProjectValue written_needs{};  // the line of the needs, which only the Raft can check

    // Returns true if the bug comes with Whitewater, so that the user hasn't accepted it.
    bool is_bundled() const { return name.starts_with('@'); }
};

// The file in the folder of a kept failure.
inline constexpr const char* known_bug_file = "bug.txt";

enum class BugText : std::uint8_t { own_file, comment_of_scenario };
Result<KnownBug> parse_known_bug(std::string_view text, const std::string& file, BugText form);
// Returns the text for `known_bug_file`. It has no title and no rate, because whitewater.toml and
// `cause_file` have those.
std::string known_bug_text(const FailureCause& cause);

}  // namespace whitewater::scenarios
