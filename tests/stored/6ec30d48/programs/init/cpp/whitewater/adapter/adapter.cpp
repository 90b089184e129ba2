// Connects a Raft in C++ to Whitewater. This class is only an example, with elections and
// replication as in Figure 2 of the Raft paper. Replace its contents by calls of your library.
#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <sstream>
#include <whitewater.hpp>

namespace {

using Kind = ww::MessageKind;

// A message and its entries. Whitewater checks the fields, but delivers only `data`.
struct Rpc : ww::Message {
    std::vector<ww::Entry> entries{};
};

std::string encode(const Rpc& rpc) {
    std::ostringstream text;
    text << static_cast<int>(rpc.kind) << ' ' << static_cast<int>(rpc.answer) << ' ' << rpc.term
         << ' ' << rpc.index << ' ' << rpc.last_term << ' ' << rpc.prev_index << ' '
         << rpc.prev_term << ' ' << rpc.commit_index;
    for (const ww::Entry& entry : rpc.entries)
        text << ' ' << entry.term << ' ' << entry.data.size() << ':' << entry.data;
    return text.str();
}

// Reads what encode() wrote. Each entry has the form "TERM SIZE:DATA", and ignore() skips the
// colon.
Rpc decode(const std::string& data) {
    std::istringstream text(data);
    Rpc rpc;
    int kind = 0, answer = 0;
    text >> kind >> answer >> rpc.term >> rpc.index >> rpc.last_term >> rpc.prev_index >>
        rpc.prev_term >> rpc.commit_index;
    rpc.kind = static_cast<Kind>(kind);
    rpc.answer = static_cast<ww::Answer>(answer);
    std::streamsize size = 0;
    for (ww::Entry entry; (text >> entry.term >> size).ignore(); rpc.entries.push_back(entry)) {
        entry.data.resize(static_cast<std::size_t>(size));
        text.read(entry.data.data(), size);
        entry.kind = size == 0 ? ww::EntryKind::noop : ww::EntryKind::command;
    }
    return rpc;
}

class Adapter : public ww::Server {
  public:
    // Starts from what survived on the disk. Take the time and all random numbers from Whitewater.
    Adapter(ww::Host& host, const ww::Start& start)
        : host_(host), start_(start), random_(start.seed), log_(start.disk.entries) {
        for (const ww::Member& member : start.members)
            if (member.id != start.id) peers_[member.id] = {};
        state_.term = start.disk.term;
        vote_ = start.disk.voted_for;
        delay_election();
    }

    ww::Status status() override { return state_; }

    void on_tick() override {
        if (state_.role == ww::Role::leader) return replicate();
        state_ = {ww::Role::candidate, state_.term + 1, state_.commit_index};
        vote_ = start_.id;
        host_.save({state_.term, vote_});
        delay_election();
        const ww::Index last = log_.size();
        for (const auto& [peer, progress] : peers_)
            send({{peer, Kind::request_vote, {}, 0, {}, last, term_at(last)}});
        votes_.clear();
        count_vote(start_.id);
    }

    void on_propose(ww::RequestId request, const std::string& command) override {
        if (state_.role != ww::Role::leader) return host_.refuse(request, state_.leader);
        append({state_.term, command});
    }

    void on_message(ww::ServerId from, const std::string& data) override {
        const Rpc rpc = decode(data);
        if (rpc.term > state_.term) {
            if (state_.role == ww::Role::leader) delay_election();
            state_ = {ww::Role::follower, rpc.term, state_.commit_index, 0, state_.next_tick};
            host_.save({state_.term, vote_ = 0});
        }
        if (rpc.kind == Kind::request_vote) return on_request_vote(from, rpc);
        if (rpc.kind == Kind::append_entries) return on_append(from, rpc);
        if (rpc.term < state_.term) return;
        if (rpc.kind == Kind::append_entries_reply) return on_append_reply(from, rpc);
        if (rpc.answer == ww::Answer::accepted) count_vote(from);
    }

  private:
    struct Progress {
        ww::Index next = 0, match = 0;
    };

    void on_request_vote(ww::ServerId from, const Rpc& rpc) {
        const bool grants = rpc.term == state_.term && (vote_ == 0 || vote_ == from) &&
                            std::pair(rpc.last_term, rpc.index) >=
                                std::pair(term_at(log_.size()), ww::Index{log_.size()});
        if (grants) {
            host_.save({state_.term, vote_ = from});  // it is on disk when save() returns
            delay_election();
        }
        const ww::Answer answer = grants ? ww::Answer::accepted : ww::Answer::rejected;
        send({{from, Kind::request_vote_reply, {}, 0, answer}});
    }

    void count_vote(ww::ServerId voter) {
        votes_.insert(voter);
        if (state_.role != ww::Role::candidate || !is_majority(votes_.size())) return;
        state_ = {ww::Role::leader, state_.term, state_.commit_index, start_.id};
        for (auto& [peer, progress] : peers_) progress = {log_.size() + 1, 0};
        append({state_.term, "", ww::EntryKind::noop});
    }

    void append(const ww::Entry& entry) {
        log_.push_back(entry);
        host_.save({state_.term, vote_, log_.size(), {entry}});
        replicate();
        if (peers_.empty()) commit(log_.size());
    }

    void replicate() {
        constexpr std::size_t largest_batch = 64;
        state_.next_tick = host_.now() + start_.heartbeat_interval;
        for (const auto& [peer, progress] : peers_) {
            Rpc rpc{{peer, Kind::append_entries}};
            rpc.prev_index = rpc.index = progress.next - 1;
            while (rpc.index < log_.size() && rpc.entries.size() < largest_batch)
                rpc.entries.push_back(log_[rpc.index++]);
            rpc.prev_term = term_at(rpc.prev_index);
            rpc.last_term = term_at(rpc.index);
            rpc.commit_index = state_.commit_index;
            send(rpc);
        }
    }

    // Handles AppendEntries: checks that the logs match, saves the new entries, and then replies.
    void on_append(ww::ServerId from, const Rpc& rpc) {
        // A refusal tells the leader to go back to our commit index, which surely matches.
        Rpc reply{{from, Kind::append_entries_reply, {}, 0, ww::Answer::rejected}};
        reply.prev_index = state_.commit_index;
        if (rpc.term < state_.term) return send(reply);
        state_ = {ww::Role::follower, state_.term, state_.commit_index, from};
        delay_election();
        if (rpc.prev_index > log_.size() || term_at(rpc.prev_index) != rpc.prev_term)
            return send(reply);
        // Skip the entries that we already have, so that a late message never shortens the log.
        // `rpc.index` is the index of the message's last entry.
        ww::Index match = rpc.prev_index;
        auto first_new = rpc.entries.begin();
        for (; match < std::min<ww::Index>(rpc.index, log_.size()); ++match, ++first_new)
            if (term_at(match + 1) != first_new->term) break;
        if (match < rpc.index) {
            log_.resize(match);
            log_.insert(log_.end(), first_new, rpc.entries.end());
            host_.save({state_.term, vote_, match + 1, {first_new, rpc.entries.end()}});
        }
        commit(std::min(rpc.commit_index, rpc.index));
        send({{from, Kind::append_entries_reply, {}, 0, ww::Answer::accepted, rpc.index}});
    }

    void on_append_reply(ww::ServerId from, const Rpc& rpc) {
        if (state_.role != ww::Role::leader) return;
        const ww::Index match = std::max(peers_[from].match, rpc.index);
        peers_[from] = {std::max(match, rpc.prev_index) + 1, match};
        std::size_t copies = 1;
        for (const auto& [peer, progress] : peers_) copies += progress.match >= match ? 1 : 0;
        if (is_majority(copies) && term_at(match) == state_.term) commit(match);
    }

    void commit(ww::Index index) {
        while (state_.commit_index < index)
            if (const ww::Entry& entry = log_[state_.commit_index++]; !entry.data.empty())
                host_.apply(state_.commit_index, entry.data);
    }

    void send(Rpc rpc) {
        rpc.term = state_.term;
        rpc.data = encode(rpc);
        host_.send(rpc);
    }

    void delay_election() {
        const ww::Time spread = start_.election_timeout_max - start_.election_timeout_min;
        state_.next_tick = host_.now() + start_.election_timeout_min +
                           spread * static_cast<int>(random_() % 1'000) / 1'000;
    }

    ww::Term term_at(ww::Index index) const { return index == 0 ? 0 : log_[index - 1].term; }
    bool is_majority(std::size_t count) const { return 2 * count > peers_.size() + 1; }

    ww::Host& host_;
    const ww::Start start_;
    std::mt19937_64 random_;
    ww::Status state_;
    ww::ServerId vote_ = 0;
    std::vector<ww::Entry> log_;
    std::set<ww::ServerId> votes_;
    std::map<ww::ServerId, Progress> peers_;
};

}  // namespace

const ww_raft* whitewater_raft() {
    return ww::describe<Adapter>(
        {"example (not your Raft)", "1", WW_NEVER_PRE_VOTE | WW_NEVER_CHECK_QUORUM});
}
