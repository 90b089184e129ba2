// Gives steps the labels by which their random draws are keyed.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "scenarios/language/step.hpp"

namespace whitewater::scenarios {

class Labeler {
  public:
    // Sets `text`, `cause`, and `ordinal` of a scenario's next step, and those of its clauses.
    void label(Step& step);

  private:
    std::map<std::string, std::uint32_t> steps_with_;    // by cause
    std::map<std::string, std::uint32_t> clauses_with_;  // by text
};

}  // namespace whitewater::scenarios
