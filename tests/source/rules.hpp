// The rules for source files that a test can enforce. Each checks one file.
#pragma once

#include "tests/source/source_text.hpp"

namespace whitewater::source {

// Includes that point to a higher layer in `sim/base <- sim, raft <- kv <- scenarios <- tools`,
// quoted includes that aren't paths from the project's root, and system headers that a layer can't
// use. In the command line, includes of another command, or of a folder that isn't further down.
Findings broken_dependencies(const SourceFile& file);

// Words that would make a run depend on more than its seed, in sim, raft, kv, and
// scenarios/language. In the command line, ways to print that escape nothing. In all files, also
// std::format.
Findings banned_words(const SourceFile& file);

// Code above the checkers that compares a finding's ID, name, or sentence with a literal. It must
// ask the finding's kind instead.
Findings branches_on_text(const SourceFile& file);

// Returns true if the results of this file must be the same on every machine.
bool must_be_deterministic(std::string_view path);

}  // namespace whitewater::source
