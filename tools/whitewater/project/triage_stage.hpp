// The stage of `whitewater test` between its runs and its Pipeline. It takes out the failures that
// are known or old, and holds a run back until it is clear whether that has failed.
//
// A failure that may be new is saved in `unattributed/` at once, so a test that is killed loses
// none. That folder goes when the failure has proved old, or has been saved as new.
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
