// The names of observations, as traces print them.
#include "raft/interface/observation.hpp"

#include "sim/base/text.hpp"

namespace whitewater::raft {

const char* name_of(ObservationKind kind) {
    static constexpr std::array names = {
        "recovered",  "role_changed", "term_changed",    "voted",           "vote_received",
        "appended",   "truncated",    "commit_advanced", "applied",         "match_advanced",
        "persisting", "persisted",    "vote_sent",       "ack_sent",        "read_confirmed",
        "dropped",    "unreported",   "snapshot_taken",  "snapshot_loaded", "restored",
        "configured", "transferring", "leased",          "overloaded",      "replaced",
        "forced"};
    return name_in<ObservationKind::forced>(names, kind);
}

}  // namespace whitewater::raft
