// Compiles a visitor with one overload for each alternative, for each released public variant.
//
// A user's program may contain such a visitor, and a new alternative would break its build. So
// never change a list here. Carry a new kind in a field, or in an alternative that exists.
#include <gtest/gtest.h>

#include <type_traits>
#include <variant>

#include "kv/explanation/claims/claim.hpp"
#include "kv/transactions/transaction.hpp"
#include "raft/consensus.hpp"
#include "raft/guest/call.hpp"
#include "raft/raft.hpp"
#include "raft/storage/storage.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/language/setting_row.hpp"
#include "scenarios/runner/selection.hpp"
#include "sim/base/overloaded.hpp"
#include "sim/chaos/injector.hpp"
#include "sim/fault.hpp"

namespace whitewater::variants_test {
namespace {

template <class Kind>
struct Overload {
    void operator()(const Kind&) const {}
};

// Compiles only if the variant has exactly these alternatives, in this order. The visitor alone
// would miss a new alternative that converts to an old one, and programs may rely on index().
template <class Variant, class... Kinds>
struct Released {
    static_assert(std::is_base_of_v<std::variant<Kinds...>, Variant>);
    static_assert(std::variant_size_v<Variant> == sizeof...(Kinds));
    static void visit(const Variant& value) { std::visit(Overloaded{Overload<Kinds>{}...}, value); }
};

template <class Result, class... Parameters>
Result result_of(Result (*)(Parameters...));
template <class Result, class Class, class... Parameters>
Result result_of(Result (Class::*)(Parameters...) const);

template struct Released<MachineFault, Crash, Restart, Pause, Resume, Wipe, DiskFails, DiskFull,
                         DiskSlow, DiskRots, DiskMends, ClockStep, ClockDrift, ClockFreeze,
                         ClockMends, DiskBackup, DiskRestore>;
template struct Released<LinkFault, Cut, Slow, MessageRule>;
template struct Released<FaultRow::What, std::monostate, MachineFault, LinkFault>;

template struct Released<sim::Fault, sim::OnMachines, sim::OnLinks, sim::Partition, sim::Release,
                         sim::Heal>;
template struct Released<sim::Victims, Range<std::uint32_t>, std::function<NodeSet(Key)>>;
template struct Released<decltype(sim::ChaosOnLinks::links), sim::AllLinks, Range<std::uint32_t>,
                         sim::ResolvedLinks>;
template struct Released<sim::ChaosAction, sim::ChaosOnMachines, sim::ChaosOnLinks,
                         sim::ChaosPartition, std::function<bool(Key)>>;

template struct Released<raft::Message, raft::RequestVote, raft::RequestVoteReply,
                         raft::AppendEntries, raft::AppendEntriesReply, raft::InstallSnapshot,
                         raft::InstallSnapshotReply, raft::TimeoutNow, raft::ReadIndex,
                         raft::ReadIndexReply>;
template struct Released<raft::Input, raft::DeadlinePassed, raft::Packet, raft::Synced,
                         raft::Propose, raft::ReadRequest, raft::Compact, raft::ChangeMembers,
                         raft::TransferLeadership>;
template struct Released<raft::Event, raft::DeadlinePassed, raft::Received, raft::Persisted,
                         raft::Propose, raft::ReadRequest, raft::Compact, raft::ChangeMembers,
                         raft::TransferLeadership>;
template struct Released<decltype(result_of(&raft::MetaFile::read)), raft::MetaFile::Contents,
                         raft::Corruption>;
template struct Released<decltype(result_of(&raft::LogFile::read)), raft::LogFile::Contents,
                         raft::Corruption>;
template struct Released<decltype(result_of(&raft::recover)), raft::Recovered, raft::Corruption>;

template struct Released<decltype(raft::Effects::said)::value_type, raft::OwnAnswer,
                         raft::SequenceItem>;

using Call = raft::guest::Call;
template struct Released<Call::Action, Call::Saving, Call::Sending, Call::Restoring, Call::Applying,
                         raft::Refused, raft::ReadAnswer, Call::Reporting>;

template struct Released<decltype(kv::Action::what), kv::Read, kv::Put, kv::Delete,
                         kv::Transaction>;
template struct Released<
    kv::Claim, kv::EventClaim, kv::ElectedClaim, kv::DiskClaim, kv::ForgottenStateClaim,
    kv::TornRecordClaim, kv::RivalElectionsClaim, kv::CopiesClaim, kv::UnsyncedAckClaim,
    kv::TriggerClaim, kv::MissingEntryClaim, kv::LostEntryClaim, kv::BeliefClaim, kv::DeposedClaim,
    kv::UnconfirmedLeaderClaim, kv::PrecedesClaim, kv::FateClaim, kv::ViolationClaim,
    kv::ContradictionClaim, kv::RemainingCopiesClaim, kv::UnnoticedClaim, kv::VerdictClaim,
    kv::UnfinishedLoadClaim, kv::ServerStatesClaim, kv::RepeatedExecutionClaim,
    kv::NoCommitInTermClaim, kv::OldTermCommitClaim, kv::RetryClaim, kv::ScenarioStepClaim,
    kv::TrafficClaim, kv::KnowledgeClaim, kv::MessageClaim, kv::VoteClaim, kv::RepliesClaim,
    kv::FailedSyncClaim, kv::RefusedStartClaim, kv::WaitClaim>;

namespace s = scenarios;
using Syntax = s::Syntax;
template struct Released<s::Action, s::Wait, s::At, s::Await, s::Elect, s::Let, s::Expect, s::Watch,
                         s::FaultStep, s::Administration, s::ClientOperation, s::Load, s::StopLoad,
                         s::Chaos, s::Repeat>;
template struct Released<decltype(s::Let::value), s::Selector, s::Now, s::TermOf>;
template struct Released<decltype(s::FaultStep::fault), s::OnMachines, s::OnLinks, s::Partition,
                         s::Isolate, s::Bridge, s::Release, s::Heal>;
template struct Released<s::Victims, Range<std::uint32_t>, s::Selector>;
template struct Released<decltype(s::ChaosOnLinks::links), s::AllLinks, Range<std::uint32_t>,
                         s::Links>;
template struct Released<s::ChaosAction, s::ChaosOnMachines, s::ChaosOnLinks, s::ChaosPartition,
                         s::ChaosRequest>;
template struct Released<s::Condition::Test, s::HasLeader, s::LeaderCount, s::HasRole, s::TermIs,
                         s::LogHas, s::LogIs, s::Committed, s::StoreHolds, s::StoreLacks,
                         s::Converged, s::ClientIdle, s::LoadDone, s::MembersAre, s::MessageCount,
                         s::Fired, s::HasOutcome, s::IsJoint>;
template struct Released<Syntax::Part, std::string_view, s::Selector*, Syntax::OptionalNodes,
                         std::optional<s::Links>*, NodeId*, Syntax::Number, Syntax::StoreKey,
                         Syntax::Value, Syntax::Term, std::vector<std::uint64_t>*, Syntax::Moment,
                         Syntax::Outcomes, s::Comparison*, s::Role*, s::Presence*, s::MessageKind*,
                         s::FaultKind*, Syntax::Answer>;
template struct Released<s::SettingRow::Field, bool*, std::uint32_t*, std::uint64_t*, Duration*,
                         Range<Duration>*, Ratio*, Range<Ratio>*, s::ReadMode*, CrashStyle*,
                         s::LivenessScope*, s::LatencyShape*, std::optional<std::string>*,
                         std::optional<s::MustViolate>*,
                         std::map<NodeId, std::vector<std::uint64_t>>*, s::Requirements*,
                         std::map<std::string, std::string>*>;
template struct Released<decltype(result_of(&s::Selection::choose)), std::vector<NodeSet>,
                         s::Unmatched>;

// In 5f5205e2, Action is an alias of its variant.
TEST(Action, WorksAsTheVariantThatItWas) {
    static_assert(std::is_same_v<std::variant_alternative_t<1, s::Action>, s::At>);
    static_assert(std::variant_size_v<const s::Action> == 14);
    static_assert(std::is_nothrow_move_constructible_v<s::Action>);
    const s::Step step{.action = s::Repeat{3}, .text = {}, .cause = {}, .layout = {}, .at = {}};
    s::Action action;
    EXPECT_TRUE(std::holds_alternative<s::Wait>(action));
    action = s::Repeat{3};
    EXPECT_TRUE(action == step.action);
    action.emplace<s::Repeat>().times = 4;
    EXPECT_TRUE(action != step.action);
    EXPECT_EQ(std::get<13>(action).times, 4U);

    const s::ActionVariant spelled_out = action;
    action = step.action;
    EXPECT_EQ(std::get_if<s::Repeat>(&action)->times, 3U);
    action = spelled_out;
    EXPECT_TRUE(action == spelled_out);
}

}  // namespace
}  // namespace whitewater::variants_test
