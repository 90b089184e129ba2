// Writes and reads each field. A record leaves out the fields that are empty.
#include "tools/whitewater/campaign/saved/records.hpp"

#include "scenarios/language/quantity.hpp"
#include "tools/whitewater/campaign/saved/json_input.hpp"

namespace whitewater::tools {

using scenarios::budgets;

namespace {

template <class T>
T value_or_throw(const Result<T>& result) {
    if (!result) throw std::invalid_argument(result.errors().front().message);
    return result.value();
}

Duration duration_in(const Json& json) {
    const std::uint64_t us = count_in(json);
    if (us > 1'000 * static_cast<std::uint64_t>(scenarios::longest_duration.us))
        throw std::invalid_argument("a duration is too long");
    return {static_cast<std::int64_t>(us)};
}

scenarios::Costs costs_in(const Json& json) {
    scenarios::Costs costs{};
    for (std::size_t i = 0; i < budgets.size(); ++i)
        if (const auto cost = json.find(std::string(budgets[i].name)); cost != json.end())
            costs[i] = {count_in(cost->at(0)), count_in(cost->at(1))};
    return costs;
}

}  // namespace

std::string to_json(const Plan& plan) {
    Json json;
    json["format"] = folder_format_version;
    json["version"] = plan.version;
    json["sources"] = plan.sources;
    json["raft"] = plan.raft;
    json["options"] = json_of(plan.options);
    json["swarm"] = plan.is_swarm;
    json["planned_failure"] = plan.has_planned_failure;
    if (plan.seeds) json["seeds"] = fmt::format("{}..{}", plan.seeds->first, plan.seeds->last);
    json["shard"] = fmt::format("{}/{}", plan.shard.number, plan.shard.count);
    if (plan.lasting) json["for_us"] = plan.lasting->us;
    json["fail_fast"] = plan.ends_at_failure;
    for (const ScenarioText& scenario : plan.scenarios)
        json["scenarios"].push_back({{"name", scenario.name}, {"text", scenario.text}});
    return json_line(json);
}

Result<Plan> parse_plan(std::string_view text, const Place& place) {
    Plan plan;
    auto errors = read_json(text, place, [&plan](const Json& json) {
        json.at("version").get_to(plan.version);
        plan.sources = json.value("sources", "");
        json.at("raft").get_to(plan.raft);
        plan.options = verdict_options_in(json.at("options"));
        json.at("swarm").get_to(plan.is_swarm);
        json.at("planned_failure").get_to(plan.has_planned_failure);
        if (json.contains("seeds")) plan.seeds = value_or_throw(parse_seeds("", json["seeds"]));
        plan.shard = value_or_throw(parse_shard(json.at("shard")));
        if (json.contains("for_us")) plan.lasting = duration_in(json["for_us"]);
        json.at("fail_fast").get_to(plan.ends_at_failure);
        for (const Json& scenario : json.at("scenarios")) {
            ScenarioText& file = plan.scenarios.emplace_back();
            scenario.at("name").get_to(file.name);
            scenario.at("text").get_to(file.text);
        }
        if (plan.scenarios.empty()) throw std::invalid_argument("it names no scenario");
    });
    if (!errors.empty()) return errors;
    return plan;
}

std::string to_json(const RunRecord& record) {
    Json json;
    json["seed"] = record.run.seed;
    json["scenario"] = record.run.scenario;
    json["verdict"] = name_of(record.verdict);
    if (record.verdict != scenarios::Verdict::passed) {
        json["signature"] = record.signature;
        json["sentence"] = record.sentence;
    }
    if (record.has_known_finding) json["known"] = true;
    json["simulated_us"] = record.simulated.us;
    json["answered"] = record.answered;
    if (!record.faults.empty()) json["faults"] = record.faults;
    if (!record.warnings.empty()) json["warnings"] = record.warnings;
    for (std::size_t i = 0; i < budgets.size(); ++i)
        if (const scenarios::Cost& cost = record.costs[i]; cost.all > 0)
            json["costs"][std::string(budgets[i].name)] = {cost.needless, cost.all};
    if (record.elapsed) json["elapsed_us"] = record.elapsed->us;
    return json_line(json);
}

Result<RunRecord> parse_record(std::string_view text, const Place& place) {
    RunRecord record;
    auto errors = read_json(text, place, [&record](const Json& json) {
        record.run = {count_in(json.at("seed")), count_in(json.at("scenario"))};
        const auto verdict = scenarios::verdict_named(json.at("verdict").get<std::string>());
        if (!verdict) throw std::invalid_argument("there is no such verdict");
        record.verdict = *verdict;
        if (record.verdict != scenarios::Verdict::passed) {
            json.at("signature").get_to(record.signature);
            json.at("sentence").get_to(record.sentence);
        }
        record.has_known_finding = json.value("known", false);
        record.simulated = duration_in(json.at("simulated_us"));
        record.answered = count_in(json.at("answered"));
        record.faults = json.value("faults", Words());
        record.warnings = json.value("warnings", Words());
        if (json.contains("costs")) record.costs = costs_in(json["costs"]);
        if (json.contains("elapsed_us")) record.elapsed = duration_in(json["elapsed_us"]);
    });
    if (!errors.empty()) return errors;
    return record;
}

}  // namespace whitewater::tools
