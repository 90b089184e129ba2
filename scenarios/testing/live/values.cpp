// Makes and prints the plain values of <whitewater/test.hpp>.
#include <fmt/format.h>

#include <array>
#include <ostream>
#include <utility>

#include "scenarios/language/print/print.hpp"
#include "scenarios/testing/live/case.hpp"
#include "sim/base/text.hpp"

namespace whitewater::test {

namespace {

Operation::Outcome outcome_of(linearizability::Outcome outcome) {
    using enum linearizability::Outcome;
    if (outcome == unknown) return Operation::Outcome::unknown;
    if (outcome == ok) return Operation::Outcome::ok;
    return outcome == not_done ? Operation::Outcome::refused : Operation::Outcome::failed;
}

}  // namespace

Operation detail::operation_at(std::size_t index, const Case& live) {
    const auto& recorded = live.cluster().operations().history().operations()[index];
    static_assert(int(Operation::Kind::call) == int(linearizability::Kind::call));
    Operation operation{.client = static_cast<int>(recorded.client.value - client(0).value),
                        .kind = static_cast<Operation::Kind>(recorded.request.kind),
                        .key = std::string(recorded.request.key),
                        .argument = std::string(recorded.request.argument),
                        .outcome = outcome_of(recorded.response.outcome),
                        .invoked = Duration(recorded.call_time.us),
                        .is_added_by_whitewater = live.loop().is_of_liveness_phase(index)};
    if (operation.kind == Operation::Kind::call) operation.key.clear();
    if (operation.kind == Operation::Kind::cas)
        operation.expected = recorded.request.expected_value();
    if (operation.ok() && recorded.response.value) operation.value = *recorded.response.value;
    if (operation.outcome != Operation::Outcome::unknown)
        operation.completed = Duration(recorded.return_time.us);
    if (const std::optional<Time> refused = live.observations().time_of_refusal(recorded.id)) {
        operation.outcome = Operation::Outcome::refused;
        operation.completed = Duration(refused->us);
    }
    return operation;
}

bool Operation::completed_within(Duration limit) const {
    return outcome != Outcome::refused && completed && *completed - invoked <= limit;
}

std::string to_string(Node node) {
    return fmt::format("n{}", std::to_underlying(node));
}

std::ostream& operator<<(std::ostream& out, Node node) {
    return out << to_string(node);
}

std::ostream& operator<<(std::ostream& out, Role role) {
    constexpr std::array names{"down", "follower", "candidate", "leader", "learner"};
    return out << name_in<Role::learner>(names, role);
}

std::ostream& operator<<(std::ostream& out, const ServerStatus& server) {
    return out << server.id << ' ' << server.role
               << fmt::format(" in term {} (log {}, durable {}, committed {}, applied {})",
                              server.term, server.last_index, server.durable_index,
                              server.commit_index, server.applied_index);
}

std::ostream& operator<<(std::ostream& out, const LogEntry& entry) {
    return out << fmt::format("term {}, hash {:016x}", entry.term, entry.hash);
}

std::ostream& operator<<(std::ostream& out, Operation::Outcome outcome) {
    constexpr std::array names{"unknown", "ok", "failed", "refused"};
    return out << name_in<Operation::Outcome::refused>(names, outcome);
}

// Prints "c1 get x -> 2, called at 1.5s, took 4ms".
std::ostream& operator<<(std::ostream& out, const Operation& operation) {
    using enum Operation::Kind;
    using scenarios::print_text;
    constexpr std::array verbs{"get", "put", "delete", "append", "cas", "call"};
    out << fmt::format("c{} {}", operation.client, name_in<call>(verbs, operation.kind));
    if (operation.kind != call) out << ' ' << print_text(operation.key);
    if (operation.expected) out << ' ' << print_text(*operation.expected);
    if (operation.kind != get && operation.kind != remove)
        out << ' ' << print_text(operation.argument);
    if ((operation.kind == get || operation.kind == call) && operation.ok())
        out << " -> " << (operation.value ? print_text(*operation.value) : "none");
    else
        out << " -> " << operation.outcome;
    out << ", called at " << to_text(Time{operation.invoked.count()});
    if (operation.completed)
        out << ", took " << detail::text_of(*operation.completed - operation.invoked);
    return out;
}

std::ostream& operator<<(std::ostream& out, const Outage& outage) {
    const bool is_of_leader = outage.target == Outage::Target::leader;
    return out << "after " << detail::text_of(outage.delay) << ' '
               << detail::step_for(outage, is_of_leader ? "leader" : "follower");
}

}  // namespace whitewater::test
