// Gives the user's functions their clock and entry, and catches whatever they throw or report.
#include "scenarios/testing/application/user_machine.hpp"

#include <fmt/format.h>

#include <stdexcept>

#include "raft/interface/consensus.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/testing/assertion.hpp"
#include "scenarios/testing/case_source.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::test::detail {

namespace {

constexpr std::size_t longest_quote_of_bytes = 200;

const ServiceCall* applied_call = nullptr;

// All eras pass at the same speed, so a duration since an earlier call is rarely zero. The future
// has another month, day, and hour than the others, because a service may look at only one of them.
WallTime time_for(const UserCode::Invocation& invocation) {
    using namespace std::chrono;
    const auto age = invocation.call == nullptr ? WallTime::duration(invocation.age)
                                                : invocation.call->entry.time - start_of_run;
    if (invocation.era == Era::past) return WallTime(age);
    if (invocation.era == Era::of_entry) return start_of_run + age;
    return sys_days(year(2200) / July / 16) + 12h + 34min + 56s + age;
}

// Returns the first exception or failed assertion of `act`.
std::optional<Objection> objection_of(const std::function<void()>& act, const UserCode& code) {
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
            keep_first(code.current_exception());
        }
    });
    return first;
}

}  // namespace

void UserCode::run(const Invocation& invocation, const std::function<void()>& act) const {
    const auto& [function, era, call, snapshot, age] = invocation;
    const std::uint64_t readings_before = clock_readings();
    if (!options.uses_real_clock) show_time(time_for(invocation));
    applied_call = call;
    activity().service_function = function;
    std::optional<Objection> objection = objection_of(act, *this);
    activity().service_function = "";
    ++activity().service_returns;
    applied_call = nullptr;
    show_time(std::nullopt);
    if (!objection) return;

    testing::find_place_in_message(*objection);
    const std::string reason = testing::in_one_line(*objection);
    std::string input = snapshot.empty() ? "" : in_quotes(snapshot);
    if (call != nullptr) input = described(call->command);
    std::string remark;
    if (era != Era::of_entry && clock_readings() != readings_before)
        remark = fmt::format(" after reading the wall clock, which showed the year {}",
                             era == Era::past ? 1970 : 2200);
    throw raft::ConsensusFailure{.name = "exception",
                                 .sentence = fmt::format("your {}{}({}) has failed{}: {}",
                                                         is_old_version ? "old version's " : "",
                                                         function, input, remark, reason),
                                 .relation = reason,
                                 .variant = "uncaught",
                                 .frames = {function}};
}

// A hook that fails must not hide the failure that it describes.
std::string UserCode::described(std::string_view command) const {
    std::string words;
    if (!options.describe || objection_of([&] { words = options.describe(command); }, *this))
        return in_quotes(command);
    return printable(cut_to(words, longest_quote_of_bytes));
}

std::string in_quotes(std::string_view bytes) {
    return scenarios::string_literal(cut_to(bytes, longest_quote_of_bytes));
}

UserMachine::UserMachine(const UserCode& code, Era era) : code_(code), era_(era) {
    code_.run({.function = "constructor", .era = era_, .age = {}}, [this] {
        object_ = code_.factory()();
        if (!object_) throw std::logic_error("its function in Options has returned null");
    });
}

std::string UserMachine::apply(const ServiceCall& call) {
    digest_.reset();
    std::string answer;
    code_.run({"apply", era_, &call}, [&] { answer = object_->apply(call.command); });
    return answer;
}

std::string UserMachine::snapshot(Era era) const {
    std::string bytes;
    code_.run({"snapshot", era}, [&] { bytes = object_->snapshot(); });
    return bytes;
}

void UserMachine::restore(std::string_view snapshot) {
    digest_.reset();
    code_.run({"restore", era_, nullptr, snapshot}, [&] { object_->restore(snapshot); });
}

const std::string& UserMachine::digest() const {
    if (!digest_) code_.run({"digest", era_}, [this] { digest_ = object_->digest(); });
    return *digest_;
}

bool UserMachine::has_equality() const {
    const StateMachine& machine = *object_;
    return code_.factory().equals != nullptr && typeid(machine) == *code_.factory().type;
}

bool UserMachine::has_state_of(const UserMachine& other) const {
    if (!has_equality()) return digest() == other.digest();
    bool is_equal = false;
    code_.run({"operator==", era_},
              [&] { is_equal = code_.factory().equals(object(), other.object()); });
    return is_equal;
}

}  // namespace whitewater::test::detail

namespace whitewater::test {

AppliedEntry current_entry() {
    if (detail::applied_call == nullptr)
        throw std::logic_error("current_entry() works only while Whitewater calls apply()");
    return detail::applied_call->entry;
}

}  // namespace whitewater::test
