// Predicts the next event of a chunk, so that the chunk stores only what differs.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// The parts of an event that a chunk stores only if they differ from the prediction. Each is a bit
// of the event's mask. Frequent parts come first, so that most masks take one byte.
enum class EventPart : std::uint8_t { time, cause, peer, a, b, term, label, msg, op };
inline constexpr std::uint64_t all_event_parts = (1U << 9U) - 1;

// The parts of a fact that a chunk stores only if they differ. They are the lowest bits of the
// fact's head; the field is above them.
struct FactParts {
    bool entity = false;  // the fact isn't about the event's node
    bool before = false;  // `before` isn't the last known value
};
constexpr std::uint64_t fact_head(std::uint8_t field, FactParts parts) {
    return std::uint64_t{field} << 2U | std::uint64_t{parts.before} << 1U |
           std::uint64_t{parts.entity};
}
constexpr FactParts parts_of(std::uint64_t head) {
    return {.entity = (head & 1U) != 0, .before = (head & 2U) != 0};
}

// Predicts Record::msg. A send is about its own message, and it is the cause of the message's
// delivery or loss.
inline std::uint64_t likely_message(const Record& record) {
    if (record.kind == Kind::send) return record.seq;
    return record.kind == Kind::deliver || record.kind == Kind::drop ? record.cause : 0;
}

// Predicts the cause from the previous event, the label from the last event of the same kind, and
// the other parts from the last event of the same kind and label. Each chunk starts with zeros.
class Predictions {
  public:
    struct Row {
        std::uint64_t term = 0;
        std::uint64_t a = 0;
        std::uint64_t b = 0;
        std::uint32_t peer = 0;
    };

    std::uint8_t label(Kind kind) const { return labels_[std::to_underlying(kind)]; }
    Row& of(Kind kind, std::uint8_t label) {
        std::vector<Row>& rows = rows_[std::to_underlying(kind)];
        if (rows.empty()) rows.resize(256);
        return rows[label];
    }
    // Returns the value of the last detail with this key.
    std::uint64_t& detail(DetailKey key) { return details_[std::to_underlying(key)]; }
    Seq cause() const { return cause_; }
    // Returns the node of the last event, which its facts are probably about.
    std::uint8_t node() const { return node_; }

    // REQUIRES: `row` is of(record.kind, record.label).
    void learn(const Record& record, Row& row) {
        row = {record.term, record.a, record.b, record.peer.value};
        labels_[std::to_underlying(record.kind)] = record.label;
        cause_ = record.cause;
        node_ = static_cast<std::uint8_t>(record.node.value);
    }

    void clear() {
        labels_.fill(0);
        details_.fill(0);
        for (std::vector<Row>& rows : rows_) std::ranges::fill(rows, Row{});
        cause_ = 0;
        node_ = 0;
    }

  private:
    std::array<std::uint8_t, 256> labels_{};
    std::array<std::vector<Row>, 256> rows_;
    std::array<std::uint64_t, 256> details_{};
    Seq cause_ = 0;
    std::uint8_t node_ = 0;
};

}  // namespace whitewater::sim
