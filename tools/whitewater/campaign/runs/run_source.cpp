// Names and repeats the runs of a search.
#include "tools/whitewater/campaign/runs/run_source.hpp"

#include "scenarios/report/saved/files.hpp"
#include "tools/whitewater/campaign/plan/reproduction.hpp"

namespace whitewater::tools {

std::string SearchSource::command_for(const scenarios::FailedRun& failed) const {
    return command_to_repeat(plan_, failed.run, failed.behind);
}

std::string SearchSource::folder_for(const scenarios::Finding& finding) const {
    return scenarios::failure_in(folder_, finding.id).path();
}

OriginalRun SearchSource::original(const RunId& run) const {
    return {runs_->scenario(run), runs_->options()};
}

}  // namespace whitewater::tools
