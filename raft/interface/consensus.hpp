// The interface between a replica and its consensus algorithm. Our own Raft
// (raft/server/server.hpp) implements it, and other implementations can, too.
#pragma once

#include <any>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/interface/observation.hpp"
#include "raft/interface/types.hpp"
#include "sim/base/bytes.hpp"
#include "sim/base/file_change.hpp"
#include "sim/base/state_machine_call.hpp"
#include "sim/base/stream.hpp"

namespace whitewater::raft {

// The files of a server. Scenarios refer to them by name.
enum class FileId : std::uint8_t { meta, log, snapshot };
inline constexpr std::size_t file_count = 3;

// The kind of a message, for traces and for fault rules. The simulator draws a message's fate from
// its kind, term, and index. So the same message has the same fate in every run of a seed.
enum class MessageKind : std::uint8_t {
    request_vote,
    request_vote_reply,
    pre_vote,
    pre_vote_reply,
    append_entries,
    append_entries_reply,
    install_snapshot,
    install_snapshot_reply,
    timeout_now,
    request,  // from a client; here, so that there is only one numbering
    reply,
    other,  // of another Raft, which doesn't say more
    read_index,
    read_index_reply,
};
inline constexpr std::uint8_t message_kind_count =
    std::to_underlying(MessageKind::read_index_reply) + 1;
const char* name_of(MessageKind kind);

// Identifies a read without a log entry.
using ReadId = Id<struct ReadTag, std::uint64_t>;
// Identifies a proposal until it is known where in the log it is.
using ProposalId = Id<struct ProposalTag, std::uint64_t>;

// -- Inputs ---------------------------------------------------------------------------------------

struct DeadlinePassed {};  // the last Effects::deadline has passed
struct Packet {            // a message from another server; its bytes are valid during the step
    NodeId from;
    ByteView bytes;
    FailedStream failed{};  // if it has an ID, this only says that a stream to `from` has failed
};
enum class SyncOutcome : std::uint8_t { durable, failed };
struct Synced {  // the sync that was requested with this token has ended
    Token token;
    FileId file{};
    SyncOutcome outcome{};
    bool is_disk_full = false;  // the reason of a failure; see RareEffects::survives_disk_errors
};
struct Propose {  // append this command to the log; its bytes are valid during the step
    ByteView command;
    ProposalId id{};
};
struct Operate {  // begin an operation that a guest has declared; our Raft has none
    ByteView name;
    std::uint64_t random = 0;
};
struct ReadRequest {  // find out at which index this read may be served
    ReadId id;
};
struct Compact {  // replace the log up to `applied` by this state, which is valid during the step
    Index applied;
    ByteView state;
    std::uint64_t state_hash = 0;  // for the checkers
};
// These two get no answer. Repeat them until they have taken effect.
struct ChangeMembers {  // take the next step towards this configuration, which isn't joint
    enum class Method : std::uint8_t { single_server, joint };  // §4.1, §4.3
    Configuration target;
    Method method{};
};
struct TransferLeadership {
    NodeId to;
};
using Input = std::variant<DeadlinePassed, Packet, Synced, Propose, ReadRequest, Compact,
                           ChangeMembers, TransferLeadership, Operate>;

// -- Outputs --------------------------------------------------------------------------------------

// A part of Effects::bytes.
struct ByteRange {
    std::uint32_t begin = 0;
    std::uint32_t end = 0;
};
inline ByteRange range_from(std::size_t begin, const Bytes& bytes) {
    return {static_cast<std::uint32_t>(begin), static_cast<std::uint32_t>(bytes.size())};
}

// The promise that a message makes to its receiver: a vote, or that entries are on disk. A checker
// verifies that no promise leaves before it is durable.
struct Promise {
    enum class Kind : std::uint8_t { none, vote, ack };
    Kind kind = Kind::none;
    Term term;
    Index match;            // ack: the log matches the leader's up to here
    bool is_fetch = false;  // ack: but only if the leader has the sender's entry at `match`
};

// Why a server refuses its vote, or rejects entries. Traces store these numbers.
enum class Refusal : std::uint8_t {
    none,
    stale_term,      // the request is from an older term than the server's
    already_voted,   // for another candidate
    log_behind,      // the candidate's log is less up to date than the voter's (§3.6.1)
    before_joining,  // the candidate's log ends before the voter joined the cluster
    log_too_short,   // the follower's log ends before the entry that precedes the new ones
    conflict,        // it has an entry of another term there
    untold,          // another Raft gives no reason
};

// The fields of a message beyond its term and index. Traces read it, and faults select by
// `refusal`.
struct MessageContent {
    Refusal refusal{};  // of a reply
    Term last_term;     // of the entry at Outgoing::index
    EntryId entry;      // the one before those of an AppendEntries, or the conflict of its reply
    Index commit;
    std::uint64_t offset = 0;  // of a snapshot's chunk
    std::uint64_t end = 0;     // of the chunk or, in a reply, of what the follower has
    std::uint64_t size = 0;    // of the snapshot
};

struct Outgoing {
    NodeId to;
    MessageKind kind{};
    Term term;    // of the message
    Index index;  // the last index that the message carries or is about
    Token after;  // send only when this token is durable
    Promise promise;
    // True if this message may replace earlier cumulative ones (same kind, term, and receiver).
    // If several may leave at the same time, only the last one is sent.
    bool is_cumulative = false;
    ByteRange bytes;
    std::optional<MessageContent> content{};  // nullopt: this Raft doesn't tell
    std::uint32_t text_size =
        0;  // that many bytes at the end aren't sent, but describe it in traces
    bool precedes_save = false;      // a blocking save of the same call comes after it
    bool is_retransmission = false;  // it repeats an earlier message, so it promises nothing new
    StreamLabel stream{};
};

struct FileWrite {
    FileId file{};
    std::uint64_t offset = 0;
    ByteRange bytes;
};
struct FileSync {
    FileId file{};
    Token token;
};

// The answer to a Propose.
struct Proposed {
    enum class Answer : std::uint8_t {
        appended,
        not_leader,
        busy,   // it leads, but takes no commands for the moment
        later,  // RareEffects::refused or `applied` will tell
    };
    Answer answer{};
    EntryId entry;  // appended: the command's entry; its fate is known once this index is committed
    NodeId leader;  // not_leader: the leader, as far as this server knows
};

// The answer to a ReadRequest.
struct ReadAnswer {
    enum class Answer : std::uint8_t { at_index, not_leader };
    ReadId id;
    Answer answer{};
    Index index;    // at_index: serve the read once this index is applied
    NodeId leader;  // not_leader: the leader, as far as this server knows
};

// For implementations that decide themselves what they append and apply, and when.
struct Placed {  // a leader appended a client's command
    EntryId entry;
    ByteRange command;
};
struct Refused {  // a proposal that was answered with `later` will never take effect
    ProposalId id;
    NodeId leader;  // as far as this server knows
};
struct Applied {  // apply this entry now
    EntryId entry;
    EntryKind kind{};
    ByteRange command;
};

// The answer of a guest's own state machine to a Propose, which may also have been a read.
struct OwnAnswer {
    enum class Outcome : std::uint8_t { done, no_match, unknown };
    ProposalId id;
    Outcome outcome{};
    std::string value;
    EntryId entry;  // of a write, if that is known
};

// A thread of the server sleeps where the operating system could have interrupted it.
struct Stall {
    Duration duration;
    ByteRange place;  // in its source; only if Settings::is_recorded
};

// Something that is no finding, but that the result of a run must mention.
struct Notice {
    enum class Kind : std::uint8_t { warning, halt, halt_after_damage, undetectable_loss };
    Kind kind{};
    std::string text;
    friend bool operator==(const Notice&, const Notice&) = default;
};

// Replace the state machine by this state, which is valid until the next step.
struct Restore {
    EntryId last;
    ByteView state;
};

// The effects that few steps have, nearly all of them those of another Raft.
struct RareEffects {
    std::vector<ByteRange> notes;  // lines of its own log; only if Settings::is_recorded
    std::vector<Stall> stalls;
    std::vector<Notice> notices;
    std::vector<FileChange> file_changes;  // in place of `writes` and `syncs`
    std::vector<Placed> placed;
    std::vector<Applied> applied;
    std::vector<std::variant<OwnAnswer, SequenceItem>> said;  // these follow `applied`
    std::vector<Refused> refused;
    ByteRange farewell;       // only from start(): see sim::Machine::set_farewell()
    bool has_formed = false;  // it has seen all first members join the cluster
    bool has_left = false;    // it has left the cluster, so it stops after the rest
    bool exits = false;       // like has_left, but it stays a member
    bool has_more = false;    // then call Consensus::resume(), unless it has crashed
    // A failed write doesn't stop the server, but lets the next sync fail. A failed sync drops all
    // messages that wait for a token. REQUIRES: only one write and its sync are under way.
    bool survives_disk_errors = false;

    void clear();
};

// Everything that a step asks its caller to do, in this order: report the observations, write,
// sync, send the messages (each once its token is durable), restore a snapshot, apply the entries
// up to `committed` or those in `applied`, answer the reads, and take a snapshot. The object is
// reused for each step, and clear() keeps its memory.
class Effects {
  public:
    Bytes bytes;  // the byte ranges refer to these
    std::vector<Observation> observations;
    std::optional<std::uint64_t> log_end;  // only from start(): first cut the file `log` here
    std::vector<FileWrite> writes;
    std::vector<FileSync> syncs;
    std::uint64_t log_begin = 0;  // if not 0, discard the file `log` before this offset
    std::vector<Outgoing> messages;
    std::optional<Restore> restore;
    std::optional<Proposed> proposed;
    std::vector<ReadAnswer> reads;
    Index committed;  // apply up to here
    Token durable;    // messages that wait for this or an earlier token may go
    LocalTime deadline = LocalTime::never();  // when to step with DeadlinePassed
    // When the server starts an election if it hears nothing until then, for traces. never(): it
    // has no election timer, such as a leader, or it doesn't tell.
    LocalTime election_due = LocalTime::never();
    std::optional<LocalTime> lease_end;  // until then, it answers reads without asking anybody
    bool wants_snapshot = false;         // step with Compact
    bool halted = false;                 // the disk has failed, and the server must stop

    // Unless somebody has called add_rare() in this step, rare() is empty.
    bool has_rare() const { return has_rare_; }
    const RareEffects& rare() const { return rare_; }
    RareEffects& add_rare() {
        has_rare_ = true;
        return rare_;
    }

    void clear();
    ByteView view(ByteRange range) const {
        return ByteView(bytes).subspan(range.begin, range.end - range.begin);
    }

  private:
    bool has_rare_ = false;
    RareEffects rare_;
};

// The contents of a server's files when it starts. They may be empty or torn.
struct DiskImage {
    ByteView files[file_count];
    std::uint64_t log_begin = 0;  // the offset of the first byte that is left of `log`
    std::uint64_t sector = 512;   // the bytes that one torn write can destroy; at most 4,096
    ByteView operator[](FileId file) const { return files[std::to_underlying(file)]; }
};

// A committed entry.
struct Committed {
    EntryId entry;
    EntryKind kind{};
    ByteView command;  // valid until the next step
};

// An implementation throws this from start() or step() if it can't go on, or if it did something
// that no Raft may do. It ends the run with a finding about that implementation.
struct ConsensusFailure {
    std::string name;        // of the finding: "invariant"
    std::string sentence;    // who did what
    std::string relation{};  // the guest's own words, from which the ID is derived
    std::string variant{};   // follows the name in the finding's ID, so it never changes
    NodeId server{};         // the one that failed, if that is known
    // If a guest has reported a crash as fields. Then `relation` is its message.
    std::string kind{};
    std::vector<std::string> frames{};
    std::string message{};  // the reason alone, without the server or the program that gave it
    std::string hint{};     // names the faults that were injected into the server just before
};

// Lets consensus look ahead in the state machine, which gets the commands only after a step.
class StateMachine {
  public:
    virtual ~StateMachine() = default;

    struct State {
        Bytes bytes;
        std::uint64_t hash = 0;
    };
    // Returns the state after `restore`, if there is one, and these entries. Changes nothing.
    virtual State state_after(const std::optional<Restore>& restore,
                              const std::vector<Committed>& entries) const = 0;

    // Returns how long committed entries must wait now. The replica obeys that for
    // Effects::committed. An implementation that uses RareEffects::applied must do so itself.
    virtual Duration delay() const { return {}; }
    // See sim::Machine::fails(). If consensus doesn't ask, the fault reboots the server.
    virtual bool fails(StateMachineCall /*call*/) const { return false; }

    // Only the harness of a guest asks these two, because no server could know them.
    // Returns true if this entry of the server's log is committed, or if nobody can tell.
    virtual bool is_committed(EntryId /*entry*/) const { return true; }
    // Returns the end of the entries that each new server writes by itself before it takes part.
    virtual Index first_entries() const { return {}; }

    // See sim::Machine::own_disk().
    virtual OwnDisk own_disk() const { return {}; }
    // Returns a place that all servers of the run share; null if there is none.
    virtual std::any* run_memo() const { return nullptr; }
};

class Consensus {
  public:
    virtual ~Consensus() = default;

    // Recovers the server's state from its disk. Call it once, before the first step. Like step(),
    // it clears `effects` first.
    virtual void start(LocalTime now, const DiskImage& disk, Effects& effects) = 0;

    // Processes one input. `now` is the node's own clock, which can be set back.
    virtual void step(LocalTime now, const Input& input, Effects& effects) = 0;

    // Returns an entry. REQUIRES: index <= the last Effects::committed, and it is not compacted.
    virtual Committed committed(Index index) const = 0;

    // Returns true if step() ignores a damaged Packet. Otherwise it must not get one.
    virtual bool verifies_packets() const { return false; }

    // Goes on with a step whose effects don't fit the order of Effects. It clears `effects` first.
    virtual void resume(Effects& effects) { effects.clear(); }

    // Called before start(). `machine` outlives the steps.
    virtual void attach(const StateMachine& /*machine*/) {}

    // Returns lines that say where its threads have been waiting for long. May throw like step().
    virtual std::string stacks() const { return {}; }
    // Returns what the start() of an adapter has returned, or null.
    virtual const void* started_server() const { return nullptr; }

    // Begins a clean shutdown, which ends with RareEffects::exits, and is otherwise like step().
    // Returns false, and does nothing, if the process can simply end.
    virtual bool shut_down(LocalTime /*now*/, Effects& /*effects*/) { return false; }
};

}  // namespace whitewater::raft
