// The trace of a run: every event with its cause, and the state changes that it made.
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/hash.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace whitewater::sim {

// The details of an event: named values beyond the fixed fields of a record, such as the nodes of a
// fault or the commit index in a message. Programs read these, and only print an event's text.

// The number of an event in its run, from 1. 0 means no event.
using Seq = std::uint64_t;

// The name of a detail. Keys below 32 belong to the simulator. A program defines its own from 32
// on, in an enum that converts to this one. Traces store these numbers.
enum class DetailKey : std::uint8_t {
    nodes,  // the nodes that a fault, a request, or a load applies to
    // Parameters of faults
    from,
    to,
    groups,
    both_ways,
    messages,  // the kind of message that the fault hits; missing: any
    nth,
    share_ppm,  // the share of the messages that the fault hits; missing: all
    by_us,      // a duration; signed, in two's complement
    rate_ppm,   // a clock's drift; signed, in two's complement
    style,      // a CrashStyle
    before,     // the CrashAt::IoAction before which a server crashes
    after,      // the CrashAt::IoAction after which a server crashes
    accepted,   // the fault hits only replies that accept (1) or reject (0); missing: any
    in_files,   // the fault has a pattern of files, which only the event's text shows
    first_program_key = 32,
};

// How to read the value of a detail.
enum class DetailType : std::uint8_t {
    number,
    flag,    // 0 or 1
    word,    // a position in a list of words
    node,    // an address
    nodes,   // one detail for each address
    groups,  // one detail for each address, and one with 0 after each group
};

// One named value of an event.
struct Detail {
    Seq seq = 0;  // the event that has this value; 0 until it is in a trace
    std::uint64_t value = 0;
    DetailKey key{};
    friend bool operator==(const Detail&, const Detail&) = default;
};

// The details of one event, by increasing key. It doesn't own them.
class Details {
  public:
    Details() = default;
    explicit Details(std::span<const Detail> all) : all_(all) {}

    bool is_empty() const { return all_.empty(); }
    auto begin() const { return all_.begin(); }
    auto end() const { return all_.end(); }

    // Returns the value of a detail, or nullopt if the event doesn't have it.
    template <class Key>
    std::optional<std::uint64_t> find(Key key) const {
        const std::span<const Detail> found = with(static_cast<DetailKey>(key));
        return found.empty() ? std::nullopt : std::optional(found.front().value);
    }
    // These return 0, an empty set, or an empty list if the event doesn't have the detail.
    std::uint64_t number(auto key) const { return find(key).value_or(0); }
    template <class Key>
    NodeSet nodes(Key key) const {
        return groups_in(with(static_cast<DetailKey>(key))).back();
    }
    template <class Key>
    std::vector<NodeSet> groups(Key key) const {
        std::vector<NodeSet> found = groups_in(with(static_cast<DetailKey>(key)));
        found.pop_back();
        return found;
    }

    // Returns the details with this key.
    std::span<const Detail> with(DetailKey key) const;

  private:
    // Splits the addresses at each 0. The last set is what follows the last 0.
    static std::vector<NodeSet> groups_in(std::span<const Detail> addresses);

    std::span<const Detail> all_;
};

// Collects the details of one event, in any order. Add each key at most once.
class DetailList {
  public:
    // Adds a detail. `value` may be a number, a bool, or an enumerator.
    template <class Key, class Value>
    DetailList& add(Key key, Value value) {
        insert(static_cast<DetailKey>(key), static_cast<std::uint64_t>(value));
        return *this;
    }
    template <class Key>
    DetailList& add(Key key, NodeSet nodes) {
        for (const NodeId id : nodes) add(key, id.value);
        return *this;
    }
    template <class Key>
    DetailList& add(Key key, const std::vector<NodeSet>& groups) {
        for (const NodeSet group : groups) add(key, group).add(key, nobody.value);
        return *this;
    }

    // Returns a view that is valid until the list changes.
    Details view() const { return Details(all_); }
    // Removes the details but keeps the memory.
    void clear() { all_.clear(); }

  private:
    void insert(DetailKey key, std::uint64_t value);

    std::vector<Detail> all_;
};

}  // namespace whitewater::sim

namespace whitewater {
class SharedTexts;
}

namespace whitewater::sim {

// The kind of an event. Kinds below 64 belong to the simulator. A program defines its own from 64
// on and names them in the schema.
enum class Kind : std::uint8_t {
    none = 0,
    timer_fired,    // node
    send,           // node -> peer, msg, label = message kind, term, a = index, b = bytes
    deliver,        // node <- peer, msg, label, term, a = index, b = copy
    drop,           // node -> peer, msg, label, term, a = index, b = DropCause
    disk_write,     // node, label = file, a = offset, b = bytes
    sync_begun,     // node, label = file, a = bytes covered, b = ticket
    sync_done,      // node, label = file, a = bytes now durable, b = ticket
    sync_failed,    // node, label = file, b = ticket
    disk_lost,      // node, label = file, a = bytes unsynced at the crash, b = bytes that survived
    boot,           // node, a = incarnation
    crash,          // node, label = CrashStyle
    pause,          // node
    resume,         // node
    fault_on,       // label and details = the fault (see fault_of()), a = its ordinal
    fault_off,      // the same
    clock_changed,  // node, a = offset in us and b = drift in ppm, both two's complement
    // These are about a program's own files. Each has node, and label = FileChange::Kind.
    file_call,    // a = offset or new size, b = bytes, text = path. A sync only begins
    file_synced,  // its cause is the file_call of the sync
    file_error,   // like file_synced for a sync, and otherwise like file_call
    file_lost,    // a = the file_call, b = PowerLossEffect, text = path. Its cause is the crash
    // node, label = FileDamage::Kind, a = offset, b = the bit or the lost bytes, text = path
    file_damaged,
    first_program_kind = 64,
};

enum class DropCause : std::uint8_t { loss, cut, down, rule };
const char* name_of(DropCause cause);

// An event. Fields that its kind doesn't use are 0.
struct Record {
    Seq seq = 0;    // set by the recorder
    Time time{};    // true time
    Seq cause = 0;  // the event that scheduled or directly led to this one
    Kind kind{};
    std::uint8_t label = 0;
    NodeId node{};
    NodeId peer{};
    std::uint64_t msg = 0;  // the seq of the message's send, also for copies
    std::uint64_t term = 0;
    OperationId op{};
    std::uint64_t a = 0;
    std::uint64_t b = 0;
};

// A state change: one field of one node. It holds both values, so a reader can step back as easily
// as forward. The schema names the fields.
struct Fact {
    Seq seq = 0;  // the event that changed it
    NodeId entity;
    std::uint8_t field = 0;
    std::uint64_t before = 0;
    std::uint64_t after = 0;
};

// Receives all events and facts. Without a sink, the recorder only computes the fingerprint.
class Sink {
  public:
    // How much a sink reads, so that nobody computes the rest. Each value includes those before it.
    enum class Depth : std::uint8_t {
        nothing,
        events,
        contents,    // the details of messages and reads
        everything,  // facts, and the words that describe a fault or a file
    };

    virtual ~Sink() = default;
    virtual Depth depth() const { return Depth::everything; }
    virtual void on_record(const Record& record, std::string_view text) = 0;
    // Follows on_record() if the event has details, and precedes its facts.
    virtual void on_details(Details /*of_last_record*/) {}
    virtual void on_fact(const Fact& fact) = 0;
    // Gives a text to the last event, which had none.
    virtual void on_remark(Seq /*last*/, std::string_view /*text*/) {}
};

inline Sink::Depth depth_of(const Sink* sink) {
    return sink == nullptr ? Sink::Depth::nothing : sink->depth();
}

struct Schema;

// Numbers the events, adds them to the run's fingerprint, and passes them to the sink.
class Recorder {
  public:
    // Sends all further events to `sink`, which may be null and must outlive the recorder.
    void attach(Sink* sink) {
        sink_ = sink;
        depth_ = depth_of(sink);
    }
    bool wants_contents() const { return depth_ >= Sink::Depth::contents; }
    bool is_tracing() const { return depth_ == Sink::Depth::everything; }

    // Records an event and returns its number. `text` is data, such as a value, and part of the
    // fingerprint.
    [[gnu::always_inline]] Seq record(Record&& record, std::string_view text = {}) {
        record.seq = ++last_;
        fold(record, text);
        if (sink_ != nullptr) [[unlikely]]
            pass_on(record, text);
        return last_;
    }

    // Records an event with details. `words` only describe it for people, so they stay out of the
    // fingerprint. They may be empty unless is_tracing().
    Seq record(Record&& record, Details details, std::string_view words);

    // Adds details to the last event, which must have none. They must follow from the events, as
    // the content of a message does, because they stay out of the fingerprint.
    void annotate(Details details) {
        if (sink_ == nullptr || details.is_empty()) return;
        for (const Detail& detail : details) used_keys_[std::to_underlying(detail.key)] = true;
        sink_->on_details(details);
    }

    // Records an event that comes from a line of a scenario. The line becomes the field `a`. It and
    // the text stay out of the fingerprint, so a comment above it doesn't change the run.
    Seq record_from_line(Record&& record, std::string_view text, int line) {
        record.seq = ++last_;
        fold(record, {});
        record.a = static_cast<std::uint64_t>(line);
        if (sink_ != nullptr) pass_on(record, text);
        return last_;
    }

    // Makes a program's own words the text of the last event. They stay out of the fingerprint.
    // Returns false if that event has a text already, or happened on another machine.
    bool remark(NodeId node, std::string_view words) {
        if (std::exchange(without_text_, nobody) != node || sink_ == nullptr) return false;
        sink_->on_remark(last_, words);
        return true;
    }

    // Records a state change if is_tracing(). Facts follow from the events, so they aren't part
    // of the fingerprint.
    void fact(NodeId entity, std::uint8_t field, std::uint64_t before, std::uint64_t after) {
        if (is_tracing() && before != after) sink_->on_fact({last_, entity, field, before, after});
    }

    // Removes the details that no event had from the schema, and the words of `lists` that no
    // label used, and all about own files if the run had none. Otherwise they would be a third of a
    // short trace.
    void trim(Schema& schema, const std::vector<std::string>& lists) const;

    Seq last() const { return last_; }

    // Returns a hash of all events. It depends only on the scenario, the seed, and the version.
    std::uint64_t fingerprint() const { return mix(fingerprint_); }

  private:
    void fold(const Record& record, std::string_view text);
    // Takes a copy, so that a record can stay in registers if there is no sink.
    void pass_on(Record record, std::string_view text);

    Sink* sink_ = nullptr;
    Sink::Depth depth_{};
    NodeId without_text_;  // the node of the last event, if that has no text
    Seq last_ = 0;
    std::uint64_t fingerprint_ = 0;
    std::array<bool, 256> used_keys_{};
    std::set<std::pair<Kind, std::uint8_t>> used_labels_;
};

// Multiplies each field by its own odd constant, so any changed field changes the sum. The rotation
// moves the well-mixed high bits of the product down. The products are independent, so the
// processor computes them in parallel, and each event adds only one multiplication to the critical
// path. Inlining drops the fields that an event leaves empty.
[[gnu::always_inline]] inline void Recorder::fold(const Record& record, std::string_view text) {
    const std::uint64_t what =
        std::uint64_t{std::to_underlying(record.kind)} | std::uint64_t{record.label} << 8 |
        std::uint64_t{record.node.value} << 16 | std::uint64_t{record.peer.value} << 40;
    std::uint64_t sum = what * 0x9E3779B97F4A7C15U;
    sum += std::rotl(static_cast<std::uint64_t>(record.time.us) * 0xC2B2AE3D27D4EB4FU, 29);
    sum ^= std::rotl(record.cause * 0x165667B19E3779F9U, 31);
    sum += std::rotl(record.msg * 0x85EBCA77C2B2AE63U, 37);
    sum ^= std::rotl(record.term * 0x27D4EB2F165667C5U, 41);
    sum += std::rotl(record.op.value * 0xD6E8FEB86659FD93U, 43);
    sum ^= std::rotl(record.a * 0xA0761D6478BD642FU, 47);
    sum += std::rotl(record.b * 0xE7037ED1A0B428DBU, 53);
    if (!text.empty()) sum ^= hash_text(text);
    fingerprint_ = (std::rotl(fingerprint_, 23) ^ sum) * 0x9DDFEA08EB382D69U;
    fingerprint_ ^= fingerprint_ >> 32;
}

// A recorder, with the time and the cause of the events that happen now.
struct Timeline {
    Recorder recorder;
    Time now;
    Seq cause = 0;
    std::uint64_t steps = 0;  // the events that the world has executed

    [[gnu::always_inline]] Seq record(Record&& event, std::string_view text = {}) {
        event.time = now;
        event.cause = cause;
        return recorder.record(std::move(event), text);
    }
    Seq record(Record&& event, Details details, std::string_view words) {
        event.time = now;
        event.cause = cause;
        return recorder.record(std::move(event), details, words);
    }
};

// The names of kinds, fields, and labels. A trace file includes its schema, so tools can read it
// without knowing the program.
struct Schema {
    struct KindRow {
        Kind kind{};
        std::string name;
        std::string label;  // the name of the list in `labels` that explains `label`; empty: unused
        std::string a;      // what `a` means; empty: unused
        std::string b;
    };
    struct LabelList {
        std::string name;
        std::vector<std::string> words;  // indexed by the label
    };
    struct DetailRow {
        DetailKey key{};
        std::string name;
        DetailType type{};
        std::string words{};  // DetailType::word: the name of the list in `labels`
    };
    std::vector<KindRow> kinds;  // by increasing kind
    std::vector<LabelList> labels;
    std::vector<std::string> fields;   // of facts, indexed by Fact::field
    std::vector<DetailRow> details{};  // by increasing key
};

// Returns the schema of the simulator's kinds. A program adds its own kinds and fills in the label
// lists "message" and "file".
Schema simulator_schema();

// One thing that went wrong in a run. Each list starts with its main item, and may be empty.
struct TraceFinding {
    struct Entry {
        std::uint64_t index = 0;
        std::uint64_t term = 0;  // 0: unknown
        friend bool operator==(const Entry&, const Entry&) = default;
    };

    std::string verdict{};   // "safety"
    std::string name{};      // "election_safety"
    std::string id{};        // "election_safety.two_leaders"; only the check if a trace is older
    std::string sentence{};  // only for people
    Time at{};
    Seq event = 0;           // where it was detected; 0: none
    std::uint64_t line = 0;  // of the scenario's file; 0: none
    std::vector<NodeId> servers{};
    std::vector<Entry> entries{};
    std::vector<Seq> events{};
    std::vector<OperationId> operations{};
    std::string gravity{};  // "harm", "hazard", or "advice"; empty: none of these, or unknown
    std::string message{};  // the reason with which a server stopped, such as its panic
    friend bool operator==(const TraceFinding&, const TraceFinding&) = default;
};

// A whole run in memory, with everything that a trace file holds.
struct Trace {
    struct TextOf {
        // REQUIRES: `kept` is the result of keep(), or its beginning.
        explicit TextOf(Seq of, std::string_view kept) : seq(of), text(kept) {}

        Seq seq;
        std::string_view text;
    };

    // These return nothing if the event has no text, or no details.
    std::string_view text_of(Seq seq) const;
    Details details_of(Seq seq) const;
    // These add the text or the details of event `of`. REQUIRES: no later event has any.
    void add_details(Seq of, Details added);
    void add_text(Seq of, std::string_view text) { texts.emplace_back(of, keep(text)); }
    // Returns an equal text that is valid as long as this trace or a copy of it.
    std::string_view keep(std::string_view text);

    std::string version;             // of Whitewater
    std::string raft;                // "libmine 1.4.0, 5f0c21ab"; empty: the program's own
    std::vector<std::string> known;  // the findings that the run ignored, as in --known
    std::string scenario;            // its text
    std::string scenario_file;
    std::uint64_t seed = 0;
    std::uint64_t fingerprint = 0;
    std::string verdict;  // one line for people; empty while the run goes on
    Schema schema;
    std::vector<Record> records;               // records[i].seq == i + 1
    std::vector<Fact> facts;                   // by increasing seq
    std::vector<TextOf> texts;                 // by increasing seq; only events with text
    std::shared_ptr<SharedTexts> text_memory;  // copies share it; null: no texts yet
    std::vector<Detail> details{};             // by increasing seq and key
    std::vector<TraceFinding> findings{};      // the first one sets the verdict; none: it passed
    std::string fail_on{};                     // as in --fail-on; empty: the default
    std::vector<std::string> raft_flags{};     // such as "--saves-first"
};

// A sink that adds everything to a Trace.
class Collector : public Sink {
  public:
    explicit Collector(Trace& trace) : trace_(trace) {}
    void on_record(const Record& record, std::string_view text) override;
    void on_details(Details details) override;
    void on_fact(const Fact& fact) override;
    void on_remark(Seq last, std::string_view text) override { trace_.add_text(last, text); }

  private:
    Trace& trace_;
};

}  // namespace whitewater::sim
