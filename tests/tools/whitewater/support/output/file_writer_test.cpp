// A full disk, a crash, or a signal never damages the file that a command replaces.
#include "scenarios/host/file_writer.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

#include "scenarios/host/files.hpp"
#include "tests/tools/whitewater/support/output/failing_calls.hpp"
#include "tests/tools/whitewater/support/output/replaced_files.hpp"

namespace whitewater::tools::file_writer_test {
namespace {

namespace fs = std::filesystem;

constexpr int most_calls = 1'000;

// Returns the file without the times of JUnit, which differ from run to run.
std::string without_times(const std::string& file) {
    std::string text = testing::read_file(file);
    if (!file.ends_with(".xml")) return text;
    const std::string key = " time=\"";
    for (std::size_t at = text.find(key); at != std::string::npos; at = text.find(key, at))
        text.erase(at, text.find('"', at + key.size()) + 1 - at);
    return text;
}

// Returns what the command writes if nothing fails.
std::string new_text_of(const ReplacedFiles& files, const WritingCommand& one) {
    files.prepare(one);
    const CommandResult result = result_of(one.command, one.words);
    EXPECT_EQ(result.code, 0) << one.file << ": " << result.err;
    EXPECT_TRUE(files.leftovers(one).empty()) << one.file;
    const std::string text = without_times(one.file);
    EXPECT_NE(text, one.old_text) << one.file;
    return text;
}

TEST(FileWriter, KeepsTheOldFileIfAnyCallFails) {
    const ReplacedFiles files;
    for (const WritingCommand& one : files.commands()) {
        const std::string new_text = new_text_of(files, one);
        for (int n = 1; n < most_calls; ++n) {
            files.prepare(one);
            const FailingCalls calls(n, [] { return true; });
            const CommandResult result = result_of(one.command, one.words);
            const std::string text = without_times(one.file);
            if (calls.all_succeeded()) {
                EXPECT_GT(n, 5) << one.file << " was not written with a FileWriter";
                EXPECT_EQ(result.code, 0);
                break;
            }
            EXPECT_EQ(result.code, 74) << one.file << ", call " << n;
            EXPECT_TRUE(result.err.contains("cannot write " + one.file + ": ")) << result.err;
            // After the last call, which syncs the folder, the new file is in place.
            EXPECT_TRUE(text == one.old_text || text == new_text) << one.file << ", call " << n;
            EXPECT_EQ(files.leftovers(one), std::vector<std::string>()) << one.file;
        }
    }
}

// Runs the command in another process, where `event` happens instead of the n-th call. Returns the
// status of that process, and sets `is_over` if there were fewer calls.
int status_of(const WritingCommand& one, int n, void (*event)(), bool& is_over) {
    const pid_t process = ::fork();
    if (process == 0) {
        std::signal(SIGTERM, SIG_DFL);  // `run` may have changed it
        const FailingCalls calls(n, [event] {
            event();
            return false;
        });
        result_of(one.command, one.words);
        ::_exit(calls.all_succeeded() ? 0 : 1);
    }
    int status = 0;
    ::waitpid(process, &status, 0);
    is_over = WIFEXITED(status) && WEXITSTATUS(status) == 0;
    return status;
}

TEST(FileWriter, LeavesTheOldOrTheNewFileIfTheProgramIsKilled) {
    const ReplacedFiles files;
    for (const WritingCommand& one : files.commands()) {
        const std::string new_text = new_text_of(files, one);
        bool is_over = false;
        for (int n = 1; n < most_calls && !is_over; ++n) {
            files.prepare(one);
            status_of(one, n, [] { ::raise(SIGKILL); }, is_over);
            const std::string text = without_times(one.file);
            EXPECT_TRUE(text == one.old_text || text == new_text) << one.file << ", call " << n;
        }
    }
}

TEST(FileWriter, RemovesItsTemporaryFileBeforeASignalEndsTheProgram) {
    const ReplacedFiles files;
    const WritingCommand& one = files.commands()[4];
    bool is_over = false;
    for (int n = 1; n < most_calls; ++n) {
        files.prepare(one);
        const int status = status_of(one, n, [] { ::raise(SIGTERM); }, is_over);
        if (is_over) break;
        EXPECT_TRUE(WIFSIGNALED(status) && WTERMSIG(status) == SIGTERM) << "call " << n;
        EXPECT_EQ(files.leftovers(one), std::vector<std::string>()) << "call " << n;
    }
}

TEST(FileWriter, KeepsPermissionsAndLinks) {
    const std::string file = file_of("file", "old");
    const std::string link = temporary_file("link");
    fs::remove(link);
    fs::create_symlink(fs::path(file).filename(), link);
    constexpr auto permissions = fs::perms::owner_read | fs::perms::owner_write |
                                 fs::perms::group_read | fs::perms::others_exec;
    fs::permissions(file, permissions);
    EXPECT_TRUE(host::write_file(link, "new").has_value());
    EXPECT_TRUE(fs::is_symlink(link));
    EXPECT_EQ(testing::read_file(file), "new");
    EXPECT_EQ(fs::status(file).permissions(), permissions);
    fs::remove(file);
    EXPECT_TRUE(host::write_file(link, "again").has_value());  // the link leads nowhere
    EXPECT_TRUE(fs::is_symlink(link));
    EXPECT_EQ(testing::read_file(file), "again");
}

TEST(FileWriter, WritesDirectlyToDevicesAndStandardOutput) {
    host::FileWriter full("/dev/full");
    full.write("text");
    EXPECT_EQ(full.commit(), "cannot write /dev/full: No space left on device");
    ::testing::internal::CaptureStdout();  // redirects it to a file
    print_out("before ");
    for (const char* name : {"/dev/stdout", "/dev/fd/1", "/proc/self/fd/1"}) {
        host::FileWriter out(name);
        out.write("text ");
        EXPECT_EQ(out.commit(), "");
    }
    print_out("after");
    flush_output();
    EXPECT_EQ(::testing::internal::GetCapturedStdout(), "before text text text after");
}

}  // namespace
}  // namespace whitewater::tools::file_writer_test
