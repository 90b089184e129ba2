// Lists the commands that write files.
#include "tests/tools/whitewater/support/output/replaced_files.hpp"

#include "sim/trace/files/binary.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

const char* const history =
    R"({"t":1,"p":1,"e":"invoke","id":"1","f":"put","k":"x","v":"1"}
{"t":2,"p":1,"e":"ok","id":"1"}
)";

}  // namespace

ReplacedFiles::ReplacedFiles() : folder_(temporary_file("replaced")) {
    fs::remove_all(folder_);
    fs::create_directory(folder_);
    const std::string scenario = file_of("scenario", lossy_run);
    const std::string trace = temporary_file("trace");
    write_bytes(trace, sim::to_binary(trace_of_run(lossy_run, 3)));
    const std::string log = file_of("jsonl", history);
    add(run_command, {scenario, "--trace"}, "run.trace");
    add(run_command, {scenario, "--trace"}, "run.jsonl");
    add(run_command, {scenario, "--html"}, "run.html");
    add(run_command, {scenario, "--junit"}, "run.xml");
    add(trace_command, {trace, "--to", "jsonl", "-o"}, "trace.jsonl");
    add(trace_command, {trace, "--to", "binary", "-o"}, "trace.trace");
    add(trace_command, {trace, "--to", "perfetto", "-o"}, "trace.json");
    add(view_command, {trace, "-o"}, "view.html");
    add(view_command, {"-o"}, "start.html");
    add(check_command, {log, "--html"}, "check.html");
    add(check_command, {log, "--order"}, "check.order");
    add(format_command, {"--in-place"}, "format.scenario");
    commands_.back().old_text = "nodes 3\nawait leader within 5s\n";
}

void ReplacedFiles::add(int (*command)(const Words&), Words words, const std::string& name) {
    const std::string file = folder_ / name;
    words.push_back(file);
    commands_.push_back({command, std::move(words), file, "old"});
}

void ReplacedFiles::prepare(const WritingCommand& one) const {
    for (const auto& entry : fs::directory_iterator(folder_)) fs::remove_all(entry);
    write_bytes(one.file, as_bytes(one.old_text));
}

std::vector<std::string> ReplacedFiles::leftovers(const WritingCommand& one) const {
    std::vector<std::string> names;
    for (const auto& entry : fs::directory_iterator(folder_))
        if (entry.path() != one.file) names.push_back(entry.path().filename());
    return names;
}

}  // namespace whitewater::tools
