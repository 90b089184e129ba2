// Every reason for which a finding is forgiven, or counts for less.
//
// Checkers, steps, and the liveness phase report what they see, with facts. The first row that
// fits decides, and a finding without one stands. Each row obeys four laws:
//
//   1. A commit is judged when something relies on it. raft/guest/bookkeeping/reporter.hpp says
//   when.
//   2. A run never teaches the judge to forgive. Only facts and declared traits count.
//   3. A forgiven failure is never a plain pass: it is advice, or the result names it.
//      A `lawful` row describes something that is no failure.
//   4. A check that lacks its evidence is skipped and named (raft/invariants/safety/names.hpp).
//
// Two neighbors forgive nothing by themselves. safety/known.hpp establishes the fact that a finding
// follows from a known one. liveness_phase.hpp says which servers must recover, and by when.
//
// The table lies in this layer because a SafetyChecker works alone, too. scenarios/verdict
// applies it to whole runs. A new family of Rafts gets a row here, and a trait only if no general
// rule describes it.
#include "raft/invariants/judge/table.hpp"

namespace whitewater::raft {
namespace judge_rows {

using enum FindingFact;
using enum Ruling;
constexpr Facts always;

constexpr JudgeRow all[] = {
    // -- Elections --------------------------------------------------------------------------------

    // n1 wins term 3, says for a moment that it follows, and then leads term 3 again. It still
    // knows all that it has sent.
    {"election_safety", never_restarted, advice, "because it didn't restart in between",
     "ElectionHabits.ALeaderMayPauseWithoutARestart"},

    // n1 leads term 3, sends entries up to 7, restarts with all of them, and goes on, as openraft
    // does. Without entry 7, it could make a second one. read_covers_writes checks its reads. The
    // second row is for an only voter, whose election is counted when a learner hears from it,
    // and for a leader that has since replaced the voters that elected it.
    {"election_safety", kept_its_term, lawful, "because it resumes with all that it has sent",
     "Designs.ALeaderMayResumeItsTermIfDeclaredAndWithAllThatItSent", "", &Traits::resumes_term},
    {"quorum_recount", kept_its_term, lawful, "because it resumes with all that it has sent",
     "Designs.TheOnlyVoterMayResumeTowardsALearner", "", &Traits::resumes_term},

    // n1 is the only voter. It restarts, and leads term 2 again without an election, as libraft
    // does. Once it sends a message, the checker reports that again without this fact.
    {"election_safety", leader_was_unheard, advice, "as long as no other server hears from it",
     "OnlyVoterHabits.AVoteIsGoodForOneElection"},

    // A server whose log we can't see leads the same term again after a restart. Nobody can tell
    // what it had saved or sent.
    {"election_safety", unverifiable, advice, "if it had sent no entry before its restart",
     "HiddenLog.MayLeadOneTermAgainButNotBesideAnother"},

    // n1 gets the vote of n2 while its own vote is still being written. It leads in memory, but its
    // messages wait for that write.
    {"quorum_recount", leader_was_unheard, advice, "as long as no other server hears from it",
     "ElectionHabits.ACandidateMayLeadInMemoryIfItsMessagesWaitForItsVote"},

    // n4 votes for n2 in term 1, but n1 wins. openraft then saves n1 as the vote. That
    // elects nobody. If the vote for n2 leaves only now, n2 still can't win.
    {"vote_once_per_term", vote_is_for_winner, advice, "because that candidate had already won",
     "VoteHabits.AVoterMaySaveTheWinnerAsItsVote"},
    {"keeps_saved_vote", vote_is_for_winner, lawful, "because that candidate had already won",
     "SavedVote.MayGiveWayToTheWinnerButNotToNobody"},
    {"persisted_before_sent", vote_is_for_winner, lawful, "because the term already has its leader",
     "SavedVote.MayLeaveAfterTheWinnerHasReplacedIt"},

    // n3 voted for n1 in term 1. It saves term 2 and its vote for n2 in two writes, as
    // hashicorp/raft does. In between, its disk says that it voted for n1 in term 2.
    {"vote_once_per_term", vote_was_unused, advice, "as long as only one of the votes is used",
     "VoteHabits.TheTermMayBeSavedBeforeTheVoteButNotAfterIt"},
    {"keeps_saved_vote", vote_was_unused, advice, "because nobody could count that vote",
     "VoteHabits.TheTermMayBeSavedBeforeTheVoteButNotAfterIt"},

    // n1 saves a vote for n2, crashes before it sends it, and restarts without it.
    {"durable_state_recovered", vote_was_unused, advice, "because nobody could count that vote",
     "VoteHabits.ARestartMayForgetOnlyAVoteThatWasNeverSent"},

    // n1 is in term 5, while its writes of terms 3 and 4 only begin. To lose a term that isn't
    // saved is no worse than a crash.
    {"monotonic_term", term_was_unsaved, advice, "as long as its persisted terms only increase",
     "TermHabits.AWriteMayLagBehindTheMemoryButNotBehindAnEarlierWrite"},

    // n1 asks for votes in term 2 before that term is on its disk, as etcd's raft does. After a
    // crash, it may stand in term 2 again, but with the same log, so the votes are still right.
    {"persisted_before_sent", whole_log_is_saved, advice, "here, because its whole log was on disk",
     "ElectionHabits.ACandidateMayAskAtOnceIfItsWholeLogIsOnDisk"},

    // In one call, n1 wins term 2, sends its first heartbeats, and hears of term 3. So no status
    // says that it leads.
    {"entries_from_winner", had_the_votes, lawful, "because a majority had voted for it",
     "EntriesFromWinner.ALeaderMayComeAndGoBetweenTwoStatuses"},

    // n1 and n2 split the vote in term 4, and n1 goes on to term 5 without asking again, as libraft
    // does. The cluster has to hold another election anyway.
    {"pre_vote_first", deposes_nobody, advice, "here, because no leader had a majority",
     "PreVoteFirst.WithoutALeaderToDeposeItIsOnlyAdvice"},

    // n1 leads term 3, restarts, and campaigns for term 4 at once, to shorten the outage. openraft
    // documents that. If n1 loses, its next attempt needs a pre-vote like any other.
    {"pre_vote_first", led_that_term, advice, "if only a former leader does it, and only once",
     "PreVoteFirst.AFormerLeaderMayLeaveItsOwnTermOnce"},

    // -- Acknowledgements -------------------------------------------------------------------------

    // n3 has entry 3 of term 1, and confirms it to the leader of term 2 before it has saved term 2.
    // That leader counts copies only for entries of term 2.
    {"persisted_before_sent", confirms_old_entries, advice,
     "because it confirmed no entry of that term",
     "LogHabits.AnEntryMayBeSavedBeforeItsTermButNotAcknowledged"},

    // n2 handles entry 7 of term 1 and a request of n3 for term 2 in one batch, as dragonboat does.
    // It saves both at once, and then acknowledges entry 7. Had it voted for an n3 that lacks the
    // entry, or saved the entry later, that would be hashicorp/raft's issue 695.
    {"persisted_before_sent", Facts(saved_with_later_term) | no_vote_for_worse_log, lawful,
     "because it had the entries when it left the term",
     "Designs.AReplyMayFollowALaterTermButNoVoteForAWorseLog"},

    // The same batch holds another entry 7 from n3, which has won term 2 without n2. So the first
    // one never reaches the disk. A majority left term 1 without it, so nobody can commit it, and
    // quorum_recount doesn't count this copy.
    {"persisted_before_sent", Facts(replaced_by_later_leader) | no_vote_for_worse_log, lawful,
     "because nobody can commit these entries any more",
     "Designs.AReplyMayConfirmEntriesThatALaterLeaderHasReplaced"},

    // n1 sends n3 a snapshot up to index 9, and at once sets its match index to 9. No wrong commit
    // can follow if entry 9 is committed anyway, or if n3 has it.
    {"match_is_acknowledged", unverifiable, advice,
     "if these entries were committed, or on the follower's disk",
     "MissingEvidence.LeavesOnlyAdviceAboutCommits"},
    {"match_is_acknowledged", committed, advice, "here, because these entries were committed",
     "CommitHabits.AMatchIndexMayBeWrongUnlessItCanLeadToAWrongCommit"},
    {"match_is_acknowledged", follower_has_entries, advice,
     "here, because the follower had these entries on disk",
     "CommitHabits.AMatchIndexMayBeWrongUnlessItCanLeadToAWrongCommit"},

    // -- Commits ----------------------------------------------------------------------------------

    // Each new server of dragonboat writes one entry for each member, and calls these committed.
    // Servers that write different ones break log_matching or leader_completeness.
    {"", first_entries, lawful, "because every server begins with these entries",
     "Designs.FirstEntriesAreCommittedButMustBeTheSame"},

    // The only voter n1 leads term 3, and has the commit index 16 in memory. Before its save ends,
    // it applies entry 15 of term 2, which was on its disk in that term.
    {"", Facts(committed) | part_of_commit, lawful, "because that part is committed",
     "Designs.ALeaderMayRelyOnTheOldPartOfItsCommit"},

    // n1 commits with two of four copies, as MicroRaft declares. Every election needs three votes.
    {"quorum_recount", Facts(committed) | declared_quorum, lawful,
     "because the copies intersect every election quorum",
     "QuorumHabits.TwoOfFourMayCommitAndAreNotEvenUnusualIfDeclared"},

    // n1 applies the removal of n4, and in the same call commits more with two of the three that
    // are left. Its status shows the new members only afterwards.
    {"quorum_recount", Facts(committed) | members_in_flux, lawful,
     "because the copies intersect every election quorum",
     "Designs.ACommitMayPrecedeTheReportOfItsMembers"},

    // n1 commits entry 1 and steps down in one call, so it is a follower when that shows.
    {"leader_commits_first", Facts(committed) | made_the_entry, lawful, "because it was the leader",
     "CommitHabits.ALeaderMayStepDownBeforeItsCommitIsSeen"},

    // n3 saves entries 3 and 4 before the snapshot up to index 2. Until that follows,
    // persisted_before_sent objects if n3 acknowledges them.
    {"contiguous_log", committed, advice, "if a snapshot fills the gap in time",
     "LogHabits.EntriesMayBeSavedBeforeTheirSnapshotButNotAcknowledged"},

    // n2 commits entry 1 before its leader does, and nobody knows what is on the disks.
    {"", unverifiable, advice, "if no later leader can be elected without the entry",
     "MissingEvidence.LeavesOnlyAdviceAboutCommits"},

    // n1 commits an entry of an earlier term that all voters have. Or n2 knows first that an entry
    // is committed, because it and its leader are a majority. Or two of four commit, undeclared.
    {"", committed, advice, "here, because no later leader can be elected without the entry",
     "CommitHabits.AnOldEntryThatAllVotersHaveIsCommitted"},

    // -- Logs, states, and leases -----------------------------------------------------------------

    // n1 led term 1. It takes the entries of the leader of term 2 before its role or its term says
    // so.
    {"leader_append_only", term_is_over, advice,
     "here, because its term was over and none was committed",
     "Designs.ALeaderMayTakeLaterEntriesBeforeItsRoleChanges"},

    // n1 fails to write entry 4, and takes it back before it has sent it.
    {"leader_append_only", only_copy, advice, "as long as no other server gets them",
     "LogHabits.ALeaderMayRemoveOnlyWhatNobodyElseHas"},

    // The only voter loses entry 2 in a crash, and makes another one in the same term.
    {"log_matching", only_copy, advice, "as long as no other server gets the first one",
     "OnlyVoterHabits.ItMayLeadOneTermAgainAndAgainWhileItIsAlone"},

    // n2 gets entries 2 and 3 again, removes them, and appends them. If its next write lacks a
    // promised one, the checker reports that without this fact.
    {"", only_in_memory, advice,
     "only if it had promised none of them, or writes them again at once",
     "LogHabits.PromisedEntriesMayBeWrittenAgainInOneWriteButNotInTwo"},

    // n3 has saved entry 2, but acknowledged only entry 1. It restarts without entry 2.
    {"durable_state_recovered", never_promised, advice, "because it had promised it to nobody",
     "LogHabits.EntriesThatNobodyWasPromisedMayBeRemovedOrLost"},

    // n3 has applied index 2, and then installs a delayed snapshot up to index 1.
    {"state_machine_safety", restored_snapshot, advice, "because a snapshot took its state back",
     "LogHabits.AnOlderSnapshotIsAHazardIfItTakesPromisedEntriesAway"},

    // n2 wins term 2 and takes a lease while that of n1 lasts. Both give the same answers so far.
    {"exclusive_lease", no_commit_between, advice, "as long as the later one commits nothing",
     "Designs.TwoLeasesMayOverlapUntilTheLaterLeaderCommits"},

    // n2 replies to a heartbeat. While that reply is on its way, a read reaches n1, which counts
    // the reply for it. hashicorp/raft does so for most reads.
    {"read_is_confirmed", replies_left_earlier, advice,
     "as long as no such message takes as long as an election",
     "ReadIsConfirmed.AReplyThatLeftEarlierIsOnlyAdvice"},

    // -- Members ----------------------------------------------------------------------------------

    // n1 adds the voter n4, and before that is committed, the learner n5.
    {"one_change_at_a_time", majorities_overlap, advice,
     "here, because the majorities of all configurations in use overlap",
     "MemberHabits.LearnersMayChangeWhileAnotherChangeIsOpen"},

    // n1 removes n3 before it has committed anything in its term, but no other change exists.
    {"one_change_at_a_time", no_rival_change, advice,
     "only if no earlier leader has begun another change",
     "QuorumHabits.AUnanimousElectionDoesNotMakeOneCopyACommit"},

    // n2 has an entry that adds the learner n4, and stands with the configuration before it.
    {"latest_configuration", same_voters, advice, "because the voters are the same",
     "Designs.ACandidateMayOverlookANewLearner"},

    // n2 replaces a configuration in its log, and uses it until that write has ended, as libraft
    // does.
    {"latest_configuration", uses_saved_members, advice, "if it switches when its write has ended",
     "MemberHabits.AServerMustGiveUpAConfigurationThatItsLogHasReplaced"},

    // n2 has saved the entry that adds n4, and still uses three voters while it only follows.
    {"latest_configuration", config_only_lags, advice, "as long as it counts no votes",
     "MemberHabits.AServerMaySwitchLateButNotCountVotesWithOldVoters"},

    // n3 saves a snapshot with new members, but fails to open it. hashicorp/raft then goes on with
    // its old log and members, like any server that is behind.
    {"latest_configuration", snapshot_not_restored, advice,
     "as long as it hasn't restored that snapshot",
     "Designs.ASnapshotBringsItsMembersOnlyWhenItIsRestored"},

    // n4 is a learner that has missed its promotion, and has the best log. n2 counts it as a voter,
    // and needs a vote that n4 must refuse. Our Raft ends that by letting n4 stand.
    {"committed_configuration", refused_a_candidate, lawful,
     "because a candidate may be waiting for its vote",
     "CommittedConfiguration.ALearnerMayStandAfterItHasRefusedACandidate"},

    // n1 demotes n3, and is then asked to hand over to it. openraft lets a learner lead that way.
    {"committed_configuration", chosen_as_learner, advice,
     "if a leader may transfer leadership to a learner on purpose",
     "CommittedConfiguration.ALeaderMayChooseALearnerAsItsSuccessor"},

    // n2 applies the entry that leaves it as the only voter. In the same call, it wins an election,
    // and commits more. No status shows the members in between.
    {"committed_configuration", is_sole_voter, lawful, "because it is the only voter",
     "CommittedConfiguration.TheOnlyVoterMayActBeforeItsMembersShow"},

    // n2 has committed the entry that adds the learner n4, and stands before it has applied it.
    {"committed_configuration", same_voters, advice, "because the voters are the same",
     "CommittedConfiguration.AWaitingChangeOfLearnersIsOnlyAdvice"},

    // -- Files ------------------------------------------------------------------------------------

    // n2 can't write its term, and hashicorp/raft panics on purpose. Its promises still count.
    {"halt", after_disk_error, exempt, "a server may halt after a disk error",
     "OwnStore.MayHaltOnlyAfterAnErrorOfItsDisk", "halted.disk_error"},

    // A bit flips in n2's log, and its store finds the wrong checksum at the next start.
    {"halt", after_damage, exempt, "a server with corrupt files may refuse to run",
     "FileDamage.AServerMayRefuseToStart", "halted.damage"},

    // n2's only file vanishes, and its store starts like a new one. Or its log loses the last
    // record, which looks like a torn write. A loss that leaves a gap lacks this fact.
    {"storage", undetectable, exempt,
     "no store can tell that from a torn write or a first start, so it counts as a wiped disk",
     "FileDamage.AStoreIsNotBlamedForALossThatItCannotDetect", "storage.undetectable_loss"},

    // With `disk posix on`, n1 creates `log`, syncs it but not its folder, and loses its name.
    {"", after_posix_loss, advice, "it follows a loss that POSIX allows, but neither ext4 nor XFS",
     "OwnStore.GetsOnlyAdviceForWhatOnlyPosixLoses"},

    // -- The user's own choices -------------------------------------------------------------------

    // The user passes `--known persisted_before_sent`, and n2 acknowledges an entry too early.
    {"", known, exempt, "it is known", "KnownFindings.DoNotHideOthers", "known."},

    // n2 acknowledges entry 7 too early, which the user has listed with `--known`. Then it crashes,
    // and the entry is lost as a consequence.
    {"", follows_from_known, exempt, "the known finding {} led to that",
     "Verdicts.WhatFollowsFromAKnownFindingIsNamed", "consequence."},

    // The scenario plants a bug, and says `must violate durability or election_safety`.
    {"", expected, exempt, "the scenario expects it", "Verdicts.MustViolateExcusesOnlyWhatItNames",
     "must.expected"},
    {"", alternative, exempt, "the scenario allows it",
     "Verdicts.MustViolateExcusesOnlyWhatItNames", "must.inconclusive"},

    // A random scenario says `crash leader` while there is no leader. A wrong answer, a failed
    // assertion, and an endless shutdown never have this fact.
    {"", lenient, exempt, "the scenario has `lenient on`", "Lenient.SkipsAStepThatFailsAndSaysSo",
     "step.skipped"},

    // With one seed of a campaign, n1 is down when a step would pause it.
    {"", vacuous_in_search, exempt, "other runs may test something",
     "Verdicts.AVacuousRunOfASearchIsNamed", "vacuous.run"},

    // n1 answers a read without a write that n2 has applied, but that nobody has acknowledged. The
    // two overlap, so that is correct. The finding exists only if the run's history is
    // linearizable, and read_covers_writes fails a read that misses an acknowledged write.
    {"unobserved_violation", not_strict, warning,
     "the store violated real-time order, but no client noticed",
     "Run.WarnsOfAnUnobservedViolationAndFailsIfStrict"},

    // -- Steps ------------------------------------------------------------------------------------

    // `ideally expect elections = 1`, but two candidates split the votes.
    {"", quality, advice, "the step states a quality of service, not a guarantee of Raft",
     "Verdicts.AMissedQualityFailsOnlyOurOwnRaftAndHidesNoPromise"},

    // The next rows are about a step that the Raft can't meet. A later step gets that fact only if
    // it can explain the failure, which scenarios/run/steps/unmet_steps.cpp decides.
    //
    // `remove n1` and `add n1`, but the Raft needs a new ID for that. So n1 never returns.
    {"", request_refused, not_applicable,
     "a step asks for a membership change that this Raft doesn't allow",
     "AStepThatViolatesANeed.IsRefusedEvenIfOnlyTheRunShowsThat", "step.failed"},

    // `drop request_vote`, but the adapter calls all its messages WW_OTHER_MESSAGE.
    {"", kinds_unknown, not_applicable,
     "a step selects a kind of message, and this Raft gives no message that kind",
     "AFaultForOneKindOfMessage.ProvesNothingIfTheRaftNamesNoKinds", "step.failed"},

    // `crash n1 during stall #1`, but the adapter neither declares threads nor calls stall().
    {"", never_stalled, not_applicable,
     "this Raft has no thread that stalls; write 'after write' in place of 'during stall'",
     "AimedCrashes.AreNotApplicableIfNoThreadEverStalls", "step.failed"},

    // `c1 put x 1 -> ok` reaches a leader that is cut off. Our client would repeat it at the next
    // one, but without sessions, it could then take effect twice.
    {"", write_interrupted, not_applicable,
     "the leader changed during a write, which a client without sessions can't retry; write '-> ok "
     "or timeout'",
     "OwnState.IsNotBlamedForAWriteThatMeetsANewLeader", "step.failed", &Traits::has_own_state},

    // A scenario begins with `crash n2 n3` and `never leader`. But these servers have joined each
    // other before the first step, and n1 has led ever since.
    {"", elected_while_forming, not_applicable,
     "this Raft has elected a leader while it formed its cluster; write 'requires cold-start', or "
     "crash that leader first",
     "Programs.test_first_step_may_meet_a_leader", "step.failed"},

    // `add n4`, and the Raft does that, but its status never lists the members.
    {"", members_unknown, not_applicable, "the adapter doesn't fill in ww_status.members",
     "Cases.test_unreported_members", "not_checked.members"},

    // `elect n2`, but n1 has a higher priority, and refuses its vote.
    {"elect", always, not_applicable, "this Raft prefers some voters to others",
     "Cases.test_priorities", "step.failed", &Traits::has_priorities},

    // `transfer leadership to n2` makes n2 stand, but n1 has a higher priority, and refuses its
    // vote, as in raft-rs.
    {"", transfer_outvoted, not_applicable, "this Raft prefers other voters to a transfer's target",
     "Cases.test_transfer_against_priorities", "step.failed", &Traits::has_priorities},

    // `restart leader` follows `crash leader`, and so names no server. Or `at 1s` comes after 2 s.
    {"selector", always, blameless, "the mistake is the scenario's",
     "Verdicts.AMistakeOfTheScenarioHasNoGravity"},
    {"at", always, blameless, "the mistake is the scenario's",
     "Verdicts.AMistakeOfTheScenarioHasNoGravity"},

    // An adapter declares that its terms are pairs, and then reports only their rounds.
    {"adapter", always, blameless, "the mistake is the adapter's", "Cases.test_paired_terms"},

    // -- Recovery ---------------------------------------------------------------------------------

    // Two of three servers have lost their disks, so nobody can be elected.
    {"recovery", majority_lost_disks, exempt, "no majority has intact disks",
     "Verdicts.NobodyNeedsToLeadOnceAMajorityHasLostItsDisks", "recovery.lost_majority"},

    // n1 is removed and wiped. n2 restarts, forgets that the removal was committed, and needs the
    // vote of n1 to learn that again.
    {"recovery", voters_in_use_lost_disks, exempt,
     "this Raft switches configurations when it applies them, and no majority has intact disks in "
     "the one in use",
     "ALateSwitch.NeedNotSurviveTheLossOfAVoterThatIsStillInUse", "recovery.late_configuration"},

    // n1 and n2 vote. n1 appends its own demotion, and loses its lead before n2 has that entry. n2
    // needs the vote of n1, whose log is better, and n1 doesn't stand.
    {"recovery", no_voter_can_win, advice,
     "it is a limit of every Raft whose learners never campaign: only such a server could win",
     "Verdicts.LearnersThatNeverStandAreALimitOnlyIfDeclared", "", &Traits::learners_never_stand},

    // During `await leader`, only n1 has a log that can win, but it is a learner and doesn't stand.
    // So the later steps can't run.
    {"", no_voter_can_win, not_applicable,
     "only a non-voter could win, and in this Raft non-voters never campaign",
     "OnlyVotersStand.SoAStepThatAwaitsAnotherLeaderIsNotApplicable", "step.failed",
     &Traits::learners_never_stand},

    // The setup has a latency of up to 100 ms, and elections after 150 ms. Each leader of
    // hashicorp/raft loses its lease before its followers' answers arrive. MicroRaft needs four
    // syncs for a vote, so with slow ones, each candidate times out.
    {"recovery", Facts(round_outlasts_timeout) | many_elections, advice,
     "Raft guarantees progress only if a round trip and a sync are shorter than an election "
     "timeout (§3.9)",
     "Verdicts.EndlessElectionsAreAdviceOnlyInASlowSetup"},

    // n1 has a higher priority than n2, so n2 doesn't win while n1 runs.
    {"recovery.cannot_lead", always, exempt, "this Raft prefers some voters to others",
     "Cases.test_priorities", "recovery.each_voter", &Traits::has_priorities},

    // n2 of two voters should be elected, but n1 leads, and ignores its requests for pre-votes.
    {"recovery.cannot_lead", needs_vote_of_leader, exempt,
     "it needed the vote of the leader, which need not step down",
     "Verdicts.AVoterNeedNotWinAgainstALeaderThatNeverStepsDown", "recovery.each_voter"},

    // The cluster has recovered, and a further check of its liveness begins. Only then does the
    // leader carry out an old request, and removes the voter that should lead, or one of the
    // healthy majority.
    {"recovery", members_changed, exempt, "the members changed during that check",
     "Verdicts.AProbeEndsWhenItsPremiseIsGone", "recovery.members_changed"},

    // n2 forwards a request to n1, which has just been deposed. etcd's raft drops it. The check
    // then asks n2 again, and states this fact at most twice for one member.
    {"recovery.unanswered_request", leader_changed, exempt, "the leader changed during that check",
     "Verdicts.AProbeEndsWhenItsPremiseIsGone", "recovery.each_member"},

    // The disk of the leader n1 finishes no sync, but its heartbeats keep it in office.
    {"recovery.outage_stalled_disk", always, advice,
     "to serve here, a Raft needs a leader that commits without its own disk (§10.2.1), or that "
     "steps down when its writes stall",
     "Service.UnderAStalledDiskIsAdvice"},

    // The leader n1 hears nobody, but its heartbeats keep it in office.
    {"recovery.needs_check_quorum", always, advice,
     "to serve here, a Raft needs check-quorum, so that a leader without answers steps down",
     "Service.UnderBadLinksIsAdviceWithoutCheckQuorum"},

    // n3 hears nobody, and deposes each leader with its ever higher terms.
    {"recovery.needs_pre_vote", always, advice,
     "to serve here, a Raft needs pre-vote, so that a server that can't win deposes nobody",
     "Verdicts.AnOutageWithoutPreVoteIsAdvice"},

    // -- Waste ------------------------------------------------------------------------------------

    // A voter sends no refusal, so the candidate only times out.
    {"audit", always, waste, "Raft survives that", "Verdicts.WasteIsAdvice"},

    // A leader sends each entry twice.
    {"budget", always, waste, "it only costs time", "Verdicts.WasteIsAdvice"},
};

}  // namespace judge_rows

std::span<const JudgeRow> judge_table() {
    return judge_rows::all;
}

const JudgeRow* row_for(std::string_view id, Facts facts, const Traits& traits) {
    // All checks of single protocol rules, such as "audit_flow_control", share the rows for
    // "audit".
    const std::string_view check = id.starts_with("audit_") ? "audit" : id.substr(0, id.find('.'));
    for (const JudgeRow& row : judge_table()) {
        if (!facts.has(row.facts) || (row.trait != nullptr && !(traits.*row.trait))) continue;
        if (row.about.empty() || row.about == check || row.about == id) return &row;
    }
    return nullptr;
}

}  // namespace whitewater::raft
