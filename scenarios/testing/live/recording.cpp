// Parses one call at a time, and keeps the steps both as values and as text.
#include "scenarios/testing/live/recording.hpp"

#include <algorithm>

#include "scenarios/language/hints/hints.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/testing/assertion.hpp"

namespace whitewater::test::detail {

namespace {

bool defines_name(const scenarios::Action& action) {
    if (const auto* await = std::get_if<scenarios::Await>(&action)) return await->name.has_value();
    if (const auto* call = std::get_if<scenarios::ClientOperation>(&action))
        return !call->name.empty();
    return std::holds_alternative<scenarios::Let>(action);
}

}  // namespace

Recording::Recording(const scenarios::Scenario& start, std::string& text)
    : scenario_(start),
      text_(text = print(start) + "\n"),
      added_size_(text.size()),
      lines_(static_cast<int>(std::count(text.begin(), text.end(), '\n'))) {
    foresee("wait 0s");  // a scenario needs a step
}

// Parsing the whole recording for each call would take quadratic time. That is done only for a
// mistake, because the hints need the setup, too.
Result<std::vector<scenarios::Step>> Recording::parse(const std::string& lines) const {
    const std::string before = definitions_ + "wait 0s\n";  // then `lines` can't change the setup
    Result<scenarios::Scenario> parsed = scenarios::parse(
        before + lines, "", [this](scenarios::Setup& setup) { setup = scenario_.setup; });
    if (!parsed) {
        const std::string whole = text_.substr(0, added_size_) + "wait 0s\n" + lines;
        const Result<scenarios::Scenario> hinted = scenarios::parse_with_hints(whole, "");
        return hinted ? parsed.errors() : hinted.errors();
    }
    std::vector<scenarios::Step>& steps = parsed.value().steps;
    steps.erase(steps.begin(), steps.begin() + std::count(before.begin(), before.end(), '\n'));
    return std::move(steps);
}

void Recording::add(scenarios::Step step, Caller caller) {
    step.layout = {.above = {}, .beside = "# " + testing::place_text(caller.file, caller.line)};
    // The runner tells two equal faults apart by their lines.
    step.at.line = ++lines_;
    if (auto* chaos = std::get_if<scenarios::Chaos>(&step.action))
        for (scenarios::ChaosClause& clause : chaos->clauses) {
            clause.at.line = ++lines_;
            clause.layout = {};
        }
    if (defines_name(step.action)) definitions_ += step.text + "\n";
    text_.resize(added_size_);
    text_ += print(scenarios::Scenario{{}, {step}, {}});
    added_size_ = text_.size();
    scenario_.steps.push_back(std::move(step));
}

void Recording::foresee(const std::string& line) {
    text_.resize(added_size_);
    text_ += line + "\n";
}

void Recording::demand(std::size_t step, const scenarios::Outcome& outcome) {
    std::get<scenarios::ClientOperation>(scenario_.steps.at(step).action).outcomes = {outcome};
}

void Recording::cut_after(std::size_t step) {
    scenario_.steps.resize(step + 1);
}

}  // namespace whitewater::test::detail
