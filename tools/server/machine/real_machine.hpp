// The second implementation of sim::Machine: a clock, sockets, and files instead of a simulation.
#pragma once

#include <optional>

#include "sim/interface/process.hpp"
#include "sim/trace/files/journal.hpp"
#include "tools/server/disk/descriptor.hpp"
#include "tools/server/disk/disk.hpp"
#include "tools/server/machine/peer_protocol.hpp"

namespace whitewater::server {

// Numbers the events of a real server, and writes them to its journal if it has one.
class Tracer {
  public:
    // Writes up to `limit` bytes to a new journal in the folder; 0: there is no journal.
    Tracer(const std::filesystem::path& folder, const sim::JournalHeader& header,
           std::uint64_t limit);

    sim::Timeline& timeline() { return timeline_; }
    bool is_tracing() const { return timeline_.recorder.is_tracing(); }
    // Returns the ID by which other servers' journals name one of this server's events.
    std::uint64_t message_id(sim::Seq sent) const { return sim::message_id(start_, sent); }

    // Reads the clock for the events that follow, and sets their cause.
    void begin(sim::Seq cause);
    // Does the same, and records an event that causes those after it.
    void begin(sim::Seq cause, sim::Record event, std::string_view text = {});
    // Writes the events so far. Call it before their effects leave the process, so that the journal
    // is complete even after `kill -9`. It isn't synced.
    void flush();

  private:
    sim::Timeline timeline_;
    sim::JournalWriter writer_;
    std::optional<Descriptor> file_;
    std::uint64_t start_;
    std::uint64_t limit_;
    std::uint64_t size_ = 0;
};

// The things that the machines in one program share: that of the replica, and those of its clients.
struct Host {
    EventLoop& loop;
    Tracer& tracer;
    std::function<void(const Envelope&, ByteView)> send;
};

class RealMachine final : public sim::Machine {
  public:
    // Called soon after halt(), when the process is gone.
    using Halted = std::function<void(const std::string& why)>;

    RealMachine(const Host& host, NodeId id, Halted halted = {});

    // Starts the process. A client needs no disk. REQUIRES: none is running.
    void boot(std::unique_ptr<sim::Process> process, std::unique_ptr<Disk> disk = nullptr);
    void deliver(const Envelope& envelope, ByteView bytes);
    // Runs `act` as a call of the process, unless that has stopped.
    void call(const std::function<void()>& act);
    const Disk* disk() const { return disk_.get(); }  // null while it is halted

    std::uint64_t incarnation() const override { return incarnation_; }
    LocalTime now() const override { return steady_now(); }
    void set_timer(LocalTime deadline) override;
    bool wants_contents() const override { return host_.tracer.is_tracing(); }
    sim::Seq send(NodeId to, const sim::MessageLabel& label, ByteView bytes) override;
    sim::WriteResult write(std::uint8_t file, std::uint64_t offset, ByteView bytes) override;
    void sync(std::uint8_t file, sim::Ticket ticket) override;
    void discard(std::uint8_t file, std::uint64_t before) override;
    std::uint64_t discarded(std::uint8_t file) const override { return disk_->discarded(file); }
    void truncate(std::uint8_t file, std::uint64_t size) override { disk_->truncate(file, size); }
    Bytes read(std::uint8_t file) const override { return disk_->read(file); }
    void halt() override;
    sim::Seq record(sim::Record record, std::string_view text) override;
    bool is_dying() const override { return !is_up_; }

  private:
    template <class Act>
    void wake(sim::Seq cause, sim::Record event, Act act);
    void fire_timer();

    const Host& host_;
    Halted halted_;
    std::uint64_t incarnation_ = 0;
    bool is_up_ = false;
    std::string disk_error_;
    Timer timer_;
    sim::Seq timer_set_by_ = 0;
    std::map<std::uint8_t, std::uint64_t> unsynced_;  // bytes, by file
    std::unique_ptr<Disk> disk_;
    std::unique_ptr<sim::Process> process_;
};

}  // namespace whitewater::server
