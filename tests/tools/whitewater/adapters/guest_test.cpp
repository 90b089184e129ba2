// Tests `whitewater run` with Rafts that crash, exit, or talk nonsense.
#include <cstdlib>

#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools::guest_test {
namespace {

const char* const scenario = "nodes 3\n\nawait leader within 5s\n";

// Runs three seeds with this adapter or program, and returns the output.
CommandResult run_with(const Words& raft) {
    const std::string file = temporary_file("scenario");
    write_bytes(file, as_bytes(std::string_view(scenario)));
    Words words = {file, "--seeds", "1..3"};
    words.append_range(raft);
    return result_of(run_command, words);
}

CommandResult run_hostile(const char* how) {
    ::setenv("HOSTILE", how, 1);
    CommandResult result = run_with({"--raft", hostile_adapter()});
    ::unsetenv("HOSTILE");
    return result;
}

TEST(HostileGuest, IsAFindingWithASeed) {
    const std::pair<const char*, const char*> cases[] = {
        {"crash", "  safety: crash\n"},
        {"exit", "  safety: exit (crash)\n"},
        {"abort", "  safety: crash\n"},
        {"assertion", "assertion `1 == 2` failed in go_wrong (hostile.c:7)"},
        {"failure", "no more memory"},
        {"receiver", "send() got the receiver 77"},
        {"start", "start() returned NULL"},
    };
    for (const auto& [how, words] : cases) {
        const CommandResult result = run_hostile(how);
        EXPECT_EQ(result.code, 1) << how << result.out << result.err;
        EXPECT_TRUE(result.out.contains(words)) << how << result.out;
        EXPECT_TRUE(result.out.contains("--seed 1 --raft ")) << how << result.out;
        EXPECT_TRUE(result.out.contains("  seed 1  hostile, ")) << how << result.out;
        EXPECT_TRUE(result.out.contains("0 passed, 3 failed")) << how << result.out;
    }
}

TEST(HostileGuest, IsStoppedAtTheLimitOfItsActions) {
    const CommandResult result = run_hostile("endless actions");
    EXPECT_EQ(result.code, 2) << result.out << result.err;
    EXPECT_TRUE(result.out.contains("limit of 1000000 actions")) << result.out;
}

TEST(HostileGuest, ThatDoesNothingElectsNobody) {
    const CommandResult result = run_hostile("refusal");
    EXPECT_EQ(result.code, 4) << result.out;
}

TEST(HostileGuest, IsRefusedIfItsHeaderIsNewer) {
    const CommandResult result = run_hostile("newer header");
    EXPECT_EQ(result.code, 2);
    EXPECT_TRUE(result.err.contains("version 16 of whitewater.h")) << result.err;
}

TEST(HostileGuest, IsRefusedIfItsHeaderCannotDeclareItsNeeds) {
    const CommandResult result = run_hostile("first header with members");
    EXPECT_EQ(result.code, 2);
    EXPECT_TRUE(result.err.contains("build it again")) << result.err;
    EXPECT_EQ(run_hostile("first header").code, 4);  // it runs, and elects nobody
}

TEST(HostileGuest, MustBeASharedObjectWithAnAdapter) {
    EXPECT_EQ(run_with({"--raft", "/no/such/file.so"}).code, 2);
    EXPECT_EQ(run_with({"--raft", testing::project_file("README.md")}).code, 2);
    EXPECT_EQ(run_with({"--raft", hostile_adapter(), "--raft-command", "true"}).code, 2);
}

TEST(HostileProgram, IsRefusedIfItDoesNotSayHello) {
    for (const char* command : {"no_such_program", "true", "yes", "head -c 3 /dev/zero"}) {
        const CommandResult result = run_with({"--raft-command", command});
        EXPECT_EQ(result.code, 2) << command << result.out;
        EXPECT_TRUE(result.err.contains(command)) << result.err;
    }
}

TEST(HostileProgram, IsRefusedIfItSpeaksAnotherVersion) {
    // In version 1, the field after the version would be cut off.
    const std::string hello = R"(printf '\014\000\000\000H\002\000\000\000\000\000\000\000new')";
    const CommandResult result = run_with({"--raft-command", hello + "; cat > /dev/null"});
    EXPECT_EQ(result.code, 2);
    EXPECT_TRUE(result.err.contains("version 2 of the pipe protocol")) << result.err;
}

// Says hello, and then answers the first server with `answer`.
std::string program_that_answers(const std::string& answer) {
    const std::string zeros = R"(\000\000\000)";
    const std::string version = R"(\001\000\000\000\000)" + zeros;
    const std::string name = R"(\005\000\000\000\000)" + zeros + "wrong";
    const std::string hello = R"(\026)" + zeros + "H" + version + name;
    return "printf '" + hello + "'; head -c 60 > /dev/null; " + answer;
}

TEST(HostileProgram, IsStoppedAtTheLimitsOfACall) {
    const std::pair<const char*, const char*> cases[] = {
        {R"(yes abbbN | tr -d '\n' | tr ab '\001\000')", "limit of 1000000 actions"},
        {R"(printf '\000\000\000\100M')", "limit of 128 MiB"},
    };
    for (const auto& [answer, limit] : cases) {
        const CommandResult result =
            run_with({"--raft-command", program_that_answers(answer) + "; cat > /dev/null"});
        EXPECT_EQ(result.code, 2) << answer << result.out << result.err;
        EXPECT_TRUE(result.out.contains(limit)) << result.out;
        EXPECT_TRUE(result.out.contains("0 passed, 3 failed")) << result.out;
    }
}

TEST(HostileProgram, IsAFindingWithASeed) {
    for (const char* answer : {"exit 3", "printf 'nonsense'", R"(printf '\001\000\000\000Z')",
                               R"(printf '\003\000\000\000Dxx')", "kill -9 $$"}) {
        const CommandResult result = run_with({"--raft-command", program_that_answers(answer)});
        EXPECT_EQ(result.code, 1) << answer << result.out << result.err;
        EXPECT_TRUE(result.out.contains("0 passed, 3 failed")) << answer << result.out;
    }
}

}  // namespace
}  // namespace whitewater::tools::guest_test
