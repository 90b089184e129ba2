// The cases of a test, as the engine sees them. Each is a scenario with a seed, and perhaps an
// objection of the test's own code.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <whitewater/detail/property_search.hpp>

#include "scenarios/run/run.hpp"

namespace whitewater::test::detail {

// The state that a `sometimes` asks for.
struct Goal {
    Caller caller;
    bool is_reached_in_this_case = false;
    bool is_reached = false;  // in a case that wasn't discarded
};

// The state that all cases of a test share.
struct SharedByCases {
    Objection (*current_exception)();
    Caller caller;                        // of the search
    std::string name{};                   // for files
    std::string steps_so_far{};           // of the running case, as a scenario file
    std::map<std::string, Goal> goals{};  // by description

    Objection about_test(Objection::Kind kind, std::string message) const {
        return {kind, std::move(message), caller.file, caller.line};
    }
};

struct CaseEnd {
    scenarios::Scenario recording{};  // it has no steps if the case didn't run
    // nullopt: the live run doesn't stand for the recording, which has to run again.
    std::optional<scenarios::RunResult> result{};
    Objection objection{};           // the first one
    scenarios::Finding assertion{};  // if that is a failure
    Caller last_call{};              // that has acted
};

// The writer of a test's scenarios.
enum class Author : std::uint8_t { body, generator, swarm, user };

class CaseSource {
  public:
    explicit CaseSource(Author author, testing::Property property = {})
        : author_(author), property_(std::move(property)) {}
    virtual ~CaseSource() = default;

    // Returns what ends the test before its first case. The Raft under test is open by then.
    virtual Objection prepare(const SharedByCases& shared) = 0;
    virtual CaseEnd run(std::uint64_t seed, SharedByCases& shared) = 0;

    // Runs a scenario whose setup is complete, and applies the property.
    CaseEnd run_whole(scenarios::Scenario scenario, SharedByCases& shared) const;
    // Returns the result with the failure of the property, if it has one.
    scenarios::RunResult judged(scenarios::RunResult result, const SharedByCases& shared) const;
    Author author() const { return author_; }

  private:
    Objection objection_to(const scenarios::RunResult& result, const SharedByCases& shared) const;

    Author author_;
    testing::Property property_;
};

// Calls `code`, and hands the failures that it reports to GoogleTest to `sink` instead.
void with_assertions_to(const ObjectionSink& sink, const std::function<void()>& code);

}  // namespace whitewater::test::detail
