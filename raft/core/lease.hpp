// A leader's lease (§6.4.1): the time during which no other server can become leader.
#pragma once

#include <optional>

#include "raft/interface/types.hpp"
#include "sim/base/fifo.hpp"

namespace whitewater::raft {

// A follower that hears from its leader votes for nobody during the shortest election timeout. The
// leader doesn't know when its message arrived, only that this was after it left. So it counts from
// the *sending* of the last round that a majority has answered:
//
//     leader     sends --------- gets the answer ------------| lease ends
//     follower         hears ---------------------------------------| may vote again
class Lease {
  public:
    Lease() = default;  // never begins
    explicit Lease(const Settings& settings);

    bool is_wanted() const { return length_ > Duration{}; }
    std::optional<LocalTime> end() const { return end_; }

    void sent(std::uint64_t round, LocalTime now);
    void confirmed(std::uint64_t round);
    // Ends the lease. Only rounds that are sent from now on can start another one.
    void interrupt();

  private:
    struct Round {
        std::uint64_t number = 0;
        LocalTime sent;
    };
    Duration length_;
    Fifo<Round> unconfirmed_;
    std::optional<LocalTime> end_;
};

}  // namespace whitewater::raft
