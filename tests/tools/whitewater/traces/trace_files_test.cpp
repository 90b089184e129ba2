// Commands that read trace files: conversions, errors, and damaged files.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/json.hpp"
#include "tests/support/project_file.hpp"
#include "tests/tools/whitewater/support.hpp"
#include "tests/tools/whitewater/traces/trace_builder.hpp"

namespace whitewater::tools::trace_files_test {
namespace {

TEST(TraceCommand, ConvertsATraceToJsonLinesAndBack) {
    const Bytes binary = sim::to_binary(trace_of_run(lossy_run, 3));
    const std::string first = temporary_file("trace");
    const std::string lines = temporary_file("jsonl");
    const std::string again = temporary_file("again");
    write_bytes(first, binary);
    EXPECT_EQ(result_of(trace_command, {first, "--to", "jsonl", "-o", lines}).code, 0);
    EXPECT_EQ(result_of(trace_command, {lines, "--to", "binary", "-o", again}).code, 0);
    EXPECT_EQ(testing::read_file(again), as_text(binary));
    EXPECT_EQ(result_of(trace_command, {again, "--to", "jsonl"}).out, testing::read_file(lines));
}

TEST(TraceCommand, ReportsInvalidOptions) {
    const std::string file = temporary_file("trace");
    write_bytes(file, sim::to_binary(trace_of_run(lossy_run, 3)));
    const auto error = [&](Words words) {
        words.insert(words.begin(), file);
        const CommandResult result = result_of(trace_command, words);
        EXPECT_EQ(result.code, 2);
        EXPECT_EQ(result.out, "");
        return result.err;
    };
    const auto expect = [](const std::string& text, const std::string& part) {
        EXPECT_TRUE(text.contains(part)) << text;
    };
    expect(error({}), "--to: choose a format: jsonl, binary, shiviz");
    expect(error({"--to", "perfeto"}), "did you mean 'perfetto'?");
    expect(error({"--to", "2s"}), "use --until");
    expect(error({"--to", "jsonl", "--node", "n1"}), "jsonl always contains the whole run");
    expect(error({"--to", "history", "--until", "1s"}), "history always contains the whole run");
    expect(error({"--to", "shiviz", "--node", "x"}), "'x' is not a node");
    expect(error({"--to", "shiviz", "--kind", "rol"}), "did you mean 'role'?");
    expect(error({"--to", "mermaid", "--why", "9999"}), "there is no event 9999");
    expect(error({"--to", "mermaid", "--from", "2s", "--until", "1s"}), "before --from");
    expect(error({"--to", "mermaid", "--from", "-1s"}), "--from: the time cannot be negative");
    expect(error({"--to", "mermaid", "--all", "--brief"}), "cannot be combined");
    expect(error({"--to", "mermaid", "-o", "/nonexistent/x"}), "cannot write /nonexistent/x");
    expect(error({"--to", "mermaid", "another"}), "one trace at a time");
}

TEST(TraceCommand, PrintsTheRegularExpressionForShiViz) {
    const std::string file = temporary_file("trace");
    write_bytes(file, sim::to_binary(trace_of_run(lossy_run, 3)));
    const CommandResult result =
        result_of(trace_command, {file, "--to", "shiviz", "--kind", "role,vote"});
    EXPECT_EQ(result.code, 0);
    EXPECT_TRUE(result.err.contains("(?<host>")) << result.err;
    EXPECT_FALSE(result.out.contains(" send ")) << result.out;
    EXPECT_TRUE(result.out.contains(" vote ")) << result.out;
}

TEST(TraceCommand, ReadsTextThatOtherProgramsHaveSaved) {
    const std::string text = sim::to_jsonl(trace_of_run(lossy_run, 3));
    const std::string clean = file_of("clean", text);
    const std::size_t end = text.find('\n');
    const std::string sorted = nlohmann::json::parse(text.substr(0, end)).dump() + text.substr(end);
    std::string wide = "\xFF\xFE";
    for (const char c : text) wide += c == '\n' ? std::string("\r\0\n\0", 4) : std::string{c, 0};
    for (const std::string& saved : {sorted, wide, "\xEF\xBB\xBF\n" + text + "\n"}) {
        const std::string file = file_of("saved", saved);
        EXPECT_EQ(result_of(trace_command, {file, "--to", "jsonl"}).out, text);
        EXPECT_EQ(result_of(diff_command, {clean, file}).code, 0);
        EXPECT_EQ(result_of(check_command, {file}).code, 0);
    }
}

// A command that reads a trace, and the words before the file name.
struct Reading {
    const char* name;
    int (*command)(const Words&);
    Words before;
};
std::vector<Reading> readings(const std::string& whole, const std::string& page) {
    return {{"show", show_command, {}},
            {"check", check_command, {}},
            {"view", view_command, {"-o", page}},
            {"trace", trace_command, {"--to", "shiviz"}},
            {"diff", diff_command, {whole}},
            {"diff the other way",
             [](const Words& words) { return diff_command({words[1], words[0]}); },
             {whole}}};
}

void expect_refused(ByteView bytes, const std::string& error) {
    const std::string file = temporary_file("cut");
    const std::string whole = temporary_file("whole");
    write_bytes(whole, sim::to_binary(trace_of_run("nodes 1\nawait leader within 5s\n")));
    write_bytes(file, bytes);
    for (const Reading& reading : readings(whole, temporary_file("html"))) {
        // To this command, an empty file is the log of a server that did nothing.
        if (bytes.empty() && reading.command == check_command) continue;
        Words words = reading.before;
        words.push_back(file);
        const CommandResult result = result_of(reading.command, words);
        const std::string where = fmt::format("{} of {} bytes", reading.name, bytes.size());
        EXPECT_EQ(result.code, 2) << where;
        EXPECT_EQ(result.out, "") << where;
        EXPECT_TRUE(result.err.contains(error)) << where << ": " << result.err;
        EXPECT_EQ(result.err.find(file), 0U) << where << ": " << result.err;
    }
}

TEST(DamagedTraces, AreRefusedIfBinaryAndTruncated) {
    const Bytes bytes = sim::to_binary(trace_of_run("nodes 3\nawait leader within 5s\n"), 64);
    for (std::size_t size = 1; size < bytes.size(); size += 1 + size / 20)
        expect_refused(ByteView(bytes).first(size), "cut off");
    for (std::size_t less = 1; less < 20; ++less)
        expect_refused(ByteView(bytes).first(bytes.size() - less), "cut off");
}

// Only the last newline may be missing.
TEST(DamagedTraces, AreRefusedIfTruncatedJsonLines) {
    const std::string text = sim::to_jsonl(trace_of_run("nodes 3\nawait leader within 5s\n"));
    for (std::size_t size = 1; size < text.size() - 1; size += 1 + size / 20)
        expect_refused(as_bytes(text.substr(0, size)), "cut off");
    for (std::size_t less = 2; less < 20; ++less)
        expect_refused(as_bytes(text.substr(0, text.size() - less)), "cut off");
}

TEST(DamagedTraces, AreRefusedIfNewerOrOfAnotherFormat) {
    std::string newer = sim::to_jsonl(trace_of_run("nodes 1\nawait leader within 5s\n"));
    const std::string version = "\"version\":4";
    newer.replace(newer.find(version), version.size(), "\"version\":5");
    expect_refused(as_bytes(newer), "in version 5 of the format");
    expect_refused({}, "the file is empty");
    expect_refused(as_bytes("\x7F"
                            "ELF\x02\x01"),
                   "not a trace of Whitewater");
    expect_refused(as_bytes("<!doctype html>"), "it looks like a web page");
    expect_refused(as_bytes("\x1F\x8B\x08"), "gzip file is corrupt or truncated");
}

}  // namespace
}  // namespace whitewater::tools::trace_files_test
