// Bookkeeping of the writes in progress.
#include "raft/core/durability.hpp"

#include <algorithm>

#include "sim/base/check.hpp"

namespace whitewater::raft {

Token Durability::begin() {
    last_ = next();
    return last_;
}

Token Durability::begin(Index first, Index last) {
    begin();
    pending_.push_back({last_, first, last});
    return last_;
}

void Durability::truncate_from(Index first) {
    log_ = std::min(log_, previous(first));
    for (Write& write : pending_) write.last = std::min(write.last, previous(first));
}

void Durability::complete(Token token) {
    CHECK(durable_ <= token && token <= last_, "write {} completed, but only writes {} to {} can",
          token.value, durable_.value, last_.value);
    durable_ = token;
    for (; !pending_.empty() && pending_.front().token <= token; pending_.pop_front()) {
        const Write& done = pending_.front();
        if (done.last >= done.first) log_ = std::max(log_, done.last);
    }
}

Token Durability::holding(Index match) const {
    for (std::size_t i = pending_.size(); i-- > 0;) {
        if (pending_[i].first <= match) return pending_[i].token;
    }
    return {};
}

}  // namespace whitewater::raft
