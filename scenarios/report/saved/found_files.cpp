// Replaces a server's folder as a whole, so that it never holds a state that the run didn't have.
#include "scenarios/report/saved/found_files.hpp"

#include <algorithm>

#include "kv/cluster/cluster.hpp"
#include "scenarios/run/real_files/real_folder.hpp"

namespace whitewater::scenarios {

void remove_found_files(const std::filesystem::path& folder) {
    std::error_code may_be_missing;
    if (!is_directory(symlink_status(folder, may_be_missing))) return;
    for (NodeId id{1}; is_node(id); ++id.value) remove_all(folder / name_of(id), may_be_missing);
    remove(folder, may_be_missing);
}

RunOptions FoundFiles::watching(RunOptions options) {
    options.recording = this;
    options.watch = [this](const kv::Cluster& cluster) { cluster_ = &cluster; };
    return options;
}

// Copies a server's files into the failure's folder whenever it starts, up to the finding, so that
// a user can inspect what it found there. Each copy replaces the earlier one, and gets its name
// only once it is complete. Servers that the finding doesn't blame are skipped, unless it names
// none.
void FoundFiles::on_record(const sim::Record& record, std::string_view /*text*/) {
    if (record.seq == 1) cluster_ = nullptr;  // the scenario is being run again
    if (record.kind != sim::Kind::boot || record.time > finding_.at || cluster_ == nullptr) return;
    const auto& blamed = finding_.servers;
    if (!blamed.empty() && !std::ranges::contains(blamed, record.node)) return;
    const std::filesystem::path server_folder = folder_ / name_of(record.node);
    const std::filesystem::path unfinished = server_folder.string() + ".new";
    std::error_code ignored_error;
    // Remove the earlier copy first. If this start can't be copied, that one must not pass for it.
    remove_all(server_folder, ignored_error);
    remove_all(unfinished, ignored_error);
    const sim::FileTree* const files = cluster_->world().files_at_start(record.node);
    if (files == nullptr) return;
    try {
        create_directories(unfinished);
        write_files(*files, unfinished);
        rename(unfinished, server_folder);
    } catch (const std::filesystem::filesystem_error&) {
        remove_all(unfinished, ignored_error);  // the report names only the folders that exist
    }
}

}  // namespace whitewater::scenarios
