// Tests that sources share a unit only if no name can change its meaning there.
#include "tools/dev/unite/units.hpp"

#include <gtest/gtest.h>

namespace whitewater::source {
namespace {

using Files = std::map<std::string, std::string>;

// Returns the units of these files, such as "a.cpp b.cpp | c.cpp".
std::string units_of(Files files) {
    std::vector<std::string> sources;
    for (const auto& file : files)
        if (file.first.ends_with(".cpp")) sources.push_back(file.first);
    std::string text;
    for (const Unit& unit :
         Uniter([&](const std::string& path) { return files[path]; }).unite(sources)) {
        if (!text.empty()) text += "| ";
        for (const std::string& source : unit.sources) text += source + " ";
    }
    return text.substr(0, text.size() - 1);
}

TEST(Units, JoinSourcesThatShareNoNames) {
    EXPECT_EQ(units_of({{"a.cpp", "namespace { int f(int); } int a() { return f(1); }"},
                        {"b.cpp", "namespace { int g(int); } int b() { return g(1); }"}}),
              "a.cpp b.cpp");
}

TEST(Units, SeparatePrivateOverloads) {
    const std::string wide = "namespace { int f(long); } int b() { return f(1); }";
    for (const char* narrow : {"namespace { int f(int x) { return x; } }", "static int f(int);",
                               "namespace x { [[nodiscard]] inline std::vector<int> f(int); }",
                               "template <class T = int> int f(T x, int y = 0) { return x; }",
                               "namespace { const auto f = [](int) { return 1; }; }"})
        EXPECT_EQ(units_of({{"a.cpp", narrow}, {"b.cpp", wide}}).find("a.cpp b.cpp"),
                  std::string::npos)
            << narrow;
}

TEST(Units, SeparateAFunctionThatIsPassedFromItsOverloads) {
    EXPECT_EQ(units_of({{"a.cpp", "#include \"a.hpp\"\n"},
                        {"a.hpp", "bool is_odd(int, int);"},
                        {"b.cpp", "static bool is_odd(int); int b() { return count(is_odd); }"}}),
              "a.cpp | b.cpp");
}

TEST(Units, SeparateAPrivateFunctionFromATemplateInANeighborsHeader) {
    EXPECT_EQ(units_of({{"a.cpp", "#include \"outer.hpp\"\n"},
                        {"outer.hpp", "#include \"print.hpp\"\n"},
                        {"print.hpp",
                         "template <class T> decltype(auto) escaped(const T& x) { return x; }"},
                        {"b.cpp",
                         "namespace { std::string escaped(std::string_view); }"
                         "auto b(std::string s) { return escaped(s); }"}}),
              "a.cpp | b.cpp");
}

TEST(Units, SeparateOverloadsInTwoHeadersUnlessTheCallerIncludesBoth) {
    Files files = {{"a.cpp", "#include \"a.hpp\"\n"},
                   {"a.hpp", "namespace x { int f(int); }"},
                   {"b.cpp", "#include \"b.hpp\"\nint b() { return x::f(1); }"},
                   {"b.hpp", "namespace x { int f(long); }"}};
    EXPECT_EQ(units_of(files), "a.cpp | b.cpp");
    files["b.cpp"].insert(0, "#include \"a.hpp\"\n");
    EXPECT_EQ(units_of(files), "b.cpp a.cpp");
}

TEST(Units, FollowCallsThroughAliasesAndTheGlobalScope) {
    for (const char* caller : {"namespace y = x; int b() { return 1 + y::f(1); }",
                               "int b() { return ::f(1); }", "int b() { g(::f(1)); }"})
        EXPECT_EQ(units_of({{"a.cpp", "#include \"a.hpp\"\n"},
                            {"a.hpp", "namespace x { int f(int); } using x::f;"},
                            {"b.cpp", caller}}),
                  "a.cpp | b.cpp")
            << caller;
}

TEST(Units, FollowCallsInHeadersAndMacros) {
    for (const char* header : {"inline int g() { return f(1); }", "#define G() \\\n  1 + f(1)\n",
                               "template <class T> int g(T t) { return f(t); }"})
        for (const char* neighbor : {"#include \"a.hpp\"\n", "static int f(int);"})
            EXPECT_NE(units_of({{"a.cpp", neighbor},
                                {"a.hpp", "int f(int);"},
                                {"b.cpp", "#include \"b.hpp\"\n"},
                                {"b.hpp", header}})
                          .find('|'),
                      std::string::npos)
                << header << neighbor;
}

TEST(Units, KeepASourceWithAMacroAlone) {
    EXPECT_EQ(units_of({{"a.cpp", ""}, {"b.cpp", "#define NDEBUG\n#include <cassert>\n"}}),
              "a.cpp | b.cpp");
}

TEST(Units, KnowTheNamespaceOfAQualifiedDefinition) {
    EXPECT_EQ(units_of({{"a.cpp", "namespace x::y { namespace { int limit = 2; } }"},
                        {"b.cpp", "int x::y::b() { return limit; }"}}),
              "b.cpp a.cpp");
}

TEST(Units, JoinAnOverloadThatTheCallerCannotReach) {
    const auto units_with = [](const std::string& header) {
        return units_of({{"a.cpp", "#include \"a.hpp\"\n"},
                         {"a.hpp", header},
                         {"b.cpp", "static int f(long); int b() { return f(1) + x.g(); }"}});
    };
    EXPECT_EQ(units_with("struct Time {}; int f(Time);"), "a.cpp b.cpp");
    EXPECT_EQ(units_with("int f(int, int); int g();"), "a.cpp b.cpp");
    EXPECT_EQ(units_with("struct A { int f(int); }; // int f(int);"), "a.cpp b.cpp");
    EXPECT_EQ(units_with("struct Time { explicit Time(int); }; int f(Time);"), "a.cpp b.cpp");
    EXPECT_EQ(units_with("struct Time { Time(int); }; int f(Time);"), "a.cpp | b.cpp");
    EXPECT_EQ(units_with("template <class T> requires(sizeof(T) < 4) int f(T);"), "a.cpp | b.cpp");
    EXPECT_EQ(units_with("using Time = int; int f(Time);"), "a.cpp | b.cpp");
    EXPECT_EQ(units_with("struct Time {}; int f(int, Time = {});"), "a.cpp | b.cpp");
    EXPECT_EQ(units_with("template <class... T> int f(int, T... rest);"), "a.cpp | b.cpp");
}

TEST(Units, PutASourceBeforeThePrivateNamesThatCouldHideItsOwn) {
    const auto units_with = [](const std::string& neighbor) {
        return units_of({{"a.cpp", "#include \"x.hpp\"\nnamespace x::y { " + neighbor + " }"},
                         {"b.cpp",
                          "#include \"x.hpp\"\n"
                          "namespace x::y { Size b() { close(z::one); return f(limit); } }"},
                         {"x.hpp",
                          "namespace x { using Size = long; int limit = 1; int f(long); }"
                          "namespace z { int f(int); }"}});
    };
    EXPECT_EQ(units_with(""), "a.cpp b.cpp");
    EXPECT_EQ(units_with("namespace elsewhere { using namespace std; }"), "a.cpp b.cpp");
    for (const char* neighbor :
         {"namespace { using Size = char; }", "struct Size {};", "constexpr int limit = 2;",
          "namespace z {}", "enum { other, limit };", "const int other = 1, limit = 2;",
          "int f(int);", "extern int f(int);", "static void close(int);", "using z::f;",
          "using std::f;", "using namespace std;", "using namespace z;", "\n#define limit 2\n"})
        EXPECT_NE(units_with(neighbor), "a.cpp b.cpp") << neighbor;
}

TEST(Units, BeginWithAllHeadersAndSayWhyASourceIsApart) {
    Files files = {{"a.cpp", "#include \"a.hpp\"\nstatic int f(int);"},
                   {"b.cpp", "#include \"b.hpp\"\nstatic int f(long);"},
                   {"c.cpp", "#include \"c.hpp\"\n"}};
    const std::vector<Unit> units = Uniter([&](const std::string& path) {
                                        return files[path];
                                    }).unite({"a.cpp", "b.cpp", "c.cpp"});
    ASSERT_EQ(units.size(), 2U);
    EXPECT_EQ(text_of(units[0]),
              "// Made by tools/dev/unite.\n#include \"a.hpp\"\n#include \"c.hpp\"\n"
              "#include \"a.cpp\"\n#include \"c.cpp\"\n");
    EXPECT_EQ(units[1].reasons, std::vector<std::string>{"'f' keeps b.cpp apart from a.cpp"});
}

}  // namespace
}  // namespace whitewater::source
