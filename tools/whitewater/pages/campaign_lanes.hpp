// The picture of a failure's events on a campaign's page, with a lane for each server and client.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/report/result/short_explanation.hpp"

namespace whitewater::tools {

// Time runs downward. Each event gets an SVG element of its own, which stretches to the height of
// the sentence beside it. So the lanes stay unbroken however a phone wraps the sentences.
class EventLanes {
  public:
    explicit EventLanes(const std::vector<scenarios::ShortExplanation::Event>& events);

    std::size_t count() const { return lanes_.size(); }
    // Returns the SVG with the names above the lanes.
    std::string names() const;
    // Returns the SVG of one row: a mark on the event's lane, and an arrow if it is a message.
    // REQUIRES: the constructor got this event.
    std::string row(const sim::Record& event) const;

  private:
    std::string position_of(NodeId lane) const;
    std::string shape_on(NodeId lane, std::string_view shape) const;

    std::set<NodeId> lanes_;
};

}  // namespace whitewater::tools
