// Metrics in the text format of Prometheus, and the little HTTP that it takes to fetch them.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "tools/server/net/connection.hpp"
#include "tools/server/report/histogram.hpp"

namespace whitewater::server {

// Collects the metrics of one scrape. All names get the prefix "whitewater_".
class Metrics {
  public:
    void gauge(std::string_view name, std::string_view help, std::uint64_t value);
    // The keys are labels, such as `code="0"`, or empty.
    void counter(std::string_view name, std::string_view help,
                 const std::map<std::string, std::uint64_t>& values);
    void histogram(std::string_view name, std::string_view help, const Histogram& durations);

    const std::string& text() const { return text_; }

  private:
    void describe(std::string_view name, std::string_view help, std::string_view type);

    std::string text_;
};

// Answers one request for /metrics, and closes the connection.
class MetricsVisitor final : public Visitor {
  public:
    MetricsVisitor(Connection& connection, std::function<Metrics()> collect)
        : connection_(connection), collect_(std::move(collect)) {}

    bool receive(ByteView bytes) override;
    bool send_more() override { return !has_answered_; }
    bool is_known() const override { return false; }  // so it never stays long

  private:
    Connection& connection_;
    std::function<Metrics()> collect_;
    std::string request_;
    bool has_answered_ = false;
};

}  // namespace whitewater::server
