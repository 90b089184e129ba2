// Every way in which a failure doesn't count, or a check is left out.
//
// CI reads only the exit code, so these laws join those of raft/invariants/judge/table.cpp:
//
//   5. Fail closed. A command exits with 0 only if each run has passed, or has an excuse from this
//      table. A note or a warning doesn't repair a wrong exit code.
//   6. An excuse needs evidence, from that run or from a trial of another version, or else the
//      user's consent. Likeness only groups and names failures.
//   7. Test what the user means: in a project, that project's Raft, freshly built.
//   8. Our limits are no evidence. A run that we cut short is undecided.
#include "scenarios/verdict/excuses.hpp"

#include "scenarios/verdict/findings/kind.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

using enum ExcuseRow::Ground;

constexpr ExcuseRow excuse_table[] = {
    // -- What the user has accepted ---------------------------------------------------------------

    {.ids = "known.* consequence.*",
     .ground = consent,
     .when = "a failure is known, or is a consequence of a known one",
     .then = "the failure is ignored",
     .test_of_broken_raft = "KnownFindings.DoNotHideOthers",
     .test_of_correct_raft = "KnownFindings.ExcuseTheirConsequences"},

    {.ids = "ended.run",
     .ground = consent,
     .when = "a known failure prevents the run from continuing",
     .then = "the run neither passes nor fails",
     .test_of_broken_raft = "KnownFindings.ThatEndEveryRunAreNoPass",
     .test_of_correct_raft = "Verdicts.test_ended_runs_are_skipped_if_others_pass"},

    {.ids = "kept.known_cause",
     .ground = consent,
     .when = "a run fails with the same cause as one of the project's known failures",
     .then = "the run neither passes nor fails",
     .test_of_broken_raft = "Search.test_a_known_bug_hides_no_other_one_with_its_id",
     .test_of_correct_raft = "Memory.test_a_bug_is_new_then_known_then_gone_and_must_not_return"},

    {.ids = "kept.known_bug",
     .ground = consent,
     .when = "a failure fits a bug that you have listed under known-bugs",
     .then = "the failure is listed, but doesn't fail the test",
     .test_of_broken_raft = "List.test_it_hides_no_failure_behind_it_and_none_without_its_needs",
     .test_of_correct_raft = "List.test_a_listed_bug_gets_one_line_and_no_report"},

    {.ids = "must.expected must.inconclusive",
     .ground = consent,
     .when = "a run fails in a way that its `must violate` line allows",
     .then = "the run passes",
     .test_of_broken_raft = "Verdicts.MustViolateExcusesOnlyWhatItNames",
     .test_of_correct_raft = "Verdicts.MustViolateExcusesOnlyWhatItNames"},

    {.ids = "step.skipped",
     .ground = consent,
     .when = "a step is refused, times out, or can't apply in a scenario with `lenient on`",
     .then = "the run continues with the next step",
     .test_of_broken_raft = "Lenient.ForgivesAMissingAnswerButNoWrongOne",
     .test_of_correct_raft = "Lenient.SkipsAStepThatFailsAndSaysSo"},

    {.ids = "needs.saves-first",
     .ground = consent,
     .when = "you pass `--saves-first`, or the adapter requests it",
     .then = "each call's saves happen before its other actions, which hides messages that are "
             "sent too early",
     .remedy = "If the adapter can report saves and messages in their real order, run without this "
               "setting.",
     .test_of_broken_raft = "SavesFirst.CannotChangeWithinACampaign",
     .test_of_correct_raft = "SavesFirst.IsAnExemptionAndPartOfTheCommandEvenBeyondNeeds"},

    {.ids = "not_checked.forgotten_promises",
     .ground = consent,
     .when = "the scenario restarts a server with an empty or outdated disk",
     .then = "the state that it lost doesn't count against any invariant, but the safety "
             "properties still apply",
     .remedy =
         "Usually nothing. Raft doesn't guarantee safety if a server loses its persistent state.",
     .test_of_broken_raft = "ForgetfulStarts.LoseAWriteAndAreNamedAsTheCause",
     .test_of_correct_raft = "ForgetfulStarts.DoNoHarmIfTheBackupsAreCurrent"},

    {.ids = "recovery.outside_core recovery.requests_given_up",
     .ground = consent,
     .when = "the scenario has `liveness core`",
     .then = "only a majority has to recover, and pending membership changes and leadership "
             "transfers are abandoned",
     .test_of_broken_raft = "LivenessPhase.HasNoExemptionForARaftThatNeverRecovers",
     .test_of_correct_raft = "Exemptions.NameWhatTheScenarioLeavesOut"},

    {.ids = "",
     .ground = consent,
     .when = "`parts=` leaves out a part of MIT's lab",
     .then = "the scenarios of that part are skipped",
     .test_of_broken_raft = "tests/tools/kits/go/lab/project",
     .test_of_correct_raft = "tests/tools/kits/go/lab/project"},

    // -- What the adapter has declared, or leaves out ---------------------------------------------

    {.ids = "not_checked.calm",
     .ground = evidence,
     .when = "with `liveness calm`, no voter leads a quorum, the leader has changed, or a request "
             "may be waiting for a follower's commit index",
     .then = "the work that this can delay doesn't have to finish",
     .test_of_broken_raft = "Calm.ARequestAtALastingLeaderMustBeAnswered",
     .test_of_correct_raft = "Calm.ExcusesWhatNoRaftHasToFinish"},

    {.ids = "not_checked.*",
     .ground = consent,
     .when = "a check needs an optional field, or data that the Raft's design hides, or the "
             "scenario has `liveness off`",
     .then =
         "the check is skipped. In JSON, `remedy` lists the fields that the adapter should fill in",
     .remedy = "Fill in the adapter fields that --verbose lists, if any.",
     .test_of_broken_raft = "MissingEvidence.LeavesOnlyAdviceAboutCommits",
     .test_of_correct_raft = "Verdicts.test_the_summary_says_how_to_get_more_checks"},

    {.ids = "setting.* just_with.* needs.* not_applicable.clause",
     .ground = consent,
     .when = "the Raft lacks a feature",
     .then = "the run continues without that setting, step, or fault",
     .remedy = "Check that the adapter declares all features that the Raft supports.",
     .test_of_broken_raft = "AFailedStep.FailsAndNamesTheSettingsThatTheRaftDidNotGet",
     .test_of_correct_raft = "Requirements.ASettingAloneSkipsNothing"},

    {.ids = "not_applicable.scenario not_applicable.step",
     .ground = consent,
     .when = "the scenario needs a feature that the Raft lacks",
     .then = "the scenario neither passes nor fails",
     .remedy = "Check that the adapter declares all features that the Raft supports.",
     .test_of_broken_raft = "Passes.test_a_scenario_that_does_not_apply_is_no_pass",
     .test_of_correct_raft = "Requirements.SkipARaftThatLacksOne"},

    // -- What another version shows ---------------------------------------------------------------

    {.ids = "base.old",
     .ground = evidence,
     .when = "the base, or the release of a bundled list of known bugs, has the failure, too",
     .then = "the failure is listed, but doesn't fail the test",
     .test_of_broken_raft = "Verdicts.test_a_bug_with_the_id_of_an_old_one_is_red",
     .test_of_correct_raft = "Verdicts.test_another_timing_is_green_although_it_moves_an_old_bug"},

    // scenarios/triage/base_rules.cpp says why this one has neither evidence nor consent.
    {.ids = "base.unattributed",
     .ground = neither,
     .when = "a comparison is inconclusive, but the change can have moved an old bug with that ID "
             "to that seed",
     .then = "the failure is listed, but fails the test only with `--fail-unattributed`",
     .remedy =
         "Run 'whitewater replay FOLDER --base BASE' to continue the comparison with more seeds.",
     .test_of_broken_raft = "RareFailures.test_it_is_undecided_without_an_old_bug",
     .test_of_correct_raft = "RareFailures.test_it_passes_if_the_change_can_have_moved_an_old_bug"},

    // -- What the run itself shows ----------------------------------------------------------------

    {.ids = "",
     .ground = evidence,
     .when = "a run breaks a rule in a way that can do no harm (raft/invariants/judge/table.cpp)",
     .then = "it gets advice or a warning, and passes",
     .test_of_broken_raft = "CommitHabits.AMatchIndexMayBeWrongUnlessItCanLeadToAWrongCommit",
     .test_of_correct_raft = "Run.WarnsOfAnUnobservedViolationAndFailsIfStrict"},

    {.ids = "",
     .ground = evidence,
     .when = "a fault has no effect, but the scenario's assertions hold",
     .then = "the run passes with a warning",
     .test_of_broken_raft = "IdleFaults.test_option_makes_them_vacuous",
     .test_of_correct_raft = "IdleFaults.test_warning_needs_every_seed"},

    {.ids = "step.failed step.no_effect",
     .ground = evidence,
     .when = "a step fails or has no effect, because the Raft lacks a feature that this step or an "
             "earlier one needs",
     .then = "the run neither passes nor fails",
     .test_of_broken_raft = "AFaultForOneKindOfMessage.ExcusesNoMissingProgress",
     .test_of_correct_raft = "AFaultForOneKindOfMessage.ProvesNothingIfTheRaftNamesNoKinds"},

    {.ids = "vacuous.run",
     .ground = evidence,
     .when = "one of a scenario's several runs is vacuous",
     .then = "the run doesn't fail the command, but at least a tenth of the runs must pass",
     .test_of_broken_raft = "Explore.FailsIfNoRunOfAScenarioTestsAnything",
     .test_of_correct_raft = "Verdicts.AVacuousRunOfASearchIsNamed"},

    {.ids = "halted.disk_error",
     .ground = evidence,
     .when = "a server with real storage halts after a disk error",
     .then =
         "the halt isn't a failure, but the data that it reported as durable must still survive",
     .test_of_broken_raft = "OwnStore.MayHaltOnlyAfterAnErrorOfItsDisk",
     .test_of_correct_raft = "OwnStore.RestartsIfItHaltsOnlyAfterItsDiskWasRepaired"},

    {.ids = "halted.damage",
     .ground = evidence,
     .when = "a server halts or refuses to start after a fault has corrupted its files",
     .then = "the halt isn't a failure, and the cluster must continue without that server",
     .test_of_broken_raft = "FileDamage.AServerThatGoesOnAfterAFlippedBitIsBlamed",
     .test_of_correct_raft = "FileDamage.AServerMayRefuseToStart"},

    {.ids = "storage.undetectable_loss",
     .ground = evidence,
     .when =
         "a file is truncated or deleted, and the store can't detect the loss from what remains",
     .then = "the server is treated as wiped. The state that it lost doesn't count against any "
             "invariant, but the safety properties still apply",
     .test_of_broken_raft = "FileDamage.AnUndetectableLossExcusesNoLaterOne",
     .test_of_correct_raft = "FileDamage.AStoreIsNotBlamedForALossThatItCannotDetect"},

    {.ids = "void.lost_disks recovery.lost_majority",
     .ground = evidence,
     .when = "the servers that still have their disks aren't a majority",
     .then = "durability and recovery aren't checked, and are reported as void",
     .test_of_broken_raft = "Verdicts.LostDisksExcuseNoViolation",
     .test_of_correct_raft = "Exemptions.NameLostDisks"},

    {.ids = "force.lost_writes",
     .ground = evidence,
     .when = "quorum-loss recovery loses acknowledged writes",
     .then = "the new cluster only has to keep what the survivor's disk recorded as committed",
     .test_of_broken_raft = "WholeServer.test_the_first_state_must_come_from_the_old_writes",
     .test_of_correct_raft = "VisibleLog.test_lost_writes_are_counted_and_not_blamed"},

    {.ids = "recovery.lost_disk",
     .ground = evidence,
     .when = "a server has lost its disk",
     .then = "that server may stay down",
     .test_of_broken_raft = "LivenessPhase.HasNoExemptionForARaftThatNeverRecovers",
     .test_of_correct_raft = "Exemptions.NameLostDisks"},

    {.ids = "recovery.late_configuration",
     .ground = evidence,
     .when = "the Raft switches to a new configuration only when it applies that entry",
     .then = "the cluster has to recover only if a majority of the configuration in use has intact "
             "disks. If the adapter doesn't report each server's configuration, all servers run "
             "despite `liveness core`",
     .test_of_broken_raft = "ALateSwitch.NeedsAQuorumOfTheMembersThatEachRunningServerUses",
     .test_of_correct_raft = "ALateSwitch.NeedNotSurviveTheLossOfAVoterThatIsStillInUse"},

    {.ids = "recovery.removed_server",
     .ground = evidence,
     .when = "the Raft doesn't use pre-vote, and a removed server keeps requesting votes (§4.2.3)",
     .then = "Whitewater shuts that server down, as an operator would",
     .test_of_broken_raft = "LivenessPhase.HasNoExemptionForARaftThatNeverRecovers",
     .test_of_correct_raft = "Exemptions.NameARemovedServerThatWasStopped"},

    {.ids = "recovery.delays recovery.backlog recovery.large_snapshot",
     .ground = evidence,
     .when = "messages or syncs are still delayed, a server is far behind, or a snapshot has "
             "several chunks",
     .then = "the cluster gets more time to recover",
     .test_of_broken_raft = "LivenessPhase.HasNoExemptionForARaftThatNeverRecovers",
     .test_of_correct_raft = "Exemptions.NameTheExtensionsOfTheTimeLimitIfTheyWereNeeded"},

    {.ids = "recovery.open_requests",
     .ground = evidence,
     .when = "membership changes or leadership transfers are still pending",
     .then = "the cluster gets more time to recover",
     .test_of_broken_raft = "LivenessPhase.HasNoExemptionForARaftThatNeverRecovers",
     .test_of_correct_raft = "Exemptions.NameTheExtensionsOfTheTimeLimitIfTheyWereNeeded"},

    {.ids = "recovery.turns",
     .ground = evidence,
     .when = "sessions expire so quickly that the clients have to take turns",
     .then = "the cluster gets more time to recover",
     .test_of_broken_raft = "LivenessPhase.HasNoExemptionForARaftThatNeverRecovers",
     .test_of_correct_raft = "Exemptions.NameTheExtensionsOfTheTimeLimitIfTheyWereNeeded"},

    {.ids = "recovery.overload",
     .ground = evidence,
     .when = "the time limit expires while the cluster is still committing entries, or is waiting "
             "for a client that has backed off",
     .then = "the clients take turns. The limit is extended for as long as the cluster serves them "
             "or works through their earlier requests",
     .test_of_broken_raft = "LivenessPhase.HasNoExemptionForARaftThatNeverRecovers",
     .test_of_correct_raft = "Exemptions.NameTheExtensionsOfTheTimeLimitIfTheyWereNeeded"},

    {.ids = "recovery.backoff",
     .ground = evidence,
     .when = "a Raft with an adapter misses the usual time limit, and you didn't pass `--fail-on "
             "advice`",
     .then = "it gets five times that limit, plus twice the time that the run took before the "
             "faults were healed. The clients also back off between retries",
     .test_of_broken_raft = "LivenessPhase.FailsARaftThatNeverAnswersARead",
     .test_of_correct_raft = "LivenessPhase.GivesAnotherRaftTimeToBackOffAndSaysSo"},

    {.ids = "recovery.lasting_fault",
     .ground = evidence,
     .when = "a majority needs every running member",
     .then = "the test with a lasting fault is skipped",
     .test_of_broken_raft = "LivenessPhase.HasNoExemptionForARaftThatNeverRecovers",
     .test_of_correct_raft = "Service.IsNotCheckedIfAMajorityNeedsEverybody"},

    {.ids = "recovery.members_changed recovery.each_member",
     .ground = evidence,
     .when =
         "the membership or the leader changes during one of the extra tests after the recovery",
     .then = "that test skips a server that has left. After a new leader, it asks the member "
             "again, at most twice",
     .test_of_broken_raft = "Verdicts.AMemberThatLeavesExcusesNoOther",
     .test_of_correct_raft = "Verdicts.AProbeEndsWhenItsPremiseIsGone"},

    {.ids = "recovery.each_voter",
     .ground = evidence,
     .when = "a voter can't win an election, because the Raft has priorities or because it needs "
             "the vote of a leader that never steps down",
     .then = "`liveness each-voter` doesn't require that voter to lead",
     .test_of_broken_raft = "Verdicts.WithCheckQuorumOnlyALeaderThatStayedExcusesAVoter",
     .test_of_correct_raft = "Verdicts.AVoterNeedNotWinAgainstALeaderThatNeverStepsDown"},
};

}  // namespace

std::span<const ExcuseRow> excuses() {
    return excuse_table;
}

bool is_listed_excuse(std::string_view id) {
    return std::ranges::any_of(excuse_table, [id](const ExcuseRow& row) {
        return has_id_like(parts_between(row.ids), id);
    });
}

}  // namespace whitewater::scenarios
