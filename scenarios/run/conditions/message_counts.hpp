// Counts the messages sent since a time that a condition names.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"

namespace whitewater::scenarios {

// Saves the message counts at each TIME in a condition `messages ... since TIME`.
class MessageCounts : public sim::Actor {
  public:
    // `cluster` must outlive this object.
    MessageCounts(const Scenario& scenario, kv::Cluster& cluster);
    ~MessageCounts() override;
    MessageCounts(const MessageCounts&) = delete;

    // Saves the counts now if a condition counts messages since the time called `name`.
    void remember(const std::string& name);

    // Returns the number of messages that `test` counts. REQUIRES: the scenario contains `test`.
    std::uint64_t sent(const MessageCount& test, NodeSet from, NodeSet to) const;

    void act(std::uint64_t microseconds) override;

  private:
    // A table for all possible addresses would take megabytes, so it has only those that exist.
    struct Counts {
        std::array<std::uint8_t, max_addresses> places{};  // 0: it didn't exist, and counts nothing
        std::size_t place_count = 1;
        std::vector<std::uint64_t> values;  // by answer, kind, sender, receiver

        std::size_t slot(std::uint8_t kind, NodeId from, NodeId to, ReplyAnswer answer) const;
    };

    void watch(const Condition& condition);
    Counts counts() const;

    kv::Cluster& cluster_;
    bool is_live_ = false;
    ReplyAnswer last_answer_ = ReplyAnswer::any;  // the highest that a condition selects
    std::map<std::int64_t, Counts> at_;           // by time in microseconds; empty until then
    std::map<std::string, Counts> at_named_;      // by the name of the time
};

}  // namespace whitewater::scenarios
