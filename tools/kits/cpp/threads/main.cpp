// The program of an adapter with threads. Each start of a server gets a process of its own.
#include <cstdio>
#include <cstring>
#include <threads/actions.hpp>
#include <threads/boot.hpp>
#include <threads/calls/mounts.hpp>
#include <threads/disk/faults.hpp>
#include <threads/endings.hpp>
#include <threads/inboxes.hpp>
#include <threads/pipe.hpp>
#include <threads/sockets.hpp>
#include <threads/system_calls.hpp>
#include <threads/threaded_server.hpp>
#include <whitewater.hpp>

// Only a build for coverage has it.
extern "C" [[gnu::weak]] int whitewater_save_coverage(const char* folder);

namespace ww::threads {

namespace {

void write_hello(const ww_raft& raft) {
    constexpr std::uint64_t pipe_version = 1;
    const std::uint64_t has_initial_entry = raft.bootstrap_entry == nullptr ? 0 : 1;
    std::uint64_t supports = raft.supports | WW_SUPPORTS_THREADS;
    if ((supports & WW_SUPPORTS_FILES) != 0) supports |= WW_SUPPORTS_FILE_FAULTS;
    FrameWriter frame('H');
    frame << pipe_version << raft.name << or_empty(raft.version) << supports
          << (raft.needs | WW_NEEDS_NEW_PROCESS) << raft.min_election_timeout_ms
          << has_initial_entry << raft.header_version << raft.obeys
          << raft.min_heartbeat_interval_ms << raft.option_count;
    for (std::uint32_t i = 0; i < raft.option_count; ++i)
        frame << raft.options[i].name << raft.options[i].values;
    frame << raft.quorum_count << or_empty(raft.files_option) << raft.requests
          << or_empty(raft.operations) << raft.min_heartbeats_per_election;
    for (const char* text : {raft.checked_log, raft.checked_meta, raft.checked_snapshot,
                             raft.rot_option, raft.save_errors_option})
        frame << or_empty(text);
}

// Answers each request for the initial entry, and returns the first other frame. A process that
// gets such requests never boots a server.
FrameReader await_boot(const ww_raft& raft) {
    for (;;) {
        FrameReader frame;
        if (frame.letter() != 'I') return frame;
        std::vector<ww_member> members(frame.number());
        for (ww_member& member : members) frame.read(member.id, member.voter);
        const auto count = static_cast<std::uint32_t>(members.size());
        const ww_entry entry = raft.bootstrap_entry(members.data(), count);
        FrameWriter('I') << entry.term << entry.kind << entry.tag << entry.data;
    }
}

// Decodes an event from Whitewater, lets the server's threads handle it, and answers with the
// status, which tells Whitewater that the event is done.
void handle_event(FrameReader& frame, ThreadedServer& server) {
    ww_event event{};
    event.struct_size = sizeof event;
    frame.number();  // the handle
    frame.read(event.kind, event.peer, event.now_us, event.id, event.data, event.apply_delay_us,
               event.disk_faults);
    disk_faults().announce(event.disk_faults, read_file_faults(frame));
    // The pipe has 64 bits for each number of a ww_member or a ww_change, and whitewater.h has 32.
    std::vector<std::uint32_t> narrow;
    if (event.kind == WW_CHANGE_MEMBERS || event.kind == WW_CHANGE_STEP) {
        const auto* const wide = static_cast<const char*>(event.data.data);
        narrow.resize(event.data.size / sizeof(std::uint64_t) - 1);  // the first is their count
        // Both are little-endian, so the first four bytes of a number are its lower half.
        for (std::size_t i = 0; i < narrow.size(); ++i)
            std::memcpy(&narrow[i], wide + (i + 1) * sizeof(std::uint64_t), sizeof narrow[i]);
        event.data = {narrow.data(), narrow.size() * sizeof narrow[0]};
    }
    note_progress();  // or the time of many events would add up to an "endless loop"
    if (event.kind == WW_STREAM_WRITE) add_to_inbox(event);
    server.step(event);
    write_status('D', server.status());
}

// Whitewater kills the process afterwards, so its calls may now reach the kernel.
void save_coverage(const std::string& folder) {
    stop_trapping();
    if (whitewater_save_coverage != nullptr) whitewater_save_coverage(folder.c_str());
    const FrameWriter frame('V');
}

// Opens the pipe, seeds the random numbers, and sets the trap for system calls. It runs before all
// constructors, because those may open a socket, print, or seed a generator.
void prepare(int /*count*/, char** /*arguments*/, char** environment) {
    open_pipe();
    static ww_harness before_boot = harness_before_boot();
    constexpr std::string_view variable = "WHITEWATER_START_SEED=";
    std::uint64_t seed = 0;
    for (char** setting = environment; *setting != nullptr; ++setting)  // getenv() fails so early
        if (std::string_view(*setting).substr(0, variable.size()) == variable)
            seed = std::strtoull(*setting + variable.size(), nullptr, 10);
    scheduler().prepare(&before_boot, seed);
    if (!simulate_system_calls())
        exit_program(
            "this kernel or container can't trap system calls, so threads can't be simulated; that "
            "needs Linux 5.11 or later, and prctl(PR_SET_SYSCALL_USER_DISPATCH)");
}
[[gnu::used, gnu::section(".preinit_array")]] constexpr auto* call_of_prepare = &prepare;

Pace pace_for(const Raft& description, const ww_start& start) {
    const auto fixed = static_cast<std::uint64_t>(description.fixed_election_timeout.count());
    return fixed == 0 ? Pace{} : Pace{fixed, std::uint64_t{start.election_timeout_min_ms} * 1'000};
}

// Introduces the adapter to Whitewater, boots one server, and answers frames until the pipe closes.
// 'E' brings an event, 'V' asks to save the coverage, and 'W' asks where threads wait forever.
[[noreturn]] void serve(const ww_raft& raft) {
    if (raft.header_version < 14)  // its structs are shorter than those that the kit reads
        exit_program("the adapter was built with an older whitewater.h; include the kit's own");
    if (raft.quorum_count != 0) exit_program("with threads, the kit has no quorums");
    if ((raft.supports & WW_SUPPORTS_SAVE_ERRORS) != 0)
        exit_program("with threads, errors of the disk need WW_SUPPORTS_FILES");
    const FrameReader hello;  // waits for Whitewater's first frame, whose contents aren't needed
    write_hello(raft);
    const Boot boot(await_boot(raft));
    ww_harness harness = harness_for(boot.start());
    // An adapter in C doesn't call ww::describe(), so it has no description of its own.
    static const Raft plain_c{raft.name, raft.version, raft.supports};
    const Raft& description = internal::description == nullptr ? plain_c : *internal::description;
    scheduler().begin(&harness, boot.start(), pace_for(description, boot.start()));
    join_network(boot.start().id, connect_inboxes(description));
    if (description.has_files_in_memory) keep_files_in_memory();
    if (boot.start().folder != nullptr) mount_disk(boot.start());
    disk_faults().announce(boot.start().disk_faults, boot.file_faults());
    watch_for_crashes();
    std::setvbuf(stdout, nullptr, _IOLBF, 0);  // each line then joins the trace at its own event
    ww_start start = boot.start();
    start.now_us = scheduler().now();  // the server's clock may run at another pace
    if (start.folder != nullptr) start.folder = disk_folder;
    ThreadedServer server(raft, harness, start);
    write_status('D', server.status());
    for (;;) {
        FrameReader frame;
        if (frame.letter() == 'E') handle_event(frame, server);
        if (frame.letter() == 'V') save_coverage(internal::text_of(frame.bytes()));
        if (frame.letter() != 'W') continue;
        const std::string lines = endless_waits();
        FrameWriter('W') << lines;
    }
}

}  // namespace

}  // namespace ww::threads

int main() {
    ww::threads::serve(*whitewater_raft());
}
