// Describes a violation by the most specific sentence that is true.
#include "kv/linearizability/explain/sentence.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kv/linearizability/explain/observed.hpp"
#include "sim/base/text.hpp"

namespace whitewater::linearizability {

namespace {

// Returns true if an answer with this value could be due to the write.
bool shows(const Value& value, const RequestView& write) {
    if (write.kind == Kind::remove) return !value;
    return value && value->contains(write.argument);
}

class SentenceBuilder {
  public:
    SentenceBuilder(const History& history, const KeyOperations& all, const Reduced& reduced)
        : history_(history),
          all_(all),
          reduced_(reduced),
          culprit_(operation(reduced.turn.culprit)),
          answer_(answer_text(history, culprit_)),
          value_(shows_value(culprit_) ? value_shown(culprit_) : Value()) {
        for (const OperationRef& ref : reduced.turn.until_culprit.refs) {
            const Operation& other = operation(ref.operation);
            if (!could_leave(other, value_)) continue;
            if (expects(other, value_))  // it needs the value, so it can't bring it back
                has_cas_to_itself_ = true;
            else
                ended_ = std::max(ended_, other.return_position);
        }
    }

    std::optional<std::uint32_t> write_to(Violation& violation) {
        violation.sentence = best_sentence();
        violation.headline = headline_.empty() ? violation.sentence : headline_;
        violation.origins = origins_;
        violation.is_stale_read = is_stale_read_;
        if (!reduced_.is_minimal)
            violation.sentence += fmt::format(
                " (these {} answers contradict each other; a smaller set may do so, too, but the "
                "budget for the explanation ran out before it was found)",
                reduced_.core.size() + reduced_.superseded.size());
        return contradicted_by_;
    }

  private:
    std::string best_sentence() {
        std::string text;
        if (culprit_.response.outcome == Outcome::failed) text = failed_on_what_it_expected();
        if (shows_value(culprit_)) text = about_the_value();
        return text.empty() ? does_not_fit() : text;
    }

    // Returns the first of these sentences that is true, or an empty one.
    std::string about_the_value() {
        std::string text = contradicts_itself();
        if (text.empty()) text = never_written();
        if (text.empty()) text = repeated_append_sentence(history_, reduced_, &origins_);
        if (!text.empty()) return text;
        text = about_an_outdated_value();
        is_stale_read_ = !text.empty() && culprit_.request.kind == Kind::get;
        return text;
    }

    std::string about_an_outdated_value() {
        std::string text;
        if (is_appended_to()) text = append_sentence(history_, reduced_, &origins_);
        if (text.empty()) text = overwritten();
        if (text.empty()) text = came_back();
        if (text.empty()) text = append_sentence(history_, reduced_, &origins_);
        return text.empty() ? came_back_too_often(history_, reduced_, &origins_) : text;
    }

    // Returns true if the last part of the culprit's value may have been appended.
    bool is_appended_to() const {
        return std::ranges::any_of(reduced_.turn.until_culprit.refs, [&](const OperationRef& ref) {
            const Operation& other = operation(ref.operation);
            return other.request.kind == Kind::append && could_leave(other, value_);
        });
    }

    const Operation& operation(std::uint32_t index) const { return history_.operations()[index]; }
    std::string text_of(const Operation& operation) const {
        return answer_text(history_, operation);
    }
    std::string key() const { return printable(all_.key); }

    std::string contradicts_itself() {
        if (culprit_.response.outcome != Outcome::failed_seeing) return {};
        if (!culprit_.request.expects(value_)) return {};
        return answer_ + ", which is the value that it expected";
    }

    std::string never_written() {
        if (value_ == history_.initial()) return {};
        const Operation* later = nullptr;
        for (const OperationRef& ref : all_.refs) {
            const Operation& candidate = operation(ref.operation);
            if (!could_leave(candidate, value_) || expects(candidate, value_)) continue;
            if (candidate.call_position < culprit_.return_position) return {};
            if (later == nullptr) later = &candidate;
        }
        if (const Operation* failed = failed_write_shown_by(history_, culprit_))
            return fmt::format(
                "{}, but {} was recorded as failed at {}, and nothing else had left {} by then",
                answer_, origin_text(*failed, &origins_), history_.when(failed->return_time),
                describe(value_));
        const std::string value = describe(value_);
        if (later == nullptr)
            return value_
                       ? fmt::format("{}, but nothing ever wrote {} to {}", answer_, value, key())
                       : fmt::format("{}, but nothing ever removed {}", answer_, key());
        const std::string act = value_ ? fmt::format("written {} to {}", value, key())
                                       : fmt::format("removed {}", key());
        return fmt::format("{}, but nothing had {} by then: {} was called at {}", answer_, act,
                           origin_text(*later, &origins_), history_.when(later->call_time));
    }

    // Finds a write of another value that was acknowledged before the culprit was called.
    // Everything that could leave the culprit's value had returned before that write was called.
    std::string overwritten() {
        const Operation* last = nullptr;
        for (const std::uint32_t index : reduced_.core) {
            const Operation& write = operation(index);
            if (!took_effect(write) || could_leave(write, value_)) continue;
            if (write.return_position > culprit_.call_position || !ends(write)) continue;
            if (last != nullptr && last->return_position > write.return_position) continue;
            last = &write;
            contradicted_by_ = index;
        }
        if (last == nullptr) return {};
        std::string ending = value_ ? "and nothing wrote " + describe(value_) + " after that"
                                    : "and nothing removed it after that";
        if (has_cas_to_itself_)
            ending = "and nothing after that could have set it to " + describe(value_);
        if (is_lost(*last)) ending += "; no answer ever showed " + deed(last->request);
        return contradiction_with(*last, ending);
    }

    // Returns the sentence about an operation that had returned before the culprit was called, and
    // keeps the part before `ending` as the headline.
    std::string contradiction_with(const Operation& earlier, const std::string& ending) {
        headline_ = fmt::format("{}, but {}, {}", answer_, text_of(earlier),
                                before_call_text(history_, earlier, culprit_));
        return headline_ + ", " + ending;
    }

    // Returns what an answer would show of a write.
    static std::string deed(const RequestView& write) {
        return write.kind == Kind::remove ? "the removal" : describe(Value(write.argument));
    }

    // Returns true if everything that could leave the culprit's value had returned before `mark`
    // was called.
    bool ends(const Operation& mark) const { return ended_ <= mark.call_position; }

    // Returns true if no answer ever showed `write`, though no other write can have hidden it from
    // the culprit.
    bool is_lost(const Operation& write) const {
        for (const OperationRef& ref : all_.refs) {
            const Operation& other = operation(ref.operation);
            if (&other == &write) continue;
            if (shows_value(other) && shows(value_shown(other), write.request)) return false;
            if (may_have_taken_effect(other) && other.return_position > write.call_position &&
                other.call_position < culprit_.return_position)
                return false;
        }
        return true;
    }

    // Finds an answer that had shown a different value before the culprit was called.
    std::string came_back() {
        const Operation* last = nullptr;
        for (const std::uint32_t index : reduced_.core) {
            const Operation& other = operation(index);
            if (!shows_value(other) || other.return_position > culprit_.call_position) continue;
            if (value_left_by(other) == value_ || !ends(other)) continue;
            if (last != nullptr && last->return_position > other.return_position) continue;
            last = &other;
            contradicted_by_ = index;
        }
        if (last == nullptr) return {};
        const std::string ending =
            value_ ? "could have set it to " + describe(value_) : "could have removed it";
        return contradiction_with(*last, "and nothing after that " + ending);
    }

    // Finds an operation that left or found what the cas expected, if nothing can have changed the
    // value until the cas returned.
    std::string failed_on_what_it_expected() const {
        const Value expected = culprit_.request.expected_value();
        if (history_.initial() == expected && is_kept_from(nullptr, expected))
            return fmt::format(
                "{}, but {} held {} at first, and nothing could have changed that by then", answer_,
                key(), describe(expected));
        for (const std::uint32_t index : reduced_.core) {
            const Operation& other = operation(index);
            if (other.return_position > culprit_.call_position) continue;
            const bool leaves_it = took_effect(other) && other.request.kind != Kind::append &&
                                   could_leave(other, expected);
            const bool found_it = shows_value(other) && value_left_by(other) == expected;
            if ((leaves_it || found_it) && is_kept_from(&other, expected))
                return fmt::format(
                    "{}, but {} held {} until then: {}, {}, and nothing could have changed it "
                    "after that",
                    answer_, key(), describe(expected), text_of(other),
                    before_call_text(history_, other, culprit_));
        }
        return {};
    }

    static bool may_change(const Operation& operation, const Value& value) {
        return may_have_taken_effect(operation) &&
               (operation.request.kind == Kind::append || !could_leave(operation, value));
    }

    // Returns true if nothing can have changed the value from the call of `mark` until the culprit
    // returned. Without a mark, that is from the beginning.
    bool is_kept_from(const Operation* mark, const Value& value) const {
        return std::ranges::all_of(reduced_.turn.until_culprit.refs, [&](const OperationRef& ref) {
            const Operation& other = operation(ref.operation);
            return &other == mark || !may_change(other, value) ||
                   (mark != nullptr && other.return_position < mark->call_position);
        });
    }

    std::string does_not_fit() const {
        if (reduced_.turn.unplaced.size() > 1)
            return fmt::format(
                "{}, but this answer or one of the {} answers on {} before it is wrong", answer_,
                reduced_.turn.unplaced.size() - 1, key());
        constexpr std::size_t max_listed = 4;
        std::string others;
        std::size_t count = 0;
        for (const std::uint32_t index : reduced_.core) {
            if (index == reduced_.turn.culprit || ++count > max_listed) continue;
            others += (others.empty() ? "" : "; ") + text_of(operation(index));
        }
        if (count == 0 && reduced_.superseded.empty() && shows_value(culprit_))
            return fmt::format(
                "{}, but {} held {} at first, and no order of the operations called by then turns "
                "that into {}",
                answer_, key(), describe(history_.initial()), describe(value_shown(culprit_)));
        if (count == 0) return answer_ + ", which no order of the operations explains";
        if (count > max_listed) others += fmt::format("; and {} more", count - max_listed);
        if (!reduced_.superseded.empty())
            others += fmt::format("; and with {} earlier writes, all acknowledged by {}",
                                  reduced_.superseded.size(), history_.when(superseded_time()));
        return fmt::format("{}, which cannot be linearized together with these answers: {}",
                           answer_, others);
    }

    // Returns when the last superseded write was acknowledged.
    Time superseded_time() const {
        const auto position = [&](std::uint32_t index) { return operation(index).return_position; };
        return operation(std::ranges::max(reduced_.superseded, {}, position)).return_time;
    }

    const History& history_;
    const KeyOperations& all_;
    const Reduced& reduced_;
    const Operation& culprit_;
    const std::string answer_;
    const Value value_;   // what the culprit saw, if it says so
    Position ended_ = 0;  // when all operations that could bring value_ about had returned
    bool is_stale_read_ = false;
    bool has_cas_to_itself_ = false;  // true if there is a cas from value_ to value_
    std::optional<std::uint32_t> contradicted_by_;
    NamedWrites origins_;
    std::string headline_;
};

}  // namespace

std::optional<std::uint32_t> put_into_words(const History& history, const KeyOperations& all,
                                            const Reduced& reduced, Violation& violation) {
    return SentenceBuilder(history, all, reduced).write_to(violation);
}

// Words for answers.

std::string before_call_text(const History& history, const Operation& earlier,
                             const Operation& later) {
    if (earlier.return_time == later.call_time)
        return fmt::format("just before {} was called", noun_for(later));
    return fmt::format("before {} was called at {}", noun_for(later),
                       history.when(later.call_time));
}

std::string answer_text(const History& history, const Operation& operation) {
    const std::string what = describe(operation);
    const std::string when = history.when(operation.return_time);
    const std::string value = describe(operation.response.value);
    if (operation.response.outcome == Outcome::failed)
        return fmt::format("{} failed at {}", what, when);
    if (operation.response.outcome == Outcome::failed_seeing)
        return fmt::format("{} failed at {}, seeing {}", what, when, value);
    if (operation.request.kind == Kind::get)
        return fmt::format("{} returned {} at {}", what, value, when);
    if (operation.request.kind == Kind::cas) return fmt::format("{} succeeded at {}", what, when);
    return fmt::format("{} was acknowledged at {}", what, when);
}

std::string origin_text(const Operation& write, NamedWrites* origins) {
    if (origins != nullptr) origins->push_back(write.id);
    return describe(write);
}

const char* verb_of(Kind kind) {
    return name_in<Kind::call>(std::array{"get", "put", "remove", "append", "cas", "call"}, kind);
}

std::string noun_for(const Operation& operation) {
    return fmt::format("the {}", verb_of(operation.request.kind));
}

}  // namespace whitewater::linearizability
