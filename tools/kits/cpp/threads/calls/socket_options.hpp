// The options of one socket.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <threads/kernel.hpp>

namespace ww::threads {

class SocketOptions {
  public:
    // These answer setsockopt and getsockopt.
    long set(const SystemCall& call);
    long tell(const SystemCall& call) const;

    // These three read options of SOL_SOCKET. A timeout is in microseconds, and 0 means forever.
    bool is_on(int option) const;
    std::uint64_t timeout(int option) const;
    bool resets_on_close() const;

    // Returns whether bind() accepts an address that the machine doesn't have.
    bool binds_to_any_host() const;
    // Refuses a call that sends or receives, if an option would change its results.
    void check_transfer(const SystemCall& call) const;

  private:
    template <class Value>
    Value value_of(int option, int level) const;

    std::map<std::pair<int, int>, std::string> values_;  // by level and option
};

// Copies a result to the buffer at this position of a call. The next argument has the size of that
// buffer, and gets the size of the result.
long give_bytes(std::string_view bytes, const SystemCall& call, std::size_t position);

template <class Value>
std::string_view bytes_in(const Value& value) {
    return {reinterpret_cast<const char*>(&value), sizeof value};
}

// Answers getsockopt with this value.
long give_option(std::string_view value, const SystemCall& call);

}  // namespace ww::threads
