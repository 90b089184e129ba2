// The errors of the commands, and their output for programs.
#include <filesystem>
#include <nlohmann/json.hpp>

#include "sim/trace/files/binary.hpp"
#include "tests/support/project_file.hpp"
#include "tests/tools/whitewater/support.hpp"
#include "tools/whitewater/summary/junit.hpp"

namespace whitewater::tools::commands_test {
namespace {

using nlohmann::json;

// A scenario that expects another value than the client reads. Both contain terminal codes.
const char* const mistaken = R"(nodes 3
clients 1

await leader within 5s
c1 put x "\x1B[3J" -> ok
c1 put x "\x1B[2J" -> ok
c1 get x -> "\x1B[3J"
)";

std::string on_disk(const std::string& text) {
    const std::string file = temporary_file("scenario");
    write_bytes(file, as_bytes(text));
    return file;
}

std::string traced(const std::string& scenario) {
    const std::string file = temporary_file("trace");
    EXPECT_NE(result_of(run_command, {scenario, "--trace", file, "--quiet"}).code, 2);
    return file;
}

TEST(Commands, RefuseOptionsThatAreNotNumbersAndUnknownNodes) {
    const std::string trace = traced(on_disk("nodes 3\n\nawait leader within 5s\n"));
    const auto error = [](int (*command)(const Words&), const Words& words) {
        const CommandResult result = result_of(command, words);
        EXPECT_EQ(result.code, 2) << result.out;
        EXPECT_EQ(result.out, "");
        return result.err;
    };
    const auto starts = [](const std::string& text, const std::string& start) {
        EXPECT_EQ(text.substr(0, start.size()), start);
    };
    starts(error(show_command, {trace, "--width=-5"}), "--width: '-5' ");
    starts(error(diff_command, {trace, trace, "--limit=-1"}), "--limit: '-1' ");
    starts(error(diff_command, {trace, trace, "--most=-1"}), "--most: '-1' ");
    starts(error(diff_command, {trace, trace, "--width=1e3"}), "--width: '1e3' ");
    starts(error(trace_command, {trace, "--to", "mermaid", "--most=-1"}), "--most: '-1' ");
    const std::string strangers = error(show_command, {trace, "--node", "n3,n4,c2"});
    starts(strangers, trace + ": n4 ");
    EXPECT_TRUE(strangers.contains("\n" + trace + ": c2 ")) << strangers;
}

TEST(Commands, PrintWarningsAndGoOn) {
    const std::string file = on_disk(
        "nodes 3\nawait leader as terms within 5 s\nc1 put x a#b\nexpect store of terms lacks y\n");
    std::filesystem::remove_all(temporary_file("out"));
    for (const CommandResult& result :
         {result_of(run_command, {file}), result_of(format_command, {file}),
          result_of(explore_command,
                    {file, "--seeds", "1..2", "--for", "5 m", "--out", temporary_file("out")})}) {
        EXPECT_EQ(result.code, 0) << result.err;
        EXPECT_TRUE(result.err.contains(file + ":3:11: warning: '#'")) << result.err;
        EXPECT_TRUE(result.err.contains(file + ":4:29: warning: no op")) << result.err;
    }
    EXPECT_TRUE(
        result_of(run_command, {file, "--set", "mutation=no_dedup#x"}).err.contains("a comment"));
}

TEST(Commands, SayThatOneNumberIsOneSeed) {
    const std::string file = on_disk(lossy_run);
    const CommandResult one = result_of(run_command, {file, "--seeds", "1000"});
    EXPECT_EQ(one.out, result_of(run_command, {file, "--seed", "1000"}).out);
    EXPECT_TRUE(one.err.contains("only seed 1000; for 1000 seeds, write --seeds 1..1000"));
    EXPECT_EQ(result_of(run_command, {file, "--seed", "7"}).err, "");
    EXPECT_EQ(result_of(run_command, {file, "--seeds", "7..7"}).err, "");
}

TEST(Commands, RefuseSeedsThatMakeNoSense) {
    const std::string file = on_disk("await leader within 5s\n");
    const std::pair<Words, const char*> mistakes[] = {
        {{file, "--seed=1", "--seeds=2..3"}, "cannot be combined with --seeds"},
        {{file, "--seeds=3..2"}, "is backwards; write 2..3"},
        {{file, "--seeds=1..many"}, "is not a seed"}};
    for (const auto& [words, message] : mistakes) {
        const CommandResult result = result_of(run_command, words);
        EXPECT_EQ(result.code, 2) << result.out;
        EXPECT_TRUE(result.err.contains(message)) << result.err;
    }
}

TEST(Commands, RefuseAnEndlessScenario) {
    for (const auto command : {run_command, format_command, explore_command}) {
        const CommandResult result = result_of(command, {"/dev/zero"});
        EXPECT_EQ(result.code, 2);
        EXPECT_TRUE(result.err.contains("not UTF-8 text")) << result.err;
    }
}

TEST(Commands, SkipLitterInAFolderOfScenarios) {
    const std::string folder = temporary_file("folder");
    std::filesystem::create_directories(folder + "/__MACOSX");
    for (const char* name : {"/._a.scenario", "/__MACOSX/a.scenario", "/Thumbs.db"})
        write_bytes(folder + name, as_bytes("\x05\x16\x07"));
    write_bytes(folder + "/a.scenario", as_bytes("heal\n"));
    const CommandResult result = result_of(format_command, {folder});
    EXPECT_EQ(result.code, 0) << result.err;
    EXPECT_EQ(result.out, "heal\n");
    EXPECT_TRUE(result.err.contains("skipped " + folder + "/._a.scenario"));
}

TEST(Commands, JunitHasOnlyCharactersThatXmlAllows) {
    // U+FFFE, U+FFFF, a surrogate, control characters, and a byte that isn't UTF-8
    for (const std::string bad :
         {"\xEF\xBF\xBE", "\xEF\xBF\xBF", "\xED\xA0\x80", "\x01", "\x0B", "\xFF", "<b", "&b"}) {
        JunitCase test;
        test.outcome = JunitCase::Outcome::failed;
        test.name = test.type = test.message = test.details = "a" + bad;
        EXPECT_FALSE(junit_text("a" + bad, {test}).contains(bad));
    }
}

TEST(Commands, JunitEscapesQuotesInAttributesAndTheEndOfASectionInText) {
    const std::string text = junit_text("raft", {{.name = "say \"x\"", .details = "a[b[0]]>1"}});
    EXPECT_TRUE(text.contains(R"(name="say &quot;x&quot;")")) << text;
    EXPECT_TRUE(text.contains("<system-out>a[b[0]]&gt;1</system-out>")) << text;
}

TEST(Commands, RunEscapesControlCharacters) {
    const CommandResult result = result_of(run_command, {on_disk(mistaken)});
    EXPECT_EQ(result.code, 5) << result.err;
    EXPECT_TRUE(result.out.contains("\\x1b[2J")) << result.err;
    EXPECT_FALSE((result.out + result.err).contains('\x1B')) << result.err;
}

TEST(Commands, RunEndsWhenTheEventsRunOut) {
    const std::string file = on_disk("nodes 3\n\nwait 500s\n");
    const CommandResult result = result_of(run_command, {file, "--max-events", "1000"});
    EXPECT_EQ(result.code, 8) << result.out;
    EXPECT_TRUE(result.out.contains("1000 events")) << result.out;
    EXPECT_TRUE(result.out.contains("--seed 1 --max-events 1000\n")) << result.out;
    EXPECT_EQ(result_of(run_command, {file, "--max-events", "0"}).code, 2);
    EXPECT_EQ(result_of(run_command, {file, "--max-events", "many"}).code, 2);
}

TEST(Commands, RunRepeatsAllOptionsThatMatterInItsReproduction) {
    const std::string file = on_disk("nodes 3\nawait leader within 5s\nexpect leaders = 2\n");
    const CommandResult result =
        result_of(run_command, {file, "--seeds", "7..9", "--twice", "--strict", "--known", "a b",
                                "--set", "nodes=5", "--set", "inert=crash", "--quiet"});
    EXPECT_TRUE(
        result.out.contains("reproduce with\n  whitewater run " + file +
                            " --seed 7 --set nodes=5 --set inert=crash --known 'a b' --strict "
                            "--twice\n"))
        << result.out;
}

TEST(Commands, RunAddsTheExplanationToItsJson) {
    const std::string bug =
        testing::project_file("scenarios/library/bugs/half_is_a_quorum.scenario");
    const CommandResult result =
        result_of(run_command, {bug, "--seeds", "1..3", "--json", "--explain"});
    std::istringstream lines(result.out);
    std::size_t explained = 0;
    for (std::string line; std::getline(lines, line);) {
        const json run = json::parse(line);
        ASSERT_EQ(run.contains("explanation"), run["verdict"] != "passed") << line;
        if (!run.contains("explanation")) continue;
        ++explained;
        ASSERT_FALSE(run["explanation"].empty());
        const json& step = run["explanation"].front();
        EXPECT_FALSE(step["text"].get<std::string>().empty());
        EXPECT_GT(step["events"].front().get<std::uint64_t>(), 0U);
        EXPECT_LE(step["events"].front().get<std::uint64_t>(), run["events"].get<std::uint64_t>());
    }
    EXPECT_GE(explained, 1U);
    EXPECT_FALSE(result.err.contains("how it happened"));
}

TEST(Commands, CheckReportsAFailureThatOnlyTheRunCouldDetect) {
    const std::string trace =
        traced(on_disk("nodes 3\nseed 1\n\nawait leader within 5s\nexpect n1 is leader\n"
                       "expect n2 is leader\n"));
    const CommandResult result = result_of(check_command, {trace});
    EXPECT_EQ(result.code, 5) << result.err;
    EXPECT_TRUE(result.out.contains("\n  expectation: expect: ")) << result.out;
    const std::string sound = traced(on_disk("nodes 3\n\nawait leader within 5s\n"));
    EXPECT_FALSE(result_of(check_command, {sound}).out.contains("failed"));
}

TEST(Commands, CheckPrintsTheSameFindingsAsTextAndJson) {
    const std::string bug =
        testing::project_file("scenarios/library/bugs/half_is_a_quorum.scenario");
    const std::string trace = traced(bug);
    const CommandResult words = result_of(check_command, {trace});
    const CommandResult result = result_of(check_command, {trace, "--json", "--explain"});
    EXPECT_EQ(result.code, words.code);
    EXPECT_EQ(result.err, "");
    const json line = json::parse(result.out);
    EXPECT_EQ(line["exit"], words.code);
    EXPECT_EQ(line["verdict"], "safety");
    ASSERT_FALSE(line["findings"].empty());
    std::map<std::string, std::set<std::string>> printed;  // the sentences of each ID
    for (const json& finding : line["findings"]) {
        std::set<std::string>& sentences = printed[finding["id"].get<std::string>()];
        const auto sentence = finding["sentence"].get<std::string>();
        if (words.out.contains(sentence)) sentences.insert(sentence);
    }
    for (const auto& [id, sentences] : printed) EXPECT_EQ(sentences.size(), 1U) << id;
    EXPECT_FALSE(line["explanation"].empty());
    EXPECT_TRUE(
        json::parse(result_of(check_command, {trace, "--json"}).out)["explanation"].empty());
}

TEST(Commands, CheckCallsATraceWithoutEventsVacuous) {
    sim::Trace trace = trace_of_run("nodes 3\n\nawait leader within 5s\n");
    trace.records.clear();
    trace.facts.clear();
    trace.texts.clear();
    const std::string file = temporary_file("trace");
    write_bytes(file, sim::to_binary(trace));
    const CommandResult result = result_of(check_command, {file});
    EXPECT_EQ(result.code, 7);
    EXPECT_TRUE(result.out.contains("no events")) << result.out;
}

}  // namespace
}  // namespace whitewater::tools::commands_test
