// Prints values, selectors, and conditions.
#include <fmt/format.h>

#include <algorithm>

#include "scenarios/language/print/print.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "sim/base/overloaded.hpp"
#include "sim/base/printable.hpp"
#include "sim/base/utf8.hpp"

namespace whitewater::scenarios {

namespace {

// Returns true for characters that have no special meaning in any position.
bool is_plain(char c) {
    constexpr std::string_view others = "_-.:/+@%*,;()[]{}&$^~";
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           others.find(c) != std::string_view::npos;
}

std::string print_items(const std::vector<SelectorItem>& items) {
    std::string text;
    for (const SelectorItem& item : items) {
        if (!text.empty()) text += ' ';
        switch (item.pick) {
            case Pick::node:
                text += name_of(item.node);
                break;
            case Pick::range:
                text += print_range({item.node, item.last});
                break;
            case Pick::name:
                text += item.name;
                break;
            case Pick::leader_among:
                text += "leader among " + print_selector(item.argument.at(0));
                break;
            case Pick::follower_of:
                text += "follower of " + print_selector(item.argument.at(0));
                break;
            case Pick::minority_with:
                text += "minority with " + print_selector(item.argument.at(0));
                break;
            case Pick::some_of:
                text += item.count == 1 ? "one" : std::to_string(item.count);
                text += " of " + print_selector(item.argument.at(0));
                break;
            case Pick::leader:
            case Pick::followers:
            case Pick::follower:
            case Pick::all:
            case Pick::rest:
            case Pick::majority:
            case Pick::minority:
            case Pick::voters:
            case Pick::learners:
            case Pick::spares:
                text += word_for(item.pick);
                break;
        }
    }
    return text;
}

std::string print_messages(const MessageCount& test) {
    return fmt::format("messages {}{} {} {} since {}", word_for(test.kind),
                       test.links ? " " + print_links(*test.links) : "", word_for(test.comparison),
                       test.count, test.since_name.empty() ? to_text(test.since) : test.since_name);
}

std::string print_term(const TermIs& test) {
    std::string text =
        fmt::format("term of {} {} ", print_selector(test.who), word_for(test.comparison));
    if (test.base.empty()) return text + std::to_string(test.term);
    text += test.base;
    return test.term == 0 ? text : text + fmt::format(" + {}", test.term);
}

std::string print_outcome(const Outcome& outcome) {
    if (outcome.kind != Outcome::Kind::value) return std::string(word_for(outcome.kind));
    // Without quotes, a value such as "ok" would be read as an outcome.
    if (value_for<Outcome::Kind>(outcome.value)) return quoted(outcome.value);
    return print_text(outcome.value);
}

}  // namespace

std::string quoted(std::string_view text) {
    std::string result = "\"";
    while (!text.empty()) {
        const std::string_view character = text.substr(0, character_size(text));
        text.remove_prefix(character.size());
        constexpr std::string_view escaped = "\"\\\n\t\r";
        constexpr std::string_view letters = "\"\\ntr";
        if (const auto at = escaped.find(character); at != std::string_view::npos) {
            result += {'\\', letters[at]};
        } else if (controls_terminal(character)) {
            for (const char c : character)
                result += fmt::format("\\x{:02X}", static_cast<unsigned char>(c));
        } else {
            result += character;
        }
    }
    return result + "\"";
}

std::string print_text(std::string_view text) {
    const bool is_word = !text.empty() && std::all_of(text.begin(), text.end(), is_plain);
    return is_word ? std::string(text) : quoted(text);
}

std::string print_range(const Range<NodeId>& nodes) {
    if (nodes.min == nodes.max) return name_of(nodes.min);
    return name_of(nodes.min) + ".." + name_of(nodes.max);
}

std::string print_selector(const Selector& selector) {
    std::string items = print_items(selector.items);
    if (selector.except.empty()) return items;
    return items + " except " + print_items(selector.except);
}

std::string print_links(const Links& links) {
    return fmt::format("from {} to {}", print_selector(links.from), print_selector(links.to));
}

std::string print_outcomes(const std::vector<Outcome>& outcomes) {
    std::string text;
    for (const Outcome& outcome : outcomes) {
        text += text.empty() ? "-> " : " or ";
        text += print_outcome(outcome);
    }
    return text;
}

std::string print_condition(const Condition& condition) {
    const auto who = [](const auto& test) { return print_selector(test.who); };
    return std::visit(
        Overloaded{
            [](const HasLeader& t) {
                return t.among ? "leader among " + print_selector(*t.among) : "leader";
            },
            [](const LeaderCount& t) {
                return fmt::format("leaders {} {}", word_for(t.comparison), t.count);
            },
            [&](const HasRole& t) { return fmt::format("{} is {}", who(t), word_for(t.role)); },
            [](const TermIs& t) { return print_term(t); },
            [&](const LogHas& t) {
                return fmt::format("log of {} {} {}", who(t), word_for(t.presence),
                                   print_text(t.value));
            },
            [&](const LogIs& t) {
                return fmt::format("log of {} {}", who(t), print_terms(t.terms));
            },
            [](const Committed& t) {
                return fmt::format("committed {}{}", print_text(t.value),
                                   t.on ? " on " + print_selector(*t.on) : "");
            },
            [&](const StoreHolds& t) {
                return fmt::format("store of {} holds {} = {}", who(t), print_text(t.key),
                                   print_text(t.value));
            },
            [&](const StoreLacks& t) {
                return fmt::format("store of {} lacks {}", who(t), print_text(t.key));
            },
            [](const Converged&) { return std::string("converged"); },
            [](const ClientIdle& t) { return name_of(t.client) + " idle"; },
            [](const LoadDone&) { return std::string("load done"); },
            [&](const MembersAre& t) { return "members = " + who(t); },
            [](const MessageCount& t) { return print_messages(t); },
            [](const Fired& t) { return fmt::format("fired {}", word_for(t.fault)); },
            [](const HasOutcome& t) { return t.operation + " " + print_outcomes(t.outcomes); },
        },
        condition.test);
}

}  // namespace whitewater::scenarios
