// The interface between a program and the machine that it runs on, simulated or real.
#pragma once

#include <cstdint>

#include "sim/base/bytes.hpp"
#include "sim/base/file_change.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/state_machine_call.hpp"
#include "sim/base/stream.hpp"
#include "sim/base/time.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// Names a sync in progress. The process chooses it and gets it back when the sync ends.
using Ticket = std::uint64_t;
enum class SyncResult : std::uint8_t { durable, failed };
enum class WriteResult : std::uint8_t { written, failed };

// Describes a message. The network derives its fate from the seed, the sender, the receiver, the
// kind, term, and index, and the number of earlier messages in which all of these were the same. So
// other changes to the run don't affect it.
struct MessageLabel {
    std::uint8_t kind = 0;
    std::uint64_t term = 0;
    std::uint64_t index = 0;
    OperationId op;  // of a client, for the trace
    // True if the sender gives each retry its own term or index. Otherwise the network counts how
    // often a key was used.
    bool is_numbered = false;
    const DetailList* content = nullptr;      // for the trace; valid during Machine::send()
    const std::string_view* words = nullptr;  // likewise
    ReplyAnswer answer = ReplyAnswer::any;
    bool confirms_write = false;          // to a client, for "crash n1 after answer #1"
    const StreamLabel* stream = nullptr;  // if it is a write to one; valid during Machine::send()
};

// A running program. A crash destroys the object, and a restart constructs a new one that can only
// use what survived on disk. Each call completes before the next event.
class Process {
  public:
    virtual ~Process() = default;
    virtual void start() = 0;
    // `bytes` is valid only during the call.
    virtual void receive(NodeId from, ByteView bytes) = 0;
    // The machine's clock has reached the last deadline, or it was set back. Either way, the timer
    // is no longer set.
    virtual void timer_fired() = 0;
    virtual void synced(std::uint8_t file, Ticket ticket, SyncResult result) = 0;
    // Returns true if the program verifies a checksum in the messages from this sender. Then it
    // receives damaged ones, too. Otherwise, the machine verifies a checksum for it, as TCP does.
    virtual bool verifies_messages_from(NodeId) const { return false; }
    // Returns true if the program begins a clean shutdown, which it ends with Machine::halt().
    virtual bool shut_down() { return false; }
    // The writes to this stream that haven't arrived are lost.
    virtual void stream_failed(NodeId /*peer*/, FailedStream /*stream*/) {}
};

// The machine that a process runs on. It outlives the process. The simulator has one implementation
// (sim/world), and the server on a real network has the other (tools/server/machine).
class Machine {
  public:
    explicit Machine(NodeId id) : id_(id) {}
    virtual ~Machine() = default;

    NodeId id() const { return id_; }
    virtual std::uint64_t incarnation() const = 0;  // 1 at the first boot, one more per restart

    // Returns the time on this machine's clock, which may be wrong.
    virtual LocalTime now() const = 0;

    // Sets the only timer, and replaces its deadline. LocalTime::never() disarms it. A deadline in
    // the past fires as soon as the current call returns.
    virtual void set_timer(LocalTime deadline) = 0;

    // Sends a copy of the bytes. Returns the number of the trace event; 0 if the process crashed
    // before. REQUIRES: `to` is another machine.
    virtual Seq send(NodeId to, const MessageLabel& label, ByteView bytes) = 0;

    // Writes to the page cache. The bytes are durable once a sync that began later has ended.
    // A failed write may have written its first bytes.
    virtual WriteResult write(std::uint8_t file, std::uint64_t offset, ByteView bytes) = 0;
    // Starts to make all earlier writes to the file durable. Process::synced reports the end.
    virtual void sync(std::uint8_t file, Ticket ticket) = 0;
    // Frees the beginning of a file, as deleting old segments of a log does. Offsets stay the same.
    // This is durable at once, so it can overtake unsynced writes.
    virtual void discard(std::uint8_t file, std::uint64_t before) = 0;
    virtual std::uint64_t discarded(std::uint8_t file) const = 0;
    // Shortens a file and blocks until that is durable. Call it only at startup, before any write.
    virtual void truncate(std::uint8_t file, std::uint64_t size) = 0;
    // Returns the rest of the file, including unsynced writes. Slow, so call it only at startup.
    virtual Bytes read(std::uint8_t file) const = 0;

    // Stops the machine like a crash, because the program can't use its disk. If a write or sync
    // had failed, the machine restarts when the disk is repaired.
    virtual void halt() = 0;

    // Adds an event of the program to the trace. Fills in the node, the time, and the cause.
    virtual Seq record(Record record, std::string_view text) = 0;

    // Returns false if nobody reads the events, so that a message needs no content.
    virtual bool wants_contents() const { return false; }

    // Returns true if the process crashed during the current call ("crash n1 before write #3").
    // Its remaining actions in this call have no effect.
    virtual bool is_dying() const = 0;

    // Adds lines of the program's own log to its last event. Returns false if that has no room.
    virtual bool remark(std::string_view /*lines*/) { return true; }

    // Returns how long committed entries must wait now before they are applied. That is 0 unless a
    // fault has made the state machine slow.
    virtual Duration apply_delay() { return {}; }
    // Returns true if a fault makes this call of the state machine fail. That uses the fault up.
    virtual bool fails(StateMachineCall /*call*/) { return false; }
    // Does the same for a program that can't go on after that failure: it crashes, and restarts.
    virtual bool reboots_for(StateMachineCall /*call*/) { return false; }

    // A program may keep files with names instead of the numbered ones. The first call chooses
    // that.
    virtual OwnDisk own_disk() { return {}; }
    // Process::synced reports the end of a sync, with the file 0. REQUIRES: own_disk() has files,
    // and they have no problem with the change.
    virtual void change_file(const FileChange& /*change*/) {}

    // A thread of the program sleeps for this long on the machine's clock.
    virtual void stall(Duration /*lasting*/) {}
    // If this process ends while its machine runs on, each other server gets this message, as a
    // kernel resets the connections of a dead process.
    virtual void set_farewell(std::uint8_t /*kind*/, ByteView /*bytes*/) {}

    // Returns true if no file can grow at the moment.
    virtual bool is_disk_full() const { return false; }

  private:
    NodeId id_;
};

}  // namespace whitewater::sim
