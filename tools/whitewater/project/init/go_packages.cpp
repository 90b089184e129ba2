// Scans Go sources, which it expects to be laid out as gofmt does.
#include "tools/whitewater/project/init/sources.hpp"

#include <algorithm>
#include <filesystem>
#include <tuple>
#include <vector>

#include "sim/base/text.hpp"

namespace whitewater::tools::init {

namespace fs = std::filesystem;

namespace {

bool is_source_of_module(const fs::path& file) {
    if (file.extension() != ".go" || file.native().ends_with("_test.go")) return false;
    std::error_code none;
    for (fs::path path = file; path != "."; path = path.parent_path()) {
        const std::string name = path.filename();
        if (name.starts_with('_') || name == "testdata" || fs::exists(path / "go.mod", none))
            return false;
    }
    return true;
}

std::string without_line_comments(const std::string& source) {
    std::string code;
    for (const std::string_view line : lines_of(source))
        code += std::string(line.substr(0, line.find("//"))) + '\n';
    return code;
}

std::set<std::string> imports_in_go(const std::string& code) {
    std::set<std::string> imports;
    bool is_in_list = false;
    for (const std::string_view line : lines_of(code)) {
        if (!is_in_list && !line.starts_with("import ")) continue;
        if (has_any(line, {"("})) is_in_list = true;
        if (has_any(line, {")"})) is_in_list = false;
        const std::size_t opening = line.find('"');
        const std::size_t closing = line.rfind('"');
        if (opening != closing) imports.emplace(line.substr(opening + 1, closing - opening - 1));
    }
    return imports;
}

// Returns true for code that holds elections. An application may name the role of a candidate, too,
// but it doesn't handle votes.
bool holds_elections(std::string code) {
    code = in_lower_case(code);
    return has_any(code, {"candidate"}) && has_any(code, {"follower", "term++"}) &&
           has_any(code, {".votedfor", ".votes", ") becomecandidate("});
}

void add_go_file(const std::string& code, GoPackage& package) {
    for (const std::string_view line : lines_of(code)) {
        if (line.starts_with("package ")) package.name = trimmed(line.substr(line.find(' ')));
        // The line is like "func (f *Store) Apply(entry *raft.Log) any {".
        const std::string_view receiver = line.substr(0, line.find(") Apply("));
        if (line.starts_with("func (") && receiver != line && line.contains(".Log)") &&
            code.contains("/hashicorp/raft\""))
            package.fsm = receiver.substr(receiver.find_last_of("( *") + 1);
    }
    package.imports.merge(imports_in_go(code));
    package.is_program |= has_any(code, {"\nfunc main()"});
    package.has_step_method |= has_any(code, {") Step(", ") Tick("});
    if (!holds_elections(code)) return;
    package.implements_raft = true;
    package.raft_has_goroutines |=
        has_any(code, {"\tgo ", "\tselect {", "time.After", "time.Sleep("});
}

std::set<std::string> transitive_imports(const GoPackages& packages, const std::string& root) {
    std::set<std::string> imports;
    std::vector<std::string> pending{root};
    while (!pending.empty()) {
        const auto package = packages.find(pending.back());
        pending.pop_back();
        if (package == packages.end()) continue;
        for (const std::string& path : package->second.imports)
            if (imports.insert(path).second) pending.push_back(path);
    }
    return imports;
}

}  // namespace

std::string go_module() {
    const std::string text = replace_all(source_text("go.mod"), "\"", "");
    for (const std::string_view line : lines_of(text)) {
        const auto words = parts_between(line.substr(0, line.find("//")));
        if (words.size() > 1 && words[0] == "module") return std::string(words[1]);
    }
    return "";
}

Diagnostic missing_go_module() {
    return about("go.mod",
                 "this folder declares no module; go to the top of your module, or run "
                 "'go mod init' first");
}

GoPackages read_go_packages() {
    const std::string module_path = go_module();
    GoPackages packages;
    for (const fs::path& file : paths_in_project()) {
        if (!is_source_of_module(file)) continue;
        const std::string source = source_text(file);
        if (has_any(source, {"//go:build ignore", "// +build ignore"})) continue;
        const fs::path folder = file.parent_path().lexically_normal();
        // The key is the import path, so that an import leads straight to its package.
        GoPackage& package =
            packages[folder == "." ? module_path : (module_path / folder).string()];
        package.folder = folder;
        add_go_file(without_line_comments(source), package);
    }
    return packages;
}

bool has_stepping_raft(const GoPackages& packages) {
    return std::ranges::any_of(packages, [](const auto& entry) {
        const GoPackage& package = entry.second;
        return package.implements_raft && package.has_step_method && !package.raft_has_goroutines;
    });
}

std::string folder_of_server(const GoPackages& packages, const std::string& library) {
    // A client or a repair tool may import the library, too, but a server imports more packages.
    std::tuple<bool, std::size_t, std::string> best;
    for (const auto& [path, package] : packages) {
        if (!package.is_program) continue;
        const std::set<std::string> imports = transitive_imports(packages, path);
        if (!library.empty() && !imports.contains(library)) continue;
        const bool is_product = !has_any(package.folder, {"bench", "example", "test"});
        best = std::max(best, {is_product, imports.size(), package.folder});
    }
    return std::get<std::string>(best);
}

}  // namespace whitewater::tools::init
