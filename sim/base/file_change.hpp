// The calls of a program that keeps files with names, as a Raft library's own storage code does,
// and the patterns that select some of those files.
#pragma once

#include <any>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/bytes.hpp"

namespace whitewater {

// Returns true if the pattern matches the whole path. `*` stands for any characters, also `/`, and
// no other character is special.
bool matches_pattern(std::string_view path, std::string_view pattern);

// The pattern of a fault. It has a fixed size, because faults can be compile-time constants.
class FilePattern {
  public:
    static constexpr std::size_t longest = 119;

    FilePattern() = default;
    // REQUIRES: `text` has at most `longest` bytes, and no zero.
    explicit FilePattern(std::string_view text) { text.copy(text_.data(), longest); }

    bool is_empty() const { return text_[0] == '\0'; }  // the fault then names no files
    const char* c_str() const { return text_.data(); }
    // Returns the pattern as a scenario writes it, in double quotes.
    std::string in_quotes() const;

    friend bool operator==(const FilePattern&, const FilePattern&) = default;

  private:
    std::array<char, longest + 1> text_{};
};

namespace sim {
class FileTree;
}

// Identifies a file or a folder, like an inode. A disk never uses a number twice.
using FileNumber = std::uint64_t;
inline constexpr FileNumber root_folder = 1;

// A directory entry: a folder, and one name in it.
struct FileName {
    FileNumber folder = 0;
    std::string text{};
};

// The disk faults that are active, as bits. The library under test makes real file calls, so its
// adapter must know beforehand which of them to fail.
enum class FileError : std::uint32_t {
    none = 0,
    writes = 1,
    one_write = 2,
    reads = 4,
    one_read = 8,
    syncs = 16,
    one_sync = 32,
    full = 64,
};

// One call to the file system, such as a write or a rename. whitewater.h says which fields each
// kind uses.
struct FileChange {
    // Traces store these numbers.
    enum class Kind : std::uint8_t {
        create,
        create_folder,
        link,
        unlink,
        rename,
        write,
        resize,
        sync,
        sync_data,
        read,
    };
    Kind kind{};
    FileNumber file = 0;
    FileName name{};
    FileName new_name{};
    std::uint64_t offset = 0;
    Bytes data{};
    // The number by which the program learns that this sync has ended. With 0, the sync fails only
    // if `error` is set.
    std::uint64_t ticket = 0;
    FileError error{};  // the call failed because of this fault

    // Returns true if the call creates, links, removes, or renames a file or folder.
    bool is_of_name() const { return kind <= Kind::rename; }
    bool is_sync() const { return kind == Kind::sync || kind == Kind::sync_data; }
};

// An active fault that hits only some files.
struct FileFault {
    FilePattern files;
    std::uint32_t errors = 0;  // as in OwnDisk
};

// The simulated disk of a Raft that uses its own storage code, as our harness sees it.
struct OwnDisk {
    const sim::FileTree* files = nullptr;  // with all unsynced changes; null: no such disk
    // The active FileErrors, as bits. Bits 16 and up count the reads that succeed before the fault
    // `one_read` fails one.
    std::uint32_t errors = 0;
    std::any* memo = nullptr;  // the harness's data; wiped and backed up with the disk
    // These are not among the `errors`. The oldest comes first.
    std::vector<FileFault> file_faults{};
    std::string_view damage{};  // the latest damage to its files, in words; empty: none
    std::uint32_t cuts = 0;     // how often a fault has cut a file short, or removed one
};

}  // namespace whitewater
