// Files of histories whose verdicts are known: generated ones, and those in a folder of the user.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "kv/linearizability/checker.hpp"
#include "sim/base/result.hpp"

namespace whitewater::linearizability {

struct KnownLog {
    std::string name;
    std::string text;
    std::size_t operations = 0;
    Judgement judgement = Judgement::ok;
};

// Returns 50 histories of a register, as in Jepsen's log of etcd. Five clients read, write, and
// swap five values, and many outcomes are unknown. Four of five histories have one wrong answer.
std::vector<KnownLog> generated_register_logs();

// Returns four histories of a store with get, put, and append, in Porcupine's format: of one client
// and of ten, each with and without a wrong answer.
std::vector<KnownLog> generated_store_logs();

// Returns the histories in `folder` and below it: the files that end in .log, .txt, .edn, or
// .jsonl. The folder's README.md must have a table with a row for each, which begins with the
// file's name, its number of operations, and `ok` or `bad`:
//
//     | etcd_000.log | 85 | bad |
//
// It is an error if a file has no row, if a row has no file, or if there is no history.
Result<std::vector<KnownLog>> known_logs_in(const std::string& folder);

// Does the same for the folder that WHITEWATER_HISTORIES names. Returns no logs if it is not set.
Result<std::vector<KnownLog>> recorded_logs();

// Returns the history in the log. REQUIRES: it is a valid history of a store.
History history_of(const KnownLog& log);

}  // namespace whitewater::linearizability
