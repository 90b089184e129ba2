// Looks up the names of events.
#include "tools/whitewater/recordings/traces/server_logs/names.hpp"

#include <array>
#include <utility>

#include "kv/linearizability/readers/log_builder.hpp"

namespace whitewater::tools {

namespace {

using linearizability::Datum;
using LogKind = ServerEvent::Kind;

constexpr std::array<std::pair<std::string_view, LogKind>, 12> kinds = {{
    {"start", LogKind::start},
    {"follower", LogKind::other_role},
    {"pre_candidate", LogKind::other_role},
    {"candidate", LogKind::other_role},
    {"learner", LogKind::other_role},
    {"leader", LogKind::leader},
    {"vote", LogKind::vote},
    {"append", LogKind::append},
    {"truncate", LogKind::truncate},
    {"commit", LogKind::commit},
    {"apply", LogKind::apply},
    {"snapshot", LogKind::snapshot},
}};

}  // namespace

std::optional<LogKind> server_event_named(std::string_view name) {
    for (const auto& [known, kind] : kinds)
        if (linearizability::is_same_word(known, name)) return kind;
    return std::nullopt;
}

std::optional<LogKind> server_event_of(const Datum& name,
                                       const linearizability::Renamings& renamings) {
    return server_event_named(standard_name_of(name, renamings, server_event_named));
}

const Datum* take_event_name(linearizability::FieldFinder& record) {
    const auto* const field = record.find({"event"});
    if (field == nullptr) return nullptr;
    record.prefer_map_of(*field);
    return record.take({"event"});
}

const linearizability::FieldFinder::Field* misnamed_event(linearizability::FieldFinder& record) {
    for (const auto& field : record.fields()) {
        const std::optional<LogKind> kind = server_event_named(field.value->text);
        if (!kind || kind == LogKind::other_role) continue;
        if (record.find({"node"}) == nullptr) break;
        return kind == LogKind::start || record.find({"term"}) != nullptr ? &field : nullptr;
    }
    return nullptr;
}

std::optional<std::uint64_t> raft_number(const Datum* datum) {
    if (datum == nullptr) return std::nullopt;
    const auto number = static_cast<std::uint64_t>(linearizability::time_in(*datum).value_or(-1));
    return number < raft::number_limit ? std::optional(number) : std::nullopt;
}

}  // namespace whitewater::tools
