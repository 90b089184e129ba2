// Runs scenarios and commands for the tests, and handles their files.
#pragma once

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "sim/base/bytes.hpp"
#include "tests/scenarios/run/play.hpp"
#include "tests/support/project_file.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/early_exit.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

inline sim::Trace trace_of_run(const std::string& scenario, std::uint64_t seed = 1) {
    sim::Trace trace = scenarios::TracedRun(scenario, seed).trace;
    trace.version = WHITEWATER_VERSION;
    return trace;
}

// Returns the path of tests/raft/guest/hostile, which the build puts beside this program.
inline std::string hostile_adapter() {
    return std::filesystem::canonical("/proc/self/exe").replace_filename("libhostile_adapter.so");
}

// Returns the name of a temporary file that no other test uses.
inline std::string temporary_file(const std::string& ending) {
    const auto* const test = ::testing::UnitTest::GetInstance()->current_test_info();
    return ::testing::TempDir() + "whitewater." + test->test_suite_name() + "." + test->name() +
           "." + ending;
}

inline void write_bytes(const std::string& name, ByteView bytes) {
    std::ofstream file(name, std::ios::binary | std::ios::trunc);
    const std::string_view text = as_text(bytes);
    file.write(text.data(), static_cast<std::streamsize>(text.size()));
    EXPECT_TRUE(file.good()) << name;
}

// Writes the text to a temporary file, and returns the file's name.
inline std::string file_of(const std::string& ending, const std::string& text) {
    const std::string file = temporary_file(ending);
    write_bytes(file, as_bytes(text));
    return file;
}

// The output and exit code of a command, as the program returns it.
struct CommandResult {
    int code = 0;
    std::string out;
    std::string err;
};
inline CommandResult result_of(int (*command)(const Words&), const Words& words) {
    ::testing::internal::CaptureStdout();
    ::testing::internal::CaptureStderr();
    CommandResult result;
    result.code = final_exit_code(call_command(command, words));
    result.out = ::testing::internal::GetCapturedStdout();
    result.err = ::testing::internal::GetCapturedStderr();
    return result;
}

// Three servers and a client. One message that replicates its second put is lost.
inline const char* const lossy_run = R"(nodes      3
clients    1
seed       3

await      leader as first            within 2s
let        mate = follower of first
c1         put x one                  -> ok
drop       append_entries #1 from first to mate
c1         put x two                  -> ok
c1         put x three                -> ok
c1         get x                      -> three
await      converged                  within 2s
)";

// Returns the same scenario without the loss.
inline std::string calm_run() {
    std::string text = lossy_run;
    const std::size_t begin = text.find("drop ");
    text.erase(begin, text.find('\n', begin) + 1 - begin);
    return text;
}

}  // namespace whitewater::tools
