// Implements the functions of whitewater.h by sending frames to a program.
#include "tools/whitewater/adapters/guest/pipe.hpp"

#include <fmt/format.h>

#include <array>
#include <memory>
#include <span>
#include <string_view>

#include "raft/consensus.hpp"
#include "raft/guest/adapter.hpp"
#include "sim/base/activity.hpp"
#include "tools/whitewater/adapters/guest/pipe_server.hpp"
#include "tools/whitewater/adapters/guest/program.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

// An open program and its adapter. ww_raft::start is a plain function pointer without a context, so
// each slot has its own instance of that function. There are two slots, because --base compares two
// versions.
struct ProgramSlot {
    std::shared_ptr<Program> program;
    ww_raft raft{};
};
std::array<ProgramSlot, 2> slots;
std::size_t latest_slot = 1;
std::uint64_t servers_started = 0;
std::string counters_folder;  // for coverage counters; empty: don't save them

bool needs_own_process(const Program& program) {
    return (program.description().raft().needs & WW_NEEDS_NEW_PROCESS) != 0;
}

// Writes a list of ww_member or of ww_change.
template <class Pair>
void write_pairs(FrameWriter& out, const Pair* pairs, std::size_t count) {
    out.number(count);
    for (const auto& [id, what] : std::span(pairs, count)) out.numbers({id, what});
}

// Writes the `data` of an event that is an array of ww_member or of ww_change.
template <class Pair>
void write_as_pairs(FrameWriter& out, const ww_bytes& data) {
    const std::size_t count = data.size / sizeof(Pair);
    out.number(8 + 16 * count);  // the size of `data`
    write_pairs(out, static_cast<const Pair*>(data.data), count);
}

// Writes the fields of ww_start, in the order of the frame `B` in formats.md.
void write_start(FrameWriter& out, const ww_start& from) {
    out.numbers({from.id, from.incarnation, from.seed, from.now_us});
    write_pairs(out, from.members, from.member_count);
    out.numbers({from.pre_vote, from.check_quorum, from.election_timeout_min_ms,
                 from.election_timeout_max_ms, from.heartbeat_interval_ms});
    out.numbers({from.term, from.voted_for, from.first_index, from.entry_count});
    for (const ww_entry& entry : std::span(from.entries, from.entry_count)) {
        out.numbers({entry.term, entry.kind, entry.tag});
        out.bytes(entry.data);
    }
    out.numbers({from.snapshot.index, from.snapshot.term});
    out.bytes(from.snapshot.state);
    out.bytes(from.snapshot.metadata);
    out.numbers({from.keep, from.lease_reads, from.drift_bound_ppm});
    out.numbers({from.batch, from.inflight, from.chunk, from.key_count});
    for (const ww_key& key : std::span(from.keys, from.key_count)) {
        out.bytes(key.key);
        out.bytes(key.value);
    }
    out.number(from.option_count);
    for (const std::string_view value : std::span(from.options, from.option_count)) out.text(value);
    out.numbers({from.is_recorded, from.yield_ppm, from.stall_ppm, from.longest_stall_us,
                 from.apply_delay_us});
    out.text(from.folder == nullptr ? "" : from.folder);
    out.number(from.file_count);
    for (const ww_file& file : std::span(from.files, from.file_count)) {
        out.number(file.number);
        out.text(file.path);
    }
    out.numbers({from.next_file, from.disk_faults, from.snapshot_every});
}

// Asks the program for the first log entry of a cluster with these members. The entry's bytes stay
// valid until the next call.
template <std::size_t slot>
ww_entry first_entry(const ww_member* members, std::uint32_t count) {
    const std::shared_ptr<Program>& running = slots[slot].program;
    running->ensure_started();
    running->out().begin('I');
    write_pairs(running->out(), members, count);
    FrameReader frame = running->ask('I');
    const ww_entry entry = read_entry(frame);
    running->expect_end(frame);
    return entry;
}

template <std::size_t slot>
void* start(ww_harness* harness, const ww_start* from) {
    const std::shared_ptr<Program>& running = slots[slot].program;
    auto server = std::make_unique<PipeServer>();
    server->program = needs_own_process(*running) ? running->for_one_server(from->seed) : running;
    server->program->ensure_started();
    server->number = ++servers_started;
    server->harness = harness;
    server->initial_members = from->member_count;
    FrameWriter& out = server->program->out();
    out.begin('B');
    out.number(server->number);
    write_start(out, *from);
    out.end();
    execute_answer(*server->program, *server);
    return server.release();
}

void step(void* to, const ww_event* event) {
    auto& server = *static_cast<PipeServer*>(to);
    FrameWriter& out = server.program->out();
    out.begin('E');
    out.numbers({server.number, event->kind, event->peer, event->now_us, event->id});
    if (event->kind == WW_CHANGE_MEMBERS)
        write_as_pairs<ww_member>(out, event->data);
    else if (event->kind == WW_CHANGE_STEP)
        write_as_pairs<ww_change>(out, event->data);
    else
        out.bytes(event->data);
    // The frame's last two fields go only to programs whose features use them. The frames of other
    // programs stay short.
    const auto asks_for = [&server](std::uint64_t features) {
        return (server.program->description().raft().supports & features) != 0;
    };
    if (asks_for(WW_SUPPORTS_LATE_APPLYING | WW_SUPPORTS_FILES | WW_OWN_STATE))
        out.number(event->apply_delay_us);
    if (asks_for(WW_SUPPORTS_FILES | WW_OWN_STATE)) out.number(event->disk_faults);
    out.end();
    execute_answer(*server.program, server);
}

void status(void* of, ww_status* out) {
    *out = static_cast<PipeServer*>(of)->status;
}

// Asks the program for the stacks of a server's threads. The text stays valid until the next call.
const char* stacks(void* of) {
    static std::string lines;
    const auto& server = *static_cast<PipeServer*>(of);
    server.program->out().begin('W');
    server.program->out().number(server.number);
    FrameReader frame = server.program->ask('W');
    lines = frame.text();
    server.program->expect_end(frame);
    return lines.c_str();
}

void save_counters(Program& program) {
    try {
        program.ensure_started();
        program.out().begin('V');
        program.out().text(counters_folder);
        program.ask('V');
    } catch (const raft::ConsensusFailure& failure) {
        // The disk may be full. That is no finding about the Raft, and can only lower its coverage.
        print_err("cannot save the coverage: {}\n", failure.sentence);
    }
}

// Tells the program that the server has crashed. The frame `C` gets no answer, so it is only
// queued, and is sent with the next frame.
void crash(void* of) {
    const std::unique_ptr<PipeServer> server(static_cast<PipeServer*>(of));
    if (needs_own_process(*server->program)) {  // destroying the server ends its process
        if (!counters_folder.empty() && server->program->is_running())
            save_counters(*server->program);
        return;
    }
    FrameWriter& out = server->program->out();
    out.begin('C');
    out.number(server->number);
    out.end();
}

}  // namespace

void save_coverage(const std::string& folder) {
    counters_folder = folder;
    Program& program = *slots[latest_slot].program;
    if (!needs_own_process(program) && activity().program != Activity::Program::ended)
        save_counters(program);
}

Result<const ww_raft*> open_pipe(const std::string& command, const std::string& name) {
    const std::size_t slot = 1 - latest_slot;
    auto& [running, raft] = slots[slot];
    running = std::make_shared<Program>(command, name.empty() ? command : name);
    try {
        running->ensure_started();
    } catch (const raft::ConsensusFailure& failure) {
        return about("--raft-command", failure.sentence);
    }
    running->stop();
    raft = running->description().raft();
    raft.start = slot == 0 ? start<0> : start<1>;
    raft.step = step;
    raft.status = status;
    raft.crash = crash;
    if ((raft.supports & WW_SUPPORTS_THREADS) != 0) raft.stacks = stacks;
    if (running->description().has_first_entry())
        raft.bootstrap_entry = slot == 0 ? first_entry<0> : first_entry<1>;
    if (const std::string problem = raft::guest::Adapter::problem_with(&raft); !problem.empty())
        return about("--raft-command", fmt::format("'{}': {}", command, problem));
    latest_slot = slot;
    return static_cast<const ww_raft*>(&raft);
}

}  // namespace whitewater::tools
