// The values that a server and Whitewater exchange. whitewater.hpp includes this file.
//
// Each value owns its bytes, so you may keep a copy after the call that gave it to you. Only the
// names and options in Raft are pointers, which must stay valid. Each field has a default, so set
// only what you know. whitewater.h documents the fields, which mostly have the same names there.
//
// A leader of term 3, which has voted for itself as n1, appends a command as entry 8. It describes
// the save and the message for n2 like this:
//
//     ww::Save save{3, 1};  // the current term and vote belong into each save
//     save.first_index = 8;
//     save.entries = {{3, command}};
//
//     ww::Message message{2, ww::MessageKind::append_entries, encoded_by_your_library, 3};
//     message.index = 8;  // only for the checks; n2 gets nothing but the encoded bytes
#pragma once

#include <whitewater.h>

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ww {

// These count from 1, and 0 means none.
using ServerId = std::uint32_t;
using Term = std::uint64_t;
using Index = std::uint64_t;
using RequestId = std::uint64_t;
using SaveId = std::uint64_t;

// A duration, or a reading of the server's clock.
using Time = std::chrono::microseconds;

using Member = ww_member;
using Change = ww_change;

enum class EntryKind : std::uint32_t {
    command = WW_COMMAND,
    noop = WW_NOOP,
    configuration = WW_CONFIGURATION,
    wrapped_command = WW_WRAPPED_COMMAND,
};

struct Entry {
    Term term = 0;
    std::string data{};
    EntryKind kind = EntryKind::command;
    std::uint32_t tag = 0;
};

struct Snapshot {
    Index index = 0;  // 0: there is none
    Term term = 0;
    std::string state{};
    std::string metadata{};
};

// One write to the disk, which happens completely or not at all. It also says what a disk holds.
struct Save {
    Term term = 0;  // always give the current term and vote
    ServerId voted_for = 0;
    Index first_index = 0;  // `entries` replace the log from here on; 0: the log stays
    std::vector<Entry> entries{};
    Snapshot snapshot{};
    std::map<std::string, std::string> keys{};  // anything else; an empty value removes its key
    bool keeps_log = false;                     // the snapshot leaves the log as it is
    Index compact_index = 0;                    // first removes the entries up to here
    // The members that the library has put into `snapshot`, for the check snapshot_members. They
    // aren't stored, so keep them in the snapshot's metadata, too.
    std::vector<Member> snapshot_members{};
};

struct Start {
    ServerId id = 0;
    std::uint64_t incarnation = 0;
    std::uint64_t seed = 0;
    std::vector<Member> members{};  // the initial ones
    Time election_timeout_min{}, election_timeout_max{}, heartbeat_interval{};
    bool has_pre_vote = false, has_check_quorum = false;
    std::map<std::string, std::string> options{};  // the value of each of Raft::options
    Save disk{};                                   // all that has survived
    std::uint64_t keep = 0, batch = 0;             // see Raft::obeys
    // The server must keep its state in ww::disk_folder during this run. `disk` is then empty,
    // except for a Raft::bootstrap_entry that the store must write first.
    bool has_files = false;
};

enum class MessageKind : std::uint32_t {
    other = WW_OTHER_MESSAGE,
    request_vote = WW_REQUEST_VOTE,
    request_vote_reply = WW_REQUEST_VOTE_REPLY,
    pre_vote = WW_PRE_VOTE,
    pre_vote_reply = WW_PRE_VOTE_REPLY,
    append_entries = WW_APPEND_ENTRIES,
    append_entries_reply = WW_APPEND_ENTRIES_REPLY,
    install_snapshot = WW_INSTALL_SNAPSHOT,
    install_snapshot_reply = WW_INSTALL_SNAPSHOT_REPLY,
    timeout_now = WW_TIMEOUT_NOW,
    plain = WW_PLAIN_MESSAGE,
};

enum class Answer : std::uint32_t {
    not_told = WW_NOT_TOLD,
    accepted = WW_ACCEPTED,
    rejected = WW_REJECTED,
};

// Only `data` arrives. The checks and the faults read the other fields.
struct Message {
    ServerId to = 0;
    MessageKind kind = MessageKind::other;
    std::string data{};
    Term term = 0;
    Answer answer = Answer::not_told;  // of a reply
    Index index = 0;                   // of the last entry; in an accepting reply, the match index
    Term last_term = 0;
    Index prev_index = 0;
    Term prev_term = 0;
    Index commit_index = 0;
    SaveId after_save = 0;  // it leaves once this save is on disk
    std::string text{};  // a note for the trace, such as your own fields; it doesn't change the run
};

// A client's request to a server with WW_OWN_STATE.
struct Request {
    std::uint32_t kind = 0;  // WW_GET, WW_PUT, WW_DELETE, WW_APPEND, or WW_CAS
    std::string key{};
    std::string value{};     // to write
    std::string expected{};  // by WW_CAS
};

struct Response {
    std::uint32_t outcome = WW_DONE;  // or WW_NO_MATCH, or WW_UNKNOWN
    std::string value{};              // that a get has found
    Index index = 0;                  // of a write's entry; 0: unknown
};

// Bytes that must be the same for all servers, such as a checksum of the state at an index.
struct Observation {
    std::string sequence{};  // its name, such as "state"
    std::uint64_t position = 0;
    std::string data{};
    std::uint64_t subscriber = 0, from = 0;  // of a watch
    bool is_progress = false;
};

enum class Role : std::uint32_t {
    follower = WW_FOLLOWER,
    pre_candidate = WW_PRE_CANDIDATE,
    candidate = WW_CANDIDATE,
    leader = WW_LEADER,
    learner = WW_LEARNER,
};

// Fill in what you know. A check that lacks its input is skipped, and the output says so.
struct Status {
    Role role = Role::follower;
    Term term = 0;
    Index commit_index = 0;
    ServerId leader = 0;
    Time next_tick{};                  // when the server wants on_tick(); 0: never
    std::vector<Index> match_index{};  // of a leader, one for each member
    std::vector<Member> members{};     // empty: the initial ones
    Index members_index = 0;           // of the entry that they are from; 0: it is inferred
    Index applied_index = 0;           // with entries of any kind; WW_APPLIES_MEMBERS needs it
    std::vector<std::uint8_t> votes_received{};  // of a candidate, one for each member
};

// A TCP connection to another server.
struct Connection {
    std::uint64_t id = 0;  // new within this start
    ServerId peer = 0;
    bool is_dialed = false;  // by this server
};

// The messages that have arrived from one peer, by Connection::id, the oldest first. Each is the
// `data` that the peer's decoder has returned.
using Inbox = std::map<std::uint64_t, std::deque<std::string>>;

// Describes the library under test.
struct Raft {
    const char* name = "";
    const char* version = "";
    std::uint64_t supports = 0;  // flags such as WW_SUPPORTS_SNAPSHOTS
    std::uint64_t needs = 0;     // flags such as WW_NEEDS_ORDERED_LINKS
    std::vector<ww_option> options{};
    std::uint64_t obeys = 0;  // WW_OBEYS_KEEP and WW_OBEYS_BATCH, if it uses those of Start

    // These three need threads.

    // For a library with its own sockets. It gets the bytes that were written to a connection, and
    // returns the first message in them, with exactly its bytes as `data`. It returns nullopt until
    // that is complete, and must not block.
    std::optional<Message> (*decode)(const Connection& connection,
                                     std::string_view bytes) = nullptr;
    // For a library whose timeouts are constants: its shortest election timeout. Its clock then
    // runs faster or slower, so that this becomes the scenario's.
    Time fixed_election_timeout{};
    // Takes the place of `decode` if a reply lacks something that its request has, such as the
    // index. Find the request in the inbox, and remove it when you return the reply.
    std::optional<Message> (*decode_with_inbox)(const Connection& connection,
                                                std::string_view bytes, Inbox& inbox) = nullptr;

    // For a library that expects to find a first entry, such as the initial members. Returns that
    // entry, which each disk then holds at index 1 and in term 1 before the first start. It is
    // called outside of any server, and must not block.
    Entry (*bootstrap_entry)(const std::vector<Member>& members) = nullptr;

    // With threads, for a library that needs files beside its store, such as a lock. Each start of
    // a server then sees the real files, but keeps its changes in its own memory until it stops.
    bool has_files_in_memory = false;

    // These are for WW_SUPPORTS_FILES, which needs threads. whitewater.h explains them.

    const char* files_option = nullptr;  // its default means save(); null: each run has files
    // The files in which the store detects a flipped bit, such as "log/*.segment".
    const char* checked_log = nullptr;
    const char* checked_meta = nullptr;
    const char* checked_snapshot = nullptr;
    const char* rot_option = nullptr;  // its default means that nothing rots; null: it always may

    // For WW_SUPPORTS_SAVE_ERRORS. Its default means that an error stops the server.
    const char* save_errors_option = nullptr;

    // These are for WW_OWN_STATE.

    std::uint32_t requests = 0;        // the kinds that it knows, at least WW_GET | WW_PUT; 0: all
    const char* operations = nullptr;  // names for Server::on_operation(), separated by spaces
};

}  // namespace ww
