// Looks up the names of events.
#include "tools/importers/server_logs/names.hpp"

#include <array>
#include <utility>

#include "tools/importers/histories/log_builder.hpp"

namespace whitewater::tools {

namespace {

using linearizability::Datum;

constexpr std::array<std::pair<std::string_view, ServerEvent::Kind>, 12> kinds = {{
    {"start", ServerEvent::Kind::start},
    {"follower", ServerEvent::Kind::other_role},
    {"pre_candidate", ServerEvent::Kind::other_role},
    {"candidate", ServerEvent::Kind::other_role},
    {"learner", ServerEvent::Kind::other_role},
    {"leader", ServerEvent::Kind::leader},
    {"vote", ServerEvent::Kind::vote},
    {"append", ServerEvent::Kind::append},
    {"truncate", ServerEvent::Kind::truncate},
    {"commit", ServerEvent::Kind::commit},
    {"apply", ServerEvent::Kind::apply},
    {"snapshot", ServerEvent::Kind::snapshot},
}};

}  // namespace

std::optional<ServerEvent::Kind> server_event_named(std::string_view name) {
    for (const auto& [known, kind] : kinds)
        if (linearizability::is_same_word(known, name)) return kind;
    return std::nullopt;
}

std::optional<ServerEvent::Kind> server_event_of(const Datum& name,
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
        const std::optional<ServerEvent::Kind> kind = server_event_named(field.value->text);
        if (!kind || kind == ServerEvent::Kind::other_role) continue;
        if (record.find({"node"}) == nullptr) break;
        return kind == ServerEvent::Kind::start || record.find({"term"}) != nullptr ? &field
                                                                                    : nullptr;
    }
    return nullptr;
}

std::optional<std::uint64_t> raft_number(const Datum* datum) {
    if (datum == nullptr) return std::nullopt;
    const auto number = static_cast<std::uint64_t>(linearizability::time_in(*datum).value_or(-1));
    return number < raft::number_limit ? std::optional(number) : std::nullopt;
}

}  // namespace whitewater::tools
