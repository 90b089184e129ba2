// Stores the statuses that an adapter reports during a call, until the checkers get them.
#include "raft/guest/bookkeeping/call.hpp"

namespace whitewater::raft::guest {

namespace {

template <class Item>
const Item* copy_of(const Item* given, std::size_t count, std::vector<Item>& room) {
    if (given == nullptr) return nullptr;
    room.reserve(1);  // keeps data() non-null, because null means an unknown list
    room.assign(given, given + count);
    return room.data();
}

}  // namespace

void RecordedCall::report(const ww_status& status, std::size_t first_members) {
    if (status_count == statuses.size()) statuses.emplace_back();
    Status& kept = statuses[status_count];
    const std::size_t count = status.members == nullptr ? first_members : status.member_count;
    const bool leads = status.role == WW_LEADER;
    const bool stands = status.role == WW_CANDIDATE;
    kept.fields = status;
    kept.fields.members = copy_of(status.members, count, kept.members);
    kept.fields.match_index = leads ? copy_of(status.match_index, count, kept.matches) : nullptr;
    kept.fields.votes_received =
        stands ? copy_of(status.votes_received, count, kept.votes) : nullptr;
    actions.emplace_back(Reporting{status_count++});
}

const ww_status& RecordedCall::status_from(std::size_t action) const {
    if (status_count == 1) return statuses.front().fields;
    while (!std::holds_alternative<Reporting>(actions[action])) ++action;
    return statuses[std::get<Reporting>(actions[action]).status].fields;
}

void RecordedCall::clear() {
    actions.clear();
    bytes.clear();
    changes.clear();
    applied.clear();
    said.clear();
    status_count = 0;
    demand = {0, 0};
}

}  // namespace whitewater::raft::guest
