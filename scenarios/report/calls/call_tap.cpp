// Listens to the calls to each server, and numbers them by the events of the trace.
#include "scenarios/report/calls/call_tap.hpp"

#include <fmt/format.h>

#include <map>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "raft/guest/adapter.hpp"
#include "raft/guest/harness/guest.hpp"
#include "scenarios/report/calls/guest_words.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/hash.hpp"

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

class TappedConsensus final : public kv::WrappedConsensus {
  public:
    TappedConsensus(std::unique_ptr<raft::Consensus> real, NodeId self, const CallTap& tap)
        : WrappedConsensus(std::move(real)), self_(self), tap_(tap) {}

    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        tap_.tell({CallPart::Kind::call, self_, 0, {}, "starts", {}});
        WrappedConsensus::start(now, disk, effects);
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        tap_.tell({CallPart::Kind::call, self_, 0, {}, input_words(input), {}});
        WrappedConsensus::step(now, input, effects);
    }

  private:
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
        if (!settings.is_recorded) return server;  // run() is looking ahead, after a wrong step
        auto* guest = dynamic_cast<raft::guest::Guest*>(server.get());
        if (guest == nullptr)
            return std::make_unique<TappedConsensus>(std::move(server), settings.self, *this);
        guest->watch(guest_tap->watch_server());
        return server;
    };
}

void CallTap::tell(CallPart part) const {
    part.after = last_;
    part.time = activity().now;
    listener_(part);
}

void CallTap::on_record(const sim::Record& record, std::string_view text) {
    last_ = record.seq;
    next_.on_record(record, text);
}

// Describes each call and each action that the harness shows to a watcher.

namespace {

using raft::guest::complete;
using Topic = CallPart::Topic;

Topic topic_of_input(const ww_event& event) {
    if (event.kind == WW_TICK) return Topic::tick;
    const bool has_synced = event.kind == WW_FILE_SYNCED && event.peer == 0;
    const bool is_message = event.kind == WW_MESSAGE || event.kind == WW_STREAM_WRITE;
    return has_synced || is_message ? Topic::traffic : Topic::other;
}

Topic topic_of_file_call(const ww_file_change& change) {
    if (change.error != 0) return Topic::file_error;
    const bool is_sync = change.kind == WW_SYNC || change.kind == WW_SYNC_DATA;
    return is_sync || change.kind == WW_WRITE ? Topic::traffic : Topic::other;
}

// Returns a key that finds a sent message again at its delivery. A receiver gets only the sender
// and the bytes, so the key hashes those and the receiver.
std::uint64_t key_of_message(std::uint32_t from, std::uint32_t to, const ww_bytes& data) {
    return hash_bytes(raft::guest::view_of(data), combine(combine(0, from), to));
}

template <class... Arguments>
void leave_unlisted(ww_harness* /*harness*/, Arguments... /*arguments*/) {}

}  // namespace

class GuestTap::Watcher final : public raft::guest::CallWatcher {
  public:
    explicit Watcher(GuestTap& tap) : tap_(tap) {
        watch_raft();
        watch_process();
        watch_files();
    }

    void note_start(const ww_start& from) override {
        server_ = {from.id};
        first_members_.assign(from.members, from.members + from.member_count);
        for (const ww_file& file : std::span(from.files, from.file_count))
            paths_[file.number] = file.path;
        tell(CallPart::Kind::call, start_words(from));
    }

    void note_event(const ww_event& event) override {
        SentMessage message;
        if (event.kind == WW_MESSAGE || event.kind == WW_STREAM_WRITE)
            message = tap_.sent_[key_of_message(event.peer, server_.value, event.data)];
        tell(CallPart::Kind::call, event_words(event) + message.text, topic_of_input(event),
             message.words);
    }

    void note_status(const ww_status& status) override {
        std::string words = status_words(status, first_members_);
        if (words == status_) return;
        status_ = std::move(words);
        tell(CallPart::Kind::change, "status: " + status_, Topic::status);
    }

  private:
    static Watcher& watcher_behind(ww_harness* harness) { return *static_cast<Watcher*>(harness); }

    static void tell_change(ww_harness* harness, std::string text, Topic topic = {}) {
        watcher_behind(harness).tell(CallPart::Kind::change, std::move(text), topic);
    }

    // The callback for an action whose only argument is a struct, which `words` describes.
    template <auto words, Topic topic = Topic::other, class Action>
    static void tell_in_words(ww_harness* harness, const Action* given) {
        tell_change(harness, words(complete(*given)), topic);
    }
    void tell(CallPart::Kind kind, std::string text, Topic topic = {},
              std::string words = {}) const {
        tap_.listener_({kind, server_, 0, {}, std::move(text), std::move(words), topic});
    }

    void note_message(const ww_message& message) {
        SentMessage& sent = tap_.sent_[key_of_message(server_.value, message.to, message.data)];
        sent = {sent_words(message), or_empty(message.text)};
        std::string receiver = fmt::format("n{}", message.to);
        if (message.after_save != 0)
            receiver += fmt::format(" once save {} is on disk", message.after_save);
        tell(CallPart::Kind::message, fmt::format("send to {}: {}", receiver, sent.text),
             Topic::traffic, sent.words);
    }

    void watch_raft();
    void watch_process();
    void watch_files();

    GuestTap& tap_;
    NodeId server_;
    std::vector<ww_member> first_members_;
    std::map<std::uint64_t, std::string> paths_;  // of the files that it found at its start
    std::string status_;                          // the latest one, in words
};

// Sets the callbacks through which a guest saves, sends, applies, and reports its status, so that
// each such action becomes a line in the list of calls.
void GuestTap::Watcher::watch_raft() {
    save = tell_in_words<save_words>;
    send = [](ww_harness* harness, const ww_message* given) {
        watcher_behind(harness).note_message(complete(*given));
    };
    apply = [](ww_harness* harness, std::uint64_t index, ww_bytes command) {
        // The index is 0 if the adapter doesn't know it.
        const std::string entry = index == 0 ? "" : fmt::format(" entry {}", index);
        tell_change(harness, fmt::format("apply{}: {}", entry, command_words(command)));
    };
    refuse = [](ww_harness* harness, std::uint64_t id, std::uint32_t leader) {
        const std::string hint = leader == 0 ? "" : fmt::format(", try n{}", leader);
        watcher_behind(harness).tell(CallPart::Kind::message,
                                     fmt::format("refuse request {}{}", id, hint));
    };
    serve_read = [](ww_harness* harness, std::uint64_t id, std::uint64_t index) {
        tell_change(harness, fmt::format("serve read {} once entry {} is applied", id, index));
    };
    take_snapshot = [](ww_harness* harness, std::uint64_t index) {
        tell_change(harness, fmt::format("ask for a snapshot up to entry {}", index));
    };
    restore = [](ww_harness* harness, std::uint64_t index, ww_bytes /*state*/) {
        tell_change(harness, fmt::format("restore the state of a snapshot up to entry {}", index));
    };
    state = [](ww_harness* harness, std::uint64_t index) {
        tell_change(harness, fmt::format("read the state for a snapshot up to entry {}", index));
        return watcher_behind(harness).latest_state;
    };
    machine_fails = [](ww_harness* harness, std::uint32_t call) -> std::uint32_t {
        std::uint32_t& failed = watcher_behind(harness).failed_calls;
        return (std::exchange(failed, failed & ~call) & call) != 0 ? 1 : 0;
    };
    // These two are the actions of a guest's own state machine.
    answer = tell_in_words<own_answer_words>;
    observe = tell_in_words<observation_words>;
    report = leave_unlisted;  // note_status() follows
    report_status = [](ww_harness* harness, const ww_status* given) {
        watcher_behind(harness).note_status(complete(*given));
    };
}

// Sets the callbacks through which a guest fails, logs, leaves, or stalls, so that each such action
// becomes a line in the list of calls.
void GuestTap::Watcher::watch_process() {
    fail = [](ww_harness* harness, const char* reason) {
        tell_change(harness, fmt::format("fail: {}", or_empty(reason)));
    };
    crashed = tell_in_words<crash_words, Topic::crash>;
    log = [](ww_harness* harness, const char* line) {
        watcher_behind(harness).tell(CallPart::Kind::remark, or_empty(line));
    };
    leave = [](ww_harness* harness) { tell_change(harness, "leave the cluster"); };
    stall = [](ww_harness* harness, std::uint64_t duration_us, const char* place) {
        tell_change(harness, fmt::format("stall for {}us: {}", duration_us, or_empty(place)),
                    Topic::stall);
    };
    // The result of the run has these two, and the trace has the first call of formed(). An
    // adapter may repeat that in every step.
    unobservable = leave_unlisted;
    warn = leave_unlisted;
    formed = leave_unlisted;
}

// Sets the callbacks through which a guest's own store changes files and says what is durable, so
// that each such action becomes a line in the list of calls.
void GuestTap::Watcher::watch_files() {
    change_file = [](ww_harness* harness, const ww_file_change* given) {
        const ww_file_change change = complete(*given);
        // `paths_` has the path that each file had when the server started.
        tell_change(harness, file_words(change, watcher_behind(harness).paths_[change.file]),
                    topic_of_file_call(change));
    };
    recovered = [](ww_harness* harness, const ww_save* given) {
        ww_save recovery = complete(*given);
        // An empty log must not read as a truncation.
        if (recovery.entry_count == 0) recovery.first_index = 0;
        tell_change(harness, store_words("recover", recovery));
    };
    intend = [](ww_harness* harness, const ww_save* given) {
        tell_change(harness, store_words("intend change", complete(*given)));
    };
    settle = [](ww_harness* harness, std::uint64_t id, const char* error) {
        tell_change(harness, error == nullptr ? fmt::format("promise change {}", id)
                                              : fmt::format("give up change {}: {}", id, error));
    };
    halt = [](ww_harness* harness, const char* reason) {
        tell_change(harness, fmt::format("halt: {}", or_empty(reason)));
    };
    loaded = leave_unlisted;  // a store reads each entry many times
}

std::unique_ptr<raft::guest::CallWatcher> GuestTap::watch_server() {
    return std::make_unique<Watcher>(*this);
}

}  // namespace whitewater::scenarios
