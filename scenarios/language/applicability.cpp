// Compares the needs of a scenario's lines with what a Raft lacks.
#include "scenarios/language/applicability.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/language/features.hpp"

namespace whitewater::scenarios {

namespace {

// Returns true if it is certain before any run that the Raft can't meet the row.
bool is_ruled_out(const StepRow& row, const std::set<Feature>& lacking) {
    const bool has_adapter = lacking.contains(Feature::own_raft);
    return !can_meet(row, lacking) && !(has_adapter && row.needs_no_declaration);
}

const StepRow* unmet_row(const ChaosClause& clause, const std::set<Feature>& lacking) {
    for (const StepRow* row : rows_of(clause.action))
        if (is_ruled_out(*row, lacking)) return row;
    return nullptr;
}

UnmetLine unmet_line(const StepRow& row, Spot place, const std::string& text) {
    return {place, text, std::string(row_of(*row.need).if_lacking), row.instead, row.need};
}

// Returns true if the scenario makes sense although this fault does nothing.
//
// A saved failure with `disk n1 rots log` stays a failure, even if that line never flipped a bit.
// But `drop append_entries` matters to a failure, and a whole server has such messages. We only
// can't tell them from others, so a pass without that fault would prove nothing.
bool may_do_nothing(const StepRow& row, const Scenario& scenario) {
    return (scenario.setup.is_lenient || scenario.source.is_of_failure) &&
           row.need != Feature::visible_log;
}

// Returns true if the scenario would test something else without this line.
bool is_essential(const RowUse& use, const Scenario& scenario, const std::set<Feature>& lacking) {
    if (use.step == nullptr) return true;
    const std::optional<Feature> only_with = just_with(use.step->action);
    if (only_with && lacking.contains(*only_with)) return false;
    const auto* fault = std::get_if<FaultStep>(&use.step->action);
    return fault == nullptr || !(fault->is_precaution || may_do_nothing(*use.row, scenario));
}

std::vector<UnmetLine> unmet_clauses_of(const Chaos& chaos, const Scenario& scenario,
                                        const std::set<Feature>& lacking) {
    std::vector<UnmetLine> lines;
    for (const ChaosClause& clause : chaos.clauses) {
        const StepRow* row = unmet_row(clause, lacking);
        if (row == nullptr) continue;
        lines.push_back(unmet_line(*row, clause.at, clause.text));
        lines.back().is_optional = clause.is_precaution || may_do_nothing(*row, scenario);
    }
    return lines;
}

// Returns a line of the block that had to have an effect, if no line can have one.
std::optional<UnmetLine> obstacle_in(const Chaos& chaos, const Scenario& scenario,
                                     const std::set<Feature>& lacking) {
    const std::vector<UnmetLine> lines = unmet_clauses_of(chaos, scenario, lacking);
    if (lines.size() < chaos.clauses.size()) return std::nullopt;
    for (const UnmetLine& line : lines)
        if (!line.is_optional) return line;
    return std::nullopt;
}

}  // namespace

std::string to_text(const UnmetLine& line, Remedy remedy) {
    std::string place;
    if (line.place.line != 0) place = fmt::format("line {}", line.place.line);
    if (!line.text.empty()) place += fmt::format("{}'{}'", place.empty() ? "" : ", ", line.text);
    if (!place.empty()) place += ": ";
    return with_remedy(place + line.reason, line.instead, remedy);
}

std::optional<UnmetLine> first_obstacle(const Scenario& scenario,
                                        const std::set<Feature>& lacking) {
    for (const RowUse& use : needs_of_lines(scenario))
        if (is_ruled_out(*use.row, lacking) && is_essential(use, scenario, lacking))
            return unmet_line(*use.row, use.place, use.text);
    for (const Step& step : scenario.steps)
        if (const auto* chaos = std::get_if<Chaos>(&step.action))
            if (auto line = obstacle_in(*chaos, scenario, lacking)) return line;
    return std::nullopt;
}

bool relies_on_lacking(Feature feature, const Scenario& scenario,
                       const std::set<Feature>& lacking) {
    if (!lacking.contains(feature)) return false;
    for (const RowUse& use : needs_of_lines(scenario))
        if (use.row->need == feature && is_essential(use, scenario, lacking)) return true;
    return false;
}

std::string obstacle_for_our_raft(const Scenario& scenario) {
    const std::optional<UnmetLine> line = first_obstacle(scenario, lacking_in_our_raft);
    return line ? to_text(*line) : "";
}

void leave_out_steps(Scenario& scenario, const std::set<Feature>& lacking) {
    bool has_changed = false;
    for (Step& step : scenario.steps) {
        const std::optional<Feature> feature = just_with(step.action);
        if (!feature || !lacking.contains(*feature)) continue;
        const auto* watch = std::get_if<Watch>(&step.action);
        step.action = Wait{watch != nullptr ? watch->lasting.value_or(Duration{}) : Duration{}};
        has_changed = true;
    }
    if (has_changed) label(scenario);
}

std::vector<UnmetLine> unmet_clauses(const Scenario& scenario, const std::set<Feature>& lacking) {
    std::vector<UnmetLine> lines;
    for (const Step& step : scenario.steps)
        if (const auto* chaos = std::get_if<Chaos>(&step.action))
            lines.append_range(unmet_clauses_of(*chaos, scenario, lacking));
    return lines;
}

void remove_unmet_clauses(Scenario& scenario, const std::set<Feature>& lacking) {
    const auto is_unmet = [&](const ChaosClause& clause) {
        return unmet_row(clause, lacking) != nullptr;
    };
    for (Step& step : scenario.steps)
        if (auto* chaos = std::get_if<Chaos>(&step.action)) std::erase_if(chaos->clauses, is_unmet);
}

}  // namespace whitewater::scenarios
