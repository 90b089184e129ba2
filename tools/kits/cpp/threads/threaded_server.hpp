// Gives each event of a server a thread, so that the server's code may block.
#pragma once

#include <whitewater.h>

#include <deque>
#include <functional>
#include <string>
#include <threads/scheduler.hpp>
#include <threads/starting_status.hpp>

namespace ww::threads {

// The only server of this process. The driver calls it.
class ThreadedServer {
  public:
    // REQUIRES: `start` stays valid, because the server may block before it reads that.
    ThreadedServer(const ww_raft& raft, const ww_harness& harness, const ww_start& start);

    // Runs the threads until all are blocked.
    void step(const ww_event& event);

    // Returns the status, with the next time at which a thread wakes.
    ww_status status() const;

  private:
    struct Harness : ww_harness {
        ThreadedServer* server;
    };
    struct PendingSave {
        std::uint64_t number;      // as Whitewater knows it
        std::uint64_t own_number;  // as the server knows it; 0: a thread waits for it
    };

    // Events that must be handled one after the other.
    struct Line {
        std::uint64_t delivered = 0, handled = 0;
    };

    Line* line_for(const ww_event& event);
    void deliver(const ww_event& event);
    void run_in_thread(std::function<void()> job);
    void work();
    void run_threads();
    bool observe();
    void save(ww_save save);
    void recovered(const ww_save& found);
    void intend(const ww_save& change);
    void send(ww_message message);
    void apply(std::uint64_t index, ww_bytes command);
    void on_saved(const ww_event& saved);

    const ww_raft& raft_;
    ww_harness outer_;
    Harness inner_;
    void* server_ = nullptr;   // null until start() has returned
    StartingStatus starting_;  // stands in for status_ until then
    ww_status status_{};
    bool is_handling_tick_ = false;

    std::deque<std::function<void()>> jobs_;
    std::map<std::uint32_t, Line> lines_;  // by peer; 0 is for the ends of saves
    std::deque<PendingSave> pending_saves_;
    std::uint64_t last_save_ = 0;
    std::uint64_t overtaking_save_ = 0;  // the server hears of it again once the earlier ones end
};

}  // namespace ww::threads
