// Passes values from a worker to the main process. Lists their fields once, for both directions.
#pragma once

#include <algorithm>
#include <tuple>
#include <type_traits>

#include "scenarios/report/calls/call_tap.hpp"
#include "scenarios/triage/causes/failed_runs.hpp"
#include "scenarios/triage/version.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::campaign {

inline auto fields_of(scenarios::Aliases& aliases) {
    return std::tie(aliases.name, aliases.signature, aliases.former_ids);
}

inline auto fields_of(scenarios::CrashDetails& crash) {
    return std::tie(crash.message, crash.exit_path, crash.stack);
}

inline auto fields_of(scenarios::Finding& finding) {
    return std::tie(finding.verdict, finding.kind, finding.id, finding.aliases, finding.subcase,
                    finding.gravity, finding.facts, finding.sentence, finding.summary, finding.hint,
                    finding.crash, finding.at, finding.event, finding.where, finding.servers,
                    finding.entries, finding.events, finding.operations);
}

inline auto fields_of(scenarios::RuledFinding& ruled) {
    return std::tie(ruled.finding, ruled.ruling, ruled.word, ruled.names);
}

inline auto fields_of(scenarios::Exemption& exemption) {
    return std::tie(exemption.id, exemption.what, exemption.reason, exemption.remedy,
                    exemption.under);
}

inline auto fields_of(scenarios::RunWarning& warning) {
    return std::tie(warning.text, warning.is_from_adapter, warning.remedy);
}

inline auto fields_of(scenarios::RunFigures& figures) {
    return std::tie(figures.ended, figures.steps, figures.records, figures.elections,
                    figures.committed, figures.operations, figures.answered, figures.recovery,
                    figures.faults, figures.linearizability, figures.fault_counts, figures.checked,
                    figures.asked, figures.worked, figures.omitted, figures.fairness);
}

inline auto fields_of(scenarios::RunResult& result) {
    return std::tie(result.seed, result.verdict, result.findings, result.set_aside,
                    result.exemptions, result.warnings, result.fingerprint, result.figures,
                    result.stacks);
}

inline auto fields_of(scenarios::FailedRun& failed) {
    return std::tie(failed.finding, failed.pattern.symptom, failed.pattern.later,
                    failed.pattern.ingredients, failed.pattern.events, failed.behind);
}

inline auto fields_of(scenarios::CallPart& part) {
    return std::tie(part.kind, part.node, part.after, part.time, part.text, part.words, part.topic);
}

inline auto fields_of(scenarios::Trial& trial) {
    return std::tie(trial.run, trial.known, trial.most_events, trial.seeding, trial.number,
                    trial.scenario);
}

// Writes a value for read_value(). A worker is a fork of this program, so a trivially copyable
// value is written as its raw bytes.
template <class Value>
void write_value(const Value& value, Writer& writer) {
    if constexpr (std::is_same_v<Value, std::string>) {
        writer.blob(as_bytes(value));
    } else if constexpr (requires { value.second; }) {
        // This is an entry of a map, whose key and value read_value() reads separately. So it must
        // not be written as raw bytes, even if it is trivially copyable.
        write_value(value.first, writer);
        write_value(value.second, writer);
    } else if constexpr (std::is_trivially_copyable_v<Value>) {
        writer.raw({reinterpret_cast<const std::uint8_t*>(&value), sizeof value});
    } else if constexpr (requires { value.size(); }) {
        writer.u64(value.size());
        for (const auto& item : value) write_value(item, writer);
    } else {
        // fields_of() also serves for reading, so it takes no constant.
        std::apply([&writer](const auto&... field) { (write_value(field, writer), ...); },
                   fields_of(const_cast<Value&>(value)));
    }
}

// Returns the bytes that write_value() writes for each of the values, in order.
template <class... Value>
Bytes serialized(const Value&... values) {
    constexpr std::size_t usual_size = 512;
    Bytes bytes;
    bytes.reserve(usual_size);
    Writer writer(bytes);
    (write_value(values, writer), ...);
    return bytes;
}

// Reads what write_value() wrote. If something is missing, `reader` is no longer ok(). A container
// is its size and then its elements, and a struct is the fields that fields_of() lists.
template <class Value>
Value read_value(Reader& reader) {
    Value value{};
    if constexpr (std::is_same_v<Value, std::string>) {
        value = as_text(reader.blob());
    } else if constexpr (std::is_trivially_copyable_v<Value>) {
        const ByteView bytes = reader.raw(sizeof value);
        std::ranges::copy(bytes, reinterpret_cast<std::uint8_t*>(&value));
    } else if constexpr (requires { typename Value::mapped_type; }) {
        for (std::uint64_t left = reader.u64(); left > 0; --left) {
            const auto key = read_value<typename Value::key_type>(reader);
            value[key] = read_value<typename Value::mapped_type>(reader);
        }
    } else if constexpr (requires { value.size(); }) {
        for (std::uint64_t left = reader.u64(); left > 0; --left)
            value.insert(value.end(), read_value<typename Value::value_type>(reader));
    } else {
        std::apply([&reader]<class... Field>(
                       Field&... field) { ((field = read_value<Field>(reader)), ...); },
                   fields_of(value));
    }
    return value;
}

}  // namespace whitewater::campaign
