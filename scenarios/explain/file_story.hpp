// Tells what a server did with its own files before its store failed, and what became of that.
#pragma once

#include <string>
#include <vector>

#include "scenarios/explain/explanation.hpp"

namespace whitewater::explain {

// The file calls of one server that led to a storage failure, and the changes that it lost.
struct FileStory {
    // One line: a file call, a series of writes to one file, a finished save, a crash, or a
    // restart.
    struct Row {
        sim::Seq event = 0;
        std::string words{};       // the row's text, such as "synced 'log'"
        std::string fate{};        // what went wrong, such as "torn"; empty if nothing did
        bool follows_gap = false;  // true if rows before this one were left out
    };

    NodeId server{};
    std::vector<Row> rows{};  // none if the run's failure has nothing to do with files
    // Sentences about the changes that were missing at the last start, such as "'a' was renamed to
    // 'b', but its folder was never synced." Each cites the loss first, and then the call.
    std::vector<Sentence> losses{};
};

// Returns the file calls and lost changes of the server in the run's first finding. It has no rows
// if that finding has nothing to do with files.
FileStory file_story(const sim::Trace& trace);

// Returns the file calls and the lost changes as sentences of an explanation.
std::vector<Sentence> sentences_of(const FileStory& story, const sim::Trace& trace);

}  // namespace whitewater::explain
