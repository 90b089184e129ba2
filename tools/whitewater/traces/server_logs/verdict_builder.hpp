// Collects what the checks of server logs find.
#pragma once

#include <fmt/format.h>

#include <string>
#include <utility>

#include "tools/whitewater/traces/server_logs/judge.hpp"

namespace whitewater::tools {

class VerdictBuilder {
  public:
    explicit VerdictBuilder(const ServerLogs& logs) : logs_(logs) {}

    // Counts a comparison of two things that could have differed.
    void count(raft::Check check) { ++verdict_.comparisons[static_cast<std::size_t>(check)]; }
    void add(raft::Check check, std::string sentence) {
        raft::Violation violation;
        violation.property = name_of(check);
        violation.sentence = std::move(sentence);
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

    ServerLogVerdict& verdict() { return verdict_; }

  private:
    const ServerLogs& logs_;
    ServerLogVerdict verdict_;
};

// Returns the name of an entry for sentences.
inline std::string text(raft::EntryId entry) {
    return fmt::format("entry {} of term {}", entry.index.value, entry.term.value);
}

// Returns true if the terms are known and differ. The term 0 is unknown.
inline bool differ(raft::Term a, raft::Term b) {
    return a != raft::Term{} && b != raft::Term{} && a != b;
}

}  // namespace whitewater::tools
