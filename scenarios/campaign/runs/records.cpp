// Writes and reads each field. A record leaves out the fields that are empty.
#include "scenarios/campaign/runs/records.hpp"

#include <stdexcept>

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "scenarios/report/saved/saved_lab_title.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::campaign {

using scenarios::all_budgets;

namespace {

template <class T>
T value_or_throw(const Result<T>& result) {
    if (!result) throw std::invalid_argument(result.errors().front().message);
    return result.value();
}

scenarios::SavedOptions checked_options_in(const Json& json) {
    scenarios::SavedOptions options = scenarios::saved_options_in(json);
    value_or_throw(check_inert_faults(options.settings));
    return options;
}

Duration duration_in(const Json& json) {
    const std::uint64_t us = count_in(json);
    if (us > 1'000 * static_cast<std::uint64_t>(scenarios::longest_duration.us))
        throw std::invalid_argument("a duration is too long");
    return {static_cast<std::int64_t>(us)};
}

// Returns an empty object. One that has to grow copies all of its values, however deep.
Json object_with_room_for(std::size_t fields) {
    Json json = Json::object();
    json.get_ref<Json::object_t&>().reserve(fields);
    return json;
}

// Writes "costs". Each kind of wasted work, such as needless elections, has a list: its needless
// cases, all its cases, and optionally the server and the time of the first needless one.
void write_counts(const scenarios::BudgetCounts& counts, Json& json) {
    if (counts.empty()) return;
    Json& costs = json["costs"] = object_with_room_for(counts.size());
    for (std::size_t i = 0; i < counts.size(); ++i) {
        const auto& [cost, server, first_time] = counts[i];
        if (cost.all == 0) continue;
        Json& list = costs[std::string(all_budgets()[i].name)];
        list = Json::array_t{cost.needless, cost.all};
        if (server != nobody) list.insert(list.end(), {server.value, first_time.us});
    }
}

// Reads what write_counts() wrote, with one count for each budget of today's table.
scenarios::BudgetCounts counts_in(const Json& json) {
    scenarios::BudgetCounts counts;
    for (const scenarios::Budget& budget : all_budgets()) {
        scenarios::Count& count = counts.emplace_back();
        const auto saved = json.find(std::string(budget.name));
        if (saved == json.end()) continue;
        // The list is [needless cases, all cases]. The server and the time of the first needless
        // case may follow.
        count.cost = {count_in(saved->at(0)), count_in(saved->at(1))};
        if (saved->size() == 2) continue;
        const std::uint64_t server = count_in(saved->at(2));
        if (server > max_nodes) throw std::invalid_argument("there is no such server");
        count.server = node(static_cast<std::uint32_t>(server));
        count.first_bad_time = Time{} + duration_in(saved->at(3));
    }
    return counts;
}

std::vector<scenarios::Exemption> exemptions_in(const Json& json, const char* field) {
    std::vector<scenarios::Exemption> exemptions;
    for (const Json& exemption : json.value(field, Json::array()))
        exemptions.push_back({exemption.at("id").get<std::string>(),
                              exemption.at("what").get<std::string>(),
                              exemption.at("reason").get<std::string>(),
                              exemption.value("remedy", ""), exemption.value("under", "")});
    return exemptions;
}

// Writes what the run has exercised, and its advice. Bit i of "checked" stands for row i of the
// table of checks, so those rows must never move.
void write_run_coverage(const scenarios::RunResult& result, Json& json) {
    const scenarios::RunFigures& figures = result.figures;
    json["operations"] = figures.operations;
    if (figures.checked) json["checked"] = figures.checked->to_ullong();
    if (!figures.asked.empty()) json["asked"] = figures.asked;
    if (!figures.asked.empty()) json["fairness"] = figures.fairness;
    if (!figures.worked.empty()) json["worked"] = figures.worked;
    if (!figures.omitted.empty()) json["omitted"] = figures.omitted;
    for (const scenarios::Finding& advice : result.advice())
        json["advice"].push_back({{"id", advice.id}, {"sentence", advice.sentence}});
}

// Reads what write_run_coverage() wrote. Older records have none of these fields.
void read_run_coverage(const Json& json, scenarios::RunResult& result) {
    scenarios::RunFigures& figures = result.figures;
    if (json.contains("operations")) figures.operations = count_in(json["operations"]);
    if (json.contains("checked")) figures.checked = count_in(json["checked"]);
    if (json.contains("asked")) json["asked"].get_to(figures.asked);
    if (json.contains("fairness")) figures.fairness = count_in(json["fairness"]);
    if (json.contains("worked")) json["worked"].get_to(figures.worked);
    if (json.contains("omitted")) json["omitted"].get_to(figures.omitted);
    for (const Json& saved : json.value("advice", Json::array())) {
        scenarios::Finding& advice =
            result.set_aside.emplace_back(scenarios::Finding{}, scenarios::Ruling::advice).finding;
        saved.at("id").get_to(advice.id);
        advice.kind = scenarios::finding_kind(advice.id);
        saved.at("sentence").get_to(advice.sentence);
    }
}

void write_finding(const scenarios::Finding& finding, Json& json) {
    json["id"] = finding.id;
    json["signature"] = finding.aliases.signature;
    json["sentence"] = finding.sentence;
    json["gravity"] = name_of(finding.gravity);
    if (!finding.hint.empty()) json["hint"] = finding.hint;
    if (finding.subcase != scenarios::Subcase::plain) json["subcase"] = name_of(finding.subcase);
}

Json json_of_failure(const scenarios::FailedRun& failed) {
    Json json{{"verdict", name_of(failed.finding.verdict)}};
    write_finding(failed.finding, json);
    json["signs"] = {{"symptom", failed.pattern.symptom},
                     {"later", failed.pattern.later},
                     {"ingredients", failed.pattern.ingredients},
                     {"events", failed.pattern.events}};
    json["behind"] = failed.behind;
    return json;
}

// Reads one failure. An older record has no list "failures", so `json` may be the record itself,
// without the field "signs".
scenarios::FailedRun failure_in_record(const Json& json) {
    scenarios::FailedRun failed{.finding = scenarios::finding_in(json)};
    failed.pattern.symptom = failed.finding.id;
    failed.behind = json.value("behind", std::set<std::string>());
    if (!json.contains("signs")) return failed;
    json["signs"].at("symptom").get_to(failed.pattern.symptom);
    json["signs"].at("later").get_to(failed.pattern.later);
    json["signs"].at("ingredients").get_to(failed.pattern.ingredients);
    failed.pattern.events = count_in(json["signs"].at("events"));
    return failed;
}

// Returns "libmine" for a title such as "libmine 1.4.0" or "libmine v1.4, 5f0c21ab". A campaign
// that version 0.2.0 has saved doesn't store the name itself.
std::string name_in_title(const std::string& title) {
    for (std::size_t space = title.find(' '); space != std::string::npos;
         space = title.find(' ', space + 1)) {
        if (space > 0 && title[space - 1] == ',') return title.substr(0, space - 1);
        const char next_char = title[space + 1] == 'v' ? title[space + 2] : title[space + 1];
        if (next_char >= '0' && next_char <= '9') return title.substr(0, space);
    }
    return title;
}

}  // namespace

// Returns the plan of a search as a line of JSON. It has the scenarios' texts and all that is known
// about the Raft, so that `--resume` and `merge` need neither the files nor the adapter.
std::string to_json(const Plan& plan) {
    Json json;
    json["format"] = folder_format_version;
    json["version"] = plan.version;
    json["sources"] = plan.sources;
    json["raft"] = plan.raft;
    json["raft_title"] = plan.raft_title;
    json["raft_name"] = plan.raft_name;
    json["raft_option"] = plan.raft_source;
    if (plan.ignores_project) json["ignores_project"] = true;
    if (plan.terms != rafts::Guest::Terms()) json["raft_flags"] = plan.terms.flags();
    json["features"] = plan.declared.names;
    if (plan.declared.is_whole) json["whole_server"] = true;
    if (!plan.declared.files_option.empty()) json["files_option"] = plan.declared.files_option;
    // The file numbers the parts of the course's lab from 1, as lab_part_numbered() reads them.
    if (plan.declared.lab_part) json["lab_parts"] = static_cast<int>(*plan.declared.lab_part) + 1;
    if (plan.declared.has_failing_lab_part) json["lab_part_fails"] = true;
    json["not_applicable"] = exemptions_json(plan.left_out);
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

// Reads the plan that to_json() has written. A field that older versions didn't write gets a
// default, so their searches can still be merged.
Result<Plan> plan_in_file(const std::string& name) {
    Plan plan;
    auto errors = read_json_file(name, [&plan](const Json& json) {
        json.at("version").get_to(plan.version);
        plan.sources = json.value("sources", "");
        json.at("raft").get_to(plan.raft);
        plan.raft_title = json.value("raft_title", plan.raft);
        plan.raft_name = json.value("raft_name", name_in_title(plan.raft_title));
        // "--raft FILE" is a placeholder for the user to fill in.
        plan.raft_source = json.value("raft_option", plan.raft.empty() ? "" : "--raft FILE");
        if (!plan.raft_source.empty()) plan.raft_option = " " + plan.raft_source;
        plan.ignores_project = json.value("ignores_project", false);
        plan.terms.add(json.value("raft_flags", Words()));
        plan.declared = {.names = json.value("features", std::vector<std::string>()),
                         .is_whole = json.value("whole_server", false),
                         .files_option = json.value("files_option", "")};
        const std::uint64_t implied_parts = scenarios::lab_parts_in_old_title(plan.raft_title);
        plan.declared.lab_part =
            scenarios::lab_part_numbered(json.value("lab_parts", implied_parts));
        plan.declared.has_failing_lab_part = json.value("lab_part_fails", false);
        plan.left_out = exemptions_in(json, "not_applicable");
        plan.options = checked_options_in(json.at("options"));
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

// Returns a run as a line of the search's log. It has all that the summary needs, so `--resume` and
// `merge` can count the run without repeating it. Most empty fields are left out, because a log may
// have millions of lines.
std::string to_json(const RunRecord& record) {
    Json json = object_with_room_for(32);
    json["seed"] = record.run.seed;
    json["scenario"] = record.run.scenario;
    const scenarios::RunResult& result = record.result;
    json["verdict"] = name_of(result.verdict);
    // A run that hasn't passed has a finding, even if it doesn't count as failed.
    if (result.verdict != scenarios::Verdict::passed) write_finding(result.findings.front(), json);
    if (record.has_failed())
        for (const auto& failed : record.failures)
            json["failures"].push_back(json_of_failure(failed));
    if (record.passes_if_ignored) json["passes_behind"] = true;
    if (!result.excused().empty()) json["known"] = true;
    json["simulated_us"] = result.figures.ended.us;
    json["answered"] = result.figures.answered;
    json["committed"] = result.figures.committed;
    write_run_coverage(result, json);
    if (record.has_feature_sample) json["watched"] = true;
    if (!record.faults.empty()) json["faults"] = record.faults;
    if (!result.warnings.empty()) json["warnings"] = texts_of(result.warnings);
    if (!result.exemptions.empty()) json["exemptions"] = exemptions_json(result.exemptions);
    write_counts(record.counts, json);
    if (record.situations) json["situations"] = *record.situations;
    if (record.ended_search_early) json["conclusive"] = true;
    if (record.elapsed) json["elapsed_us"] = record.elapsed->us;
    return json_line(json);
}

// Reads a line of the search's log, as to_json() or an older version has written it. `place` names
// that line in errors.
Result<RunRecord> parse_record(std::string_view text, const Place& place) {
    RunRecord record;
    auto errors = read_json(text, place, [&record](const Json& json) {
        record.run = {count_in(json.at("seed")), count_in(json.at("scenario"))};
        record.is_of_search = true;  // has_failed() depends on this
        scenarios::RunResult& result = record.result;
        result.seed = record.run.seed;
        if (json.at("verdict") != name_of(scenarios::Verdict::passed))
            result.fail_only_by(scenarios::finding_in(json));
        for (const Json& failure : json.value("failures", Json::array()))
            record.failures.push_back(failure_in_record(failure));
        // An older record has no list "failures", and describes its only failure in its own fields.
        if (record.has_failed() && record.failures.empty())
            record.failures = {failure_in_record(json)};
        record.passes_if_ignored = json.value("passes_behind", false);
        result.exemptions = exemptions_in(json, "exemptions");
        // An older record doesn't list its tolerated findings, and has only the flag "known".
        if (result.exemptions.empty() && json.value("known", false))
            result.exemptions = {{"known", "a finding", "it is known"}};
        result.figures.ended = Time{} + duration_in(json.at("simulated_us"));
        result.figures.answered = count_in(json.at("answered"));
        result.figures.committed = count_in(json.value("committed", 0U));
        read_run_coverage(json, result);
        record.has_feature_sample = json.value("watched", false);
        record.faults = json.value("faults", std::vector<std::string>());
        for (const std::string& warning : json.value("warnings", std::vector<std::string>()))
            result.warnings.push_back(scenarios::stored_warning(warning));
        if (json.contains("costs")) record.counts = counts_in(json["costs"]);
        if (json.contains("situations")) json["situations"].get_to(record.situations.emplace());
        record.ended_search_early = json.value("conclusive", false);
        if (json.contains("elapsed_us")) record.elapsed = duration_in(json["elapsed_us"]);
    });
    if (!errors.empty()) return errors;
    return record;
}

std::string to_json(const std::vector<Duration>& times) {
    Json json;
    for (const Duration time : times) json["real_us"].push_back(time.us);
    return json_line(json);
}

std::vector<Diagnostic> add_times(const std::string& name, std::vector<Duration>& times) {
    return read_json_file(name, [&times](const Json& json) {
        for (std::size_t i = 0; i < times.size(); ++i)
            times[i] = times[i] + duration_in(json.at("real_us").at(i));
    });
}

}  // namespace whitewater::campaign
