// Catches whatever the user's functions throw or report.
#include "scenarios/testing/application/user_machine.hpp"

#include <fmt/format.h>

#include <optional>
#include <stdexcept>

#include "raft/interface/consensus.hpp"
#include "scenarios/explain/events/words.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/testing/assertion.hpp"
#include "scenarios/testing/case_source.hpp"

namespace whitewater::test::detail {

void UserCode::run(const char* function, std::string_view input,
                   const std::function<void()>& act) const {
    std::optional<Objection> first;
    const ObjectionSink keep_first = [&first](Objection objection) {
        if (!first) first = std::move(objection);
    };
    with_assertions_to(keep_first, [&] {
        try {
            act();
        } catch (const std::exception& error) {
            keep_first({Objection::Kind::failure, error.what()});
        } catch (...) {
            keep_first(current_exception());
        }
    });
    if (!first) return;
    testing::find_place_in_message(*first);
    const std::string reason = testing::in_one_line(*first);
    throw raft::ConsensusFailure{
        .name = "exception",
        .sentence = fmt::format("your {}({}) has failed: {}", function,
                                input.empty() ? "" : in_quotes(input), reason),
        .relation = reason,
        .variant = "uncaught",
        .frames = {function}};
}

std::string in_quotes(std::string_view bytes) {
    constexpr std::size_t most_bytes = 200;
    return scenarios::string_literal(scenarios::cut_to(bytes, most_bytes));
}

UserMachine::UserMachine(const UserCode& code) : code_(code) {
    code_.run("constructor", "", [this] {
        object_ = code_.options.state_machine();
        if (!object_) throw std::logic_error("Options::state_machine has returned null");
    });
}

std::string UserMachine::apply(std::string_view command) {
    std::string answer;
    code_.run("apply", command, [&] { answer = object_->apply(command); });
    return answer;
}

std::string UserMachine::snapshot() const {
    std::string bytes;
    code_.run("snapshot", "", [&] { bytes = object_->snapshot(); });
    return bytes;
}

void UserMachine::restore(std::string_view snapshot) {
    code_.run("restore", snapshot, [&] { object_->restore(snapshot); });
}

std::string UserMachine::digest() const {
    std::string bytes;
    code_.run("digest", "", [&] { bytes = object_->digest(); });
    return bytes;
}

}  // namespace whitewater::test::detail
