// Lets the saves, messages, and other actions that an adapter made in one call take effect, in
// order.
#pragma once

#include "raft/guest/store.hpp"

namespace whitewater::raft::guest {

// Carries out an adapter's recorded actions in simulated time. A blocking save takes no time for
// the adapter, but the disk needs some. Until it is durable, the later actions wait, so a crash in
// the meantime prevents them. They wait for a slow state machine in the same way, unless the
// adapter applies late by itself.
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
    void play(const Refused& refused) const { context_.effects->refused.push_back(refused); }
    void play(const ReadAnswer& answer) const { context_.effects->reads.push_back(answer); }
    void play(const RecordedCall::Reporting& reporting);
    void play_state_machine_output(std::size_t position);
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
