// Elections and replication, as in Figure 2 of the Raft paper.
#include <algorithm>
#include <mistakes.hpp>
#include <raft.hpp>

namespace example {

namespace {

// Lets go of the lock for a moment, as if two functions each took it.
void allow(const std::string& race, std::unique_lock<std::mutex>& lock) {
    if (!is_planted(race)) return;
    lock.unlock();
    lock.lock();
}

}  // namespace

Raft::Raft(Settings settings, Environment& environment, State state, std::vector<Entry> log)
    : settings_(std::move(settings)),
      environment_(environment),
      state_(state),
      log_(std::move(log)) {
    delay_election();
    timer_ = std::thread(&Raft::run_timer, this);
    applier_ = std::thread(&Raft::run_applier, this);
}

Raft::~Raft() {
    Lock lock(mutex_);
    is_stopping_ = true;
    lock.unlock();
    has_changed_.notify_all();
    timer_.join();
    applier_.join();
}

bool Raft::propose(const std::string& command) {
    const Lock lock(mutex_);
    if (state_.role != Role::leader) return false;
    append(command);
    return true;
}

void Raft::receive(Number from, const Message& message) {
    Lock lock(mutex_);
    if (message.term > state_.term) {
        // A leader's deadline is that of its next heartbeat, which is too soon for an election.
        if (state_.role == Role::leader) delay_election();
        state_ = {message.term, 0, Role::follower, state_.commit_index};
        environment_.save(state_.term, 0, 0, {});  // no vote, and no change of the log
    }
    switch (message.kind) {
        case Message::vote:
            return on_vote(from, message, lock);
        case Message::vote_reply:
            return on_vote_reply(from, message);
        case Message::append:
            return on_append(from, message, lock);
        case Message::append_reply:
            return on_append_reply(from, message);
    }
}

State Raft::state() {
    const Lock lock(mutex_);
    return state_;
}

void Raft::run_timer() {
    for (Lock lock(mutex_); !is_stopping_;) {
        if (Clock::now() < deadline_) {
            has_changed_.wait_until(lock, Clock::time_point(deadline_));
        } else if (state_.role == Role::leader) {
            deadline_ = Clock::now() + settings_.heartbeat_interval;
            for (const Number peer : settings_.peers) replicate_to(peer);
        } else {
            begin_election();
        }
    }
}

void Raft::run_applier() {
    for (Number index = 1;; ++index) {
        Lock lock(mutex_);
        has_changed_.wait(lock, [&] { return is_stopping_ || index <= state_.commit_index; });
        if (is_stopping_) return;
        const std::string command = log_[index - 1].command;
        lock.unlock();
        if (!command.empty()) environment_.apply(index, command);
    }
}

void Raft::delay_election() {
    const Clock::duration shortest = settings_.election_timeout;
    deadline_ = Clock::now() + shortest + shortest * static_cast<int>(random_() % 1'000) / 1'000;
}

void Raft::begin_election() {
    state_ = {state_.term + 1, settings_.id, Role::candidate, state_.commit_index};
    environment_.save(state_.term, state_.vote, 0, {});
    delay_election();
    votes_.clear();
    for (const Number peer : settings_.peers)
        environment_.send(peer, {Message::vote, state_.term, log_.size(), term_at(log_.size())});
    on_vote_reply(settings_.id, {Message::vote_reply, state_.term, 0, 0, 0, true});
}

void Raft::on_vote(Number from, const Message& request, Lock& lock) {
    Message reply{Message::vote_reply, state_.term};
    reply.is_accepted = request.term == state_.term && (state_.vote == 0 || state_.vote == from) &&
                        std::pair(request.index_term, request.index) >=
                            std::pair(term_at(log_.size()), Number{log_.size()});
    allow("vote_race", lock);
    if (reply.is_accepted) {
        state_.vote = from;
        if (!is_planted("unsaved_vote")) environment_.save(state_.term, from, 0, {});
        delay_election();
    }
    environment_.send(from, reply);
}

void Raft::on_vote_reply(Number from, const Message& reply) {
    const bool is_current = reply.term == state_.term || is_planted("stale_vote");
    if (state_.role != Role::candidate || !is_current || !reply.is_accepted) return;
    votes_.insert(from);
    if (!is_majority(votes_.size())) return;
    state_.role = Role::leader;
    for (const Number peer : settings_.peers) progress_[peer] = {log_.size() + 1, 0};
    deadline_ = Clock::now() + settings_.heartbeat_interval;
    has_changed_.notify_all();
    append("");
}

void Raft::append(const std::string& command) {
    log_.push_back({state_.term, command});
    if (is_planted("save_race")) mutex_.unlock();  // as if the lock needn't wait for the disk
    environment_.save(state_.term, state_.vote, log_.size(), {log_.back()});
    if (is_planted("save_race")) mutex_.lock();
    for (const Number peer : settings_.peers) replicate_to(peer);
    if (settings_.peers.empty()) commit(log_.size());
}

void Raft::replicate_to(Number peer) {
    constexpr Number largest_batch = 64;
    const Number previous = progress_[peer].next - 1;
    Message request{Message::append, state_.term, previous, term_at(previous), state_.commit_index};
    for (Number i = previous; i < log_.size() && i < previous + largest_batch; ++i)
        request.entries.push_back(log_[i]);
    environment_.send(peer, request);
}

// Handles AppendEntries: checks that the logs match, saves the new entries, and then replies.
void Raft::on_append(Number from, const Message& request, Lock& lock) {
    // A refusal tells the leader to go back to the commit index, which surely matches.
    Message reply{Message::append_reply, state_.term, state_.commit_index};
    if (request.term < state_.term) return environment_.send(from, reply);
    state_.role = Role::follower;
    reply.is_accepted =
        request.index <= log_.size() && term_at(request.index) == request.index_term;
    if (reply.is_accepted) {
        // Skip the entries that we already have, so that a late message never shortens the log.
        Number match = request.index;
        auto first_new = request.entries.begin();
        for (; first_new != request.entries.end() && match < log_.size(); ++first_new, ++match)
            if (term_at(match + 1) != first_new->term) break;
        if (const std::vector<Entry> added(first_new, request.entries.end()); !added.empty()) {
            log_.resize(match);
            log_.insert(log_.end(), added.begin(), added.end());
            allow("append_race", lock);
            environment_.save(state_.term, state_.vote, match + 1, added);
        }
        reply.index = request.index + request.entries.size();
        // Entries after `reply.index` may differ from the leader's, so they can't be committed yet.
        commit(std::min(request.commit_index, reply.index));
    }
    delay_election();
    environment_.send(from, reply);
}

void Raft::on_append_reply(Number from, const Message& reply) {
    if (state_.role != Role::leader || reply.term != state_.term) return;
    Progress& progress = progress_[from];
    if (reply.is_accepted) progress.match = std::max(progress.match, reply.index);
    progress.next = std::max(progress.match, reply.index) + 1;
    const auto copies = std::count_if(progress_.begin(), progress_.end(), [&](const auto& peer) {
        return peer.second.match >= progress.match;
    });
    if (is_majority(1 + static_cast<std::size_t>(copies)) && term_at(progress.match) == state_.term)
        commit(progress.match);
}

void Raft::commit(Number index) {
    if (index <= state_.commit_index) return;
    state_.commit_index = index;
    has_changed_.notify_all();
}

}  // namespace example
