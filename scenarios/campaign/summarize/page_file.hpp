// The file with a campaign's page.
#pragma once

#include <map>
#include <string>

#include "scenarios/campaign/pages/campaign_page.hpp"

namespace whitewater::campaign {

class PageFile {
  public:
    explicit PageFile(std::string path) : path_(std::move(path)) {}

    // Replaces the file in one step. The first failure is reported on standard error. The folder
    // of a failure is read only once, until forget().
    void write(const CampaignPage& page);
    void forget(const std::string& folder) { details_by_folder_.erase(folder); }
    // Says on standard error where the page is, if the last write() succeeded.
    void announce() const;

  private:
    std::string try_to_write(const CampaignPage& page);
    const FailureDetails& details_in(const std::string& folder);

    std::string path_;
    std::map<std::string, FailureDetails> details_by_folder_;  // by folder
    std::string problem_;  // why the last write() failed; empty if it didn't
};

}  // namespace whitewater::campaign
