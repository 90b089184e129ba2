// Gives the texts (signatures) that identified findings before they had IDs. This file only keeps
// old values of `--known` and of the field `signature` working. Its texts are frozen, and a new
// check needs none.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace whitewater::raft {

// Returns the text (signature) that identified this finding in earlier releases. Some contained
// `parts` of the run or the scenario, such as a role or a step. Returns the ID if it had none, or
// if parts are missing.
std::string old_signature(std::string_view id, const std::vector<std::string>& parts = {});

// Returns the words with which earlier releases identified a broken protocol rule, such as "a
// server did not answer". Returns an empty string if this variant had none.
std::string old_rule_words(std::string_view rule, std::string_view variant, std::string_view what);
// Returns the path that a source file had in earlier releases, which used it to identify findings.
std::string old_path(const std::string& file);
// Returns words such as " while a server started" for the call in which a process died.
std::string old_call_words(std::string_view call);

// Returns the IDs of the safety violations and broken protocol rules that earlier releases
// identified by a text, each with a clause that says what happened.
std::vector<std::pair<std::string, std::string>> described_ids();

}  // namespace whitewater::raft
