// A server's disk, network, clock, and state machine. whitewater.hpp includes this file.
//
// Your constructor gets a Host, which stays valid as long as your server. Its calls take effect in
// their order, and a crash can fall between any two. After save(), a thread's next call takes
// effect only once that save has reached the disk. A call that follows begin_save() doesn't wait
// for the disk, unless it sends a message that names the save in `after_save`.
//
// A server grants its vote like this, so that the reply can't leave before the vote is durable:
//
//     void grant_vote(ww::Host& host, ww::Term term, ww::ServerId candidate, std::string bytes) {
//         ww::Message reply{candidate, ww::MessageKind::request_vote_reply, bytes, term};
//         reply.answer = ww::Answer::accepted;
//         reply.after_save = host.begin_save({term, candidate});
//         host.send(reply);
//     }
#pragma once

#include <string>
#include <string_view>
#include <vector>
#include <whitewater/values.hpp>

namespace ww {

namespace internal {

template <class Server>
class Instance;

inline ww_bytes bytes_of(std::string_view text) {
    return {text.data(), text.size()};
}

inline std::string text_of(ww_bytes bytes) {
    return bytes.size == 0 ? "" : std::string(static_cast<const char*>(bytes.data), bytes.size);
}

// The result refers to the data of `entry`.
inline ww_entry entry_of(const Entry& entry) {
    return {entry.term, static_cast<std::uint32_t>(entry.kind), entry.tag, bytes_of(entry.data)};
}

// Returns the message in the form of whitewater.h. The result points into `message.data`.
inline ww_message message_of(const Message& message) {
    ww_message sent{};
    sent.struct_size = sizeof sent;
    sent.to = message.to;
    sent.kind = static_cast<std::uint32_t>(message.kind);
    sent.accepted = static_cast<std::uint32_t>(message.answer);
    sent.data = bytes_of(message.data);
    sent.term = message.term;
    sent.index = message.index;
    sent.last_term = message.last_term;
    sent.prev_index = message.prev_index;
    sent.prev_term = message.prev_term;
    sent.commit_index = message.commit_index;
    sent.after_save = message.after_save;
    return sent;
}

}  // namespace internal

// The calls take effect in their order, and a crash can fall between any two. With threads, any
// thread may call them without a lock, because only one runs at a time.
class Host {
  public:
    Host(ww_harness* harness, Time now) : harness_(harness), now_(now) {}

    // Returns the time of the latest event. With threads, use the usual clocks instead.
    Time now() const { return now_; }

    // Returns once the data is on disk. With threads, the other threads go on meanwhile.
    void save(const Save& save) { write(save, 0); }

    // Returns at once. Server::on_saved() follows, with the result of this call.
    SaveId begin_save(const Save& save) {
        write(save, ++last_save_);
        return last_save_;
    }

    void send(const Message& message) {
        const ww_message sent = internal::message_of(message);
        harness_->send(harness_, &sent);
    }

    // Applies a committed command: each one once, and in order. The index 0 means the next one.
    void apply(Index index, std::string_view command) {
        harness_->apply(harness_, index, internal::bytes_of(command));
    }

    // Promises that a proposal or a read never takes effect. `leader` might accept it.
    void refuse(RequestId request, ServerId leader = 0) {
        harness_->refuse(harness_, request, leader);
    }

    // Says that a read is linearizable once this index is applied.
    void serve_read(RequestId request, Index index) {
        harness_->serve_read(harness_, request, index);
    }

    // Returns the state for a snapshot. REQUIRES: apply() got exactly the commands up to `index`.
    std::string state(Index index) { return internal::text_of(harness_->state(harness_, index)); }

    // Replaces the applied state by that of a snapshot from another server.
    void restore(Index index, std::string_view state) {
        harness_->restore(harness_, index, internal::bytes_of(state));
    }

    // Adds a line to the trace, which doesn't change the run.
    void log(const std::string& line) { harness_->log(harness_, line.c_str()); }

    // Ends the run with a finding that has this reason.
    void fail(const std::string& reason) { harness_->fail(harness_, reason.c_str()); }

    // Returns the interface in C, which has the rarer calls.
    ww_harness* harness() const { return harness_; }

  private:
    template <class Server>
    friend class internal::Instance;

    // Passes a save to Whitewater in the form of whitewater.h. The ID 0 makes the save block.
    void write(const Save& save, SaveId id) {
        using internal::bytes_of;
        std::vector<ww_entry> entries;
        for (const Entry& entry : save.entries) entries.push_back(internal::entry_of(entry));
        std::vector<ww_key> keys;
        for (const auto& [key, value] : save.keys) keys.push_back({bytes_of(key), bytes_of(value)});
        ww_save written{};
        written.struct_size = sizeof written;
        written.id = id;
        written.term = save.term;
        written.voted_for = save.voted_for;
        written.first_index = save.first_index;
        written.entries = entries.data();
        written.entry_count = entries.size();
        written.snapshot = {save.snapshot.index, save.snapshot.term, bytes_of(save.snapshot.state),
                            bytes_of(save.snapshot.metadata)};
        written.keys = keys.data();
        written.key_count = keys.size();
        written.keeps_log = save.keeps_log ? 1 : 0;
        written.compact_index = save.compact_index;
        harness_->save(harness_, &written);
    }

    ww_harness* harness_;
    Time now_;
    SaveId last_save_ = 0;
};

}  // namespace ww
