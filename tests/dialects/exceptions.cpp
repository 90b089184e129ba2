// The table of exceptions.
#include "tests/dialects/exceptions.hpp"

#include <vector>

namespace whitewater::dialects {

std::span<const Exception> exceptions() {
    constexpr std::string_view replaced =
        "the adapter replaces raft/server.cpp, where it is planted";
    static const std::vector<Exception> all = {
        {"apply_before_commit", {}, replaced},
        {"failed_sync_ignored", {}, replaced},
        {"commit_regress", {}, "the server learns the commit index again", Seen::advice},
        {"match_not_monotonic", {}, "the leader only sends entries again", Seen::advice},
        {"leader_grants_vote", {}, "it steps down, so its first vote is void", Seen::advice},
        {"forget_vote_on_stepdown", {}, "its vote for itself no longer counts", Seen::advice},
        {"ack_from_old_term", {}, "the follower still has what it acknowledged", Seen::advice},
        {"async_append_aba", {blocking_saves}, "no entry is replaced while it is being saved"},
    };
    return all;
}

const Exception* exception_for(std::string_view bug, Dialect dialect) {
    for (const Exception& exception : exceptions())
        if (exception.bug == bug && dialect.has_all(exception.with)) return &exception;
    return nullptr;
}

}  // namespace whitewater::dialects
