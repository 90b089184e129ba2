// How a server takes its folder, and the bytes of the manifest.
#include "tools/server/disk/data_directory.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <random>

#include "sim/base/hash.hpp"

namespace whitewater::server {

namespace fs = std::filesystem;

namespace {

// A manifest begins with these letters and a digit, which is the version of the whole folder.
constexpr std::string_view manifest_magic = "WWM";
// Version 2 has sectors of 4 KiB in `meta`. A reader of version 1 would find an old vote there.
constexpr char oldest_version = '1';
constexpr char data_version = '2';

// Syncs the parent of each new folder, or a power failure could remove it with all its files.
const fs::path& created(const fs::path& path) {
    if (fs::exists(path)) return path;
    const fs::path parent = fs::absolute(path).parent_path();
    const Descriptor above(created(parent), O_RDONLY | O_DIRECTORY);
    fs::create_directory(path);
    above.sync();
    return path;
}

struct flock whole_file() {
    struct flock lock{};
    lock.l_type = F_WRLCK;
    return lock;
}

Bytes encode(const Manifest& manifest, char version) {
    Bytes bytes;
    Writer to(bytes);
    to.raw(as_bytes(manifest_magic));
    to.u8(static_cast<std::uint8_t>(version));
    to.u64(manifest.cluster);
    to.u32(manifest.server.value);
    to.u64(manifest.identity);
    to.u64(manifest.starts);
    for (const std::uint64_t offset : manifest.discarded) to.u64(offset);
    to.u32(static_cast<std::uint32_t>(manifest.peers.size()));
    for (const auto& [peer, identity] : manifest.peers) {
        to.u32(peer.value);
        to.u64(identity);
    }
    to.u32(checksum(bytes));
    return bytes;
}

// Returns the version that a manifest names, or nullopt if it doesn't begin like a manifest.
std::optional<char> version_named_in(std::string_view manifest) {
    if (!manifest.starts_with(manifest_magic) || manifest.size() == manifest_magic.size())
        return std::nullopt;
    const char digit = manifest[manifest_magic.size()];
    return digit >= '0' && digit <= '9' ? std::optional(digit) : std::nullopt;
}

// Encoding the result again verifies both the magic number and the checksum.
std::optional<Manifest> decode(const Bytes& bytes) {
    Reader from(bytes);
    from.u32();
    Manifest manifest{from.u64(), {from.u32()}, from.u64(), from.u64()};
    for (std::uint64_t& offset : manifest.discarded) offset = from.u64();
    for (std::uint32_t left = from.u32(); left > 0 && from.ok(); --left) {
        const NodeId peer{from.u32()};
        manifest.peers[peer] = from.u64();
    }
    if (encode(manifest, data_version) != bytes && encode(manifest, oldest_version) != bytes)
        return std::nullopt;
    return manifest;
}

}  // namespace

DataDirectory::DataDirectory(const fs::path& path, std::uint64_t cluster, NodeId server)
    : folder_(created(path), O_RDONLY | O_DIRECTORY), lock_(path / "lock", O_RDWR | O_CREAT) {
    struct flock lock = whole_file();
    if (fcntl(lock_.number(), F_SETLK, &lock) != 0)
        throw Refusal(fmt::format("another server, process {}, is using {}",
                                  owner(path).value_or(0), path.string()));
    Manifest manifest{cluster, server, random_number()};
    if (fs::exists(path / "manifest"))
        manifest = load();
    else if (fs::exists(path / "synced"))  // Disk creates this file first
        throw damage("the file 'manifest' is missing");
    if (manifest.cluster != cluster)
        throw Refusal(
            fmt::format("{} belongs to a cluster with another name or another number of "
                        "servers; use the old settings, or an empty folder",
                        path.string()));
    if (manifest.server != server)
        throw Refusal(fmt::format("{} belongs to {}, not to {}", path.string(),
                                  name_of(manifest.server), name_of(server)));
    ++manifest.starts;
    save(manifest);
}

std::optional<pid_t> DataDirectory::owner(const fs::path& path) {
    if (!fs::exists(path / "lock")) return std::nullopt;
    const Descriptor file(path / "lock", O_RDONLY);
    struct flock lock = whole_file();
    if (fcntl(file.number(), F_GETLK, &lock) != 0 || lock.l_type == F_UNLCK) return std::nullopt;
    return lock.l_pid;
}

Manifest DataDirectory::load() const {
    const Descriptor file(path() / "manifest", O_RDONLY);
    Bytes bytes(std::min<std::uint64_t>(file.size(), 4'096));
    file.read(0, bytes);
    if (const auto version = version_named_in(as_text(bytes));
        version && version != data_version && version != oldest_version)
        throw Refusal(
            fmt::format("the data in {} is in version {} of the format, but this Whitewater reads "
                        "only versions {} and {}; use the one that wrote it",
                        path().string(), *version, oldest_version, data_version));
    const std::optional<Manifest> manifest = decode(bytes);
    if (!manifest) throw damage("the file 'manifest' has a wrong checksum");
    return *manifest;
}

void DataDirectory::replace(const std::string& name, ByteView contents) const {
    const Descriptor file(path() / (name + ".new"), O_WRONLY | O_CREAT | O_TRUNC);
    file.write(0, contents);
    file.sync();
    fs::rename(file.path(), path() / name);
    folder_.sync();
}

void DataDirectory::save(const Manifest& manifest) {
    replace("manifest", encode(manifest, data_version));
    manifest_ = manifest;
}

bool DataDirectory::is_writable() const {
    try {
        const Descriptor probe(path() / "probe", O_WRONLY | O_CREAT);
        fs::remove(probe.path());
        probe.write(0, Bytes(1U << 20U, 1));
        probe.sync();
        return true;
    } catch (const std::system_error&) {
        return false;
    }
}

Refusal DataDirectory::damage(std::string_view what) const {
    return Refusal{fmt::format(
        "the data in {} is corrupt: {}. This server could break promises that it has made, so it "
        "refuses to run. The cluster goes on without it as long as a majority runs",
        path().string(), what)};
}

std::uint64_t random_number() {
    std::random_device source;
    return std::uniform_int_distribution<std::uint64_t>(1)(source);
}

}  // namespace whitewater::server
