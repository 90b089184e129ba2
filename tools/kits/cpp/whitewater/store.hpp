// Tells Whitewater what a store with real files holds, begins, and promises. whitewater.hpp
// includes this file, and tools/docs/storage.md is the guide.
//
// Declare WW_SUPPORTS_FILES, and build with THREADS. The kit then sees your store's system calls,
// but it can't read your format. So say what the store holds at each start, and wrap each write:
//
//     host.store().recover([&] { return ww::Save{store.term(), store.vote(), 1, entries}; });
//
//     host.store().persist({term, vote}, [&] { return store.save_vote(term, vote).ok(); });
//
// If your library has no interface for its store, wrap the store's functions with the linker.
// Whitewater knows records only by their syncs, so one that takes two syncs looks like two records.
#pragma once

#include <optional>
#include <string>
#include <type_traits>
#include <whitewater/values.hpp>
#include <whitewater/views.hpp>

namespace ww {

// The path at which each server sees its own disk. It is also the server's working folder.
inline constexpr const char* disk_folder = "/whitewater-disk";

namespace internal {

template <class Server>
class Instance;

// While this is set, no fault of the disk hits the thread's calls.
inline thread_local bool is_inspecting_store = false;

// Calls a function when it is destroyed. Unlike catching and throwing again, that keeps the stack
// of an exception that nobody catches.
template <class Function>
class AtExit {
  public:
    explicit AtExit(Function function) : function_(function) {}
    AtExit(const AtExit&) = delete;
    AtExit& operator=(const AtExit&) = delete;
    ~AtExit() { function_(); }

  private:
    Function function_;
};

}  // namespace internal

// Host::store() returns this. Any thread may call it without a lock.
class StoreChecks {
  public:
    explicit StoreChecks(ww_harness* harness) : harness_(harness) {}

    // Says what the store holds. Call it once in your constructor, after you have opened the store,
    // and before the Raft starts. `read` returns a Save with everything: term, vote, keys, the
    // latest snapshot, and the log after its last gap. It only inspects, so no fault hits it.
    template <class Read>
    void recover(Read read) {
        if (!has_files_)
            return refuse(
                "recover() is called in a run without files; declare WW_SUPPORTS_FILES, "
                "and use save() unless Start::has_files is true");
        if (has_recovered_) refuse("recover() is called twice; call it once, in the constructor");
        internal::is_inspecting_store = true;
        const internal::AtExit end([] { internal::is_inspecting_store = false; });
        const Save found = read();
        harness_->recovered(harness_, internal::SaveView(found, 0).get());
        has_recovered_ = true;
    }

    // Takes the place of Host::save(). It calls `write`, in which the store makes this change. That
    // returns nothing or true to promise that the change is durable, so it must include the sync.
    // If it returns false or throws, any part of the change may remain. Returns false in the first
    // case, and lets the exception pass in the second.
    //
    // If the term of `change` is 0, term and vote stay as they are.
    template <class Write>
    bool persist(const Save& change, Write write) {
        using Result = std::invoke_result_t<Write>;
        static_assert(std::is_void_v<Result> || std::is_same_v<Result, bool>,
                      "return nothing or a bool, because 0 may mean success or failure");
        require_recovery("persist() is called");
        const SaveId intent = ++last_intent_;
        harness_->intend(harness_, internal::SaveView(change, intent).get());
        ++open_intents_;
        const char* error = "its write throws an exception";
        const internal::AtExit end([&] {
            --open_intents_;
            harness_->settle(harness_, intent, error);
        });
        if constexpr (std::is_void_v<Result>) {
            write();
            error = nullptr;
        } else {
            error = write() ? nullptr : "its write returns an error";
        }
        return error == nullptr;
    }

    // Calls `read`, in which the store looks up an entry, and checks the result against the store's
    // promises. `read` returns nullopt if there is no such entry, and throws after an error. A read
    // that overlaps a persist() may see either state, so it isn't checked. Neither is one before
    // recover(), or in a run without files.
    template <class Read>
    std::optional<Entry> load(Index index, Read read) {
        const bool is_settled = has_recovered_ && open_intents_ == 0;
        const SaveId intent_before = last_intent_;
        std::optional<Entry> found;
        const char* error = "its read throws an exception";
        const internal::AtExit end([&] {
            if (!is_settled || last_intent_ != intent_before) return;
            const ww_entry entry = found ? internal::entry_of(*found) : ww_entry{};
            harness_->loaded(harness_, index, found ? &entry : nullptr, error);
        });
        found = read();
        error = nullptr;
        return {found};  // a copy, because `end` still reads `found`
    }

  private:
    template <class Server>
    friend class internal::Instance;

    void begin() { has_files_ = true; }

    void require_recovery(const char* act) {
        if (has_recovered_) return;
        refuse(std::string(act) + " before host.store().recover() has said what the store holds");
    }

    // Ends the run because of a mistake in the adapter, so the library gets no blame.
    void refuse(const std::string& sentence) { harness_->unobservable(harness_, sentence.c_str()); }

    ww_harness* harness_;
    bool has_files_ = false;
    bool has_recovered_ = false;
    SaveId last_intent_ = 0;
    int open_intents_ = 0;  // the calls of persist() that haven't returned
};

}  // namespace ww
