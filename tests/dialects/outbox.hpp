// The messages of a server behind whitewater.h, from the core's step until they are sent.
#pragma once

#include <vector>

#include "raft/core/raft.hpp"
#include "raft/guest/whitewater.h"
#include "tests/dialects/saves.hpp"

namespace whitewater::dialects {

class Outbox {
  public:
    Outbox(ww_harness* harness, const raft::Raft& raft, const Saves& saves)
        : harness_(harness), raft_(raft), saves_(saves) {}

    // REQUIRES: the message is from the core's last step, whose write the saves have.
    void add(const raft::Send& send);
    // Adds a message that the core doesn't know.
    void add_plain(NodeId to, Bytes bytes);

    // Sends those that wait for no write.
    void send_early();
    void send_all();

  private:
    struct Letter {
        ww_message message;
        Bytes bytes;
        raft::Token after;
    };

    void turn_into_fetch(const raft::AppendEntriesReply& reply, Letter& letter) const;
    void send(Letter& letter);

    ww_harness* harness_;
    const raft::Raft& raft_;
    const Saves& saves_;
    std::vector<Letter> letters_;
};

}  // namespace whitewater::dialects
