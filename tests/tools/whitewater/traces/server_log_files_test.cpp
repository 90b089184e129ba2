// whitewater check with server logs: the format, its mistakes, the output, and the exit code.
#include <gtest/gtest.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools::server_log_files_test {
namespace {

constexpr const char* first =
    "{\"node\":1,\"event\":\"append\",\"term\":1,\"index\":1,\"entry_term\":1,\"data\":\"x\"}\n";
constexpr const char* second =
    "{\"node\":2,\"event\":\"append\",\"term\":1,\"index\":1,\"entry_term\":1,\"data\":\"x\"}\n";
constexpr const char* wrong =
    "{\"node\":3,\"event\":\"append\",\"term\":1,\"index\":1,\"entry_term\":1,\"data\":\"y\"}\n";

// Returns the contents of the first block of the manual's page that starts with this text.
std::string block_of_manual(const std::string& opening) {
    const std::string text = testing::read_project_file("tools/docs/histories.md");
    const std::size_t start = text.find("\n```" + opening);
    EXPECT_NE(start, std::string::npos) << opening;
    const std::size_t first_line = text.find('\n', start + 1) + 1;
    return text.substr(first_line, text.find("```", first_line) - first_line);
}

TEST(ServerLogFiles, TheExampleOfTheManualHasTheOutputShownThere) {
    const std::string file = file_of("example.log", block_of_manual("json\n{\"node\""));
    CommandResult result = result_of(check_command, {file});
    EXPECT_EQ(result.code, 1);
    for (std::size_t at = result.out.find(file); at != std::string::npos;
         at = result.out.find(file))
        result.out.replace(at, file.size(), "example.log");
    const std::string command = "$ whitewater check example.log\n";
    const std::string shown = block_of_manual("console\n" + command).substr(command.size());
    const std::size_t cut = shown.rfind("…");  // the last line is shortened
    EXPECT_EQ(result.out.substr(0, cut), shown.substr(0, cut));
    EXPECT_EQ(result.out.find('\n', cut), result.out.size() - 1);
}

TEST(ServerLogFiles, AreCheckedTogether) {
    const std::string one = file_of("1", first);
    const std::string two = file_of("2", second);
    const CommandResult good = result_of(check_command, {one, two});
    EXPECT_EQ(good.code, 0) << good.err;
    EXPECT_EQ(good.out.find("passed  " + one + ", " + two + ": 2 servers, 2 events\n"), 0U);
    const std::string coverage =
        "\n  checked: 1 of 38; not checked: election_safety (roles are unknown), ";
    EXPECT_TRUE(good.out.contains(coverage)) << good.out;
    EXPECT_EQ(result_of(check_command, {one, two, file_of("3", wrong)}).code, 1);
}

// Returns the exit code for a folder with a good log, and one that has this text.
int code_of_folder_with(const std::string& text) {
    const std::filesystem::path folder = temporary_file("folder");
    std::filesystem::create_directories(folder);
    write_bytes(folder / "n1.log", as_bytes(std::string(first)));
    write_bytes(folder / "n3.log", as_bytes(text));
    return result_of(check_command, {folder}).code;
}

TEST(ServerLogFiles, AreNotSkippedBecauseOfTheirFirstBytes) {
    std::string other_logger = "d\xE9marrage\n";
    while (other_logger.size() < 100'000) other_logger += "still starting\n";
    EXPECT_EQ(code_of_folder_with(other_logger + wrong), 1);
    EXPECT_EQ(code_of_folder_with(std::string(100'000, '\0') + "cut\n" + wrong), 1);
    std::string utf16;
    for (const char c : std::string(wrong)) utf16 += {c, '\0'};
    EXPECT_EQ(code_of_folder_with(utf16), 2);
}

TEST(ServerLogFiles, HaveAResultInJson) {
    const std::string one = file_of("1", first);
    const CommandResult result = result_of(check_command, {one, file_of("3", wrong), "--json"});
    EXPECT_EQ(result.code, 1);
    const auto line = nlohmann::json::parse(result.out);
    EXPECT_EQ(line["files"][0], one);
    EXPECT_EQ(line["format"], "server_log");
    EXPECT_EQ(line["verdict"], "safety");
    EXPECT_EQ(line["exit"], 1);
    EXPECT_EQ(line["findings"][0]["name"], "log_matching");
    EXPECT_EQ(line["not_checked"].size(), 37U);
}

TEST(ServerLogFiles, AreVacuousIfNoPropertyCanBeChecked) {
    EXPECT_EQ(result_of(check_command, {file_of("empty", "")}).code, 7);
    EXPECT_EQ(result_of(check_command, {file_of("one", first)}).code, 7);
    const std::string leader = "{\"node\":1,\"event\":\"leader\",\"term\":1}\n";
    const CommandResult alone = result_of(check_command, {file_of("leader", leader)});
    EXPECT_EQ(alone.code, 7);
    EXPECT_EQ(alone.out.find("vacuous  "), 0U) << alone.out;
}

// Expects that `check` refuses the text and names this place and mistake.
void expect_refused(const std::string& text, const std::string& place, const std::string& mistake) {
    const std::string file = file_of("refused", first + text + "\n");
    const CommandResult result = result_of(check_command, {file});
    EXPECT_EQ(result.code, 2) << text;
    EXPECT_EQ(result.out, "");
    EXPECT_EQ(result.err.find(file + ":" + place + ": " + mistake), 0U) << result.err;
}

TEST(ServerLogFiles, AreRefusedWithLineAndColumn) {
    expect_refused("{\"event\":\"leader\",\"term\":1}", "2:1", "\"node\" is missing");
    expect_refused("12:00 {\"node\":1,\"event\":\"leader\"}", "2:7", "\"term\" is missing");
    expect_refused("{\"node\":1,\"event\":\"leader\"}", "2:1", "\"term\" is missing");
    expect_refused("{\"node\":1,\"event\":\"leader\",\"term\":-1}", "2:35",
                   "\"term\" should be a whole number from 0 on");
    expect_refused("{\"node\":1,\"event\":\"apply\",\"term\":1,\"index\":-1}", "2:44",
                   "\"index\" should be a whole number from 0 on");
    expect_refused("{\"node\":1,\"event\":\"vote\",\"term\":1}", "2:1", "\"for\" is missing");
    expect_refused("{\"node\":1,\"event\":\"vote\",\"term\":1,\"for\":2,\"durable\":1}", "2:53",
                   "\"durable\" should be true or false");
    expect_refused("{\"node\":[],\"event\":\"start\"}", "2:9",
                   "\"node\" should be the name or number of a server");
}

TEST(ServerLogFiles, MayEndWithALineThatWasCutOff) {
    const std::string one = file_of("1", std::string(first) + "{\"node\":1,\"ev");
    EXPECT_EQ(result_of(check_command, {one, file_of("2", second)}).code, 0);
}

TEST(ServerLogFiles, HaveNoLinearizationOrTimeline) {
    const std::string one = file_of("1", first);
    const CommandResult result = result_of(check_command, {one, "--html", temporary_file("out")});
    EXPECT_EQ(result.code, 2);
    EXPECT_TRUE(result.err.contains("'" + one + "' is a server log")) << result.err;
}

}  // namespace
}  // namespace whitewater::tools::server_log_files_test
