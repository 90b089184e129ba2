// Turns scenarios into tests of GoogleTest.
//
//     WHITEWATER_RAFT(whitewater_raft());           // your adapter; without it, the project's Raft
//     WHITEWATER_ADAPTER("build/adapter");          // or one in a file, which may have threads
//     WHITEWATER_OPTION("storage", "async");        // like --raft-option
//     WHITEWATER_KNOWN("commits_own_term_only");    // like --known
//     WHITEWATER_SCENARIO("split_brain.scenario");  // a file next to this one
//     WHITEWATER_SCENARIO(R"(
//         nodes  3
//         await  leader as old  within 5s
//         crash  old
//         await  leader         within 5s
//     )");
//
// Each scenario becomes four tests, named Scenarios.split_brain_seeds_1_to_25 and so on. So the
// shards of GoogleTest also share the seeds. If WHITEWATER_SEEDS asks for more than 100, each test
// takes its part of every hundred. The test Project.kept_failures runs those of whitewater.toml.
// If two scenarios would get the same name, the later one gets a number, as in split_brain_2.
#pragma once

#include <whitewater/detail/googletest.hpp>
#include <whitewater/detail/scenario_tests.hpp>

namespace whitewater::testing {

class RegisteredTest : public ::testing::Test {
  public:
    explicit RegisteredTest(ScenarioTest test) : test_(std::move(test)) {}
    void TestBody() override { test::detail::report(test_.body()); }

  private:
    ScenarioTest test_;
};

inline bool register_scenario(const char* source, const char* file, int line) {
    for (const ScenarioTest& test : tests_of(source, {file, line}))
        ::testing::RegisterTest(test.suite.c_str(), test.name.c_str(), nullptr, nullptr, file, line,
                                [test]() -> ::testing::Test* { return new RegisteredTest(test); });
    return true;
}

}  // namespace whitewater::testing

#define WHITEWATER_JOINED(a, b) a##b
#define WHITEWATER_NAMED(line) WHITEWATER_JOINED(whitewater_test_of_line_, line)

#define WHITEWATER_SCENARIO(source)                                 \
    [[maybe_unused]] static const bool WHITEWATER_NAMED(__LINE__) = \
        ::whitewater::testing::register_scenario(source, __FILE__, __LINE__)

#define WHITEWATER_KNOWN(word)                                      \
    [[maybe_unused]] static const bool WHITEWATER_NAMED(__LINE__) = \
        (::whitewater::testing::use_known(word), true)

// It must come after WHITEWATER_RAFT or WHITEWATER_ADAPTER, in the same file.
#define WHITEWATER_OPTION(name, value)                              \
    [[maybe_unused]] static const bool WHITEWATER_NAMED(__LINE__) = \
        (::whitewater::testing::use_option(name, value), true)

#define WHITEWATER_RAFT(adapter)                                    \
    [[maybe_unused]] static const bool WHITEWATER_NAMED(__LINE__) = \
        (::whitewater::testing::use_raft(*(adapter)), true)

#define WHITEWATER_ADAPTER(file)                                    \
    [[maybe_unused]] static const bool WHITEWATER_NAMED(__LINE__) = \
        (::whitewater::testing::use_adapter(file), true)
