// Keeps IDs in a sorted list or, if they are not ascending numbers, in a hash table.
#include "tools/importers/histories/id_index.hpp"

#include <algorithm>

#include "kv/linearizability/recorded/characters.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::linearizability {
namespace {

// Returns the number that is written as `id`. Returns nullopt if several IDs could mean the same
// number, such as 7 and 07.
std::optional<std::uint64_t> number_of(std::string_view id) {
    constexpr std::size_t max_digits = 18;
    const bool has_leading_zero = id.size() > 1 && id[0] == '0';
    if (id.empty() || id.size() > max_digits || has_leading_zero) return std::nullopt;
    std::uint64_t number = 0;
    for (const char c : id) {
        if (!is_digit(c)) return std::nullopt;
        number = 10 * number + static_cast<std::uint64_t>(c - '0');
    }
    return number;
}

}  // namespace

std::optional<std::uint32_t> IdIndex::find(std::string_view id,
                                           const std::vector<Logged>& operations) const {
    if (table_.size() > 0) {
        const std::uint32_t found = table_.find(
            hash_text(id), [&](std::uint32_t index) { return operations[index].id == id; });
        return found == ProbeTable::absent ? std::nullopt : std::optional(found);
    }
    const std::optional<std::uint64_t> number = number_of(id);
    if (!number || list_.empty() || *number > list_.back().number) return std::nullopt;
    std::size_t count = 1;  // of the latest IDs that are searched
    while (count < list_.size() && list_[list_.size() - count].number > *number) count *= 2;
    count = std::min(count, list_.size());
    const auto at = std::lower_bound(
        list_.end() - static_cast<std::ptrdiff_t>(count), list_.end(), *number,
        [](const Numbered& each, std::uint64_t wanted) { return each.number < wanted; });
    return at->number == *number ? std::optional(at->index) : std::nullopt;
}

void IdIndex::add(std::string_view id, const std::vector<Logged>& operations) {
    const auto index = static_cast<std::uint32_t>(operations.size());
    const std::optional<std::uint64_t> number = number_of(id);
    const bool is_greatest = number && (list_.empty() || *number > list_.back().number);
    if (is_greatest && table_.size() == 0) return list_.push_back({*number, index});
    for (const Numbered& each : list_)
        table_.insert(hash_text(operations[each.index].id), each.index);
    list_ = {};
    table_.insert(hash_text(id), index);
}

}  // namespace whitewater::linearizability
