// A journal is one real server's part of a trace, in a form that can be cut off at any byte.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/result.hpp"
#include "sim/trace/files/columns.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// The events of a journal differ from those of a trace in these ways:
// - They are numbered within the journal, and their times are microseconds since 1970.
// - The `msg` of a `deliver` is a message_id(). Its other fields are only in the `send`.
// - Each server has any number of clients, with the addresses of client_of().
struct JournalHeader {
    std::uint64_t cluster = 0;  // equal for all servers of a cluster
    NodeId server;
    std::uint32_t servers = 0;
    std::uint64_t start = 0;  // each start of the server's program has a journal; the first is 1
    std::string setup;        // the settings of the cluster, as lines of a scenario
};

// Returns the address of a real server's client. They are numbered from 0.
constexpr NodeId client_of(NodeId server, std::uint32_t number) {
    return {max_addresses + number * 64 + server.value};
}
constexpr std::uint32_t number_of_client(NodeId address) {
    return (address.value - max_addresses) / 64;
}
// Returns the server that has this address, or whose client has it.
constexpr NodeId server_of(NodeId address) {
    return node(address.value % 64);
}

// Identifies an event among all journals of its server.
constexpr std::uint64_t message_id(std::uint64_t start, Seq sent) {
    return start << 40 | sent;
}
constexpr std::uint64_t start_in(std::uint64_t id) {
    return id >> 40;
}
constexpr Seq event_in(std::uint64_t id) {
    return id - message_id(start_in(id), 0);
}

// Encodes a journal. Its owner appends bytes() to a file now and then, and calls clear().
class JournalWriter final : public Sink {
  public:
    explicit JournalWriter(const JournalHeader& header);

    void on_record(const Record& record, std::string_view text) override;
    void on_details(Details details) override;
    void on_fact(const Fact& fact) override;
    // Marks that the server is still running, and that its journal is not.
    void end_early();

    ByteView bytes() const { return out_.view(); }
    void clear() { out_.clear(); }

  private:
    void write_text(std::string_view text);

    ColumnWriter out_;
    Time last_;
};

struct Journal {
    JournalHeader header;
    Trace events;  // has only records, details, facts, and texts
    bool ends_early = false;
};

// Reads the journal up to its first incomplete or invalid entry. `file` is its name.
Result<Journal> read_journal(ByteView bytes, const std::string& file);

}  // namespace whitewater::sim
