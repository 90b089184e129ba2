// The table of what each fault, step, and condition needs from a Raft.
//
// The runner reads it to call a scenario not applicable, and the swarm to draw only what a Raft can
// meet. tests/kinds tries each row with each kind of Raft.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/feature_table.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// A line of a scenario may have several rows. `drop timeout_now` has "drop", "kind of message", and
// "timeout_now".
struct StepRow {
    std::string_view name;          // for a fault, the label of its row in sim/faults/kinds.hpp
    std::optional<Feature> need{};  // none: every Raft can meet it
    std::string_view instead{};     // what to write for a Raft that lacks `need`
    // An adapter may meet the row without declaring `need`, so only a run shows whether it does.
    bool needs_no_declaration = false;
};

inline constexpr auto step_rows = [] {
    using enum Feature;
    constexpr std::string_view wipe_instead = "to lose a disk, write 'wipe A'";
    constexpr std::string_view fail_write_instead = "write 'disk A fails write' instead";
    constexpr std::string_view ask_client = "ask a client instead, as in 'c1 get x -> 1'";
    constexpr std::string_view crash_instead = "to lose a server, write 'crash A'";
    constexpr std::string_view keep_voters = "keep three voters";
    constexpr std::string_view add_spare = "write 'spares 1', and add that server instead";
    constexpr std::string_view name_old_version =
        "with an adapter, name its old version with --upgrade-from";
    // clang-format off
    return std::to_array<StepRow>({
        // Faults of the network
        {"partition"}, {"isolate"}, {"bridge"}, {"cut"}, {"slow"}, {"heal"},
        {"drop"}, {"delay"}, {"duplicate"}, {"damage"}, {"hold"}, {"release"},
        {"kind of message", visible_log, "write 'any' as the kind"},
        {"install_snapshot", snapshots, "select 'append_entries' instead"},
        {"timeout_now", transfers, "select 'request_vote' instead"},
        {"read_index", own_raft, "select 'any' instead, which includes an adapter's other kinds"},

        // Faults of machines
        {"crash"}, {"crash_at"}, {"kill"}, {"kill_at"}, {"stop"}, {"restart"},
        {"at a rename", files, "write 'write' in place of 'rename'"},
        {.name = "during a stall", .need = threads,
         .instead = "write 'after write' in place of 'during stall'", .needs_no_declaration = true},
        {"pause"}, {"resume"}, {"wipe"}, {"backup"}, {"restore"},
        {"clock_step"}, {"clock_drift"}, {"clock_mends"},
        {"clock_freezes", frozen_clocks, "write 'drift -50%' in place of 'freezes'"},
        {"apply_slow"}, {"apply_mends"},
        {"snapshot_fails_once", snapshots, crash_instead},
        {"restore_fails_once", snapshots, crash_instead},
        {"failing state machine", visible_log, crash_instead},

        // Faults of disks
        {"disk_slow"}, {"disk_full"}, {"disk_mends"},
        {"sync_fails"}, {"sync_fails_once"}, {"write_fails"}, {"write_fails_once"},
        {"read_fails", files, fail_write_instead},
        {"read_fails_once", files, fail_write_instead},
        {"meta_rots", rot, "to corrupt unsynced data, write 'crash A garbling'"},
        {"log_rots", rot, wipe_instead},
        {"snapshot_rots", rot, wipe_instead},
        {"stored snapshot", snapshots, "write 'rots log' instead"},
        {"end_lost", files, wipe_instead},
        {"file_missing", files, wipe_instead},
        {"in some files", files, "leave out 'in' and the pattern"},
        {"errors of some files", file_faults, "leave out 'in' and the pattern"},

        // Requests
        {"elect", visible_log, "write 'await leader as NAME within 5s', and use that name"},
        {"snapshot", snapshots, "remove the line"},
        {"do"},  // run/setup/options.cpp compares its name with those that the adapter declares
        {"transfer", transfers, "to get another leader, write 'isolate leader for 2s'"},
        {"add", membership, "list the server in 'nodes', and 'crash' it until it should join"},
        {"remove", membership, crash_instead},
        {"add as learner", learners, "leave out 'as learner'"},
        {"promote", learners, "write 'add A' for a spare instead"},
        {"members", joint_consensus, "write an 'add' or a 'remove' for each server"},
        {"members with learners", learners, "leave out the learners"},
        {"members by one", membership, "write 'crash 1 nodes' instead"},
        {"force cluster", forced_cluster, "keep a majority, and 'remove' the other servers"},

        // Planned restarts. guest_raft.cpp asks the table of settings what their `with` needs.
        {"upgrade", two_versions, name_old_version},
        {"downgrade", two_versions, name_old_version},
        {"restart with"},

        // The results of several changes of members
        {"demotion", demotion, "write 'remove A' instead"},
        {"second add", reused_ids, add_spare},
        {"add after a wipe", replacement, add_spare},
        {"one voter", single_voter, keep_voters},
        {"two voters", two_voters, keep_voters},

        // Steps that wait, and clients. run/setup/guest_raft.cpp knows the requests of an adapter.
        {"wait"}, {"at"}, {"let"}, {"repeat"}, {"chaos"}, {"await"}, {"expect"}, {"always"},
        {"operation"}, {"load"}, {"stop load"},

        // Conditions. All others hold or fail for every Raft.
        {"log terms", visible_log, "write 'converged' instead"},
        {"log holds", sessions, ask_client},
        {"committed", sessions, ask_client},
        {"store", sessions, ask_client},

        // The setup
        {"learners", learners, "count these servers in 'nodes' instead"},
        {"spares", membership, "count these servers in 'nodes' instead"},
        {"log", own_raft, "let 'elect', 'isolate', and a client's 'put' make such a log"},
        {"each-voter", visible_log, "write 'liveness all' instead"},
        {"idle", visible_log, "write 'liveness all' instead"},
        {"calm", visible_log, "write 'liveness all' instead"},
    });
    // clang-format on
}();

// Returns the row with this name. REQUIRES: there is one.
const StepRow& step_row(std::string_view name);

using StepRows = std::vector<const StepRow*>;

// These return the rows of one line, the most basic one first. The clauses of a chaos block are
// lines of their own.
StepRows rows_of(const Action& action);
StepRows rows_of(const ChaosAction& action);

// A line of a scenario that has a row with a need.
struct RowUse {
    const StepRow* row = nullptr;
    Spot place;                  // line 0: no file has the line
    std::string text;            // empty for a line of the setup
    const Step* step = nullptr;  // null for a line of the setup
};

// Returns all such uses by steps in their order, and then those by the setup. Leaves out the
// clauses of chaos blocks.
std::vector<RowUse> needs_of_lines(const Scenario& scenario);

}  // namespace whitewater::scenarios
