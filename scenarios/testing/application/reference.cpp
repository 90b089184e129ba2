// Compares answers and states with those of the reference, and says how and why they differ.
#include "scenarios/testing/application/reference.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "raft/interface/consensus.hpp"
#include "sim/base/words.hpp"

namespace whitewater::test::detail {

namespace {

constexpr Diagnosis reads_clock{
    "reads_clock", "an object whose clock shows the entry's time",
    "the state machine depends on the wall clock; take the time from current_entry()"};

// Returns the text from just before the byte in which it differs from the other one.
std::string where_different(std::string_view text, std::string_view other) {
    constexpr std::size_t context = 20;
    constexpr std::size_t most_characters = 150;  // so that both fit into a summary
    const auto same =
        static_cast<std::size_t>(std::ranges::mismatch(text, other).in1 - text.begin());
    return cut_to(
        same <= context ? in_quotes(text) : "..." + in_quotes(text.substr(same - context)),
        most_characters);
}

// Returns how an object and the reference differ, as what each of them does.
using Behaviors = std::pair<std::string, std::string>;
Behaviors contrast(const std::string& verb, std::string_view found, std::string_view wanted) {
    return {verb + where_different(found, wanted), verb + where_different(wanted, found)};
}

Behaviors contrast_states(const UserMachine& found, const UserMachine& wanted) {
    if (!found.has_equality()) return contrast("has the digest ", found.digest(), wanted.digest());
    const std::string unequal = "is different according to ==";
    if (found.digest() == wanted.digest()) return {unequal, "has the same snapshot"};
    const Behaviors snapshots = contrast("has the snapshot ", found.digest(), wanted.digest());
    return {unequal + ", and " + snapshots.first, snapshots.second};
}

// `call` is the latest one, or null.
[[noreturn]] void fail_after(const ServiceCall* call, const UserCode& code,
                             const Contestant& contestant, const Behaviors& behaviors) {
    const auto& [variant, rival, hint] = contestant.diagnosis;
    const std::string when =
        call == nullptr ? "before any call" : "after the call " + code.described(call->command);
    fail_application(variant, fmt::format("{}, {} {}, but {} {} ({})", when, contestant.name,
                                          behaviors.first, rival, behaviors.second, hint));
}

}  // namespace

void fail_application(const char* variant, std::string sentence) {
    throw raft::ConsensusFailure{
        .name = "application", .sentence = std::move(sentence), .variant = variant};
}

// Nobody can fix the old version, so it is spared the used twin and the other eras.
void Reference::restore_twins(GivenSnapshot snapshot) {
    snapshot_ = std::move(snapshot);
    const auto contestant = [this](const char* age, Diagnosis diagnosis) {
        return Contestant{fmt::format("a {} object that has restored {}", age, snapshot_.name),
                          snapshot_.diagnosis.value_or(diagnosis)};
    };
    new_twin_.emplace(code_, code_.is_old_version ? Era::of_entry : Era::future);
    twins_.push_back({*new_twin_, 0, contestant("new", restored_when_new)});
    if (!code_.is_old_version) {
        UsedTwin& used = next_used_twin();
        twins_.push_back({used.machine, std::exchange(used.calls, log_.size() + 1),
                          contestant("used", restored_when_used)});
    }
    for (const Twin& twin : twins_) {
        twin.machine.restore(snapshot_.bytes);
        if (!agrees(twin.machine, std::nullopt)) explain(twin, std::nullopt);
    }
}

void Reference::apply(const ServiceCall& call) {
    ServiceCall& logged = log_.emplace_back(ServiceCall{call.entry, call.command});
    logged.answer = machine_.apply(call);
    logged.had_twins = has_twins();
    logged.has_changed_state = logged.had_twins && !new_twin_->has_state_of(machine_);
    for (const Twin& twin : twins_)
        if (const std::string answer = twin.machine.apply(call); !agrees(twin.machine, answer))
            explain(twin, answer);
    twins_.clear();
}

// Two twins take turns. So each has missed the previous call, and must forget what that removed.
Reference::UsedTwin& Reference::next_used_twin() {
    std::optional<UsedTwin>& twin = used_twins_[log_.size() % 2];
    if (!twin) twin.emplace(UsedTwin{UserMachine(code_, Era::past)});
    for (; twin->calls + 1 < log_.size(); ++twin->calls) twin->machine.apply(log_[twin->calls]);
    return *twin;
}

bool Reference::agrees(const UserMachine& other, const std::optional<std::string>& answer) const {
    return (!answer || answer == log_.back().answer) && other.has_state_of(machine_);
}

UserMachine Reference::replayed(std::size_t calls) const {
    UserMachine machine(code_);
    for (std::size_t i = 0; i < calls; ++i)
        require_answer(log_[i], machine.apply(log_[i]), {"an object", never_restored});
    return machine;
}

// A twin differs from the reference in three ways at once: it is another object, it has another
// clock, and it has restored. This repeats its experience to find the one that matters. `answer` is
// nullopt if the twin has differed before its call.
void Reference::explain(const Twin& twin, const std::optional<std::string>& answer) const {
    constexpr int repetitions = 8;  // because a random choice may be the same a few times
    for (int i = 0; i < repetitions; ++i)
        require_state(replayed(log_.size()), {"an object", never_restored});

    const std::uint64_t readings_before = clock_readings();
    UserMachine on_time = replayed(twin.calls);
    const std::size_t calls_before = log_.size() - (answer ? 1 : 0);
    on_time.restore(snapshot_.diagnosis ? snapshot_.bytes : replayed(calls_before).snapshot());
    const auto answer_on_time = answer ? std::optional(on_time.apply(log_.back())) : std::nullopt;
    Contestant contestant = twin.contestant;
    if (agrees(on_time, answer_on_time) && clock_readings() != readings_before)
        contestant = {"an object in another year", reads_clock};

    if (answer) require_answer(log_.back(), *answer, contestant);
    fail_after(log_.empty() ? nullptr : &log_.back(), code_, contestant,
               contrast_states(twin.machine, machine_));
}

void Reference::require_state(const UserMachine& other, const Contestant& contestant) const {
    if (!other.has_state_of(machine_))
        fail_after(log_.empty() ? nullptr : &log_.back(), code_, contestant,
                   contrast_states(other, machine_));
}

void Reference::require_answer(const ServiceCall& call, const std::string& answer,
                               const Contestant& contestant) const {
    if (answer != call.answer)
        fail_after(&call, code_, contestant, contrast("answers ", answer, call.answer.value()));
}

}  // namespace whitewater::test::detail
