// The words of each fault.
#include "sim/base/fault.hpp"

#include <fmt/format.h>

namespace whitewater {

const char* name_of(CrashStyle style) {
    switch (style) {
        case CrashStyle::losing:
            return "losing";
        case CrashStyle::keeping:
            return "keeping";
        case CrashStyle::prefix:
            return "prefix";
        case CrashStyle::any:
            return "any";
        case CrashStyle::tearing:
            return "tearing";
    }
    return "?";
}

namespace {

const char* name_of(CrashAt::IoAction action) {
    switch (action) {
        case CrashAt::IoAction::write:
            return "write";
        case CrashAt::IoAction::sync:
            return "sync";
        case CrashAt::IoAction::send:
            return "send";
    }
    return "?";
}

const char* name_of(DiskRots::Area area) {
    switch (area) {
        case DiskRots::Area::log:
            return "log";
        case DiskRots::Area::meta:
            return "meta";
        case DiskRots::Area::snapshot:
            return "snapshot";
    }
    return "?";
}

const char* name_of(MessageRule::Effect effect) {
    switch (effect) {
        case MessageRule::Effect::drop:
            return "drop";
        case MessageRule::Effect::delay:
            return "delay";
        case MessageRule::Effect::duplicate:
            return "duplicate";
        case MessageRule::Effect::hold:
            return "hold";
        case MessageRule::Effect::damage:
            return "damage";
    }
    return "?";
}

// The words before and after the machines.
struct Words {
    std::string_view verb;
    std::string rest{};
};

Words words_of(const Crash& crash) {
    std::string rest;
    if (crash.style) rest += name_of(*crash.style);
    if (crash.at) {
        const bool is_before = crash.at->moment == CrashAt::Moment::before;
        if (crash.style) rest += ' ';
        rest += fmt::format("{} {} #{}", is_before ? "before" : "after", name_of(crash.at->action),
                            crash.at->nth);
    }
    return {"crash", rest};
}
Words words_of(const Restart&) {
    return {"restart"};
}
Words words_of(const Pause&) {
    return {"pause"};
}
Words words_of(const Resume&) {
    return {"resume"};
}
Words words_of(const Wipe&) {
    return {"wipe"};
}

Words words_of(const DiskFails& failure) {
    const bool is_sync = failure.operation == DiskFails::Operation::sync;
    const bool is_once = failure.extent == DiskFails::Extent::once;
    return {"disk", fmt::format("fails {}{}", is_sync ? "sync" : "write", is_once ? " once" : "")};
}
Words words_of(const DiskFull&) {
    return {"disk", "full"};
}
Words words_of(const DiskSlow& slow) {
    return {"disk", "slow by " + to_text(slow.by)};
}
Words words_of(const DiskRots& rot) {
    return {"disk", fmt::format("rots {}", name_of(rot.area))};
}
Words words_of(const DiskMends&) {
    return {"disk", "mends"};
}

Words words_of(const ClockStep& step) {
    return {"clock", (step.by.min < Duration{} ? "" : "+") + to_text(step.by)};
}
Words words_of(const ClockDrift& drift) {
    return {"clock", "drift " + to_text(drift.rate)};
}
Words words_of(const ClockFreeze&) {
    return {"clock", "freezes"};
}
Words words_of(const ClockMends&) {
    return {"clock", "mends"};
}

}  // namespace

bool is_permanent(const MachineFault& fault) {
    const auto* rot = std::get_if<DiskRots>(&fault);
    return std::holds_alternative<Wipe>(fault) ||
           (rot != nullptr && rot->area != DiskRots::Area::meta);
}

std::string to_text(const MachineFault& fault, const std::string& machines) {
    const Words words = std::visit([](const auto& f) { return words_of(f); }, fault);
    std::string text(words.verb);
    for (const std::string& part : {machines, words.rest})
        if (!part.empty()) text += " " + part;
    return text;
}

std::string to_text(const LinkFault& fault, const std::string& links, const std::string& kind) {
    if (std::holds_alternative<Cut>(fault)) return "cut " + links;
    if (const auto* slow = std::get_if<Slow>(&fault))
        return fmt::format("slow {} by {}", links, to_text(slow->by));
    const auto& rule = std::get<MessageRule>(fault);
    std::string text = fmt::format("{} {}", name_of(rule.effect), kind);
    if (rule.nth != 0) text += fmt::format(" #{}", rule.nth);
    if (!links.empty()) text += " " + links;
    if (rule.share != Ratio::percent(100)) text += " " + to_text(rule.share);
    if (rule.effect == MessageRule::Effect::delay) text += " by " + to_text(rule.by);
    return text;
}

std::string links_to_text(const LinkFault& fault, const LinkEnds& ends) {
    if (std::holds_alternative<MessageRule>(fault))
        return fmt::format("from {} to {}", ends.from, ends.to);
    const bool is_one_way = ends.direction == Direction::one_way;
    return fmt::format("{} {} {}", ends.from, is_one_way ? "->" : "<->", ends.to);
}

}  // namespace whitewater
