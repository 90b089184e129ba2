// Turns events into jobs for threads, and lets a save block only the thread that makes it.
#include <algorithm>
#include <thread>
#include <threads/disk/syncs.hpp>
#include <threads/endings.hpp>
#include <threads/replaced_functions.hpp>
#include <threads/sockets.hpp>
#include <threads/threaded_server.hpp>
#include <utility>
#include <whitewater/host.hpp>

namespace ww::threads {

// Starts the server in a thread, and runs all threads until they block. The server gets the harness
// `inner_`, which passes saves, messages, and commands through this class on their way to `outer_`.
ThreadedServer::ThreadedServer(const ww_raft& raft, const ww_harness& harness,
                               const ww_start& start)
    : raft_(raft), outer_(harness), inner_{harness, this}, starting_(harness, start) {
    inner_.save = [](ww_harness* self, const ww_save* save) {
        static_cast<Harness*>(self)->server->save(*save);
    };
    inner_.recovered = [](ww_harness* self, const ww_save* found) {
        static_cast<Harness*>(self)->server->recovered(*found);
    };
    inner_.intend = [](ww_harness* self, const ww_save* change) {
        static_cast<Harness*>(self)->server->intend(*change);
    };
    // Whitewater only notes these two, so the threads must not go on until the event's end.
    inner_.halt = [](ww_harness*, const char* reason) { halt(reason); };
    inner_.unobservable = [](ww_harness*, const char* sentence) { refuse(sentence); };
    inner_.send = [](ww_harness* self, const ww_message* message) {
        static_cast<Harness*>(self)->server->send(*message);
    };
    inner_.apply = [](ww_harness* self, std::uint64_t index, ww_bytes command) {
        static_cast<Harness*>(self)->server->apply(index, command);
    };
    inner_.report = [](ww_harness*) {};  // the status is read at each switch of threads
    status_ = starting_.status();
    // The server's constructor may block, even beyond this call. Handlers in deliver() wait for
    // `server_` meanwhile.
    run_in_thread([this, &start] {
        starting_.begin_constructor();
        server_ = raft_.start(&inner_, &start);
        sync_in_background();
        scheduler().wake(&server_);
    });
    run_threads();
}

// Hands the event to whatever waits for it: a thread that saves, a socket, or a new call of the
// server's handler. A tick from Whitewater may only be meant to wake a thread, so the server's own
// tick is delivered separately, whenever it is due.
void ThreadedServer::step(const ww_event& event) {
    scheduler().advance_to(scheduler().pace().to_inside(event.now_us));
    if (event.kind == WW_STREAM_WRITE) starting_.hears_from_peer();
    // WW_PEER_ENDED needs no handler, because each stream to that peer gets a WW_STREAM_RESET.
    if (event.kind == WW_SAVED)
        on_saved(event);
    else if (event.kind == WW_FILE_SYNCED)
        end_sync(event);
    else if (event.kind >= WW_STREAM_CONNECT && event.kind <= WW_STREAM_TIMEOUT)
        receive_from_stream(event);
    else if (event.kind != WW_TICK && event.kind != WW_PEER_ENDED)
        deliver(event);
    // A server that is slow to handle its tick must not get it twice.
    if (!is_handling_tick_ && status_.next_tick_us != 0 &&
        status_.next_tick_us <= scheduler().now()) {
        is_handling_tick_ = true;
        deliver({sizeof(ww_event), WW_TICK});
    }
    run_threads();
}

ww_status ThreadedServer::status() const {
    ww_status reported = server_ == nullptr ? starting_.status() : status_;
    const Instant own_tick =
        is_handling_tick_ || status_.next_tick_us == 0 ? never : status_.next_tick_us;
    const Instant next = std::min(own_tick, scheduler().next_wake_up());
    constexpr Instant distant = Instant{1} << 50;  // 35 years
    reported.next_tick_us =
        next >= distant || scheduler().has_ended() ? 0 : scheduler().pace().to_outside(next);
    return reported;
}

// Returns the queue in which the event must wait for earlier ones, or null. Handlers may overtake
// each other, except for the ends of saves, and for messages on ordered links.
ThreadedServer::Line* ThreadedServer::line_for(const ww_event& event) {
    const bool is_ordered = event.kind == WW_MESSAGE && (raft_.needs & WW_NEEDS_ORDERED_LINKS) != 0;
    if (event.kind == WW_SAVED) return &lines_[0];
    return is_ordered ? &lines_[event.peer] : nullptr;
}

// Lets a thread call the server's handler with a copy of the event. That thread first waits until
// the server has started, and until the earlier events of its line are handled.
void ThreadedServer::deliver(const ww_event& event) {
    Line* const line = line_for(event);
    const std::uint64_t earlier = line == nullptr ? 0 : line->delivered++;
    // The thread may run during a later event, so it needs its own copy of the data, and takes the
    // time only when the handler begins.
    run_in_thread(
        [this, line, earlier, copy = event, data = internal::text_of(event.data)]() mutable {
            while (server_ == nullptr) scheduler().block(&server_);
            while (line != nullptr && line->handled < earlier) scheduler().block(line);
            copy.now_us = scheduler().now();
            copy.data = internal::bytes_of(data);
            raft_.step(server_, &copy);
            if (copy.kind == WW_TICK) is_handling_tick_ = false;
            if (line == nullptr) return;
            ++line->handled;
            scheduler().wake(line);
        });
}

// Making a thread costs several traps, so a thread that has finished its job waits for another.
void ThreadedServer::run_in_thread(std::function<void()> job) {
    jobs_.push_back(std::move(job));
    if (scheduler().wake(&jobs_, 1) == 0) std::thread([this] { work(); }).detach();
}

void ThreadedServer::work() {
    for (;; scheduler().block(&jobs_)) {
        const std::function<void()> job = std::move(jobs_.front());
        jobs_.pop_front();
        job();
    }
}

// One event can hold many steps of the algorithm, and the checks need their order. So this reports
// each change of the status between two threads.
void ThreadedServer::run_threads() {
    while (scheduler().run_one())
        if (observe()) outer_.report_status(&outer_, &status_);
}

// Reads the status, and returns true if the role, the term, the commit index, or the entry of the
// members has changed.
bool ThreadedServer::observe() {
    if (server_ == nullptr || scheduler().has_ended()) return false;
    const ww_status before = status_;
    const WithoutLocks without_locks;
    status_ = {};
    status_.struct_size = sizeof status_;
    raft_.status(server_, &status_);
    return status_.role != before.role || status_.term != before.term ||
           status_.commit_index != before.commit_index ||
           status_.members_index != before.members_index;
}

// Begins a save in the background. If the server asked for a blocking save, only the calling thread
// waits for its end. Whitewater knows all saves by our own numbers, because blocking ones lack IDs.
void ThreadedServer::save(ww_save save) {
    if (server_ == nullptr) starting_.saves(save);
    // A starting server has no status to report yet, so it can't wait in the background.
    if (server_ == nullptr && save.id == 0) return outer_.save(&outer_, &save);
    const PendingSave pending{++last_save_, save.id};
    pending_saves_.push_back(pending);
    save.id = pending.number;
    outer_.save(&outer_, &save);
    const auto is_it = [&pending](const PendingSave& open) {
        return open.number == pending.number;
    };
    while (pending.own_number == 0 &&
           std::any_of(pending_saves_.begin(), pending_saves_.end(), is_it))
        scheduler().block(&pending_saves_);
}

void ThreadedServer::recovered(const ww_save& found) {
    starting_.recovers(found);
    outer_.recovered(&outer_, &found);
}

void ThreadedServer::intend(const ww_save& change) {
    if (server_ == nullptr) starting_.intends(change);
    outer_.intend(&outer_, &change);
}

void ThreadedServer::send(ww_message message) {
    const std::uint64_t own_number = std::exchange(message.after_save, 0);
    for (const PendingSave& pending : pending_saves_)
        if (own_number != 0 && pending.own_number == own_number)
            message.after_save = pending.number;
    if (server_ == nullptr) starting_.sends(message);
    outer_.send(&outer_, &message);
}

void ThreadedServer::apply(std::uint64_t index, ww_bytes command) {
    if (server_ == nullptr) starting_.applies(index);
    outer_.apply(&outer_, index, command);
}

// Wakes the threads whose saves are durable, and tells the server of its last such background save.
void ThreadedServer::on_saved(const ww_event& saved) {
    ww_event event{sizeof(ww_event), WW_SAVED, saved.peer};
    if (saved.peer == 0) event.id = std::exchange(overtaking_save_, 0);
    const auto is_durable = [&saved](const PendingSave& pending) {
        return saved.peer == 0 ? pending.number <= saved.id : pending.number == saved.id;
    };
    for (const PendingSave& pending : pending_saves_)
        if (is_durable(pending)) event.id = std::max(event.id, pending.own_number);
    pending_saves_.erase(std::remove_if(pending_saves_.begin(), pending_saves_.end(), is_durable),
                         pending_saves_.end());
    if (saved.peer != 0) overtaking_save_ = std::max(overtaking_save_, event.id);
    scheduler().wake(&pending_saves_);
    if (event.id != 0) deliver(event);
}

}  // namespace ww::threads
