// Tests the beginning of a file for each format that Whitewater reads or writes.
#include "tools/whitewater/support/file_kind.hpp"

#include "kv/linearizability/recorded/log.hpp"
#include "scenarios/language/scenario.hpp"
#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/file.hpp"
#include "tools/whitewater/support/input.hpp"

namespace whitewater::tools {

namespace {

// A user's own page may have the same title, but hardly the same content security policy.
bool holds_replay_page(std::string_view text) {
    const std::string_view head = text.substr(0, 2'000);
    return head.find("<title>Whitewater</title>") != std::string_view::npos &&
           head.find("default-src 'none'") != std::string_view::npos;
}

// Markdown with only headings parses as a scenario with only comments, so this requires a step.
bool holds_scenario(std::string_view text, const std::string& name) {
    if (name.ends_with(".scenario")) return true;
    const Result<scenarios::Scenario> scenario = scenarios::parse(text, name);
    return scenario && !scenario.value().steps.empty();
}

// detect_format() alone accepts any JSON, such as an export for Perfetto, and any Markdown.
bool holds_history(std::string_view text, const std::string& name) {
    if (name.ends_with(".edn") || name.ends_with(".jsonl"))
        return linearizability::detect_format(text).has_value();
    const Result<linearizability::Log> log = linearizability::read_log_in_place(text, name);
    return log && !log.value().operations.empty();
}

}  // namespace

FileKind kind_of_file(const std::string& name) {
    const Result<Bytes> bytes = read_input(name);
    if (!bytes) return FileKind::other;
    if (sim::is_binary_trace(bytes.value()) || sim::is_text_trace(bytes.value()))
        return FileKind::trace;
    // The readers of histories skip an event that is cut off, so the first MiB is enough.
    const std::string_view text = as_text(bytes.value()).substr(0, std::size_t{1} << 20);
    if (text.starts_with(start_of_campaign_page)) return FileKind::campaign_page;
    if (holds_replay_page(text)) return FileKind::replay_page;
    if (holds_scenario(text, name)) return FileKind::scenario;
    return holds_history(text, name) ? FileKind::history : FileKind::other;
}

}  // namespace whitewater::tools
