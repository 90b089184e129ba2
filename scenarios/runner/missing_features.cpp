// Finding the first use of each feature that is still missing.
#include "scenarios/runner/missing_features.hpp"

#include <fmt/format.h>

#include <set>
#include <string>

#include "raft/consensus.hpp"  // for tools/dev/unite
#include "raft/safety/names.hpp"
#include "scenarios/bugs/planted.hpp"
#include "scenarios/runner/verdict.hpp"

namespace whitewater::scenarios {

namespace {

class Finder {
  public:
    explicit Finder(const Scenario& scenario) : scenario_(scenario) {}

    std::vector<Diagnostic> find() {
        look_at_names();
        for (const Step& step : scenario_.steps)
            std::visit([this, &step](const auto& action) { look_at(action, step.at); },
                       step.action);
        return std::move(found_);
    }

  private:
    void report(const std::string& feature, const Spot& at) {
        if (told_.insert(feature).second)
            found_.push_back(
                diagnostic_at(scenario_, at, fmt::format("{} are not supported yet", feature)));
    }

    void look_at_names() {
        const Setup& setup = scenario_.setup;
        if (setup.mutation.has_value() && !bugs::is_known(*setup.mutation))
            found_.push_back(
                diagnostic_at(scenario_, setup.mutation_at,
                              fmt::format("there is no mutation called '{}'; known: {}",
                                          *setup.mutation, known_mutations())));
        if (!setup.must.has_value()) return;
        look_at_check(*setup.must, setup.must->property);
        for (const std::string& alternative : setup.must->alternatives)
            if (alternative != scenarios::name_of(Verdict::liveness))
                look_at_check(*setup.must, alternative);
    }

    void look_at_check(const MustViolate& must, const std::string& name) {
        if (raft::check_named(name).has_value()) return;
        found_.push_back(diagnostic_at(
            scenario_, must.at,
            fmt::format("nothing called '{}' is checked; known: {}", name, known_checks())));
    }

    static std::string known_mutations() {
        std::string names;
        for (const std::string_view name : bugs::names())
            names += fmt::format("{}{}", names.empty() ? "" : " ", name);
        return names;
    }

    static std::string known_checks() {
        std::string names;
        for (const std::string_view name : raft::check_names())
            names += fmt::format("{}{}", names.empty() ? "" : " ", name);
        return names;
    }

    void look_at(const Await& step, const Spot& at) { look_at(step.condition, at); }
    void look_at(const Expect& step, const Spot& at) { look_at(step.condition, at); }
    void look_at(const Watch& step, const Spot& at) { look_at(step.condition, at); }
    void look_at(const Condition& condition, const Spot& at) {
        const auto* fired = std::get_if<Fired>(&condition.test);
        if (fired != nullptr && is_rate(fired->fault))
            report("'fired' conditions for message loss, latency, duplication, and reordering", at);
    }
    static bool is_rate(FaultKind kind) {
        return kind == FaultKind::loss || kind == FaultKind::latency ||
               kind == FaultKind::duplication || kind == FaultKind::reorder;
    }
    template <class Other>
    void look_at(const Other&, const Spot&) {}

    const Scenario& scenario_;
    std::vector<Diagnostic> found_;
    std::set<std::string> told_;
};

}  // namespace

std::vector<Diagnostic> missing_features(const Scenario& scenario) {
    return Finder(scenario).find();
}

}  // namespace whitewater::scenarios
