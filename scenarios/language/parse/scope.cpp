// Lists the known nodes and clients for messages.
#include "scenarios/language/parse/scope.hpp"

#include <fmt/format.h>

#include <limits>

#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

// Longer lists are abbreviated.
constexpr std::uint32_t max_listed_nodes = 9;
constexpr std::size_t max_listed_names = 20;
// Limits the work for each mistyped name, because a file can define tens of thousands of names.
constexpr std::size_t max_compared_names = 64;

bool may_be(const Scope::Binding& binding, Meaning meaning) {
    return binding.meaning == meaning || binding.meaning == Meaning::unknown;
}

}  // namespace

std::string Scope::known_nodes() const {
    std::string text;
    std::size_t count = 0;
    for (const auto& [name, binding] : bound_) {
        if (!may_be(binding, Meaning::nodes)) continue;
        if (++count > max_listed_names) break;
        text += name + " ";
    }
    if (count > max_listed_names) text += "... ";
    if (machines_ > max_listed_nodes) return text + fmt::format("n1 .. n{}", machines_);
    return text + names_of(NodeSet::first(machines_));
}

std::string Scope::known_clients() const {
    if (clients_ == 0) return "this scenario has no clients";
    if (clients_ == 1) return "the only client is c1";
    return fmt::format("the clients are c1..c{}", clients_);
}

std::vector<std::string> Scope::names_with(Meaning meaning) const {
    std::vector<std::string> names;
    for (const auto& [name, binding] : bound_) {
        if (names.size() == max_compared_names) break;
        if (may_be(binding, meaning)) names.push_back(name);
    }
    return names;
}

std::vector<std::string> Scope::node_names() const {
    std::vector<std::string> names = names_with(Meaning::nodes);
    for (const NodeId id : NodeSet::first(machines_)) names.push_back(name_of(id));
    return names;
}

Address read_address(std::string_view word) {
    if (word.size() < 2 || (word[0] != 'n' && word[0] != 'c')) return {};
    const std::string_view digits = word.substr(1);
    if (digits.find_first_not_of("0123456789") != std::string_view::npos) return {};
    if (digits[0] == '0' && digits.size() > 1) return {};
    constexpr std::uint32_t largest = std::numeric_limits<std::uint32_t>::max();
    return {word[0], whole_number<std::uint32_t>(digits).value_or(largest)};
}

}  // namespace whitewater::scenarios
