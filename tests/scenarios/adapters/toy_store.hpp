// A follower with a store of one byte for each entry, whose steps a test writes.
#pragma once

#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <string>
#include <vector>

#include "tests/scenarios/adapters/declared.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios {

// The file `log` has the term of each entry. The server's term is that of the last one.
class ToyStore {
  public:
    struct Script {
        std::function<void(ToyStore&)> start = &ToyStore::recover;
        std::function<void(ToyStore&)> tick{};  // each 100 ms
        std::function<void(ToyStore&, const ww_event&)> other{};
        void (*declare)(ww_raft&) = nullptr;
    };

    // Only n1 follows the script.
    static RunResult run(const std::string& steps, Script given, RunOptions options = {}) {
        script() = std::move(given);
        ww_raft raft = declaring(WW_SUPPORTS_FILES | WW_SUPPORTS_SHUTDOWN);
        raft.header_version = WW_HEADER_VERSION;
        raft.start = [](ww_harness* its, const ww_start* from) -> void* {
            auto* store = new ToyStore(its, *from);
            from->id == 1 ? script().start(*store) : store->recover();
            return store;
        };
        raft.step = [](void* store, const ww_event* event) {
            static_cast<ToyStore*>(store)->step(*event);
        };
        raft.status = [](void* store, ww_status* out) {
            static_cast<ToyStore*>(store)->status(*out);
        };
        raft.crash = [](void* store) { delete static_cast<ToyStore*>(store); };
        if (script().declare != nullptr) script().declare(raft);
        GuestRaft guest(raft);
        options.raft.guest = &guest;
        options.raft.name = "toy";
        options.consensus = guest.factory();
        return play("nodes 2\nliveness off\ndisk sync 5ms crash losing\n" + steps, options);
    }

    void recover() {
        std::ifstream file(folder / "log");
        std::vector<ww_entry> entries;
        for (char byte = 0; file.get(byte);)
            entries.push_back(entry_of(static_cast<std::uint8_t>(byte)));
        last = entries.size();
        term_ = entries.empty() ? 0 : entries.back().term;
        const ww_save all = save_of(1, entries);
        harness->recovered(harness, &all);
    }
    std::uint64_t intend(std::uint64_t index, std::uint64_t term = 1) {
        term_ = term;
        const std::vector<ww_entry> entries{entry_of(term)};
        ww_save save = save_of(index, entries);
        save.id = ++intents_;
        harness->intend(harness, &save);
        return save.id;
    }
    void settle(std::uint64_t id, const char* error = nullptr) const {
        harness->settle(harness, id, error);
    }
    void write(char term = 1) {
        if (!exists(folder / "log")) report(WW_CREATE_FILE);
        std::ofstream(folder / "log", std::ios::app) << term;
        report(WW_WRITE, [&](ww_file_change& change) {
            change.offset = last++;
            change.data = {&term, 1};
        });
    }
    void append() {
        const std::uint64_t intent = intend(last + 1);
        write();
        report(WW_SYNC);
        settle(intent);
    }
    void report(std::uint32_t kind, const std::function<void(ww_file_change&)>& fill = {}) const {
        ww_file_change change{sizeof change, kind, 0, file_, 0, {}, 0, 1, 1, "log", nullptr};
        if (fill) fill(change);
        harness->change_file(harness, &change);
    }
    void fail_write() const {
        report(WW_WRITE, [this](ww_file_change& change) { change.error = faults; });
    }
    void acknowledge(std::uint64_t index) const {
        ww_message reply{};
        reply.struct_size = sizeof reply;
        reply.to = 2;
        reply.kind = WW_APPEND_ENTRIES_REPLY;
        reply.accepted = WW_ACCEPTED;
        reply.term = term_;
        reply.index = index;
        harness->send(harness, &reply);
    }
    static ww_entry entry_of(std::uint64_t term) { return {term, WW_NOOP, 0, {}}; }

    ww_harness* harness;
    std::filesystem::path folder;
    std::uint64_t incarnation;
    std::uint32_t faults;
    std::uint64_t last = 0;

  private:
    ToyStore(ww_harness* given, const ww_start& from)
        : harness(given),
          folder(from.folder),
          incarnation(from.incarnation),
          faults(from.disk_faults),
          file_(from.file_count > 0 ? from.files->number : from.next_file),
          tick_us_(from.now_us + 100'000),
          is_scripted_(from.id == 1) {}

    static Script& script() {
        static Script current;
        return current;
    }
    ww_save save_of(std::uint64_t first, const std::vector<ww_entry>& entries) const {
        return {sizeof(ww_save), 0,  term_,   0, first, entries.data(),
                entries.size(),  {}, nullptr, 0, 0,     0,
                nullptr,         0};
    }
    void step(const ww_event& event) {
        faults = event.disk_faults;
        if (event.kind == WW_TICK) tick_us_ += 100'000;
        if (!is_scripted_) return;
        if (event.kind == WW_TICK && script().tick) script().tick(*this);
        if (event.kind != WW_TICK && script().other) script().other(*this, event);
    }
    void status(ww_status& out) const {
        out.role = WW_FOLLOWER;
        out.term = term_;
        out.next_tick_us = tick_us_;
    }

    std::uint64_t file_;
    std::uint64_t tick_us_;
    bool is_scripted_;
    std::uint64_t term_ = 0;
    std::uint64_t intents_ = 0;
};

}  // namespace whitewater::scenarios
