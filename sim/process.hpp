// The interface between a program and the simulated machine that it runs on.
#pragma once

#include <cstdint>

#include "sim/base/bytes.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/trace.hpp"

namespace whitewater::sim {

class World;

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
};

// The machine that a process runs on. It exists as long as the world.
class Machine {
  public:
    NodeId id() const;
    std::uint64_t incarnation() const;  // 1 after the first boot, then one more per restart

    // Returns the time on this machine's clock, which may be wrong.
    LocalTime now() const;

    // Sets the only timer, and replaces its deadline. LocalTime::never() disarms it. A deadline in
    // the past fires as soon as the current call returns.
    void set_timer(LocalTime deadline);

    // Sends a copy of the bytes. Returns the number of the trace event; 0 if the process crashed
    // before. REQUIRES: `to` is another machine.
    Seq send(NodeId to, const MessageLabel& label, ByteView bytes);

    // Writes to the page cache. The bytes are durable once a sync that began later has ended.
    // A failed write may have written its first bytes.
    WriteResult write(std::uint8_t file, std::uint64_t offset, ByteView bytes);
    // Starts to make all earlier writes to the file durable. Process::synced reports the end.
    void sync(std::uint8_t file, Ticket ticket);
    // Frees the beginning of a file, as deleting old segments of a log does. Offsets stay the same.
    // This is durable at once, so it can overtake unsynced writes.
    void discard(std::uint8_t file, std::uint64_t before);
    std::uint64_t discarded(std::uint8_t file) const;
    // Shortens a file and blocks until that is durable. Call it only at startup, before any write.
    void truncate(std::uint8_t file, std::uint64_t size);
    // Returns the rest of the file, including unsynced writes. Slow, so call it only at startup.
    Bytes read(std::uint8_t file) const;

    // Stops the machine like a crash, because the program can't use its disk. If a write or sync
    // had failed, the machine restarts when the disk is repaired.
    void halt();

    // Adds an event of the program to the trace. Fills in the node, the time, and the cause.
    Seq record(Record record, std::string_view text = {});

    // Returns true if the process crashed during the current call ("crash n1 before write #3").
    // Its remaining actions in this call have no effect.
    bool is_dying() const;

  private:
    friend class World;
    Machine(World& world, NodeId id) : world_(world), id_(id) {}

    World& world_;
    NodeId id_;
};

}  // namespace whitewater::sim
