// The languages that `init` knows, which are the rows of guests/skeletons/languages.json, and the
// templates of their files.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/host/text_lines.hpp"

namespace whitewater::tools::init {

using TextPairs = std::vector<std::pair<std::string, std::string>>;

// The code under test: a Raft in the usual style of its language, one that works step by step,
// or a whole server.
enum class SkeletonKind : std::uint8_t { usual, steps, server, service };

// How `init` recognizes a language, and writes the skeleton of an adapter in it. A skeleton is an
// edited copy of an example. Its lines for whitewater.toml are in NAME.toml.in.
struct Language {
    std::string name;
    std::vector<std::string> markers;  // files at the top of a project that imply this language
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
Language choose_language(const std::string& name, SkeletonKind kind);

// Returns the folder with a solution of MIT's Raft lab, here or below, or else an empty string.
std::string folder_of_lab();

// A plan of new files, and the templates in guests/ from which they are made.

struct NewProject {
    TextPairs files{};  // relative paths and contents; whitewater.toml, if any, is the last
    std::string about;  // a sentence that says which Raft `whitewater test` will run
    std::vector<std::string> next_steps;
    std::string guide;                    // a page of the manual
    TextPairs links{};                    // the path of each, and the folder that it leads to
    bool builds_at_once = false;          // because the build may have a question for the user
    std::vector<std::string> programs{};  // those of `files` that must be executable
};

// Returns a file of guests/, with the changes made in their order.
std::string changed_copy(const std::filesystem::path& source, const TextPairs& changes);

// Returns the files that `templates` names, each as a changed copy of its source in guests/.
TextPairs changed_copies(const TextPairs& templates, const TextPairs& changes);

// Adds whitewater.toml. The template `kind` has its lines about the Raft.
NewProject with_settings(NewProject project, const std::string& kind, TextPairs values);

// Returns the value of `known-bugs` for a bundled adapter, such as "@etcd".
std::string known_bugs_of(const std::string& adapter);

// Returns true if the path can stand in double quotes for the shell, within single quotes for TOML.
bool fits_in_settings(const std::string& path);

}  // namespace whitewater::tools::init
