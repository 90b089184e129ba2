// Explains why a message was lost.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace.hpp"

namespace whitewater::tools {

// Tracks active faults and crashed nodes. Call follow() for each event in order.
class LossReasons {
  public:
    // `text` is the text of the event.
    void follow(const sim::Record& record, std::string_view text);

    // Returns why a message was lost: all active network faults if it was cut off or dropped by a
    // rule, or the crash of its receiver. Each reason names its event. Other events have no
    // reasons.
    std::vector<std::string> reasons(const sim::Record& record) const;

  private:
    struct Fault {
        sim::Seq since = 0;
        std::string text;
    };
    std::map<std::uint64_t, Fault> active_;  // network faults, by ordinal
    std::map<NodeId, sim::Seq> down_since_;
};

}  // namespace whitewater::tools
