// Defines the functions of <whitewater/test.hpp> that call GoogleTest and RapidCheck.
#pragma once

#include <whitewater/detail/googletest.hpp>
#include <whitewater/detail/rapidcheck.hpp>
#include <whitewater/test.hpp>

namespace whitewater::test {

inline void simulate(const Options& options, const std::function<void(Cluster&)>& body,
                     Caller caller) {
    detail::report(
        detail::search_with_rapidcheck({caller}, detail::live_cases(options, body), options.seed));
}

template <class Item>
rc::Gen<std::vector<Item>> outages(Duration max_duration) {
    const auto outage = rc::gen::exec([max_duration] {
        const auto up_to = [](std::int64_t most) {
            return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::int64_t>(0, most + 1));
        };
        const std::int64_t longest_ms = std::max<std::int64_t>(max_duration.count() / 1000, 1);
        return Item{static_cast<Outage::Kind>(up_to(3)), static_cast<Outage::Target>(up_to(1)),
                    std::chrono::milliseconds(up_to(1000)),
                    std::chrono::milliseconds(1 + up_to(longest_ms - 1))};
    });
    return rc::gen::withSize([outage](int size) {
        const int most = std::min(size, rc::kNominalSize) / 5;
        return rc::gen::resize(most, rc::gen::container<std::vector<Item>>(outage));
    });
}

}  // namespace whitewater::test
