// An adapter that was loaded: what it says about its Raft, and the entry on every new disk.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/guest/whitewater.h"
#include "raft/interface/types.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "sim/base/bytes.hpp"
#include "sim/faults/kinds.hpp"

namespace whitewater::raft::guest {

// Copies a struct of the adapter. Fields that its version of the header lacks are 0.
template <class Struct>
Struct complete(const Struct& given) {
    if (given.struct_size >= sizeof(Struct)) return given;
    Struct result{};
    std::copy_n(reinterpret_cast<const std::uint8_t*>(&given), given.struct_size,
                reinterpret_cast<std::uint8_t*>(&result));
    return result;
}

inline ww_bytes bytes_of(ByteView view) {
    return {view.data(), view.size()};
}
inline ByteView view_of(const ww_bytes& bytes) {
    return {static_cast<const std::uint8_t*>(bytes.data), bytes.size};
}

// Returns true if the text can name an option, a value, an operation, or a sequence.
bool is_word(const std::string& text);

// The start of a line with which an adapter logs a fault that it has injected itself.
inline constexpr std::string_view injected_fault_prefix = "injected fault: ";

// A switch that an adapter declares.
struct Option {
    std::string name;
    std::vector<std::string> values;  // the first one is the default
};

class Adapter {
  public:
    // Returns what is wrong with it; empty if it can be used.
    static std::string problem_with(const ww_raft* given);

    // REQUIRES: problem_with(given) is empty. `given` must outlive the adapter.
    explicit Adapter(const ww_raft& given) : raft_(complete(given)) {}

    const ww_raft& functions() const { return raft_; }
    std::string name() const { return raft_.name; }
    std::string version() const { return raft_.version == nullptr ? "" : raft_.version; }
    bool supports(std::uint64_t feature) const { return (raft_.supports & feature) != 0; }
    bool needs(std::uint64_t need) const { return (raft_.needs & need) != 0; }
    std::vector<Option> options() const;
    std::vector<std::string> operations() const;
    // Returns true if its servers keep their own files, given the value of each option, or none.
    bool has_files(const std::vector<std::string>& values) const;
    // These return true if its checked files can rot, and if it wants WW_SAVE_FAILED.
    bool detects_rot(const std::vector<std::string>& values) const;
    bool gets_save_errors(const std::vector<std::string>& values) const;
    // Returns the patterns of the files in which its store detects a flipped bit.
    std::vector<std::string> checked_files(DiskRots::Area area) const;
    Traits traits() const {
        return {.resumes_term = supports(WW_RESUMES_TERM),
                .has_paired_terms = supports(WW_PAIRED_TERMS),
                .has_priorities = supports(WW_PRIORITIES),
                .learners_never_stand = supports(WW_LEARNERS_NEVER_STAND),
                .has_own_state = supports(WW_OWN_STATE),
                .hides_log = supports(WW_HIDDEN_LOG),
                .limits_bytes = supports(WW_LIMITS_BYTES),
                .retries_soon = supports(WW_RETRIES_SOON)};
    }

    // These call the adapter. An exception that escapes from it becomes a ConsensusFailure.
    void* start(ww_harness& harness, const ww_start& from) const;
    void step(void* server, const ww_event& event) const;

    // Returns the entry that every disk holds before the first start; nullopt if there is none. The
    // adapter is asked only once for a cluster, so that all its servers get the same bytes.
    std::optional<ww_entry> first_entry(const std::vector<ww_member>& members);

  private:
    bool is_switched_on(const char* option, const std::vector<std::string>& values) const;

    ww_raft raft_;
    std::vector<ww_member> members_;  // those of first_entry_
    ww_entry first_entry_{};
    Bytes data_;
};

// The number of functions in ww_harness. Code that handles each of them in its own way, such as the
// pipe, asserts this number. So a new function doesn't compile until that code knows it.
inline constexpr std::size_t harness_function_count =
    (sizeof(ww_harness) - offsetof(ww_harness, save)) / sizeof(ww_harness::save);

// Returns true if no function of the harness is null.
bool has_all_functions(const ww_harness& harness);

// The Harness tells a watcher of each action by calling the watcher's function of the same name,
// just before it performs the action itself. A watcher passes nothing on, so it can't change a run.
//
// A watcher is a complete ww_harness. An adapter that gets it as its harness runs without any
// effect on the simulation.
class CallWatcher : public ww_harness {
  public:
    virtual ~CallWatcher() = default;

    // These precede the adapter's start() and step(), which may kill the process.
    virtual void note_start(const ww_start& from) = 0;
    virtual void note_event(const ww_event& event) = 0;
    // This follows the adapter's status().
    virtual void note_status(const ww_status& status) = 0;

    // The bytes that the Harness has last returned from state(). The watcher's state() returns
    // them.
    ww_bytes latest_state{};
    // The arguments for which the Harness has returned 1 from machine_fails(), as bits. The
    // watcher's function returns 1 once for each.
    std::uint32_t failed_calls = 0;

  protected:
    CallWatcher() : ww_harness{} { struct_size = sizeof(ww_harness); }
};

}  // namespace whitewater::raft::guest
