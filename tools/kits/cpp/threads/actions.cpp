// Encodes the actions of a server.
#include <optional>
#include <threads/actions.hpp>
#include <threads/pipe.hpp>

namespace ww::threads {

namespace {

bool is_recorded = false;
std::uint32_t initial_member_count = 0;

void write_save(ww_harness* /*self*/, const ww_save* save) {
    FrameWriter frame('S');
    frame << save->voted_for << save->term << save->id << save->first_index << save->entry_count;
    for (const ww_entry* each = save->entries; each != save->entries + save->entry_count; ++each)
        frame << each->term << each->kind << each->tag << each->data;
    const ww_snapshot& snapshot = save->snapshot;
    frame << snapshot.index << snapshot.term << snapshot.state << snapshot.metadata;
    frame << save->key_count;
    for (const ww_key* each = save->keys; each != save->keys + save->key_count; ++each)
        frame << each->key << each->value;
    frame << save->keeps_log << save->compact_index;
}

void write_message(ww_harness* /*self*/, const ww_message* m) {
    FrameWriter('M') << m->to << m->kind << m->accepted << m->data << m->term << m->index
                     << m->after_save << (m->text == nullptr ? "" : m->text) << m->last_term
                     << m->prev_index << m->prev_term << m->commit_index << m->chunk_offset
                     << m->chunk_end << m->snapshot_size << m->is_retransmission << m->stream
                     << m->stream_action;
}

void write_crash(ww_harness* /*self*/, const ww_crash* crash) {
    FrameWriter frame('F');
    frame << crash->message << crash->kind << crash->frame_count;
    for (std::uint32_t i = 0; i < crash->frame_count; ++i) frame << crash->frames[i];
}

ww_bytes ask_for_state(ww_harness* /*self*/, std::uint64_t index) {
    static std::optional<FrameReader> answer;
    FrameWriter('Q') << index;
    return answer.emplace().bytes();
}

}  // namespace

ww_harness harness_for(const ww_start& start) {
    using Self = ww_harness*;
    using Number = std::uint64_t;
    is_recorded = start.is_recorded != 0;
    initial_member_count = start.member_count;
    ww_harness h{};
    h.struct_size = sizeof h;
    h.save = write_save;
    h.send = write_message;
    h.crashed = write_crash;
    h.state = ask_for_state;
    h.apply = [](Self, Number index, ww_bytes command) { FrameWriter('A') << index << command; };
    h.refuse = [](Self, Number id, std::uint32_t leader) { FrameWriter('X') << id << leader; };
    h.serve_read = [](Self, Number id, Number index) { FrameWriter('R') << id << index; };
    h.fail = [](Self, const char* reason) { FrameWriter('F') << reason; };
    h.take_snapshot = [](Self, Number index) { FrameWriter('T') << index; };
    h.restore = [](Self, Number index, ww_bytes state) { FrameWriter('L') << index << state; };
    h.leave = [](Self) { const FrameWriter frame('G'); };
    h.stall = [](Self, Number time, const char* place) { FrameWriter('Z') << time << place; };
    h.report_status = [](Self, const ww_status* status) { write_status('P', *status); };
    h.unobservable = [](Self, const char* sentence) { FrameWriter('E') << sentence; };
    h.warn = [](Self, const char* sentence) { FrameWriter('C') << sentence; };
    h.halt = [](Self, const char* reason) { FrameWriter('B') << reason; };
    h.formed = [](Self) { const FrameWriter frame('I'); };
    h.observe = [](Self, const ww_observation* o) {
        FrameWriter('V') << o->sequence << o->position << o->data << o->subscriber << o->from
                         << o->is_progress;
    };
    h.log = [](Self, const char* line) {
        if (is_recorded) FrameWriter('N') << line;
    };
    return h;
}

ww_harness harness_before_boot() {
    ww_harness h{};
    h.log = h.warn = [](ww_harness*, const char*) {};
    h.unobservable = [](ww_harness*, const char* sentence) { exit_program(sentence); };
    h.crashed = [](ww_harness*, const ww_crash* crash) { exit_program(crash->message); };
    return h;
}

void write_status(char letter, const ww_status& status) {
    FrameWriter frame(letter);
    frame << status.role << status.leader << status.term << status.commit_index
          << status.applied_index << status.next_tick_us;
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
