// Decomposes texts, where only one way is possible, and compares the order of their parts.
#include "kv/linearizability/explain/sentence.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "kv/linearizability/blocks/decomposition.hpp"
#include "kv/linearizability/explain/observed.hpp"
#include "sim/base/text.hpp"

namespace whitewater::linearizability {
namespace {

// If the core is larger than this, its texts are not decomposed.
constexpr std::size_t max_core = 60;

class AppendedTexts {
  public:
    AppendedTexts(const History& history, const Reduced& reduced, NamedWrites* origins)
        : history_(history),
          origins_(origins),
          reduced_(reduced),
          culprit_(operation(reduced.turn.culprit)),
          answer_(answer_text(history, culprit_)),
          key_(key_history(history, reduced.turn.until_culprit)),
          chain_(chain_of(value_shown(culprit_))) {}

    std::string repeated_append() const {
        for (auto at = chain_.begin(); at != chain_.end(); ++at)
            if (std::find(at + 1, chain_.end(), *at) != chain_.end())
                return fmt::format(
                    "{}, but this would have to contain {} twice, although it was called only once",
                    answer_, origin_text(**at, origins_));
        return {};
    }

    // Finds an append that two answers show after different texts.
    std::string after_two_texts() const {
        for (const std::uint32_t index : reduced_.core) {
            const Operation& other = operation(index);
            if (&other == &culprit_ || !shows_value(other)) continue;
            const Chain others = chain_of(value_shown(other));
            for (std::size_t i = 1; i < chain_.size(); ++i) {
                const auto at = std::ranges::find(others, chain_[i]);
                if (at == others.begin() || at == others.end() || *(at - 1) == chain_[i - 1])
                    continue;
                return fmt::format(
                    "{}, which requires {} to follow {}, but {}, which requires it to follow {}",
                    answer_, origin_text(*chain_[i], origins_), write_text(chain_[i - 1]),
                    answer_text(history_, other), write_text(*(at - 1)));
            }
        }
        return {};
    }

    // Finds an outdated answer: the text that it begins with had been overwritten or appended to
    // before the culprit was called, but the answer doesn't show that.
    std::string stale_text() const {
        if (chain_.empty()) return {};
        const Operation* root = chain_.front();
        for (const std::uint32_t index : reduced_.core) {
            const Operation& write = operation(index);
            const bool is_known = std::ranges::contains(chain_, &write);
            if (!took_effect(write) || is_known || expects(write, Value(write.request.argument)))
                continue;
            if (write.return_position > culprit_.call_position) continue;
            const std::string shown = root == nullptr ? "" : shown_before(*root, write);
            if (root != nullptr && shown.empty()) continue;
            return answer_ + consequence_of(write, root, shown);
        }
        return {};
    }

  private:
    // The writes that produced a value, in their order. Empty unless there is exactly one way.
    // nullptr stands for the key's initial value.
    using Chain = std::vector<const Operation*>;
    Chain chain_of(const Value& value) const {
        const ValueId id = value ? key_.values.find(*value) : Values::none;
        Chain chain;
        if (id == Values::unknown) return chain;
        Decomposition decomposition(key_);
        const Decomposition::Parts parts = decomposition.decompose(id, never_returned);
        if (parts.ways != 1 || parts.is_guess) return chain;
        for (const Item item : parts.items)
            chain.push_back(item == key_.items.size() ? nullptr
                                                      : &operation(key_.items[item].operation));
        return chain;
    }

    const Operation& operation(std::uint32_t index) const { return history_.operations()[index]; }

    std::string write_text(const Operation* write) const {
        return write != nullptr ? origin_text(*write, origins_) : "the initial value of " + key();
    }
    std::string key() const { return printable(culprit_.request.key); }

    std::string consequence_of(const Operation& write, const Operation* root,
                               const std::string& shown) const {
        const std::string before = before_call_text(history_, write, culprit_);
        if (write.request.kind == Kind::append)
            return fmt::format(", but {}{}, {}, and what it added is missing{}", shown,
                               answer_text(history_, write), before, initial_value_text());
        if (root == nullptr && chain_.size() > 1)
            return fmt::format(
                ", but only {}, applied to the initial value of {}, produces that, and the initial "
                "value had been overwritten: {}, {}",
                appends_text(), key(), answer_text(history_, write), before);
        const bool is_text = root != nullptr && root->request.kind != Kind::remove;
        const std::string what = root == nullptr ? fmt::format("the initial value of {}", key())
                                                 : "what " + origin_text(*root, origins_) +
                                                       (is_text ? " wrote" : " left");
        return fmt::format(", but {} had been overwritten: {}{}, {}", what, shown,
                           answer_text(history_, write), before);
    }

    // Describes the key's initial value if the answer is nothing else.
    std::string initial_value_text() const {
        if (chain_.size() > 1 || chain_.front() != nullptr || !history_.initial()) return {};
        return fmt::format(": {} held {} at first", key(), describe(history_.initial()));
    }

    // Describes the appends of a chain that begins with the key's initial value.
    std::string appends_text() const {
        std::string first = origin_text(*chain_[1], origins_);
        if (chain_.size() == 2) return first;
        return fmt::format("{} and {} more after it", first, chain_.size() - 2);
    }

    // Explains how it is known that `root` had taken effect before `write` was called. Returns an
    // empty string if it isn't known.
    std::string shown_before(const Operation& root, const Operation& write) const {
        if (took_effect(root) && root.return_position < write.call_position)
            return answer_text(history_, root) + ", then ";
        for (const std::uint32_t index : reduced_.core) {
            const Operation& other = operation(index);
            if (!shows_value(other) || other.return_position > write.call_position) continue;
            const Chain chain = chain_of(value_shown(other));
            if (!chain.empty() && chain.front() == &root)
                return answer_text(history_, other) + ", then ";
        }
        return {};
    }

    const History& history_;
    NamedWrites* origins_;
    const Reduced& reduced_;
    const Operation& culprit_;
    const std::string answer_;
    const KeyHistory key_;
    const Chain chain_;  // for the culprit's value
};

}  // namespace

std::string repeated_append_sentence(const History& history, const Reduced& reduced,
                                     NamedWrites* origins) {
    const std::vector<OperationRef>& refs = reduced.turn.until_culprit.refs;
    const bool has_appends = std::ranges::any_of(refs, [&](const OperationRef& ref) {
        return history.operations()[ref.operation].request.kind == Kind::append;
    });
    if (!has_appends) return {};
    return AppendedTexts(history, reduced, origins).repeated_append();
}

std::string append_sentence(const History& history, const Reduced& reduced, NamedWrites* origins) {
    if (reduced.core.size() > max_core) return {};
    const AppendedTexts appended(history, reduced, origins);
    std::string sentence = appended.after_two_texts();
    return sentence.empty() ? appended.stale_text() : sentence;
}

}  // namespace whitewater::linearizability
