// Writes the results in the XML format that CI servers read (JUnit).
#pragma once

#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "tools/whitewater/campaign/seeds.hpp"
#include "tools/whitewater/campaign/tally.hpp"

namespace whitewater::tools {

class JunitReport {
  public:
    struct Failure {
        scenarios::Verdict verdict{};
        std::string message;
        std::string details;  // may have several lines
    };

    // `raft` names the Raft under test; empty: ours.
    explicit JunitReport(const std::string& raft) : raft_(raft.empty() ? "whitewater" : raft) {}

    // Adds a test case.
    void add(const std::string& name, const std::vector<Failure>& failures);
    // Adds a scenario as one test case, whatever the number of its seeds.
    void add(const scenarios::Scenario& scenario, const Seeds& seeds, const SeedTally& tally);

    // Writes the file, unless its name is empty.
    void write(const std::string& file) const;

  private:
    std::string raft_;
    std::string cases_;
    std::uint64_t count_ = 0;
    std::uint64_t failures_ = 0;
};

}  // namespace whitewater::tools
