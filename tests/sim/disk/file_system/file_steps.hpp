// Drives a FileSystemRecord with steps in the notation of kernel_cases.txt.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sim/disk/file_system/file_record.hpp"

namespace whitewater::sim {

using FileStates = std::set<std::string>;

std::vector<std::string> split_at(const std::string& text, const std::string& separator);
// A step may also name a file by its number, as in "fsync #2".
FileChange parse_step(const std::string& step, const FileTree& files);
std::string content_of(const FileTree::File& file);
std::string describe_files(const FileTree& files);

// Besides the table's steps, "begin fsync a" only begins a sync. "end 0" or "fail 0" ends the first
// of those. The events count the steps from 1.
class FileSteps {
  public:
    explicit FileSteps(const std::string& steps,
                       FileSystemRecord::Model model = FileSystemRecord::Model::journal);
    void take(const std::string& steps);

    const FileSystemRecord& record() const { return record_; }
    const FileTree& files() const { return record_.files(); }
    // These cut the power of copies.
    FileTree after(const CrashDraw& draw) const;
    std::string least() const { return describe_files(after({Key(0), CrashStyle::losing})); }
    FileStates states(CrashStyle style = CrashStyle::any, std::uint64_t sector = 512) const;

  private:
    void take_one(const std::string& step);

    FileSystemRecord record_;
    Seq event_ = 0;
    Time now_{};
    std::vector<FileSystemRecord::Sync> syncs_;
};

}  // namespace whitewater::sim
