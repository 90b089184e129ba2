// Saves the files that servers find when they restart, for the folder of a failure.
#pragma once

#include <filesystem>

#include "scenarios/run/run.hpp"

namespace whitewater::scenarios {

// Removes the servers' subfolders that FoundFiles has written. Other files belong to the user, and
// stay.
void remove_found_files(const std::filesystem::path& folder);

// A sink that copies n1's files to `folder`/n1 at each restart of n1 up to the finding, unless the
// finding blames only other servers. It copies them before the store opens them, because opening
// may change them or kill this process.
class FoundFiles final : public sim::Sink {
  public:
    FoundFiles(std::filesystem::path folder, const Finding& finding)
        : folder_(std::move(folder)), finding_(finding) {}

    // Returns the options for a run that this object watches, and must outlive.
    RunOptions watching(RunOptions options);

    void on_record(const sim::Record& record, std::string_view text) override;
    void on_fact(const sim::Fact& /*fact*/) override {}

  private:
    std::filesystem::path folder_;
    const Finding& finding_;
    const kv::Cluster* cluster_ = nullptr;
};

}  // namespace whitewater::scenarios
