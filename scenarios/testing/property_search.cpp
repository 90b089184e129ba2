// Keeps track of the cases of one test, and finds its result.
#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <set>
#include <string>
#include <whitewater/detail/property_search.hpp>

#include "scenarios/testing/assertion.hpp"
#include "scenarios/testing/case_source.hpp"
#include "scenarios/testing/counterexample.hpp"
#include "scenarios/testing/crash_foresight.hpp"
#include "scenarios/testing/failed_case.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/test_project.hpp"
#include "scenarios/testing/understudy.hpp"
#include "scenarios/verdict/substance.hpp"
#include "scenarios/verdict/tally.hpp"
#include "sim/base/text.hpp"

namespace whitewater::test::detail {

namespace {

// Decides whether the cases of a test have shown enough, if none has failed.

// Returns true if a known failure or a lacking feature has ended each run.
bool have_all_ended(const scenarios::Tally& runs) {
    return runs.ended + runs.inapplicable > 0 && runs.passed == 0 && runs.failed == 0;
}

// Returns a failure or a skip if the runs prove too little. `command` repeats them.
Objection lack_of_evidence(const scenarios::Tally& runs, Author author, const SharedByCases& shared,
                           const std::string& command) {
    // A program has other tests beside one that a known bug blocks. But if it blocks random
    // scenarios, too, nothing is left.
    const bool is_search = author == Author::swarm || author == Author::generator;
    if (have_all_ended(runs) && !is_search)
        return shared.skip("a known failure ended every run, or none was applicable");
    const auto* vacuous = runs.exempt(scenarios::ExemptionKind::vacuous_run);
    if (vacuous != nullptr && vacuous->runs == runs.runs)
        return shared.failure("vacuous: no case has tested what it was meant to: " +
                              printable(vacuous->example.reason));
    std::vector<scenarios::Finding> lacks =
        judge_vacuity(runs, testing::run_options().known).findings;
    if (const auto few = judge_share_of_passes(runs)) lacks.push_back(*few);
    if (!lacks.empty())
        return shared.failure(fmt::format("vacuous: {}: {}\n", lacks[0].id, lacks[0].sentence));
    for (const auto& [words, goal] : shared.goals)
        if (!goal.is_reached)
            return {Objection::Kind::failure,
                    fmt::format("{} in none of {} cases{}\n  reproduce it with\n    {}", words,
                                runs.runs, goal.remedy, command),
                    goal.caller.file, goal.caller.line};
    return {};
}

// Returns the lines about known failures, so a plain pass has none. With WHITEWATER_VERBOSE=1, or
// if no run has passed, it adds the Raft, the other exemptions, the checks that ran, and advice.
std::string remarks_on(scenarios::Tally runs) {
    const auto seed_of = [](scenarios::RunId run) { return fmt::format("seed {}", run.seed); };
    const std::string of_all_runs =
        exemption_lines(judge_vacuity(runs, testing::run_options().known).exemptions);
    const std::string raft = scenarios::name_for_people(testing::run_options().raft.name);
    const char* const verbose = std::getenv("WHITEWATER_VERBOSE");
    if ((verbose != nullptr && std::string_view(verbose) == "1") || have_all_ended(runs))
        return fmt::format("  tested: {}\n", printable(raft)) + exemption_counts(runs, seed_of) +
               of_all_runs + coverage_and_advice(runs, seed_of);
    std::erase_if(runs.exemptions, [](const auto& keyed) {
        using enum scenarios::ExemptionKind;
        const scenarios::Exemption& exemption = keyed.second.example;
        return !exemption.is(known) && !exemption.is(known_cause) && !exemption.is(known_bug);
    });
    return exemption_counts(runs, seed_of) + of_all_runs;
}

// The searches that the current test of GoogleTest has made.
struct SearchesOfTest {
    GoogleTestCalls::Test test;
    int count = 0;
    std::set<std::string> failed{};  // their places

    // Counts a further one.
    static SearchesOfTest& next() {
        static SearchesOfTest searches;
        const auto current_test = googletest().current_test;
        const auto now = current_test == nullptr ? GoogleTestCalls::Test{} : current_test();
        if (now.name != searches.test.name || now.start != searches.test.start) searches = {now};
        ++searches.count;
        return searches;
    }

    // Returns "SUITE.TEST" for the first search, and "SUITE.TEST.2" for the second.
    std::string file_name() const {
        std::string name = test.name.empty() ? "simulate" : test.name;
        std::ranges::replace(name, '/', '_');  // as in the name of a parameterized test
        return count == 1 ? name : fmt::format("{}.{}", name, count);
    }
};

class SearchOfCases final : public PropertySearch {
  public:
    SearchOfCases(RunningTest test, Cases cases)
        : test_(std::move(test)), cases_(std::move(cases)) {
        shared_.is_searching = test_.wanted_case.empty();
        if (understudy_.fatal_run()) foresight_.emplace(understudy_.fatal_run()->hung_at);
        result_ = result_before_first_case();
    }

    std::string id() const override { return id_; }
    bool wants_cases() const override { return !result_; }

    Objection run_case(std::uint64_t seed) override {
        if (result_ || is_for_our_shrinker()) return {};
        CaseEnd ended = cases_->run(seed, shared_);
        const Objection objection = ended.objection;
        const bool is_discarded = objection.kind == Objection::Kind::discard;
        for (auto& [words, goal] : shared_.goals)
            goal.is_reached |= std::exchange(goal.is_reached_in_this_case, false) && !is_discarded;
        std::optional<FailedCase> failed;
        if (objection.kind != Objection::Kind::mistake && !ended.recording.steps.empty())
            failed = judge(std::move(ended), cases_->author(), runs_);
        if (failure_) progress_.count_run();
        // While RapidCheck shrinks, a case that fails in another way counts as passed.
        if (failed && (!failure_ || failed->kind == failure_->kind)) {
            const bool is_first = !std::exchange(failure_, std::move(failed));
            if (is_first) announce_failure();
            return {Objection::Kind::failure};
        }
        const bool ends_test =
            objection.kind == Objection::Kind::mistake || objection.kind == Objection::Kind::skip;
        if (ends_test && !failure_) result_ = objection;
        if (is_discarded && objection.macro != Objection::Macro::other) skip_ = objection;
        return is_discarded ? objection : Objection{};
    }

    Objection conclude(const SearchEnd& end) override {
        Objection result = result_.value_or(Objection{});
        if (!result_) result = failure_ ? report_failure(end) : result_without_failure(end);
        if (result.kind == Objection::Kind::skip)
            result.message.insert(0, testing::place_text(result.file, result.line) + ": ");
        else if (result.kind != Objection::Kind::none)
            searches_.failed.insert(place_);
        if (result.kind == Objection::Kind::none || have_all_ended(runs_))
            std::cout << remarks_on(runs_) << shared_.remarks << std::flush;
        return result;
    }

  private:
    // Returns nullopt if nothing keeps the cases from running.
    std::optional<Objection> result_before_first_case() {
        if (!raft_.mistake().empty()) return shared_.mistake(raft_.mistake());
        const std::string& mistakes = testing::TestProject::current().mistakes();
        if (!mistakes.empty()) return shared_.mistake(mistakes);
        if (std::optional<Objection> result = result_without_cases()) return result;
        if (Objection obstacle = cases_->prepare(shared_); obstacle.kind != Objection::Kind::none)
            return obstacle;
        if (foresight_) return report_crash(*understudy_.fatal_run());
        return std::nullopt;
    }

    // RapidCheck's shrinking runs the whole body for each try, and ours ends as short without it.
    bool is_for_our_shrinker() const {
        return failure_ && cases_->author() == Author::body &&
               is_built_in_check(failure_->result.findings.front());
    }

    // Shrinking may take minutes, and the user or CI may stop it, so this saves the failure first.
    // The line names no server, which may yet change.
    void announce_failure() {
        fmt::print(stderr, "{} fails with seed {} ({})\n", shared_.name, failure_->result.seed,
                   failure_->result.findings.front().id);
        if (!test_.shrinks || !test_.wanted_case.empty()) return;
        RunningTest unshrunk = test_;
        unshrunk.shrinks = false;
        shared_.steps_so_far = print(failure_->recording);
        save_and_describe(*failure_, {unshrunk, *cases_, shared_}, {});
        fmt::print(stderr, "  shrinking it\n");
    }

    Objection report_crash(const FatalRun& run) {
        const Result<scenarios::Scenario> scenario = scenarios::parse(run.steps, shared_.name);
        if (scenario && foresight_->can_run_safely(*scenario))
            failure_ =
                judge({.recording = *scenario, .last_call = test_.caller}, cases_->author(), runs_);
        if (failure_) {
            announce_failure();
            return report_failure({});
        }
        if (runs_.ended > 0) return shared_.skip("a known failure has ended the process");
        return shared_.failure(fmt::format(
            "The process has {}, but in no event that these steps repeat. Suspect the test's "
            "own code, a constructor, a destructor, or a state machine that needs an older "
            "thread.\n\n{}\n  reproduce it with\n    {}\n",
            run.hung_at ? "hung" : "died", run.steps,
            testing::command_of_test(test_.rapidcheck_params)));
    }

    // Returns the result if the user wants another case or a saved one, and otherwise nullopt.
    std::optional<Objection> result_without_cases() {
        // A property of RapidCheck around simulate() would get the same report a hundred times.
        if (test_.is_inside_property && searches_.failed.contains(place_)) return Objection{};
        if (const auto folder = testing::folder_to_replay()) {
            const std::string name = folder->filename();
            if (name == "failure_of_" + shared_.name || !std::filesystem::is_directory(*folder))
                return replay(scenarios::FailureFolder(*folder));
            // Another search of the same test replays the folder, so this one passes.
            const std::string first = "failure_of_" + SearchesOfTest{searches_.test, 1}.file_name();
            if (name == first || name.starts_with(first + ".")) return Objection{};
            if (!name.starts_with("failure_of_"))
                return shared_.mistake("WHITEWATER_REPLAY: this test's folder is called " + first);
        }
        if (test_.wanted_case.empty() || test_.wanted_case == id_) return std::nullopt;
        if (test_.wanted_case.starts_with(searches_.test.name + "#")) return Objection{};
        return shared_.skip("no case has run, because the one to reproduce is another test's");
    }

    Objection replay(const scenarios::FailureFolder& folder) {
        const auto mistake = [this](const std::string& message) {
            return shared_.mistake("WHITEWATER_REPLAY: " + message);
        };
        const std::string file = folder.file(scenarios::failure_files::shrunk);
        const std::optional<std::string> text = testing::content_of(file);
        if (!text) return mistake("there is no file " + file);
        const std::string verdict = folder.text_of(scenarios::failure_files::verdict);
        if (cases_->author() == Author::body && verdict.contains(scenarios::failed_property))
            return mistake("only the body can judge this run; use the command of its report");
        Result<scenarios::Scenario> saved = scenarios::parse(*text, file);
        const auto mistakes = saved ? testing::fit_to_test(*saved) : saved.errors();
        if (!mistakes.empty()) return mistake(to_text(mistakes.front()));
        const auto failed = judge(cases_->run_whole(*saved, shared_), Author::swarm, runs_);
        if (!failed) return result_of_one_case();
        Objection failure = failed->objection;
        failure.message = testing::finding_text(failed->recording, failed->result);
        return failure;
    }

    Objection report_failure(const SearchEnd& end) {
        shared_.steps_so_far = print(failure_->recording);
        Objection report = failure_->objection;
        report.message = save_and_describe(*failure_, {test_, *cases_, shared_}, end);
        return report;
    }

    // RapidCheck may have seen a failure that passed us by, such as an exception of a generator.
    Objection result_without_failure(const SearchEnd& end) const {
        if (skip_ && runs_.runs == 0)
            return {Objection::Kind::skip, skip_->message, skip_->file, skip_->line};
        if (!end.problem.empty()) return shared_.failure(end.problem);
        if (runs_.runs == 0)
            return shared_.failure(test_.wanted_case.empty()
                                       ? "no case has run, because RC_PARAMS asks for none"
                                       : "the case to reproduce is now discarded");
        if (!test_.wanted_case.empty()) return result_of_one_case();
        return lack_of_evidence(runs_, cases_->author(), shared_,
                                testing::command_of_test(test_.rapidcheck_params));
    }

    // One case can't be expected to use each feature, or to reach each state.
    Objection result_of_one_case() const {
        if (runs_.runs > 0 && !have_all_ended(runs_)) return {};
        return shared_.failure("the case to reproduce now ends too early to show anything");
    }

    RunningTest test_;
    Cases cases_;
    SearchesOfTest& searches_ = SearchesOfTest::next();
    std::string id_ = fmt::format("{}#{}", searches_.test.name, searches_.count);
    std::string place_ = fmt::format("{}:{}", test_.caller.file, test_.caller.line);
    ProjectRaft raft_;
    SharedByCases shared_{test_.current_exception, test_.caller,
                          test_.name.empty() ? searches_.file_name() : test_.name};
    // A property around simulate() draws other values after a restart, so its count means nothing.
    Understudy understudy_{
        shared_.steps_so_far,
        {test_.is_inside_property ? searches_.test.name + place_ : id_, test_.rapidcheck_params}};
    std::optional<CrashForesight> foresight_;  // only after a crash
    scenarios::Tally runs_;
    std::optional<Objection> result_;  // once it is set, no further case runs
    std::optional<FailedCase> failure_;
    std::optional<Objection> skip_;  // the latest GTEST_SKIP
    testing::ShrinkProgress progress_;
};

}  // namespace

std::unique_ptr<PropertySearch> begin_search(RunningTest test, Cases cases) {
    testing::has_project(test.caller.file);
    return std::make_unique<SearchOfCases>(std::move(test), std::move(cases));
}

// EXPECT_EQ in a property must fail the test even if the caller ignores our result. That result
// then covers nothing, so EXPECT_TRUE adds no second failure.
bool holds(const Objection& result) {
    if (result.kind == Objection::Kind::none) return true;
    const GoogleTestCalls& calls = googletest();
    const bool is_skip = result.kind == Objection::Kind::skip;
    if (calls.record_reason != nullptr && !is_skip) calls.record_reason(result.message);
    if (calls.report != nullptr && (is_skip || result.macro != Objection::Macro::other)) {
        calls.report(result);
        return true;
    }
    std::cout << result.message << (result.message.ends_with('\n') ? "" : "\n") << std::flush;
    return false;
}

}  // namespace whitewater::test::detail
