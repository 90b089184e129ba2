// The second implementation of sim::Machine: a clock, sockets, and files instead of a simulation.
#pragma once

#include "sim/machine/process.hpp"
#include "tools/server/disk/disk.hpp"
#include "tools/server/machine/peer_protocol.hpp"
#include "tools/server/machine/tracer.hpp"

namespace whitewater::server {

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

    NodeId id() const override { return id_; }
    std::uint64_t incarnation() const override { return incarnation_; }
    LocalTime now() const override { return steady_now(); }
    void set_timer(LocalTime deadline) override;
    bool is_tracing() const override { return host_.tracer.is_tracing(); }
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
    NodeId id_;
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
