// A foreign Raft behind whitewater.h, as an implementation of Consensus.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/guest/adapter.hpp"
#include "raft/guest/bookkeeping/call.hpp"
#include "raft/guest/bookkeeping/disk.hpp"
#include "raft/guest/bookkeeping/envelope.hpp"
#include "raft/guest/bookkeeping/observer.hpp"
#include "raft/guest/bookkeeping/reporter.hpp"
#include "raft/guest/whitewater.h"
#include "raft/interface/consensus.hpp"

namespace whitewater::raft::guest {

// The functions that an adapter calls. Each passes on to the Guest that it belongs to.

class CallWatcher;
class Guest;
struct WorkSize;

struct Harness : ww_harness {
    explicit Harness(Guest& owning_guest);

    Guest& owner;
    bool is_in_call = false;         // true while the adapter may call these functions
    CallWatcher* watcher = nullptr;  // if set, it hears of each call of these functions

  private:
    template <auto function, class Body>
    void receive(Body body);
    template <class Act>
    static void perform(ww_harness* harness, const char* function, WorkSize demand, Act act);
    void add_later_functions();
    void add_functions_for_files();
    void add_functions_for_state_machines();
};

class ActionRecorder;
class Applier;
class Playback;
class SaveStore;
struct Context;

class Folder;
// Builds a real folder with these files. Throws ConsensusFailure if it can't.
using FolderMaker = std::shared_ptr<Folder> (*)(const sim::FileTree&);

// One server. Passes events to the adapter, and turns its actions into effects.
//
// An event takes this way:
//
// 1. accept() translates it. While the server is busy, the event waits.
// 2. deliver() calls the adapter's step(), which calls the functions of the Harness.
// 3. Those only record actions in a RecordedCall: the SaveStore records saves, the Applier what is
//    applied, and the ActionRecorder the rest.
// 4. When step() has returned, the Playback turns the actions into Effects, and the Reporter tells
//    the checkers at which of them the role and the commit index changed.
class Guest final : public Consensus {
  public:
    // `adapter` must outlive the guest. Only one with files needs `make_folder`.
    Guest(Adapter& adapter, const Settings& settings, FolderMaker make_folder = nullptr);
    ~Guest() override;
    Guest(const Guest&) = delete;

    // These throw ConsensusFailure if the server gives up or does something impossible.
    void start(LocalTime now, const DiskImage& disk, Effects& effects) override;
    void step(LocalTime now, const Input& input, Effects& effects) override;
    void resume(Effects& effects) override;
    bool shut_down(LocalTime now, Effects& effects) override;

    // Lets `watcher` hear of all calls to the adapter, and of its actions. Call it before start().
    void watch(std::unique_ptr<CallWatcher> watcher);

    void attach(const StateMachine& machine) override;
    std::string stacks() const override;
    const void* started_server() const override;

    // Not used: RareEffects::applied says what to apply.
    Committed committed(Index index) const override;

  private:
    friend struct Harness;

    struct Event {
        std::uint32_t kind = 0;
        ByteView data = {};
        std::uint64_t id = 0;
        NodeId peer = nobody;
        MessageKind message = MessageKind::other;  // if it is a message
        Envelope::Claim claim{};
        Term vote{};  // the term in which the message grants one
    };
    // An event that came while the server was busy, with its data.
    struct Waiting {
        Event event;
        Bytes data;
        EntryId configured;  // the configuration that the server was known to use then
    };

    void boot();  // in starting.cpp, like start()

    void begin_step(LocalTime now, Effects& effects);
    void accept(const Packet& packet);
    void accept_from_stream(Event message, const Envelope& envelope);
    void peer_ended(NodeId peer, std::uint64_t incarnation);
    void accept(const Propose& proposal);
    void accept(const Compact& state);
    void accept(const ChangeMembers& request);
    void accept(const Event& event);
    void deadline_passed();
    void retire_if_removed();
    void synced(const Synced& sync);
    void go_on();
    void deliver(const Event& event);
    void deliver_change(const Event& request);
    void call_step(const Event& event);
    void begin_call();
    [[noreturn]] void rethrow_first_failure(ConsensusFailure& panic) const;
    void end_call();
    void conclude();
    std::uint64_t told_apply_delay_us() const;
    static std::string_view word_for(const Event& event);

    std::unique_ptr<Context> context_;
    std::unique_ptr<Harness> harness_;
    FolderMaker make_folder_;
    // start() creates these four.
    std::unique_ptr<Applier> applier_;
    std::unique_ptr<SaveStore> store_;
    std::unique_ptr<ActionRecorder> recorder_;
    std::unique_ptr<Playback> playback_;

    std::optional<OrderedLinks> links_;  // if the adapter needs them
    std::deque<Waiting> waiting_;
    std::int64_t tick_us_ = 0;  // when the server wants WW_TICK; 0: never
    std::int64_t next_retirement_us_ = 0;
    NodeId successor_;  // of the latest try to retire
};

}  // namespace whitewater::raft::guest
