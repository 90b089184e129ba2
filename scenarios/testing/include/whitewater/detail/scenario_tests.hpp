// The functions behind the macros of scenarios/testing/googletest.hpp. This is no public interface.
#pragma once

#include <functional>
#include <string>
#include <vector>
#include <whitewater/detail/property_search.hpp>

#include "raft/guest/whitewater.h"

namespace whitewater::testing {

// From now on, the tests run this Raft. Throws std::runtime_error if its adapter is wrong. `raft`
// must stay valid.
void use_raft(const ww_raft& raft);
// Does the same for an adapter in a file. That is a shared object if its name ends in ".so", and
// otherwise a program, such as one with threads.
void use_adapter(const std::string& file);
// Sets an option of that Raft's adapter in all scenarios. Throws std::runtime_error if the name or
// the value is unknown.
void use_option(const std::string& name, const std::string& value);
void use_known(const std::string& id);

struct ScenarioTest {
    std::string suite;
    std::string name;
    std::function<test::detail::Objection()> body;
};

// Returns the tests of a scenario, and with the first call also that of the kept failures. `source`
// is its text, if that has several lines. Otherwise it names a file in the working directory, or
// next to the caller's.
//
// CMake may have listed the tests at build time, and one that no longer exists would pass. So their
// names depend on neither a file nor the environment.
std::vector<ScenarioTest> tests_of(const std::string& source, test::Caller caller);

}  // namespace whitewater::testing
