// Servers without a simulator, which tests move by hand, and a transcript of what they decide.
#pragma once

#include <array>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "raft/server/server.hpp"

namespace whitewater::raft {

inline constexpr NodeId s1 = node(1);
inline constexpr NodeId s2 = node(2);
inline constexpr NodeId s3 = node(3);
inline constexpr NodeId s4 = node(4);
inline constexpr NodeId s5 = node(5);

// Returns the default settings for a cluster of `voters` servers.
Settings settings_for(std::uint32_t voters);

// A few servers with a common clock. Messages wait until the test delivers them. Disks sync at once
// or, if the test wants that, only on demand. Nothing happens by itself, except during wait().
//
// text() is the transcript of everything that happened, one fact per line:
//     n2 <- n1: request_vote of term 1: last nothing
//         enters term 1
//         -> n1: request_vote_reply of term 1: granted
class RaftHarness {
  public:
    enum class Disks { sync_at_once, sync_by_hand };

    explicit RaftHarness(std::uint32_t servers, Disks disks = Disks::sync_at_once);
    explicit RaftHarness(const Settings& settings, Disks disks = Disks::sync_at_once);

    // -- Actions --------------------------------------------------------------------------------
    void title(const std::string& sentence);  // adds a heading to the transcript

    void time_out(NodeId server);  // moves the clock to its deadline, if that is not over yet
    void wait(Duration span);      // passes the time and all deadlines in it, in order
    void skip(Duration span);      // moves the clock without passing any deadline
    void set_back(Duration span);  // sets all clocks back

    EntryId propose(NodeId server, std::string_view command);  // returns 0^0 if it does not lead
    void read(NodeId server, std::uint64_t id);

    void deliver(NodeId from, NodeId to);       // the oldest message on this link
    void deliver_last(NodeId from, NodeId to);  // the newest message, before the others
    void duplicate(NodeId from, NodeId to);     // delivers a copy of the oldest message
    void deliver_between(NodeSet servers);      // until nothing is in flight between them
    void deliver_all();                         // until nothing is in flight
    void lose(NodeId from, NodeId to);          // the oldest message
    void lose_all();
    void inject(NodeId from, NodeId to, const Message& message);  // as if `from` had sent it

    void sync(NodeId server);       // completes its syncs, and those that follow from them
    void sync_once(NodeId server);  // completes its oldest sync
    void fail_sync(NodeId server, FileId file);
    void crash(NodeId server);  // loses everything that is not synced
    void restart(NodeId server);

    // Makes `server` the leader with the votes of `voters`. Its first messages as a leader are
    // still in flight.
    void elect(NodeId server, NodeSet voters);

    // -- State --------------------------------------------------------------------------
    const Raft& core(NodeId server) const { return members_.at(server.value).server->raft(); }
    std::string log_of(NodeId server) const;  // "1^1 2^1 3^2"
    std::size_t in_flight(NodeId from, NodeId to) const;
    // Returns the answers to reads, oldest first: "7 at 3", "7 refused".
    const std::vector<std::string>& answers() const { return answers_; }
    // Returns the effects of the last action, without those of automatic syncs.
    const Effects& effects_of(NodeId server) const { return members_.at(server.value).effects; }
    const std::string& text() const { return text_; }
    void clear_text() { text_.clear(); }  // clears the transcript

  private:
    struct Disk {
        std::array<Bytes, file_count> written;
        std::array<Bytes, file_count> durable;
        std::vector<FileSync> asked;
    };
    struct Member {
        Settings settings;
        std::optional<Server> server;  // nullopt while it is down
        Disk disk;
        Effects effects;
        Effects effects_of_sync;
        std::vector<std::pair<Outgoing, Bytes>> held;  // messages that wait for a write
    };

    void add_line(const std::string& line) { text_ += line + '\n'; }
    void step(NodeId server, const Input& input, const std::string& heading);
    void step(Member& member, const Input& input, Effects& effects);
    void explain(NodeId server, const Packet& packet);
    void execute_effects(Member& member, const Effects& effects);
    void add_observations(const Effects& effects);
    void write_to_disk(Member& member, const Effects& effects);
    void send_ready_messages(Member& member, const Effects& effects);

    Disks disks_;
    LocalTime now_{};
    std::map<std::uint32_t, Member> members_;
    std::map<std::pair<NodeId, NodeId>, std::deque<Bytes>> links_;
    std::vector<std::string> answers_;
    std::string text_;
};

}  // namespace whitewater::raft
