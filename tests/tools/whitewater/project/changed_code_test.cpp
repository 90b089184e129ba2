// Reads sources and the complaints of compilers, in the languages that other tests build slowly.
#include "tools/whitewater/project/test/changed_code.hpp"

#include <gtest/gtest.h>

#include "scenarios/rafts/build/build_process.hpp"

namespace whitewater::tools::changed_code_test {
namespace {

// Returns true if a change of this line touches the function `f`, which begins in line 1.
bool is_in_function(std::uint64_t line, const char* source, const char* file_of_builder = "a") {
    const ChangedFile file{"src/a", "c", code_lines_of(source), {line}};
    return !changed_functions({file}, {{file_of_builder, 1, "Log::f"}}).empty();
}

TEST(AFunction, EndsWithItsOwnBrace) {
    for (const char* source : {"fn f<'a>(x: &'a u8) {\n'}'; \"\\\"}\"; // }\n}\nconst A: u8 = 1;\n",
                               "func f(x interface{},\ny int) { /* } */ _ = `}\\`\n}\nvar a = 1\n",
                               "Log::f() : a_{1'000}\n{\n}\nint a;\n"}) {
        EXPECT_TRUE(is_in_function(3, source)) << source;
        EXPECT_FALSE(is_in_function(4, source)) << source;
    }
}

TEST(AFunction, IsNotMistakenForOneInAFileOfTheSameName) {
    EXPECT_FALSE(is_in_function(1, "void g() {}\n"));
    EXPECT_FALSE(is_in_function(1, "void f() {}\n", "other/a"));
}

TEST(AFailedBuild, NamesEachFileWithAnErrorOnce) {
    EXPECT_EQ(
        rafts::places_of_errors("In file included from a.c:1:\n"
                                "a.c:3:1: warning: unused\n"
                                "my dir/b.h:7:2: error: first\n"
                                "my dir/b.h:9:2: error: second\n"
                                "./disk.go:54:3: undefined: x\n"
                                "warning: unused\n --> src/a.rs:1:1\n"
                                "error[E0308]: types\n   --> src/b.rs:20:5\n"
                                "[ERROR] /p/A.java:[12,5] cannot find symbol\n"),
        (std::vector<std::string>{"my dir/b.h:7", "disk.go:54", "src/b.rs:20", "/p/A.java:12"}));
}

}  // namespace
}  // namespace whitewater::tools::changed_code_test
