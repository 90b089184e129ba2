// Finds, adds, and removes the entries of the cache.
#include "scenarios/rafts/build/build_cache.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstdlib>
#include <fstream>
#include <map>

#include "scenarios/host/file_writer.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"

namespace whitewater::rafts {

namespace fs = std::filesystem;

namespace {

std::uintmax_t limit_of_cache(host::Notifier& notifier) {
    const char* const text = std::getenv("WHITEWATER_CACHE_MIB");
    const auto mebibytes = whole_number<std::uint32_t>(text == nullptr ? "" : text);
    if (!mebibytes && text != nullptr && *text != '\0')
        notifier.note(
            "warning: ignoring WHITEWATER_CACHE_MIB, which must be a number such as 1024");
    return std::uintmax_t{mebibytes.value_or(1'024)} << 20U;
}

// Returns true for a finished build. Returns false for a lock, and for a builder's own folder such
// as `cargo`, because nothing tells us when that is in use.
bool is_entry(const fs::path& path) {
    std::error_code is_gone;
    for (const char* content : {"adapter", "adapter.so", "files"})
        if (fs::exists(path / content, is_gone)) return true;
    return false;
}

std::uintmax_t size_of_tree(const fs::path& folder) {
    std::uintmax_t bytes = 0;
    std::error_code is_gone;
    for (fs::recursive_directory_iterator file(folder, is_gone), end; file != end;
         file.increment(is_gone)) {
        struct stat status{};
        if (::lstat(file->path().c_str(), &status) == 0)
            bytes += static_cast<std::uintmax_t>(status.st_blocks) * 512;
    }
    return bytes;
}

// Takes a shared lock that lasts as long as this process, because workers load adapters late.
void mark_as_in_use(const fs::path& entry) {
    const int folder = ::open(entry.c_str(), O_RDONLY | O_CLOEXEC);
    if (folder >= 0) ::flock(folder, LOCK_SH);
}

void remove_unless_in_use(const fs::path& entry) {
    const int folder = ::open(entry.c_str(), O_RDONLY | O_CLOEXEC);
    if (folder < 0) return;
    if (::flock(folder, LOCK_EX | LOCK_NB) == 0) host::remove_at_once(entry);
    ::close(folder);
}

}  // namespace

BuildCache::~BuildCache() {
    std::error_code ignored;
    if (!build_folder_.empty()) fs::remove_all(build_folder_, ignored);
    if (lock_ >= 0) ::close(lock_);
}

fs::path BuildCache::folder() {
    const char* const cache = std::getenv("XDG_CACHE_HOME");
    if (cache != nullptr && *cache == '/') return fs::path(cache) / "whitewater/rafts";
    const char* const home = std::getenv("HOME");
    std::error_code ignored;
    return fs::absolute(fs::path(home == nullptr ? "" : home) / ".cache/whitewater/rafts", ignored);
}

std::optional<fs::path> BuildCache::find(const std::string& name) const {
    fs::path entry = folder_ / name;
    mark_as_in_use(entry);
    std::error_code may_be_read_only;
    // A tool that deletes old files from ~/.cache may have left the folder empty.
    if (!fs::exists(entry) || fs::is_empty(entry)) return std::nullopt;
    fs::last_write_time(entry, fs::file_time_type::clock::now(), may_be_read_only);
    return entry;
}

fs::path BuildCache::note_for(std::uint64_t inputs) const {
    return folder_ / fmt::format(".result-{:016x}", inputs);
}

void BuildCache::note_result(std::uint64_t inputs, std::uint64_t result) const {
    host::FileWriter note(note_for(inputs));
    note.write(std::to_string(result));
    note.commit();  // if this fails, the next command only builds again
}

std::optional<std::uint64_t> BuildCache::noted_result(std::uint64_t inputs) const {
    std::uint64_t result = 0;
    return std::ifstream(note_for(inputs)) >> result ? std::optional(result) : std::nullopt;
}

void BuildCache::lock(const std::string& build) {
    if (!fs::exists(folder_)) fs::create_directories(folder_);
    const fs::path file = folder_ / fmt::format(".lock-{:016x}", hash_text(build));
    if (::access(folder_.c_str(), W_OK) == 0)
        lock_ = ::open(file.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666);
    if (lock_ < 0) return write_error_.assign(errno, std::generic_category());
    if (::flock(lock_, LOCK_EX | LOCK_NB) == 0) return;
    notifier_.note("waiting for another build in {}", folder_.string());
    if (::flock(lock_, LOCK_EX) != 0) throw std::system_error(errno, std::generic_category());
}

// Each build gets a folder with a random name. If Whitewater is killed while it builds @libraft,
// the compiler keeps running. With a fixed name, it would write into the next build, which may be
// that of @etcd.
fs::path BuildCache::begin_entry() {
    std::string name = (write_error_ ? fs::temp_directory_path() : folder_) / "unfinished-XXXXXX";
    if (::mkdtemp(name.data()) == nullptr) throw std::system_error(errno, std::generic_category());
    build_folder_ = name;
    mark_as_in_use(build_folder_);
    if (!write_error_) fs::permissions(build_folder_, fs::status(folder_).permissions());
    return build_folder_;
}

fs::path BuildCache::end_entry(const std::string& name) const {
    std::error_code problem = write_error_;
    if (!problem && !find(name)) fs::rename(build_folder_, folder_ / name, problem);
    // A failure to rename doesn't matter if another build has added this entry.
    if (!find(name)) throw std::system_error(problem);
    remove_unused();
    return folder_ / name;
}

// Removes the entries that weren't used for two weeks, and the least recently used ones beyond the
// limit of size, unless a process is using them. Each edit of a checkout adds an entry, so old ones
// must go. Two weeks are safe, because no campaign takes more than 12 days.
void BuildCache::remove_unused() const {
    const auto oldest = fs::file_time_type::clock::now() - std::chrono::hours(14 * 24);
    std::multimap<fs::file_time_type, fs::path, std::greater<>> latest_first;
    std::error_code is_gone;  // another process may remove entries meanwhile
    for (const fs::directory_entry& entry : fs::directory_iterator(folder_))
        if (const auto time = entry.last_write_time(is_gone); !is_gone)
            latest_first.emplace(time, entry);
    const std::uintmax_t limit = limit_of_cache(notifier_);
    std::uintmax_t bytes = 0;
    for (const auto& [time, entry] : latest_first) {
        // Locks and the builders' own folders go only by age: nothing tells when they are in use.
        const bool is_build = is_entry(entry);
        if (is_build) bytes += size_of_tree(entry);
        if (time < oldest || (is_build && bytes > limit)) remove_unless_in_use(entry);
    }
}

// Returns a hash of the names and contents of all files below the folder. It adds up their hashes,
// so the order in which the file system lists them doesn't matter.
std::uint64_t hash_of_tree(const fs::path& folder) {
    std::uint64_t sum = 0;
    std::error_code unreadable;  // ignored, because the build will report an unreadable file
    for (fs::recursive_directory_iterator entry(folder, unreadable), end; entry != end;
         entry.increment(unreadable)) {
        // Skip target/, where Cargo leaves gigabytes if somebody builds an adapter by hand.
        if (entry->path().filename() == "target") entry.disable_recursion_pending();
        if (!entry->is_regular_file(unreadable)) continue;
        const std::uint64_t name = hash_text(entry->path().lexically_relative(folder).string());
        if (const Result<Bytes> file = host::read_file(entry->path()))
            sum += hash_bytes(*file, name);
    }
    return sum;
}

}  // namespace whitewater::rafts
