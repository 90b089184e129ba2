// How long a lease lasts, and how rounds of messages extend it.
#include "raft/core/lease.hpp"

namespace whitewater::raft {

// The leader's clock may be slower than that of a follower.
Lease::Lease(const Settings& settings) {
    const Duration drift = settings.election_min * settings.drift_bound.ppm / Ratio::one;
    if (settings.reads == ReadMode::lease) length_ = settings.election_min - drift;
}

void Lease::sent(std::uint64_t round, LocalTime now) {
    if (is_wanted()) unconfirmed_.push_back({round, now});
}

void Lease::confirmed(std::uint64_t round) {
    for (; !unconfirmed_.empty() && unconfirmed_.front().number <= round; unconfirmed_.pop_front())
        end_ = unconfirmed_.front().sent + length_;
}

void Lease::interrupt() {
    confirmed(number_limit);
    end_.reset();
}

}  // namespace whitewater::raft
