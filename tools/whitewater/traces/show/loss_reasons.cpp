// Tracks the faults that can lose a message.
#include "tools/whitewater/traces/show/loss_reasons.hpp"

#include <fmt/format.h>

#include "sim/base/printable.hpp"
#include "sim/fault.hpp"
#include "tools/whitewater/traces/show/event_formatter.hpp"

namespace whitewater::tools {

using sim::DropCause;
using sim::Kind;
using sim::Record;

namespace {

bool may_lose_messages(const FaultRow& row) {
    return !std::holds_alternative<MachineFault>(row.what) &&
           row.course != FaultRow::Course::repairs;
}

}  // namespace

void LossReasons::follow(const Record& record, std::string_view text) {
    if (record.kind == Kind::fault_on && may_lose_messages(sim::row_of(record)))
        active_[record.a] = {record.seq, std::string(text)};
    if (record.kind == Kind::fault_off) active_.erase(record.a);
    if (record.kind == Kind::crash) down_since_[record.node] = record.seq;
    if (record.kind == Kind::boot) down_since_.erase(record.node);
}

std::vector<std::string> LossReasons::reasons(const Record& record) const {
    if (record.kind != Kind::drop) return {};
    std::vector<std::string> reasons;
    const auto why = static_cast<DropCause>(record.b);
    if (why == DropCause::cut || why == DropCause::rule)
        for (const auto& [ordinal, fault] : active_)
            reasons.push_back(
                fmt::format("active fault: {} (event {})", printable(fault.text), fault.since));
    const auto down = down_since_.find(record.peer);
    if (why == DropCause::down && down != down_since_.end())
        reasons.push_back(fmt::format("{} is down (event {})", name_of(record.peer), down->second));
    return reasons;
}

}  // namespace whitewater::tools
