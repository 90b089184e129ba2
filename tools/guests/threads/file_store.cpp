// Writes and recovers the files, with streams, stdio, and std::filesystem.
#include <fcntl.h>
#include <unistd.h>

#include <file_store.hpp>
#include <fstream>
#include <mistakes.hpp>
#include <records.hpp>
#include <system_error>

namespace example {

namespace {

namespace fs = std::filesystem;

[[noreturn]] void throw_error_of(const char* call) {
    throw std::system_error(errno, std::generic_category(), call);
}

// A stream has no sync of its own. For a folder, this makes its names durable.
void sync_path(const fs::path& path) {
    const int descriptor = open(path.c_str(), O_RDONLY);
    if (descriptor < 0) throw_error_of("open");
    if (fsync(descriptor) != 0) throw_error_of("fsync");
    close(descriptor);
}

std::string read_file(const fs::path& path) {
    std::string bytes(fs::file_size(path), '\0');
    std::ifstream file(path, std::ios::binary);
    file.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
    if (!file) throw_error_of("read");
    return bytes;
}

// A crash leaves the old file or the new one. The new one is durable once its folder is synced.
void replace_file(const fs::path& path, const std::string& bytes) {
    const fs::path temporary = path.string() + ".tmp";
    std::ofstream file(temporary, std::ios::binary);
    file << bytes;
    file.close();
    if (!file) throw_error_of("write");
    sync_path(temporary);  // or the rename could reach the disk before the data
    fs::rename(temporary, path);
}

// Returns true if an intact record begins anywhere in these bytes.
bool has_intact_record(std::string_view bytes) {
    for (; !bytes.empty(); bytes.remove_prefix(1))
        if (const auto record = first_record(bytes); record && record->is_intact) return true;
    return false;
}

}  // namespace

Store::Store(fs::path folder) : folder_(std::move(folder)) {
    fs::create_directory(folder_);
    sync_path(folder_.parent_path());
    if (fs::exists(folder_ / "meta")) recover_vote();
    if (fs::exists(folder_ / "log")) recover_log();
    // Say the sync of entry 7 failed, and the process ended. We have just read 7 from the page
    // cache, and will acknowledge it. So we write the log again, which also drops a torn end.
    replace_file(folder_ / "log", record_of_entries(1, recovered_.log));
    sync_path(folder_);
    log_.reset(std::fopen((folder_ / "log").c_str(), "ab"));
    if (!log_) throw_error_of("fopen");
}

void Store::recover_vote() {
    const std::string bytes = read_file(folder_ / "meta");
    std::optional<Record> record = first_record(bytes);
    if (!record || !record->is_intact) throw std::runtime_error("meta is damaged");
    recovered_.term = term_ = record->take_number();
    recovered_.vote = vote_ = record->take_number();
}

// Replays the records up to the first bad one. A crash can tear only the last record, because each
// is synced before the next is written. It can't tear the first, which came with a rename.
void Store::recover_log() {
    const std::string bytes = read_file(folder_ / "log");
    std::string_view rest = bytes;
    while (std::optional<Record> record = first_record(rest)) {
        if (!record->is_intact && !is_planted("unchecked_record")) break;
        rest.remove_prefix(record->size);
        replay_entries(*record, recovered_.log);
    }
    if (rest.size() == bytes.size() || has_intact_record(rest))
        throw std::runtime_error("log is damaged");
}

// An exception must not reach the Raft. It would release the Raft's lock on its way, and before the
// process ends, another thread could acknowledge the entries that are only in memory.
void Store::save(Number term, Number vote, Number first_index, const std::vector<Entry>& entries) {
    const std::lock_guard<std::mutex> lock(mutex_);
    try {
        if (term != term_ || vote != vote_) save_vote(term, vote);
        if (first_index != 0) append(record_of_entries(first_index, entries));
    } catch (const std::exception&) {
        std::terminate();
    }
}

void Store::save_vote(Number term, Number vote) {
    replace_file(folder_ / "meta", record_of_vote(term, vote));
    if (!is_planted("unsynced_rename")) sync_path(folder_);
    term_ = term;
    vote_ = vote;
}

void Store::append(const std::string& record) {
    if (std::fwrite(record.data(), record.size(), 1, log_.get()) != 1) throw_error_of("fwrite");
    // A sync saves only what has left the buffer of stdio.
    const bool flushes_late = is_planted("sync_before_flush");
    if (!flushes_late && std::fflush(log_.get()) != 0) throw_error_of("fflush");
    if (fdatasync(fileno(log_.get())) != 0) throw_error_of("fdatasync");
    if (flushes_late && std::fflush(log_.get()) != 0) throw_error_of("fflush");
}

}  // namespace example
