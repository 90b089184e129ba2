// Compares a file that an older version asks for with that version's own.
#include "scenarios/campaign/versions/altered_files.hpp"

#include <algorithm>

#include "scenarios/host/folders.hpp"
#include "sim/base/text.hpp"

namespace whitewater::campaign {

namespace fs = std::filesystem;

bool is_in_folder_of_tools(const fs::path& file, const fs::path& top) {
    // A library in .libs or .local/lib is more likely the project's own than that of a tool.
    const bool is_library = has_any(file.filename().string() + ".", {".a.", ".o.", ".so."});
    std::error_code ignored;
    for (fs::path parent = file.parent_path(); parent != top && host::is_within(parent, top);
         parent = parent.parent_path())
        if ((parent.filename().native().starts_with('.') && !is_library) ||
            fs::exists(parent / "pyvenv.cfg", ignored) ||
            fs::exists(parent / "conda-meta", ignored))
            return true;
    return false;
}

AlteredFiles::AlteredFiles(const fs::path& change, fs::path older, const CopyPlan& sources,
                           std::vector<fs::path> allowed)
    : change_(fs::weakly_canonical(change)), older_(std::move(older)) {
    // A CI job may have unpacked Whitewater into the project, and keep its cache there.
    const fs::path guests = host::installed_folder("guests");
    allowed.insert(allowed.end(), {rafts::BuildCache::folder(), "/proc/self/exe", guests / "..",
                                   (guests / "../../../include").lexically_normal()});
    for (const fs::path& path : allowed)
        if (!path.empty() && !host::is_within(change_, fs::weakly_canonical(path)))
            allowed_.push_back(fs::weakly_canonical(path));
    for (const auto& [name, file] : sources) sources_.emplace(name.filename(), name);
}

// A file of the project that the older version lacks is a new source, or the result of a build.
// Nothing tells which build has written it, because the user may have run `make` yesterday.
bool AlteredFiles::contains(const fs::path& file) const {
    const auto has_file = [&file](const fs::path& folder) { return host::is_within(file, folder); };
    if (std::ranges::any_of(allowed_, has_file)) return false;
    if (host::is_within(file, change_)) {
        const fs::path own = older_ / file.lexically_relative(change_);
        if (std::error_code ignored; !older_.empty() && fs::is_regular_file(own, ignored))
            return content_of(file) != content_of(own);
        if (!is_in_folder_of_tools(file, change_)) return true;
    }
    return is_copy_of_edited_source(file);
}

// `pip install .` and `make install` copy sources to folders that the older version uses, too.
bool AlteredFiles::is_copy_of_edited_source(const fs::path& file) const {
    const auto [first, last] = sources_.equal_range(file.filename());
    if (first == last) return false;
    const std::string content = content_of(file);
    return !content.empty() && std::any_of(first, last, [&](const auto& source) {
        return content == content_of(change_ / source.second) &&
               content != content_of(older_ / source.second);
    });
}

}  // namespace whitewater::campaign
