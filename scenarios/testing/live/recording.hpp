// The scenario that a test writes by its calls.
#pragma once

#include <cstddef>
#include <string>
#include <vector>
#include <whitewater/test.hpp>

#include "scenarios/language/scenario.hpp"

namespace whitewater::test::detail {

class Recording {
  public:
    // `start` has no steps. `text` always gets a scenario file with the steps so far, which a
    // signal handler may read. It must outlive this object.
    Recording(const scenarios::Scenario& start, std::string& text);

    // Parses the lines as if they came next, but doesn't add them.
    Result<std::vector<scenarios::Step>> parse(const std::string& lines) const;
    // Adds the step, with a comment that names the caller.
    void add(scenarios::Step step, Caller caller);
    // Lets the text end with this line, until the next step is added.
    void foresee(const std::string& line);
    // Makes the operation of an earlier step demand an outcome.
    void demand(std::size_t step, const scenarios::Outcome& outcome);
    void cut_after(std::size_t step);

    const scenarios::Scenario& scenario() const { return scenario_; }

  private:
    scenarios::Scenario scenario_;
    std::string definitions_;  // the steps that define names, which later ones may use
    std::string& text_;
    std::size_t added_size_;  // of the text without a foreseen line
    int lines_;               // likewise
};

}  // namespace whitewater::test::detail
