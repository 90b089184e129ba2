// Writes random histories as text, and plants answers that are wrong by a simple argument.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>

#include "sim/base/check.hpp"
#include "tests/kv/linearizability/random_history.hpp"
#include "tests/tools/importers/known_logs.hpp"

namespace whitewater::linearizability {
namespace {

using LoggedOperations = std::vector<Operation>;

// Returns true if the operation may have left `value` in its key.
bool may_leave(const Operation& operation, const ValueView& value) {
    const RequestView& request = operation.request;
    if (!value || request.kind == Kind::get) return false;
    const Outcome outcome = operation.response.outcome;
    if (outcome != Outcome::ok && outcome != Outcome::unknown) return false;
    return request.kind == Kind::append ? value->ends_with(request.argument)
                                        : *value == request.argument;
}

// Returns true if `reader` can't find `value` in any linearization. That is so if some write ended
// before the reader began, and whatever may leave the value ended before that write began or began
// after the reader ended. REQUIRES: keys are missing at first, and none is removed.
bool is_out_of_reach(const LoggedOperations& all, const Operation& reader, const ValueView& value) {
    std::optional<Position> overwritten;
    for (const Operation& other : all)  // in the order of their calls
        if (other.key_number == reader.key_number && other.request.kind != Kind::get &&
            other.response.outcome == Outcome::ok && other.return_position < reader.call_position)
            overwritten = other.call_position;
    if (!overwritten) return false;
    for (const Operation& other : all)
        if (&other != &reader && other.key_number == reader.key_number &&
            other.call_position < reader.return_position && other.return_position > *overwritten &&
            may_leave(other, value))
            return false;
    return true;
}

// Each function below makes the answer to `victim` wrong and returns true, or changes nothing.
using Falsify = bool (*)(const LoggedOperations& all, Operation& victim);

// A get returns what an earlier one did, although that value is gone.
bool read_stale_value(const LoggedOperations& all, Operation& victim) {
    const auto is_read = [&](const Operation& operation) {
        return operation.key_number == victim.key_number && operation.request.kind == Kind::get &&
               operation.response.outcome == Outcome::ok;
    };
    if (!is_read(victim)) return false;
    for (const auto& old : std::views::reverse(all)) {
        if (old.return_position > victim.call_position || !is_read(old)) continue;
        if (!is_out_of_reach(all, victim, old.response.value)) continue;
        victim.response = old.response;
        return true;
    }
    return false;
}

// A cas succeeds, although the value that it expects is gone.
bool swap_absent_value(const LoggedOperations& all, Operation& victim) {
    if (victim.request.kind != Kind::cas || victim.response.outcome == Outcome::unknown ||
        !is_out_of_reach(all, victim, victim.request.expected))
        return false;
    const auto has_written_it = [&](const Operation& old) {
        return old.return_position < victim.call_position &&
               may_leave(old, victim.request.expected);
    };
    if (std::ranges::none_of(all, has_written_it)) return false;
    victim.response.outcome = Outcome::ok;
    return true;
}

// A cas fails, although it can't have found anything but what it expected.
bool refuse_present_value(const LoggedOperations& all, Operation& victim) {
    if (victim.request.kind != Kind::cas || victim.response.outcome != Outcome::ok ||
        !is_out_of_reach(all, victim, std::nullopt))
        return false;
    for (const Operation& other : all)
        if (other.request.argument != victim.request.expected &&
            !is_out_of_reach(all, victim, other.request.argument))
            return false;
    victim.response.outcome = Outcome::failed;
    return true;
}

// Writes the call of an operation, or its end.
enum class Moment : std::uint8_t { call, end };
using WriteEvent = std::string (*)(const Operation&, Moment, std::uint32_t process);

// The register holds numbers, so the letters a, b, ... become 0, 1, ...
std::string event_of_register(const Operation& operation, Moment event, std::uint32_t process) {
    const auto number = [](const ValueView& letter) {
        return letter ? std::to_string(letter->front() - 'a') : "nil";
    };
    const RequestView& request = operation.request;
    const bool is_call = event == Moment::call;
    const char* f = "read";
    std::string value = is_call ? "nil" : number(operation.response.value);
    if (request.kind == Kind::put) {
        f = "write";
        value = number(request.argument);
    } else if (request.kind == Kind::cas) {
        f = "cas";
        value = fmt::format("[{} {}]", number(request.expected), number(request.argument));
    }
    const char* type = operation.response.outcome == Outcome::ok ? "ok" : "fail";
    if (is_call) {
        type = "invoke";
    } else if (operation.response.outcome == Outcome::unknown) {
        type = request.kind == Kind::get ? "fail" : "info";
        value = ":timed-out";
    }
    return fmt::format("INFO  jepsen.util - {}\t:{}\t:{}\t{}\n", process, type, f, value);
}

// In this format, a missing key reads as "".
std::string event_of_store(const Operation& operation, Moment event, std::uint32_t process) {
    const RequestView& request = operation.request;
    const bool is_call = event == Moment::call;
    const char* f = request.kind == Kind::put ? "put" : "append";
    std::string value = fmt::format("\"{}\"", request.argument);
    if (request.kind == Kind::get) {
        f = "get";
        value = is_call ? "nil" : fmt::format("\"{}\"", operation.response.value.value_or(""));
    }
    return fmt::format("{{:process {}, :type :{}, :f :{}, :key \"{}\", :value {}}}\n", process,
                       is_call ? "invoke" : "ok", f, request.key, value);
}

// A client reports a timeout just before its next call, and goes on as a new process, as in Jepsen.
// Its last call may have no end at all.
std::string text_of_log(const LoggedOperations& all, std::uint32_t clients, WriteEvent write) {
    struct Client {
        std::uint32_t process = 0;
        const Operation* last = nullptr;
    };
    std::vector<Client> states(clients);
    for (std::uint32_t i = 0; i < clients; ++i) states[i].process = i;
    std::map<Position, std::string> lines;
    for (const Operation& operation : all) {
        Client& state = states[operation.client.value - client(1).value];
        std::string& call = lines[operation.call_position];
        if (state.last != nullptr && state.last->response.outcome == Outcome::unknown) {
            call = write(*state.last, Moment::end, state.process);
            state.process += clients;
        }
        call += write(operation, Moment::call, state.process);
        if (operation.response.outcome != Outcome::unknown)
            lines[operation.return_position] = write(operation, Moment::end, state.process);
        state.last = &operation;
    }
    std::string text;
    for (const auto& [position, line] : lines) text += line;
    return text;
}

// Draws a history of a correct store. With `falsify`, one answer in its first half is wrong; a
// later one can take a thousand times longer to explain. If none is suitable, draws another
// history.
KnownLog generated_log(std::string name, Shape shape, WriteEvent write, Falsify falsify) {
    for (int tries = 0;; ++tries, shape.seed += 1'000) {
        CHECK(tries < 100, "no answer of {} can be made wrong", name);
        const RandomHistory drawn = random_history(shape);
        LoggedOperations all = drawn.history.operations();
        const auto is_falsified = [&](Operation& victim) { return falsify(all, victim); };
        const auto first = all.begin() + shape.operations / 5;
        const auto end = all.begin() + shape.operations / 2;
        if (falsify != nullptr && std::none_of(first, end, is_falsified)) continue;
        return {std::move(name), text_of_log(all, shape.clients, write), shape.operations,
                falsify == nullptr ? Judgement::ok : Judgement::not_linearizable};
    }
}

}  // namespace

std::vector<KnownLog> generated_register_logs() {
    constexpr Falsify in_turn[] = {nullptr, read_stale_value, swap_absent_value, read_stale_value,
                                   swap_absent_value};
    Shape shape{.clients = 5, .values = 5};
    shape.gets = shape.puts = shape.swaps = 1;
    shape.removes = shape.appends = 0;
    std::vector<KnownLog> logs;
    for (std::uint32_t i = 0; i < 50; ++i) {
        shape.seed = i;
        shape.operations = 77 + i % 14;
        // After a write of unknown outcome, a cas can almost always have found another value.
        const bool is_certain = i % 25 == 24;
        shape.lost = Ratio::percent(is_certain ? 0 : 10);
        logs.push_back(generated_log(fmt::format("register_{:02}", i), shape, event_of_register,
                                     is_certain ? refuse_present_value : in_turn[i % 5]));
    }
    return logs;
}

std::vector<KnownLog> generated_store_logs() {
    Shape shape{.keys = 10, .gets = 8, .puts = 1, .removes = 0, .appends = 9, .swaps = 0};
    std::vector<KnownLog> logs;
    for (const std::uint32_t clients : {1U, 10U})
        for (const Falsify falsify : {Falsify{}, read_stale_value}) {
            ++shape.seed;
            shape.clients = clients;
            shape.operations = clients == 1 ? 60 : 400;
            const char* verdict = falsify == nullptr ? "ok" : "bad";
            logs.push_back(generated_log(fmt::format("store_{}_{}", clients, verdict), shape,
                                         event_of_store, falsify));
        }
    return logs;
}

}  // namespace whitewater::linearizability
