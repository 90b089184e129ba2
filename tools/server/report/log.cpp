// Formats the lines of the log, and drops repetitions.
#include "tools/server/report/log.hpp"

#include <fmt/chrono.h>

#include <map>

#include "tools/server/net/event_loop.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::server {

void log(Level level, std::string_view event, const nlohmann::ordered_json& fields) {
    constexpr std::array levels{"info", "warning", "error"};
    nlohmann::ordered_json object{{"level", levels.at(static_cast<std::size_t>(level))},
                                  {"event", event}};
    object.update(fields);
    const std::string text = object.dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);

    static std::map<std::string, LocalTime> recent;
    const LocalTime now = steady_now();
    std::erase_if(recent, [now](const auto& line) { return now - line.second > seconds(10); });
    if (!recent.emplace(text, now).second) return;

    const std::int64_t us = wall_now().us;
    tools::print_err_bytes(fmt::format("{{\"time\":\"{:%FT%T}.{:06}Z\",{}\n",
                                       fmt::gmtime(us / 1'000'000), us % 1'000'000,
                                       text.substr(1)));
}

}  // namespace whitewater::server
