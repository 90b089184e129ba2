// Tests libraries by name and their coverage, with a builder that needs no toolchain.
#include "scenarios/rafts/build/coverage.hpp"
#include "tests/tools/whitewater/adapters/support.hpp"

namespace whitewater::tools::libraries_test {
namespace {

namespace fs = std::filesystem;

// Its version is its argument, and it never elects a leader. It counts one statement for each V.
const char* const idle_raft = R"(
while True:
    frame = read()
    if frame[:1] == b"H":
        write("H", 1, "mine", sys.argv[1])
    elif frame[:1] == b"V":
        with open(frame[9:] + b"/runs", "a") as runs:
            runs.write("\n")
        write("V")
    elif frame[:1] != b"C":
        write("D", 1)
)";

const char* const builder = R"sh(#!/bin/sh
[ "$1" = coverage ] &&
    exec printf 'a.x\t1\tstep\t8\t%s\na.x\t9\tvote\t2\t0\n' "$(wc -l < "$3/runs")"
case "$3 $4" in
    "--version main") version=2.1.0 ;;
    "--version 9.9.9") echo "no such version" >&2 && exit 2 ;;
    --version*) version=$4 ;;
    --source*) version=$(cat "$4/version") ;;
    *) version=1.0.0 ;;
esac
printf '#!/bin/sh\nexec %s %s\n' "$(cat command)" "$version" > "$2/adapter"
chmod +x "$2/adapter"
)sh";

class NamedLibrary : public ::testing::Test {
  protected:
    NamedLibrary() {
        fs::remove_all(root);
        fs::create_directories(adapter);
        ::setenv("XDG_CACHE_HOME", (root + "/cache").c_str(), 1);
        ::setenv("WHITEWATER_TRUST_FOLDERS", "1", 1);
        write("library.json",
              R"({"format": 1, "library": "mine", "version": "1.0.0", "builder": "builder"})");
        write("command", python_program(idle_raft));
        write("builder", builder);
        fs::permissions(adapter + "/builder", fs::perms::owner_all);
    }
    ~NamedLibrary() override {
        ::unsetenv("XDG_CACHE_HOME");
        ::unsetenv("WHITEWATER_TRUST_FOLDERS");
    }

    void write(const std::string& name, const std::string& text) const {
        write_bytes(adapter + "/" + name, as_bytes(text));
    }
    CommandResult with(int (*command)(const std::vector<std::string>&),
                       std::vector<std::string> words) const {
        words.insert(words.end(), {short_scenario(), "--raft", adapter});
        return result_of(command, words);
    }
    static void expect_refused(const CommandResult& result, const char* words) {
        EXPECT_EQ(result.code, 2);
        EXPECT_HAS(result.err, words);
    }
    std::string failure_found_with(std::vector<std::string> words) const {
        words.insert(words.end(), {"--seed=1", "--no-shrink", "--out", out});
        EXPECT_EQ(with(explore_command, words).code, 4);
        return fs::directory_iterator(out + "/failures")->path();
    }

    const std::string root = temporary_file("it's here");
    const std::string adapter = root + "/adapter";
    const std::string out = root + "/out";
};

TEST_F(NamedLibrary, FolderOfAFailureKeepsTheExactVersionUnlessAnotherIsAskedFor) {
    const std::string failure = failure_found_with({"--raft-version", "main"});
    EXPECT_HAS(testing::read_file(failure + "/REPRODUCE"), "--raft-version 2.1.0");
    fs::remove_all(root + "/cache");
    EXPECT_HAS(result_of(replay_command, {failure}).out, "mine 2.1.0");
    EXPECT_HAS(result_of(replay_command, {failure, "--raft-version=3.0.0"}).out, "mine 3.0.0");
}

TEST_F(NamedLibrary, ChangedCheckoutIsBuiltAgainAndAMissingOneIsNamed) {
    fs::create_directory(adapter + "/fork");
    write("fork/version", "before");
    const std::string failure = failure_found_with({"--raft-source", adapter + "/fork"});
    write("fork/version", "after");
    EXPECT_HAS(result_of(replay_command, {failure}).out, "mine after");
    fs::rename(adapter + "/fork", root + "/moved");
    expect_refused(result_of(replay_command, {failure}), "name it with --raft-source");
    EXPECT_HAS(result_of(replay_command, {failure, "--raft-source", root + "/moved"}).out,
               "mine after");
}

TEST_F(NamedLibrary, MistakesAreRefusedWithTheirRemedy) {
    expect_refused(with(run_command, {"--raft-version=9.9.9"}), "no such version");
    expect_refused(with(run_command, {"--raft-version=1;2"}), "is not a version");
    expect_refused(with(run_command, {"--raft-source=nowhere"}), "there is no folder nowhere");
    expect_refused(with(run_command, {"--raft-source=.", "--raft-version=1"}),
                   "cannot be combined");
    expect_refused(result_of(explore_command, {"--swarm", "--raft-version=1"}), "needs a library");
    expect_refused(result_of(explore_command, {"--swarm", "--raft=@ectd"}), "did you mean '@etcd'");
    expect_refused(result_of(explore_command, {"--swarm", "--raft=etcd"}), "did you mean '@etcd'");
    expect_refused(result_of(explore_command, {"--swarm", "--raft", root}), "--raft-source DIR");
    ::setenv("XDG_CACHE_HOME", (adapter + "/builder").c_str(), 1);
    expect_refused(with(run_command, {}), "set XDG_CACHE_HOME");
    write("library.json", R"({"builder": 7})");
    expect_refused(with(run_command, {}), "library.json: \"builder\": type must be string");
    write("library.json", R"({"format": 2})");
    expect_refused(with(run_command, {}), "\"format\" is 2, but this Whitewater reads only 1");
    write("library.json", "{\n,");
    expect_refused(with(run_command, {}), "line 2, column 1");
}

TEST_F(NamedLibrary, CoverageCountsEachRunOfACampaign) {
    const CommandResult result =
        with(explore_command, {"--coverage", "--seeds=1..6", "--no-shrink", "--out", out});
    EXPECT_HAS(result.out, "never ran\n  a.x: vote\ncoverage: 70.0% of the library's statements");
    EXPECT_HAS(testing::read_file(out + "/coverage.tsv"), "a.x\t1\tstep\t8\t7\n");
    EXPECT_HAS(with(explore_command, {"--resume", out}).out, "coverage: 70.0%");
}

TEST_F(NamedLibrary, BuilderThatOutlivesItsCommandCannotReachTheNextBuild) {
    write("builder", "#!/bin/sh\necho \"$2\" > earlier; exit 1");
    expect_refused(with(run_command, {}), "cannot build");
    write("builder", std::string(builder) + "touch \"$(cat earlier)/adapter.so\"; true");
    EXPECT_HAS(with(run_command, {}).out, "mine 1.0.0");
}

TEST(Coverage, LeavesOutWhatTheAdapterReplacesAndSaysSo) {
    const char* table = "raft.go\t1\t(*raft).Step\t3\t2\ntest/deep/net.go\t1\tsend\t5\t0\n";
    EXPECT_EQ(rafts::coverage_summary(table, {"test/*"}).value(),
              "coverage: 66.6% of the library's statements ran, 2 of 3\n"
              "  without 5 that the adapter replaces: test/*\n");
    EXPECT_FALSE(bool(rafts::coverage_summary(table, {"*"})));
    EXPECT_FALSE(bool(rafts::coverage_summary("raft.go\t1\tStep\t3\n", {})));
}

}  // namespace
}  // namespace whitewater::tools::libraries_test
