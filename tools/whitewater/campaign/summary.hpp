// Adds up the results of a campaign and judges them. The order of the results doesn't matter, and
// the memory doesn't grow with their number.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/whitewater/campaign/saved/folder.hpp"

namespace whitewater::tools {

// A reason why a campaign doesn't pass: runs with the same signature, or a fact about all runs.
struct Problem {
    scenarios::Verdict verdict{};
    std::string signature;
    std::string sentence;
    std::uint64_t runs = 0;  // 0: it is about all runs, and has neither of the next two
    RunId first{};           // with the smallest seed
    std::string folder{};
};

class Summary {
  public:
    // `plan` must outlive the summary.
    explicit Summary(const Plan& plan) : plan_(plan), scenarios_(plan.scenarios.size()) {}

    void add(const RunRecord& record, const CampaignFolder& folder);
    // Notes that runs are missing, so the campaign can't pass.
    void add_gap(scenarios::Verdict verdict, std::string sentence);

    const std::map<std::string, Problem>& failures() const { return failures_; }  // by signature
    // Returns the failures by their smallest seeds, then the other problems.
    std::vector<Problem> problems() const;
    scenarios::Verdict verdict() const;

    // Returns "1200 runs, 3.1 hours simulated, 2 failed".
    std::string figures() const;
    // Returns the report. Its last line has the verdict.
    std::string report() const;
    void write_junit(const std::string& file) const;

  private:
    struct OfScenario {
        std::uint64_t runs = 0;
        std::uint64_t vacuous = 0;
        std::uint64_t failed = 0;
        std::optional<RunRecord> first_vacuous;
        Words warnings;  // that every run had
    };
    struct OfBudget {
        scenarios::Cost total;
        std::uint64_t most = 0;  // needless cases in one run
        RunId worst;
    };

    void add_failure(const RunRecord& record, const CampaignFolder& folder);
    void add_costs(const RunRecord& record);
    bool is_judged(const OfBudget& budget) const;
    void judge_budgets(std::vector<Problem>& problems) const;
    void judge_scenarios(std::vector<Problem>& problems) const;
    std::string name_of(const RunId& run) const;
    std::string details_of(const Problem& problem) const;
    std::string coverage() const;

    const Plan& plan_;
    std::vector<OfScenario> scenarios_;
    std::array<OfBudget, scenarios::budgets.size()> budgets_{};
    std::map<std::string, Problem> failures_;
    std::vector<Problem> gaps_;
    std::set<std::string> faults_;
    std::uint64_t runs_ = 0;
    std::uint64_t failed_ = 0;
    std::uint64_t known_ = 0;
    std::uint64_t answered_ = 0;
    std::uint64_t simulated_us_ = 0;
};

}  // namespace whitewater::tools
