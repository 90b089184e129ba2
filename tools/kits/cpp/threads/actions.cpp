// Encodes the actions of a server.
#include <optional>
#include <threads/actions.hpp>
#include <threads/pipe.hpp>

namespace ww::threads {

namespace {

bool is_recorded = false;
std::uint32_t initial_member_count = 0;

FrameWriter& operator<<(FrameWriter& frame, const ww_entry& entry) {
    return frame << entry.term << entry.kind << entry.tag << entry.data;
}

// Three frames hold a save.
template <char letter>
void write_save(ww_harness* /*self*/, const ww_save* save) {
    FrameWriter frame(letter);
    frame << save->voted_for << save->term << save->id << save->first_index << save->entry_count;
    for (std::size_t i = 0; i < save->entry_count; ++i) frame << save->entries[i];
    const ww_snapshot& snapshot = save->snapshot;
    frame << snapshot.index << snapshot.term << snapshot.state << snapshot.metadata;
    frame << save->key_count;
    for (std::size_t i = 0; i < save->key_count; ++i)
        frame << save->keys[i].key << save->keys[i].value;
    frame << save->keeps_log << save->compact_index;
    frame << save->snapshot_member_count;
    for (std::size_t i = 0; i < save->snapshot_member_count; ++i)
        frame << save->snapshot_members[i].id << save->snapshot_members[i].voter;
}

void write_message(ww_harness* /*self*/, const ww_message* message) {
    FrameWriter('M') << message->to << message->kind << message->accepted << message->data
                     << message->term << message->index << message->after_save
                     << or_empty(message->text) << message->last_term << message->prev_index
                     << message->prev_term << message->commit_index << message->chunk_offset
                     << message->chunk_end << message->snapshot_size << message->is_retransmission
                     << message->stream << message->stream_action;
}

void write_crash(ww_harness* /*self*/, const ww_crash* crash) {
    FrameWriter frame('F');
    frame << crash->message << crash->kind << crash->frame_count;
    for (std::uint32_t i = 0; i < crash->frame_count; ++i) frame << crash->frames[i];
}

void write_file_change(ww_harness* /*self*/, const ww_file_change* change) {
    FrameWriter('O') << change->kind << change->error << change->file << change->offset
                     << change->data << change->id << change->folder << change->new_folder
                     << or_empty(change->name) << or_empty(change->new_name);
}

void write_loaded(ww_harness* /*self*/, std::uint64_t index, const ww_entry* entry,
                  const char* error) {
    FrameWriter frame('U');
    frame << index << or_empty(error);
    if (entry != nullptr) frame << *entry;
}

ww_bytes ask_for_state(ww_harness* /*self*/, std::uint64_t index) {
    static std::optional<FrameReader> answer;
    FrameWriter('Q') << index;
    return answer.emplace().bytes();
}

}  // namespace

// Returns a harness that passes the server's actions to Whitewater, which is another process. Each
// function writes one frame to the pipe, whose letter names the action.
ww_harness harness_for(const ww_start& start) {
    // scenarios/adapters/pipe_protocol/pipe_server.cpp reads these frames. A FrameWriter ends its
    // frame when it is destroyed.
    using Self = ww_harness*;
    using Number = std::uint64_t;
    is_recorded = start.is_recorded != 0;
    initial_member_count = start.member_count;
    ww_harness harness{};
    harness.struct_size = sizeof harness;
    harness.save = write_save<'S'>;
    harness.recovered = write_save<'Y'>;
    harness.intend = write_save<'J'>;
    harness.settle = [](Self, Number id, const char* error) {
        FrameWriter('K') << id << or_empty(error);
    };
    harness.loaded = write_loaded;
    harness.change_file = write_file_change;
    harness.send = write_message;
    harness.crashed = write_crash;
    harness.state = ask_for_state;
    harness.machine_fails = [](Self, std::uint32_t call) {
        FrameWriter('H') << call;
        return static_cast<std::uint32_t>(FrameReader().number());
    };
    harness.apply = [](Self, Number index, ww_bytes command) {
        FrameWriter('A') << index << command;
    };
    harness.refuse = [](Self, Number id, std::uint32_t leader) {
        FrameWriter('X') << id << leader;
    };
    harness.serve_read = [](Self, Number id, Number index) { FrameWriter('R') << id << index; };
    harness.fail = [](Self, const char* reason) { FrameWriter('F') << reason; };
    harness.take_snapshot = [](Self, Number index) { FrameWriter('T') << index; };
    harness.restore = [](Self, Number index, ww_bytes state) {
        FrameWriter('L') << index << state;
    };
    harness.leave = [](Self) { const FrameWriter frame('G'); };
    harness.stall = [](Self, Number time, const char* place) { FrameWriter('Z') << time << place; };
    harness.report_status = [](Self, const ww_status* status) { write_status('P', *status); };
    harness.unobservable = [](Self, const char* sentence) { FrameWriter('E') << sentence; };
    harness.warn = [](Self, const char* sentence) { FrameWriter('C') << sentence; };
    harness.halt = [](Self, const char* reason) { FrameWriter('B') << reason; };
    harness.formed = [](Self) { const FrameWriter frame('I'); };
    harness.answer = [](Self, const ww_answer* answer) {
        FrameWriter('W') << answer->outcome << answer->id << answer->value << answer->index;
    };
    harness.observe = [](Self, const ww_observation* observation) {
        FrameWriter('V') << observation->sequence << observation->position << observation->data
                         << observation->subscriber << observation->from
                         << observation->is_progress;
    };
    harness.log = [](Self, const char* line) {
        if (is_recorded) FrameWriter('N') << line;
    };
    return harness;
}

ww_harness harness_before_boot() {
    ww_harness harness{};
    harness.log = harness.warn = [](ww_harness*, const char*) {};
    harness.unobservable = [](ww_harness*, const char* sentence) { exit_program(sentence); };
    harness.crashed = [](ww_harness*, const ww_crash* crash) { exit_program(crash->message); };
    return harness;
}

// Writes a status to the pipe. Its lists of match indexes and of votes have one number for each
// member. A list that the status lacks is written with the length 0.
void write_status(char letter, const ww_status& status) {
    FrameWriter frame(letter);
    frame << status.role << status.leader << status.term << status.commit_index
          << status.applied_index << status.next_tick_us;
    // A status that names no members has lists for the members with which the server started.
    const std::uint32_t told_members = status.members == nullptr ? 0 : status.member_count;
    const auto write_list = [&](const auto* values) {
        const std::uint32_t members = told_members == 0 ? initial_member_count : told_members;
        const std::uint32_t count = values == nullptr ? 0 : members;
        frame << count;
        for (std::uint32_t i = 0; i < count; ++i) frame << values[i];
    };
    write_list(status.match_index);
    write_list(status.votes_received);
    frame << told_members;
    for (std::uint32_t i = 0; i < told_members; ++i)
        frame << status.members[i].id << status.members[i].voter;
    frame << status.lease_end_us << status.members_index;
}

}  // namespace ww::threads
