// The rules for source files that a test can enforce. Most check one file.
#pragma once

#include "tests/source/source_text.hpp"

namespace whitewater::source {

// Includes that point to a higher layer in `sim/base <- sim, raft <- kv <- scenarios <- tools`,
// quoted includes that aren't paths from the project's root, and system headers that a layer can't
// use. In the command line, includes of another command, or of a folder that isn't further down.
Findings broken_dependencies(const SourceFile& file);

// Words that would make a run depend on more than its seed, in sim, raft, kv, and
// scenarios/language. In the command line, ways to print that escape nothing. In all files, also
// features that some of our compilers don't support.
Findings banned_words(const SourceFile& file);

// Parameters of the type bool, which a call doesn't explain.
Findings boolean_parameters(const SourceFile& file);

// Names that stand for two types at namespace scope, even in different or unnamed namespaces. The
// program, the server, and the page's engine count as one whole, and the kit for C++ as another.
Findings shared_type_names(const std::vector<SourceFile>& files);

// Lines over 100 columns, functions over 70 lines, and files over 600 lines. Comments and blank
// lines don't count for functions and files.
Findings long_lines(const SourceFile& file);
Findings long_functions(const SourceFile& file);
Findings long_files(const SourceFile& file);

// Folders with more than 30 sources in the world of sim/, and in kv, scenarios, and tools.
Findings full_folders(const std::vector<SourceFile>& files);

// Files that don't open with a sentence that says what they are.
Findings missing_opening_sentence(const SourceFile& file);

// Returns true if the results of this file must be the same on every machine.
bool must_be_deterministic(std::string_view path);

}  // namespace whitewater::source
