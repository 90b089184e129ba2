// Finds the stored text that shares its beginning with a new one, and extends it in place.
#include "sim/base/shared_texts.hpp"

#include <algorithm>
#include <iterator>

namespace whitewater {

namespace {

constexpr std::size_t min_shared = 64;  // sharing is not worth the search for shorter texts
constexpr std::size_t block_size = 16'384;

// Returns whether one of the texts begins with the other.
bool is_version_of(std::string_view one, std::string_view other) {
    return one.starts_with(other) || other.starts_with(one);
}

}  // namespace

std::size_t LongTexts::add(std::string_view text) {
    if (latest_ == by_text_.end() || !is_version_of(latest_->first, text))
        latest_ = find_or_store(text);
    const std::size_t index = latest_->second;
    if (text.size() > latest_->first.size()) {
        // The longer text has the same place in the order, because no other begins like it.
        const auto next = std::next(latest_);
        auto node = by_text_.extract(latest_);
        extend(stored_[index], text);
        node.key() = at(index);
        latest_ = by_text_.insert(next, std::move(node));
    }
    return index;
}

// In the order of texts, all those that begin with `text` follow it. The one that `text` begins
// with comes directly before it.
LongTexts::Index::iterator LongTexts::find_or_store(std::string_view text) {
    const auto next = by_text_.lower_bound(text);
    if (next != by_text_.end() && next->first.starts_with(text)) return next;
    if (next != by_text_.begin() && text.starts_with(std::prev(next)->first))
        return std::prev(next);
    stored_.emplace_back();
    extend(stored_.back(), text);
    return by_text_.emplace_hint(next, stored_.back().view(), stored_.size() - 1);
}

// Makes `stored` equal to `text`, which begins with it. If there is no room, `stored` moves to a
// block of twice the size. The old block remains for the texts that were returned before.
void LongTexts::extend(Stored& stored, std::string_view text) {
    if (text.size() > stored.capacity) {
        const std::size_t capacity = stored.size == 0 ? text.size() : 2 * text.size();
        blocks_.emplace_back(new char[capacity]);  // make_unique would clear it
        stored = {blocks_.back().get(), 0, capacity};
    }
    std::copy(text.begin() + static_cast<std::ptrdiff_t>(stored.size), text.end(),
              stored.text + stored.size);
    stored.size = text.size();
}

void LongTexts::clear() {
    by_text_.clear();
    latest_ = by_text_.end();
    stored_.clear();
    blocks_.clear();
}

std::string_view SharedTexts::keep(std::string_view text) {
    if (text.size() < min_shared) return copy(text);
    return long_texts_.at(long_texts_.add(text)).substr(0, text.size());
}

std::string_view SharedTexts::copy(std::string_view text) {
    if (text.size() > free_size_) {
        blocks_.emplace_back(new char[block_size]);
        free_ = blocks_.back().get();
        free_size_ = block_size;
    }
    char* const kept = free_;
    std::ranges::copy(text, kept);
    free_ += text.size();
    free_size_ -= text.size();
    return {kept, text.size()};
}

}  // namespace whitewater
