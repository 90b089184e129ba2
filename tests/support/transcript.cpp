// Compares a transcript with its golden file, or rewrites the file.
#include "tests/support/transcript.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <iterator>

#include "sim/base/text.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::testing {

namespace {

// Removes and returns the first line of `text`.
std::string_view take_line(std::string_view& text) {
    const std::size_t end = text.find('\n');
    const std::string_view line = text.substr(0, end);
    text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
    return line;
}

void report_first_difference(const std::string& path, std::string_view golden,
                             std::string_view actual) {
    for (int number = 1; !golden.empty() || !actual.empty(); ++number) {
        const std::string_view expected_line = take_line(golden);
        const std::string_view actual_line = take_line(actual);
        if (expected_line == actual_line) continue;
        ADD_FAILURE()
            << path << ":" << number << ": the transcript changed\n  expected: " << expected_line
            << "\n  actual:   " << actual_line
            << "\nIf this is right, run the test with WHITEWATER_REWRITE=1 and read the diff.";
        return;
    }
}

}  // namespace

void expect_transcript(const std::string& path, std::string_view actual) {
    const std::string file = testing::project_file(path);
    const char* rewrite = std::getenv("WHITEWATER_REWRITE");
    if (rewrite != nullptr && std::string_view(rewrite) == "1") {
        std::ofstream(file, std::ios::binary) << actual;
        return;
    }
    std::ifstream in(file, std::ios::binary);
    ASSERT_TRUE(in) << file << " is missing; run the test with WHITEWATER_REWRITE=1 to write it";
    const std::string golden((std::istreambuf_iterator<char>(in)), {});
    if (golden != actual) report_first_difference(path, golden, actual);
}

}  // namespace whitewater::testing
