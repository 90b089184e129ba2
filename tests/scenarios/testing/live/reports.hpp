// Runs simulate() inside a test, and returns what it has reported.
#pragma once

#include <cstdlib>
#include <string>
#include <whitewater/test.hpp>

namespace whitewater::test {

// Returns the messages of all failures and skips, each after "LINE: ".
inline std::string reports_of(const Options& options, const std::function<void(Cluster&)>& body) {
    ::setenv("WHITEWATER_COUNTEREXAMPLES", ::testing::TempDir().c_str(), 1);
    ::testing::TestPartResultArray parts;
    {
        const ::testing::ScopedFakeTestPartResultReporter reporter(&parts);
        simulate(options, body);
    }
    ::unsetenv("WHITEWATER_COUNTEREXAMPLES");
    std::string text;
    for (int i = 0; i < parts.size(); ++i) {
        const ::testing::TestPartResult& part = parts.GetTestPartResult(i);
        text += std::to_string(part.line_number()) + ": " + part.message();
    }
    return text;
}

}  // namespace whitewater::test
