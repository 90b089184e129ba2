// Numbers the events of a real server, and writes them to its journal if it has one.
#pragma once

#include <optional>

#include "sim/trace/files/journal.hpp"
#include "tools/server/disk/descriptor.hpp"

namespace whitewater::server {

class Tracer {
  public:
    // Writes up to `limit` bytes to a new journal in the folder; 0: there is no journal.
    Tracer(const std::filesystem::path& folder, const sim::JournalHeader& header,
           std::uint64_t limit);

    sim::Timeline& timeline() { return timeline_; }
    bool is_tracing() const { return timeline_.recorder.is_tracing(); }
    // Returns the ID by which other servers' journals name one of this server's events.
    std::uint64_t message_id(sim::Seq sent) const { return sim::message_id(start_, sent); }

    // Reads the clock for the events that follow, and sets their cause.
    void begin(sim::Seq cause);
    // Does the same, and records an event that causes those after it.
    void begin(sim::Seq cause, sim::Record event, std::string_view text = {});
    // Writes the events so far. Call it before their effects leave the process, so that the journal
    // is complete even after `kill -9`. It isn't synced.
    void flush();

  private:
    sim::Timeline timeline_;
    sim::JournalWriter writer_;
    std::optional<Descriptor> file_;
    std::uint64_t start_;
    std::uint64_t limit_;
    std::uint64_t size_ = 0;
};

}  // namespace whitewater::server
