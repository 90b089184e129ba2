// The first frame that a program sends. It has its Raft's name, features, needs, and options.
#pragma once

#include <algorithm>
#include <deque>
#include <string>
#include <vector>

#include "raft/guest/whitewater.h"
#include "scenarios/adapters/frame.hpp"

namespace whitewater::programs {

class Hello {
  public:
    // Reads the fields after the version of the protocol.
    explicit Hello(FrameReader& frame) {
        raft_.struct_size = sizeof raft_;
        // The reads must follow the order of the fields in the frame. ww_raft holds only pointers,
        // so keep() stores each text in `texts_`.
        raft_.name = keep(frame.text());
        if (texts_.back().empty()) raft_.name = "unnamed";
        raft_.version = keep(frame.text());
        raft_.supports = frame.number();
        raft_.needs = frame.number();
        raft_.min_election_timeout_ms = frame.short_number();
        has_first_entry_ = frame.number() != 0;
        raft_.header_version = std::max(frame.short_number(), 1U);
        raft_.obeys = frame.number();
        raft_.min_heartbeat_interval_ms = frame.short_number();
        // Braces evaluate their elements from left to right, unlike the arguments of a call.
        frame.list(options_, [&] { return ww_option{keep(frame.text()), keep(frame.text())}; });
        frame.list(quorums_, [&] {
            return ww_quorum{frame.short_number(), frame.short_number(), frame.short_number()};
        });
        // A program that was built with an older header doesn't send the remaining fields.
        if (raft_.header_version >= 6) raft_.files_option = keep_or_null(frame.text());
        if (raft_.header_version >= 7) {
            raft_.requests = frame.short_number();
            raft_.operations = keep(frame.text());
            raft_.min_heartbeats_per_election = frame.short_number();
        }
        if (raft_.header_version >= 11) {
            raft_.checked_log = keep_or_null(frame.text());
            raft_.checked_meta = keep_or_null(frame.text());
            raft_.checked_snapshot = keep_or_null(frame.text());
            raft_.rot_option = keep_or_null(frame.text());
            raft_.save_errors_option = keep_or_null(frame.text());
        }
        raft_.options = options_.data();
        raft_.option_count = static_cast<std::uint32_t>(options_.size());
        raft_.quorums = quorums_.data();
        raft_.quorum_count = static_cast<std::uint32_t>(quorums_.size());
    }
    Hello(const Hello&) = delete;

    // Returns the Raft's description, with null function pointers. Its other pointers are valid as
    // long as this object.
    const ww_raft& raft() const { return raft_; }
    bool has_first_entry() const { return has_first_entry_; }

  private:
    const char* keep(const std::string& text) { return texts_.emplace_back(text).c_str(); }
    const char* keep_or_null(const std::string& text) {
        return text.empty() ? nullptr : keep(text);
    }

    std::deque<std::string> texts_;
    std::vector<ww_option> options_;
    std::vector<ww_quorum> quorums_;
    ww_raft raft_{};
    bool has_first_entry_ = false;
};

}  // namespace whitewater::programs
