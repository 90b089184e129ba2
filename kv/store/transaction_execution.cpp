// Executes a transaction: first it chooses and checks the branches, then it acts.
#include <algorithm>
#include <utility>

#include "kv/store/transaction.hpp"
#include "sim/base/check.hpp"
#include "sim/base/overloaded.hpp"

namespace whitewater::kv {

namespace {

using Entry = Keyspace::Pairs::value_type;

// Stops early if `visit` returns false.
template <class Visit>
void for_each_in(const KeyRange& range, const Keyspace& keys, Visit visit) {
    auto at = keys.pairs().lower_bound(range.key);
    while (at != keys.pairs().end() && range.contains(at->first) && visit(*at)) ++at;
}

// Limits the time of a transaction, in the same way on every replica. It counts bytes.
class Budget {
  public:
    Budget(const Transaction& transaction, const Keyspace& keys)
        : limit_(transaction.is_light
                     ? 256U << 10U
                     : Answer::max_bytes + 2 * (keys.size() + per_pair * keys.pairs().size())) {}

    // Returns false if the budget is exceeded.
    bool spend_on(const Entry& entry) {
        spent_ += per_pair + entry.first.size() + entry.second.value.size();
        return !is_exceeded();
    }
    bool is_exceeded() const { return spent_ > limit_; }

  private:
    static constexpr std::uint64_t per_pair = 128;

    std::uint64_t limit_;
    std::uint64_t spent_ = 0;
};

// An attribute is either a number or a text. The other part is 0 or empty.
using Measure = std::pair<std::int64_t, std::string_view>;

Measure measure(const Entry& entry, Attribute attribute) {
    const Stamp& stamp = entry.second.stamp;
    switch (attribute) {
        case Attribute::key:
            return {0, entry.first};
        case Attribute::version:
            return {stamp.version, {}};
        case Attribute::created:
            return {stamp.created, {}};
        case Attribute::modified:
            return {stamp.modified, {}};
        case Attribute::value:
            return {0, entry.second.value};
        case Attribute::lease:
            break;
    }
    return {};
}

bool is_less(const Measure& a, const Measure& b) {
    return a.first != b.first ? a.first < b.first : a.second < b.second;
}

bool holds(const Comparison& comparison, const Keyspace& keys, Budget& budget) {
    using enum Comparison::Relation;
    const bool is_text =
        comparison.attribute == Attribute::key || comparison.attribute == Attribute::value;
    const Measure wanted = is_text ? Measure{0, comparison.text} : Measure{comparison.number, {}};
    const auto fits = [&](const Measure& found) {
        if (comparison.relation == greater) return is_less(wanted, found);
        if (comparison.relation == less) return is_less(found, wanted);
        return (found == wanted) == (comparison.relation == equal);
    };
    std::optional<bool> all_fit;
    for_each_in(comparison.keys, keys, [&](const Entry& entry) {
        all_fit = budget.spend_on(entry) && fits(measure(entry, comparison.attribute));
        return *all_fit;
    });
    return all_fit.value_or(!is_text && fits({}));
}

bool is_within(Revision revision, const Read::Bounds& bounds) {
    return (bounds.min == 0 || revision >= bounds.min) &&
           (bounds.max == 0 || revision <= bounds.max);
}

class Execution {
  public:
    // `writable` is null or `keys`.
    Execution(const Transaction& transaction, const Keyspace& keys, Keyspace* writable)
        : transaction_(transaction), keys_(keys), writable_(writable), budget_(transaction, keys) {}

    Answer run() {
        Answer answer;
        plan(transaction_, answer);
        if (budget_.is_exceeded()) failure_ = Failure::costly_conditions;
        if (failure_ == Failure::none) act(transaction_, answer);
        if (budget_.is_exceeded()) fail(Failure::large_answer);
        if (failure_ == Failure::none) return answer;
        return {.failure = failure_, .revision = keys_.revision()};
    }

  private:
    static const std::vector<Action>& branch(const Transaction& transaction, const Answer& answer) {
        return answer.succeeded ? transaction.on_success : transaction.on_failure;
    }

    // Decides the conditions, and finds the failures that must prevent all effects.
    void plan(const Transaction& transaction, Answer& answer) {
        answer.succeeded = std::ranges::all_of(transaction.conditions, [this](const Comparison& c) {
            return holds(c, keys_, budget_);
        });
        for (const Action& action : branch(transaction, answer)) {
            Answer& part = answer.parts.emplace_back();
            std::visit([&](const auto& what) { plan(what, part); }, action.what);
        }
    }
    void plan(const Read& read, Answer&) {
        if (read.revision <= 0) return;
        if (read.revision > keys_.revision()) fail(Failure::future_revision);
        if (read.revision < keys_.revision() || will_write_) fail(Failure::past_revision);
    }
    void plan(const Put& put, Answer&) {
        will_write_ = true;
        if ((put.must_exist || !put.value) && keys_.find(put.key) == nullptr)
            fail(Failure::missing_key);
    }
    void plan(const Delete&, Answer&) { will_write_ = true; }

    void act(const Transaction& transaction, Answer& answer) {
        Answer* part = answer.parts.data();
        for (const Action& action : branch(transaction, answer)) {
            std::visit([&](const auto& what) { act(what, *part); }, action.what);
            part++->revision = keys_.revision();
        }
        answer.revision = keys_.revision();
    }

    void act(const Read& read, Answer& answer) {
        std::vector<const Entry*> found;
        for_each_in(read.keys, keys_, [&](const Entry& entry) {
            ++answer.count;
            const Stamp& stamp = entry.second.stamp;
            if (read.detail != Read::Detail::count && is_within(stamp.created, read.created) &&
                is_within(stamp.modified, read.modified))
                found.push_back(&entry);
            return budget_.spend_on(entry);
        });
        if (budget_.is_exceeded()) return;
        sort(found, read);
        answer.has_more = read.limit > 0 && std::cmp_greater(found.size(), read.limit);
        if (answer.has_more) found.resize(static_cast<std::size_t>(read.limit));
        for (const Entry* entry : found) add(*entry, read.detail, answer);
    }

    // Ties stay in the order of their keys.
    static void sort(std::vector<const Entry*>& found, const Read& read) {
        const bool ascends = read.order == Read::Order::ascending;
        if (ascends && read.sort_by == Attribute::key) return;
        std::ranges::stable_sort(found, [&](const Entry* a, const Entry* b) {
            if (!ascends) std::swap(a, b);
            return is_less(measure(*a, read.sort_by), measure(*b, read.sort_by));
        });
    }

    void act(const Put& put, Answer& answer) {
        const auto previous =
            put.wants_previous ? keys_.pairs().find(put.key) : keys_.pairs().end();
        if (previous != keys_.pairs().end()) add(*previous, with_values, answer);
        if (put.value) return writable().put(put.key, *put.value);
        const Keyspace::Held* const held = keys_.find(put.key);  // an earlier action may delete it
        writable().put(put.key, held == nullptr ? "" : std::string(held->value));
    }

    void act(const Delete& removal, Answer& answer) {
        std::vector<std::string> doomed;
        for_each_in(removal.keys, keys_, [&](const Entry& entry) {
            ++answer.count;
            doomed.push_back(entry.first);
            if (removal.wants_previous) add(entry, with_values, answer);
            return true;
        });
        for (const std::string& key : doomed) writable().remove(key);
    }

    void add(const Entry& entry, Read::Detail detail, Answer& answer) {
        const std::string_view value =
            detail == with_values ? std::string_view(entry.second.value) : std::string_view();
        bytes_ += entry.first.size() + value.size() + 32;
        if (bytes_ > Answer::max_bytes) return fail(Failure::large_answer);
        answer.pairs.push_back({entry.first, std::string(value), entry.second.stamp});
    }

    void fail(Failure failure) {
        if (failure_ == Failure::none) failure_ = failure;
    }

    Keyspace& writable() const {
        CHECK(writable_ != nullptr, "a query tries to change the store");
        return *writable_;
    }

    static constexpr Read::Detail with_values = Read::Detail::pairs;

    const Transaction& transaction_;
    const Keyspace& keys_;
    Keyspace* writable_;
    Budget budget_;
    bool will_write_ = false;  // before the action that is being planned
    Failure failure_ = Failure::none;
    std::uint64_t bytes_ = 0;  // of the answer so far
};

void add_changes(const Transaction& transaction, std::vector<KeyRange>& ranges) {
    const Overloaded add{[](const Read&) {}, [&](const Put& put) { ranges.push_back({put.key}); },
                         [&](const Delete& removal) { ranges.push_back(removal.keys); },
                         [&](const Transaction& nested) { add_changes(nested, ranges); }};
    for (const Action& action : transaction.on_success) std::visit(add, action.what);
    for (const Action& action : transaction.on_failure) std::visit(add, action.what);
}

}  // namespace

bool operator==(const Transaction& a, const Transaction& b) {
    return a.conditions == b.conditions && a.on_success == b.on_success &&
           a.on_failure == b.on_failure && a.is_light == b.is_light;
}

Transaction only(Action action) {
    Transaction transaction;
    transaction.on_success.push_back(std::move(action));
    return transaction;
}

std::vector<KeyRange> changed_by(const Transaction& transaction) {
    std::vector<KeyRange> ranges;
    add_changes(transaction, ranges);
    return ranges;
}

Answer execute(const Transaction& transaction, Keyspace& keys) {
    return Execution(transaction, keys, &keys).run();
}

Answer query(const Transaction& transaction, const Keyspace& keys) {
    return Execution(transaction, keys, nullptr).run();
}

}  // namespace whitewater::kv
