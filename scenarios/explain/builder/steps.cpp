// Merges, sorts, and selects steps, and joins their statements into sentences.
#include "scenarios/explain/builder/steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <tuple>

#include "scenarios/explain/statements/event_sentences.hpp"

namespace whitewater::explain {

namespace {

using Topic = Statement::Topic;

// Returns true for two crashes, or two restarts.
bool are_crashes_or_restarts(const Statement& one, const Statement& other) {
    const sim::Record& event = one.subject().record;
    return one.topic == Topic::event && other.topic == Topic::event &&
           event.kind == other.subject().record.kind &&
           (event.kind == sim::Kind::crash || has_kind(event, TraceKind::recovered));
}

// A power cut is one step, and the consequences of an event belong to the step of that event.
bool belong_together(const Step& before, const Step& after) {
    const Statement& first = before.statements.front();
    const Statement& second = after.statements.front();
    if (are_crashes_or_restarts(first, second))
        return first.subject().record.time == second.subject().record.time;
    const bool is_consequence = second.topic == Topic::fate || second.topic == Topic::consequence ||
                                second.topic == Topic::contradiction;
    return is_consequence && first.seq == second.seq;
}

bool say_the_same(const Statement& one, const Statement& other) {
    return one.seq == other.seq && one.text == other.text;
}

// An operation takes effect when its entry is applied.
bool is_implied(const Statement& statement, const Statement& earlier) {
    const bool is_effect =
        statement.topic == Topic::fate && has_kind(statement.subject().record, TraceKind::applied);
    return say_the_same(statement, earlier) ||
           (is_effect && earlier.topic == Topic::event && earlier.seq == statement.seq);
}

// Moves the statements into the violation's step, except those that its sentence repeats.
void take_over(Step& step, Step& violation) {
    const sim::Seq seq = violation.seq();
    std::vector<Statement>& all = violation.statements;
    auto place = all.begin();
    for (Statement& statement : step.statements) {
        const auto kind = static_cast<TraceKind>(statement.subject().record.kind);
        const bool is_repeated = kind == TraceKind::configured || kind == TraceKind::committed ||
                                 kind == TraceKind::snapshot_taken || kind == TraceKind::voted;
        if (statement.seq == seq && !(statement.topic == Topic::event && is_repeated))
            place = all.insert(place, statement) + 1;
    }
    // The first statement must be about the step's event, so the others come last.
    for (Statement& statement : step.statements)
        if (statement.seq != seq) all.push_back(std::move(statement));
    step.statements.clear();
}

// Returns true if the two differ only in their server.
bool are_alike(const Statement& one, const Statement& other) {
    if (one.topic == Topic::loss) return other.topic == Topic::loss && one.entries == other.entries;
    if (!are_crashes_or_restarts(one, other)) return false;
    const sim::Record& first = one.subject().record;
    const sim::Record& second = other.subject().record;
    if (first.kind == sim::Kind::crash) return first.label == second.label;
    return std::tuple(first.term, first.peer, first.a) ==
           std::tuple(second.term, second.peer, second.a);
}

// Returns the statement's sentence for all of `servers`, or its own text if there are none.
std::string words_for_all(NodeSet servers, const Statement& statement) {
    if (servers.is_empty()) return statement.text;
    if (statement.topic == Topic::loss)
        return fmt::format("As a result, {} lost {}.", list_of(servers),
                           kv::name(statement.entries.front()));
    const sim::Record& event = statement.subject().record;
    return event.kind == sim::Kind::crash ? crash_sentence(servers, event)
                                          : restart_sentence(servers, event);
}

// `cause` is the scenario's step whose words come right before these; null if there is none.
std::string sentences_of(std::vector<const Statement*> statements, const CitedEvent* cause) {
    std::string text;
    std::optional<Time> time;  // of the last event in `text`
    while (!statements.empty()) {
        const Statement& next = *statements.front();
        NodeSet servers;
        std::erase_if(statements, [&](const Statement* other) {
            const bool is_alike = are_alike(next, *other);
            if (is_alike) servers.insert(other->subject().record.node);
            return is_alike || other == &next;
        });
        const sim::Record& event = next.subject().record;
        const bool is_event = next.topic == Topic::event;
        const bool is_direct = is_event && cause != nullptr && event.cause == cause->record.seq;
        const std::string words =
            is_direct ? sentence_after(*cause, next.subject()) : words_for_all(servers, next);
        if (words.empty()) continue;
        if (!text.empty()) text += " ";
        // A report puts one time before a step, which may have an append and its later answer.
        if (is_event && time && *time != event.time)
            text += fmt::format("At {}: ", to_text(event.time));
        if (is_event) time = event.time;
        text += words;
    }
    return text;
}

}  // namespace

std::string words_of(const Step& step) {
    std::vector<std::string> steps;  // of the scenario
    const CitedEvent* last_step = nullptr;
    std::vector<const Statement*> others;
    for (const Statement& statement : step.statements) {
        if (statement.topic != Topic::step) {
            others.push_back(&statement);
            continue;
        }
        steps.push_back(statement.text);
        last_step = &statement.subject();
    }
    std::string text = sentences_of(std::move(others), last_step);
    if (last_step == nullptr) return text;
    if (text.empty() && step_kind(last_step->record) == StepKind::operation)
        text = "The client had to finish an earlier operation first.";
    return fmt::format("{} {}{}{}", kv::plural("Step", steps.size()), kv::joined(steps),
                       text.empty() ? "." : ": ", text);
}

std::vector<Step> without_repetition(std::vector<Step> steps) {
    for (std::size_t i = 1; i < steps.size(); ++i) {
        if (steps[i].topic() != Topic::violation) continue;
        const auto is_about_it = [&](const Step& step) {
            return !step.statements.empty() && step.seq() == steps[i].seq();
        };
        for (std::size_t j = i; j > 0 && is_about_it(steps[j - 1]); --j)
            take_over(steps[j - 1], steps[i]);
    }
    std::vector<Statement> made;
    for (Step& step : steps) {
        std::erase_if(step.statements, [&](const Statement& statement) {
            const bool is_made = std::ranges::any_of(
                made, [&](const auto& earlier) { return is_implied(statement, earlier); });
            made.push_back(statement);
            return is_made;
        });
    }
    std::erase_if(steps, [](const Step& step) { return step.statements.empty(); });
    return steps;
}

void Steps::add(Step::Importance importance, std::vector<Statement> statements) {
    Step added{std::move(statements), importance};
    const auto same = std::ranges::find_if(steps_, [&](const Step& step) {
        return step.seq() == added.seq() && step.topic() == added.topic();
    });
    if (same == steps_.end()) return steps_.push_back(std::move(added));
    same->importance = std::max(same->importance, importance);
    for (Statement& statement : added.statements) {
        const auto says_it = [&](const Statement& known) { return say_the_same(known, statement); };
        if (std::ranges::none_of(same->statements, says_it))
            same->statements.push_back(std::move(statement));
    }
}

std::vector<Step> Steps::in_order() const {
    std::vector<Step> sorted = steps_;
    // add() has merged the steps that are equal in both.
    std::ranges::sort(sorted, {},
                      [](const Step& step) { return std::pair(step.seq(), step.topic()); });
    const auto part_of = [this](const Step& step) {
        return std::ranges::lower_bound(borders_, step.seq());
    };
    std::vector<Step> merged;
    for (Step& step : sorted) {
        if (merged.empty() || !belong_together(merged.back(), step) ||
            part_of(merged.back()) != part_of(step)) {
            merged.push_back(std::move(step));
            continue;
        }
        Step& last = merged.back();
        last.importance = std::max(last.importance, step.importance);
        for (Statement& statement : step.statements)
            last.statements.push_back(std::move(statement));
    }
    return merged;
}

std::vector<Step> Steps::most_important(std::size_t max) const {
    std::vector<Step> steps = in_order();
    using enum Step::Importance;
    for (const Step::Importance importance : {context, detail, essential}) {
        while (steps.size() > max) {
            const auto last = std::ranges::find_last(steps, importance, &Step::importance);
            if (last.empty()) break;
            steps.erase(last.begin());
        }
    }
    return steps;
}

}  // namespace whitewater::explain
