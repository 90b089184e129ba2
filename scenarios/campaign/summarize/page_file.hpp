// The file with a campaign's page.
#pragma once

#include <map>
#include <string>

#include "scenarios/campaign/pages/campaign_page.hpp"
#include "scenarios/host/notifier.hpp"

namespace whitewater::campaign {

class PageFile {
  public:
    explicit PageFile(std::string path) : path_(std::move(path)) {}

    const std::string& path() const { return path_; }
    // Replaces the file in one step, and returns false if that fails. The notifier gets the same
    // reason only once. The folder of a failure is read only once, until forget().
    bool write(const CampaignPage& page, host::Notifier& notifier);
    void forget(const std::string& folder) { details_by_folder_.erase(folder); }

  private:
    const FailureDetails& details_in(const std::string& folder);

    std::string path_;
    std::map<std::string, FailureDetails> details_by_folder_;  // by folder
    std::string problem_;  // why the last write() failed; empty if it didn't
};

}  // namespace whitewater::campaign
