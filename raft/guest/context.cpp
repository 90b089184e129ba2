// Keeps the first failure of a guest, and the lines of its log.
#include "raft/guest/context.hpp"

#include <fmt/format.h>

#include <span>
#include <utility>

namespace whitewater::raft::guest {

Context::Context(Adapter& guest_adapter, const Settings& given)
    : adapter(guest_adapter),
      settings(given),
      first_members(members_of(Configuration(given.voters, given.learners))),
      observer(given.self, configuration_of(first_members)) {}

void Context::note(std::string_view line) const {
    if (settings.is_recorded) effects->notes.push_back(append(as_bytes(line), effects->bytes));
}

void Context::fail(std::string name, std::string variant, std::string sentence) {
    if (failure) return;
    failure = ConsensusFailure{std::move(name),
                               fmt::format("{}: {}", name_of(settings.self), std::move(sentence)),
                               "", std::move(variant), settings.self};
}

void Context::fail(const ww_crash& crash) {
    const std::string kind = text_or_empty(crash.kind);
    const std::string message = text_or_empty(crash.message);
    fail("failure", "reported", kind + (kind.empty() || message.empty() ? "" : ": ") + message);
    failure->relation = message;
    failure->kind = kind;
    if (crash.frames == nullptr) return;
    for (const char* frame : std::span(crash.frames, crash.frame_count))
        failure->frames.push_back(text_or_empty(frame));
}

}  // namespace whitewater::raft::guest
