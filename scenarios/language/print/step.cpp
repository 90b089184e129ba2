// Prints steps, with their faults and the clauses of their chaos blocks.
#include <fmt/format.h>

#include <utility>

#include "scenarios/language/features.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "sim/base/overloaded.hpp"

namespace whitewater::scenarios {

namespace {

std::string print_let(const Let& let) {
    return std::visit(Overloaded{
                          [](const Selector& nodes) { return print_selector(nodes); },
                          [](const Now&) { return std::string("now"); },
                          [](const TermOf& term) { return "term of " + print_selector(term.who); },
                      },
                      let.value);
}

struct StepPrinter {
    Phrase operator()(const Wait& wait) const { return {"wait", to_text(wait.lasting), ""}; }
    Phrase operator()(const Let& let) const {
        return {"let", let.name + " = " + print_let(let), ""};
    }
    Phrase operator()(const FaultStep& fault) const { return phrase_of(fault); }
    Phrase operator()(const Administration& request) const { return phrase_of(request); }
    Phrase operator()(const StopLoad&) const { return {"stop", "load", ""}; }

    Phrase operator()(const At& moment) const {
        if (moment.base.empty()) return {"at", to_text(moment.time), ""};
        return {"at", moment.base + " + " + to_text(moment.time - Time{}), ""};
    }

    Phrase operator()(const Expect& expect) const {
        return {"expect", print_condition(expect.condition), ""};
    }

    Phrase operator()(const Await& await) const {
        std::string body = print_condition(await.condition);
        if (await.name) body += " as " + *await.name;
        return {"await", std::move(body), "within " + to_text(await.within)};
    }

    Phrase operator()(const Elect& elect) const {
        return {"elect", print_selector(elect.who),
                elect.within ? "within " + to_text(*elect.within) : ""};
    }

    Phrase operator()(const Watch& watch) const {
        return {std::string(word_for(watch.demand)), print_condition(watch.condition),
                watch.lasting ? "for " + to_text(*watch.lasting) : ""};
    }

    Phrase operator()(const ClientOperation& operation) const {
        std::string body(word_for(operation.kind));
        if (operation.kind != OperationKind::call) body += " " + print_text(operation.key);
        if (operation.kind == OperationKind::cas) body += " " + print_text(operation.expected);
        if (operation.kind != OperationKind::get && operation.kind != OperationKind::remove)
            body += " " + print_text(operation.value);
        if (operation.via) body += " via " + print_selector(*operation.via);
        if (!operation.name.empty()) body += " as " + operation.name;
        std::string tail = print_outcomes(operation.outcomes);
        if (operation.within && !tail.empty()) tail += " within " + to_text(*operation.within);
        return {name_of(operation.client), std::move(body), std::move(tail)};
    }

    Phrase operator()(const Load& load) const {
        std::string body;
        for (const Range<NodeId>& clients : load.clients) body += print_range(clients) + " ";
        for (const Load::Share& share : load.mix) {
            body += fmt::format("{} {} ", word_for(share.kind), to_text(share.share));
        }
        body += fmt::format("on {} keys every {}", load.keys, to_text(load.every));
        if (load.via) body += " via " + print_selector(*load.via);
        if (load.lasting) body += " for " + to_text(*load.lasting);
        if (load.operations) body += fmt::format(" for {} operations", *load.operations);
        return {"load", std::move(body), load.is_precaution ? precaution : ""};
    }

    Phrase operator()(const Chaos& chaos) const {
        const std::string profile = chaos.profile.empty() ? "" : chaos.profile + " ";
        return {"chaos", profile + "for " + to_text(chaos.lasting), ""};
    }

    Phrase operator()(const Repeat& repeat) const {
        return {"repeat", fmt::format("{} times", repeat.times), ""};
    }
};

}  // namespace

std::string joined(const Phrase& phrase) {
    std::string text;
    text.reserve(phrase.statement.size() + phrase.body.size() + phrase.tail.size() + 2);
    text += phrase.statement;
    if (!phrase.body.empty()) (text += ' ') += phrase.body;
    if (!phrase.tail.empty()) (text += ' ') += phrase.tail;
    return text;
}

Phrase phrase_of(const Action& action) {
    Phrase phrase = std::visit(StepPrinter{}, action);
    if (const std::optional<Feature> feature = just_with(action))
        phrase.tail +=
            fmt::format("{}just with {}", phrase.tail.empty() ? "" : " ", word_for(*feature));
    return phrase;
}

std::string print(const Action& action) {
    return joined(phrase_of(action));
}

// Writes faults and administration.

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
    return fmt::format(fmt::runtime(forms[std::to_underlying(kind)]), who) +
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

// Writes the clauses of chaos blocks.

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
