// Chooses the operations that may come next, based on what the next reader needs.
//
// Four rules keep the search narrow. A rule may exclude a move only if it isn't needed: if the
// current configuration has a completion, there is one without that move. Below, S is any
// completion of the current configuration.
//
// 1. Twins. Among ready items with the same effect, only the one that returns first is tried.
//    Suppose that S continues with b instead of its twin a. Then exchange them. a may take the
//    place of b because a is ready. b may take the place of a because nothing before that place was
//    called after a returned, and b returned later than a. If a is not in S, it is a maybe, and so
//    is b. Then replace b by a.
// 2. Maybes must be useful. A maybe u is tried only in two cases. Either the value that it produces
//    is what some item of the window needs, or can become that by appending. Or the current value
//    could violate a mismatch of the window. To see why this suffices, look at the items after u in
//    S, up to the next write. If each of them can do without u, then S without u is also a
//    completion. So some item x can't. Then x needs a value (if x is a maybe, see `wants_`), or x
//    is a mismatch that would be violated by the current value or by what it becomes. Between u and
//    x there are only appends and items that change nothing. So if x needs a value, u leads to it.
//    And x is in the window, because it was called before the next reader r returned. The only
//    exception is that r comes before x. But then r itself is between u and x, and u leads to what
//    r needs.
// 3. Reachability. See is_reachable().
// 4. An item that changes nothing is never a move. If it fits, Configuration::place_ready_reads()
//    has already placed it.
#include "kv/linearizability/search/lookahead.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace whitewater::linearizability {

namespace {

// If a window is longer than this, it is not examined to its end, and nothing is concluded from it.
constexpr std::size_t max_window = 1024;

}  // namespace

Lookahead::Lookahead(KeyHistory& history, const std::vector<std::uint32_t>& twins)
    : history_(history), maybes_(history, twins), twins_(twins) {
    for (Item item = history.must_count; item < history.items.size(); ++item) {
        if (history.items[item].writes_value()) maybe_writers_.push_back(item);
        if (history.items[item].effect == Effect::swap) maybe_swaps_.push_back(item);
    }
    std::ranges::sort(maybe_writers_, {},
                      [&](Item item) { return std::pair(history.items[item].writes, item); });
    offered_at_.resize(history.items.size());
    offered_in_.resize(history.items.size());
}

bool Lookahead::survey(const Configuration& configuration) {
    reader_ = configuration.next_reader();
    window_end_ = reader_ == no_item ? never_returned : history_.items[reader_].returned;
    wants_.clear();
    writers_.clear();
    appenders_.clear();
    forbidden_.clear();
    may_need_any_maybe_ = false;
    std::size_t length = 0;
    for (Item item = configuration.first(); item != no_item; item = configuration.after(item)) {
        const ItemInfo& info = history_.items[item];
        if (info.call > window_end_) break;
        ++visits_;
        if (++length > max_window) {
            may_need_any_maybe_ = true;
            return true;
        }
        if (info.needs_value()) wants_.push_back({info.needs, info.returned});
        if (info.effect == Effect::mismatch) forbidden_.push_back(info.needs);
        if (info.writes_value()) writers_.push_back(item);
        if (info.effect == Effect::append) appenders_.push_back(item);
    }
    for (const Item item : maybe_swaps_) {
        const ItemInfo& info = history_.items[item];
        if (info.call > window_end_) break;
        ++visits_;
        if (!configuration.is_placed(item) && configuration.is_useful(item))
            wants_.push_back({info.needs, never_returned});
    }
    may_need_any_maybe_ = std::ranges::any_of(
        forbidden_, [&](ValueId forbidden) { return may_become(forbidden, configuration); });
    return reader_ == no_item || is_reachable(configuration);
}

// Returns true if the value is `forbidden`, or if something can take it one step toward that.
bool Lookahead::may_become(ValueId forbidden, const Configuration& configuration) {
    return configuration.value() == forbidden || can_append_toward(configuration, forbidden);
}

// Returns true if the next reader can get what it needs. There are two ways. Appends can turn the
// current value into it. Or something in the window first writes it, or a text that it begins with.
// If neither is possible, there is no completion, because only the window and earlier maybes can
// come before the reader.
bool Lookahead::is_reachable(const Configuration& configuration) {
    const ValueId value = configuration.value();
    const ValueId target = history_.items[reader_].needs;
    if (value == target) return true;
    if (can_append_toward(configuration, target)) return true;
    for (const Item item : writers_)
        if (item != reader_ && leads_to(item, value, target)) return true;
    visits_ += writers_.size();
    const auto could_write = [&](Item item) { return is_in_window(item); };
    if (history_.has_appends)
        return maybes_.any_write(configuration, target, could_write) ||
               maybes_.any_swap_to(configuration, target, could_write);
    const auto [from, to] = maybe_writers(target);
    for (std::size_t i = from; i < to; ++i)
        if (is_in_window(maybe_writers_[i]) && !configuration.is_placed(maybe_writers_[i]))
            return true;
    return false;
}

// Returns true if an append of the window, or a maybe, can take the value one step toward `target`.
bool Lookahead::can_append_toward(const Configuration& configuration, ValueId target) {
    if (!history_.has_appends || !can_become(configuration.value(), target)) return false;
    visits_ += appenders_.size();
    for (const Item item : appenders_)
        if (leads_to(item, configuration.value(), target)) return true;
    return maybes_.any_append(configuration, target, [&](Item item) { return is_in_window(item); });
}

// Returns true if `value` is `target` or could become it by appending.
bool Lookahead::can_become(ValueId value, ValueId target) {
    return value == Values::none || history_.values.starts_with(target, value);
}

// Returns true if the maybe was called before the next reader returned.
bool Lookahead::is_in_window(Item maybe) {
    ++visits_;
    return history_.items[maybe].call < window_end_;
}

// Returns true if `item` turns the value `from` into `target`, or into something that can become
// `target` by appending.
bool Lookahead::leads_to(Item item, ValueId from, ValueId target) {
    const ItemInfo& info = history_.items[item];
    if (!history_.has_appends) return info.writes == target;
    Values& values = history_.values;
    if (info.effect == Effect::append) return values.starts_with(target, from, info.writes);
    return info.writes == Values::none || values.starts_with(target, info.writes);
}

void Lookahead::append_moves(const Configuration& configuration, std::vector<Item>& moves) {
    ++round_;
    moves_.clear();
    offer_musts(configuration);
    offer_maybes(configuration);
    std::ranges::sort(moves_, [](const Move& a, const Move& b) {
        return std::tie(a.rank, a.by, a.item) < std::tie(b.rank, b.by, b.item);
    });
    for (const Move& move : moves_) moves.push_back(move.item);
}

void Lookahead::offer_musts(const Configuration& configuration) {
    const Position ready_before = history_.items[configuration.due()].returned;
    for (Item item = configuration.first(); item != no_item; item = configuration.after(item)) {
        const ItemInfo& info = history_.items[item];
        if (info.call > ready_before) return;
        ++visits_;
        if (!info.changes_nothing() && configuration.is_legal(item)) offer(configuration, item);
    }
}

void Lookahead::offer_maybes(const Configuration& configuration) {
    const Position ready_before = history_.items[configuration.due()].returned;
    const auto consider = [&](Item item) {
        ++visits_;
        const bool is_move = history_.items[item].call < ready_before &&
                             !configuration.is_placed(item) && configuration.is_legal(item) &&
                             configuration.is_useful(item);
        if (is_move) offer(configuration, item);
        return is_move;
    };
    const auto offer_if_move = [&](Item item) {
        consider(item);
        return false;
    };
    if (may_need_any_maybe_) {
        maybes_.any_of(configuration, offer_if_move);
        return;
    }
    if (history_.has_appends)
        maybes_.any_enabled_swap(configuration, [&](Item item) {
            return is_wanted(item, configuration.value()) && offer_if_move(item);
        });
    for (const Want& want : wants_) {
        if (history_.has_appends) {
            if (can_become(configuration.value(), want.value))
                maybes_.any_append(configuration, want.value, offer_if_move);
            maybes_.any_write(configuration, want.value, offer_if_move);
            continue;
        }
        if (want.value == configuration.value()) continue;
        const auto [from, to] = maybe_writers(want.value);
        for (std::size_t i = from; i < to; ++i) {
            // All maybes that just write this value are twins.
            const bool is_write = history_.items[maybe_writers_[i]].effect == Effect::write;
            if (consider(maybe_writers_[i]) && is_write) break;
        }
    }
}

bool Lookahead::is_wanted(Item item, ValueId from) {
    visits_ += wants_.size();
    return std::ranges::any_of(wants_,
                               [&](const Want& want) { return leads_to(item, from, want.value); });
}

// Adds a move, unless a twin that returns earlier was offered already. Musts are offered before
// maybes, and maybes in call order.
void Lookahead::offer(const Configuration& configuration, Item item) {
    const std::uint32_t twin = twins_[item];
    if (offered_in_[twin] != round_) {
        offered_in_[twin] = round_;
        offered_at_[twin] = static_cast<std::uint32_t>(moves_.size());
        moves_.push_back(ranked(configuration, item));
        return;
    }
    Move& offered = moves_[offered_at_[twin]];
    if (history_.items[item].returned < history_.items[offered.item].returned)
        offered = ranked(configuration, item);
}

// Ranks a move; the smallest rank is tried first:
// - 0: an append that helps the next reader;
// - 1: a write that must be out of the reader's way, because it had returned before the reader was
//   called;
// - 2 and 3: a must, and a maybe, that otherwise leads to what the reader needs;
// - 4 and 5: other musts and maybes, by when they are due themselves or are needed by others.
Lookahead::Move Lookahead::ranked(const Configuration& configuration, Item item) {
    const ItemInfo& info = history_.items[item];
    const bool must = history_.is_must(item);
    if (reader_ == no_item) return {item, must ? 4U : 5U, info.returned};
    visits_ += wants_.size();
    const ItemInfo& reader = history_.items[reader_];
    const ValueId value = configuration.value();
    const bool helps_reader = leads_to(item, value, reader.needs);
    if (helps_reader && must && info.effect == Effect::append) return {item, 0, info.returned};
    if (helps_reader) return {item, must ? 2U : 3U, info.returned};
    if (info.effect != Effect::append && info.returned < reader.call)
        return {item, 1, info.returned};
    Position by = never_returned;
    for (const Want& want : wants_)
        if (want.by < by && leads_to(item, value, want.value)) by = want.by;
    return {item, must ? 4U : 5U, std::min(by, info.returned)};
}

std::pair<std::size_t, std::size_t> Lookahead::maybe_writers(ValueId value) const {
    const auto [from, to] = std::ranges::equal_range(
        maybe_writers_, value, {}, [&](Item item) { return history_.items[item].writes; });
    return {static_cast<std::size_t>(from - maybe_writers_.begin()),
            static_cast<std::size_t>(to - maybe_writers_.begin())};
}

// Groups maybes by kind and indexes them by text.

void PrefixIndex::finish() {
    std::ranges::sort(entries_, [](const Entry& a, const Entry& b) {
        return a.text != b.text ? a.text < b.text : a.number < b.number;
    });
    for (std::uint32_t at = 0; at < entries_.size(); ++at) {
        std::uint32_t shorter = at == 0 ? nowhere : at - 1;
        while (shorter != nowhere && !entries_[at].text.starts_with(entries_[shorter].text))
            shorter = entries_[shorter].shorter;
        entries_[at].shorter = shorter;
    }
}

// Returns the last entry whose text is not greater than `text`. This entry leads to every prefix of
// `text`: all entries between a prefix and `text` begin with that prefix, too.
std::uint32_t PrefixIndex::last_up_to(std::string_view text) const {
    const auto at = std::ranges::upper_bound(entries_, text, {}, &Entry::text);
    return at == entries_.begin() ? nowhere : static_cast<std::uint32_t>(at - entries_.begin()) - 1;
}

Maybes::Maybes(const KeyHistory& history, const std::vector<std::uint32_t>& twins)
    : history_(history) {
    constexpr std::uint32_t none_yet = 0xFFFFFFFFU;
    std::vector<std::uint32_t> kind_of(twins.size(), none_yet);  // by twin
    for (Item item = history.must_count; item < history.items.size(); ++item) {
        std::uint32_t& kind = kind_of[twins[item]];
        if (kind == none_yet) {
            kind = static_cast<std::uint32_t>(kinds_.size());
            kinds_.emplace_back();
            if (history.has_appends) add_to_indexes(kind, history.items[item]);
        }
        kinds_[kind].push_back(item);
    }
    appends_.finish();
    writes_.finish();
    swaps_.finish();
    const auto needs = [&](std::uint32_t kind) { return history.items[kinds_[kind][0]].needs; };
    std::ranges::stable_sort(swaps_by_need_, {}, needs);
}

void Maybes::add_to_indexes(std::uint32_t kind, const ItemInfo& info) {
    if (info.effect == Effect::append) {
        appends_.add(text_of(info.writes), kind);
    } else if (info.effect == Effect::swap) {
        swaps_.add(text_of(info.writes), kind);
        swaps_by_need_.push_back(kind);
    } else if (info.writes == Values::none) {
        removes_.push_back(kind);
    } else {
        writes_.add(text_of(info.writes), kind);
    }
}

}  // namespace whitewater::linearizability
