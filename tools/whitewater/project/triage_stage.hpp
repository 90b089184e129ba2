// The stage of `whitewater test` between its runs and its Pipeline. It takes out the failures that
// are known or old, and holds a run back until it is clear whether that run has failed.
//
// With --base, a failure should fail the test only if the change has brought it. ChangeTriage
// (scenarios/failure/triage) decides that, but it needs further runs, and some verdicts come only
// after the search. The pipeline can't take a count back. Yet a blatant bug should be announced
// within seconds, and a test that is killed should leave its suspects on disk. So this stage works
// as follows.
//
// A run first loses its known failures. If no failure is left, if one is new from the start, or if
// there is no base, it goes to the pipeline at once. Otherwise it is held, while later runs go past
// it. The base repeats the waiting failures in a batch, with the same seeds. That happens at once
// if one has an ID that comes up for the first time, and otherwise at the 24th run, counted from
// the first that waits. After each batch, and after the search, each held failure is one of these:
//
//   - new: settled. A kept failure that is back, or a mistake in a scenario, is new from the start.
//   - old: settled, unless it has led to further findings in its run. A finding that has followed
//     at least three failures is compared after the search. If it proves new, it may still make the
//     failure new.
//   - unattributed, a suspect: not settled until the search and the last comparisons have ended.
//
// A held run goes to the pipeline as soon as one of its failures is new, or all are settled. It
// counts only once: as failed, with just its new failures, or else as not failed, with an exemption
// for each old or unattributed one. If a second failure of a counted run proves new later, that
// failure is added to the summary, but the run isn't counted again.
//
// Meanwhile, `unattributed/` has one folder for each ID with a suspect, unless a new failure like
// it is saved already. If the saved suspect proves old or new, the next suspect with its ID takes
// over the folder. If there is none, the folder goes. New failures have folders of their own.
//
// For example, a change lets n2 vote twice, and both versions have a rare panic:
//
//   seed 3    The first panic, so the base runs seed 3 at once, and panics, too. The failure is
//             old, and the run counts as not failed. Nothing is saved.
//   seed 7    Two leaders. The base passes seed 7, so the failure is saved as a suspect. With a few
//             other seeds, only the change keeps failing, so it is new. The run counts as failed,
//             the failure gets its own folder, and the one in `unattributed/` goes.
//   seed 40   The panic again, so the run waits. Seeds 41 to 62 pass, and are counted before it.
//             After seed 63, the base runs seed 40, and passes. The failure is saved as a suspect.
//   the end   The remaining budget goes to seed 40. If the base panics in its scenario as often as
//             the change, it is old, and its folder goes. If that stays open, so does the folder.
//             The run isn't failed, but an open verdict fails a test with --fail-unattributed.
#pragma once

#include <list>
#include <map>
#include <memory>

#include "scenarios/failure/triage/change_triage.hpp"
#include "tools/whitewater/campaign/pipeline.hpp"
#include "tools/whitewater/project/kept_list.hpp"

namespace whitewater::tools {

class TriageStage {
  public:
    // `triage` is null without a base. It and the pipeline must outlive this object. `results` is
    // the test's folder.
    TriageStage(Pipeline& pipeline, scenarios::ChangeTriage* triage, const std::string& results)
        : pipeline_(pipeline), triage_(triage), folder_(results + "/unattributed") {}

    KeptList& kept() { return kept_; }

    // Takes the next run. It reaches the pipeline now or, if it has failures to compare, later.
    void count(RunRecord record);
    // Decides what it can, and passes all remaining runs on. REQUIRES: there is a base.
    void finish();

    // Makes this the saved example of the suspects with its ID, and returns the folder.
    std::string save_suspect(scenarios::FailedRun failed);

  private:
    // A run with the failures that aren't settled yet.
    struct HeldRun {
        RunRecord record;
        bool is_counted = false;  // because another of its failures was new
    };

    void pass_on_settled();
    void pass_on(HeldRun& held);
    bool is_suspect(const scenarios::FailedRun& failed) const;
    void update_saved_suspects();

    Pipeline& pipeline_;
    scenarios::ChangeTriage* triage_;
    std::string folder_;
    KeptList kept_{pipeline_.summary().plan()};
    std::list<HeldRun> held_;
    std::map<std::string, scenarios::FailedRun> saved_suspects_;  // by ID
};

}  // namespace whitewater::tools
