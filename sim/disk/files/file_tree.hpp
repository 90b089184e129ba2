// Files and folders in memory, at one moment.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/disk/file_change.hpp"

namespace whitewater::sim {

// Blocks never change, so copies of a tree share them.
class FileTree {
  public:
    static constexpr std::uint64_t block_size = 4096;
    using BlockBytes = std::array<std::uint8_t, block_size>;
    using Block = std::shared_ptr<const BlockBytes>;

    struct File {
        bool is_folder = false;
        std::vector<FileName> links{};              // its own names, oldest first
        std::map<std::string, FileNumber> names{};  // in a folder
        std::uint64_t size = 0;
        std::map<std::uint64_t, Block> blocks{};  // by position; all other bytes are zero
    };
    struct Listed {
        FileNumber number = 0;
        std::string path;
    };

    // Returns why no file system could have made this change; null if it is possible.
    const char* problem_with(const FileChange& change) const;
    // Makes a possible change. A file ends with its last name, so later writes to it do nothing.
    void apply(const FileChange& change);

    const File* find(FileNumber file) const;      // null if it has ended
    FileNumber find(const FileName& name) const;  // 0 if there is none
    FileNumber next_number() const { return next_number_; }
    std::string path_of(FileNumber file) const;
    std::string path_of(const FileName& name) const;
    // Returns all paths below the root, in alphabetical order, each folder before its contents.
    std::vector<Listed> list() const;
    std::uint64_t stored_bytes() const;

    // A disk makes the parts of a change durable one by one.
    void add(const FileChange& creation);
    // REQUIRES: `change.file` is set, for any kind.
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
