// A whole search in a folder: logs each result, and saves and shrinks new failures.
#pragma once

#include "scenarios/campaign/search.hpp"

namespace whitewater::campaign {

class Explorer {
  public:
    struct Options {
        bool shrinks = true;
    };
    // The references must outlive this object. REQUIRES: the folder is locked.
    Explorer(const Runs& runs, CampaignFolder& folder, Listener& listener, Options options);

    // Executes the runs that the folder hasn't logged, and returns the summary of all. If the time
    // limit or Ctrl-C ends the search early, that has the command which resumes it. Returns errors
    // if the folder can't be read.
    Result<Digest> run();
    // Completes the folder for that summary, and returns the exit code.
    int finish(const Digest& digest);

  private:
    bool counts_statements() const;
    workers::WorkerTask task() const;
    void add_coverage(Digest& digest) const;

    const Runs& runs_;
    const SimulationOptions& options_ = runs_.options();
    CampaignFolder& folder_;
    Listener& listener_;
    const SearchSource source_{runs_.plan(), folder_.path(), &runs_};
    Pipeline pipeline_;
    ResumableSearch search_{runs_, folder_, pipeline_, ResumableSearch::Shrinking::each_id};
};

}  // namespace whitewater::campaign
