// Checks which headers each layer may include.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <vector>

#include "tests/source/rules.hpp"

namespace whitewater::source {

namespace {

using Folders = std::vector<std::string_view>;

// A layer is a folder. It may include its own headers and those of the layers in `below`.
struct Layer {
    std::string_view folder;
    Folders below;      // the other layers that it may include
    Folders libraries;  // prefixes of allowed system headers outside the C++ library
};

// A file belongs to the layer with the longest matching folder. Adding a dependency here changes
// the architecture, so decide it deliberately.
const std::vector<Layer>& layers() {
    static const std::vector<Layer> all = {
        {"sim/base/", {}, {"fmt/"}},
        {"sim/", {"sim/base/"}, {"fmt/"}},
        {"sim/trace/", {"sim/", "sim/base/"}, {"fmt/", "libdeflate.h", "nlohmann/"}},
        {"raft/", {"sim/base/"}, {"fmt/"}},
        {"kv/linearizability/", {"sim/base/"}, {"fmt/"}},
        {"kv/", {"kv/linearizability/", "raft/", "sim/", "sim/base/"}, {"fmt/"}},
        {"scenarios/language/", {"sim/base/"}, {"fmt/"}},
        {"scenarios/run/real_files/",
         {"raft/", "sim/", "sim/base/"},
         {"fmt/", "fcntl.h", "spawn.h", "unistd.h"}},
        {"scenarios/",
         {"scenarios/language/", "scenarios/run/real_files/", "kv/", "kv/linearizability/", "raft/",
          "sim/", "sim/base/"},
         {"fmt/", "nlohmann/"}},
        {"scenarios/failure/",
         {"scenarios/", "scenarios/language/", "kv/", "kv/linearizability/", "raft/", "sim/",
          "sim/base/", "sim/trace/", "scenarios/run/real_files/"},
         {"fmt/", "nlohmann/"}},
        {"scenarios/triage/causes/",
         {"scenarios/", "scenarios/failure/", "kv/", "raft/", "sim/", "sim/base/"},
         {"fmt/"}},
        {"scenarios/failure/project/",
         {"scenarios/", "scenarios/triage/causes/", "scenarios/failure/", "scenarios/language/",
          "raft/", "sim/base/"},
         {"fmt/", "toml++/"}},
        {"scenarios/triage/",
         {"scenarios/", "scenarios/failure/", "scenarios/triage/causes/",
          "scenarios/failure/project/", "raft/", "sim/base/"},
         {"fmt/"}},
        {"scenarios/programs/", {"scenarios/", "raft/", "sim/base/"}, {""}},
        {"scenarios/testing/",
         {"scenarios/", "scenarios/triage/causes/", "scenarios/failure/project/",
          "scenarios/failure/", "scenarios/language/", "scenarios/programs/", "raft/", "sim/trace/",
          "scenarios/triage/", "kv/", "kv/linearizability/", "sim/base/"},
         {"fmt/", "gtest/", "rapidcheck", "whitewater/", "nlohmann/", "fcntl.h", "sys/stat.h",
          "unistd.h"}},
        {"tools/",
         {"scenarios/", "scenarios/language/", "kv/", "kv/linearizability/", "raft/", "sim/",
          "sim/base/", "sim/trace/", "scenarios/failure/", "scenarios/triage/causes/",
          "scenarios/failure/project/", "scenarios/triage/", "scenarios/programs/"},
         {""}},
        {"tools/guests/skeletons/", {"scenarios/testing/"}, {""}},
        {"tests/", {}, {""}},
    };
    return all;
}

// The folders of the command line, from the top down. Each may include only itself and the rows
// below its own.
const std::vector<Folders>& command_line_rows() {
    static const std::vector<Folders> rows = {
        {"tools/whitewater/commands/"},
        {"tools/whitewater/project/"},
        {"tools/whitewater/campaign/"},
        {"tools/whitewater/report/", "tools/whitewater/adapters/",
         "tools/whitewater/recordings/", "tools/whitewater/glossary/"},
        {"tools/whitewater/adapters/build/"},
        {"tools/whitewater/support/"},
    };
    return rows;
}

const Layer* layer_of(std::string_view path) {
    const Layer* found = nullptr;
    for (const Layer& layer : layers())
        if (path.starts_with(layer.folder) &&
            (found == nullptr || layer.folder.size() > found->folder.size()))
            found = &layer;
    return found;
}

bool starts_with_any(std::string_view path, const Folders& prefixes) {
    return std::any_of(prefixes.begin(), prefixes.end(),
                       [&](std::string_view prefix) { return path.starts_with(prefix); });
}

// Returns whether only scenarios/runner and tools may use this standard header, because it depends
// on the machine.
bool depends_on_machine(std::string_view header) {
    constexpr std::array<std::string_view, 17> headers = {
        "atomic",       "barrier",   "clocale",  "condition_variable",
        "csignal",      "cstdio",    "ctime",    "filesystem",
        "fstream",      "future",    "iostream", "mutex",
        "random",       "semaphore", "thread",   "unordered_map",
        "unordered_set"};
    return std::find(headers.begin(), headers.end(), header) != headers.end();
}

bool is_unsupported(std::string_view header) {
    constexpr std::array<std::string_view, 6> unsupported = {
        "coroutine", "expected", "format", "memory_resource", "ranges", "source_location"};
    return std::find(unsupported.begin(), unsupported.end(), header) != unsupported.end();
}

// Returns what is wrong with `#include <header>` in `layer`, or an empty string.
std::string broken_by_system_header(const Layer& layer, std::string_view header) {
    if (is_unsupported(header))
        return fmt::format("<{}> isn't supported by all our compilers", header);
    const bool is_pure = layer.folder.starts_with("sim/") || layer.folder.starts_with("raft/") ||
                         layer.folder.starts_with("kv/") || layer.folder == "scenarios/language/";
    if (is_pure && depends_on_machine(header))
        return fmt::format("{} must not include <{}>: a run depends only on its seed", layer.folder,
                           header);
    const bool is_standard = header.find_first_of("./") == std::string_view::npos;
    if (!is_standard && !starts_with_any(header, layer.libraries))
        return fmt::format("{} must not depend on <{}>", layer.folder, header);
    return "";
}

std::string broken_by_own_header(const Layer& layer, std::string_view header) {
    const Layer* target = layer_of(header);
    if (target == nullptr)
        return fmt::format("\"{}\" is not a path from the project's root", header);
    const bool is_allowed =
        layer.folder == "tests/" || target == &layer ||
        std::find(layer.below.begin(), layer.below.end(), target->folder) != layer.below.end();
    if (!is_allowed) return fmt::format("{} must not include \"{}\"", layer.folder, header);
    return "";
}

std::string broken_in_command_line(std::string_view path, std::string_view header) {
    constexpr std::string_view commands = "tools/whitewater/commands/";
    if (path.starts_with(commands) && header.starts_with(commands) &&
        header.substr(commands.size()) != "commands.hpp")
        return fmt::format("a command must not include \"{}\": move what they share down", header);
    Folders not_below;
    for (const Folders& row : command_line_rows()) {
        not_below.insert(not_below.end(), row.begin(), row.end());
        for (const std::string_view folder : row)
            if (path.starts_with(folder) && !header.starts_with(folder) &&
                starts_with_any(header, not_below))
                return fmt::format("{} must not include \"{}\"", folder, header);
    }
    return "";
}

// Returns whether other projects get this header with the installed package.
bool is_installed(std::string_view path) {
    const bool is_in_package = !path.starts_with("tools/") && !path.starts_with("tests/");
    return is_in_package && path.ends_with(".hpp");
}

}  // namespace

Findings broken_dependencies(const SourceFile& file) {
    Findings findings;
    const Layer* layer = layer_of(file.path);
    if (!is_cpp(file.path) || layer == nullptr) return findings;
    int number = 0;
    for (std::string_view line : lines_of(file.text)) {
        ++number;
        constexpr std::string_view include = "#include ";
        if (!line.starts_with(include) || line.size() < include.size() + 2) continue;
        line.remove_prefix(include.size());
        const char close = line[0] == '<' ? '>' : '"';
        const std::string_view header = line.substr(1, line.find(close, 1) - 1);
        const std::string broken = close == '>' ? broken_by_system_header(*layer, header)
                                                : broken_by_own_header(*layer, header);
        if (!broken.empty()) findings.push_back({file.path, number, broken});
        if (const std::string upward = broken_in_command_line(file.path, header); !upward.empty())
            findings.push_back({file.path, number, upward});
        if (header == "sim/base/check.hpp" && is_installed(file.path))
            findings.push_back({file.path, number,
                                "an installed header must not define CHECK: use check_failed()"});
    }
    return findings;
}

}  // namespace whitewater::source
