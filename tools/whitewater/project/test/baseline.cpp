// Counts advice by runs, and compares the counts.
//
// For a limit on wasted work, it counts the runs that exceed it, and not single cases, because the
// cases of one run aren't independent. Some limits are exceeded a little in nearly every run. So a
// second row counts the runs in which most cases were needless.
#include "tools/whitewater/project/test/baseline.hpp"

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::tools {

namespace {

constexpr std::string_view far_over_budget_suffix = " in most cases";

// The rise at which advice counts as worse. With about a hundred kinds of advice, at most one
// search in a hundred reports one by chance.
constexpr scenarios::RiseThreshold rise_of_advice{.factor = 1.3, .chance = 1e-4};

// Returns a hash of the JSON's values. It ignores white space and the order of keys, because git
// and formatters change those.
std::string checksum_of(const scenarios::Json& json) {
    nlohmann::json sorted = json;
    sorted.erase("checksum");
    return fmt::format("{:016x}", hash_text(sorted.dump()));
}

}  // namespace

// Reads a saved baseline. A wrong checksum is no error: is_edited() then says so, which keeps
// --save-baseline from replacing values that somebody has chosen.
Result<Baseline> Baseline::parse(std::string_view text, const std::string& file) {
    Baseline saved;
    const auto errors =
        scenarios::read_json(text, {file, 1, 1}, [&saved](const scenarios::Json& json) {
            saved.runs_ = scenarios::count_in(json.at("runs"));
            saved.measured_ = scenarios::count_in(json.at("runs_with_budgets"));
            for (const auto& row : json.at("advice").items()) {
                // No row can count more runs than there were. read_json() makes the exception an
                // error.
                saved.rows_[row.key()] = scenarios::count_in(row.value());
                if (const scenarios::Rate rate = saved.rate_of(row.key()); rate.runs > rate.total)
                    throw std::invalid_argument(
                        fmt::format("{} is above {}", row.key(), rate.total));
            }
            saved.is_edited_ = json.value("checksum", "") != checksum_of(json);
        });
    if (!errors.empty()) return errors;
    return saved;
}

// Counts a run of the search, once for each kind of advice that it has, and for each budget that it
// exceeds by itself. If most of a budget's cases were needless, it counts in a second row, too.
void Baseline::add(const campaign::RunRecord& record) {
    std::set<std::string> rows;
    for (const scenarios::Finding& advice : record.result.advice()) rows.insert(advice.id);
    for (std::size_t i = 0; i < record.counts.size(); ++i) {
        const scenarios::Budget& budget = scenarios::all_budgets()[i];
        const auto [needless, cases] = record.counts[i].cost;
        const bool is_within_budget = needless * 100 <= cases * budget.percent;
        if (is_within_budget) continue;
        const std::string id = fmt::format("budget.{}", budget.name);
        rows.insert(id);
        if (needless * 2 > cases) rows.insert(id + std::string(far_over_budget_suffix));
    }
    ++runs_;
    // Not every run has counts, so rate_of() divides the rows of budgets by `measured_`.
    if (!record.counts.empty()) ++measured_;
    for (const std::string& row : rows) {
        ++rows_[row];
        first_seeds_.emplace(row, record.run.seed);
    }
}

scenarios::Rate Baseline::rate_of(const std::string& row) const {
    const auto found = rows_.find(row);
    return {found == rows_.end() ? 0 : found->second,
            scenarios::finding_kind(row).is(scenarios::Family::budget) ? measured_ : runs_};
}

std::map<std::string, std::string> Baseline::worse_than(const Baseline& before) const {
    std::map<std::string, std::string> worse;
    for (const auto& [row, seed] : first_seeds_) {
        const scenarios::Rate then = before.rate_of(row);
        const scenarios::Rate now = rate_of(row);
        if (!has_risen(then, now, rise_of_advice)) continue;
        worse.emplace(row.substr(0, row.find(' ')),
                      fmt::format("{}: {} of {} runs, up from {} of {}; see seed {}", row, now.runs,
                                  now.total, then.runs, then.total, seed));
    }
    return worse;
}

std::string Baseline::to_json() const {
    scenarios::Json json{{"format", scenarios::folder_format_version},
                         {"runs", runs_},
                         {"runs_with_budgets", measured_},
                         {"advice", rows_}};
    json["checksum"] = checksum_of(json);
    return scenarios::readable_json(json);
}

}  // namespace whitewater::tools
