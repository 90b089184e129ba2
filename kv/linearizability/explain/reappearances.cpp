// Counts how often a value came back, and the writes that can have caused it.
#include "kv/linearizability/explain/sentence.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <ranges>
#include <vector>

#include "kv/linearizability/explain/observed.hpp"
#include "sim/base/text.hpp"

namespace whitewater::linearizability {
namespace {

// At most this many reappearances are examined.
constexpr std::size_t max_reappearances = 8;
// Limits on the search for the values that the key can have held.
constexpr std::size_t max_held = 100;
constexpr std::size_t max_reappearance_rounds = 10;

// The evidence of the key's operations about one value, until the culprit returned.
class Reappearances {
  public:
    Reappearances(const History& history, const Reduced& reduced, NamedWrites* origins)
        : history_(history),
          origins_(origins),
          culprit_(history.operations()[reduced.turn.culprit]),
          value_(value_shown(culprit_)) {
        for (const OperationRef& ref : reduced.turn.until_culprit.refs)
            all_.push_back(&history.operations()[ref.operation]);
    }

    std::string text() {
        const Operation* present = &culprit_;
        while (reappearances_.size() < max_reappearances && present != nullptr) {
            const Operation* absent = latest_before(*present, &Reappearances::shows_another);
            if (absent == nullptr && value_ == history_.initial()) return {};
            const Operation& first = first_after(absent, *present);
            reappearances_.push_back({absent, &first, held_between(absent, first)});
            gather_writers();
            if (writers_.size() < reappearances_.size()) return sentence();
            if (absent == nullptr) return {};
            const bool showed_it = shows(*absent);  // a cas found it before it took effect
            present = showed_it ? absent : latest_before(*absent, &Reappearances::shows);
        }
        return {};
    }

  private:
    // The key did not hold the value at some moment of `absent` (or at first, if that is nullptr),
    // but it did at some later moment of `present`. Until the value came back, the key held only
    // values in `held`, which is sorted. nullopt means that these are unknown.
    struct Reappearance {
        const Operation* absent;
        const Operation* present;
        std::optional<std::vector<Value>> held;
    };

    bool is_over(const Operation& operation) const {
        return operation.return_position <= culprit_.return_position;
    }
    bool shows(const Operation& operation) const {
        return is_over(operation) && shows_value(operation) && value_shown(operation) == value_;
    }
    bool shows_another(const Operation& operation) const {
        if (!is_over(operation)) return false;
        if (operation.response.outcome == Outcome::failed) return operation.request.expects(value_);
        return (took_effect(operation) && !could_leave(operation, value_)) ||
               (shows_value(operation) && value_shown(operation) != value_);
    }

    // Returns the operation that was called last among those that satisfy `is_one` and had returned
    // before `later` was called.
    const Operation* latest_before(const Operation& later,
                                   bool (Reappearances::*is_one)(const Operation&) const) const {
        const Operation* latest = nullptr;
        for (const Operation* operation : all_)
            if (operation->return_position < later.call_position && (this->*is_one)(*operation) &&
                (latest == nullptr || latest->call_position < operation->call_position))
                latest = operation;
        return latest;
    }

    // Returns the operation that returned first among those that show the value and were called
    // after `absent` had returned. This is `present` or an earlier one.
    const Operation& first_after(const Operation* absent, const Operation& present) const {
        const Operation* first = &present;
        for (const Operation* operation : all_)
            if ((absent == nullptr || operation->call_position > absent->return_position) &&
                shows(*operation) && operation->return_position < first->return_position)
                first = operation;
        return *first;
    }

    // Returns true if the operation can have taken effect between the two moments.
    static bool is_between(const Operation& operation, const Operation* absent,
                           const Operation& present) {
        return operation.call_position < present.return_position &&
               (absent == nullptr || operation.return_position > absent->call_position);
    }
    static bool can_make(const Operation& operation, const Value& value) {
        return could_leave(operation, value) && !expects(operation, value);
    }

    void gather_writers() {
        writers_.clear();
        blocked_.clear();
        for (const Operation* operation : all_) {
            if (!can_make(*operation, value_)) continue;
            bool is_there = false;
            bool is_of_use = false;
            for (const Reappearance& reappearance : reappearances_) {
                if (!is_between(*operation, reappearance.absent, *reappearance.present)) continue;
                is_there = true;
                is_of_use = is_of_use || can_find_what_it_needs(*operation, reappearance);
            }
            if (is_of_use) writers_.push_back(operation);
            if (is_there && !is_of_use) blocked_.push_back(operation);
        }
    }

    // Returns false for a cas that can't have found the value it expects, so that it changed
    // nothing.
    static bool can_find_what_it_needs(const Operation& operation,
                                       const Reappearance& reappearance) {
        const RequestView& request = operation.request;
        return request.kind != Kind::cas || !reappearance.held ||
               std::ranges::binary_search(*reappearance.held, request.expected_value());
    }

    // Returns what the key can have held from the moment of `absent` on, before the value came
    // back: its value at that moment, what was written since, and what cas made of that.
    std::optional<std::vector<Value>> held_between(const Operation* absent,
                                                   const Operation& present) const {
        const std::optional<Value> first = value_at_absence(absent);
        if (!first) return std::nullopt;
        std::vector<Value> held = {*first};
        for (std::size_t round = 0; round < max_reappearance_rounds; ++round) {
            const std::size_t before = held.size();
            for (const Operation* operation : all_) {
                if (!may_have_taken_effect(*operation) || !is_between(*operation, absent, present))
                    continue;
                const RequestView& request = operation->request;
                if (request.kind == Kind::append) return std::nullopt;
                const Value left = request.kind == Kind::remove ? Value() : Value(request.argument);
                const auto place = std::ranges::lower_bound(held, left);
                const bool is_new = left != value_ && (place == held.end() || *place != left);
                const bool can_take_effect =
                    request.kind != Kind::cas ||
                    std::ranges::binary_search(held, request.expected_value());
                if (is_new && can_take_effect) held.insert(place, left);
            }
            if (held.size() == before) return held;
            if (held.size() > max_held) break;
        }
        return std::nullopt;
    }

    // Returns what the key held at the moment when it did not hold the value, or nullopt if that is
    // unknown.
    std::optional<Value> value_at_absence(const Operation* moment) const {
        if (moment == nullptr) return history_.initial();
        const Operation& absent = *moment;
        const RequestView& request = absent.request;
        if (took_effect(absent) && !could_leave(absent, value_)) {
            if (request.kind == Kind::append) return std::nullopt;
            return request.kind == Kind::remove ? Value() : Value(request.argument);
        }
        if (shows_value(absent)) return value_shown(absent);
        return std::nullopt;
    }

    std::string sentence() const {
        const std::string answer = answer_text(history_, culprit_);
        const std::string key = printable(culprit_.request.key);
        if (reappearances_.size() == 1 && reappearances_[0].absent != nullptr)
            return fmt::format(
                "{}, but {}, {}, and nothing could have {}{}", answer,
                answer_text(history_, *reappearances_[0].absent),
                before_call_text(history_, *reappearances_[0].absent, culprit_),
                value_ ? "set it to " + describe(value_) + " after that" : "removed it after that",
                blocked_text());
        std::string text = fmt::format("{}, but by then {} must have {}", answer, key,
                                       value_ ? "become " + describe(value_) : "been removed");
        if (reappearances_.size() == 2) text += " twice";
        if (reappearances_.size() > 2) text += fmt::format(" {} times", reappearances_.size());
        text += ": ";
        for (const auto& reappearance : std::views::reverse(reappearances_))
            text += text_of(reappearance) + "; ";
        return fmt::format("{}and {} could have done that{}{}", text, count_text(), writers_text(),
                           blocked_text());
    }

    std::string text_of(const Reappearance& reappearance) const {
        const std::string then = reappearance.present == &culprit_
                                     ? noun_for(culprit_) + " returned"
                                     : answer_text(history_, *reappearance.present);
        if (reappearance.absent == nullptr) return "before " + then;
        return fmt::format("after {} and before {}", moment_text(*reappearance.absent), then);
    }

    // Names the moment at which the operation took effect. That was before its answer, and a write
    // may have come between the two.
    std::string moment_text(const Operation& absent) const {
        const std::string effect =
            took_effect(absent) ? "took effect" : "saw " + describe(value_shown(absent));
        return fmt::format("{} {} (answered at {})", describe(absent), effect,
                           history_.when(absent.return_time));
    }

    std::string count_text() const {
        if (writers_.empty()) return "nothing";
        return writers_.size() == 1 ? "only one operation"
                                    : fmt::format("only {} operations", writers_.size());
    }

    std::string writers_text() const {
        std::string text;
        for (const Operation* writer : writers_)
            text += fmt::format("{}{}, called at {}", text.empty() ? ": " : "; ",
                                origin_text(*writer, origins_), history_.when(writer->call_time));
        return text;
    }

    // Describes cas that would have written the value if they had found what they expected.
    std::string blocked_text() const {
        if (blocked_.empty()) return {};
        const Operation& cas = *blocked_.front();
        const std::string key = printable(culprit_.request.key);
        if (blocked_.size() == 1)
            return fmt::format("; {}, called at {}, could not, because {} did not hold {} then",
                               describe(cas), history_.when(cas.call_time), key,
                               describe(cas.request.expected_value()));
        return fmt::format(
            "; {} cas, such as {}, could not, because {} did not hold the values that they "
            "expected",
            blocked_.size(), describe(cas), key);
    }

    const History& history_;
    NamedWrites* origins_;
    const Operation& culprit_;
    const Value value_;
    std::vector<const Operation*> all_;  // those on the key, called before the culprit returned
    std::vector<Reappearance> reappearances_;  // the latest first
    std::vector<const Operation*> writers_;    // they can have brought the value back at least once
    std::vector<const Operation*> blocked_;    // cas that were in time but changed nothing
};

}  // namespace

std::string came_back_too_often(const History& history, const Reduced& reduced,
                                NamedWrites* origins) {
    return Reappearances(history, reduced, origins).text();
}

}  // namespace whitewater::linearizability
