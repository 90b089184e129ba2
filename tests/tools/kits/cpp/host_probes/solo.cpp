// A Raft of one server, with or without threads. PROBE has words that say what else it does.
#include <unistd.h>

#include <algorithm>
#include <mutex>
#include <thread>
#include <whitewater.hpp>

void escape(const std::string& how);

namespace host_probes {

bool is_chosen(const std::string& word) {
    const char* const chosen = std::getenv("PROBE");
    const std::string words = chosen == nullptr ? "" : chosen;
    return (" " + words + " ").find(" " + word + " ") != std::string::npos;
}

// Runs the escape that the variable names, if it is set.
void escape_by([[maybe_unused]] const char* variable) {
#ifndef WHITEWATER_THREADS
    if (const char* const how = std::getenv(variable)) escape(how);
#endif
}

[[gnu::noinline]] void wait_for_deadline() {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(50);
    while (std::chrono::steady_clock::now() < deadline) continue;
}

[[gnu::noinline]] void sleep_for_no_time() {
    static int left = 2'000;
    for (; left > 0; --left) usleep(0);
}

void take_lock(int times) {
    static std::mutex mutex;
    for (int i = 0; i < times; ++i) const std::lock_guard lock(mutex);
}

ww::Entry first_entry(const std::vector<ww::Member>& members) {
    return {0, "members: " + std::to_string(members.size()), ww::EntryKind::configuration, 7};
}

class Solo : public ww::Server {
  public:
    Solo(ww::Host& host, const ww::Start& start) : host_(host), log_(start.disk.entries) {
        status_.term = start.disk.term;
        if (start.id != 1) return;  // a spare, which never takes part
        status_.next_tick = host.now() + start.election_timeout_min;
        if (is_chosen("bootstrap")) require_first_entry();
        if (is_chosen("save")) host_.save({++status_.term});
        if (is_chosen("save_lower") && status_.term > 0) host_.save({--status_.term});
        if (is_chosen("begin_save")) new_term_save_ = host_.begin_save({status_.term + 1});
        if (is_chosen("thread_saves")) std::thread([this] { save_term_slowly(); }).detach();
        if (is_chosen("replay")) commit(log_.size());
        if (is_chosen("lead")) lead();
        if (is_chosen("pause")) usleep(1'000);
        if (is_chosen("long_pause")) usleep(80'000);
        if (is_chosen("forget")) --status_.term;
        escape_by("IN_CONSTRUCTOR");
    }
    ~Solo() override { escape_by("IN_DESTRUCTOR"); }

    void on_tick() override {
        escape_by("IN_TICK");
        if (is_chosen("poll")) wait_for_deadline();
        if (is_chosen("poll_inlined")) start_poller();
        if (is_chosen("poll_with_sleep")) sleep_for_no_time();
        if (is_chosen("work")) work_in_bursts();
        lead();
        if (is_chosen("add_learner") && !has_learner())
            append({status_.term, "n2 learns", ww::EntryKind::configuration});
    }

    void on_propose(ww::RequestId request, const std::string& command) override {
        if (status_.role != ww::Role::leader || is_saving_) return host_.refuse(request);
        append({status_.term, command});
    }

    void on_snapshot(ww::Index index, const std::string& state) override {
        ww::Save save{status_.term, 1};
        save.snapshot = {index, log_[index - 1].term, state};
        save.snapshot_members = {{1, 1}, {2, 1}};  // n2 is no member
        host_.save(save);
    }

    void on_saved(ww::SaveId save) override {
        if (save == new_term_save_ && status_.role == ww::Role::follower) ++status_.term;
    }

    ww::Status status() override {
        escape_by("IN_STATUS");
        ww::Status told = status_;
        if (is_chosen("untold_commit")) told.commit_index = 0;
        if (has_learner()) told.members = {{1, 1}, {2, 0}};
        return told;
    }

  private:
    bool has_learner() const {
        const auto adds_it = [](const ww::Entry& entry) { return entry.data == "n2 learns"; };
        return std::any_of(log_.begin(), log_.end(), adds_it);
    }

    void require_first_entry() {
        const bool is_there = !log_.empty() && log_[0].data == "members: 1" && log_[0].term == 1 &&
                              log_[0].kind == ww::EntryKind::configuration && log_[0].tag == 7;
        if (!is_there) host_.fail("the first entry is missing");
    }

    // The constructor returns between the save and the change of the term in memory.
    void save_term_slowly() {
        host_.save({status_.term + 1});
        usleep(20'000);
        ++status_.term;
    }

    // All of this together is more than a loop needs to be named, but the thread sleeps in between.
    static void work_in_bursts() {
        for (int burst = 0; burst < 5; ++burst) {
            take_lock(30'000);
            usleep(1);
        }
    }

    static void start_poller() {
        std::thread([]() __attribute__((always_inline)) {
            const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(50);
            while (std::chrono::steady_clock::now() < deadline) continue;
        }).detach();
    }

    void lead() {
        status_.next_tick = {};
        status_.role = ww::Role::candidate;
        host_.save({++status_.term, 1});
        status_.role = ww::Role::leader;
        append({status_.term, "", ww::EntryKind::noop});
    }

    void append(const ww::Entry& entry) {
        is_saving_ = true;
        log_.push_back(entry);
        host_.save({status_.term, 1, log_.size(), {entry}});
        commit(log_.size());
        is_saving_ = false;
    }

    void commit(ww::Index index) {
        while (status_.commit_index < index) {
            const ww::Entry& entry = log_[status_.commit_index++];
            if (entry.kind != ww::EntryKind::command) continue;
            host_.apply(is_chosen("index_0") ? 0 : status_.commit_index, entry.data);
        }
    }

    ww::Host& host_;
    std::vector<ww::Entry> log_;
    ww::Status status_;
    ww::SaveId new_term_save_ = 0;
    bool is_saving_ = false;
};

}  // namespace host_probes

const ww_raft* whitewater_raft() {
    ww::Raft raft{"solo"};
    if (host_probes::is_chosen("bootstrap")) raft.bootstrap_entry = host_probes::first_entry;
    if (host_probes::is_chosen("add_learner"))
        raft.supports = WW_SUPPORTS_MEMBERSHIP | WW_SUPPORTS_LEARNERS;
    if (host_probes::is_chosen("snapshot")) raft.supports = WW_SUPPORTS_SNAPSHOTS;
    return ww::describe<host_probes::Solo>(raft);
}
