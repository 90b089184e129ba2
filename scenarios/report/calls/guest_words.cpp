// Describes the structs that an adapter gets and passes. Fields that it doesn't report are left
// out.
#include "scenarios/report/calls/guest_words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <span>

#include "kv/cluster/observers/phrases.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "kv/linearizability/history/final_operations.hpp"
#include "kv/store/command.hpp"
#include "raft/guest/adapter.hpp"
#include "raft/interface/consensus.hpp"
#include "scenarios/explain/events/event_formatter.hpp"
#include "sim/base/words.hpp"

namespace whitewater::scenarios {

namespace {

// Returns the name of a WW_* message kind. This relies on raft::MessageKind having the same order.
const char* guest_message_name(std::uint32_t kind) {
    static_assert(WW_TIMEOUT_NOW - WW_REQUEST_VOTE ==
                  static_cast<int>(raft::MessageKind::timeout_now));
    if (kind == WW_FETCH) return "fetch";
    if (kind < WW_REQUEST_VOTE || kind > WW_TIMEOUT_NOW) return "a message";
    return raft::name_of(static_cast<raft::MessageKind>(kind - WW_REQUEST_VOTE));
}

// The names of the roles, in the order of their constants in whitewater.h.
constexpr std::array guest_role_names = {"role unknown", "follower", "pre-candidate",
                                         "candidate",    "leader",   "learner"};

// Describes an entry's content. The harness hasn't validated the entry yet, so the length of its
// wrapper may exceed its data.
std::string content_words(const ww_entry& entry) {
    if (entry.kind == WW_COMMAND) return command_words(entry.data);
    if (entry.kind != WW_WRAPPED_COMMAND) return entry.kind == WW_NOOP ? "no-op" : "configuration";
    const std::size_t wrapper = std::min<std::size_t>(entry.tag, entry.data.size);
    return command_words(raft::guest::bytes_of(raft::guest::view_of(entry.data).subspan(wrapper)));
}

// Describes up to three entries with their content. For more, it lists the range of each term.
std::string log_words(std::uint64_t first, std::span<const ww_entry> entries) {
    constexpr std::size_t most_with_content = 3;
    const bool joins_terms = entries.size() > most_with_content;
    std::string text;
    // Each pass describes the entries from `i` up to, but not including, `end`.
    for (std::size_t i = 0, end = 1; i < entries.size(); i = end++) {
        const ww_entry& entry = entries[i];
        while (joins_terms && end < entries.size() && entries[end].term == entry.term) ++end;
        if (i > 0) text += ", ";
        if (end > i + 1)
            text += fmt::format("entries {} to {} (term {})", first + i, first + end - 1,
                                raft::Term{entry.term});
        else
            text += fmt::format("{} [{}]", explain::entry_text(first + i, entry.term),
                                content_words(entry));
    }
    return text;
}

std::string term_and_vote(std::uint64_t term, std::uint32_t vote) {
    return fmt::format("term {}, {}", raft::Term{term},
                       vote == 0 ? "no vote" : fmt::format("vote for n{}", vote));
}

std::string snapshot_and_keys(const ww_snapshot& snapshot, std::span<const ww_key> keys) {
    constexpr std::size_t longest_key = 30;
    std::string text;
    if (snapshot.index != 0)
        text = ", snapshot up to " + explain::entry_text(snapshot.index, snapshot.term);
    for (const ww_key& stored : keys)
        text +=
            ", key " + kv::word_of(cut_to(as_text(raft::guest::view_of(stored.key)), longest_key));
    return text;
}

// Describes a save without its term and vote: compaction, snapshot, keys, and entries. Each part
// begins with a comma.
std::string stored_words(const ww_save& save) {
    std::string text;
    if (save.compact_index != 0)
        text += fmt::format(", compact up to entry {}", save.compact_index);
    text += snapshot_and_keys(save.snapshot, {save.keys, save.key_count});
    if (save.first_index == 0) return text;
    if (save.entry_count == 0)
        return text + fmt::format(", truncate from entry {}", save.first_index);
    return text + ", " + log_words(save.first_index, {save.entries, save.entry_count});
}

// Lists the members, as in " n1 n2 n3 (learner)". In a joint configuration, it also marks those
// that vote in only one half. `voter` has one bit for the old half, and one for the new.
std::string member_words(std::span<const ww_member> members) {
    const bool is_joint =
        std::ranges::any_of(members, [](const ww_member& member) { return member.voter > 1; });
    constexpr std::array suffixes = {" (learner)", " (old)", " (new)", ""};
    std::string text;
    for (const ww_member& member : members)
        text += fmt::format(
            " n{}{}", member.id,
            is_joint || member.voter == 0 ? suffixes[member.voter % suffixes.size()] : "");
    return text;
}

// REQUIRES: `action` is one of WW_STREAM_CONNECT and the constants after it.
const char* stream_word(std::uint32_t action) {
    constexpr std::array words{"connect", "accept", "write", "close", "reset", "timeout"};
    return words[std::min<std::size_t>(action - WW_STREAM_CONNECT, words.size() - 1)];
}

std::string reply_words(const ww_message& message) {
    const bool is_vote = message.kind == WW_REQUEST_VOTE_REPLY || message.kind == WW_PRE_VOTE_REPLY;
    if (is_vote) return message.accepted == WW_ACCEPTED ? ", granted" : ", refused";
    if (message.accepted != WW_ACCEPTED)
        return ", rejected" +
               kv::rejection_phrase(message.index, message.prev_index, {message.prev_term});
    // The reply to etcd's heartbeat acknowledges no entry, nor does KRaft's request for a chunk.
    return message.index == 0 ? ", accepted"
                              : fmt::format(", accepted up to entry {}", message.index);
}

// Returns "promote n4, remove n1" for the data of WW_CHANGE_STEP.
std::string change_words(const ww_bytes& data) {
    constexpr const char* verbs[] = {"add the learner", "add the voter", "promote", "demote",
                                     "remove"};
    const std::span changes(static_cast<const ww_change*>(data.data),
                            data.size / sizeof(ww_change));
    std::string text;
    for (const ww_change& change : changes)
        text += fmt::format("{}{} n{}", text.empty() ? "" : ", ",
                            verbs[change.kind - WW_ADD_LEARNER], change.id);
    return text;
}

std::string field_text(const ww_bytes& field) {
    return std::string(as_text(raft::guest::view_of(field)));
}

// A call doesn't tell when its request began, so only the key marks Whitewater's own operations.
std::string request_words(const kv::Request& request) {
    return request.key == linearizability::final_key ? linearizability::final_label(request)
                                                     : kv::words_of(request);
}

// Describes a request to a guest's own state machine. Bit n of its kind means kv::OperationKind n.
std::string own_request_words(const ww_request& request) {
    return request_words(kv::Request{static_cast<kv::OperationKind>(std::countr_zero(request.kind)),
                                     false, field_text(request.value), field_text(request.key),
                                     field_text(request.expected)});
}

}  // namespace

std::string command_words(const ww_bytes& command) {
    constexpr std::size_t longest_request = 40;
    const std::optional<kv::Command> decoded = kv::decode_command(raft::guest::view_of(command));
    if (!decoded) return fmt::format("{} bytes", command.size);
    const kv::Request request{decoded->kind, false, std::string(decoded->argument),
                              std::string(decoded->key), std::string(decoded->expected)};
    return fmt::format(
        "{} by {}",
        decoded->is_transaction ? "a transaction" : cut_to(request_words(request), longest_request),
        name_of(decoded->client));
}

std::string start_words(const ww_start& from) {
    const std::string opening =
        from.forces_cluster == 0 ? "starts with members" : "forces a cluster with members";
    if (from.folder != nullptr && *from.folder != '\0') {
        std::string text = opening + member_words({from.members, from.member_count});
        for (const ww_file& file : std::span(from.files, from.file_count))
            text += fmt::format(", {} as file {}", file.path, file.number);
        return text;
    }
    return fmt::format(
        "{}{}; on disk: {}{}, {}", opening, member_words({from.members, from.member_count}),
        term_and_vote(from.term, from.voted_for),
        snapshot_and_keys(from.snapshot, {from.keys, from.key_count}),
        from.entry_count == 0 ? "no entries"
                              : log_words(from.first_index, {from.entries, from.entry_count}));
}

// Describes an input to a guest for the list of calls, such as "tick". For a message, it returns
// only "receives from n2: ", and the caller appends the content.
std::string event_words(const ww_event& event) {
    switch (event.kind) {
        case WW_TICK:
            return "tick";
        case WW_MESSAGE:
        case WW_STREAM_WRITE:
            return fmt::format("receives from n{}: ", event.peer);
        case WW_SAVED:
            return fmt::format("save {} is on disk", event.id);
        // Here and in a change of members, `peer` is a flag, and not a server; see whitewater.h.
        case WW_FILE_SYNCED:
            return fmt::format("sync {} has {}", event.id, event.peer == 0 ? "finished" : "failed");
        case WW_SAVE_FAILED:
            return fmt::format("learns that its open saves up to {} have failed{}", event.id,
                               event.peer == 0 ? "" : ", because the disk is full");
        case WW_SHUT_DOWN:
            return "is asked to shut down";
        case WW_PROPOSE:
            return fmt::format("request {}: propose {}", event.id, command_words(event.data));
        case WW_REQUEST:
            return fmt::format("request {}: {}", event.id, own_request_words(*event.request));
        case WW_OPERATION:
            return fmt::format("is asked for the operation '{}'", field_text(event.data));
        case WW_PEER_ENDED:
            return fmt::format("learns that incarnation {} of n{} has ended", event.id, event.peer);
        case WW_READ:
            return fmt::format("request {}: read", event.id);
        case WW_CHANGE_MEMBERS: {
            // Copy the members, because the bytes of `data` need not be aligned for a ww_member.
            std::vector<ww_member> members(event.data.size / sizeof(ww_member));
            std::copy_n(raft::guest::view_of(event.data).data(), members.size() * sizeof(ww_member),
                        reinterpret_cast<std::uint8_t*>(members.data()));
            return fmt::format("is asked to change the members to{}{}", member_words(members),
                               event.peer == 1 ? ", by joint consensus" : "");
        }
        case WW_CHANGE_STEP:
            return fmt::format("is asked to {}{}", change_words(event.data),
                               event.peer == 1 ? ", by joint consensus" : "");
        case WW_TRANSFER_LEADERSHIP:
            return fmt::format("is asked to transfer its leadership to n{}", event.peer);
        default:
            if (event.kind >= WW_STREAM_CONNECT)
                return fmt::format("{} on a stream with n{}", stream_word(event.kind), event.peer);
            // Only WW_SNAPSHOT_TAKEN is left.
            if (event.data.size == 0) return "is asked to take a snapshot";
            return fmt::format("gets the state for a snapshot up to entry {}", event.id);
    }
}

// Describes a message that a guest sends, as in "request_vote term 2, last entry 4 (term 1)". A
// field that is 0 wasn't reported, and is left out.
std::string sent_words(const ww_message& message) {
    if (message.stream != 0 && message.stream_action != WW_STREAM_WRITE)
        return fmt::format("{} on a stream", stream_word(message.stream_action));
    std::string text = guest_message_name(message.kind);
    if (message.term != 0) text += fmt::format(" term {}", raft::Term{message.term});
    // Read `accepted` only in replies. The checks ignore it in a request, so an adapter may leave
    // anything there.
    const bool is_reply =
        message.kind == WW_REQUEST_VOTE_REPLY || message.kind == WW_PRE_VOTE_REPLY ||
        message.kind == WW_APPEND_ENTRIES_REPLY || message.kind == WW_INSTALL_SNAPSHOT_REPLY;
    if (is_reply && message.accepted != WW_NOT_TOLD) return text + reply_words(message);
    if (message.prev_index != 0)
        text += ", after " + explain::entry_text(message.prev_index, message.prev_term);
    const bool names_own_log =
        message.kind == WW_FETCH || message.kind == WW_REQUEST_VOTE || message.kind == WW_PRE_VOTE;
    // A message without entries may repeat `prev_index` as its index, which would add nothing.
    if (message.index != 0 && message.index != message.prev_index)
        text += fmt::format(", {} {}", names_own_log ? "last" : "up to",
                            explain::entry_text(message.index, message.last_term));
    if (message.commit_index != 0) text += fmt::format(", commit {}", message.commit_index);
    return text;
}

std::string save_words(const ww_save& save) {
    return (save.id == 0 ? "save and wait: " : fmt::format("begin save {}: ", save.id)) +
           term_and_vote(save.term, save.voted_for) + stored_words(save);
}

// Describes a guest's file operation for the list of calls, as in "write 14 bytes to file 3 at 0".
// For a failed one, it adds `found_as`, the file's path when the server started, if that is known.
std::string file_words(const ww_file_change& change, std::string_view found_as) {
    // In the order of WW_CREATE_FILE and the constants after it.
    constexpr std::array forms = {"create {name} as file {file}",
                                  "create the folder {name} as file {file}",
                                  "link file {file} as {name}",
                                  "remove {name}",
                                  "rename {name} to {to}",
                                  "write {bytes} bytes to file {file} at {at}",
                                  "set the size of file {file} to {at}",
                                  "fsync file {file}",
                                  "fdatasync file {file}",
                                  "read file {file}"};
    // The adapter may pass any kind. One that is too low wraps around, and so is too high, too.
    const std::uint32_t kind = change.kind - WW_CREATE_FILE;
    std::string text =
        fmt::format(fmt::runtime(kind < forms.size() ? forms[kind] : "use file {file}"),
                    fmt::arg("name", or_empty(change.name)),
                    fmt::arg("to", or_empty(change.new_name)), fmt::arg("file", change.file),
                    fmt::arg("at", change.offset), fmt::arg("bytes", change.data.size));
    if (change.id != 0) text += fmt::format(", as sync {}", change.id);
    if (change.error == 0) return text;
    if (!found_as.empty()) text += fmt::format(" (found as '{}')", found_as);
    return text.append(failed_call_ending);
}

std::string store_words(const char* action, const ww_save& save) {
    return action + (save.id == 0 ? "" : fmt::format(" {}", save.id)) +
           (save.term == 0 ? "" : ", " + term_and_vote(save.term, save.voted_for)) +
           stored_words(save);
}

std::string own_answer_words(const ww_answer& answer) {
    const char* outcome = answer.outcome == WW_NO_MATCH ? "no match" : "unknown";
    std::string text = fmt::format("answer request {}: {}", answer.id,
                                   answer.outcome == WW_DONE ? "done" : outcome);
    if (answer.index != 0) text += fmt::format(", entry {}", answer.index);
    return answer.value.size == 0 ? text
                                  : text + ", value " + kv::word_of(field_text(answer.value));
}

std::string observation_words(const ww_observation& seen) {
    std::string text =
        fmt::format("observe {}position {} of '{}'", seen.is_progress != 0 ? "progress up to " : "",
                    seen.position, or_empty(seen.sequence));
    if (seen.subscriber != 0) text += fmt::format(", for subscriber {}", seen.subscriber);
    return seen.data.size == 0 ? text : text + ": " + field_text(seen.data);
}

std::string crash_words(const ww_crash& crash) {
    std::string text = "crash";
    for (const char* part : {crash.kind, crash.message})
        if (*or_empty(part) != '\0') text += fmt::format(": {}", part);
    return text;
}

// Describes the status that a guest reports, as in "leader, term 2, commit 5", for the list of
// calls. It names the members only if they differ from `first_members`, with which the server
// started.
std::string status_words(const ww_status& status, const std::vector<ww_member>& first_members) {
    // A status without members means the initial ones. `match_index` and `votes_received` have one
    // element for each member, in the same order.
    const auto members = status.members == nullptr ? std::span(first_members)
                                                   : std::span(status.members, status.member_count);
    std::string text =
        fmt::format("{}, term {}, commit {}",
                    guest_role_names[status.role < guest_role_names.size() ? status.role : 0],
                    raft::Term{status.term}, status.commit_index);
    if (status.role != WW_LEADER && status.leader != 0)
        text += fmt::format(", follows n{}", status.leader);
    if (status.role == WW_LEADER && status.match_index != nullptr)
        for (std::size_t i = 0; i < members.size(); ++i)
            text += fmt::format("{} n{}={}", i == 0 ? ", match" : "", members[i].id,
                                status.match_index[i]);
    if (status.role == WW_CANDIDATE && status.votes_received != nullptr) {
        std::string voters;
        for (std::size_t i = 0; i < members.size(); ++i)
            if (status.votes_received[i] != 0) voters += fmt::format(" n{}", members[i].id);
        text += voters.empty() ? ", has no votes" : ", has the votes of" + voters;
    }
    const auto is_same = [](const ww_member& a, const ww_member& b) {
        return a.id == b.id && a.voter == b.voter;
    };
    if (!std::ranges::equal(members, first_members, is_same))
        text += ", members" + member_words(members);
    if (status.lease_end_us != 0) text += ", has a lease";
    return text;
}

}  // namespace whitewater::scenarios
