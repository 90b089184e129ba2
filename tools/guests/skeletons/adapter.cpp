// Connects a Raft in C++ to Whitewater. Server is only an example for a cluster of one server:
// replace its contents by calls of your library.
#include <whitewater.h>

#include <cstddef>
#include <cstdint>

namespace {

class Server {
  public:
    // Starts from what survived on the disk. Take the time and all random numbers from Whitewater.
    Server(ww_harness* harness, const ww_start& from)
        : harness_(harness),
          id_(from.id),
          term_(from.term + 1),
          last_index_(from.first_index + from.entry_count - 1) {
        append(WW_NOOP, {});
        for (std::size_t i = 0; i < from.entry_count; ++i)  // the state machine starts empty
            if (from.entries[i].kind == WW_COMMAND)
                harness_->apply(harness_, from.first_index + i, from.entries[i].data);
    }

    // Handles an event. With several servers, also pass on ticks and messages, and call send().
    void step(const ww_event& event) {
        if (event.kind != WW_PROPOSE) return;
        append(WW_COMMAND, event.data);
        harness_->apply(harness_, last_index_, event.data);
    }

    // Reports the state after each event. Set next_tick_us to get a tick.
    void report(ww_status& status) const {
        status.role = WW_LEADER;
        status.leader = id_;
        status.term = term_;
        status.commit_index = status.applied_index = last_index_;
    }

  private:
    void append(std::uint32_t kind, ww_bytes data) {
        ww_entry entry{};
        entry.term = term_;
        entry.kind = kind;
        entry.data = data;
        ww_save save{};
        save.struct_size = sizeof save;
        save.term = term_;
        save.voted_for = id_;
        save.first_index = ++last_index_;
        save.entries = &entry;
        save.entry_count = 1;
        harness_->save(harness_, &save);  // without an ID, it is on disk when save() returns
    }

    ww_harness* harness_;
    std::uint32_t id_;
    std::uint64_t term_;
    std::uint64_t last_index_;
};

}  // namespace

const ww_raft* whitewater_raft() {
    static ww_raft raft{};
    raft.struct_size = sizeof raft;
    raft.header_version = WW_HEADER_VERSION;
    raft.name = "example (not your Raft)";
    raft.version = "1";
    raft.start = [](ww_harness* harness, const ww_start* from) -> void* {
        return new Server(harness, *from);
    };
    raft.step = [](void* self, const ww_event* event) { static_cast<Server*>(self)->step(*event); };
    raft.status = [](void* self, ww_status* out) { static_cast<Server*>(self)->report(*out); };
    raft.crash = [](void* self) { delete static_cast<Server*>(self); };
    return &raft;
}
