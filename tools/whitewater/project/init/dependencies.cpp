// Recognizes the libraries with a shipped adapter in imports and build files.
#include "tools/whitewater/project/init/sources.hpp"

#include <algorithm>
#include <filesystem>
#include <vector>

#include "sim/base/text.hpp"

namespace whitewater::tools::init {

namespace fs = std::filesystem;

namespace {

// Returns true if a Cargo.toml gets the crate from a registry or from git, and not only for tests.
// A workspace may call its own crate "raft", but that one has a path.
bool depends_on_crate(std::string manifest, const std::string& crate) {
    std::erase(manifest, ' ');
    std::string table;
    bool is_dependency = false;
    for (std::string_view line : lines_of(manifest)) {
        line = line.substr(0, line.find_first_of("#\r"));
        if (line.starts_with('[')) table = line;
        // Cargo accepts a line such as raft="0.7" or raft={version="0.7"} in a list, or a table of
        // its own, [dependencies.raft]. In such a table, `path` may follow `version`, so read on.
        const bool is_in_list = table == "[dependencies]" || table == "[workspace.dependencies]";
        const bool is_about_crate = (is_in_list && line.starts_with(crate + "=")) ||
                                    table == "[dependencies." + crate + "]";
        if (!is_about_crate) continue;
        if (has_any(line, {"path="})) return false;
        is_dependency |= has_any(line, {crate + "=\"", "version=", "git="});
    }
    return is_dependency;
}

std::optional<RaftDependency> raft_in_rust(const fs::path& file) {
    if (file.filename() != "Cargo.toml") return std::nullopt;
    const std::string text = source_text(file);
    if (depends_on_crate(text, "openraft")) return RaftDependency{"openraft", "@openraft"};
    if (depends_on_crate(text, "raft")) return RaftDependency{"raft-rs", "@raft-rs"};
    return std::nullopt;
}

std::optional<RaftDependency> raft_on_jvm(const fs::path& file) {
    if (!has_any(file.filename().native(),
                 {"pom.xml", "build.gradle", "build.sbt", "libs.versions.toml"}))
        return std::nullopt;
    const std::string text = source_text(file);
    if (has_any(text, {"io.microraft"})) return RaftDependency{"MicroRaft", "@microraft"};
    if (has_any(text, {"kafka-raft"})) return RaftDependency{"KRaft", "@kraft"};
    return std::nullopt;
}

std::optional<RaftDependency> raft_in_c(const fs::path& file) {
    const std::string ending = file.extension();
    if (!ending.starts_with(".c") && !ending.starts_with(".h")) return std::nullopt;
    // Many Rafts have a raft.h, so that header says too little.
    if (!has_any(source_text(file), {"#include <raft/uv.h>"})) return std::nullopt;
    return RaftDependency{"libraft", "@libraft"};
}

}  // namespace

std::optional<RaftDependency> raft_imported_by(const GoPackages& packages) {
    const std::vector<RaftDependency> libraries{{"github.com/hashicorp/raft", "@hashicorp"},
                                                {"go.etcd.io/raft/v3", "@etcd"},
                                                {"go.etcd.io/etcd/raft/v3", "@etcd"},
                                                {"go.etcd.io/etcd/raft", "@etcd"},
                                                {"github.com/coreos/etcd/raft", "@etcd"}};
    std::optional<RaftDependency> dependency;
    for (const auto& [path, package] : packages) {
        if (package.implements_raft) return std::nullopt;
        for (const RaftDependency& library : libraries)
            if (package.imports.contains(library.name)) dependency = library;
    }
    return dependency;
}

std::optional<RaftDependency> raft_used_in(const std::string& language) {
    std::vector<fs::path> files = paths_in_project();
    std::ranges::sort(files);
    for (const fs::path& file : files) {
        if (has_any(file.native(), {"/bench", "/test/", "/tests/"})) continue;
        std::optional<RaftDependency> dependency;
        if (language == "rust") dependency = raft_in_rust(file);
        if (language == "jvm") dependency = raft_on_jvm(file);
        if (language == "c" || language == "c++") dependency = raft_in_c(file);
        if (dependency) return dependency;
    }
    return std::nullopt;
}

}  // namespace whitewater::tools::init
