// Hashes what a build may read from a checkout. A needless build costs seconds, but a missed one
// tests the wrong code, so each doubt counts as a change.
#include "tools/whitewater/adapters/build/checkout_hash.hpp"

#include <unistd.h>

#include <algorithm>
#include <set>

#include "sim/base/hash.hpp"
#include "sim/base/lines.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/shell.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

bool exists_outside(const fs::path& path, const fs::path& top) {
    std::error_code is_missing;
    const fs::path real = fs::canonical(path, is_missing);
    return !is_missing && *real.lexically_relative(top).begin() == "..";
}

// Returns true for a go.mod with `replace example.com/log => ../log`, a Cargo.toml with such a
// `path`, or a source that includes such a file.
bool names_path_outside(const fs::path& file, std::string_view text, const fs::path& top) {
    static const std::set<fs::path> endings{".mod", ".toml", ".rs", ".c", ".h"};
    if (!endings.contains(file.extension())) return false;
    while (!text.empty()) {
        const std::string_view word = text.substr(0, text.find_first_of(" \t\r\n\"'`"));
        text.remove_prefix(std::min(word.size() + 1, text.size()));
        // Slashes alone are a division, or begin a comment.
        const bool is_absolute =
            word.starts_with('/') && word.find_first_not_of('/') != std::string_view::npos;
        if ((is_absolute || has_any(word, {".."})) &&
            exists_outside(file.parent_path() / word, top))
            return true;
    }
    return false;
}

// A crate may inherit its dependencies from a workspace in any folder above it.
bool has_workspace_above(const fs::path& top) {
    if (!fs::exists(top / "Cargo.toml")) return false;
    for (fs::path folder = top; folder != folder.root_path(); folder = folder.parent_path())
        if (fs::exists(folder.parent_path() / "Cargo.toml")) return true;
    return false;
}

// Returns true for what changes between two commands, but is no source. Cargo marks its folder of
// results with CACHEDIR.TAG.
bool is_no_source(const fs::directory_entry& entry) {
    const fs::path& path = entry.path();
    return path.filename() == ".git" || path.filename() == "whitewater-out" ||
           path.extension() == ".scenario" ||
           (entry.is_directory() && fs::exists(path / "CACHEDIR.TAG"));
}

// Adds up the files' hashes, so the order in which the file system lists them doesn't matter.
std::optional<std::uint64_t> hash_of_files(const fs::path& top) {
    constexpr std::uintmax_t most_bytes_to_read = 1 << 20;  // the time stands for the rest
    std::uint64_t sum = 0;
    for (fs::recursive_directory_iterator entry(top), end; entry != end; ++entry) {
        const fs::path& path = entry->path();
        if (is_no_source(*entry)) {
            entry.disable_recursion_pending();
        } else if (entry->is_symlink()) {
            if (exists_outside(path, top)) return std::nullopt;
            sum += hash_text(fs::weakly_canonical(path).native(), hash_text(path.native()));
        } else if (entry->is_regular_file()) {
            const Result<Bytes> start = read_file(path, most_bytes_to_read);
            if (!start || names_path_outside(path, as_text(start.value()), top))
                return std::nullopt;
            // A build tool may have missed a change because of the file's time. Then `touch` must
            // lead to another build.
            const auto time = entry->last_write_time().time_since_epoch().count();
            sum += hash_bytes(start.value(), hash_text(path.native() + std::to_string(time)));
        }
    }
    return sum;
}

// Any variable may be a flag for some compiler, except those that a shell changes by itself.
std::uint64_t hash_of_environment() {
    std::uint64_t sum = 0;
    for (char** variable = environ; *variable != nullptr; ++variable)
        if (!starts_with_any(*variable, {"_=", "PWD=", "OLDPWD=", "SHLVL="}))
            sum += hash_text(*variable);
    return sum;
}

}  // namespace

std::optional<std::uint64_t> hash_of_checkout(const fs::path& checkout) {
    try {
        const fs::path top = fs::canonical(checkout);
        const auto files = has_workspace_above(top) ? std::nullopt : hash_of_files(top);
        if (!files) return std::nullopt;
        // A builder names the version after the commit, and after whether git sees changes.
        const std::string state =
            git_output(top, "rev-parse HEAD").value_or("") +
            git_output(top, "--no-optional-locks status --porcelain .").value_or("");
        return combine(hash_text(state, *files), hash_of_environment());
    } catch (const fs::filesystem_error&) {
        return std::nullopt;
    }
}

}  // namespace whitewater::tools
