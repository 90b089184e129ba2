// The steps of an explanation while it is being built.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "scenarios/explain/claims/claim.hpp"

namespace whitewater::kv {

// Returns the event that the step is about.
sim::Seq seq_of(const Step& step);

// Returns the steps without the claims that an earlier claim about the same event has made. All
// steps about the event of a violation become one.
std::vector<Step> without_repetition(std::vector<Step> steps);

class Steps {
  public:
    bool is_empty() const { return steps_.empty(); }
    const std::vector<Step>& all() const { return steps_; }

    // Adds a step. If there is a step that starts with the same kind of claim about the same event,
    // adds to it what it doesn't say yet. REQUIRES: `claims` is not empty.
    void add(Step::Importance importance, std::vector<Claim> claims);

    // Keeps steps from being merged if one of these events, in increasing order, is between them.
    void separate_at(std::vector<sim::Seq> events) { borders_ = std::move(events); }

    // Returns the steps in the order of time. Steps that belong together are merged: crashes at one
    // instant, restarts at one instant, or an event and what it meant for an operation.
    std::vector<Step> in_order() const;
    // Returns at most `max` of the steps of in_order(). Drops the least important ones first, and
    // of those the latest first.
    std::vector<Step> most_important(std::size_t max) const;

  private:
    std::vector<Step> steps_;
    std::vector<sim::Seq> borders_;
};

}  // namespace whitewater::kv
