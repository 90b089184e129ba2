// No command prints control characters that come from a file, a file name, or an argument.
#include <gtest/gtest.h>

#include "sim/base/text.hpp"
#include "sim/trace/files/binary.hpp"
#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools::escapes_test {
namespace {

using Command = int (*)(const Words&);

// Clears the screen, in the form for ASCII and in that for Latin-1. Then comes a line that looks
// like a verdict.
const std::string hostile =
    "\x1B[2J\xC2\x9B"
    "2J\nPASSED\x7F";

// Runs the command and expects harmless output. Returns all of it.
std::string safe_output(Command command, const Words& words) {
    const CommandResult result = result_of(command, words);
    std::string called;
    for (const std::string& word : words) called += printable(word) + " ";
    for (const std::string& text : {result.out, result.err}) {
        EXPECT_EQ(printable_lines(text), text) << called;
        EXPECT_FALSE(text.contains("\nPASSED")) << called;
    }
    return result.out + result.err;
}

// Runs every command that reads traces.
void expect_safe_trace(const std::string& file, const std::string& other) {
    safe_output(show_command, {file});
    safe_output(show_command, {file, "--all", "--why", "100"});
    safe_output(show_command, {file, "--why", "100"});
    safe_output(diff_command, {file, other});
    safe_output(diff_command, {other, file});
    safe_output(check_command, {file, "--explain"});
    safe_output(check_command, {file, "--json"});
    for (const char* format : {"jsonl", "shiviz", "perfetto", "history", "mermaid"})
        safe_output(trace_command, {file, "--to", format});
    safe_output(view_command, {file, "-o", temporary_file("html")});
}

TEST(Escapes, ProtectFromForeignTraces) {
    const sim::Trace trace = trace_of_run(lossy_run, 3);
    const std::string good = temporary_file("good");
    write_bytes(good, sim::to_binary(trace));
    const std::string file = temporary_file("trace");
    const auto expect_safe = [&](const std::function<void(sim::Trace&)>& change) {
        sim::Trace changed = trace;
        change(changed);
        write_bytes(file, sim::to_binary(changed));
        expect_safe_trace(file, good);
    };
    const auto texts = {&sim::Trace::version, &sim::Trace::raft, &sim::Trace::verdict,
                        &sim::Trace::scenario, &sim::Trace::scenario_file};
    for (std::string sim::Trace::* const text : texts)
        expect_safe([&](sim::Trace& changed) { changed.*text += hostile; });
    expect_safe([](sim::Trace& changed) { changed.verdict = "safety: " + hostile + ": x"; });
    expect_safe([](sim::Trace& changed) { changed.known.push_back(hostile); });
    expect_safe([](sim::Trace& changed) {
        for (sim::Trace::TextOf& text : changed.texts)
            text.text = changed.keep(std::string(text.text) + hostile);
    });
    expect_safe([](sim::Trace& changed) {
        for (sim::Schema::KindRow& row : changed.schema.kinds) row.name += hostile;
    });
    expect_safe([](sim::Trace& changed) {
        for (sim::Schema::KindRow& row : changed.schema.kinds) row.a += hostile;
    });
    expect_safe([](sim::Trace& changed) {
        for (sim::Schema::LabelList& list : changed.schema.labels)
            for (std::string& word : list.words) word += hostile;
    });
    expect_safe([](sim::Trace& changed) {
        for (std::string& field : changed.schema.fields) field += hostile;
    });
}

TEST(Escapes, ProtectFromFileNamesAndDamagedFiles) {
    const std::string scenario = file_of(hostile + ".scenario", lossy_run);
    const std::string trace = temporary_file(hostile + ".trace");
    const std::string log =
        file_of(hostile + ".jsonl", R"({"type":"invoke","f":"write","value":1})");
    const std::string bad = file_of(hostile + ".bad", "nodes " + hostile + "\n\x1B\n");
    safe_output(run_command, {scenario, "--trace", trace});
    safe_output(run_command, {scenario, "--seeds", "1..3", "--html", trace + ".html"});
    safe_output(run_command, {scenario, "--json"});
    expect_safe_trace(trace, trace);
    for (const std::string& file : {scenario, log, bad, temporary_file(hostile)}) {
        expect_safe_trace(file, trace);
        for (const Command command : {run_command, format_command, list_command})
            safe_output(command, {file});
        safe_output(format_command, {file, "--check"});
    }
}

TEST(Escapes, ProtectFromArguments) {
    const std::string scenario = file_of("scenario", lossy_run);
    for (const Command command : {run_command, show_command, list_command, format_command,
                                  check_command, trace_command, diff_command, view_command}) {
        safe_output(command, {"--" + hostile, scenario});
        safe_output(command, {"@" + hostile});
    }
    for (const char* option : {"--set", "--seed", "--known", "--raft", "--raft-command", "--jobs"})
        safe_output(run_command, {scenario, option, hostile});
    safe_output(run_command, {scenario, "--set", "nodes=" + hostile});
    for (const char* option : {"--model", "--format", "--budget", "--html"})
        safe_output(check_command, {scenario, option, hostile + "/x"});
    safe_output(trace_command, {scenario, "--to", hostile});
    safe_output(show_command, {scenario, "--node", hostile});
    safe_output(show_command, {scenario, "--kind", hostile});
}

TEST(Escapes, ProtectFromCommentsAndKeepCommandsUsable) {
    const std::string commented = file_of("comment", std::string(lossy_run) + "# \x1B[2J\n");
    for (const Command command : {run_command, format_command})
        EXPECT_TRUE(safe_output(command, {commented}).contains("comment has a control character"));
    safe_output(list_command, {file_of("listed", "# \x1B[2J\nheal\n")});
    const std::string failing =
        file_of("it's\x1B.scenario", "nodes 3\nawait leader within 5s\nexpect leaders = 2\n");
    const std::string output = safe_output(run_command, {failing});
    EXPECT_TRUE(output.contains("it\\'s\\x1b.scenario' --seed 1")) << output;
    EXPECT_TRUE(output.contains("reproduce with\n  whitewater run $'")) << output;
}

TEST(Escapes, KeepJsonValid) {
    ::testing::internal::CaptureStdout();
    print_json_lines("{\"a\":\"\xC2\x9B\x7F\xE2\x80\xAE\xC3\xBC\"}\n");
    EXPECT_EQ(final_exit_code(0), 0);
    EXPECT_EQ(::testing::internal::GetCapturedStdout(),
              "{\"a\":\"\\u009b\\u007f\\u202e\xC3\xBC\"}\n");
}

}  // namespace
}  // namespace whitewater::tools::escapes_test
