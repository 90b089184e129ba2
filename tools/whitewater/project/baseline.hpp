// How often a project's search gets each kind of advice, so that `test` can report what got worse.
//
// A sound library exceeds eight budgets in every search. A ninth would drown among them.
#pragma once

#include <map>
#include <string>

#include "scenarios/failure/cause/rate.hpp"
#include "tools/whitewater/campaign/runs.hpp"

namespace whitewater::tools {

inline constexpr const char* baseline_file = "whitewater/baseline.json";

class Baseline {
  public:
    static Result<Baseline> parse(std::string_view text, const std::string& file);

    void add(const RunRecord& record);

    // Returns a sentence for each ID that has become more frequent than chance explains.
    std::map<std::string, std::string> worse_than(const Baseline& before) const;

    std::string to_json() const;
    // Returns true if the file had other values than Whitewater wrote into it.
    bool is_edited() const { return is_edited_; }

  private:
    // Returns the rate of a row, also of one that no run has had.
    scenarios::Rate rate_of(const std::string& row) const;

    std::uint64_t runs_ = 0;
    std::uint64_t measured_ = 0;                        // the runs that count for budgets
    std::map<std::string, std::uint64_t> rows_;         // the runs with each kind of advice
    std::map<std::string, std::uint64_t> first_seeds_;  // by row; not saved
    bool is_edited_ = false;
};

}  // namespace whitewater::tools
