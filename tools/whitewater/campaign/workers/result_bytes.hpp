// Passes values from a worker to the main process. Lists their fields once, for both directions.
#pragma once

#include <algorithm>
#include <tuple>
#include <type_traits>

#include "scenarios/failure/call_tap.hpp"
#include "scenarios/failure/cause/failed_runs.hpp"
#include "scenarios/failure/triage/version.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::tools {

inline auto fields_of(scenarios::Finding& of) {
    return std::tie(of.verdict, of.name, of.sentence, of.signature, of.at, of.event, of.where,
                    of.id, of.servers, of.entries, of.events, of.operations, of.summary, of.gravity,
                    of.old_id, of.facts, of.hint, of.subcase);
}

inline auto fields_of(scenarios::ExcusedFinding& of) {
    return std::tie(of.finding, of.word, of.is_consequence);
}

inline auto fields_of(scenarios::Exemption& of) {
    return std::tie(of.id, of.what, of.reason, of.remedy, of.under);
}

inline auto fields_of(scenarios::RunFigures& of) {
    return std::tie(of.ended, of.steps, of.records, of.elections, of.committed, of.operations,
                    of.answered, of.recovery, of.faults, of.linearizability, of.fault_counts,
                    of.checked, of.asked, of.worked, of.fairness);
}

inline auto fields_of(scenarios::RunResult& of) {
    return std::tie(of.seed, of.verdict, of.findings, of.warnings, of.known, of.skipped,
                    of.void_reason, of.fingerprint, of.figures, of.exemptions, of.advice,
                    of.excused, of.stacks);
}

inline auto fields_of(scenarios::FailedRun& of) {
    return std::tie(of.finding, of.pattern.symptom, of.pattern.later, of.pattern.ingredients,
                    of.pattern.events, of.behind);
}

inline auto fields_of(scenarios::CallPart& of) {
    return std::tie(of.kind, of.node, of.after, of.time, of.text, of.words);
}

inline auto fields_of(scenarios::Trial& trial) {
    return std::tie(trial.run, trial.known, trial.most_events, trial.seeding, trial.number);
}

// Writes a value for read_value(). A worker is a fork of this program, so a trivially copyable
// value is written as its raw bytes.
template <class Value>
void write_value(Value value, Writer& to) {
    if constexpr (std::is_same_v<Value, std::string>) {
        to.blob(as_bytes(value));
    } else if constexpr (requires { value.second; }) {
        write_value(value.first, to);
        write_value(value.second, to);
    } else if constexpr (std::is_trivially_copyable_v<Value>) {
        to.raw({reinterpret_cast<const std::uint8_t*>(&value), sizeof value});
    } else if constexpr (requires { value.size(); }) {
        to.u64(value.size());
        for (auto& item : value) write_value(std::move(item), to);
    } else {
        std::apply([&to](auto&... field) { (write_value(std::move(field), to), ...); },
                   fields_of(value));
    }
}

// Returns the bytes that write_value() writes for each of the values, in order.
template <class... Value>
Bytes serialized(const Value&... values) {
    Bytes bytes;
    Writer to(bytes);
    (write_value(values, to), ...);
    return bytes;
}

// Reads what write_value() wrote. If something is missing, `from` is no longer ok().
template <class Value>
Value read_value(Reader& from) {
    Value value{};
    if constexpr (std::is_same_v<Value, std::string>) {
        value = as_text(from.blob());
    } else if constexpr (std::is_trivially_copyable_v<Value>) {
        const ByteView bytes = from.raw(sizeof value);
        std::copy(bytes.begin(), bytes.end(), reinterpret_cast<std::uint8_t*>(&value));
    } else if constexpr (requires { typename Value::mapped_type; }) {
        for (std::uint64_t left = from.u64(); left > 0; --left) {
            const auto key = read_value<typename Value::key_type>(from);
            value[key] = read_value<typename Value::mapped_type>(from);
        }
    } else if constexpr (requires { value.size(); }) {
        for (std::uint64_t left = from.u64(); left > 0; --left)
            value.insert(value.end(), read_value<typename Value::value_type>(from));
    } else {
        std::apply(
            [&from]<class... Field>(Field&... field) { ((field = read_value<Field>(from)), ...); },
            fields_of(value));
    }
    return value;
}

}  // namespace whitewater::tools
