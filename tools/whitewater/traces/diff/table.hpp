// The tables of a comparison: one event field by field, and the number of differences per node.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/trace.hpp"
#include "tools/whitewater/traces/diff/diff.hpp"
#include "tools/whitewater/traces/show/event_formatter.hpp"

namespace whitewater::tools {

// An event of one run. `seq` is 0 if the run does not have it.
struct Side {
    const sim::Trace& trace;
    const EventFormatter& formatter;
    sim::Seq seq = 0;
};

// Returns a line for each field, with its value in each run. Lines that differ begin with a star.
std::vector<std::string> field_table(const Side& a, const Side& b);

// Counts differences by node and kind.
class Tally {
  public:
    void count(const Difference& difference, NodeId place) {
        ++counts_[place][static_cast<std::size_t>(difference.kind)];
        ++all_;
    }
    std::uint64_t all() const { return all_; }
    // Returns a heading and a line for each node.
    std::vector<std::string> rows() const;

  private:
    std::map<NodeId, std::array<std::uint64_t, 4>> counts_;
    std::uint64_t all_ = 0;
};

}  // namespace whitewater::tools
