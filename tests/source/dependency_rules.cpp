// Checks which headers each layer may include.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <vector>

#include <utility>
#include "tests/source/rules.hpp"

namespace whitewater::source {

namespace {

using Folders = std::vector<std::string_view>;

// The layers, from the bottom up. A file belongs to the longest folder that it lies in, and may
// include that folder and the rows before its own. A change here changes the architecture.
const std::vector<Folders>& layers() {
    static const std::vector<Folders> rows = {
        {"sim/base/"},
        {"sim/faults/"},
        {"sim/", "raft/", "kv/linearizability/", "scenarios/language/", "scenarios/bugs/"},
        {"sim/trace/files/", "kv/"},
        {"scenarios/verdict/", "tools/importers/"},
        {"scenarios/explain/"},
        {"scenarios/run/", "scenarios/adapters/", "scenarios/export/"},
        {"scenarios/swarm/", "scenarios/advice/", "scenarios/workers/"},
        {"scenarios/shrink/"},
        {"scenarios/harm/"},
        {"scenarios/report/"},
        {"scenarios/triage/"},
        {"scenarios/testing/", "scenarios/host/"},
        {"scenarios/rafts/", "tools/analysis/"},
        {"scenarios/campaign/"},
        {"tools/whitewater/support/"},
        {"tools/whitewater/summary/", "tools/whitewater/traces/"},
        {"tools/whitewater/options/"},
        {"tools/whitewater/run/", "tools/whitewater/check/", "tools/whitewater/glossary/"},
        {"tools/whitewater/replay/"},
        {"tools/whitewater/project/"},
        {"tools/whitewater/commands/"},
        {"tools/"},
        {"tests/"},
    };
    return rows;
}

struct Layer {
    std::string_view folder;  // empty: there is none
    std::size_t row = 0;
};

Layer layer_of(std::string_view path) {
    Layer found;
    for (std::size_t row = 0; row < layers().size(); ++row)
        for (const std::string_view folder : layers()[row])
            if (path.starts_with(folder) && folder.size() > found.folder.size())
                found = {folder, row};
    return found;
}

// Returns the prefixes of the headers outside the C++ library that a file may include.
Folders libraries_of(std::string_view path) {
    static const std::vector<std::pair<std::string_view, Folders>> beyond_fmt = {
        {"sim/trace/deflate/", {"libdeflate.h"}},
        {"sim/trace/files/", {"nlohmann/"}},
        {"scenarios/adapters/", {""}},
        {"scenarios/campaign/", {""}},
        {"scenarios/host/", {""}},
        {"scenarios/rafts/", {""}},
        {"scenarios/report/", {"nlohmann/"}},
        {"scenarios/run/real_files/", {"fcntl.h", "spawn.h", "sys/types.h", "unistd.h"}},
        {"scenarios/testing/",
         {"gtest/", "rapidcheck", "whitewater/", "nlohmann/", "cxxabi.h", "dlfcn.h", "fcntl.h",
          "poll.h", "pthread.h", "sys/", "unistd.h"}},
        {"scenarios/triage/project/", {"toml++/"}},
        {"scenarios/verdict/", {"nlohmann/"}},
        {"scenarios/workers/", {""}},
        {"tools/", {""}},
        {"tests/", {""}},
    };
    Folders prefixes = {"fmt/"};
    for (const auto& [folder, further] : beyond_fmt)
        if (path.starts_with(folder)) prefixes.append_range(further);
    return prefixes;
}

bool starts_with_any(std::string_view path, const Folders& prefixes) {
    return std::ranges::any_of(prefixes,
                               [&](std::string_view prefix) { return path.starts_with(prefix); });
}

// Returns whether this standard header depends on the machine, so that no run may use it.
bool depends_on_machine(std::string_view header) {
    constexpr auto headers = std::to_array<std::string_view>(
        {"atomic",     "barrier", "clocale",       "condition_variable",
         "csignal",    "cstdio",  "ctime",         "filesystem",
         "fstream",    "future",  "iostream",      "latch",
         "mutex",      "print",   "random",        "semaphore",
         "stacktrace", "thread",  "unordered_map", "unordered_set"});
    return std::ranges::contains(headers, header);
}

// Returns what is wrong with `#include <header>` in this file, or an empty string.
std::string broken_by_system_header(std::string_view path, std::string_view header) {
    if (header == "format") return "use fmt instead of <format>";
    const std::string_view layer = layer_of(path).folder;
    if (must_be_deterministic(path) && depends_on_machine(header))
        return fmt::format("{} must not include <{}>: a run depends only on its seed", layer,
                           header);
    const bool is_program = starts_with_any(path, {"tools/whitewater/", "tools/server/", "tests/"});
    if (header.starts_with("boost/program_options") && !is_program)
        return fmt::format("{} must not include <{}>: only a program parses options", layer,
                           header);
    const bool is_standard = header.find_first_of("./") == std::string_view::npos;
    if (!is_standard && !starts_with_any(header, libraries_of(path)))
        return fmt::format("{} must not depend on <{}>", layer, header);
    return "";
}

std::string broken_by_own_header(std::string_view path, std::string_view header) {
    const Layer own = layer_of(path);
    const Layer target = layer_of(header);
    if (target.folder.empty())
        return fmt::format("\"{}\" is not a path from the project's root", header);
    const bool leaves_the_store = own.folder == "kv/" && header.starts_with("scenarios/");
    if (leaves_the_store || (target.folder != own.folder && target.row >= own.row))
        return fmt::format("{} must not include \"{}\"", own.folder, header);
    constexpr std::string_view commands = "tools/whitewater/commands/";
    if (own.folder == commands && target.folder == commands && !header.ends_with("/commands.hpp"))
        return fmt::format("a command must not include \"{}\": move what they share down", header);
    const bool may_be_installed =
        path.ends_with(".hpp") &&
        starts_with_any(path, {"sim/base/", "kv/linearizability/", "scenarios/testing/"});
    if (may_be_installed && header == "sim/base/check.hpp")
        return "an installed header must not define CHECK: use check_failed()";
    return "";
}

}  // namespace

Findings broken_dependencies(const SourceFile& file) {
    Findings findings;
    if (layer_of(file.path).folder.empty()) return findings;
    int number = 0;
    for (std::string_view line : lines_of(file.text)) {
        ++number;
        constexpr std::string_view include = "#include ";
        if (!line.starts_with(include) || line.size() < include.size() + 2) continue;
        line.remove_prefix(include.size());
        const char close = line[0] == '<' ? '>' : '"';
        const std::string_view header = line.substr(1, line.find(close, 1) - 1);
        const std::string broken = close == '>' ? broken_by_system_header(file.path, header)
                                                : broken_by_own_header(file.path, header);
        if (!broken.empty()) findings.push_back({file.path, number, broken});
    }
    return findings;
}

}  // namespace whitewater::source
