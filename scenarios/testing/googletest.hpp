// Turns scenarios into tests of GoogleTest.
//
//     WHITEWATER_RAFT(whitewater_raft());           // your adapter; without it, Whitewater's Raft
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
// Each scenario becomes several tests, named Scenarios.split_brain_seeds_1_to_25 and so on. So the
// shards of GoogleTest also share the seeds. With a whitewater.toml, there is also a test
// Project.kept_failures.
#pragma once

#include <gtest/gtest.h>

#include <iostream>

#include "scenarios/testing/scenario_test.hpp"
#include "scenarios/testing/test_name.hpp"

namespace whitewater::testing {

class ScenarioTest : public ::testing::Test {
  public:
    explicit ScenarioTest(ScenarioPart part) : part_(std::move(part)) {}

    void TestBody() override {
        ASSERT_EQ(part_.mistake, "");
        if (const std::string reason = obstacle(part_.scenario); !reason.empty())
            GTEST_SKIP() << "not applicable to this Raft: " << reason;
        std::string failure =
            first_real_failure(part_.scenario, part_.first, part_.last, part_.name);
        if (have_all_ended())
            GTEST_SKIP() << "a known failure ended every run, or none was applicable";
        if (failure.empty()) failure = vacuity();
        if (!failure.empty()) ADD_FAILURE() << failure;
    }
    void SetUp() override { std::cout << take_known_failures(); }  // those of other tests
    void TearDown() override { std::cout << take_known_failures(); }

  private:
    ScenarioPart part_;
};

class KeptFailuresTest : public ::testing::Test {
  public:
    void TestBody() override {
        if (const std::string failures = kept_failures(); !failures.empty())
            ADD_FAILURE() << failures;
    }
};

inline bool register_scenario(const char* source, const char* file, int line) {
    [[maybe_unused]] static const bool has_kept_failures =
        has_project(file) && ::testing::RegisterTest("Project", "kept_failures", nullptr, nullptr,
                                                     file, line, []() -> ::testing::Test* {
                                                         return new KeptFailuresTest;
                                                     }) != nullptr;
    for (const ScenarioPart& part : parts_of(source, file, line))
        ::testing::RegisterTest("Scenarios", part.name.c_str(), nullptr, nullptr, file, line,
                                [part]() -> ::testing::Test* { return new ScenarioTest(part); });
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
        ::whitewater::testing::run_options().known.insert(word).second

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
