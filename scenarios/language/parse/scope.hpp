// The names that a line may use: machines, clients, and names that earlier lines defined.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/condition.hpp"
#include "sim/base/ids.hpp"

namespace whitewater::scenarios {

// The kinds of things that a name can stand for.
enum class Meaning {
    nodes,
    time,
    term,
    operation,
    unknown,  // the line that defines the name has a mistake
};

class Scope {
  public:
    struct Binding {
        int line = 0;
        Meaning meaning = Meaning::nodes;
        std::optional<OperationKind> operation{};  // Meaning::operation only
    };

    // Until these are called, every possible node and client exists. So a mistake in a setup line
    // doesn't cause follow-up errors in the steps.
    void has_machines(std::uint32_t count) { machines_ = count; }
    void has_clients(std::uint32_t count) { clients_ = count; }

    // Records what `name` stands for. If the name is already bound, nothing changes.
    void bind(const std::string& name, const Binding& binding) { bound_.emplace(name, binding); }
    // Records that `line`, which may not have been parsed yet, will bind `name`.
    void expect_later(const std::string& name, int line) { later_.emplace(name, line); }

    // Returns what `name` stands for, or null if no line has bound it.
    const Binding* find(std::string_view name) const {
        const auto found = bound_.find(name);
        return found == bound_.end() ? nullptr : &found->second;
    }
    // Returns the line that has bound `name`, or 0.
    int bound_on(std::string_view name) const {
        const Binding* binding = find(name);
        return binding == nullptr ? 0 : binding->line;
    }
    // Returns the first line in the whole file that binds `name`, or 0.
    int bound_later_on(std::string_view name) const {
        const auto found = later_.find(name);
        return found == later_.end() ? 0 : found->second;
    }

    std::uint32_t machines() const { return machines_; }
    std::uint32_t clients() const { return clients_; }

    // Lists the known nodes for a message: "mate old n1 n2 n3". Abbreviates long lists.
    std::string known_nodes() const;
    // Describes the known clients for a message: "the clients are c1..c3".
    std::string known_clients() const;
    // Return the names to compare with a mistyped one.
    std::vector<std::string> node_names() const;
    std::vector<std::string> names_with(Meaning meaning) const;

  private:
    std::uint32_t machines_ = max_nodes;
    std::uint32_t clients_ = max_clients;
    std::map<std::string, Binding, std::less<>> bound_;
    std::map<std::string, int, std::less<>> later_;
};

// The letter and number of "c3" or "n12". `letter` is 0 if the word has another form.
struct Address {
    char letter = 0;
    std::uint32_t number = 0;  // the largest value if the number is too large
};
Address read_address(std::string_view word);

}  // namespace whitewater::scenarios
