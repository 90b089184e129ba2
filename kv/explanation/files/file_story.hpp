// Tells what a server did with its own files before its store failed, and what became of that.
#pragma once

#include <string>
#include <vector>

#include "kv/explanation/explanation.hpp"

namespace whitewater::kv {

struct FileStory {
    // A call, a series of writes to one file, a promise, or an end or a start of the process.
    struct Row {
        sim::Seq event = 0;
        std::string words{};  // "synced 'log'"
        std::string fate{};   // "torn"; empty if nothing went wrong
        bool follows_gap = false;
    };

    NodeId server{};
    std::vector<Row> rows{};  // none if the run's failure has nothing to do with files
    // "'a' was renamed to 'b', but its folder was never synced. ..." Only for what the store found
    // missing at its last start. The first event of each is the loss, and the second one is the
    // call.
    std::vector<Sentence> losses{};
};

FileStory file_story(const sim::Trace& trace);

// Returns the calls and the losses as steps of an explanation.
std::vector<Sentence> sentences_of(const FileStory& story, const sim::Trace& trace);

}  // namespace whitewater::kv
