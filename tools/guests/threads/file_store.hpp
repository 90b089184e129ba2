// Keeps the state of the Raft in two files. It knows nothing of Whitewater.
//
// `meta` has one record with the term and the vote. `log` has one record for each append, and a
// later record replaces the entries from its first index on. Each record has a checksum.
//
// After an error, the constructor throws, and save() ends the process. A second sync would succeed
// without saving anything, because Linux marks the pages that it couldn't write as clean.
#pragma once

#include <cstdio>
#include <filesystem>
#include <memory>
#include <mutex>
#include <raft.hpp>

namespace example {

// All that a server must remember.
struct Saved {
    Number term = 0, vote = 0;
    std::vector<Entry> log;
};

class Store {
  public:
    // Creates or recovers the store in a folder whose parent exists.
    explicit Store(std::filesystem::path folder);

    // Returns what the constructor has found, which is durable.
    const Saved& recovered() const { return recovered_; }

    // Does the job of Environment::save(). Any thread may call it.
    void save(Number term, Number vote, Number first_index, const std::vector<Entry>& entries);

  private:
    void recover_vote();
    void recover_log();
    void save_vote(Number term, Number vote);
    void append(const std::string& record);

    const std::filesystem::path folder_;
    Saved recovered_;

    std::mutex mutex_;
    Number term_ = 0, vote_ = 0;
    std::unique_ptr<std::FILE, int (*)(std::FILE*)> log_{nullptr, std::fclose};
};

}  // namespace example
