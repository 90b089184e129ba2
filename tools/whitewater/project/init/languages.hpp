// The languages that `init` knows, which are the rows of guests/skeletons/languages.json.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/result.hpp"
#include "tools/whitewater/support/output/words.hpp"

namespace whitewater::tools::init {

using TextPairs = std::vector<std::pair<std::string, std::string>>;

// The code under test: a Raft in the usual style of its language, one that works step by step,
// or a whole server.
enum class SkeletonKind : std::uint8_t { usual, steps, server };

// How `init` recognizes a language, and writes the skeleton of an adapter in it. A skeleton is an
// edited copy of an example. Its lines for whitewater.toml are in NAME.toml.in.
struct Language {
    std::string name;
    std::vector<std::string>
        markers;  // files at the top of a project that decide for this language
    std::vector<std::string> endings;  // the extensions of its source files
    std::string folder;                // where the skeleton goes in the project
    TextPairs files_to_copy;           // each file in `folder`, and its source in guests/
    TextPairs links;                   // each symbolic link in `folder`, and its target in guests/
    std::string opening;               // text to put at the top of each file
    TextPairs changes;  // old and new text, in which {module} is the project's Go module
    std::vector<std::string> built;  // the files in `folder` that git must ignore
    std::string tests;               // how users run the skeleton's own tests, if that takes a step
    std::string advice;              // how users connect their Raft
    std::string guide;               // a page of the manual
};

// Returns the language with this name or, if that is empty, the one of the working directory.
// For SkeletonKind::steps, the values under a row's key "steps" replace the others.
Result<Language> choose_language(const std::string& name, SkeletonKind kind);

// Returns the folder with a solution of MIT's Raft lab, here or below, or else an empty string.
std::string folder_of_lab();

}  // namespace whitewater::tools::init
