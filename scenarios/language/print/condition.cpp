// Prints values, selectors, and conditions.
#include <fmt/format.h>

#include <algorithm>

#include "scenarios/language/print/print.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

// Returns true for characters that have no special meaning in any position.
bool is_plain(char c) {
    constexpr std::string_view others = "_-.:/+@%*,;()[]{}&$^~";
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           others.contains(c);
}

std::string print_item(const SelectorItem& item) {
    if (item.pick == Pick::node) return name_of(item.node);
    if (item.pick == Pick::range) return print_range({item.node, item.last});
    if (item.pick == Pick::name) return item.name;
    if (item.pick == Pick::former_leader) return "former leader";
    const auto argument = [&item] { return print_selector(item.argument.at(0)); };
    if (item.pick == Pick::any_of)
        return item.argument.empty() ? "any server" : "any of " + argument();
    if (item.pick == Pick::leader_among) return "leader among " + argument();
    if (item.pick == Pick::follower_of) return "follower of " + argument();
    if (item.pick == Pick::minority_with) return "minority with " + argument();
    if (item.pick != Pick::some_of) return std::string(word_for(item.pick));
    return (item.count == 1 ? "one" : std::to_string(item.count)) + " of " + argument();
}

void add_word(const std::string& word, std::string& text) {
    if (!text.empty() && !word.empty()) text += ' ';
    text += word;
}

std::string print_items(const std::vector<SelectorItem>& items) {
    std::string text;
    for (const SelectorItem& item : items) add_word(print_item(item), text);
    return text;
}

// Prints a part of a condition, with one overload for each type. "" means that it is left out.
struct PartPrinter {
    std::string operator()(std::string_view word) const { return std::string(word); }
    std::string operator()(Selector* who) const { return print_selector(*who); }
    std::string operator()(Syntax::OptionalNodes nodes) const {
        return *nodes.who ? fmt::format("{} {}", nodes.word, print_selector(**nodes.who)) : "";
    }
    std::string operator()(std::optional<Links>* links) const {
        return *links ? print_links(**links) : "";
    }
    std::string operator()(NodeId* client) const { return name_of(*client); }
    std::string operator()(Syntax::Number number) const { return std::to_string(*number.value); }
    std::string operator()(Syntax::StoreKey key) const { return print_text(*key.text); }
    std::string operator()(Syntax::Value value) const { return print_text(*value.text); }
    std::string operator()(Syntax::Term term) const {
        if (term.name->empty()) return std::to_string(*term.number);
        return *term.number == 0 ? *term.name : fmt::format("{} + {}", *term.name, *term.number);
    }
    std::string operator()(Syntax::Terms* terms) const { return print_terms(*terms); }
    std::string operator()(Syntax::Moment moment) const {
        return moment.name->empty() ? to_text(*moment.time) : *moment.name;
    }
    std::string operator()(Syntax::Outcomes outcomes) const {
        return *outcomes.operation + " " + print_outcomes(*outcomes.allowed);
    }
    std::string operator()(Syntax::Answer reply) const {
        return *reply.answer == ReplyAnswer::any ? "" : (*this)(reply.answer);
    }
    template <class Enum>
    std::string operator()(Enum* value) const {
        return std::string(word_for(*value));
    }
};

std::string print_outcome(const Outcome& outcome) {
    if (outcome.kind != Outcome::Kind::value) return std::string(word_for(outcome.kind));
    // Without quotes, a value such as "ok" would be read as an outcome.
    if (value_for<Outcome::Kind>(outcome.value)) return string_literal(outcome.value);
    return print_text(outcome.value);
}

}  // namespace

// Returns the text as a string of the scenario language, with quotes and escapes. Characters that
// could control a terminal become \xNN, so the result is safe to print.
std::string string_literal(std::string_view text) {
    std::string result = "\"";
    while (!text.empty()) {
        const bool is_malformed = character_size(text) == 0;
        const std::string_view character = text.substr(0, is_malformed ? 1 : character_size(text));
        text.remove_prefix(character.size());
        // Each character of `escaped` is written as a backslash and the letter at the same index.
        constexpr std::string_view escaped = "\"\\\n\t\r";
        constexpr std::string_view letters = "\"\\ntr";
        if (const auto index = escaped.find(character); index != std::string_view::npos) {
            result += {'\\', letters[index]};
        } else if (is_malformed || controls_terminal(character)) {
            constexpr std::string_view digits = "0123456789ABCDEF";
            for (const char c : character)
                result += {'\\', 'x', digits[(c >> 4) & 15], digits[c & 15]};
        } else {
            result += character;
        }
    }
    return result + "\"";
}

std::string print_text(std::string_view text) {
    const bool is_word = !text.empty() && std::ranges::all_of(text, is_plain);
    return is_word ? std::string(text) : string_literal(text);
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
    Condition::Test test = condition.test;
    std::string text;
    for (const Syntax::Part& part : syntax_of(test).parts)
        add_word(std::visit(PartPrinter{}, part), text);
    return text;
}

}  // namespace whitewater::scenarios
