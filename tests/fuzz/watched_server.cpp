// Runs the server and checks it after each step.
#include "tests/fuzz/watched_server.hpp"

#include "raft/codec/codec.hpp"
#include "sim/base/check.hpp"
#include "tests/fuzz/overwrite.hpp"

namespace whitewater::fuzz {

namespace {

raft::Switch as_switch(int bit) {
    return bit == 0 ? raft::Switch::off : raft::Switch::on;
}

}  // namespace

WatchedServer::WatchedServer(std::uint8_t switches) {
    settings_.self = node(1);
    settings_.voters = NodeSet::first(3);
    settings_.pre_vote = as_switch(switches & 1);
    settings_.check_quorum = as_switch(switches & 2);
    settings_.batch = 3;
    settings_.inflight = 2;
    settings_.keep = 1;
    settings_.chunk = 20;
    start();
}

void WatchedServer::start() {
    syncs_.clear();
    server_.emplace(settings_);
    server_->start(now_, image(), effects_);
    CHECK(!effects_.halted, "the server refuses the disk that it wrote: {}",
          server_->corruption()->what);
    apply_effects();
    last_progress_.commit = {};  // not durable, so the server has to learn it again
    last_progress_.committed_hash = 0;
    check_progress();
}

void WatchedServer::step(const raft::Input& input) {
    server_->step(now_, input, effects_);
    CHECK(!effects_.halted);
    apply_effects();
    check_messages();
    check_progress();
    check_disk();
}

void WatchedServer::advance_time(Duration span) {
    now_ = now_ + span;
    if (raft().deadline() <= now_) step(raft::DeadlinePassed{});
}

void WatchedServer::end_sync(std::uint8_t which) {
    if (syncs_.empty()) return;
    const auto ended = syncs_.begin() + which % static_cast<std::ptrdiff_t>(syncs_.size());
    const raft::FileSync sync = *ended;
    syncs_.erase(ended);
    step(raft::Synced{sync.token, sync.file, raft::SyncOutcome::durable});
}

void WatchedServer::restart() {
    while (!syncs_.empty()) end_sync(0);
    const raft::HardState before = raft().hard_state();
    const std::uint64_t hash = raft().log().hash_at(raft().log().last().index);
    start();
    CHECK(raft().hard_state() == before && raft().log().hash_at(raft().log().last().index) == hash);
}

void WatchedServer::apply_effects() {
    for (const raft::FileWrite& write : effects_.writes)
        overwrite(files_[static_cast<std::size_t>(write.file)], write.offset,
                  effects_.view(write.bytes));
    syncs_.append_range(effects_.syncs);
}

// Skips terms that decode() refuses because they are too large.
void WatchedServer::check_messages() const {
    for (const raft::Outgoing& outgoing : effects_.messages) {
        CHECK(outgoing.to != settings_.self && is_node(outgoing.to));
        if (outgoing.term.value >= raft::message_limit) continue;
        const auto message = raft::decode(effects_.view(outgoing.bytes));
        CHECK(message.has_value(), "the server sent a {} that doesn't decode",
              name_of(outgoing.kind));
        std::visit(
            [&](const auto& m) {
                CHECK(kind_of(m) == outgoing.kind && m.term == outgoing.term);
                CHECK(index_of(m) == outgoing.index);
            },
            *message);
    }
}

WatchedServer::Progress WatchedServer::progress() const {
    return {raft().hard_state(), raft().commit(), raft().log().hash_at(raft().commit())};
}

void WatchedServer::check_progress() {
    const Progress now = progress();
    CHECK(now.hard_state.term >= last_progress_.hard_state.term, "the term decreased");
    if (now.hard_state.term == last_progress_.hard_state.term &&
        last_progress_.hard_state.vote != nobody)
        CHECK(now.hard_state.vote == last_progress_.hard_state.vote,
              "the vote changed within a term");
    CHECK(now.commit >= last_progress_.commit, "the commit index decreased");
    CHECK(last_progress_.commit < raft().log().base().index ||
              raft().log().hash_at(last_progress_.commit) == last_progress_.committed_hash,
          "a committed entry changed");
    CHECK(raft().log().last().term <= now.hard_state.term,
          "an entry has a later term than the server");
    last_progress_ = now;
}

void WatchedServer::check_disk() const {
    if (!syncs_.empty()) return;
    const auto found = raft::recover(image());
    const auto* recovered = std::get_if<raft::Recovered>(&found);
    CHECK(recovered != nullptr, "{}", std::get<raft::Corruption>(found).what);
    CHECK(recovered->hard_state == raft().hard_state());
    CHECK(recovered->log.last() == raft().log().last());
    CHECK(recovered->log.hash_at(recovered->log.last().index) ==
          raft().log().hash_at(raft().log().last().index));
}

raft::DiskImage WatchedServer::image() const {
    raft::DiskImage image;
    for (std::size_t i = 0; i < raft::file_count; ++i) image.files[i] = files_[i];
    return image;
}

}  // namespace whitewater::fuzz
