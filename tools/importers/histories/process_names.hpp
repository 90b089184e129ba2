// Gives numbers to the processes that a file doesn't call by a small number.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/recorded/log.hpp"

namespace whitewater::linearizability {

// The highest process number that is taken from a file as it is.
inline constexpr std::uint32_t max_process = 1'000'000'000;

// Numbers the processes that have names, such as "client-a". A later line may use any small number
// for another process. So a name first gets a number above max_process, and renumber() gives it a
// small one at the end.
class ProcessNames {
  public:
    // Returns the number of the process with this name, and assigns one if the name is new.
    std::uint32_t number_of(std::string_view name);
    bool contains(std::string_view name) const { return numbers_.contains(name); }

    // Returns what the file calls the process.
    std::string name_of(std::uint32_t process) const;

    // Gives each named process of the log a free small number, which is 7 for "client-7" if
    // possible, and fills Log::process_names.
    void renumber(Log& log) const;

  private:
    std::map<std::string, std::uint32_t, std::less<>> numbers_;
    std::vector<std::string> names_;  // by number, from max_process + 1 on
};

}  // namespace whitewater::linearizability
