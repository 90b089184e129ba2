// The text of injected faults.
#include "sim/faults/fault.hpp"

#include <fmt/format.h>

#include "sim/base/overloaded.hpp"

namespace whitewater::sim {

namespace {

struct Printer {
    const std::vector<std::string>& message_kinds;

    std::string operator()(const OnMachines& on) const {
        return to_text(on.fault, names_of(on.nodes));
    }
    std::string operator()(const OnLinks& on) const {
        const LinkEnds ends{names_of(on.from), names_of(on.to), on.direction};
        return to_text(on.fault, links_to_text(on.fault, ends), kind(on.message_kind));
    }
    std::string operator()(const Partition& partition) const {
        std::string text = "partition";
        for (std::size_t i = 0; i < partition.groups.size(); ++i)
            text += (i == 0 ? " " : " | ") + names_of(partition.groups[i]);
        return text;
    }
    std::string operator()(const Release& release) const {
        if (release.from.is_empty() && release.to.is_empty()) return "release";
        return fmt::format("release {} from {} to {}", kind(release.message_kind),
                           names_of(release.from), names_of(release.to));
    }
    std::string operator()(const Heal& heal) const {
        return heal.nodes.is_empty() ? "heal" : "heal " + names_of(heal.nodes);
    }

  private:
    std::string kind(std::uint8_t number) const {
        if (number == any_kind) return "any";
        return number < message_kinds.size() ? message_kinds[number]
                                             : fmt::format("kind-{}", number);
    }
};

}  // namespace

std::string to_text(const Fault& fault, const std::vector<std::string>& message_kinds) {
    return std::visit(Printer{message_kinds}, fault);
}

const FaultRow& row_of(const Fault& fault) {
    return *std::visit(Overloaded{
                           [](const Partition&) { return &fault_rows[partition_label]; },
                           [](const Heal&) { return &fault_rows[heal_label]; },
                           [](const Release&) { return &fault_rows[release_label]; },
                           [](const auto& on) { return &whitewater::row_of(on.fault); },
                       },
                       fault);
}

}  // namespace whitewater::sim
