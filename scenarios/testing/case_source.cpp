// Runs a whole scenario as a case, and asks the test's property about it.
#include "scenarios/testing/case_source.hpp"

#include <whitewater/detail/ended_run.hpp>

#include "scenarios/run/setup/overrides.hpp"
#include "scenarios/testing/assertion.hpp"
#include "scenarios/testing/counterexample.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/test_project.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "scenarios/verdict/tally.hpp"

namespace whitewater::test::detail {

namespace {

testing::EndedRun as_ended_run(const scenarios::RunResult& result) {
    const scenarios::RunFigures& all = result.figures;
    std::optional<testing::SimulatedTime> recovery;
    if (all.recovery) recovery = {all.recovery->us};
    return {result.seed,
            {{all.ended.us},
             all.steps,
             all.records,
             all.elections,
             all.committed,
             all.operations,
             all.answered,
             recovery,
             all.faults}};
}

scenarios::Finding finding_at_end(const Objection& failure, const scenarios::RunResult& result) {
    const std::string sentence = testing::in_one_line(failure);
    scenarios::Finding finding = scenarios::make_finding(
        scenarios::Verdict::expectation, scenarios::failed_property, sentence, {sentence});
    finding.at = result.figures.ended;
    return finding;
}

}  // namespace

GoogleTestCalls& googletest() {
    static GoogleTestCalls calls;
    return calls;
}

void with_assertions_to(const ObjectionSink& sink, const std::function<void()>& code) {
    if (googletest().intercept == nullptr) return code();
    googletest().intercept(code, sink);
}

CaseEnd CaseSource::run_whole(scenarios::Scenario scenario, SharedByCases& shared) const {
    shared.steps_so_far = print(scenario);
    scenarios::RunResult result = run_here(scenario, testing::run_options());
    excuse_expected(scenario, result);
    CaseEnd end{.objection = objection_to(result, shared), .last_call = shared.caller};
    if (end.objection.kind == Objection::Kind::failure)
        end.assertion = finding_at_end(end.objection, result);
    end.recording = std::move(scenario);
    end.result = std::move(result);
    return end;
}

scenarios::RunResult CaseSource::judged(scenarios::RunResult result,
                                        const SharedByCases& shared) const {
    const Objection objection = objection_to(result, shared);
    if (objection.kind == Objection::Kind::failure)
        result.fail_only_by(finding_at_end(objection, result));
    return result;
}

Objection CaseSource::objection_to(const scenarios::RunResult& result,
                                   const SharedByCases& shared) const {
    Objection first;
    if (!property_ || !testing::has_reached_its_end(result)) return first;
    const ObjectionSink keep_first = [&first](Objection objection) {
        if (first.kind == Objection::Kind::none) first = std::move(objection);
    };
    with_assertions_to(keep_first, [&] {
        try {
            std::string problem = property_(as_ended_run(result));
            if (!problem.empty()) keep_first({Objection::Kind::failure, std::move(problem)});
        } catch (...) {
            keep_first(shared.current_exception());
        }
    });
    testing::find_place_in_message(first);
    return first;
}

// The cases of holds_for_*: the scenarios of the swarm, or those of a test's own generator.

namespace {

class DrawnCases final : public CaseSource {
  public:
    using Draw = std::function<Result<scenarios::Scenario>(std::uint64_t, const std::string& name)>;

    DrawnCases(Author author, Draw draw, const testing::Property& property)
        : CaseSource(author, property), draw_(std::move(draw)) {}

    Objection prepare(const SharedByCases& shared) override {
        const std::string kept = testing::TestProject::current().retry_kept();
        return kept.empty() ? Objection{} : shared.failure(kept);
    }

    CaseEnd run(std::uint64_t seed, SharedByCases& shared) override {
        Result<scenarios::Scenario> drawn = draw_(seed, shared.name);
        const std::vector<Diagnostic> mistakes =
            drawn ? testing::fit_to_test(*drawn) : drawn.errors();
        if (!mistakes.empty()) return {.objection = shared.mistake(to_text(mistakes[0]))};
        if (!testing::run_options().raft.obstacle(*drawn).empty())
            return {.objection = {Objection::Kind::discard, "not applicable to this Raft"}};
        drawn->setup.seed = seed;
        drawn->source.file = shared.name;
        drawn->source.is_random = true;
        return run_whole(std::move(*drawn), shared);
    }

  private:
    Draw draw_;
};

}  // namespace

Cases random_cases(const testing::Property& property) {
    const auto draw = [](std::uint64_t seed, const std::string& /*name*/) {
        return Result<scenarios::Scenario>(scenarios::random_scenario(seed, testing::swarm()));
    };
    return std::make_shared<DrawnCases>(Author::swarm, draw, property);
}

Cases generated_cases(const std::function<std::string()>& draw, const testing::Property& property) {
    const auto parse = [&draw](std::uint64_t /*seed*/, const std::string& name) {
        Result<scenarios::Scenario> parsed = scenarios::parse(draw(), name);
        if (!parsed) return parsed;
        const std::vector<Diagnostic> mistakes =
            override_setup(*parsed, testing::TestProject::current().settings());
        return mistakes.empty() ? parsed : mistakes;
    };
    return std::make_shared<DrawnCases>(Author::generator, parse, property);
}

}  // namespace whitewater::test::detail
