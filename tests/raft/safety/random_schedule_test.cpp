// Runs our own Raft on random schedules, on which the checkers must find nothing.
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "tests/raft/safety/random_schedule.hpp"

namespace whitewater::raft {
namespace {

// Returns the names of all checks that a run of Raft alone can exercise.
std::set<std::string_view> checks_of_raft() {
    std::set<std::string_view> names(check_names().begin(), check_names().end());
    names.erase(name_of(Check::exactly_once));
    names.erase(name_of(Check::linearizability));
    return names;
}

TEST(RandomSchedule, BreaksNoCheckAndGivesEachSomethingToCompare) {
    std::set<std::string_view> idle = checks_of_raft();
    for (const Check check : beyond_schedules) idle.erase(name_of(check));
    int converged = 0;
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        RandomSchedule schedule({.servers = seed % 2 == 0 ? 3U : 5U,
                                 .seed = seed,
                                 .pre_vote = seed % 3 == 0 ? Switch::on : Switch::off});
        schedule.run(4'000);
        converged += schedule.settle() ? 1 : 0;
        const Violation* found = schedule.safety.findings().verdict();
        ASSERT_EQ(found, nullptr) << "seed " << seed << ": " << found->property << " at "
                                  << found->event << ": " << found->sentence;
        for (std::size_t i = 0; i < check_count; ++i) {
            const auto check = static_cast<Check>(i);
            if (schedule.safety.comparisons(check) > 0) idle.erase(name_of(check));
        }
    }
    EXPECT_EQ(idle, std::set<std::string_view>{});
    EXPECT_EQ(converged, 60);
}

}  // namespace
}  // namespace whitewater::raft
