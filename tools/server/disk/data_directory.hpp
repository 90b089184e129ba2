// The folder of one server: its lock, and the manifest that says whose files are in it.
#pragma once

#include <sys/types.h>

#include <array>
#include <map>
#include <optional>
#include <stdexcept>

#include "raft/interface/consensus.hpp"
#include "tools/server/disk/descriptor.hpp"

namespace whitewater::server {

// The server must not run with this data. The text says why, and what to do.
class Refusal : public std::runtime_error {
  public:
    using std::runtime_error::runtime_error;
};

struct Manifest {
    std::uint64_t cluster = 0;
    NodeId server;
    // A random number. If a server comes back with another one, it has lost its votes and its log.
    std::uint64_t identity = 0;
    std::uint64_t starts = 0;  // of the program, including the current one
    std::array<std::uint64_t, raft::file_count> discarded{};  // see sim::Machine::discard()
    std::map<NodeId, std::uint64_t> peers{};  // the identities of those that it has met
};

class DataDirectory {
  public:
    // Creates the folder if necessary, locks it, and counts this start. Throws Refusal if it is in
    // use, damaged, or that of another server, and std::system_error if the disk fails.
    DataDirectory(const std::filesystem::path& path, std::uint64_t cluster, NodeId server);

    // Returns the other process that has locked the folder, if there is one.
    static std::optional<pid_t> owner(const std::filesystem::path& path);

    const std::filesystem::path& path() const { return folder_.path(); }
    const Descriptor& folder() const { return folder_; }
    const Manifest& manifest() const { return manifest_; }
    // These two replace a file or the manifest in one step, and block until that is durable.
    void replace(const std::string& name, ByteView contents) const;
    void save(const Manifest& manifest);

    // Returns true if a megabyte can be written and synced.
    bool is_writable() const;
    // Returns the refusal for this kind of damage.
    Refusal damage(std::string_view what) const;

  private:
    Manifest load() const;

    Descriptor folder_;
    Descriptor lock_;
    Manifest manifest_;
};

std::uint64_t random_number();  // never 0

}  // namespace whitewater::server
