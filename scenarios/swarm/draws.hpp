// The random choices from which the swarm builds a scenario.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "sim/base/ids.hpp"
#include "sim/base/prng.hpp"
#include "sim/base/range.hpp"

namespace whitewater::scenarios {

// Keeps two digits, so that people can read the result. Returns at least a microsecond.
constexpr Duration two_digits(Duration duration) {
    std::int64_t unit = 1;
    while (duration.us / unit >= 100) unit *= 10;
    return {duration.us < 1 ? 1 : duration.us / unit * unit};
}

// Each choice has a name, so that a new one doesn't change the others.
//
//     if (draws["loss"].one_in(3)) loss = draws["loss"].between(1, 15);
//
// Different functions make independent choices, even for the same name.
class Draws {
  public:
    explicit Draws(Key key) : key_(key) {}

    Draws operator[](std::string_view name) const { return Draws(key_.with(name)); }

    bool one_in(std::uint64_t count) const { return uniform(key_.with(1), 1, count) == 1; }
    // Makes the same choice as one_in(), but with a finer chance.
    bool in_percent(std::uint64_t share) const { return uniform(key_.with(1), 1, 100) <= share; }
    std::uint32_t between(std::uint32_t min, std::uint32_t max) const {
        return static_cast<std::uint32_t>(uniform(key_.with(2), min, max));
    }
    std::size_t index_below(std::size_t count) const {
        return static_cast<std::size_t>(uniform(key_.with(3), 0, count - 1));
    }
    template <class T>
    T any_of(std::initializer_list<T> values) const {
        return values.begin()[index_below(values.size())];
    }
    // REQUIRES: `nodes` isn't empty.
    NodeId one_of(NodeSet nodes) const {
        for (std::size_t skipped = index_below(nodes.size()); skipped > 0; --skipped)
            nodes.erase(nodes.lowest());
        return nodes.lowest();
    }

    // Returns a range that contains `middle`.
    Range<Duration> around(Duration middle) const {
        const auto percent = static_cast<std::int64_t>(uniform(key_.with(4), 20, 90));
        return {two_digits(middle * (100 - percent) / 100),
                two_digits(middle * (100 + percent) / 100)};
    }

  private:
    Key key_;
};

}  // namespace whitewater::scenarios
