// Which of many runs `whitewater run` writes to its files.
#include <filesystem>

#include "scenarios/host/files.hpp"
#include "sim/trace/files/file.hpp"
#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools::run_files_test {
namespace {

// A scenario that fails with some seeds, because another node becomes leader.
const char* const wrong_guess = R"(nodes      3
seed       1

await      leader as first            within 2s
expect     n1 is leader
)";

std::string on_disk(const char* text, const std::string& ending = "scenario") {
    const std::string file = temporary_file(ending);
    write_bytes(file, as_bytes(std::string_view(text)));
    return file;
}

std::uint64_t seed_of(const std::string& file) {
    const Result<Bytes> bytes = host::read_file(file);
    EXPECT_TRUE(bool(bytes)) << file;
    if (!bytes) return 0;
    const Result<sim::Trace> trace = sim::read_trace(bytes.value(), file);
    EXPECT_TRUE(bool(trace)) << file;
    return trace ? trace.value().seed : 0;
}

bool mentions(const CommandResult& result, const std::string& part) {
    return (result.out + result.err).contains(part);
}

// Returns the number after `words`.
std::uint64_t number_after(const std::string& text, const std::string& words) {
    const std::size_t at = text.find(words);
    EXPECT_NE(at, std::string::npos) << text;
    return at == std::string::npos ? 0 : std::stoull(text.substr(at + words.size()));
}

TEST(RunFiles, ShowTheFirstFailureOfManySeeds) {
    const std::string scenario = on_disk(wrong_guess);
    std::uint64_t passes = 1;  // start with a seed that passes
    while (result_of(run_command, {scenario, "--seed", std::to_string(passes)}).code != 0) ++passes;
    const std::string range = std::to_string(passes) + ".." + std::to_string(passes + 30);
    for (const char* ending : {"trace", "jsonl"}) {
        const std::string file = temporary_file(ending);
        const CommandResult result =
            result_of(run_command, {scenario, "--seeds", range, "--trace", file, "--explain"});
        EXPECT_EQ(result.code, 5);
        const std::uint64_t failed = number_after(result.out, "FAILED  " + scenario + "  seed ");
        EXPECT_NE(failed, passes);
        EXPECT_EQ(seed_of(file), failed);
        EXPECT_TRUE(mentions(result, "(seed " + std::to_string(failed) + " of " + scenario +
                                         ", the first run that failed"));
    }
}

TEST(RunFiles, ShowTheFirstRunWithTheExpectedBug) {
    const std::string text =
        testing::read_project_file("scenarios/library/bugs/fig8_commit_old_term.scenario");
    const std::string scenario = on_disk(text.c_str());
    const std::string trace = temporary_file("trace");
    const std::string page = temporary_file("html");
    const CommandResult result =
        result_of(run_command, {scenario, "--trace", trace, "--html", page});
    EXPECT_EQ(result.code, 0) << result.err;
    const std::uint64_t first = number_after(result.out, "first with seed ");
    EXPECT_GT(first, 1U);
    EXPECT_EQ(seed_of(trace), first);
    EXPECT_TRUE(mentions(result, "(seed " + std::to_string(first) + " of " + scenario +
                                     ", the first run that shows"));
    const std::string command = "--seed " + std::to_string(first) + "\"";
    const Result<Bytes> written = host::read_file(page);
    ASSERT_TRUE(bool(written));
    EXPECT_TRUE(as_text(written.value()).contains(command));
}

TEST(RunFiles, ShowAnUnexpectedFailureRatherThanAnExpectedBug) {
    const std::string text = testing::read_project_file("scenarios/library/bugs/no_dedup.scenario");
    const std::string mutant = on_disk(text.c_str(), "mutant.scenario");
    const std::string scenario = on_disk(wrong_guess);
    const std::string trace = temporary_file("trace");
    const CommandResult result =
        result_of(run_command, {mutant, scenario, scenario, "--seeds", "1..30", "--trace", trace});
    EXPECT_EQ(result.code, 5) << result.err;
    EXPECT_EQ(seed_of(trace), number_after(result.out, "FAILED  " + scenario + "  seed "));
    const std::size_t once = result.err.find("the first run that failed");
    EXPECT_LT(result.err.find("the first run that shows the bug"), once);
    EXPECT_EQ(result.err.find("the first run that failed", once + 1), std::string::npos)
        << result.err;
}

TEST(RunFiles, AreNamedIfTheyAreNotWritten) {
    const std::string scenario = on_disk("nodes 1\nawait leader within 5s\n");
    const std::string trace = temporary_file("trace");
    const std::string page = temporary_file("html");
    std::filesystem::remove(trace);
    const Words many = {scenario, "--seeds", "1..3", "--trace", trace, "--html", page};
    EXPECT_TRUE(mentions(result_of(run_command, many), "did not write " + trace + " and " + page));
    EXPECT_FALSE(std::filesystem::exists(trace));
    // A single run is always written, whether it fails or not.
    const CommandResult one = result_of(run_command, {scenario, "--seed", "3", "--trace", trace});
    EXPECT_TRUE(mentions(one, "wrote " + trace + " (")) << one.err;
    EXPECT_EQ(seed_of(trace), 3U);
}

}  // namespace
}  // namespace whitewater::tools::run_files_test
