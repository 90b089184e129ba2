// Tests that each rule finds planted violations and accepts similar code that is allowed.
#include "tests/source/rules.hpp"

#include <gtest/gtest.h>

#include <string>

namespace whitewater::source::rules_test {
namespace {

using Rule = Findings (*)(const SourceFile&);

// Returns what `rule` finds in a file with this path and text, as "path:line: message" lines.
std::string found(Rule rule, std::string path, std::string text) {
    return to_text(rule({std::move(path), std::move(text)}));
}

TEST(TextRule, FindsComparisonsOfAFindingWithALiteral) {
    const auto breaks = [](std::string code) {
        return !found(branches_on_text, "scenarios/run/run.cpp", std::move(code)).empty();
    };
    EXPECT_TRUE(breaks(R"(if (finding.name() == "hang") return;)"));
    EXPECT_TRUE(breaks(R"(return result.findings.front().id.starts_with("storage.");)"));
    EXPECT_TRUE(breaks(R"(return trace.finding()->sentence.contains("lost");)"));
    EXPECT_FALSE(breaks("return finding.id == other.id;"));
    EXPECT_FALSE(breaks(R"(// finding.id == "hang.program")"));
}

TEST(DependencyRule, FindsIncludesOfHigherLayers) {
    EXPECT_EQ(
        found(broken_dependencies, "raft/core/log.cpp", "\n#include \"sim/world/world.hpp\"\n"),
        "raft/core/log.cpp:2: raft/ must not include \"sim/world/world.hpp\"\n");
    const auto breaks = [](std::string path, const std::string& header) {
        return !found(broken_dependencies, std::move(path), "#include \"" + header + "\"\n")
                    .empty();
    };
    EXPECT_TRUE(breaks("sim/base/time.hpp", "sim/world/world.hpp"));
    EXPECT_TRUE(breaks("sim/world/world.cpp", "raft/core/raft.hpp"));
    EXPECT_TRUE(breaks("sim/world/world.cpp", "sim/trace/files/binary.hpp"));
    EXPECT_TRUE(breaks("kv/store/store.cpp", "scenarios/language/step.hpp"));
    EXPECT_TRUE(breaks("kv/linearizability/search.cpp", "kv/store/store.hpp"));
    EXPECT_TRUE(breaks("scenarios/language/parse/parser.cpp", "kv/cluster/cluster.hpp"));
    EXPECT_TRUE(breaks("scenarios/run/run.cpp", "tools/whitewater/main.hpp"));
    EXPECT_TRUE(breaks("tools/whitewater/main.cpp", "tests/support/transcript.hpp"));
    EXPECT_TRUE(breaks("raft/core/log.cpp", "log.hpp")) << "not from the project's root";
}

TEST(DependencyRule, AllowsIncludesOfLowerLayers) {
    const auto keeps = [](std::string path, const std::string& header) {
        return found(broken_dependencies, std::move(path), "#include \"" + header + "\"\n").empty();
    };
    EXPECT_TRUE(keeps("sim/world/world.cpp", "sim/base/time.hpp"));
    EXPECT_TRUE(keeps("raft/core/log.cpp", "sim/base/ids.hpp"));
    EXPECT_TRUE(keeps("kv/replica/replica.cpp", "raft/core/raft.hpp"));
    EXPECT_TRUE(keeps("kv/cluster/cluster.cpp", "sim/world/world.hpp"));
    EXPECT_TRUE(keeps("scenarios/run/run.cpp", "kv/cluster/cluster.hpp"));
    EXPECT_TRUE(keeps("tools/whitewater/run.cpp", "scenarios/run/run.hpp"));
    EXPECT_TRUE(keeps("tests/kv/store/store_test.cpp", "kv/store/store.hpp"));
}

TEST(DependencyRule, KeepsTheFoldersOfTheCommandLineInLayers) {
    const auto breaks = [](const std::string& path, const std::string& header) {
        const std::string top = "tools/whitewater/";
        return !found(broken_dependencies, top + path, "#include \"" + top + header + "\"\n")
                    .empty();
    };
    EXPECT_TRUE(breaks("commands/run.cpp", "commands/explore.hpp"));
    EXPECT_TRUE(breaks("run/run_scenarios.cpp", "commands/commands.hpp"));
    EXPECT_TRUE(breaks("summary/junit.cpp", "run/run_files.hpp"));
    EXPECT_TRUE(breaks("summary/junit.cpp", "traces/show.hpp"));
    EXPECT_TRUE(breaks("support/options.cpp", "options/raft_choice.hpp"));
    EXPECT_FALSE(breaks("commands/run.cpp", "commands/commands.hpp"));
    EXPECT_FALSE(breaks("commands/run.cpp", "support/options.hpp"));
    EXPECT_FALSE(breaks("replay/replay.cpp", "replay/to_shrink.hpp"));
    EXPECT_FALSE(breaks("replay/replay.cpp", "options/raft_choice.hpp"));
    EXPECT_FALSE(breaks("main.cpp", "commands/commands.hpp"));
}

TEST(DependencyRule, AllowsSystemHeadersOnlyInTheirLayers) {
    const auto breaks = [](std::string path, const std::string& header) {
        return !found(broken_dependencies, std::move(path), "#include <" + header + ">\n").empty();
    };
    EXPECT_TRUE(breaks("raft/core/log.cpp", "nlohmann/json.hpp"));
    EXPECT_TRUE(breaks("sim/world/world.cpp", "thread"));
    EXPECT_TRUE(breaks("kv/store/store.cpp", "unordered_map"));
    EXPECT_TRUE(breaks("scenarios/language/parse/parser.cpp", "fstream"));
    EXPECT_TRUE(breaks("scenarios/run/run.cpp", "boost/program_options.hpp"));
    EXPECT_TRUE(breaks("sim/world/world.cpp", "unistd.h"));
    EXPECT_TRUE(breaks("tests/kv/store/store_test.cpp", "format")) << "in no layer";
    EXPECT_FALSE(breaks("raft/core/log.cpp", "ranges"));
    EXPECT_FALSE(breaks("raft/core/log.cpp", "vector"));
    EXPECT_FALSE(breaks("sim/trace/deflate/deflate.cpp", "libdeflate.h"));
    EXPECT_TRUE(breaks("sim/world/world.cpp", "libdeflate.h"));
    EXPECT_FALSE(breaks("scenarios/run/explore.cpp", "thread"));
    EXPECT_FALSE(breaks("tools/whitewater/main.cpp", "boost/program_options.hpp"));
}

TEST(Libraries, NeitherPrintNorParseOptions) {
    for (const std::string path :
         {"scenarios/host/files.cpp", "scenarios/rafts/guest.cpp", "scenarios/campaign/search.cpp",
          "tools/analysis/diff/compare.cpp"}) {
        for (const char* code : {"fmt::print(text);", "std::cerr << text;", "fputs(text, stderr);",
                                 "tools::print_err(text);"})
            EXPECT_NE(found(banned_words, path, code), "") << path << ": " << code;
        for (const char* code : {"#include <boost/program_options.hpp>\n",
                                 "#include \"tools/whitewater/support/output/print.hpp\"\n"})
            EXPECT_NE(found(broken_dependencies, path, code), "") << path << ": " << code;
        EXPECT_EQ(found(banned_words, path, "notifier.note(text);"), "") << path;
    }
}

TEST(DependencyRule, KeepsTheCheckMacroOutOfInstalledHeaders) {
    const std::string include = "#include \"sim/base/check.hpp\"\n";
    EXPECT_NE(found(broken_dependencies, "sim/base/result.hpp", include), "");
    EXPECT_NE(found(broken_dependencies, "kv/linearizability/models/queue.hpp", include), "");
    EXPECT_EQ(found(broken_dependencies, "sim/base/result.cpp", include), "");
    EXPECT_NE(found(broken_dependencies, "scenarios/testing/rapidcheck.hpp", include), "");
    EXPECT_EQ(found(broken_dependencies, "tools/whitewater/traces/show.hpp", include), "");
}

TEST(BannedWords, FindsEachInCode) {
    for (const char* code : {"std::unordered_map<int, int> m;",
                             "std::hash<int> h;",
                             "std::random_device d;",
                             "std::mt19937_64 g;",
                             "std::uniform_int_distribution<> d;",
                             "std::shuffle(a, b, g);",
                             "int x = rand();",
                             "float x;",
                             "double x;",
                             "long double x;",
                             "std::getenv(name);",
                             "auto t = std::chrono::steady_clock::now();",
                             "auto t = std::time(nullptr);",
                             "std::thread t;",
                             "thread_local int x;",
                             "std::uintptr_t a;",
                             "std::map<Node*, int> m;",
                             "std::set<const Node*> s;",
                             "std::flat_set<Node*> s;",
                             "std::ranges::shuffle(v, g);",
                             "std::ranges::sample(v, out, 2, g);",
                             "ranges::shuffle(v, g);",
                             "std::jthread t;",
                             "std::format(x);"})
        EXPECT_NE(found(banned_words, "kv/store/store.cpp", code), "") << code;
}

TEST(BannedWords, AreReportedWithLineAndReason) {
    EXPECT_EQ(found(banned_words, "raft/core/log.cpp", "// ok\n\nfloat x;\n"),
              "raft/core/log.cpp:3: 'float': rounds differently between machines; use integers\n");
}

TEST(BannedWords, AreAllowedInCommentsStringsAndLongerNames) {
    for (const char* code :
         {"// a double vote", "f(\"float\");", "int double_vote;", "hash<Bytes> h;", "my::hash(x);",
          "int rand_;", "Time World::now() const;", "std::map<int, Node*> m;",
          "std::map<std::string, int> m;", "int time;", "std::ranges::sort(v);",
          "draws.shuffle(v);", "#include <float.h>"})
        EXPECT_EQ(found(banned_words, "sim/world/world.cpp", code), "") << code;
}

TEST(BannedWords, DependOnTheLayer) {
    EXPECT_EQ(found(banned_words, "scenarios/run/explore.cpp", "std::thread t;"), "");
    EXPECT_EQ(found(banned_words, "tests/sim/network/network_test.cpp", "double x;"), "");
    EXPECT_NE(found(banned_words, "scenarios/language/parse/parser.cpp", "double x;"), "");
    EXPECT_NE(found(banned_words, "scenarios/run/explore.cpp", "std::format(x);"), "");
    EXPECT_NE(found(banned_words, "tools/whitewater/main.cpp", "std::println(text);"), "");
    EXPECT_NE(found(banned_words, "tools/whitewater/main.cpp", "fmt::print(text);"), "");
    EXPECT_EQ(
        found(banned_words, "tools/whitewater/support/output/print.cpp", "std::fwrite(text);"), "");
}

}  // namespace
}  // namespace whitewater::source::rules_test
