// Sentences about the operations of clients: their order, and whether they took effect.
#include <fmt/format.h>

#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/explain/claims/sentences.hpp"
#include "kv/cluster/observers/trace_words.hpp"

namespace whitewater::kv {

std::string sentence(const PrecedesClaim& claim) {
    const std::string later =
        fmt::format("{} called {}", name_of(claim.later_client), quoted_request(claim.later));
    const std::string earlier =
        claim.earlier_client == claim.later_client && !is_final_label(claim.earlier)
            ? "its " + quoted_request(claim.earlier)
            : operation_text(claim.earlier_client, claim.earlier);
    if (claim.between.us == 0)
        return fmt::format("{} at the instant when {} returned, but after it.", later, earlier);
    return fmt::format("{} {} after {} had returned.", later, span_text(claim.between), earlier);
}

std::string sentence(const FateClaim& claim) {
    const std::string operation = operation_text(claim.client, claim.request);
    switch (claim.fate) {
        case FateClaim::Fate::took_effect:
            return fmt::format("{} took effect when {} executed it as {}.", operation,
                               name_of(claim.server), name(claim.entry));
        case FateClaim::Fate::lost:
            return fmt::format(
                "The last copy of {}, which a leader had appended as {}, was gone. The operation "
                "never took effect.",
                operation, name(claim.entry));
        case FateClaim::Fate::pending:
            break;
    }
    if (claim.proposed == 0)
        return fmt::format(
            "When the run ended, {} had not taken effect, because no leader had appended it to its "
            "log.",
            operation);
    return fmt::format(
        "When the run ended, {} had not taken effect. A leader had appended it as {}, but no "
        "server had executed it.",
        operation, name(claim.entry));
}

std::string sentence(const RetryClaim& claim) {
    const std::string client = name_of(claim.client);
    const std::string server = name_of(claim.server);
    std::string text =
        fmt::format("{} sent {} again, to {}, because {} had not answered for {}.", client,
                    quoted_request(claim.request),
                    claim.next == claim.server ? "the same server" : name_of(claim.next), server,
                    span_text(claim.waited));
    if (claim.lost != 0) text += fmt::format(" {}'s answer had been lost.", server);
    return text;
}

std::string sentence(const RepeatedExecutionClaim& claim) {
    std::string text = fmt::format(
        "{} took effect again when {} executed it as {}. It had already taken effect as {}",
        operation_text(claim.client, claim.request), name_of(claim.server), name(claim.entry),
        name(claim.first_entry));
    if (claim.between != 0)
        text += fmt::format(", followed by {} as {}",
                            operation_text(claim.between_client, claim.between_request),
                            name(claim.between_entry));
    return text + ".";
}

}  // namespace whitewater::kv
