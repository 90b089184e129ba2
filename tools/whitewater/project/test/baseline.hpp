// How often a project's search gets each kind of advice, so that `test` can report what got worse.
//
// Even a correct library may exceed eight limits on wasted work in every search. Without a
// baseline, nobody would notice a ninth.
#pragma once

#include <map>
#include <string>

#include "scenarios/campaign/runs/runs.hpp"
#include "scenarios/triage/causes/cause.hpp"

namespace whitewater::tools {

inline constexpr const char* baseline_file = "whitewater/baseline.json";

class Baseline {
  public:
    static Result<Baseline> parse(std::string_view text, const std::string& file);

    void add(const campaign::RunRecord& record);

    // Returns a sentence for each ID that has become more frequent than chance explains.
    std::map<std::string, std::string> worse_than(const Baseline& before) const;

    std::string to_json() const;
    // Returns true if the file's checksum is wrong, which means that somebody has edited its
    // values.
    bool is_edited() const { return is_edited_; }

  private:
    // Returns how many runs had this advice, and of how many. An unknown one has 0 runs.
    scenarios::Rate rate_of(const std::string& row) const;

    std::uint64_t runs_ = 0;
    std::uint64_t measured_ = 0;                 // the runs that were measured for wasted work
    std::map<std::string, std::uint64_t> rows_;  // by ID of advice: the runs that had it
    std::map<std::string, std::uint64_t> first_seeds_;  // by ID: its first seed; not saved
    bool is_edited_ = false;
};

}  // namespace whitewater::tools
