// Runs a whole scenario as a case, and asks the test's property about it.
#include "scenarios/testing/case_source.hpp"

#include <whitewater/detail/ended_run.hpp>

#include "scenarios/verdict/findings.hpp"
#include "scenarios/verdict/tally.hpp"
#include "scenarios/testing/assertion.hpp"
#include "scenarios/testing/counterexample.hpp"
#include "scenarios/testing/raft_under_test.hpp"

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
    if (objection.kind != Objection::Kind::failure) return result;
    result.verdict = scenarios::Verdict::expectation;
    result.findings = {finding_at_end(objection, result)};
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

}  // namespace whitewater::test::detail
