// Lets the saves, messages, and other actions that an adapter made in one call take effect, in
// order.
//
// The problem: a library expects save() to block until the disk is done, and then goes on with the
// same call. But the simulator has one thread, and its clock stands still during a call. And a
// crash must be able to fall between any two actions of the call. So the call first runs to its
// end, while its actions are only *recorded*, and a blocking save returns at once. Afterwards, the
// Playback *plays* the actions in simulated time. The library's memory is then ahead of the world.
// That is safe, because the library gets no further event until all actions are played, and a crash
// destroys its memory together with the unplayed actions.
//
// The rules:
//
// 1. Actions take effect in the order in which the adapter made them. The Playback never repairs
//    that order: a message that was sent before a save leaves before the save begins. Only
//    WW_NEEDS_SAVES_FIRST moves the saves of a call before its other actions.
// 2. A blocking save pauses the playback until it is durable. A background save (one with an ID)
//    doesn't. A message that names such a save in `after_save` is held back until the save is
//    durable, but the actions after that message go on. With WW_NEEDS_BLOCKING_WRITES, saves with
//    IDs block, too.
// 3. A slow state machine pauses the playback once for each call, before the first command, unless
//    the adapter applies late by itself.
// 4. The simulator takes actions in batches (Effects), and runs each batch in a fixed order: saves,
//    messages, a restored snapshot, applied entries, refusals, and answers to reads. An action that
//    would come too early in that order begins a new batch, at the same instant.
// 5. Until the last action is played, arriving events queue up in the Guest, and timers don't fire.
//    Each queued event then gets a call and a playback of its own. But WW_SAVED overtakes the
//    queue. So does an early snapshot, which has waited for the server to apply its last entry. A
//    queued membership request is dropped if the configuration has changed since it arrived.
// 6. Log lines, warnings, and stalls aren't recorded. They take effect during the call, so the
//    trace has a log line even if a crash prevents the action before it.
//
// For example, the leader n1 gets a command at 100 ms, and its disk needs 2 ms. In one call, it
// sends entry 7 to n2, saves entry 7 and blocks, sends entry 7 to n3, and applies entry 6.
//
//     100 ms  The first batch has only the message to n2, which the save must not overtake.
//     100 ms  The second batch has the save. The playback pauses.
//     101 ms  The reply of n2 arrives, and is queued.
//     102 ms  The save is durable. The third batch sends the message to n3, and applies entry 6.
//     102 ms  The adapter is called with the reply of n2.
//
// If n1 crashes at 101 ms, n2 has entry 7, n3 never gets that message, and n1 hasn't applied entry
// 6, although its library had done all of that. The disk decides whether the unsynced entry 7
// survives. So the run is the same as if a real save() had been interrupted.
#pragma once

#include "raft/guest/bookkeeping/store.hpp"

namespace whitewater::raft::guest {

// Carries out the recorded actions of one server's latest call, in simulated time.
class Playback {
  public:
    Playback(Context& context, Applier& applier, SaveStore& store)
        : context_(context), applier_(applier), store_(store) {}

    void begin_call();
    // Starts to carry out the actions of a call that has just returned, as far as none has to wait.
    void end_call();
    // Carries out recorded actions until one blocks, or must wait for the next batch of Effects.
    void play();

    bool is_blocked() const { return store_.is_blocked() || applies_at_us_ != 0; }
    bool has_actions_left() const { return played_ < context_.call.actions.size(); }
    bool is_busy() const { return is_blocked() || has_actions_left(); }
    // Returns the time at which the slow state machine is ready, or 0 if the server doesn't wait
    // for it.
    std::int64_t applies_at_us() const { return applies_at_us_; }
    void stop_waiting() { applies_at_us_ = 0; }
    // Returns the end of the lease in the last status that took effect, or 0 if there is none.
    std::int64_t lease_end_us() const { return lease_end_us_; }

    // Returns true if follow_commit() has work: the checkers haven't heard of the last commit index
    // yet, or it covers entries without a command that our state machine hasn't passed.
    bool has_unprocessed_commit() const;
    void follow_commit();
    // After hold_commit(), has_unprocessed_commit() is false until release_commit() or the end of a
    // call.
    void hold_commit() { may_follow_commit_ = false; }
    void release_commit() { may_follow_commit_ = true; }

  private:
    bool begins_to_wait(const RecordedCall::Action& action);
    void play(const RecordedCall::Saving& saving);
    void play(const RecordedCall::Sending& sending);
    void play(const RecordedCall::Restoring& restoring);
    void play(const RecordedCall::Applying& applying);
    void play(const RecordedCall::Saying& saying);
    void play(const Refused& refused) const {
        context_.effects->add_rare().refused.push_back(refused);
    }
    void play(const ReadAnswer& answer) const { context_.effects->reads.push_back(answer); }
    void play(const RecordedCall::Reporting& reporting);
    void place_commands(RecordedCall::Part changes);
    ByteRange copy_out(ByteRange range);

    Context& context_;
    Applier& applier_;
    SaveStore& store_;
    std::size_t played_ = 0;  // the count of the call's actions that have taken effect
    std::int64_t applies_at_us_ = 0;
    // The call has applied a command, or has begun to wait for the state machine.
    bool has_applied_in_call_ = false;
    bool may_follow_commit_ = false;  // a call or a save has ended since follow_commit()
    std::int64_t lease_end_us_ = 0;
    Snapshot restored_;  // keeps the bytes of Effects::restore alive
};

}  // namespace whitewater::raft::guest
