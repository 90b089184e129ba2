// Operations drawn as bars along the events of a history.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kv/linearizability/history/history.hpp"
#include "kv/linearizability/history/verdict.hpp"

namespace whitewater::linearizability {

// One operation, from its call to its return.
struct Bar {
    enum class Part : std::uint8_t { bystander, core, culprit };

    std::string lane;   // the client
    std::string label;  // what it did and what came back: get x = "3"
    Position from = 0;
    Position to = never_returned;
    Part part = Part::bystander;
};

// An event that affected everybody, such as a partition.
struct Mark {
    std::string label;
    Position at = 0;
};

struct Timeline {
    std::string title;
    std::string sentence;  // what is wrong, if anything
    std::vector<Bar> bars;
    std::vector<Mark> marks;
};

// Returns text such as `get x = "3"`, `put x "5"`, or `cas x "5" "6" failed`.
std::string label_of(const Operation& operation);

// Returns one bar for each operation and marks those that belong to the violation.
Timeline timeline_of(const History& history, const Verdict& verdict);

// Draws the bars of the violation or, if there is none, all bars. Each takes one line, and only the
// last 25 are drawn. Columns show the order of calls and returns, not how long anything took.
std::string to_text(const Timeline& timeline);

}  // namespace whitewater::linearizability
