// Places operations, undoes placements, and tracks what the remaining operations need.
#include "kv/linearizability/search/configuration.hpp"

#include <algorithm>

namespace whitewater::linearizability {
namespace {

enum class Which : std::uint8_t { all, readers, writers };

std::vector<std::uint32_t> musts_by_call(const KeyHistory& history) {
    std::vector<std::uint32_t> musts(history.must_count);
    for (Item item = 0; item < history.must_count; ++item) musts[item] = item;
    return musts;
}

std::vector<std::uint32_t> musts_by_return(const KeyHistory& history, Which which) {
    std::vector<std::uint32_t> musts;
    for (Item item = 0; item < history.must_count; ++item)
        if (which == Which::all || (which == Which::readers && history.items[item].needs_value()) ||
            (which == Which::writers && history.items[item].writes_value()))
            musts.push_back(item);
    std::ranges::sort(musts, {}, [&](Item item) { return history.items[item].returned; });
    return musts;
}

std::uint32_t values_to_list(const KeyHistory& history) {
    return history.has_appends ? 0 : static_cast<std::uint32_t>(history.values.size());
}

// Lists the unplaced musts by the value that they need. Each value has a permanent marker,
// must_count + value, which is followed by the musts that need it, in call order. The list is empty
// if there are appends.
std::vector<std::uint32_t> readers_by_value(const KeyHistory& history) {
    std::vector<std::uint32_t> members;
    for (ValueId value = 0; value < values_to_list(history); ++value)
        members.push_back(history.must_count + value);
    if (members.empty()) return members;
    const auto value_of = [&](std::uint32_t member) {
        return member < history.must_count ? history.items[member].needs
                                           : member - history.must_count;
    };
    for (Item item = 0; item < history.must_count; ++item)
        if (history.items[item].needs_value()) members.push_back(item);
    std::ranges::stable_sort(members, {}, value_of);
    return members;
}

// Returns for each must that writes: when the first write returns that was called after this must
// had returned. An item that is called later can't see what the must wrote.
std::vector<Position> last_chances(const KeyHistory& history) {
    std::vector<Position> chances(history.must_count, never_returned);
    const std::vector<std::uint32_t> by_return = musts_by_return(history, Which::writers);
    Position first_return = never_returned;  // among the writes from `later` on
    Item later = history.must_count;
    for (std::size_t i = by_return.size(); i-- > 0;) {
        const Item write = by_return[i];
        for (; later > 0 && history.items[later - 1].call > history.items[write].returned; --later)
            if (history.items[later - 1].writes_value())
                first_return = std::min(first_return, history.items[later - 1].returned);
        chances[write] = first_return;
    }
    return chances;
}

std::size_t words_for(std::size_t bits) {
    return (bits + 63) / 64;
}

}  // namespace

Configuration::Configuration(KeyHistory& history, const std::vector<std::uint32_t>& twins,
                             MismatchRule rule)
    : history_(history),
      rule_(rule),
      value_(history.initial),
      placed_(words_for(history.items.size())),
      twins_(twins),
      placed_twins_(history.maybe_count() > 0 ? history.items.size() : 0),
      by_call_(history.must_count, musts_by_call(history)),
      by_return_(history.must_count, musts_by_return(history, Which::all)),
      readers_(history.must_count, musts_by_return(history, Which::readers)),
      writers_(history.must_count, musts_by_return(history, Which::writers)),
      readers_of_(history.must_count + values_to_list(history), readers_by_value(history)),
      last_chance_(last_chances(history)),
      demand_(history),
      reachable_(demand_.reachable_initially()),
      is_dead_end_(demand_.has_unobtainable_need_initially()) {
    for (const ItemInfo& item : history.items)
        mismatches_ += item.effect == Effect::mismatch ? 1 : 0;
}

bool Configuration::is_legal(Item item) const {
    const ItemInfo& info = history_.items[item];
    if (info.needs_value()) return info.needs == value_;
    return info.effect != Effect::mismatch || info.needs != value_;
}

void Configuration::place(Item item) {
    const ItemInfo& info = history_.items[item];
    trail_.push_back({item, must_limit_, value_, reachable_, is_dead_end_});
    flip(item);
    demand_.placed(item);
    if (!info.changes_nothing()) change_value(item);
    if (info.effect == Effect::mismatch) --mismatches_;
    if (!history_.is_must(item)) {
        if (placed_twins_[twins_[item]]++ == 0) first_of_twins_.push_back(item);
        return;
    }
    must_limit_ = std::max(must_limit_, item + 1);
    by_call_.take_out(item);
    by_return_.take_out(item);
    if (info.needs_value()) readers_.take_out(item);
    if (info.needs_value() && !history_.has_appends) readers_of_.take_out(item);
    if (info.writes_value()) writers_.take_out(item);
}

void Configuration::change_value(Item item) {
    const ItemInfo& info = history_.items[item];
    const Slots before = reachable_;
    const bool replaces_value = info.writes_value() || value_ == Values::none;
    reachable_ = replaces_value
                     ? demand_.reachable_from(item)
                     : demand_.reachable_after(reachable_, history_.values.length(value_), item);
    value_ = replaces_value ? info.writes : history_.values.append(value_, info.writes);
    is_dead_end_ = is_dead_end_ || demand_.has_unobtainable_need(before, reachable_);
}

void Configuration::undo_to(std::size_t count) {
    while (trail_.size() > count) {
        const Placement last = trail_.back();
        trail_.pop_back();
        const ItemInfo& info = history_.items[last.item];
        value_ = last.value_before;
        reachable_ = last.reachable_before;
        is_dead_end_ = last.was_dead_end;
        must_limit_ = last.must_limit_before;
        flip(last.item);
        demand_.unplaced(last.item);
        if (info.effect == Effect::mismatch) ++mismatches_;
        if (!history_.is_must(last.item)) {
            if (--placed_twins_[twins_[last.item]] == 0) first_of_twins_.pop_back();
            continue;
        }
        if (info.writes_value()) writers_.put_back(last.item);
        if (info.needs_value() && !history_.has_appends) readers_of_.put_back(last.item);
        if (info.needs_value()) readers_.put_back(last.item);
        by_return_.put_back(last.item);
        by_call_.put_back(last.item);
    }
}

void Configuration::place_ready_reads() {
    for (Item item = first(); item != no_item; item = after(item)) {
        const ItemInfo& info = history_.items[item];
        if (info.call > history_.items[due()].returned) return;
        if (info.changes_nothing() && is_legal(item)) place(item);
    }
}

bool Configuration::is_value_dead() const {
    if (!ignores_mismatches()) return false;
    const bool none_left = writers_.is_empty();
    const Position end = none_left ? never_returned : history_.items[writers_.first()].returned;
    if (!history_.has_appends) return !is_needed_before(value_, end);
    return value_ == Values::none ? !demand_.is_none_needed_before(end)
                                  : !demand_.is_needed_before(reachable_, end);
}

bool Configuration::is_used_up(Item write) const {
    if (!ignores_mismatches()) return false;
    const Position end = history_.is_must(write) ? last_chance_[write] : never_returned;
    const ValueId value = history_.items[write].writes;
    if (!history_.has_appends) return !is_needed_before(value, end);
    return value == Values::none ? !demand_.is_none_needed_before(end)
                                 : !demand_.is_needed_before(demand_.reachable_from(write), end);
}

// Returns true if the value is needed by an unplaced must that was called before `end`, or by an
// unplaced maybe.
bool Configuration::is_needed_before(ValueId value, Position end) const {
    const std::uint32_t reader = readers_of_.after(history_.must_count + value);
    const bool is_reader = reader < history_.must_count;
    if (is_reader && history_.items[reader].call < end) return true;
    return demand_.is_needed_by_maybes(value);
}

void Configuration::append_memo_key(std::vector<std::uint64_t>& words) const {
    const std::uint64_t value = is_value_dead() ? Values::impossible : value_;
    const std::size_t from = (by_call_.is_empty() ? history_.must_count : by_call_.first()) / 64;
    const std::size_t to = std::max(from, words_for(must_limit_));
    words.push_back(std::uint64_t{from} << 32 | value);
    words.push_back(to - from);
    for (std::size_t i = from; i < to; ++i) words.push_back(placed_[i]);
    if (from < to) words.back() &= ~std::uint64_t{0} >> (63 - (must_limit_ - 1) % 64);
    const std::size_t maybes = words.size();
    for (const Item item : first_of_twins_)
        if (is_useful(item))
            words.push_back(std::uint64_t{item} << 32 | placed_twins_[twins_[item]]);
    std::sort(words.begin() + static_cast<std::ptrdiff_t>(maybes), words.end());
}

}  // namespace whitewater::linearizability
