// Finds checks and loads that had nothing to work with, so that a run can't pass because of them.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "scenarios/language/step.hpp"

namespace whitewater::scenarios {

// A step that makes the run vacuous.
struct EmptyStep {
    std::string problem;  // "'never leader among n3' checked nothing"
    std::string reason;
    Spot at;
    std::string variant{};  // of the finding's ID
    std::string step{};     // its text
    bool is_idle = false;   // it gets only a warning, unless the run has --fail-idle
};

// Some steps succeed if they have no input: "never leader among n3" while n3 is down. This class
// remembers which steps needed input and whether they ever got some. A step that is executed
// several times needs it only once.
class StepInputs {
  public:
    // `steps` must outlive this object.
    explicit StepInputs(const std::vector<Step>& steps) : steps_(steps) {}

    // Says what input one of the steps has lacked. It had some if `missing` is empty.
    void note(const Step& step, const std::string& missing) {
        const auto index = static_cast<std::size_t>(&step - steps_.data());
        if (missing.empty() || !missing_.contains(index)) missing_[index] = missing;
    }
    // Returns by their index what the steps lacked; empty for those that had input.
    const std::map<std::size_t, std::string>& missing() const { return missing_; }

  private:
    const std::vector<Step>& steps_;
    std::map<std::size_t, std::string> missing_;
};

}  // namespace whitewater::scenarios
