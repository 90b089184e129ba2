// Compares findings, and proposes variants of a failing scenario that are easier to believe.
#include "scenarios/shrink/convincing.hpp"

#include <algorithm>
#include <ranges>
#include <set>
#include <string>
#include <utility>

#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/swarm/step_writer.hpp"

namespace whitewater::scenarios {

namespace {

// Returns the keys of the last writes, the latest first.
std::vector<std::string> last_written_keys(const Draft& draft) {
    constexpr std::size_t most_keys = 3;
    std::vector<std::string> keys;
    for (const Draft::TimedStep& step : std::views::reverse(draft.steps))
        if (const auto* operation = std::get_if<ClientOperation>(&step.action))
            if (operation->kind != OperationKind::get && operation->kind != OperationKind::call &&
                keys.size() < most_keys && !std::ranges::contains(keys, operation->key))
                keys.push_back(operation->key);
    if (keys.empty()) keys.emplace_back("x");  // the first key of a load
    return keys;
}

Draft followed_by(Draft draft, Action action) {
    draft.steps.push_back({std::exchange(draft.rest, seconds(1)), std::move(action)});
    return draft;
}

// Adds up to three drafts that insert the write before the step `position`. In the first, all other
// steps keep their times. In the other two, one of the last steps comes as soon as the write is
// acknowledged, before any follower hears of the commit. A follower of libraft that had heard of it
// would shut down, and end the run.
void add_with_write(Draft draft, std::size_t position, ClientOperation put,
                    std::vector<Draft>& drafts) {
    const auto insert = [](Draft& into, std::size_t index, Draft::TimedStep step) {
        into.steps.insert(into.steps.begin() + static_cast<std::ptrdiff_t>(index), std::move(step));
    };
    // Drop the client's retries. A deposed leader would refuse one, and the client would stop
    // waiting for the answer to its first attempt.
    const OnLinks retries{{Who(put.client), put.via.value_or(Selector())}, MessageRule{}};
    insert(draft, position,
           {{}, FaultStep{.fault = retries, .lasting = seconds(2), .is_precaution = true}});
    insert(drafts.emplace_back(draft), position, {{}, put});
    // The other drafts wait for the write's outcome, which needs a name.
    put.name = "witness";
    insert(draft, position, {{}, put});
    const Outcome succeeded{};  // its default kind is `ok`
    const Await acknowledged{{HasOutcome{put.name, {succeeded}}, {}}, {}, seconds(2)};
    constexpr std::size_t most_variants = 2;
    std::size_t variants = 0;
    // The last step is the final read, which keeps its time.
    for (std::size_t i = draft.steps.size() - 2; i > position && variants < most_variants; --i) {
        if (draft.steps[i].after == Duration{}) continue;
        drafts.emplace_back(draft).steps[i].after = {};
        insert(drafts.back(), i, {{}, acknowledged});
        ++variants;
    }
}

}  // namespace

const Finding& gravest_of_failure(const RunResult& result) {
    const Finding* gravest = &result.findings.front();
    for (const Finding& finding : result.findings)
        if (finding.id == gravest->id && finding.gravity < gravest->gravity) gravest = &finding;
    return *gravest;
}

bool is_less_severe(const Finding& finding, const Finding& other) {
    return std::pair(finding.gravity, finding.subcase == Subcase::logged_read) >
           std::pair(other.gravity, other.subcase == Subcase::logged_read);
}

std::string first_hazard_in(const RunResult& result) {
    const Finding* first = nullptr;
    for (const Finding& finding : result.findings)
        if (finding.gravity == raft::Gravity::hazard &&
            (first == nullptr || finding.event < first->event))
            first = &finding;
    return first == nullptr ? "" : first->id;
}

const Finding* wrong_answer_in(const RunResult& result) {
    for (const Finding& finding : result.findings)
        if (finding.verdict == Verdict::not_linearizable) return &finding;
    return nullptr;
}

bool fails_any_raft(Scenario scenario, const Finding& finding) {
    if (finding.where.line == 0 || scenario.setup.application) return false;
    drop_mutation(scenario);
    RunOptions options;
    options.seed = scenario.setup.seed;
    const RunResult result = run(scenario, options);
    return !result.findings.empty() && result.findings.front().id == finding.id;
}

void make_put(ClientOperation& operation, const Draft& draft) {
    std::set<std::string> used;
    for (const Draft::TimedStep& step : draft.steps)
        if (const auto* other = std::get_if<ClientOperation>(&step.action))
            used.insert(other->value);
    std::size_t number = 1;
    while (used.contains(std::to_string(number))) ++number;
    operation.kind = OperationKind::put;
    operation.value = std::to_string(number);
}

// Returns up to two variants of the draft: one with empty logs at the start, and one with a crash
// in place of each wiped disk. A maintainer would doubt a failure that needs such unusual
// conditions.
std::vector<Draft> without_preset_logs_or_wipes(const Draft& draft) {
    std::vector<Draft> drafts;
    if (!draft.setup.logs.empty()) drafts.emplace_back(draft).setup.logs.clear();
    Draft crashing = draft;
    bool has_wipe = false;
    for (Draft::TimedStep& step : crashing.steps) {
        auto* on_machines = fault_in<OnMachines>(step.action);
        if (on_machines == nullptr || !std::holds_alternative<Wipe>(on_machines->fault)) continue;
        on_machines->fault = Crash{};
        has_wipe = true;
    }
    if (has_wipe) drafts.push_back(std::move(crashing));
    return drafts;
}

// Returns one variant for each crash that can be made gentler: a power loss becomes a `kill`, and a
// `kill` becomes a `stop`. A failure that survives this doesn't depend on our model of a disk.
std::vector<Draft> with_gentler_crashes(const Draft& draft) {
    std::vector<Draft> drafts;
    Draft gentler = draft;
    for (Draft::TimedStep& step : gentler.steps) {
        auto* on_machines = fault_in<OnMachines>(step.action);
        auto* crash = on_machines != nullptr ? std::get_if<Crash>(&on_machines->fault) : nullptr;
        if (crash == nullptr || crash->style == CrashStyle::stopped) continue;
        const bool is_kill = crash->style == CrashStyle::killed;
        // `stop` can have neither a moment nor a duration.
        if (is_kill && (crash->at || std::get<FaultStep>(step.action).lasting)) continue;
        const auto original_style =
            std::exchange(crash->style, is_kill ? CrashStyle::stopped : CrashStyle::killed);
        drafts.push_back(gentler);
        // Undo the change, so that each variant differs from the draft in only one crash.
        crash->style = original_style;
    }
    return drafts;
}

// Returns variants that end with a read, so that a client sees the lost write. Each of the last
// written keys is read in three ways: by c1, by a new client a second later, and by that client
// after `heal`. The new client asks `server`, unless that is nobody.
std::vector<Draft> with_final_read(const Draft& draft, NodeId server) {
    std::vector<Draft> drafts;
    for (const std::string& key : last_written_keys(draft)) {
        ClientOperation get;
        get.client = client(1);
        get.key = key;
        drafts.push_back(followed_by(draft, get));
        // c1 may still wait for an answer, or ask the old leader, which has the write.
        Draft later = draft;
        later.rest = later.rest + seconds(1);
        get.client = client(++later.setup.clients);
        if (server != nobody) get.via = Who(server);
        drafts.push_back(followed_by(later, get));
        drafts.push_back(followed_by(followed_by(later, FaultStep{Heal{}}), get));
    }
    return drafts;
}

// Returns variants in which a new client writes a new key before some step, and reads it at the
// end. They try each position, server, and seed, in the hope that one write gets lost. The client
// asks only one server. An ordinary client retries: in Figure 8 of the Raft paper, c1 sends its
// write to both leaders, so it survives whichever entry is lost.
std::vector<Draft> with_write_and_final_read(const Draft& draft) {
    constexpr std::size_t most_drafts = 500;
    if (draft.setup.clients >= max_clients) return {};
    ClientOperation get;
    get.client = client(draft.setup.clients + 1);
    get.key = std::string(1, 'w');
    Draft reading = followed_by(draft, get);
    ++reading.setup.clients;
    ClientOperation put = get;
    make_put(put, draft);
    std::vector<Draft> drafts;
    // The first pass keeps the draft's own seed, and later ones use 1, 2, and so on. Each pass
    // begins with the latest position.
    for (std::uint64_t seed = 1; drafts.size() < most_drafts; reading.setup.seed = seed++)
        for (std::size_t position = reading.steps.size();
             position-- > 0 && drafts.size() < most_drafts;)
            for (const NodeId server : NodeSet::first(draft.setup.nodes)) {
                put.via = Who(server);
                add_with_write(reading, position, put, drafts);
            }
    return drafts;
}

}  // namespace whitewater::scenarios
