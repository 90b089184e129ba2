// The functions of the scripted adapter.
#include "tests/raft/guest/scripted_adapter.hpp"

namespace whitewater::guest_tests {

namespace {

Script* current = nullptr;
ww_harness* harness_of_server = nullptr;

}  // namespace

void Script::save(ww_harness& harness, std::uint64_t id, std::uint64_t term, std::uint32_t vote) {
    ww_save save{};
    save.struct_size = sizeof save;
    save.id = id;
    save.term = term;
    save.voted_for = vote;
    harness.save(&harness, &save);
}

void Script::append(ww_harness& harness, std::uint64_t id, std::uint64_t index, std::uint64_t term,
                    const std::string& command) {
    const ww_entry entry{term, WW_COMMAND, 0, {command.data(), command.size()}};
    ww_save save{};
    save.struct_size = sizeof save;
    save.id = id;
    save.term = term;
    save.first_index = index;
    save.entries = &entry;
    save.entry_count = 1;
    harness.save(&harness, &save);
}

void Script::send(ww_harness& harness, std::uint32_t to, std::uint64_t after_save) {
    ww_message message{};
    message.struct_size = sizeof message;
    message.to = to;
    message.kind = WW_REQUEST_VOTE;
    message.term = 1;
    message.data = {"hello", 5};
    message.after_save = after_save;
    harness.send(&harness, &message);
}

ww_raft adapter_for(Script& script) {
    current = &script;
    ww_raft raft{};
    raft.struct_size = sizeof raft;
    raft.header_version = WW_HEADER_VERSION;
    raft.name = "scripted";
    raft.start = [](ww_harness* harness, const ww_start* from) -> void* {
        harness_of_server = harness;
        current->calls.emplace_back("start");
        if (current->start) current->start(*harness, *from);
        return current;
    };
    raft.step = [](void*, const ww_event* event) {
        current->calls.push_back("step " + std::to_string(event->kind));
        if (current->step) current->step(*harness_of_server, *event);
    };
    raft.status = [](void*, ww_status* out) {
        const std::uint32_t size = out->struct_size;
        *out = current->status;
        out->struct_size = size;
    };
    raft.crash = [](void*) { current->calls.emplace_back("crash"); };
    return raft;
}

}  // namespace whitewater::guest_tests
