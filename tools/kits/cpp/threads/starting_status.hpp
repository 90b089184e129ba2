// The status of a server whose constructor hasn't returned yet.
#pragma once

#include <whitewater.h>

#include <threads/scheduler.hpp>

namespace ww::threads {

// Whitewater wants a status after each event, but nobody may call status() on an object that is
// still being constructed. A constructor can wait for long, and it and its threads can save, apply,
// and even win an election meanwhile. So this status claims what those acts prove, and no more. The
// server's own status must then agree with it: if n1's constructor saves term 1, waits, and returns
// in term 0, n1 has gone back. tests/tools/kits/cpp/host has the cases.
class StartingStatus {
  public:
    StartingStatus(const ww_harness& harness, const ww_start& start);

    // Notes that the running thread is the constructor's.
    void begin_constructor() { constructor_ = scheduler().running(); }
    void hears_from_peer() { has_heard_from_peer_ = true; }

    // REQUIRES: the harness gets the act only after these calls.
    void recovers(const ww_save& found);
    void saves(const ww_save& save);
    void intends(ww_save change);
    void sends(const ww_message& message);
    void applies(std::uint64_t index);

    const ww_status& status() const { return status_; }

  private:
    void follow_term(const ww_save& save);
    void may_lead();

    ww_harness harness_;
    std::uint32_t self_;
    const Thread* constructor_ = nullptr;
    std::uint64_t saved_term_;
    std::uint32_t saved_vote_ = 0;  // only a server with files needs this
    bool has_heard_from_peer_ = false;
    bool has_reported_ = false;
    ww_status status_{};
};

}  // namespace ww::threads
