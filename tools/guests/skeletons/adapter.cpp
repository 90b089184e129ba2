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

std::string encode(const Rpc& m) {
    std::ostringstream text;
    text << static_cast<int>(m.kind) << ' ' << static_cast<int>(m.answer) << ' ' << m.term << ' '
         << m.index << ' ' << m.last_term << ' ' << m.prev_index << ' ' << m.prev_term << ' '
         << m.commit_index;
    for (const ww::Entry& each : m.entries)
        text << ' ' << each.term << ' ' << each.data.size() << ':' << each.data;
    return text.str();
}

Rpc decode(const std::string& data) {
    std::istringstream text(data);
    Rpc m;
    int kind = 0, answer = 0;
    text >> kind >> answer >> m.term >> m.index >> m.last_term >> m.prev_index >> m.prev_term >>
        m.commit_index;
    m.kind = static_cast<Kind>(kind);
    m.answer = static_cast<ww::Answer>(answer);
    std::streamsize size = 0;
    for (ww::Entry each; (text >> each.term >> size).ignore(); m.entries.push_back(each)) {
        each.data.resize(static_cast<std::size_t>(size));
        text.read(each.data.data(), size);
        each.kind = size == 0 ? ww::EntryKind::noop : ww::EntryKind::command;
    }
    return m;
}

class Adapter : public ww::Server {
  public:
    // Starts from what survived on the disk. Take the time and all random numbers from Whitewater.
    Adapter(ww::Host& host, const ww::Start& start)
        : host_(host), start_(start), random_(start.seed), log_(start.disk.entries) {
        for (const ww::Member& each : start.members)
            if (each.id != start.id) peers_[each.id] = {};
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
        for (const auto& each : peers_)
            send({{each.first, Kind::request_vote, {}, 0, {}, log_.size(), term_at(log_.size())}});
        votes_.clear();
        count_vote(start_.id);
    }

    void on_propose(ww::RequestId request, const std::string& command) override {
        if (state_.role != ww::Role::leader) return host_.refuse(request, state_.leader);
        append({state_.term, command});
    }

    void on_message(ww::ServerId from, const std::string& data) override {
        const Rpc m = decode(data);
        if (m.term > state_.term) {
            if (state_.role == ww::Role::leader) delay_election();
            state_ = {ww::Role::follower, m.term, state_.commit_index, 0, state_.next_tick};
            host_.save({state_.term, vote_ = 0});
        }
        if (m.kind == Kind::request_vote) return on_request_vote(from, m);
        if (m.kind == Kind::append_entries) return on_append(from, m);
        if (m.term < state_.term) return;
        if (m.kind == Kind::append_entries_reply) return on_append_reply(from, m);
        if (m.answer == ww::Answer::accepted) count_vote(from);
    }

  private:
    struct Progress {
        ww::Index next = 0, match = 0;
    };

    void on_request_vote(ww::ServerId from, const Rpc& m) {
        const bool grants = m.term == state_.term && (vote_ == 0 || vote_ == from) &&
                            std::pair(m.last_term, m.index) >=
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
        for (auto& each : peers_) each.second = {log_.size() + 1, 0};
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
            Rpc m{{peer, Kind::append_entries}};
            m.prev_index = m.index = progress.next - 1;
            while (m.index < log_.size() && m.entries.size() < largest_batch)
                m.entries.push_back(log_[m.index++]);
            m.prev_term = term_at(m.prev_index);
            m.last_term = term_at(m.index);
            m.commit_index = state_.commit_index;
            send(m);
        }
    }

    void on_append(ww::ServerId from, const Rpc& m) {
        // A refusal tells the leader to go back to our commit index, which surely matches.
        Rpc reply{{from, Kind::append_entries_reply, {}, 0, ww::Answer::rejected}};
        reply.prev_index = state_.commit_index;
        if (m.term < state_.term) return send(reply);
        state_ = {ww::Role::follower, state_.term, state_.commit_index, from};
        delay_election();
        if (m.prev_index > log_.size() || term_at(m.prev_index) != m.prev_term) return send(reply);
        ww::Index match = m.prev_index;
        auto first_new = m.entries.begin();
        for (; match < std::min<ww::Index>(m.index, log_.size()); ++match, ++first_new)
            if (term_at(match + 1) != first_new->term) break;
        if (match < m.index) {
            log_.resize(match);
            log_.insert(log_.end(), first_new, m.entries.end());
            host_.save({state_.term, vote_, match + 1, {first_new, m.entries.end()}});
        }
        commit(std::min(m.commit_index, m.index));
        send({{from, Kind::append_entries_reply, {}, 0, ww::Answer::accepted, m.index}});
    }

    void on_append_reply(ww::ServerId from, const Rpc& m) {
        if (state_.role != ww::Role::leader) return;
        const ww::Index match = std::max(peers_[from].match, m.index);
        peers_[from] = {std::max(match, m.prev_index) + 1, match};
        std::size_t copies = 1;
        for (const auto& each : peers_) copies += each.second.match >= match ? 1 : 0;
        if (is_majority(copies) && term_at(match) == state_.term) commit(match);
    }

    void commit(ww::Index index) {
        while (state_.commit_index < index)
            if (const ww::Entry& entry = log_[state_.commit_index++]; !entry.data.empty())
                host_.apply(state_.commit_index, entry.data);
    }

    void send(Rpc m) {
        m.term = state_.term;
        m.data = encode(m);
        host_.send(m);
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
