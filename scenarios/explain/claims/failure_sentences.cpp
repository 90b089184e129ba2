// Sentences about what went wrong: violations, wrong answers, and failed steps of the scenario.
#include <fmt/format.h>

#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/explain/claims/sentences.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::kv {

namespace {

std::string with_period(const std::string& text) {
    return text.ends_with('.') ? text : text + ".";
}

}  // namespace

std::string sentence(const ViolationClaim& claim) {
    constexpr std::array starts{"The run violated the invariant", "The run violated the property",
                                "The run also violated"};
    return fmt::format("{} \"{}\": {}",
                       name_in<ViolationClaim::Place::further>(starts, claim.place),
                       spaced(claim.check), with_period(claim.sentence));
}

std::string sentence(const TriggerClaim& claim) {
    std::string text =
        fmt::format("{} had just received a message from {} ({}, term {}), sent {} earlier.",
                    name_of(claim.node), name_of(claim.from), spaced(raft::name_of(claim.kind)),
                    claim.term, span_text(claim.age));
    if (claim.overtaken_by != 0) text += " A later message of this kind had overtaken it.";
    if (claim.first_arrival != 0)
        text += " It was a duplicate: the same message had arrived before.";
    return text;
}

std::string sentence(const ContradictionClaim& claim) {
    const char* others = claim.core.size() < 2 ? "" : " with the others";
    return fmt::format("This answer cannot be linearized{}: {}", others,
                       with_period(claim.sentence));
}

std::string sentence(const UnnoticedClaim& claim) {
    const std::string after =
        claim.after == Duration{} ? "" : ", " + span_text(claim.after) + " after the violation";
    if (claim.lost_writes == 0)
        return fmt::format("No client received a wrong answer before the run ended{}.", after);
    const std::uint64_t others = claim.lost_writes - 1;
    const std::string more =
        others == 0 ? ""
                    : fmt::format(" The same is true of {} {} that had been acknowledged earlier.",
                                  others, plural("write", others));
    return fmt::format(
        "All answers were still linearizable when the run ended{}. But {} "
        "had acknowledged {}, and no {} had that write at the end.{}",
        after, name_of(claim.server), operation_text(claim.client, claim.request),
        claim.is_certain ? "server" : "running server", more);
}

std::string sentence(const VerdictClaim& claim) {
    return fmt::format("The run failed: {}", with_period(claim.verdict));
}

std::string sentence(const UnfinishedLoadClaim& claim) {
    const std::string answers =
        claim.answered == 0
            ? std::string("no operation completed")
            : fmt::format("{} {} completed, the last one {} before the deadline", claim.answered,
                          plural("operation", claim.answered), span_text(claim.before));
    return fmt::format(
        "The load was scheduled to run until {}, and no step stopped it, but '{}' waited only "
        "until "
        "{}. In that time, {}.",
        to_text(claim.until), claim.waited, to_text(claim.deadline), answers);
}

}  // namespace whitewater::kv
