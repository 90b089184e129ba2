// Fills in the templates of guests/skeletons.
#include "tools/whitewater/project/init/templates.hpp"

#include "sim/base/printable.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/folders.hpp"
#include "tools/whitewater/support/library.hpp"

namespace whitewater::tools::init {

namespace fs = std::filesystem;

Result<std::string> changed_copy(const fs::path& source, const TextPairs& changes) {
    const Result<Bytes> bytes = read_file(installed_folder("guests") / source);
    if (!bytes) return bytes.errors();
    std::string text(as_text(ByteView(bytes.value())));
    for (const auto& [old, with] : changes)
        for (auto position = text.find(old); position != std::string::npos;
             position = text.find(old, position + with.size()))
            text.replace(position, old.size(), with);
    return text;
}

Result<NewProject> with_settings(NewProject project, const std::string& kind, TextPairs values) {
    const Result<std::string> raft = changed_copy("skeletons/" + kind + ".toml.in", values);
    if (!raft) return raft.errors();
    values.emplace_back("{raft}", raft.value());
    const Result<std::string> text = changed_copy("skeletons/whitewater.toml.in", values);
    if (!text) return text.errors();
    project.files.emplace_back("whitewater.toml", text.value());
    return project;
}

std::string known_bugs_of(const std::string& adapter) {
    return fmt::format("@{}/{}", upstream_folder, adapter.substr(1));
}

bool fits_in_settings(const std::string& path) {
    return path.find_first_of("'\"$`\\") == std::string::npos && printable(path) == path;
}

}  // namespace whitewater::tools::init
