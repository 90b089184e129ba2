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
        std::string body =
            fmt::format("{} {}", word_for(operation.kind), print_text(operation.key));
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
    std::string text = phrase.statement;
    if (!phrase.body.empty()) text += " " + phrase.body;
    if (!phrase.tail.empty()) text += " " + phrase.tail;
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

}  // namespace whitewater::scenarios
