// Keeps track of the cases of one test, and finds its result.
#include <fmt/format.h>

#include <algorithm>
#include <iostream>
#include <whitewater/detail/property_search.hpp>

#include "scenarios/failure/words.hpp"
#include "scenarios/testing/assertion.hpp"
#include "scenarios/testing/counterexample.hpp"
#include "scenarios/testing/failed_case.hpp"
#include "scenarios/testing/last_words.hpp"
#include "scenarios/testing/project_raft.hpp"
#include "scenarios/testing/live/start.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/test_project.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::test::detail {

namespace {

// Returns "SUITE.TEST" for the first call of simulate(), and "SUITE.TEST.2" for the second.
std::string file_name_of(const RunningTest& test) {
    std::string name = test.name;
    std::replace(name.begin(), name.end(), '/', '_');  // as in the name of a parameterized test
    return test.ordinal == 1 ? name : fmt::format("{}.{}", name, test.ordinal);
}

std::string message_for_crash(const RunningTest& test, const std::string& file) {
    const scenarios::RaftSource& source = testing::raft_under_test().source;
    std::string raft = source.is_empty() ? "" : " " + raft_words(source);
    if (source.is_empty() && !testing::name_of_raft().empty()) raft = " --raft YOUR_ADAPTER";
    return fmt::format(
        "\n"
        "The process has died in {}.\n"
        "  run its steps so far, and explain the crash, with\n"
        "    whitewater run {}{}\n"
        "  rerun the test with\n"
        "    {}\n",
        test.name, scenarios::shell_word(file), raft,
        testing::command_of_cases(test.rapidcheck_params));
}

}  // namespace

class PropertySearch::State {
  public:
    State(const Options& options, RunningTest test)
        : test_(std::move(test)),
          name_(file_name_of(test_)),
          shared_{test_.current_exception, {test_.file.c_str(), test_.line}},
          last_words_(crash_file(), shared_.steps_so_far, message_for_crash(test_, crash_file())) {
        std::cout << testing::take_known_failures();  // those of other tests
        end_ = prepare(options);
    }

    Objection run_case(std::uint64_t seed, const std::function<void(Cluster&)>& body) {
        if (end_.kind != Objection::Kind::none) return {};
        CaseEnd ended = run_live(seed, body);
        const Objection objection = ended.objection;
        std::optional<FailedCase> failed;
        if (objection.kind != Objection::Kind::mistake) failed = judge(std::move(ended));
        if (failure_) progress_.count_run();
        if (failed && (!failure_ || failed->kind() == failure_->kind())) {
            if (!failure_)
                testing::detail::announce_failure(name_, seed, failed->result.findings.front().id);
            failure_ = std::move(failed);
            return {Objection::Kind::failure};
        }
        const bool ends_test =
            objection.kind == Objection::Kind::mistake || objection.kind == Objection::Kind::skip;
        if (ends_test && !failure_) end_ = objection;
        return objection.kind == Objection::Kind::discard ? objection : Objection{};
    }

    void object(Objection objection) {
        if (running_ != nullptr) running_->object(std::move(objection));
    }

    Objection conclude(SmallestCase smallest) {
        Objection result = failure_ ? report_failure(std::move(smallest)) : end_;
        if (result.kind == Objection::Kind::skip) result.message = reason_to_skip(result);
        if (result.kind == Objection::Kind::none) result = lack_of_evidence();
        if (result.kind == Objection::Kind::none || testing::have_all_ended())
            std::cout << testing::take_known_failures() << std::flush;
        testing::recent_runs() = {};
        return result;
    }

  private:
    std::string crash_file() const { return testing::folder_of_test(name_) + ".scenario"; }

    Objection about_test(Objection::Kind kind, std::string message) const {
        return {kind, std::move(message), test_.file, test_.line};
    }

    Objection prepare(const Options& options) {
        std::string mistakes = raft_.mistake();
        if (mistakes.empty()) mistakes = testing::TestProject::current().mistakes();
        if (!mistakes.empty()) return about_test(Objection::Kind::mistake, mistakes);
        Result<scenarios::Scenario> start = start_of(options);
        if (!start) return about_test(Objection::Kind::mistake, to_text(start.errors().front()));
        start_ = std::move(start.value());
        start_.source.file = name_;
        const std::string obstacle = testing::obstacle(start_);
        return obstacle.empty() ? Objection{} : about_test(Objection::Kind::skip, obstacle);
    }

    // The case is destroyed before this returns, because only one cluster may exist at a time.
    CaseEnd run_live(std::uint64_t seed, const std::function<void(Cluster&)>& body) {
        start_.setup.seed = seed;
        Case live(start_, shared_);
        running_ = &live;
        CaseEnd ended = live.run(body);
        running_ = nullptr;
        return ended;
    }

    Objection report_failure(SmallestCase smallest) {
        shared_.steps_so_far = print(failure_->recording);
        if (smallest.rapidcheck_params.empty())
            smallest.rapidcheck_params = test_.rapidcheck_params;
        Objection report = failure_->objection;
        report.message = save_and_describe(*failure_, name_, smallest);
        return report;
    }

    static std::string reason_to_skip(const Objection& skip) {
        return fmt::format("{}: {}", testing::place_text(skip.file, skip.line), skip.message);
    }

    // Says why cases without a failure still prove nothing.
    Objection lack_of_evidence() const {
        const scenarios::Tally& runs = testing::recent_runs();
        if (runs.runs == 0)
            return about_test(Objection::Kind::skip,
                              "no case has run, because RC_PARAMS asks for none of this test");
        if (testing::have_all_ended())
            return about_test(Objection::Kind::skip,
                              "a known failure ended every run, or none was applicable");
        const auto vacuous = runs.exemptions.find(scenarios::vacuous_run);
        if (vacuous != runs.exemptions.end() && vacuous->second.runs == runs.runs)
            return about_test(Objection::Kind::failure,
                              "vacuous: no case has tested what it was meant to: " +
                                  printable(vacuous->second.example.reason));
        if (const std::string lack = testing::vacuity(); !lack.empty())
            return about_test(Objection::Kind::failure, lack);
        // One case, which RC_PARAMS reproduces, can't be expected to reach each state.
        if (test_.rapidcheck_params.find("reproduce=") != std::string::npos) return {};
        for (const auto& [description, goal] : shared_.goals)
            if (!goal.is_reached)
                return {Objection::Kind::failure,
                        fmt::format("sometimes \"{}\" was true in none of {} cases\n  reproduce it "
                                    "with\n    {}",
                                    printable(description), runs.runs,
                                    testing::command_of_cases(test_.rapidcheck_params)),
                        goal.caller.file, goal.caller.line};
        return {};
    }

    RunningTest test_;
    std::string name_;  // for files
    ProjectRaft raft_;
    SharedByCases shared_;
    LastWords last_words_;
    scenarios::Scenario start_;
    Case* running_ = nullptr;
    Objection end_;  // a mistake or a skip, after which no further case runs
    std::optional<FailedCase> failure_;
    testing::detail::ShrinkProgress progress_;
};

PropertySearch::PropertySearch(const Options& options, RunningTest test) {
    testing::has_project(test.file);  // also looks for whitewater.toml above that file
    if (testing::selector_of_test() == nullptr) testing::selector_of_test() = test.selector;
    state_ = std::make_unique<State>(options, std::move(test));
}

PropertySearch::~PropertySearch() = default;

Objection PropertySearch::run_case(std::uint64_t seed, const std::function<void(Cluster&)>& body) {
    return state_->run_case(seed, body);
}

void PropertySearch::object(Objection objection) {
    state_->object(std::move(objection));
}

Objection PropertySearch::conclude(const SmallestCase& smallest) {
    return state_->conclude(smallest);
}

}  // namespace whitewater::test::detail
