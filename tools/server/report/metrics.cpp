// Writes the format of https://prometheus.io/docs/instrumenting/exposition_formats.
#include "tools/server/report/metrics.hpp"

#include <fmt/format.h>

namespace whitewater::server {

namespace {

double in_seconds(Duration duration) {
    return static_cast<double>(duration.us) / 1e6;
}

}  // namespace

void Metrics::describe(std::string_view name, std::string_view help, std::string_view type) {
    text_ +=
        fmt::format("# HELP whitewater_{0} {1}\n# TYPE whitewater_{0} {2}\n", name, help, type);
}

void Metrics::gauge(std::string_view name, std::string_view help, std::uint64_t value) {
    describe(name, help, "gauge");
    text_ += fmt::format("whitewater_{} {}\n", name, value);
}

void Metrics::counter(std::string_view name, std::string_view help,
                      const std::map<std::string, std::uint64_t>& values) {
    describe(name, help, "counter");
    for (const auto& [labels, value] : values)
        text_ += fmt::format("whitewater_{}{} {}\n", name, labels.empty() ? "" : "{" + labels + "}",
                             value);
}

void Metrics::histogram(std::string_view name, std::string_view help, const Histogram& durations) {
    describe(name, help, "histogram");
    for (Duration limit = microseconds(64); limit < seconds(10); limit = limit * 2)
        text_ += fmt::format("whitewater_{}_bucket{{le=\"{}\"}} {}\n", name, in_seconds(limit),
                             durations.count_below(limit));
    text_ += fmt::format(
        "whitewater_{0}_bucket{{le=\"+Inf\"}} {1}\nwhitewater_{0}_sum {2}\nwhitewater_{0}_count "
        "{1}\n",
        name, durations.count(), in_seconds(durations.sum()));
}

bool MetricsVisitor::receive(ByteView bytes) {
    if (has_answered_) return true;
    request_ += as_text(bytes);
    if (!request_.contains("\r\n\r\n")) return request_.size() < 16'384;
    const bool is_found =
        request_.starts_with("GET /metrics ") || request_.starts_with("GET /metrics?");
    const std::string body = is_found ? collect_().text() : "there is only GET /metrics\n";
    connection_.send(
        as_bytes(fmt::format("HTTP/1.1 {}\r\nContent-Type: text/plain; version=0.0.4\r\n"
                             "Content-Length: {}\r\nConnection: close\r\n\r\n{}",
                             is_found ? "200 OK" : "404 Not Found", body.size(), body)));
    has_answered_ = true;
    return true;
}

}  // namespace whitewater::server
