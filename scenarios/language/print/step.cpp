// Prints steps. Faults and administration have files of their own.
#include <fmt/format.h>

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

Phrase await_phrase(const Await& await) {
    std::string body = print_condition(await.condition);
    if (await.name) body += " as " + *await.name;
    return {"await", std::move(body), "within " + to_text(await.within)};
}

Phrase elect_phrase(const Elect& elect) {
    return {"elect", print_selector(elect.who),
            elect.within ? "within " + to_text(*elect.within) : ""};
}

Phrase watch_phrase(const Watch& watch) {
    return {std::string(word_for(watch.demand)), print_condition(watch.condition),
            watch.lasting ? "for " + to_text(*watch.lasting) : ""};
}

Phrase operation_phrase(const ClientOperation& operation) {
    std::string body = fmt::format("{} {}", word_for(operation.kind), print_text(operation.key));
    switch (operation.kind) {
        case OperationKind::cas:
            body += " " + print_text(operation.expected) + " " + print_text(operation.value);
            break;
        case OperationKind::put:
        case OperationKind::append:
            body += " " + print_text(operation.value);
            break;
        case OperationKind::get:
        case OperationKind::remove:
            break;
    }
    if (operation.via) body += " via " + print_selector(*operation.via);
    if (!operation.name.empty()) body += " as " + operation.name;
    std::string tail = print_outcomes(operation.outcomes);
    if (operation.within && !tail.empty()) tail += " within " + to_text(*operation.within);
    return {name_of(operation.client), std::move(body), std::move(tail)};
}

Phrase load_phrase(const Load& load) {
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

Phrase plain_phrase(const Action& action) {
    return std::visit(Overloaded{
                          [](const Wait& a) {
                              return Phrase{"wait", to_text(a.lasting), ""};
                          },
                          [](const At& a) {
                              if (a.base.empty()) return Phrase{"at", to_text(a.time), ""};
                              return Phrase{"at", a.base + " + " + to_text(a.time - Time{}), ""};
                          },
                          [](const Await& a) { return await_phrase(a); },
                          [](const Elect& a) { return elect_phrase(a); },
                          [](const Let& a) {
                              return Phrase{"let", a.name + " = " + print_let(a), ""};
                          },
                          [](const Expect& a) {
                              return Phrase{"expect", print_condition(a.condition), ""};
                          },
                          [](const Watch& a) { return watch_phrase(a); },
                          [](const FaultStep& a) { return phrase_of(a); },
                          [](const Administration& a) { return phrase_of(a); },
                          [](const ClientOperation& a) { return operation_phrase(a); },
                          [](const Load& a) { return load_phrase(a); },
                          [](const StopLoad&) {
                              return Phrase{"stop", "load", ""};
                          },
                          [](const Chaos& a) {
                              const std::string profile = a.profile.empty() ? "" : a.profile + " ";
                              return Phrase{"chaos", profile + "for " + to_text(a.lasting), ""};
                          },
                          [](const Repeat& a) {
                              return Phrase{"repeat", fmt::format("{} times", a.times), ""};
                          },
                      },
                      action);
}

}  // namespace

std::string joined(const Phrase& phrase) {
    std::string text = phrase.statement;
    if (!phrase.body.empty()) text += " " + phrase.body;
    if (!phrase.tail.empty()) text += " " + phrase.tail;
    return text;
}

Phrase phrase_of(const Action& action) {
    Phrase phrase = plain_phrase(action);
    if (const std::optional<Feature> feature = just_with(action))
        phrase.tail +=
            fmt::format("{}just with {}", phrase.tail.empty() ? "" : " ", word_for(*feature));
    return phrase;
}

std::string print(const Action& action) {
    return joined(phrase_of(action));
}

}  // namespace whitewater::scenarios
