// Finds the row of a fault, and prints it.
#include "sim/faults/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/check.hpp"
#include "sim/base/text.hpp"

namespace whitewater {

const char* name_of(CrashStyle style) {
    static constexpr std::array names = {"losing",  "keeping",  "prefix", "any",
                                         "tearing", "garbling", "killed", "stopped"};
    return name_in<CrashStyle::stopped>(names, style);
}

namespace {

const char* name_of(CrashAt::IoAction action) {
    static constexpr std::array names = {"write", "sync", "send", "rename", "answer", "stall"};
    return name_in<CrashAt::IoAction::stall>(names, action);
}

// Returns the fault as its row has it.
template <class Fault>
Fault without_amounts(Fault fault) {
    if constexpr (requires { fault.by; }) fault.by = {};
    if constexpr (requires { fault.rate; }) fault.rate = {};
    return fault;
}
Crash without_amounts(Crash crash) {
    if (crash.style && is_power_loss(*crash.style)) crash.style.reset();
    if (crash.at) crash.at = CrashAt{};
    if (crash.style == CrashStyle::stopped) crash.at.reset();
    return crash;
}
MessageRule without_amounts(const MessageRule& rule) {
    return {rule.effect};
}

DiskFails without_amounts(const DiskFails& fails) {
    return {fails.operation, fails.extent};
}
DiskRots without_amounts(const DiskRots& rot) {
    return {rot.area};
}
DiskLoses without_amounts(const DiskLoses& loss) {
    return {loss.part};
}

template <class Variant>
const FaultRow& find_row(const Variant& fault) {
    const Variant plain =
        std::visit([](const auto& one) { return Variant(without_amounts(one)); }, fault);
    const auto row = std::ranges::find_if(fault_rows, [&](const FaultRow& each) {
        const auto* what = std::get_if<Variant>(&each.what);
        return what != nullptr && what->index() == plain.index() && *what == plain;
    });
    CHECK(row != fault_rows.end(), "a fault has no row");
    return *row;
}

// Returns what follows the words of the fault's row.
template <class Fault>
std::string amount_of(const Fault& fault) {
    if constexpr (requires { fault.by; }) return to_text(fault.by);
    if constexpr (requires { fault.rate; }) return to_text(fault.rate);
    return {};
}
std::string amount_of(const ClockStep& step) {
    return (step.by.min < Duration{} ? "" : "+") + to_text(step.by);
}
std::string amount_of(const DiskFails& fails) {
    std::string text = fails.nth == 0 ? "" : fmt::format("#{}", fails.nth);
    if (!fails.files.is_empty()) text += (text.empty() ? "in " : " in ") + fails.files.in_quotes();
    return text;
}
std::string amount_of(const DiskRots& rot) {
    return rot.files.is_empty() ? "" : "in " + rot.files.in_quotes();
}
std::string amount_of(const DiskLoses& loss) {
    return loss.files.in_quotes() + (loss.bytes == 0 ? "" : fmt::format(" by {}", loss.bytes));
}
std::string amount_of(const Crash& crash) {
    std::string text = crash.style && is_power_loss(*crash.style) ? name_of(*crash.style) : "";
    if (!crash.at) return text;
    const char* moment = crash.at->moment == CrashAt::Moment::before ? "before" : "after";
    if (crash.at->action == CrashAt::IoAction::stall) moment = "during";
    return fmt::format("{}{}{} {} #{}", text, text.empty() ? "" : " ", moment,
                       name_of(crash.at->action), crash.at->nth);
}

}  // namespace

const FaultRow& row_of(const MachineFault& fault) {
    return find_row(fault);
}

const FaultRow& row_of(const LinkFault& fault) {
    return find_row(fault);
}

bool changes_nothing(const MachineFault& fault) {
    return fault == MachineFault(DiskSlow{}) || fault == MachineFault(ApplySlow{}) ||
           fault == MachineFault(ClockStep{});
}

bool is_permanent(const MachineFault& fault) {
    return row_of(fault).course == FaultRow::Course::loses_disk;
}

std::string to_text(const MachineFault& fault, const std::string& machines) {
    const FaultRow& row = row_of(fault);
    const std::string amount = std::visit([](const auto& one) { return amount_of(one); }, fault);
    std::string text(row.verb);
    for (const std::string& part : {machines, std::string(row.words), amount})
        if (!part.empty()) text += " " + part;
    return text;
}

std::string to_text(const LinkFault& fault, const std::string& links, const std::string& kind) {
    if (std::holds_alternative<Cut>(fault)) return "cut " + links;
    if (const auto* slow = std::get_if<Slow>(&fault))
        return fmt::format("slow {} by {}", links, to_text(slow->by));
    const auto& rule = std::get<MessageRule>(fault);
    std::string text = fmt::format("{} {}", row_of(fault).verb, kind);
    if (rule.answer != ReplyAnswer::any)
        text += rule.answer == ReplyAnswer::accepted ? " accepted" : " rejected";
    if (rule.nth != 0) text += fmt::format(" #{}", rule.nth);
    if (!links.empty()) text += " " + links;
    if (rule.share != Ratio::percent(100)) text += " " + to_text(rule.share);
    if (rule.has_latency()) text += " by " + to_text(rule.by);
    return text;
}

std::string links_to_text(const LinkFault& fault, const LinkEnds& ends) {
    if (std::holds_alternative<MessageRule>(fault))
        return fmt::format("from {} to {}", ends.from, ends.to);
    const bool is_one_way = ends.direction == Direction::one_way;
    return fmt::format("{} {} {}", ends.from, is_one_way ? "->" : "<->", ends.to);
}

}  // namespace whitewater
