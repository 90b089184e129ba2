// Splits source files into lines, code, words, and prose, for the rules.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "tests/source/code.hpp"

namespace whitewater::source {

struct SourceFile {
    std::string path;  // relative to the project: "raft/core/log.cpp"
    std::string text;
};

// A violation of a rule.
struct Finding {
    std::string path;
    int line = 0;         // counts from 1
    std::string message;  // says what is wrong or what to do
};
using Findings = std::vector<Finding>;

// Returns one line "path:line: message" per finding.
std::string to_text(const Findings& findings);

// A word of code: an identifier or keyword, with the namespaces written before it.
struct Word {
    std::string name;       // "hash"
    std::string qualified;  // "std::hash"
    std::size_t at = 0;     // offset of its first character
    int line = 0;
};
std::vector<Word> words_of(std::string_view code);

// Returns all files that the rules check, sorted by path.
std::vector<SourceFile> project_files();

}  // namespace whitewater::source
