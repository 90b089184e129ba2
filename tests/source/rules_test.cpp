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

std::string repeated(int times, std::string_view line) {
    std::string text;
    for (int i = 0; i < times; ++i) text += line;
    return text;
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
    EXPECT_TRUE(breaks("campaign/runs/engine.cpp", "commands/commands.hpp"));
    EXPECT_TRUE(breaks("summary/junit.cpp", "campaign/summary.hpp"));
    EXPECT_TRUE(breaks("summary/junit.cpp", "traces/show.hpp"));
    EXPECT_TRUE(breaks("support/files.cpp", "adapters/guest.hpp"));
    EXPECT_FALSE(breaks("commands/run.cpp", "commands/commands.hpp"));
    EXPECT_FALSE(breaks("commands/run.cpp", "support/files.hpp"));
    EXPECT_FALSE(breaks("campaign/plan.cpp", "campaign/runs/engine.hpp"));
    EXPECT_FALSE(breaks("campaign/plan.cpp", "adapters/guest.hpp"));
    EXPECT_FALSE(breaks("main.cpp", "commands/commands.hpp"));
}

TEST(FolderRule, CountsOnlyTheSourcesDirectlyInAFolder) {
    std::vector<SourceFile> files(30, {"sim/a.cpp", ""});
    files.push_back({"sim/README.md", ""});
    files.push_back({"sim/disk/a.cpp", ""});
    EXPECT_EQ(to_text(full_folders(files)), "");
    files.push_back({"sim/a.hpp", ""});
    EXPECT_EQ(to_text(full_folders(files)), "sim/:1: a folder has 31 sources; at most 30\n");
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
    EXPECT_TRUE(breaks("tests/kv/store/store_test.cpp", "ranges")) << "in no layer";
    EXPECT_FALSE(breaks("raft/core/log.cpp", "vector"));
    EXPECT_FALSE(breaks("sim/trace/deflate/deflate.cpp", "libdeflate.h"));
    EXPECT_TRUE(breaks("sim/world/world.cpp", "libdeflate.h"));
    EXPECT_FALSE(breaks("scenarios/run/explore.cpp", "thread"));
    EXPECT_FALSE(breaks("tools/whitewater/main.cpp", "boost/program_options.hpp"));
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
                             "std::ranges::sort(v);",
                             "std::bit_cast<int>(x);",
                             "co_await x;",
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
          "std::map<std::string, int> m;", "int time;", "#include <float.h>"})
        EXPECT_EQ(found(banned_words, "sim/world/world.cpp", code), "") << code;
}

TEST(BannedWords, DependOnTheLayer) {
    EXPECT_EQ(found(banned_words, "scenarios/run/explore.cpp", "std::thread t;"), "");
    EXPECT_EQ(found(banned_words, "tests/sim/network/network_test.cpp", "double x;"), "");
    EXPECT_NE(found(banned_words, "scenarios/language/parse/parser.cpp", "double x;"), "");
    EXPECT_NE(found(banned_words, "scenarios/run/explore.cpp", "std::jthread t;"), "");
    EXPECT_NE(found(banned_words, "tools/whitewater/main.cpp", "fmt::print(text);"), "");
    EXPECT_EQ(
        found(banned_words, "tools/whitewater/support/output/print.cpp", "std::fwrite(text);"), "");
}

TEST(BooleanParameters, AreFound) {
    for (const char* code :
         {"void f(bool on);", "void f(int x, bool on) {}", "void f(const bool on, int x);",
          "void f(bool on = true);", "void f(\n    bool on)"})
        EXPECT_EQ(
            found(boolean_parameters, "sim/world/world.hpp", code).find("sim/world/world.hpp:"), 0U)
            << code;
}

TEST(BooleanParameters, DoNotIncludeMembersResultsOrTemplateArguments) {
    for (const char* code :
         {"bool f(int x);", "struct A { bool on = true; };", "std::pair<int, bool> p;",
          "if (bool ok = f(); ok) g();", "std::function<bool(int)> f;", "static_cast<bool>(x)"})
        EXPECT_EQ(found(boolean_parameters, "sim/world/world.hpp", code), "") << code;
}

TEST(BooleanParameters, AreAllowedInConversions) {
    const auto takes_one = [](std::string code) {
        return !found(boolean_parameters, "sim/world/world.hpp", std::move(code)).empty();
    };
    EXPECT_FALSE(takes_one("namespace a { Switch as_switch(bool on) { return {}; } }"));
    EXPECT_FALSE(takes_one("namespace a { Switch as_switch(const bool on); }"));
    EXPECT_TRUE(takes_one("namespace a { void switch_to(bool on); }"));
    EXPECT_TRUE(takes_one("struct World { explicit World(bool traced); };"));
    EXPECT_TRUE(takes_one("struct World { int x; World(bool traced); };"));
    EXPECT_TRUE(takes_one("namespace a { Switch as_switch(bool on, int x); }"));
}

TEST(LongLines, CountCharactersNotBytes) {
    const std::string exact = repeated(100, "x") + "\n";
    EXPECT_EQ(found(long_lines, "a.scenario", exact), "");
    EXPECT_EQ(found(long_lines, "a.scenario", "\n" + repeated(101, "x")),
              "a.scenario:2: 101 columns; at most 100\n");
    EXPECT_EQ(found(long_lines, "a.cpp", repeated(100, "\xC3\xA9")), "");
    EXPECT_NE(found(long_lines, "a.cpp", repeated(101, "\xC3\xA9")), "");
}

TEST(LongFunctions, HaveMoreThanSeventyLines) {
    const auto function = [](int lines) {
        return "\nvoid f() {\n" + repeated(lines - 2, "    g();\n") + "}\n";
    };
    EXPECT_EQ(found(long_functions, "a.cpp", function(70)), "");
    EXPECT_EQ(found(long_functions, "a.cpp", function(71)),
              "a.cpp:2: a function has 71 lines of code; at most 70\n");
    const std::string commented = repeated(68, "    // why\n    g();  // and how\n\n");
    EXPECT_EQ(found(long_functions, "a.cpp", "void f() {\n" + commented + "}\n"), "");
    EXPECT_NE(found(long_functions, "a.cpp", "void f() {\n" + commented + "    g();\n}\n"), "");
    EXPECT_EQ(
        found(long_functions, "a.hpp", "struct S {\n" + repeated(80, "    int x;\n") + "};\n"), "");
}

TEST(LongFiles, HaveMoreThanFourHundredLinesOfCode) {
    EXPECT_EQ(found(long_files, "a.cpp", repeated(600, "// why\nint x;\n\n")), "");
    EXPECT_EQ(found(long_files, "a.cpp", repeated(601, "int x;  // why\n")),
              "a.cpp:601: a file has 601 lines of code; at most 600\n");
}

// Returns the clashes between `text`, in the file `path`, and a struct Vote in raft/vote.hpp.
std::string clashes_with_vote(const std::string& text, const std::string& path = "kv/a.cpp") {
    return to_text(shared_type_names(
        {{"raft/vote.hpp", "namespace raft {\nstruct Vote {};\n}\n"}, {path, text}}));
}

TEST(TypeNames, MustDifferInAllNamespaces) {
    EXPECT_EQ(clashes_with_vote("namespace kv {\nnamespace {\n\nclass Vote {};\n}\n}\n"),
              "kv/a.cpp:4: 'Vote' also names a type in raft/vote.hpp:2: rename the newer one\n");
    for (const char* text :
         {"enum class Vote : int { yes };", "enum Vote { yes };", "using Vote = int;",
          "class Vote final : public Base {};", "class [[nodiscard]] Vote {};",
          "struct alignas(64) Vote {};", "template <class T = Box<int>>\nstruct Vote {};",
          "void f() { if (x) {} }\nstruct Vote {};", "using Vote = std::vector<raft::Vote>;",
          "extern \"C\" {\nstruct Vote {};\n}"})
        EXPECT_NE(clashes_with_vote(text), "") << text;
}

TEST(TypeNames, MayRecurWhereNoTypeJoinsANamespace) {
    for (const char* text :
         {"struct Vote;", "using raft::Vote;", "using Vote = raft::Vote;", "// struct Vote {};",
          "struct Ballot { struct Vote {}; };", "struct Ballot::Vote {};", "struct Vote::Part {};",
          "void f() { using Vote = int; }", "template <>\nstruct Vote<int> {};",
          "template <class Vote>\nvoid f() {}", "struct Vote last_vote() {}"})
        EXPECT_EQ(clashes_with_vote(text), "") << text;
}

TEST(TypeNames, AreComparedWithinOneProgram) {
    const std::string vote = "struct Vote {};";
    EXPECT_NE(clashes_with_vote(vote, "tools/server/a.cpp"), "");
    for (const char* path : {"tests/kv/a.cpp", "tools/kits/cpp/a.hpp"})
        EXPECT_EQ(clashes_with_vote(vote, path), "") << path;
    EXPECT_EQ(
        shared_type_names({{"tools/kits/cpp/a.hpp", vote}, {"tools/kits/cpp/b.hpp", vote}}).size(),
        1U);
}

TEST(TypeNames, CountARepeatedAliasOnce) {
    const SourceFile first{"kv/a.cpp", "using Id = int;"};
    EXPECT_EQ(to_text(shared_type_names({first, {"kv/b.cpp", "using Id =\n    int;"}})), "");
    EXPECT_NE(to_text(shared_type_names({first, {"kv/b.cpp", "using Id = long;"}})), "");
}

TEST(TypeNames, CountTheBranchesOfAnIfOnce) {
    const std::string branches = "#if A\nstruct Id {};\n#else\nstruct Id {};\n#endif\n";
    const std::string namespaces = "namespace a { struct Id {}; }\nnamespace b { struct Id {}; }\n";
    EXPECT_EQ(to_text(shared_type_names({{"kv/a.cpp", branches}})), "");
    EXPECT_NE(to_text(shared_type_names({{"kv/a.cpp", namespaces}})), "");
}

TEST(TypeNames, AllowAnOldClashButNoFurtherType) {
    const std::string guest = "class Guest {};";
    std::vector<SourceFile> files = {{"raft/a.hpp", guest}, {"tools/whitewater/a.hpp", guest}};
    EXPECT_EQ(to_text(shared_type_names(files)), "");
    files.push_back({"kv/a.hpp", guest});
    EXPECT_NE(to_text(shared_type_names(files)), "");
}

TEST(OpeningSentence, IsRequired) {
    for (const char* text : {"", "#include <vector>\n", "\n// Too late.\n", "// No full stop\n",
                             "# A scenario's comment.\n", "//\n// A sentence.\n"})
        EXPECT_NE(found(missing_opening_sentence, "raft/core/log.hpp", text), "") << text;
}

TEST(Java, FollowsTheRulesOfSize) {
    EXPECT_EQ(found(long_files, "A.java", repeated(600, "/**\n * Why.\n */\nint x;\n")), "");
    EXPECT_NE(found(long_files, "A.java", repeated(601, "int x;\n")), "");
}

TEST(Java, OpensWithTheJavadocOfItsClass) {
    EXPECT_EQ(found(missing_opening_sentence, "A.java", "package a;\n/**\n * A log.\n */\n"), "");
    EXPECT_NE(found(missing_opening_sentence, "A.java", "class A {\n  /** A field. */\n"), "");
}

TEST(OpeningSentence, MayBeLongOrAQuestion) {
    for (const char* text : {"// The log.\n#pragma once\n", "// The log\n// of entries.\n",
                             "// Is it a leader?\n", "// Version 1.5 of the log. And more\n"})
        EXPECT_EQ(found(missing_opening_sentence, "raft/core/log.hpp", text), "") << text;
    EXPECT_EQ(found(missing_opening_sentence, "a.scenario", "# A leader emerges.\n"), "");
}

}  // namespace
}  // namespace whitewater::source::rules_test
