// Maps the names of processes to numbers and back.
#include "kv/linearizability/readers/process_names.hpp"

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

void ProcessNames::renumber(Log& log) const {
    if (names_.empty()) return;
    std::set<std::uint32_t> used;
    for (const Logged& operation : log.operations) used.insert(operation.process);
    std::vector<std::optional<std::uint32_t>> small;
    for (const std::string& name : names_) {
        const std::optional<std::uint32_t> wanted = number_at_end(name);
        small.push_back(wanted && used.insert(*wanted).second ? wanted : std::nullopt);
    }
    std::uint32_t next = 1;
    for (Logged& operation : log.operations) {
        if (operation.process <= max_process) continue;
        const std::size_t index = operation.process - max_process - 1;
        while (!small[index] && !used.insert(next).second) ++next;
        operation.process = small[index].value_or(next);
        small[index] = operation.process;
        log.process_names.try_emplace(operation.process, names_[index]);
    }
}

}  // namespace whitewater::linearizability
