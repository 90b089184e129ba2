// Holds what an adapter did during one call (its actions: saves, messages, and so on), in order.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <variant>
#include <vector>

#include "raft/guest/bookkeeping/disk_files.hpp"
#include "raft/guest/whitewater.h"
#include "raft/interface/consensus.hpp"

namespace whitewater::raft::guest {

// The most that an adapter may do in one call. Each entry and key of a save counts as an action.
inline constexpr std::uint64_t most_actions = 1'000'000;
inline constexpr std::uint64_t most_bytes = std::uint64_t{256} << 20;

// The size of the work that an adapter asks for.
struct WorkSize {
    std::uint64_t actions = 1;
    std::uint64_t bytes = 0;

    // Adds to both counts. It caps each argument, so no sum overflows.
    void add(std::uint64_t more_actions, std::uint64_t more_bytes) {
        actions += std::min(more_actions, most_actions + 1);
        bytes += std::min(more_bytes, most_bytes + 1);
    }
};

// Appends `data` to `out`, and returns where it is.
inline ByteRange append(ByteView data, Bytes& out) {
    const std::size_t begin = out.size();
    out.append_range(data);
    return range_from(begin, out);
}

inline ByteView part_of(ByteView bytes, ByteRange range) {
    return bytes.subspan(range.begin, range.end - range.begin);
}

inline bool removes_entries(const Observation& change) {
    return change.kind == ObservationKind::truncated ||
           change.kind == ObservationKind::snapshot_loaded;
}

// Everything that an adapter did during one call. All its byte ranges refer to `bytes`.
struct RecordedCall {
    // A range of positions in one of the call's lists, such as `changes` or `applied`.
    struct Part {
        std::size_t begin = 0;
        std::size_t end = 0;
    };

    struct Saving {
        DiskFiles::Write write;
        bool blocks = false;
        // A range of RecordedCall::changes. The element at `end` is the observation that the save
        // has begun.
        Part changes;
        // All but `save` come from a guest's own storage code. Of those, only an intent (a save
        // begins) and a promise (it succeeded) have `changes`. An intent's `persisting` isn't
        // reported.
        enum class Stage : std::uint8_t { save, intent, promise, file, other };
        Stage stage = Stage::save;
        std::size_t effect = 0;  // a position in OwnStore's list of deferred effects
        // These are for SeparateFiles. An overtaken save is written with the next one that has an
        // early copy.
        struct EarlyCopy {
            DiskFiles::Write write;
            Observation persisting;
        };
        std::optional<EarlyCopy> early{};
        bool is_overtaken = false;

        // Returns the token with which this save is durable.
        Token token() const { return early ? early->write.token : write.token; }
    };
    struct Sending {
        Outgoing message;
        std::uint64_t after_save = 0;
    };
    struct Restoring {
        Snapshot state;
    };
    // Applies a command or none, and the entries without a command before it.
    struct Applying {
        std::uint64_t index = 0;  // the command's log index as the adapter gave it; 0: unknown
        ByteRange command;
        Part entries;
    };
    // An answer or an observation of the guest's own state machine.
    struct Saying {
        std::size_t position = 0;  // in RecordedCall::said
    };
    struct Reporting {
        std::size_t status = 0;
    };
    using Action =
        std::variant<Saving, Sending, Restoring, Applying, Saying, Refused, ReadAnswer, Reporting>;

    // A status with copies of its lists. Moving it keeps them in place.
    struct Status {
        ww_status fields{};
        std::vector<std::uint64_t> matches;
        std::vector<std::uint8_t> votes;
        std::vector<ww_member> members;
    };

    // Adds the action that reports this status. `first_members` is the count of the initial
    // members.
    void report(const ww_status& status, std::size_t first_members);
    // Returns the first status reported at or after position `action`.
    // REQUIRES: there is one.
    const ww_status& status_from(std::size_t action) const;
    // Forgets the call, but keeps its memory.
    void clear();

    std::vector<Action> actions;
    Bytes bytes;
    std::vector<Observation> changes;  // the changes that the call's saves made to the disk
    std::vector<Applied> applied;
    std::vector<Status> statuses;  // only the first `status_count` belong to this call
    std::size_t status_count = 0;
    // The work that the call asked for, including actions that had no effect.
    WorkSize demand{0, 0};
    bool leaves = false;
    decltype(RareEffects::said) said{};
};

}  // namespace whitewater::raft::guest
