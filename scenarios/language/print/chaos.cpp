// Writes the clauses of chaos blocks.
#include <fmt/format.h>

#include "scenarios/language/print/print.hpp"
#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios {

namespace {

std::string print_victims(const Victims& victims) {
    if (const auto* selector = std::get_if<Selector>(&victims)) return print_selector(*selector);
    return to_text(std::get<Range<std::uint32_t>>(victims)) + " nodes";
}

std::string text_of(const ChaosOnMachines& chaos) {
    std::string victims = print_victims(chaos.who);
    const std::string_view verb = row_of(chaos.fault).verb;
    const bool may_omit_victims = verb == "clock" || verb == "disk";
    if (may_omit_victims && chaos.who == ChaosOnMachines{}.who) victims = "";
    const auto* step = std::get_if<ClockStep>(&chaos.fault);
    if (step == nullptr) return to_text(chaos.fault, victims);
    return fmt::format("clock {}{}offset {}", victims, victims.empty() ? "" : " ",
                       to_text(step->by));
}

std::string text_of(const ChaosOnLinks& chaos) {
    std::string links;
    if (const auto* count = std::get_if<Range<std::uint32_t>>(&chaos.links))
        links = to_text(*count) + " links";
    if (const auto* named = std::get_if<Links>(&chaos.links)) links = print_links(*named);
    return to_text(chaos.fault, links, std::string(word_for(chaos.message_kind)));
}

std::string text_of(const ChaosPartition& partition) {
    if (partition.shape == PartitionShape::any) return "partition any";
    const std::string who = partition.who ? print_selector(*partition.who) : "";
    if (partition.shape == PartitionShape::isolate) return "partition isolate " + who;
    return (partition.shape == PartitionShape::bridge ? "partition bridge " : "partition ") + who;
}

std::string text_of(const ChaosRequest& request) {
    using enum ChaosRequest::Kind;
    if (request.kind == snapshot) return "snapshot " + print_victims(request.who);
    if (request.kind == operation)
        return fmt::format("do {} on {}", request.operation, print_victims(request.who));
    if (request.kind == transfer) return "transfer leadership";
    if (const auto* learners = std::get_if<Selector>(&request.who))
        return "members any learners " + print_selector(*learners);
    return request.kind == one_member ? "members by one" : "members any";
}

}  // namespace

ChaosPhrase phrase_of(const ChaosClause& clause) {
    Phrase action =
        split(std::visit([](const auto& chaos) { return text_of(chaos); }, clause.action));
    std::string lasting = clause.lasting ? "for " + to_text(*clause.lasting) : "";
    if (clause.is_precaution) lasting += (lasting.empty() ? "" : " ") + std::string(precaution);
    return {std::move(action.statement), std::move(action.body), "every " + to_text(clause.every),
            std::move(lasting)};
}

std::string print(const ChaosClause& clause) {
    const ChaosPhrase phrase = phrase_of(clause);
    std::string text = fmt::format("{} {} {}", phrase.statement, phrase.body, phrase.every);
    if (!phrase.lasting.empty()) text += " " + phrase.lasting;
    return text;
}

}  // namespace whitewater::scenarios
