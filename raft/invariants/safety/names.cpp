// Lists the names of the checks.
#include "raft/invariants/safety/names.hpp"

namespace whitewater::raft {

std::span<const std::string_view> check_names() {
    static constexpr auto names = [] {
        std::array<std::string_view, check_count> all;
        for (std::size_t i = 0; i < check_count; ++i) all[i] = check_table::rows[i].name;
        return all;
    }();
    return names;
}

}  // namespace whitewater::raft
