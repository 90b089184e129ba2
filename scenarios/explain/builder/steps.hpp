// Collects the steps of an explanation, arranges them, and puts them into words.
#pragma once

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/explain/statements/statement.hpp"

namespace whitewater::explain {

// One step of an explanation: everything it says about one event, that of its first statement. Each
// statement cites its own event first.
struct Step {
    // If there are too many steps, the least important ones are dropped first.
    enum class Importance : std::uint8_t { context, detail, essential };

    sim::Seq seq() const { return statements.front().seq; }
    Statement::Topic topic() const { return statements.front().topic; }

    std::vector<Statement> statements;
    Importance importance = Importance::detail;
};

// Returns the step's sentences, after the steps of the scenario that it names. Equal statements
// about several servers share a sentence.
std::string words_of(const Step& step);

// Returns the steps without the statements that an earlier one has made. All steps about the event
// of a violation become one.
std::vector<Step> without_repetition(std::vector<Step> steps);

class Steps {
  public:
    bool is_empty() const { return steps_.empty(); }
    const std::vector<Step>& all() const { return steps_; }

    // Adds a step. If there is a step that starts with the same topic about the same event,
    // adds to it what it doesn't say yet. REQUIRES: `statements` is not empty.
    void add(Step::Importance importance, std::vector<Statement> statements);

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

}  // namespace whitewater::explain
