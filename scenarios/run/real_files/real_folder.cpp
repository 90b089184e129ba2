// Writes a tree of files into a real folder, and compares the two.
#include "scenarios/run/real_files/real_folder.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <random>
#include <set>
#include <string>

#include "raft/interface/consensus.hpp"
#include "scenarios/run/real_files/processes.hpp"
#include "sim/base/check.hpp"

namespace whitewater::scenarios {

namespace {

[[noreturn]] void throw_scratch_error(const std::filesystem::path& path, int error) {
    throw std::filesystem::filesystem_error("", path, {error, std::generic_category()});
}

std::filesystem::path parent_of_scratch() {
    const char* chosen = std::getenv("WHITEWATER_FILES");
    if (chosen != nullptr && *chosen != '\0') return std::filesystem::absolute(chosen);
    return access("/dev/shm", W_OK) == 0 ? "/dev/shm" : std::filesystem::temp_directory_path();
}

// Starts a shell that removes this process's folders when the process ends. No handler runs after
// SIGKILL, and none can be trusted after a segfault, so the shell waits until the kernel closes our
// end of a pipe. It has its own session, which Ctrl-C doesn't reach. The guest may outlive us by a
// moment and create one more file, so a failed removal is repeated.
void remove_when_process_ends(const std::string& prefix) {
    std::array<int, 2> ends{};
    if (pipe2(ends.data(), O_CLOEXEC) != 0) throw_scratch_error(prefix, errno);
    const std::string shell = "/bin/sh";
    // `prefix` becomes $0, and "??????" matches the six characters that mkdtemp() appends.
    const std::string script =
        R"(trap '' HUP INT TERM; read -r _; rm -rf "$0"?????? || { sleep 1; rm -rf "$0"??????; })";
    const std::array<char*, 1> no_variables{};
    const auto process =
        start_detached({shell, "-c", script, prefix}, {.input = ends[0]}, no_variables.data());
    close(ends[0]);
    // The writing end stays open on purpose. Closing it would start the removal.
    if (process) return;
    close(ends[1]);
    throw_scratch_error(shell, process.error());
}

// Returns the path prefix of this process's folders. It has a random part, because containers may
// share /dev/shm and a process ID.
const std::string& scratch_prefix() {
    static std::string prefix;
    static pid_t owner = 0;
    if (owner != getpid()) {
        prefix = parent_of_scratch() /
                 fmt::format("whitewater-{}-{:08x}-", getpid(), std::random_device()());
        remove_when_process_ends(prefix);
        owner = getpid();
    }
    return prefix;
}

// A temporary folder in $WHITEWATER_FILES, or else in /dev/shm, or else in the system's temporary
// folder.
class ScratchFolder {
  public:
    // Throws std::filesystem::filesystem_error.
    ScratchFolder() {
        std::string name = scratch_prefix() + "XXXXXX";
        const int error = mkdtemp(name.data()) == nullptr ? errno : 0;
        path_ = name;
        if (error != 0) throw_scratch_error(path_.parent_path(), error);
    }

    ~ScratchFolder() {
        std::error_code ignored;  // the shell tries again
        std::filesystem::remove_all(path_, ignored);
    }
    ScratchFolder(const ScratchFolder&) = delete;

    const std::filesystem::path& path() const { return path_; }

  private:
    std::filesystem::path path_;
};

namespace fs = std::filesystem;
using sim::FileTree;

class RealFile {
  public:
    RealFile(const fs::path& path, int flags)
        : path_(path), descriptor_(open(path.c_str(), flags | O_CLOEXEC | O_NOFOLLOW, 0644)) {
        require(descriptor_);
    }
    ~RealFile() { close(descriptor_); }
    RealFile(const RealFile&) = delete;

    void write(const FileTree::File& file) const {
        for (const auto& [position, block] : file.blocks)
            require(pwrite(descriptor_, block->data(), block->size(), offset_of(position)));
        require(ftruncate(descriptor_, static_cast<off_t>(file.size)));
    }

    // Returns true if the real file has the content of `file`. It reads only the blocks where
    // either has data, because a log may preallocate far more than it uses.
    bool equals(const FileTree::File& file) const {
        if (lseek(descriptor_, 0, SEEK_END) != static_cast<off_t>(file.size)) return false;
        for (const auto& [position, block] : file.blocks)
            if (read(position) != *block) return false;
        for (off_t data_offset = lseek(descriptor_, 0, SEEK_DATA); data_offset >= 0;) {
            std::uint64_t position = static_cast<std::uint64_t>(data_offset) / FileTree::block_size;
            if (!file.blocks.contains(position) && read(position) != FileTree::BlockBytes{})
                return false;
            while (file.blocks.contains(position + 1)) ++position;
            data_offset = lseek(descriptor_, offset_of(position + 1), SEEK_DATA);
        }
        return true;
    }

  private:
    static off_t offset_of(std::uint64_t position) {
        return static_cast<off_t>(position * FileTree::block_size);
    }
    FileTree::BlockBytes read(std::uint64_t position) const {
        FileTree::BlockBytes bytes{};
        require(pread(descriptor_, bytes.data(), bytes.size(), offset_of(position)));
        return bytes;
    }
    void require(ssize_t result) const {
        if (result < 0) throw fs::filesystem_error("", path_, {errno, std::generic_category()});
    }

    fs::path path_;
    int descriptor_;
};

// Returns `act()`, and turns an error of the real file system into the failure "too much". Such an
// error says nothing about the Raft, and that failure has the exit code 2.
template <class Act>
auto on_real_disk(Act act) {
    try {
        return act();
    } catch (const fs::filesystem_error& error) {
        throw raft::ConsensusFailure{
            "too much",
            fmt::format(
                "cannot use {} for a server's files: {}; let WHITEWATER_FILES name another folder",
                error.path1().string(), error.code().message()),
            "", "files"};
    }
}

// A server's real folder, and a model of what it should contain. The model has every change that
// the adapter has reported. The simulated disk can't serve for that, because it lags behind the
// server, and a crash drops the rest of a call.
class RealFolder final : public raft::guest::Folder {
  public:
    explicit RealFolder(const FileTree& files) : reported_(files), paths_(files.list()) {
        write_files(files, folder_.path());
        for (const FileTree::PathEntry& entry : paths_)
            listed_.push_back({entry.number, entry.path.c_str()});
    }

    void describe(ww_start& start) const override {
        start.folder = folder_.path().c_str();
        start.files = listed_.data();
        start.file_count = listed_.size();
        start.next_file = reported_.next_number();
    }

    // Applies a change that the adapter has reported to the model of the folder. Throws if the
    // files grow beyond a limit, because the real ones usually lie in memory.
    void follow(const FileChange& change) override {
        constexpr std::uint64_t most_bytes = std::uint64_t{256} << 20;
        const char* problem = reported_.problem_with(change);
        CHECK(problem == nullptr, "{}", problem);
        reported_.apply(change);
        // stored_bytes() visits every file, so we keep a cheap upper bound, and count exactly only
        // when that exceeds the limit.
        stored_bytes_bound_ += change.data.size() + 2 * FileTree::block_size;
        if (stored_bytes_bound_ > most_bytes) stored_bytes_bound_ = reported_.stored_bytes();
        if (stored_bytes_bound_ > most_bytes)
            throw raft::ConsensusFailure{"too much",
                                         "the files of a server exceed the limit of 256 MiB; use "
                                         "smaller segments, or a shorter run",
                                         "", "files"};
    }

    std::string first_difference() const override {
        return on_real_disk([this] {
            std::set<std::string> real_paths;
            for (const auto& on_disk : fs::recursive_directory_iterator(folder_.path()))
                real_paths.insert(
                    on_disk.path().native().substr(folder_.path().native().size() + 1));
            for (const FileTree::PathEntry& entry : reported_.list())
                if (real_paths.erase(entry.path) == 0 || !is_same(entry)) return entry.path;
            return real_paths.empty() ? std::string() : *real_paths.begin();
        });
    }

  private:
    bool is_same(const FileTree::PathEntry& listed) const {
        const FileTree::File& file = *reported_.find(listed.number);
        const fs::path path = folder_.path() / listed.path;
        const fs::file_status status = fs::symlink_status(path);
        if (file.is_folder) return fs::is_directory(status);
        return fs::is_regular_file(status) && RealFile(path, O_RDONLY).equals(file);
    }

    ScratchFolder folder_;
    FileTree reported_;
    std::uint64_t stored_bytes_bound_ = reported_.stored_bytes();
    std::vector<FileTree::PathEntry> paths_;
    std::vector<ww_file> listed_;
};

}  // namespace

void write_files(const FileTree& files, const fs::path& folder) {
    std::map<FileNumber, fs::path> written;
    for (const FileTree::PathEntry& entry : files.list()) {
        const FileTree::File& file = *files.find(entry.number);
        const fs::path path = folder / entry.path;
        if (file.is_folder)
            fs::create_directory(path);
        else if (const auto [first, is_new] = written.emplace(entry.number, path); !is_new)
            fs::create_hard_link(first->second, path);
        else
            RealFile(path, O_WRONLY | O_CREAT | O_EXCL).write(file);
    }
}

std::shared_ptr<raft::guest::Folder> make_real_folder(const FileTree& files) {
    return on_real_disk([&files] { return std::make_shared<RealFolder>(files); });
}

}  // namespace whitewater::scenarios
