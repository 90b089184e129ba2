// The descriptor of a file on the simulated disk.
#pragma once

#include <sys/uio.h>

#include <threads/disk/inode.hpp>
#include <threads/files/open_files.hpp>

namespace ww::threads {

// Makes each read and write in the real file, unless a fault hits it, and reports each change.
class DiskFile final : public OpenEntry {
  public:
    // `real` is the kernel's descriptor of the real file, which this object closes.
    DiskFile(const PathEntry& entry, int open_flags, long real);

    std::optional<long> answer(const SystemCall& call) override;
    long resize(off_t size);

  private:
    ww_file_change change_at(std::uint32_t kind, off_t offset) const;

    long transfer(const SystemCall& call);
    long read_parts(const std::vector<iovec>& parts, off_t& position);
    long write_parts(const std::vector<iovec>& parts, off_t& position);
    long write_bytes(std::string_view bytes, off_t offset);
    long seek(off_t distance, int origin);
    long allocate(const SystemCall& call);

    Inode& inode_;
    off_t position_ = 0;
};

}  // namespace ww::threads
