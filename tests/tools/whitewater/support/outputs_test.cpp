// A command never overwrites its input or writes two outputs to one file.
#include "scenarios/host/outputs.hpp"

#include <filesystem>

#include "sim/trace/files/binary.hpp"
#include "tests/support/project_file.hpp"
#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools::outputs_test {
namespace {

namespace fs = std::filesystem;

std::string trace_on_disk() {
    const std::string file = temporary_file("trace");
    write_bytes(file, sim::to_binary(trace_of_run(lossy_run, 3)));
    return file;
}

std::string scenario_on_disk() {
    const std::string file = temporary_file("scenario");
    write_bytes(file, as_bytes(lossy_run));
    return file;
}

// Creates a symbolic link to the file and returns its name.
std::string link_to(const std::string& file, const std::string& ending) {
    const std::string link = temporary_file(ending);
    fs::remove(link);
    fs::create_symlink(file, link);
    return link;
}

// Expects the command to fail with this error and to leave the file unchanged.
void expect_refused_unchanged(int (*command)(const Words&), const Words& words,
                              const std::string& file, const std::string& error) {
    const std::string before = testing::read_file(file);
    const CommandResult result = result_of(command, words);
    EXPECT_EQ(result.code, 2) << result.out;
    EXPECT_EQ(result.out, "");
    EXPECT_TRUE(result.err.contains(error)) << result.err;
    EXPECT_TRUE(testing::read_file(file) == before) << error;
}

TEST(Outputs, MustNotOverwriteInputs) {
    const std::string trace = trace_on_disk();
    const std::string link = link_to(trace, "link");
    const std::string hard = temporary_file("hard");
    fs::remove(hard);
    fs::create_hard_link(trace, hard);
    for (const std::string& name : {trace, link, hard, fs::relative(trace).string()}) {
        const std::string error =
            "--output: writing '" + name + "' would overwrite the input '" + trace + "'";
        expect_refused_unchanged(view_command, {trace, "-o", name}, trace, error);
        expect_refused_unchanged(trace_command, {trace, "--to", "mermaid", "-o", name}, trace,
                                 error);
    }
    expect_refused_unchanged(view_command, {link, "-o", trace}, trace, "would overwrite");
    const std::string scenario = scenario_on_disk();
    for (const char* option : {"--trace", "--html"})
        expect_refused_unchanged(
            run_command, {scenario, option, scenario}, scenario,
            std::string(option) + ": writing '" + scenario + "' would overwrite");
    for (const char* option : {"--html", "--order"})
        expect_refused_unchanged(check_command, {trace, option, link}, trace, "would overwrite");
}

TEST(Outputs, MustBeDifferentFiles) {
    const std::string scenario = scenario_on_disk();
    const std::string one = temporary_file("one");
    fs::remove(one);
    const std::string link = link_to(one, "link");  // the target does not exist yet
    for (const std::string& other : {one, link}) {
        expect_refused_unchanged(run_command, {scenario, "--trace", one, "--html", other}, scenario,
                                 "--html: '" + other + "' is already the output of --trace");
        EXPECT_FALSE(fs::exists(one));
    }
    const CommandResult result =
        result_of(run_command, {scenario, "--trace", "/dev/null", "--html", "/dev/null"});
    EXPECT_EQ(result.code, 0) << result.err;
    const std::string jsonl = temporary_file("trace.jsonl");
    write_bytes(jsonl, as_bytes(testing::read_file(trace_on_disk())));
    expect_refused_unchanged(view_command, {jsonl, temporary_file("trace")}, jsonl,
                             "is already the output of");
}

TEST(Outputs, MustHaveNames) {
    const std::string scenario = scenario_on_disk();
    expect_refused_unchanged(run_command, {scenario, "--html", ""}, scenario,
                             "--html: the file name is empty");
    expect_refused_unchanged(run_command, {scenario, "--trace", "-"}, scenario,
                             "--trace: cannot write to standard output");
    expect_refused_unchanged(view_command, {"/dev/null"}, scenario, "name the page with -o");
}

TEST(Outputs, GoToStandardOutputIfTheNameIsADash) {
    const std::string trace = trace_on_disk();
    const CommandResult page = result_of(view_command, {trace, "-o", "-"});
    EXPECT_EQ(page.code, 0) << page.err;
    EXPECT_TRUE(page.out.starts_with("<!doctype html>")) << page.out.substr(0, 80);
    EXPECT_FALSE(page.out.contains("open it in a browser"));
    const CommandResult start = result_of(view_command, {"-o", "-"});
    EXPECT_EQ(start.code, 0) << start.err;
    EXPECT_TRUE(start.out.starts_with("<!doctype html>")) << start.out.substr(0, 80);
    const CommandResult lines = result_of(trace_command, {trace, "--to", "jsonl", "-o", "-"});
    EXPECT_EQ(lines.code, 0);
    EXPECT_EQ(lines.out, result_of(trace_command, {trace, "--to", "jsonl"}).out);
    EXPECT_FALSE(fs::exists("-"));
}

}  // namespace
}  // namespace whitewater::tools::outputs_test
