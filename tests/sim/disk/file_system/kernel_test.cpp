// The crash model agrees with what was measured on real ext4 and XFS.
#include <gtest/gtest.h>

#include "tests/sim/disk/file_system/file_steps.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::sim::kernel_test {
namespace {

struct Case {
    std::string name;
    FileSteps steps{""};
    FileStates real;
    std::string least;
    bool writes_back = false;  // so the kernel saves more than it must
};

std::vector<Case> read_cases() {
    std::vector<Case> cases;
    for (const std::string& line : split_at(
             testing::read_project_file("tests/sim/disk/file_system/kernel_cases.txt"), "\n")) {
        const std::string value = line.substr(line.find(' ') + 1);
        if (line.starts_with("case: ")) cases.emplace_back().name = value;
        if (line.starts_with("steps: ")) cases.back().steps.take(value);
        if (line.contains("; writeback ")) cases.back().writes_back = true;
        if (line.starts_with("least: ")) cases.back().least = value;
        if (line.starts_with("ext4: ") || line.starts_with("xfs: "))
            for (const std::string& state : split_at(value, " | ")) cases.back().real.insert(state);
    }
    EXPECT_GE(cases.size(), 42U);
    return cases;
}

bool can_leave(const FileSteps& steps, const std::string& state) {
    for (std::uint64_t seed = 1; seed <= 500; ++seed)
        for (const std::uint64_t sector : {512U, 4096U})
            if (describe_files(steps.after({Key(seed), CrashStyle::any, sector})) == state)
                return true;
    return false;
}

TEST(RealFileSystems, LeaveOnlyStatesThatTheModelProduces) {
    for (const Case& experiment : read_cases()) {
        for (const std::string& state : experiment.real)
            EXPECT_TRUE(can_leave(experiment.steps, state)) << experiment.name << ": " << state;
    }
}

TEST(RealFileSystems, LoseAsMuchAsTheModelUnlessTheTableSaysOtherwise) {
    for (const Case& experiment : read_cases()) {
        if (experiment.writes_back) continue;
        const std::string least = experiment.steps.least();
        EXPECT_EQ(experiment.real.contains(least) ? "" : least, experiment.least)
            << experiment.name;
    }
}

}  // namespace
}  // namespace whitewater::sim::kernel_test
