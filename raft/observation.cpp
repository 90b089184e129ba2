// The names of observations, as traces print them.
#include "raft/observation.hpp"

namespace whitewater::raft {

const char* name_of(ObservationKind kind) {
    switch (kind) {
        case ObservationKind::recovered:
            return "recovered";
        case ObservationKind::role_changed:
            return "role_changed";
        case ObservationKind::term_changed:
            return "term_changed";
        case ObservationKind::voted:
            return "voted";
        case ObservationKind::vote_received:
            return "vote_received";
        case ObservationKind::appended:
            return "appended";
        case ObservationKind::truncated:
            return "truncated";
        case ObservationKind::commit_advanced:
            return "commit_advanced";
        case ObservationKind::applied:
            return "applied";
        case ObservationKind::match_advanced:
            return "match_advanced";
        case ObservationKind::persisting:
            return "persisting";
        case ObservationKind::persisted:
            return "persisted";
        case ObservationKind::vote_sent:
            return "vote_sent";
        case ObservationKind::ack_sent:
            return "ack_sent";
        case ObservationKind::read_confirmed:
            return "read_confirmed";
        case ObservationKind::dropped:
            return "dropped";
        case ObservationKind::snapshot_taken:
            return "snapshot_taken";
        case ObservationKind::snapshot_loaded:
            return "snapshot_loaded";
        case ObservationKind::restored:
            return "restored";
        case ObservationKind::configured:
            return "configured";
        case ObservationKind::transferring:
            return "transferring";
        case ObservationKind::leased:
            return "leased";
        case ObservationKind::overloaded:
            return "overloaded";
        case ObservationKind::replaced:
            return "replaced";
        case ObservationKind::unreported:
            return "unreported";
    }
    return "?";
}

}  // namespace whitewater::raft
