// The descriptors of files and folders.
#pragma once

#include <sys/file.h>

#include <threads/descriptor.hpp>
#include <threads/files/record_locks.hpp>
#include <threads/files/volume.hpp>

namespace ww::threads {

// An open file or folder. It answers the calls that need none of its contents, such as flock.
class OpenEntry : public Descriptor {
  public:
    // `real` is the kernel's descriptor, which this object closes. It is -1 for a simulated folder.
    OpenEntry(std::string first_path, PathEntry entry, int open_flags, long real);
    ~OpenEntry() override;

    std::uint32_t readiness() const override;
    bool can_be_watched() const override { return false; }
    struct stat status() const override;
    void note_close() override;
    std::optional<long> answer(const SystemCall& call) override;

    virtual std::string path() const { return entry_.own ? entry_.own->path() : first_path_; }
    // Returns what /proc/self/fd would show, or an empty path for a removed entry of the kit.
    std::string link_target() const { return entry_.own ? path() : real_.target(); }

  protected:
    OwnEntry* own() const { return entry_.own.get(); }
    // Makes a call with the kernel's descriptor as the argument at `position`.
    long pass_on(SystemCall call, std::size_t position = 0) const;

  private:
    std::optional<long> control(const SystemCall& call);
    std::optional<long> control_real_device(SystemCall call) const;
    long change_owner(const SystemCall& call) const;
    long lock_records(const SystemCall& call);
    long lock(int operation);
    bool is_locked_against(int mode) const;

    std::string first_path_;
    PathEntry entry_;
    KernelDescriptor real_;
    int lock_mode_ = LOCK_UN;
    std::optional<RecordLocks> record_locks_;
};

class OpenFolder : public OpenEntry {
  public:
    OpenFolder(Volume& volume, const std::string& first_path, const PathEntry& entry,
               int open_flags);

    long check_read(std::size_t /*size*/) const override { return -EISDIR; }
    std::optional<long> answer(const SystemCall& call) override;

  private:
    long seek(const SystemCall& call);
    long list(const SystemCall& call);

    Volume& volume_;
    std::vector<Listed> names_;
    long position_ = 0;
};

// Opens a file whose contents and position the real kernel keeps. Returns its descriptor, or an
// error. With O_CREAT or O_TMPFILE, `entry` has the mode of the new file.
long open_in_kernel(const std::string& real_path, const PathEntry& entry, int flags);

// Returns null unless the number is that of a file or a folder, which may have O_PATH.
std::shared_ptr<OpenEntry> open_entry_at(int number);

// Lets all writes fail that would reach a real file through a descriptor that is already open.
void protect_open_real_files();

// Writes the path of an open folder. Returns an error for another number, or 0.
long find_open_folder(int number, std::string& path);

// Answers chmod() for an entry. The real machine's files keep their permissions.
long change_permissions(OwnEntry* entry, long permissions);

}  // namespace ww::threads
