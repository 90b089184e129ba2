// Records the messages, answers, and statuses that an adapter emits during one call.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "raft/guest/bookkeeping/status_filter.hpp"
#include "raft/guest/bookkeeping/store.hpp"
#include "raft/guest/harness/streams.hpp"

namespace whitewater::raft::guest {

// Maps proposals and reads into the one range of IDs that an adapter sees. Proposals get even IDs.
inline std::uint64_t event_id(ProposalId id) {
    return id.value * 2;
}
inline std::uint64_t event_id(ReadId id) {
    return id.value * 2 + 1;
}

// Records what an adapter does during one call. Most functions implement the callback of
// whitewater.h that has the same name.
class ActionRecorder {
  public:
    // When a status was taken. One within a call to the adapter may show a half-updated server.
    enum class When : std::uint8_t { within_call, after_call };

    ActionRecorder(Context& context, Applier& applier, const SaveStore& store);

    void send(const ww_message& message);
    void refuse(std::uint64_t id, NodeId leader);
    void serve_read(std::uint64_t id, Index index);
    void stall(std::uint64_t duration_us, std::string_view place);
    // Asks the adapter for its status, and records that.
    void report(When when);
    void report_status(const ww_status& status, When when);

    // Fails if a message waits for a save, but the server hasn't made it.
    void require_awaited_saves();

    Streams& streams() { return streams_; }

  private:
    // A message that the server may retransmit.
    struct RetransmittableMessage {
        std::uint64_t hash = 0;
        std::uint64_t after_save = 0;
    };

    std::optional<RetransmittableMessage> original_of(const ww_message& message);

    Context& context_;
    Applier& applier_;
    const SaveStore& store_;
    StatusFilter filter_;
    Streams streams_{context_};
    std::array<std::uint64_t, max_nodes + 1> sent_{};  // the count of messages to each server
    std::vector<RetransmittableMessage>
        retransmittable_;                // filled only if the adapter declares WW_RETRANSMITS
    std::uint64_t awaited_save_id_ = 0;  // the highest ID for which a message waits
};

}  // namespace whitewater::raft::guest
