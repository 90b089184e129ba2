// Compares each output with the inputs, the other outputs, and the file that it would replace.
#include "scenarios/host/outputs.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <optional>
#include <span>
#include <system_error>

#include "kv/linearizability/readers/formats.hpp"
#include "scenarios/host/file_writer.hpp"
#include "scenarios/host/input.hpp"
#include "scenarios/language/scenario.hpp"
#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/file.hpp"

namespace whitewater::host {

namespace fs = std::filesystem;

namespace {

// Returns true if writing to this name would lose data. Output to /dev/stdout is appended, even if
// the shell has redirected it to a file.
bool has_contents(const std::string& name) {
    std::error_code none;
    return fs::is_regular_file(name, none) && !fs::is_empty(name, none) &&
           descriptor_named(name) < 0;
}

// Returns why the output must not replace the file that has its name, or nullopt if it may.
std::optional<std::string> reason_to_keep(const OutputFile& output) {
    if (!has_contents(output.name)) return std::nullopt;
    const FileKind found = kind_of_file(output.name);
    if (found == output.kind && found != FileKind::other) return std::nullopt;
    if (found == FileKind::scenario) return "looks like a scenario";
    if (found == FileKind::history) return "looks like a history";
    if (output.source == NameSource::derived) return "this command didn't write";
    return std::nullopt;
}

// Returns a sentence for each reason why the output can't be written.
std::vector<std::string> obstacles_to(const OutputFile& output, const Words& inputs,
                                      std::span<const OutputFile> earlier_outputs, Dash dash) {
    const std::string& name = output.name;
    if (name.empty()) return {"the file name is empty"};
    if (name == "-" && dash == Dash::is_standard_output) return {};
    if (name == "-")
        return {"cannot write to standard output; name a file (./- if it is called '-')"};
    std::vector<std::string> obstacles;
    std::error_code none;
    const std::string folder = end_of_links(name).parent_path();
    if (fs::is_directory(name, none))
        obstacles.push_back(fmt::format("cannot write {}: this is a folder", name));
    else if (output.source == NameSource::given && !fs::is_directory(folder, none))
        obstacles.push_back(fmt::format("cannot write {}: there is no folder {}", name, folder));
    for (const std::string& input : inputs)
        if (is_one_file(name, input))
            obstacles.push_back(
                fmt::format("writing '{}' would overwrite the input '{}'", name, input));
    for (const OutputFile& other : earlier_outputs)
        if (is_one_file(name, other.name))
            obstacles.push_back(
                fmt::format("'{}' is already the output of {}", name, other.option));
    if (!obstacles.empty()) return obstacles;
    const std::optional<std::string> reason = reason_to_keep(output);
    if (!reason) return {};
    return {
        fmt::format("this would overwrite '{}', which {}; move that file away, or choose "
                    "another name for the output",
                    name, *reason)};
}

}  // namespace

bool is_one_file(const std::string& a, const std::string& b) {
    std::error_code none;
    const bool is_there = fs::exists(a, none) && fs::exists(b, none);
    if (is_there) return fs::is_regular_file(a, none) && fs::equivalent(a, b, none);
    return end_of_links(a) == end_of_links(b);
}

bool has_foreign_standard_error(const std::string& trace_file) {
    if (!has_contents(standard_error_file(trace_file))) return false;
    return !has_contents(trace_file) || kind_of_file(trace_file) != FileKind::trace;
}

std::vector<Diagnostic> output_errors(const Words& inputs, const std::vector<OutputFile>& outputs,
                                      Dash dash) {
    std::vector<Diagnostic> errors;
    for (std::size_t i = 0; i < outputs.size(); ++i)
        for (const std::string& obstacle :
             obstacles_to(outputs[i], inputs, {outputs.data(), i}, dash))
            errors.push_back(about(outputs[i].option, obstacle));
    return errors;
}

// Tests the beginning of a file for each format that Whitewater reads or writes.

namespace {

// A user's own page may have the same title, but hardly the same content security policy.
bool holds_replay_page(std::string_view text) {
    const std::string_view head = text.substr(0, 2'000);
    return head.contains("<title>Whitewater</title>") && head.contains("default-src 'none'");
}

// Markdown with only headings parses as a scenario with only comments, so this requires a step.
bool holds_scenario(std::string_view text, const std::string& name) {
    if (name.ends_with(".scenario")) return true;
    const Result<scenarios::Scenario> scenario = scenarios::parse(text, name);
    return scenario && !scenario->steps.empty();
}

// detect_format() alone accepts any JSON, such as an export for Perfetto, and any Markdown.
bool holds_history(std::string_view text, const std::string& name) {
    if (name.ends_with(".edn") || name.ends_with(".jsonl"))
        return linearizability::detect_format(text).has_value();
    const Result<linearizability::Log> log = linearizability::read_logs({{text, name}});
    return log && !log->operations.empty();
}

}  // namespace

FileKind kind_of_file(const std::string& name) {
    const Result<Bytes> bytes = read_input(name);
    if (!bytes) return FileKind::other;
    if (sim::is_binary_trace(*bytes) || sim::is_text_trace(*bytes)) return FileKind::trace;
    // The readers of histories skip an event that is cut off, so the first MiB is enough.
    const std::string_view text = as_text(*bytes).substr(0, std::size_t{1} << 20);
    if (text.starts_with(start_of_campaign_page)) return FileKind::campaign_page;
    if (holds_replay_page(text)) return FileKind::replay_page;
    if (holds_scenario(text, name)) return FileKind::scenario;
    return holds_history(text, name) ? FileKind::history : FileKind::other;
}

}  // namespace whitewater::host
