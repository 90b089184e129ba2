// The calls of a program that keeps files with names, as a Raft library's own storage code does.
#pragma once

#include <any>
#include <cstdint>
#include <string>

#include "sim/base/bytes.hpp"

namespace whitewater {

namespace sim {
class FileTree;
}

// Identifies a file or a folder, like an inode. A disk never uses a number twice.
using FileNumber = std::uint64_t;
inline constexpr FileNumber root_folder = 1;

struct FileName {
    FileNumber folder = 0;
    std::string text{};
};

// The faults in force, as bits. The program makes real calls, so it must know of them beforehand.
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

// whitewater.h says which fields each kind uses.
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
    std::uint64_t ticket = 0;  // of a sync. With 0, `error` has already decided how it ends
    FileError error{};         // the call failed because of this fault

    bool is_of_name() const { return kind <= Kind::rename; }
    bool is_sync() const { return kind == Kind::sync || kind == Kind::sync_data; }
};

// A machine's files, as the harness of such a program sees them.
struct OwnDisk {
    const sim::FileTree* files = nullptr;  // with all unsynced changes; null: no such disk
    std::uint32_t errors = 0;  // FileErrors, and from bit 16 on, the reads before `one_read`
    std::any* memo = nullptr;  // for the harness. It is wiped and backed up with the disk
};

}  // namespace whitewater
