// Connects a Raft in C++17 or later to Whitewater. tools/docs/cpp.md is the guide.
//
// Derive a class from ww::Server, and return ww::describe() of it from whitewater_raft().
// Whitewater makes one object for each start of each server, and calls its handlers. The object
// acts only through its ww::Host. A crash discards the object, so only what the Host has saved
// reaches the next one, as Start::disk. An exception that leaves your code is a finding.
//
// The same class serves a Raft that works step by step, and one with threads:
//
// - Without threads, no call may block. Take the time from Host::now(), and random numbers from
//   Start::seed, or runs won't repeat. Set Status::next_tick to get on_tick().
// - With THREADS in whitewater_add_adapter(), the constructor and each handler have a thread, and
//   may block. Handlers may overlap, so they need locks. The usual clocks are simulated. Each
//   server has its own 127.0.0.1 and its own ports, and what it prints goes to the trace.
//
// This server never leads. Yours calls your library in each function:
//
//     class Mine : public ww::Server {
//       public:
//         Mine(ww::Host& host, const ww::Start& start) : host_(host), term_(start.disk.term) {}
//
//         void on_propose(ww::RequestId request, const std::string& /*command*/) override {
//             host_.refuse(request);
//         }
//         ww::Status status() override { return {ww::Role::follower, term_}; }
//
//       private:
//         ww::Host& host_;
//         ww::Term term_;
//     };
//
//     const ww_raft* whitewater_raft() { return ww::describe<Mine>({"mine", "1.0"}); }
//
// The guide has the main limits. These are the less common ones:
//
// - A thread that spins on an atomic without yielding looks like an infinite loop. A loop that
//   polls without sleeping makes runs slow, so a warning names its function.
// - Stack traces omit inlined functions, unless you add -fno-inline to CXXFLAGS. An exception's
//   stack trace starts at its last `throw`.
// - Without threads, only an exception has a full stack trace, and only with libstdc++ and RTTI.
//   Any other crash names one function.
// - Without threads, the kernel blocks sockets, threads, and child processes only on Linux 5.11 or
//   later on x86-64, and only during the calls of a ww::Server. It doesn't under a debugger,
//   Valgrind, or a sanitizer. syscall(), a shared library, and a child process can then reach a
//   real network, and so can a global constructor. To attach a debugger later, tell it
//   `handle SIGSYS nostop noprint`.
// - The instructions rdtsc and rdrand escape the simulation, which `run --twice` detects.
// - Your library may define a function of the C library, such as send(). If it wraps
//   clock_gettime(), check with `run --twice` that it gets the simulated time, because some kernels
//   don't let the kit redirect their clock.
#pragma once

#include <cstring>
#include <optional>
#include <stdexcept>
#include <system_error>
#include <whitewater/crashes.hpp>
#include <whitewater/host.hpp>

// A project may hide its symbols by default.
extern "C" [[gnu::visibility("default")]] const ww_raft* whitewater_raft();  // NOLINT

namespace ww {

// One start of one server. Its constructor takes a Host& and a const Start&.
class Server {
  public:
    virtual ~Server() = default;

    // Appends the command to the log, or calls Host::refuse().
    virtual void on_propose(RequestId request, const std::string& command) = 0;
    // With threads, this runs while all of them stand still. Locks then do nothing, so it may call
    // your library's getters.
    virtual Status status() = 0;

    // Another server has called Host::send().
    virtual void on_message(ServerId /*from*/, const std::string& /*data*/) {}
    // The clock has reached Status::next_tick.
    virtual void on_tick() {}
    // This result of Host::begin_save() is on disk. Each gets its own call. Only saves that share a
    // part end in order, unless you declare WW_NEEDS_ONE_LOG. See ww_save in whitewater.h.
    virtual void on_saved(SaveId /*save*/) {}

    // Each of the others needs a flag in Raft::supports.

    // WW_SUPPORTS_READS. Calls Host::serve_read() or Host::refuse().
    virtual void on_read(RequestId /*request*/) {}
    // WW_SUPPORTS_SNAPSHOTS. Offers the state at an applied index.
    virtual void on_snapshot(Index /*index*/, const std::string& /*state*/) {}
    // WW_SUPPORTS_MEMBERSHIP and WW_PLANNED_CHANGES. Proposes these changes as one entry. It may
    // fail silently, because Whitewater asks again.
    virtual void on_change(const std::vector<Change>& /*changes*/) {}
    // WW_SUPPORTS_TRANSFER. It is also repeated until it has happened.
    virtual void on_transfer(ServerId /*to*/) {}
    // WW_SUPPORTS_SHUTDOWN. Closes the store. The process ends when this returns.
    virtual void on_shutdown() {}
    // WW_SUPPORTS_SAVE_ERRORS, only without threads. All results of Host::begin_save() up to this
    // one have failed, unless on_saved() has covered them. See WW_SAVE_FAILED in whitewater.h.
    virtual void on_save_failed(SaveId /*save*/, std::errc /*error*/) {}
    // WW_OWN_STATE. Takes the place of on_propose() and on_read(). Calls Host::answer() or
    // Host::refuse(), now or later.
    virtual void on_request(RequestId /*id*/, const Request& /*request*/) {
        throw std::logic_error("a server with WW_OWN_STATE must override on_request()");
    }
    // Runs one of Raft::operations, with a random number for its choices.
    virtual void on_operation(const std::string& /*name*/, std::uint64_t /*random*/) {}

    // Returns the server of what this kit's start() has returned, for server_object() in a test.
    static const Server* behind(const void* started);
};

namespace internal {

// The part of an Instance that doesn't depend on your class.
struct Started {
    const Server* object = nullptr;  // null if its constructor has thrown
};

// The argument of describe(), for threads/main.cpp.
inline const Raft* description = nullptr;

// Copies the start of whitewater.h into a Start, which owns its bytes and may outlive the call.
inline Start start_of(const ww_start& from, const std::vector<ww_option>& options) {
    using std::chrono::milliseconds;
    Start start{from.id,
                from.incarnation,
                from.seed,
                {from.members, from.members + from.member_count},
                milliseconds(from.election_timeout_min_ms),
                milliseconds(from.election_timeout_max_ms),
                milliseconds(from.heartbeat_interval_ms),
                from.pre_vote != 0,
                from.check_quorum != 0};
    // `from` has only the options' values, in the order in which `options` declares them.
    for (std::size_t i = 0; i < options.size(); ++i)
        start.options[options[i].name] = from.options[i];
    start.disk = {from.term, from.voted_for, from.first_index};
    for (std::size_t i = 0; i < from.entry_count; ++i) {
        const ww_entry& entry = from.entries[i];
        start.disk.entries.push_back(
            {entry.term, text_of(entry.data), static_cast<EntryKind>(entry.kind), entry.tag});
    }
    start.disk.snapshot = {from.snapshot.index, from.snapshot.term, text_of(from.snapshot.state),
                           text_of(from.snapshot.metadata)};
    for (std::size_t i = 0; i < from.key_count; ++i)
        start.disk.keys[text_of(from.keys[i].key)] = text_of(from.keys[i].value);
    start.keep = from.keep;
    start.batch = from.batch;
    start.has_files = from.folder != nullptr;
    return start;
}

// Adapts your Server to the functions of whitewater.h: start, step, status, and crash.
template <class Mine>
class Instance : public Started {
  public:
    Instance(ww_harness* harness, const ww_start& from, const Raft& raft)
        : host_(harness, Time(from.now_us)), initial_members_(from.member_count) {
#ifndef WHITEWATER_THREADS
        if (from.folder != nullptr) {
            harness->unobservable(harness, "files need THREADS in whitewater_add_adapter()");
            return;
        }
        if (prepare_to_watch != nullptr) prepare_to_watch();
#endif
        if (from.folder != nullptr) host_.store_.begin();
        guarded([&] { server_.emplace(host_, start_of(from, raft.options)); });
        if (server_) object = &*server_;
        if (from.folder != nullptr) host_.store_.require_recovery("its constructor returns");
    }

#ifndef WHITEWATER_THREADS
    // A destructor must not reach the network either. It has no harness, so such a call only fails.
    ~Instance() {
        Stack unused;
        const auto destroy = [this] { server_.reset(); };
        if (watch_call != nullptr) watch_call(nullptr, destroy, unused);
    }
#endif

    static Instance* behind(void* started) {
        return static_cast<Instance*>(static_cast<Started*>(started));
    }

    void step(const ww_event& event) {
        host_.now_ = Time(event.now_us);
        if (server_) guarded([&] { deliver(event, *server_); });
    }

    // Asks the server for its status, and fills in `out`. The lists in `out` point into `status_`,
    // so they stay valid until the next report.
    void report(ww_status& out) {
        // `server_` is empty if its constructor has thrown. The cast allows a private status().
        if (server_) guarded([&] { status_ = static_cast<Server&>(*server_).status(); });
        // Whitewater reads one number for each member, so a list of another length is dropped.
        const std::size_t members =
            status_.members.empty() ? initial_members_ : status_.members.size();
        if (status_.match_index.size() == members) out.match_index = status_.match_index.data();
        if (status_.votes_received.size() == members)
            out.votes_received = status_.votes_received.data();
        out.role = static_cast<std::uint32_t>(status_.role);
        out.leader = status_.leader;
        out.term = status_.term;
        out.commit_index = status_.commit_index;
        out.applied_index = status_.applied_index;
        out.members_index = status_.members_index;
        out.next_tick_us = static_cast<std::uint64_t>(status_.next_tick.count());
        if (!status_.members.empty()) out.members = status_.members.data();
        out.member_count = static_cast<std::uint32_t>(status_.members.size());
    }

  private:
    // Calls the server's handler for an event. Ignores the kinds for which Server has none.
    void deliver(const ww_event& event, Server& server) {
        switch (event.kind) {
            case WW_TICK:
                return server.on_tick();
            case WW_MESSAGE:
                return server.on_message(event.peer, text_of(event.data));
            case WW_SAVED:
                for (const SaveId save : host_.end_saves(event.peer == 0 ? 0 : event.id, event.id))
                    server.on_saved(save);
                return;
            case WW_SAVE_FAILED:
                host_.end_saves(0, event.id);
                return server.on_save_failed(event.id, event.peer == 1
                                                           ? std::errc::no_space_on_device
                                                           : std::errc::io_error);
            case WW_PROPOSE:
                return server.on_propose(event.id, text_of(event.data));
            case WW_READ:
                return server.on_read(event.id);
            case WW_REQUEST:
                return server.on_request(event.id, request_in(text_of(event.data)));
            case WW_OPERATION:
                return server.on_operation(text_of(event.data), event.id);
            case WW_SNAPSHOT_TAKEN:
                return server.on_snapshot(event.id, text_of(event.data));
            case WW_TRANSFER_LEADERSHIP:
                return server.on_transfer(event.peer);
            case WW_SHUT_DOWN:
                server.on_shutdown();
                return host_.harness_->leave(host_.harness_);
            case WW_CHANGE_STEP: {
                std::vector<Change> changes(event.data.size / sizeof(Change));
                std::memcpy(changes.data(), event.data.data, event.data.size);
                return server.on_change(changes);
            }
            default:
                return;
        }
    }

    // Makes a call of the server's code, and turns an exception into a finding with a stack.
    template <class Call>
    void guarded(const Call& call) {
#ifdef WHITEWATER_THREADS
        call();  // the core reports an exception that nobody catches, with its stack
#else
        Stack stack;
        try {
            watch_call == nullptr ? call() : watch_call(host_.harness_, std::cref(call), stack);
        } catch (...) {
            const Thrown thrown;
            report_crash(host_.harness_, thrown.kind.c_str(), thrown.message.c_str(), stack);
        }
#endif
    }

    Host host_;
    std::size_t initial_members_;
    std::optional<Mine> server_;  // empty if its constructor has thrown
    Status status_;
};

}  // namespace internal

inline const Server* Server::behind(const void* started) {
    return started == nullptr ? nullptr : static_cast<const internal::Started*>(started)->object;
}

// Returns what whitewater_raft() must return for your class, which derives from Server: the table
// of C functions through which Whitewater starts and drives it. The table and a copy of the
// description are static, because Whitewater keeps pointers to them.
template <class Mine>
const ww_raft* describe(const Raft& description) {
    using Instance = internal::Instance<Mine>;
    static Raft kept = description;
    // A decoder splits what is written to sockets, so a Raft that has one uses streams.
    if (kept.decode != nullptr || kept.decode_with_inbox != nullptr)
        kept.supports |= WW_SUPPORTS_STREAMS;
#ifdef WHITEWATER_THREADS
    internal::description = &kept;
#endif
    static ww_raft raft{};
    raft.struct_size = sizeof raft;
    raft.header_version = WW_HEADER_VERSION;
    raft.name = kept.name;
    raft.version = kept.version;
    raft.supports = kept.supports;
    raft.needs = kept.needs;
    raft.obeys = kept.obeys;
    raft.options = kept.options.data();
    raft.option_count = static_cast<std::uint32_t>(kept.options.size());
    raft.files_option = kept.files_option;
    raft.checked_log = kept.checked_log;
    raft.checked_meta = kept.checked_meta;
    raft.checked_snapshot = kept.checked_snapshot;
    raft.rot_option = kept.rot_option;
    raft.save_errors_option = kept.save_errors_option;
    raft.requests = kept.requests;
    raft.operations = kept.operations;
    raft.start = [](ww_harness* harness, const ww_start* from) -> void* {
        return static_cast<internal::Started*>(new Instance(harness, *from, kept));
    };
    raft.step = [](void* self, const ww_event* event) { Instance::behind(self)->step(*event); };
    raft.status = [](void* self, ww_status* out) { Instance::behind(self)->report(*out); };
    raft.crash = [](void* self) { delete Instance::behind(self); };
    if (kept.bootstrap_entry != nullptr)
        raft.bootstrap_entry = [](const ww_member* members, std::uint32_t count) {
            static Entry entry;  // Whitewater reads its bytes after this call
            entry = kept.bootstrap_entry({members, members + count});
            entry.term = 1;  // whitewater.h requires entry 1 of term 1
            return internal::entry_of(entry);
        };
    return &raft;
}

}  // namespace ww
