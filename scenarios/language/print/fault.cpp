// Writes faults and administration.
#include <fmt/format.h>

#include "scenarios/language/print/print.hpp"
#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios {

namespace {

std::string text_of(const OnMachines& on) {
    return to_text(on.fault, print_selector(on.who));
}

std::string text_of(const OnLinks& on) {
    const LinkEnds ends{print_selector(on.links.from), print_selector(on.links.to), on.direction};
    return to_text(on.fault, links_to_text(on.fault, ends), std::string(word_for(on.message_kind)));
}

std::string text_of(const Partition& partition) {
    std::string text = "partition";
    for (std::size_t i = 0; i < partition.groups.size(); ++i)
        text += (i == 0 ? " " : " | ") + print_selector(partition.groups[i]);
    return text;
}

std::string text_of(const Isolate& isolate) {
    const std::string from = isolate.from ? " from " + print_selector(*isolate.from) : "";
    return "isolate " + print_selector(isolate.who) + from;
}

std::string text_of(const Bridge& bridge) {
    return "bridge " + print_selector(bridge.who);
}

std::string text_of(const Release& release) {
    if (!release.links) return "release";
    return fmt::format("release {} {}", word_for(release.kind), print_links(*release.links));
}

std::string text_of(const Heal& heal) {
    return heal.who ? "heal " + print_selector(*heal.who) : "heal";
}

}  // namespace

Phrase split(const std::string& text) {
    const std::size_t space = text.find(' ');
    if (space == std::string::npos) return {text, "", ""};
    return {text.substr(0, space), text.substr(space + 1), ""};
}

Phrase phrase_of(const FaultStep& step) {
    std::string text = std::visit([](const auto& fault) { return text_of(fault); }, step.fault);
    if (step.lasting) text += " for " + to_text(*step.lasting);
    Phrase phrase = split(text);
    if (step.is_precaution) phrase.tail = precaution;
    return phrase;
}

std::string print_request(Administration::Kind kind, const std::string& who,
                          std::optional<Duration> lasting) {
    if (kind == Administration::Kind::force_cluster) return "force cluster from " + who;
    constexpr const char* forms[] = {"transfer leadership to {}",
                                     "add {}",
                                     "add {} as learner",
                                     "promote {}",
                                     "remove {}",
                                     "members {}",
                                     "snapshot {}"};
    return fmt::format(fmt::runtime(forms[static_cast<int>(kind)]), who) +
           (lasting ? " for " + to_text(*lasting) : "");
}

std::string print_operation(const std::string& name, const std::string& who,
                            std::optional<std::uint64_t> seed) {
    return fmt::format("do {} on {}{}", name, who, seed ? fmt::format(" seed {}", *seed) : "");
}

std::string print_restart(const Administration& request, const std::string& who) {
    std::string text = "restart " + who;
    if (request.kind == Administration::Kind::upgrade) text = "upgrade " + who;
    if (request.kind == Administration::Kind::downgrade) text = "downgrade " + who;
    const ServerSettings& settings = request.settings;
    if (settings.is_empty()) return text;
    text += " with";
    Setup values;
    values.raft = settings.raft;
    if (!settings.written.empty()) text += " " + phrase_of(values, settings.written).body;
    for (const auto& [name, value] : settings.options)
        text += fmt::format(" option {} {}", print_text(name), print_text(value));
    return text;
}

std::string print_members(NodeSet voters, NodeSet learners) {
    return names_of(voters) + (learners.is_empty() ? "" : " learners " + names_of(learners));
}

Phrase phrase_of(const Administration& request) {
    std::string who = print_selector(request.who);
    if (request.kind == Administration::Kind::operation)
        return split(print_operation(request.operation, who, request.seed));
    if (request.restarts_servers()) return split(print_restart(request, who));
    if (request.learners) who += " learners " + print_selector(*request.learners);
    return split(print_request(request.kind, who, request.lasting));
}

}  // namespace whitewater::scenarios
