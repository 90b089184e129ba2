// The cases of a test, as the engine sees them. Each is a scenario with a seed, and perhaps an
// objection of the test's own code.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <whitewater/detail/property_search.hpp>

#include "scenarios/run/run.hpp"

namespace whitewater::test::detail {

// Something that has to happen in some case, such as the state that a `sometimes` asks for.
struct Goal {
    Caller caller;
    std::string remedy{};  // begins with "; "
    bool is_reached_in_this_case = false;
    bool is_reached = false;  // in a case that wasn't discarded
};

// The state that all cases of a test share.
struct SharedByCases {
    Objection (*current_exception)();
    Caller caller;                        // of the search
    std::string name{};                   // for files
    std::string steps_so_far{};           // of the running case, as a scenario file
    std::map<std::string, Goal> goals{};  // by the words before "in none of 100 cases"
    bool is_searching = false;            // false if the user has asked for one case
    std::string remarks{};                // lines to print if the test passes

    // These return an objection at the place of the search.
    Objection failure(const std::string& message) const {
        return {Objection::Kind::failure, message, caller.file, caller.line};
    }
    Objection mistake(const std::string& message) const {
        return {Objection::Kind::mistake, message, caller.file, caller.line};
    }
    Objection skip(const std::string& message) const {
        return {Objection::Kind::skip, message, caller.file, caller.line};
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

// Tells a service's failure by its calls, which mean more to its author than Raft's events.
class CallReport {
  public:
    virtual ~CallReport() = default;

    // Returns a line for each call of the latest run, in the order of the log, with its answer.
    virtual std::string list_of_calls() const = 0;
    // Adds Options::describe's words as a comment beside each call.
    virtual void add_descriptions(scenarios::Scenario& scenario) const = 0;
    // Returns a scenario in which one client sends the same calls to one server. They keep their
    // order and the intervals of their stamps in the latest run, which was that of `scenario`.
    virtual scenarios::Scenario as_plain_calls(const scenarios::Scenario& scenario) const = 0;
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
    // Returns null if the test has no state machine.
    virtual const CallReport* call_report() const { return nullptr; }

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
