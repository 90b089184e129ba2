// The features that a scenario can require of a Raft.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

namespace whitewater::scenarios {

enum class Feature {
    snapshots,
    membership,
    learners,
    joint_consensus,
    transfers,
    leases,
    replacement,  // a machine is wiped, and added later
    read_index,
    demotion,
    reused_ids,
    single_voter,
    // Settings that the Raft obeys.
    pre_vote,
    no_pre_vote,
    check_quorum,
    no_check_quorum,
    batch,
    inflight,
    chunk,
    keep,
    // Behavior that Raft doesn't promise.
    majorities,
    members_on_append,
    noop,
    stickiness,
    handover,
    catch_up,
    refusals,
    own_raft,
    threads,  // threads that yield and stall
    follower_reads,
    sessions,
    visible_log,
    two_voters,
    files,         // its own storage code runs on the simulated disk
    rot,           // the harness keeps its log, or its store detects a flipped bit
    cold_start,    // the steps begin before the servers have heard of each other
    file_faults,   // its adapter can let the calls of some files fail
    two_versions,  // an older version can run beside it
    forced_cluster,
    frozen_clocks,
};

// The line `requires`. nullopt: there is none. An empty set is written `requires nothing`.
using Requirements = std::optional<std::set<Feature>>;

struct FeatureRow {
    Feature feature;
    std::string_view word;
    std::string_view if_lacking;  // the reason to print if a Raft lacks it, after "because"
};

// clang-format off
inline constexpr FeatureRow feature_rows[] = {
    {Feature::snapshots, "snapshots", "this Raft takes no snapshots"},
    {Feature::membership, "membership", "this Raft can't change its members"},
    {Feature::learners, "learners", "this Raft has no learners"},
    {Feature::joint_consensus, "joint-consensus", "this Raft has no joint consensus"},
    {Feature::transfers, "transfers", "this Raft can't transfer leadership"},
    {Feature::leases, "leases", "this Raft has no leases"},
    {Feature::replacement, "replacement", "this Raft needs a new ID for each new machine"},
    {Feature::read_index, "read-index", "this Raft reads through its log"},
    {Feature::demotion, "demotion", "this Raft needs that no voter becomes a learner"},
    {Feature::reused_ids, "reused-ids", "this Raft needs that no removed server is added again"},
    {Feature::single_voter, "single-voter", "this Raft needs at least two voters"},
    {Feature::pre_vote, "pre-vote", "this Raft doesn't declare that it can run with pre-vote"},
    {Feature::no_pre_vote, "no-pre-vote",
     "this Raft doesn't declare that it can run without pre-vote"},
    {Feature::check_quorum, "check-quorum",
     "this Raft doesn't declare that it can run with check-quorum"},
    {Feature::no_check_quorum, "no-check-quorum",
     "this Raft doesn't declare that it can run without check-quorum"},
    {Feature::batch, "batch", "this Raft doesn't declare that it obeys 'batch'"},
    {Feature::inflight, "inflight", "this Raft doesn't declare that it obeys 'inflight'"},
    {Feature::chunk, "chunk", "this Raft doesn't declare that it obeys 'chunk'"},
    {Feature::keep, "keep", "this Raft doesn't declare that it obeys 'keep'"},
    {Feature::majorities, "majorities", "this Raft's quorums aren't simple majorities"},
    {Feature::members_on_append, "members-on-append",
     "this Raft switches configurations when it applies them"},
    {Feature::noop, "noop", "a Raft need not begin each term with an empty entry"},
    {Feature::stickiness, "stickiness",
     "a Raft need not ignore candidates while it hears from a leader"},
    {Feature::handover, "handover", "a removed leader need not transfer leadership at once"},
    {Feature::catch_up, "catch-up", "a Raft need not let a server catch up before it votes"},
    {Feature::refusals, "refusals", "a Raft may forward or queue a command instead of refusing it"},
    {Feature::own_raft, "own-raft", "that applies only to Whitewater's own Raft"},
    {Feature::threads, "threads", "this Raft has no threads that could be interrupted"},
    {Feature::follower_reads, "follower-reads",
     "this Raft doesn't declare that its followers serve reads"},
    {Feature::sessions, "sessions",
     "this Raft has its own state machine, without Whitewater's store and its sessions"},
    {Feature::visible_log, "visible-log",
     "this is an end-to-end test, in which the log and the message types are hidden"},
    {Feature::two_voters, "two-voters", "this Raft needs at least three voters"},
    {Feature::files, "files", "this Raft runs without files of its own"},
    {Feature::rot, "rot",
     "this Raft's adapter declares no checked files, in which its store detects a flipped bit"},
    {Feature::cold_start, "cold-start", "this Raft forms its cluster before the first step"},
    {Feature::file_faults, "file-faults",
     "this Raft doesn't declare that it can fail the calls of single files"},
    {Feature::two_versions, "two-versions", "this Raft runs in only one version"},
    {Feature::forced_cluster, "forced-cluster",
     "this Raft doesn't declare that it can force a new cluster"},
    {Feature::frozen_clocks, "frozen-clocks", "this Raft needs distinct readings of its clock"},
};
// clang-format on

constexpr const FeatureRow& row_of(Feature feature) {
    return feature_rows[std::to_underlying(feature)];
}

// Returns the smallest number of voters with which a Raft without these features can run.
inline std::uint32_t fewest_voters(const std::set<Feature>& missing) {
    if (missing.contains(Feature::two_voters)) return 3;
    return missing.contains(Feature::single_voter) ? 2 : 1;
}

}  // namespace whitewater::scenarios
