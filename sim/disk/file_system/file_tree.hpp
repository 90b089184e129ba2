// Files and folders in memory, at one moment.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/file_change.hpp"

namespace whitewater::sim {

// The files and folders of one disk. Copying a tree is cheap, because blocks are immutable and
// shared.
class FileTree {
  public:
    static constexpr std::uint64_t block_size = 4096;
    using BlockBytes = std::array<std::uint8_t, block_size>;
    using Block = std::shared_ptr<const BlockBytes>;

    struct File {
        bool is_folder = false;
        std::vector<FileName> links{};              // the names that refer to it, oldest first
        std::map<std::string, FileNumber> names{};  // the entries, if it is a folder
        std::uint64_t size = 0;
        std::map<std::uint64_t, Block> blocks{};  // by position; all other bytes are zero
    };
    // A file or folder with its whole path.
    struct PathEntry {
        FileNumber number = 0;
        std::string path;
    };

    // Returns why no file system could have made this change; null if it is possible.
    const char* problem_with(const FileChange& change) const;
    // Makes the change. A file is deleted with its last name, so later writes to it do nothing.
    // REQUIRES: problem_with(change) is null.
    void apply(const FileChange& change);

    const File* find(FileNumber file) const;      // null if it was deleted
    FileNumber find(const FileName& name) const;  // 0 if there is none
    FileNumber next_number() const { return next_number_; }
    std::string path_of(FileNumber file) const;
    std::string path_of(const FileName& name) const;
    // Returns all paths below the root, in alphabetical order, each folder before its contents.
    std::vector<PathEntry> list() const;
    std::uint64_t stored_bytes() const;

    // Adds a file or folder without a name. This and the next functions each do one part of
    // apply(), because a disk makes these parts durable at different times.
    void add(const FileChange& creation);
    // Adds, removes, or moves a name. REQUIRES: `change.file` is set, also for an unlink or rename.
    void change_name(const FileChange& change);
    void resize(FileNumber file, std::uint64_t size);
    // Replaces the block that holds the byte before `end`, and lets the file grow to `end`.
    void put(FileNumber file, std::uint64_t end, const Block& block);
    void remove_unreachable();

    // Returns the block with zeros after its first `size` bytes.
    static Block cut(const Block& block, std::uint64_t size);

  private:
    void write(File& file, std::uint64_t offset, ByteView data);
    void remove_name(const FileName& name);
    const char* problem_with_name(const FileChange& change) const;
    const char* problem_with_rename(const FileChange& change) const;

    std::map<FileNumber, File> files_{{root_folder, File{.is_folder = true}}};
    FileNumber next_number_ = root_folder + 1;
};

}  // namespace whitewater::sim
