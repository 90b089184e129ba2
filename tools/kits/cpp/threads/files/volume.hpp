// A place in which a server's files lie: the real machine, the kit's memory, or the simulated disk.
//
// Paths are absolute, and have no "." or "..". An error is a negative result.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace ww::threads {

inline constexpr long block_size = 4096;

// A file or a folder that the kit describes itself, because the real number and times would differ
// from run to run.
class OwnEntry {
  public:
    // `first_mode` has S_IFREG or S_IFDIR, and the permissions.
    OwnEntry(ino_t number, mode_t first_mode);
    OwnEntry(const OwnEntry&) = delete;
    OwnEntry& operator=(const OwnEntry&) = delete;
    virtual ~OwnEntry() = default;

    // Returns the current path, which is empty if the entry was removed.
    virtual std::string path() const = 0;
    virtual struct stat status() const;
    // Answers SYS_fsync or SYS_fdatasync.
    virtual long sync(long /*call*/) { return 0; }

    ino_t number() const { return number_; }
    bool is_folder() const { return S_ISDIR(mode_); }
    void set_permissions(mode_t permissions);
    void note_write();

  protected:
    virtual off_t size() const = 0;
    // Returns the bytes that it occupies. Holes don't count, but reserved space does.
    virtual off_t allocated_size() const = 0;

  private:
    ino_t number_;
    mode_t mode_;
    timespec written_at_{};
};

struct PathEntry {
    long error = 0;  // such as -ENOENT
    struct stat status{};
    std::shared_ptr<OwnEntry> own;  // null for a real one

    bool is_folder() const { return error == 0 && S_ISDIR(status.st_mode); }
};

inline PathEntry failed_entry(long error) {
    return {error, {}, nullptr};
}

// One name in a folder.
struct Listed {
    std::string name;
    unsigned char type = 0;  // such as DT_REG
    ino_t number = 0;
};

class Volume {
  public:
    Volume() = default;
    Volume(const Volume&) = delete;
    Volume& operator=(const Volume&) = delete;
    virtual ~Volume() = default;

    // `flags` is 0 or AT_SYMLINK_NOFOLLOW.
    virtual PathEntry look_up(const std::string& path, int flags) = 0;
    // Returns the names in the order in which readdir() gives them, with "." and "..".
    virtual std::vector<Listed> list(const std::string& folder) = 0;

    // Makes an empty file or folder.
    virtual PathEntry make_entry(const std::string& path, mode_t mode) = 0;
    // Makes and opens a file, and returns its descriptor or an error. With O_TMPFILE, `path` is
    // that of its folder.
    virtual long create(const std::string& path, int flags, mode_t mode);
    // Returns the file that takes the server's writes. REQUIRES: the file exists.
    virtual PathEntry make_writable(const std::string& path) { return look_up(path, 0); }
    // Opens what lies at a path, and returns its descriptor or an error. REQUIRES: it exists.
    virtual long open(const std::string& path, const PathEntry& entry, int flags) = 0;
    // `type` is S_IFDIR to remove an empty folder, and S_IFREG for anything else.
    virtual long remove(const std::string& path, mode_t type) = 0;
    virtual long rename(const std::string& from, const std::string& to) = 0;
    // Gives a file a further name. Only the simulated disk can.
    virtual long link(const std::string& from, const std::string& to);

    // Returns which of R_OK, W_OK, and X_OK the real permissions decide.
    virtual int real_permissions() const;
    // These tell the user of a change that a crash doesn't treat as a disk would. `name` is the
    // path as the server has given it.
    virtual void warn_of_write(const std::string& /*name*/) {}
    virtual void warn_of_folder(const std::string& /*name*/) {}

  protected:
    // Returns the error with which nothing can be put at this path, or 0.
    long check_parent(const std::string& path);
    static void warn(const std::string& sentence);
};

// Returns whether the flags of open() ask for a file without a name.
inline bool has_no_name(int flags) {
    return (flags & O_TMPFILE) == O_TMPFILE;
}

// Joins a path to the folder in which it begins, and resolves "." and ".." by their letters.
std::string absolute_path(const std::string& folder, std::string_view path);

std::string parent_of(const std::string& path);

// Returns the text with which all paths below a folder begin.
std::string prefix_below(const std::string& folder);

bool is_below(const std::string& path, const std::string& folder);

// Returns the mode of a new entry, without the permissions that the usual umask removes.
mode_t with_usual_umask(mode_t mode);

}  // namespace ww::threads
