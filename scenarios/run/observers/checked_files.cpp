// Matches an adapter's patterns against the servers' files.
#include "scenarios/run/observers/checked_files.hpp"

#include "sim/base/file_change.hpp"
#include "sim/disk/file_system/file_tree.hpp"

namespace whitewater::scenarios {

namespace {

bool has_matching_file(const sim::FileTree& files, const std::vector<std::string>& patterns) {
    for (const sim::FileTree::PathEntry& file : files.list())
        for (const std::string& pattern : patterns)
            if (!files.find(file.number)->is_folder && matches_pattern(file.path, pattern))
                return true;
    return false;
}

}  // namespace

std::set<std::string> matched_checked_fields(const sim::CheckedFiles& checked,
                                             const kv::Cluster& cluster) {
    std::set<std::string> names;
    for (const CheckedField& field : checked_fields) {
        if (!checked.contains(field.area)) continue;
        for (const NodeId server : cluster.servers()) {
            const sim::FileTree* const files = cluster.world().files_at_start(server);
            if (files != nullptr && has_matching_file(*files, checked.at(field.area)))
                names.emplace(field.name);
        }
    }
    return names;
}

}  // namespace whitewater::scenarios
