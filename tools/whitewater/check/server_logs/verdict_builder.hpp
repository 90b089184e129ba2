// Collects what the checks of server logs find.
#pragma once

#include <fmt/format.h>

#include <string>
#include <utility>
#include <vector>

#include "tools/whitewater/check/server_logs/judge.hpp"

namespace whitewater::tools {

struct Involved {
    std::vector<const ServerEvent*> events;  // one for each server, the main one first
    std::vector<raft::EntryId> entries{};
};

class VerdictBuilder {
  public:
    explicit VerdictBuilder(const ServerLogs& logs) : logs_(logs) {}

    // Counts a comparison of two things that could have differed.
    void count(raft::Check check) { ++verdict_.comparisons[static_cast<std::size_t>(check)]; }
    // Use the variants of raft/safety. In the violation, node N is ServerLogs::servers[N - 1].
    void add(raft::Check check, const char* variant, Involved involved, std::string sentence) {
        raft::Violation violation = raft::violation_of(check, variant, std::move(sentence));
        for (const ServerEvent* event : involved.events)
            violation.involved.push_back(NodeId{static_cast<std::uint32_t>(event->server + 1)});
        violation.entries = std::move(involved.entries);
        for (raft::EntryId& entry : violation.entries) entry.index.value -= logs_.index_shift;
        verdict_.findings.add(check, std::move(violation));
    }

    // Returns the line of the event, such as "n2.log:17".
    std::string place(const ServerEvent& event) const {
        return fmt::format("{}:{}", logs_.files[event.file], event.line);
    }
    // Returns the server and the line, such as "n2 (n2.log:17)".
    std::string name(const ServerEvent& event) const {
        return fmt::format("{} ({})", logs_.servers[event.server].name, place(event));
    }

    // Returns an index as the logs have it.
    std::int64_t number(raft::Index index) const {
        return static_cast<std::int64_t>(index.value - logs_.index_shift);
    }
    // Returns the name of an entry for sentences.
    std::string text(raft::EntryId entry) const {
        return fmt::format("entry {} of term {}", number(entry.index), entry.term.value);
    }

    ServerLogVerdict& verdict() { return verdict_; }

  private:
    const ServerLogs& logs_;
    ServerLogVerdict verdict_;
};

// Returns true if the terms are known and differ. The term 0 is unknown.
inline bool differ(raft::Term a, raft::Term b) {
    return a != raft::Term{} && b != raft::Term{} && a != b;
}

}  // namespace whitewater::tools
