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

#include <set>
#include <string>
#include <string_view>
#include <vector>
#include <whitewater/store.hpp>
#include <whitewater/values.hpp>
#include <whitewater/views.hpp>

namespace ww {

// The calls take effect in their order, and a crash can fall between any two. With threads, any
// thread may call them without a lock, because only one runs at a time.
class Host {
  public:
    Host(ww_harness* harness, Time now) : harness_(harness), now_(now), store_(harness) {}

    // Returns the time of the latest event. With threads, use the usual clocks instead.
    Time now() const { return now_; }

    // Returns once the data is on disk. With threads, the other threads go on meanwhile.
    void save(const Save& save) { write(save, 0); }

    // Returns at once. Server::on_saved() follows, with the result of this call.
    SaveId begin_save(const Save& save) {
        write(save, *open_saves_.insert(++last_save_).first);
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

    // Promises that a proposal, read, or request never takes effect. `leader` might accept it.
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

    // These return true if a fault makes the state machine fail this time. Ask where the library
    // calls it, and return an error or throw. If you don't ask, the fault ends the process instead.
    bool snapshot_fails() { return harness_->machine_fails(harness_, WW_SNAPSHOT) != 0; }
    bool restore_fails() { return harness_->machine_fails(harness_, WW_RESTORE) != 0; }

    // Ends a request of Server::on_request(), unless refuse() does.
    void answer(RequestId request, const Response& response) {
        const ww_answer view{sizeof view, response.outcome, request,
                             internal::bytes_of(response.value), response.index};
        harness_->answer(harness_, &view);
    }

    void observe(const Observation& seen) {
        const ww_observation view{sizeof view,
                                  seen.sequence.c_str(),
                                  seen.position,
                                  internal::bytes_of(seen.data),
                                  seen.subscriber,
                                  seen.from,
                                  seen.is_progress ? 1U : 0U};
        harness_->observe(harness_, &view);
    }

    // Adds a line to the trace, which doesn't change the run.
    void log(const std::string& line) { harness_->log(harness_, line.c_str()); }

    // Ends the run with a finding that has this reason.
    void fail(const std::string& reason) { harness_->fail(harness_, reason.c_str()); }

    // Ends the server's process, with files or with WW_SUPPORTS_SAVE_ERRORS. That is a finding
    // unless the disk has given this start an error, or is damaged. With files, an exception that
    // nobody catches, a failed assertion, abort(), and exit() are then halts, too. With threads,
    // this doesn't return.
    void halt(const std::string& reason) { harness_->halt(harness_, reason.c_str()); }

    // Returns the calls with which a server reports its own store. REQUIRES: Start::has_files.
    StoreChecks& store() { return store_; }

    // Returns the interface in C, which has the rarer calls.
    ww_harness* harness() const { return harness_; }

  private:
    template <class Server>
    friend class internal::Instance;

    // Passes a save to Whitewater in the form of whitewater.h. The ID 0 makes the save block.
    void write(const Save& save, SaveId id) {
        harness_->save(harness_, internal::SaveView(save, id).get());
    }

    // Returns the open saves with these IDs, which are no longer open then.
    std::vector<SaveId> end_saves(SaveId first, SaveId last) {
        std::vector<SaveId> ended(open_saves_.lower_bound(first), open_saves_.upper_bound(last));
        for (const SaveId save : ended) open_saves_.erase(save);
        return ended;
    }

    ww_harness* harness_;
    Time now_;
    SaveId last_save_ = 0;
    std::set<SaveId> open_saves_;
    StoreChecks store_;
};

}  // namespace ww
