// Maps the names of processes to numbers and back.
#include "tools/importers/histories/process_names.hpp"

#include <charconv>
#include <optional>
#include <set>

namespace whitewater::linearizability {
namespace {

std::optional<std::uint32_t> number_at_end(std::string_view name) {
    name.remove_prefix(name.find_last_not_of("0123456789") + 1);
    std::uint32_t number = 0;
    const bool fits =
        std::from_chars(name.data(), name.data() + name.size(), number).ec == std::errc();
    return fits && number <= max_process ? std::optional(number) : std::nullopt;
}

}  // namespace

std::uint32_t ProcessNames::number_of(std::string_view name) {
    if (const auto known = numbers_.find(name); known != numbers_.end()) return known->second;
    names_.emplace_back(name);
    return numbers_[names_.back()] = max_process + static_cast<std::uint32_t>(names_.size());
}

std::string ProcessNames::name_of(std::uint32_t process) const {
    return process <= max_process ? std::to_string(process) : names_[process - max_process - 1];
}

// Replaces the provisional numbers of named processes, which are above max_process, with small ones
// for the output. "client-7" gets 7 if that is free, and any other name gets the lowest free
// number.
void ProcessNames::renumber(Log& log) const {
    if (names_.empty()) return;
    std::set<std::uint32_t> used_numbers;
    for (const Logged& operation : log.operations) used_numbers.insert(operation.process);
    // First give each name the number at its end, so that no name without one takes that number.
    // `small_numbers` is indexed like `names_`.
    std::vector<std::optional<std::uint32_t>> small_numbers;
    for (const std::string& name : names_) {
        const std::optional<std::uint32_t> wanted = number_at_end(name);
        small_numbers.push_back(wanted && used_numbers.insert(*wanted).second ? wanted
                                                                              : std::nullopt);
    }
    std::uint32_t next_free = 1;
    for (Logged& operation : log.operations) {
        if (operation.process <= max_process) continue;
        const std::size_t index = operation.process - max_process - 1;
        std::optional<std::uint32_t>& small_number = small_numbers[index];
        if (!small_number) {
            while (!used_numbers.insert(next_free).second) ++next_free;
            small_number = next_free;
        }
        operation.process = *small_number;
        log.process_names.try_emplace(operation.process, names_[index]);
    }
}

}  // namespace whitewater::linearizability
