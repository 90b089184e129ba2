// whitewater check with several files: what it reads, what it checks, and the exit code.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "kv/store/trace_schema.hpp"
#include "scenarios/host/files.hpp"
#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/json.hpp"
#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools::check_test {
namespace {

constexpr const char* good =
    "{\"p\":0,\"e\":\"invoke\",\"id\":1,\"f\":\"put\",\"k\":\"x\",\"v\":\"1\"}\n"
    "{\"p\":0,\"e\":\"ok\",\"id\":1}\n";
constexpr const char* bad =
    "{\"p\":0,\"e\":\"invoke\",\"id\":1,\"f\":\"get\",\"k\":\"x\"}\n"
    "{\"p\":0,\"e\":\"ok\",\"id\":1,\"v\":\"1\"}\n";

// Writes the trace of a run in which half of the servers counted as a majority.
std::string unsafe_trace() {
    const std::string file = temporary_file("trace");
    const std::string scenario =
        testing::read_project_file("scenarios/library/bugs/half_is_a_quorum.scenario");
    write_bytes(file, sim::to_binary(trace_of_run(scenario, 1)));
    EXPECT_EQ(result_of(check_command, {file}).code, 1);
    return file;
}

TEST(CheckCommand, ExitsWithTheCodeOfTheWorstVerdictInAnyOrder) {
    const std::string fine = file_of("good", good);
    const std::string wrong = file_of("bad", bad);
    const std::string unsafe = unsafe_trace();
    EXPECT_EQ(result_of(check_command, {fine, fine}).code, 0);
    EXPECT_EQ(result_of(check_command, {fine, wrong}).code, 3);
    EXPECT_EQ(result_of(check_command, {wrong, fine}).code, 3);
    EXPECT_EQ(result_of(check_command, {wrong, unsafe, fine}).code, 1);
    EXPECT_EQ(result_of(check_command, {unsafe, wrong}).code, 1);
}

TEST(CheckCommand, ChecksNothingIfAFileCannotBeRead) {
    const std::string fine = file_of("good", good);
    const std::string wrong = file_of("bad", bad);
    const std::string broken = file_of("broken", "{\"p\":0,\"e\":\"invoke\"\n");
    const CommandResult result = result_of(check_command, {fine, wrong, broken, "/there/is/none"});
    EXPECT_EQ(result.code, 2);
    EXPECT_EQ(result.out, "");
    EXPECT_EQ(result.err.find(broken + ":1:"), 0U) << result.err;
    EXPECT_TRUE(result.err.contains("/there/is/none")) << result.err;
    EXPECT_FALSE(result.err.contains("NOT LINEARIZABLE")) << result.err;
}

// With 2> /dev/null, or redirected to a file, the verdict must still be there.
TEST(CheckCommand, PrintsEveryVerdictOnStandardOutput) {
    const std::string server_log =
        "{\"event\":\"start\",\"node\":1}\n"
        "{\"event\":\"leader\",\"node\":1,\"term\":1}\n"
        "{\"event\":\"start\",\"node\":2}\n"
        "{\"event\":\"leader\",\"node\":2,\"term\":1}\n";
    for (const std::string& file :
         {file_of("good", good), file_of("bad", bad), unsafe_trace(), file_of("log", server_log)})
        for (const char* format : {"--json", "--explain"}) {
            const CommandResult result = result_of(check_command, {file, format});
            EXPECT_NE(result.code, 2) << file;
            EXPECT_EQ(result.err, "") << file;
            EXPECT_TRUE(result.out.contains(file)) << file;
        }
}

TEST(CheckCommand, SaysIfNoOperationHasAnAnswer) {
    const std::string open = file_of("open", R"({"p":0,"e":"invoke","f":"get","k":"x"})");
    const CommandResult result = result_of(check_command, {open});
    EXPECT_EQ(result.code, 7);
    EXPECT_EQ(result.out.find("nothing to check"), 0U) << result.out;
    EXPECT_TRUE(result_of(check_command, {"--json", open}).out.contains("vacuous"));
}

TEST(CheckCommand, TakesAnInitialValueOnlyForHistories) {
    EXPECT_EQ(result_of(check_command, {file_of("bad", bad), "--init", "1"}).code, 0);
    const CommandResult result = result_of(check_command, {unsafe_trace(), "--init", "1"});
    EXPECT_EQ(result.code, 2);
    EXPECT_EQ(result.err.find("--init: "), 0U) << result.err;
}

// Moves the result of an operation to a server, so no client received what the explanation says.
TEST(CheckCommand, ReportsThatAChangedTraceContradictsItself) {
    const std::string scenario =
        testing::read_project_file("tests/tools/page/scenarios/stale_read.scenario");
    sim::Trace trace = trace_of_run(scenario, 1);
    const auto written = std::ranges::find_if(trace.records, [](const sim::Record& record) {
        return record.kind == static_cast<sim::Kind>(kv::TraceKind::result) && record.a == 4;
    });
    ASSERT_NE(written, trace.records.end());
    const std::string whole = file_of("whole", sim::to_jsonl(trace));
    EXPECT_FALSE(result_of(check_command, {"--explain", whole}).err.contains("contradicts itself"));
    written->node = NodeId{1};
    const std::string changed = file_of("changed", sim::to_jsonl(trace));
    const CommandResult result = result_of(check_command, {"--explain", changed});
    const std::string words = changed + ": the trace contradicts itself";
    EXPECT_TRUE(result.err.contains(words)) << result.err;
    EXPECT_FALSE(result.err.contains("a bug in Whitewater")) << result.err;
}

TEST(CheckCommand, DeletesAStaleLinearization) {
    const std::string fine = file_of("good", good);
    const std::string wrong = file_of("bad", bad);
    const std::string order = temporary_file("order");
    EXPECT_EQ(result_of(check_command, {fine, "--order", order}).code, 0);
    EXPECT_EQ(as_text(host::read_file(order).value()), "line 1: c0 put x\n");
    const CommandResult first = result_of(check_command, {wrong, "--order", order});
    EXPECT_EQ(first.code, 3);
    EXPECT_TRUE(first.err.contains("'" + order + "' was deleted")) << first.err;
    EXPECT_FALSE(std::filesystem::exists(order));
    const CommandResult second = result_of(check_command, {wrong, "--order", order});
    EXPECT_TRUE(second.err.contains("'" + order + "' was not written")) << second.err;
}

TEST(CheckCommand, RefusesToWriteALinearizationOrTimelineOfATrace) {
    const std::string trace = unsafe_trace();
    for (const std::string option : {"--order", "--html"}) {
        const CommandResult result =
            result_of(check_command, {trace, option, temporary_file("out")});
        EXPECT_EQ(result.code, 2);
        EXPECT_EQ(result.err.find(option + ": "), 0U) << result.err;
        EXPECT_TRUE(result.err.contains("'" + trace + "' is a trace")) << result.err;
    }
}

}  // namespace
}  // namespace whitewater::tools::check_test
