// The files that a server sees. By default, these are the real ones, which it can change.
//
// Runs go on in parallel, and each must begin alike. With real changes, n1 of one run would find
// the snapshot that n1 of another has left. So an adapter may ask to keep them in memory, over the
// real files. A scratch folder would stay behind, because Whitewater kills the process.
//
// Paths are absolute, and have no "." or "..". An error is a negative result.
#pragma once

#include <sys/stat.h>

#include <map>
#include <memory>
#include <string>
#include <threads/kernel.hpp>

namespace ww::threads {

// From now on, no change reaches a real file.
void keep_files_in_memory();
bool are_files_in_memory();

// A file or a folder that the server has made or written in memory.
class OwnEntry {
  public:
    // `mode` has S_IFREG or S_IFDIR, and the permissions.
    OwnEntry(std::string first_path, mode_t mode);

    struct stat status() const;
    void note_write();
    // Returns the real kernel's number of a new descriptor for this file.
    long open(int flags) const;
    // Appends the content of a real file.
    long copy_from(const std::string& real_path) const;

    std::string path;

  private:
    mode_t mode_;
    ino_t inode_;
    timespec written_at_{};
    KernelDescriptor memory_;
};

struct PathEntry {
    long error = 0;  // such as -ENOENT
    struct stat status {};
    std::shared_ptr<OwnEntry> own;  // null for a real one

    bool is_folder() const { return error == 0 && S_ISDIR(status.st_mode); }
};

// Joins a path to the folder in which it begins, and resolves "." and ".." by their letters.
std::string absolute_path(const std::string& folder, std::string_view path);

// `flags` may be AT_SYMLINK_NOFOLLOW.
PathEntry look_up(const std::string& path, int flags = 0);

// Returns the names in a folder, each with its type, such as DT_REG.
std::map<std::string, unsigned char> names_in(const std::string& folder);

// Makes an empty file or folder.
PathEntry make_entry(const std::string& path, mode_t mode);

// Returns the file that takes the server's writes: its copy in memory, or the real one.
// REQUIRES: the file exists.
PathEntry make_writable(const std::string& path);

// `type` is S_IFDIR to remove an empty folder, and S_IFREG for anything else.
long remove_entry(const std::string& path, mode_t type);

long rename_entry(const std::string& from, const std::string& to);

}  // namespace ww::threads
