// Carries out what a process asks for, and records the same events as the simulator.
#include "tools/server/machine/real_machine.hpp"

#include <sys/file.h>

#include <utility>

#include "tools/server/net/event_loop.hpp"
#include "tools/server/report/log.hpp"

namespace whitewater::server {

using sim::Kind;

RealMachine::RealMachine(const Host& host, NodeId id, Halted halted)
    : Machine(id),
      host_(host),
      halted_(std::move(halted)),
      timer_(host.loop, [this] { fire_timer(); }) {}

// Records the event that wakes the process, and calls it. Messages leave only in a later turn of
// the loop, so the journal is ahead of them.
template <class Act>
void RealMachine::wake(sim::Seq cause, sim::Record event, Act act) {
    if (!is_up_) return;
    event.node = id();
    host_.tracer.begin(cause, event);
    act();
    host_.tracer.flush();
}

void RealMachine::boot(std::unique_ptr<sim::Process> process, std::unique_ptr<Disk> disk) {
    disk_ = std::move(disk);
    process_ = std::move(process);
    unsynced_.clear();
    is_up_ = true;
    ++incarnation_;
    if (is_client(id())) return process_->start();
    wake(0, {.kind = Kind::boot}, [this] { process_->start(); });
}

void RealMachine::deliver(const Envelope& envelope, ByteView bytes) {
    wake(0, {.kind = Kind::deliver, .peer = envelope.from, .msg = envelope.id},
         [&] { process_->receive(envelope.from, bytes); });
}

void RealMachine::call(const std::function<void()>& act) {
    if (!is_up_) return;
    host_.tracer.begin(0);
    act();
    host_.tracer.flush();
}

void RealMachine::fire_timer() {
    wake(timer_set_by_, {.kind = Kind::timer_fired}, [this] { process_->timer_fired(); });
}

void RealMachine::set_timer(LocalTime deadline) {
    if (!is_up_ || deadline == timer_.deadline()) return;
    timer_set_by_ = host_.tracer.timeline().cause;
    timer_.set(deadline);
}

sim::Seq RealMachine::send(NodeId to, const sim::MessageLabel& label, ByteView bytes) {
    const sim::Seq sent = record({.kind = Kind::send,
                                  .label = label.kind,
                                  .peer = to,
                                  .term = label.term,
                                  .op = label.op,
                                  .a = label.index,
                                  .b = bytes.size()},
                                 "");
    if (is_up_ && label.content != nullptr)
        host_.tracer.timeline().recorder.annotate(label.content->view());
    if (is_up_) host_.send({id(), to, host_.tracer.message_id(sent)}, bytes);
    return sent;
}

sim::WriteResult RealMachine::write(std::uint8_t file, std::uint64_t offset, ByteView bytes) {
    if (!is_up_) return sim::WriteResult::failed;
    record({.kind = Kind::disk_write, .label = file, .a = offset, .b = bytes.size()}, "");
    host_.tracer.flush();
    try {
        disk_->write(file, offset, bytes);
    } catch (const std::system_error& error) {
        disk_error_ = error.what();
        return sim::WriteResult::failed;
    }
    unsynced_[file] += bytes.size();
    return sim::WriteResult::written;
}

void RealMachine::sync(std::uint8_t file, sim::Ticket ticket) {
    if (!is_up_) return;
    sim::Record event{.kind = Kind::sync_begun,
                      .label = file,
                      .a = std::exchange(unsynced_[file], 0),
                      .b = ticket};
    const sim::Seq begun = record(event, "");
    disk_->sync(file, [this, event, begun](const std::string& error) mutable {
        const bool has_failed = !error.empty();
        if (has_failed) disk_error_ = error;
        event.kind = has_failed ? Kind::sync_failed : Kind::sync_done;
        const auto result = has_failed ? sim::SyncResult::failed : sim::SyncResult::durable;
        wake(begun, event, [&] { process_->synced(event.label, event.b, result); });
    });
}

// If this fails, the old bytes only take space until the next snapshot.
void RealMachine::discard(std::uint8_t file, std::uint64_t before) {
    try {
        if (is_up_) disk_->discard(file, before);
    } catch (const std::system_error& error) {
        log(Level::warning, "cannot free the old log", {{"reason", error.what()}});
    }
}

void RealMachine::halt() {
    if (!is_up_) return;
    record({.kind = Kind::crash}, "");
    is_up_ = false;
    timer_.set(LocalTime::never());
    host_.loop.post([this] {
        process_.reset();
        disk_.reset();
        halted_(std::exchange(disk_error_, {}));
    });
}

sim::Seq RealMachine::record(sim::Record record, std::string_view text) {
    if (!is_up_) return 0;
    record.node = id();
    return host_.tracer.timeline().record(std::move(record), text);
}

// Appends to the journal until it is full. The server never stops because of it.

namespace fs = std::filesystem;

Tracer::Tracer(const fs::path& folder, const sim::JournalHeader& header, std::uint64_t limit)
    : writer_(header), start_(header.start), limit_(limit) {
    if (limit == 0) return;
    file_.emplace(folder / fmt::format("start-{:04}.journal", header.start),
                  O_WRONLY | O_CREAT | O_TRUNC);
    flock(file_->number(), LOCK_EX);  // tells `trace merge` that the server runs
    timeline_.recorder.attach(&writer_);
    flush();
}

void Tracer::begin(sim::Seq cause) {
    if (is_tracing()) timeline_.now = std::max(timeline_.now, wall_now());
    timeline_.cause = cause;
}

void Tracer::begin(sim::Seq cause, sim::Record event, std::string_view text) {
    begin(cause);
    timeline_.cause = timeline_.record(std::move(event), text);
}

void Tracer::flush() {
    if (!is_tracing() || writer_.bytes().empty()) return;
    std::string end;
    if (size_ > limit_) {
        writer_.end_early();
        end = "it has reached its limit";
    }
    try {
        file_->write(size_, writer_.bytes());
    } catch (const std::system_error& error) {
        end = error.what();
    }
    size_ += writer_.bytes().size();
    writer_.clear();
    if (end.empty()) return;
    timeline_.recorder.attach(nullptr);
    log(Level::warning, "the journal ends here", {{"reason", end}});
}

}  // namespace whitewater::server
