// Feeds the calls of a test to the runner, and decides when its body has to end.
#include "scenarios/testing/live/case.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/language/hints/hints.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/testing/assertion.hpp"
#include "scenarios/testing/counterexample.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/text.hpp"

namespace whitewater::test::detail {

namespace {

// Unwinds the body. It is no std::exception, so a test doesn't catch it by accident.
struct CaseIsOver {};

// Returns why the runner would have to know the step before the run begins, or "".
std::string_view why_not_live(const scenarios::Step& step) {
    if (std::holds_alternative<scenarios::Repeat>(step.action)) return "write a loop in C++";
    if (new_settings_in(step) != nullptr) return "put the settings into Options::setup";
    const scenarios::Condition* condition = condition_of(step);
    const auto* count =
        condition == nullptr ? nullptr : std::get_if<scenarios::MessageCount>(&condition->test);
    if (count != nullptr && count->since != Time{})
        return "name the time with the step 'let start = now', and write 'since start'";
    return "";
}

// The place of the mistake in the recording would mean nothing to the reader.
std::string without_place(const Diagnostic& mistake) {
    const std::string text = to_text(mistake);
    return printable(mistake.message) + text.substr(text.find('\n'));
}

}  // namespace

Objection::Kind kind_of_obstacle(const scenarios::Scenario& scenario) {
    const bool tests_only_service = scenario.setup.application && !testing::raft_under_test().guest;
    return tests_only_service ? Objection::Kind::mistake : Objection::Kind::skip;
}

Case::Case(scenarios::Scenario start, SharedByCases& shared)
    : start_(std::move(start)),
      shared_(shared),
      recording_(start_, shared.steps_so_far),
      options_(watching_options()),
      loop_(start_, options_) {
    end_.last_call = shared.caller;
}

scenarios::RunOptions Case::watching_options() {
    scenarios::RunOptions options = testing::run_options();
    options.seed = start_.setup.seed;
    options.observer = &observations_;
    options.watch = [this, watch = options.watch](const kv::Cluster& cluster) {
        if (watch) watch(cluster);
        check_predicates();
    };
    return options;
}

CaseEnd Case::run(const std::function<void(Cluster&)>& body) {
    advance([this] { return loop_.begin(); });
    play(body);
    // The predicates may refer to the body's variables, which are gone.
    invariants_.clear();
    goals_.clear();
    if (!has_finished())
        play([this](Cluster& cluster) { cluster.await_background(end_.last_call); });
    finish();
    end_.recording = recording_.scenario();
    label(end_.recording);
    if (must_run_again_) end_.result.reset();
    return std::move(end_);
}

void Case::play(const std::function<void(Cluster&)>& part) {
    try {
        end_if_over();
        Cluster cluster(*this);
        part(cluster);
    } catch (...) {
        note_exception();
    }
}

void Case::object(Objection objection) {
    if (end_.objection.kind != Objection::Kind::none) return;
    end_.objection = std::move(objection);
    if (end_.objection.kind != Objection::Kind::failure) return;
    testing::find_place_in_message(end_.objection);
    end_.assertion = loop_.found_now(scenarios::make_finding(scenarios::Verdict::expectation,
                                                             scenarios::failed_property,
                                                             testing::in_one_line(end_.objection)));
    end_.assertion.sentence.insert(0, "at " + to_text(end_.assertion.at) + ", ");
}

void Case::end_with(Objection::Kind kind, const std::string& message, Caller caller) {
    object({kind, message, caller.file, caller.line});
    throw CaseIsOver{};
}

void Case::note_exception() {
    try {
        throw;
    } catch (const CaseIsOver&) {
        return;
    } catch (...) {
        object(shared_.current_exception());
    }
}

void Case::end_if_over() const {
    if (has_run_ended_ || end_.objection.kind != Objection::Kind::none) throw CaseIsOver{};
}

void Case::begin_action(Caller caller) {
    if (is_in_predicate_) refuse("a predicate must not act on the cluster", caller);
    if (end_.result)
        refuse(
            "recover() has ended the run, so only queries such as value() may follow; to "
            "continue after faults, call heal(), restart(node), and await_convergence()",
            caller);
    end_if_over();
    end_.last_call = caller;
}

// Calls the runner. If that throws, an ordinary run of the recording will say what went wrong.
void Case::advance(const std::function<bool()>& goes_on) {
    activity().is_simulating = true;  // the body itself may take any time
    try {
        if (!goes_on()) has_run_ended_ = true;
    } catch (const std::exception&) {
        has_run_ended_ = true;
        must_run_again_ = true;
    }
    activity().is_simulating = false;
}

std::vector<scenarios::Step> Case::require(const std::string& lines, Caller caller) {
    Result<std::vector<scenarios::Step>> steps = recording_.parse(lines);
    if (!steps) refuse(without_place(steps.errors().front()), caller);
    if (steps->empty()) refuse("this is no step", caller);
    for (const scenarios::Step& step : *steps) check_step(step, caller);
    return std::move(*steps);
}

void Case::check_step(const scenarios::Step& step, Caller caller) {
    // The needs of a change of members depend on the earlier ones.
    const bool is_request = std::holds_alternative<scenarios::Administration>(step.action);
    scenarios::Scenario scenario = is_request ? recording() : start_;
    scenario.steps.push_back(step);
    for (scenarios::Step& unplaced : scenario.steps) unplaced.at = {};
    if (scenario.setup.application && mixes_versions(scenario))
        refuse(fmt::format("'{}' changes the version of a Raft; to test an upgrade of your "
                           "service, set Options::upgrade_from",
                           step.text),
               caller);
    if (const std::string reason = testing::run_options().raft.obstacle(scenario); !reason.empty())
        end_with(kind_of_obstacle(scenario), reason, caller);
    if (const auto mistakes = testing::mistakes_for_raft(scenario); !mistakes.empty())
        refuse(mistakes.front().message, caller);
    if (const std::string_view instead = why_not_live(step); !instead.empty())
        refuse(fmt::format("'{}' works only in a scenario file; {}", step.text, instead), caller);
}

void Case::perform(const std::string& lines, Caller caller) {
    begin_action(caller);
    for (const scenarios::Step& step : require(lines, caller)) {
        record_and_run(step, caller);
        end_if_over();
    }
}

void Case::record_and_run(const scenarios::Step& step, Caller caller) {
    recording_.add(step, caller);
    if (!has_run_ended_) advance([&] { return loop_.perform(recording().steps.back()); });
    check_predicates();
    if (recording().steps.size() == scenarios::max_live_steps)
        object({Objection::Kind::mistake,
                fmt::format("a case must have fewer than {} steps", scenarios::max_live_steps),
                caller.file, caller.line});
}

// A predicate has no text, so the wait is recorded as an `at` step. That step begins after the
// first event of its microsecond, but the predicate may have needed the third. So it names the next
// microsecond, and the wait goes on in the rare case that the predicate is false again by then.
bool Case::wait_until(const Predicate& predicate, whitewater::Duration timeout, Caller caller) {
    begin_action(caller);
    require("wait " + to_text(timeout), caller);  // refuses a negative or a huge one
    const Time end = cluster().world().now() + timeout;
    const auto step_after = [this](Time time) {
        return "at " + to_text(Time{} + (time - loop_.origin()) + microseconds(1));
    };
    const auto is_over = [&] {
        return evaluate(predicate) || end_.objection.kind != Objection::Kind::none;
    };
    while (!is_over()) {
        if (cluster().world().now() >= end) return false;
        Cluster view(*this);
        const std::optional<Duration> due = background_.advance(view);
        const Time wake = due ? std::min(end, Time{due->count()}) : end;
        recording_.foresee(step_after(wake));
        advance([&] { return loop_.wait_until(is_over, wake); });
        const std::string line = step_after(has_run_ended_ ? wake : cluster().world().now());
        record_and_run(recording_.parse(line).value().front(), caller);
        end_if_over();
    }
    end_if_over();
    return true;
}

void Case::wait_for_clients(const Predicate& have_ended, Caller caller) {
    while (!wait_until(have_ended, seconds(600), caller)) {
    }
}

void Case::confirm(std::size_t step, const scenarios::Outcome& outcome) {
    end_if_over();
    const auto& call = std::get<scenarios::ClientOperation>(recording().steps.at(step).action);
    if (call.outcomes.empty()) return;  // an outcome would make the step wait
    const bool is_weaker = outcome.kind == scenarios::Outcome::Kind::any_answer &&
                           call.outcomes.front().kind != scenarios::Outcome::Kind::any_outcome;
    if (!is_weaker) recording_.demand(step, outcome);
}

// The live run has gone on after this operation, whereas the recording now fails there.
void Case::refute(std::size_t step, const scenarios::Outcome& outcome, Caller caller) {
    end_if_over();
    if (std::get<scenarios::ClientOperation>(recording().steps.at(step).action).outcomes.empty()) {
        recording_.expect(step, outcome, caller);
    } else {
        recording_.demand(step, outcome);
        recording_.cut_after(step);
    }
    end_.last_call = caller;
    has_run_ended_ = true;
    must_run_again_ = true;
    throw CaseIsOver{};
}

void Case::always(const std::string& description, Predicate predicate, Caller caller) {
    begin_action(caller);
    invariants_.push_back({description, std::move(predicate), caller});
    check_predicates();
}

void Case::sometimes(const std::string& description, Predicate predicate, Caller caller) {
    begin_action(caller);
    const std::string words = fmt::format("sometimes \"{}\" was true", printable(description));
    Goal& goal = shared_.goals.try_emplace(words, Goal{caller}).first->second;
    goals_.push_back({&goal, std::move(predicate)});
    check_predicates();
}

// Returns false if the predicate throws, which is an objection of its own.
bool Case::evaluate(const Predicate& predicate) {
    bool holds = false;
    is_in_predicate_ = true;
    try {
        holds = predicate(Cluster(*this));
    } catch (...) {
        note_exception();
    }
    is_in_predicate_ = false;
    return holds;
}

void Case::check_predicates() {
    if (end_.objection.kind != Objection::Kind::none) return;
    for (const Invariant& invariant : invariants_)
        if (!evaluate(invariant.holds))
            object({Objection::Kind::failure,
                    fmt::format("always \"{}\" is violated", invariant.description),
                    invariant.caller.file, invariant.caller.line});
    for (const OpenGoal& open : goals_)
        if (Goal& goal = *open.goal; !goal.is_reached && !goal.is_reached_in_this_case)
            goal.is_reached_in_this_case = evaluate(open.holds);
}

void Case::recover(Caller caller) {
    begin_action(caller);
    Cluster(*this).await_background(caller);
    finish();
    // The body may rely on a recovery, but the run may have ended without one.
    if (!end_.result || !testing::has_reached_its_end(*end_.result)) has_run_ended_ = true;
    end_if_over();
}

void Case::finish() {
    if (end_.result || must_run_again_) return;
    if (recording().steps.empty())  // a scenario needs a step
        record_and_run(recording_.parse("wait 0s").value().front(), end_.last_call);
    advance([this] {
        end_.result = loop_.finish();
        return true;
    });
}

// Parses one call at a time, and keeps the steps both as values and as text.

namespace {

bool defines_name(const scenarios::Action& action) {
    if (const auto* await = std::get_if<scenarios::Await>(&action)) return await->name.has_value();
    if (const auto* call = std::get_if<scenarios::ClientOperation>(&action))
        return !call->name.empty();
    return std::holds_alternative<scenarios::Let>(action);
}

}  // namespace

Recording::Recording(const scenarios::Scenario& start, std::string& text)
    : scenario_(start),
      text_(text = print(start) + "\n"),
      added_size_(text.size()),
      lines_(static_cast<int>(std::ranges::count(text, '\n'))) {
    foresee("wait 0s");  // a scenario needs a step
}

// Parsing the whole recording for each call would take quadratic time. That is done only for a
// mistake, because the hints need the setup, too.
Result<std::vector<scenarios::Step>> Recording::parse(const std::string& lines) const {
    // After a step, `lines` can't change the setup. A service's calls may have any size.
    const std::string before =
        (scenario_.setup.application ? "application any\n" : "") + definitions_ + "wait 0s\n";
    Result<scenarios::Scenario> parsed = scenarios::parse(
        before + lines, "", [this](scenarios::Setup& setup) { setup = scenario_.setup; });
    if (!parsed) {
        const std::string whole = text_.substr(0, added_size_) + "wait 0s\n" + lines;
        const Result<scenarios::Scenario> hinted = scenarios::parse_with_hints(whole, "");
        return hinted ? parsed.errors() : hinted.errors();
    }
    std::vector<scenarios::Step>& steps = parsed->steps;
    const auto earlier = std::ranges::count(definitions_, '\n') + 1;
    steps.erase(steps.begin(), steps.begin() + earlier);
    return std::move(steps);
}

void Recording::add(scenarios::Step step, Caller caller) {
    step.layout = {.above = {}, .beside = "# " + testing::place_text(caller.file, caller.line)};
    // The runner tells two equal faults apart by their lines.
    step.at.line = ++lines_;
    if (auto* chaos = std::get_if<scenarios::Chaos>(&step.action))
        for (scenarios::ChaosClause& clause : chaos->clauses) {
            clause.at.line = ++lines_;
            clause.layout = {};
        }
    if (defines_name(step.action)) definitions_ += step.text + "\n";
    text_.resize(added_size_);
    scenarios::Scenario alone;
    alone.steps = {step};
    text_ += print(alone);
    added_size_ = text_.size();
    scenario_.steps.push_back(std::move(step));
}

void Recording::foresee(const std::string& line) {
    text_.resize(added_size_);
    text_ += line + "\n";
}

void Recording::demand(std::size_t step, const scenarios::Outcome& outcome) {
    std::get<scenarios::ClientOperation>(scenario_.steps.at(step).action).outcomes = {outcome};
}

void Recording::expect(std::size_t step, const scenarios::Outcome& outcome, Caller caller) {
    const std::string name = fmt::format("operation{}", step + 1);
    std::get<scenarios::ClientOperation>(scenario_.steps.at(step).action).name = name;
    scenarios::Step check;
    check.action = scenarios::Expect{{scenarios::HasOutcome{name, {outcome}}, {}}};
    add(std::move(check), caller);
}

void Recording::cut_after(std::size_t step) {
    scenario_.steps.resize(step + 1);
}

}  // namespace whitewater::test::detail
