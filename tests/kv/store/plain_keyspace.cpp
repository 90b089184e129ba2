// How transactions are drawn, and what the model does with them.
#include "tests/kv/store/plain_keyspace.hpp"

#include <algorithm>

namespace whitewater::kv {

namespace {

template <class T = std::int64_t>
T below(Key key, std::uint64_t count) {
    return static_cast<T>(uniform(key, 0, count - 1));
}

std::string word(Key key) {
    const std::vector<std::string> words{"a", "aa", "ab", "b", "c", "\xFF"};
    return words[below<std::size_t>(key, words.size())];
}

KeyRange range(Key key) {
    const std::vector<std::string> ends{"", "", word(key.with("end")), {'\0'}};
    return {word(key.with("key")), ends[below<std::size_t>(key.with("kind"), ends.size())]};
}

Action action(Key key, int depth) {
    const bool flag = below(key.with("flag"), 2) == 0;
    const std::int64_t kind = below(key.with("action"), depth < 2 ? 8 : 7);
    if (kind == 7) return {random_transaction(key.with("nested"), depth + 1)};
    if (kind == 6) return {Delete{range(key), flag}};
    if (kind == 5 && flag) return {Put{word(key), std::nullopt}};
    if (kind >= 2) return {Put{word(key), word(key.with("value")), flag}};
    return {Read{.keys = range(key),
                 .limit = below(key.with("limit"), 3),
                 .detail = below<Read::Detail>(key.with("detail"), 3),
                 .sort_by = below<Attribute>(key.with("sort"), 5),
                 .order = below<Read::Order>(key.with("order"), 2),
                 .created = {0, flag ? 0 : below(key.with("created"), 30)},
                 .modified = {flag ? below(key.with("modified"), 30) : 0, 0}}};
}

// Pads numbers, so that they compare like texts.
std::string text_of(std::int64_t number) {
    return std::to_string(1'000'000'000 + number);
}

std::string text_of(const Pair& pair, Attribute attribute) {
    const std::vector<std::string> texts{pair.key,
                                         text_of(pair.stamp.version),
                                         text_of(pair.stamp.created),
                                         text_of(pair.stamp.modified),
                                         pair.value,
                                         text_of(0)};
    return texts[static_cast<std::size_t>(attribute)];
}

}  // namespace

Transaction random_transaction(Key key, int depth) {
    Transaction transaction;
    for (auto i = below<std::uint64_t>(key.with("conditions"), 3); i > 0; --i) {
        const Key each = key.with("condition").with(i);
        transaction.conditions.push_back(
            {range(each), static_cast<Attribute>(1 + below(each.with("attribute"), 5)),
             below<Comparison::Relation>(each.with("relation"), 4), below(each.with("number"), 4),
             word(each.with("text"))});
    }
    for (auto i = below<std::uint64_t>(key.with("success"), 4); i > 0; --i)
        transaction.on_success.push_back(action(key.with("on success").with(i), depth));
    for (auto i = below<std::uint64_t>(key.with("failure"), 3); i > 0; --i)
        transaction.on_failure.push_back(action(key.with("on failure").with(i), depth));
    return transaction;
}

Answer PlainKeyspace::execute(const Transaction& transaction) {
    before_ = pairs_;
    next_ = revision_ + 1;
    lacks_key_ = false;
    Answer answer = run(transaction);
    if (!lacks_key_) return answer;
    pairs_ = before_;
    revision_ = next_ - 1;
    return {.failure = Failure::missing_key, .revision = revision_};
}

std::vector<Pair> PlainKeyspace::in(const KeyRange& range, const Pairs& pairs) const {
    const std::string end = range.end.empty() ? range.key + '\0' : range.end;
    std::vector<Pair> found;
    for (const auto& [key, pair] : pairs)
        if (key >= range.key && (key < end || end == std::string{'\0'})) found.push_back(pair);
    return found;
}

bool PlainKeyspace::holds(const Comparison& comparison) const {
    const bool is_of_value = comparison.attribute == Attribute::value;
    std::vector<Pair> pairs = in(comparison.keys, before_);
    if (pairs.empty() && is_of_value) return false;
    if (pairs.empty()) pairs.emplace_back();
    return std::ranges::all_of(pairs, [&](const Pair& pair) {
        const std::string is = text_of(pair, comparison.attribute);
        const std::string wanted = is_of_value ? comparison.text : text_of(comparison.number);
        const std::vector<bool> results{is == wanted, is > wanted, is < wanted, is != wanted};
        return results[static_cast<std::size_t>(comparison.relation)];
    });
}

Answer PlainKeyspace::run(const Transaction& transaction) {
    Answer answer{.succeeded = true};
    for (const Comparison& each : transaction.conditions) answer.succeeded &= holds(each);
    for (const Action& each : answer.succeeded ? transaction.on_success : transaction.on_failure)
        answer.parts.push_back(
            std::visit([this](const auto& what) { return run(what); }, each.what));
    answer.revision = revision_;
    return answer;
}

Answer PlainKeyspace::run(const Read& read) {
    std::vector<Pair> pairs = in(read.keys, pairs_);
    Answer answer{.revision = revision_, .count = std::ssize(pairs)};
    if (read.detail == Read::Detail::count) return answer;
    std::ranges::stable_sort(pairs, [&read](const Pair& a, const Pair& b) {
        const int order = text_of(a, read.sort_by).compare(text_of(b, read.sort_by));
        return read.order == Read::Order::ascending ? order < 0 : order > 0;
    });
    for (Pair& pair : pairs) {
        if (pair.stamp.modified < read.modified.min) continue;
        if (read.created.max != 0 && pair.stamp.created > read.created.max) continue;
        if (read.detail == Read::Detail::keys) pair.value = "";
        answer.has_more = read.limit != 0 && std::ssize(answer.pairs) == read.limit;
        if (!answer.has_more) answer.pairs.push_back(pair);
    }
    return answer;
}

Answer PlainKeyspace::run(const Put& put) {
    Answer answer{.revision = revision_ = next_};
    if (!put.value && !before_.contains(put.key)) lacks_key_ = true;
    if (put.wants_previous) answer.pairs = in({put.key}, pairs_);
    Pair& pair = pairs_.try_emplace(put.key, Pair{put.key, "", {next_, 0, 0}}).first->second;
    pair.value = put.value.value_or(pair.value);
    pair.stamp.modified = next_;
    ++pair.stamp.version;
    return answer;
}

Answer PlainKeyspace::run(const Delete& removal) {
    const std::vector<Pair> pairs = in(removal.keys, pairs_);
    for (const Pair& pair : pairs) pairs_.erase(pair.key);
    if (!pairs.empty()) revision_ = next_;
    return {.revision = revision_,
            .count = std::ssize(pairs),
            .pairs = removal.wants_previous ? pairs : std::vector<Pair>()};
}

}  // namespace whitewater::kv
