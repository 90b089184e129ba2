// Listens to the calls to each server, and numbers them by the events of the trace.
#include "scenarios/report/calls/call_tap.hpp"

#include <fmt/format.h>

#include <memory>
#include <utility>

#include "raft/guest/harness/guest.hpp"
#include "scenarios/report/calls/guest_tap.hpp"
#include "sim/base/activity.hpp"

namespace whitewater::scenarios {

namespace {

// Describes an input of our Raft. Returns "" if the trace has its own event for that input.
std::string input_words(const raft::Input& input) {
    if (const auto* compact = std::get_if<raft::Compact>(&input))
        return fmt::format("gets the state for a snapshot up to entry {}", compact->applied.value);
    if (const auto* change = std::get_if<raft::ChangeMembers>(&input))
        return "is asked to change the members to " + describe(change->target);
    if (const auto* transfer = std::get_if<raft::TransferLeadership>(&input))
        return "is asked to transfer its leadership to " + name_of(transfer->to);
    return {};
}

class TappedConsensus final : public raft::Consensus {
  public:
    TappedConsensus(std::unique_ptr<raft::Consensus> real, NodeId self, const CallTap& tap)
        : real_(std::move(real)), self_(self), tap_(tap) {}

    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        tap_.tell({CallPart::Kind::call, self_, 0, {}, "starts", {}});
        real_->start(now, disk, effects);
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        tap_.tell({CallPart::Kind::call, self_, 0, {}, input_words(input), {}});
        real_->step(now, input, effects);
    }
    raft::Committed committed(raft::Index index) const override { return real_->committed(index); }
    bool verifies_packets() const override { return real_->verifies_packets(); }
    void resume(raft::Effects& effects) override { real_->resume(effects); }
    void attach(const raft::StateMachine& machine) override { real_->attach(machine); }
    std::string stacks() const override { return real_->stacks(); }
    bool shut_down(LocalTime now, raft::Effects& effects) override {
        return real_->shut_down(now, effects);
    }

  private:
    std::unique_ptr<raft::Consensus> real_;
    NodeId self_;
    const CallTap& tap_;
};

}  // namespace

// Changes the options of a run so that `listener` sees each call to a server's Raft. A guest
// reports its calls and actions to a watcher. Our own Raft is wrapped instead. This object also
// becomes the run's sink, so that it knows the latest event at each call.
CallTap::CallTap(RunOptions& options, Listener listener)
    : listener_(std::move(listener)),
      collector_(*options.trace),
      // The events go on to the sink that the run would have had without this tap.
      next_(options.recording == nullptr ? collector_ : *options.recording) {
    options.recording = this;
    const auto guest_tap = std::make_shared<GuestTap>([this](const CallPart& part) { tell(part); });
    options.consensus = [this, guest_tap, create = options.consensus](
                            const raft::Settings& settings) -> std::unique_ptr<raft::Consensus> {
        std::unique_ptr<raft::Consensus> server = create(settings);
        auto* guest = dynamic_cast<raft::guest::Guest*>(server.get());
        if (guest == nullptr)
            return std::make_unique<TappedConsensus>(std::move(server), settings.self, *this);
        guest->watch(guest_tap->watch_server());
        return server;
    };
}

void CallTap::tell(CallPart part) const {
    // Skips calls made before any event. They belong to an untraced trial run, which run() makes
    // first if `raft audit` is on.
    if (last_ == 0) return;
    part.after = last_;
    part.time = activity().now;
    listener_(part);
}

void CallTap::on_record(const sim::Record& record, std::string_view text) {
    last_ = record.seq;
    next_.on_record(record, text);
}

}  // namespace whitewater::scenarios
