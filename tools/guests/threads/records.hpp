// The format of the store's files. A record has a checksum of all that follows, the size of its
// body, and that body. Each number has 8 bytes.
#pragma once

#include <optional>
#include <raft.hpp>
#include <string_view>

namespace example {

struct Record {
    std::size_t size = 0;  // with its checksum and the size of its body
    bool is_intact = false;
    std::string_view body;

    // These remove what they return from the body. Beyond its end, they return 0 and "".
    Number take_number();
    std::string take_text();
};

// Returns nullopt if the bytes end before their first record does.
std::optional<Record> first_record(std::string_view bytes);

std::string record_of_vote(Number term, Number vote);
std::string record_of_entries(Number first_index, const std::vector<Entry>& entries);

// Changes a log as a result of record_of_entries() says.
void replay_entries(Record record, std::vector<Entry>& log);

}  // namespace example
