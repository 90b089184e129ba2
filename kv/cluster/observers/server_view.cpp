// Applies observations to a server's state.
#include "kv/cluster/observers/server_view.hpp"

#include <algorithm>

namespace whitewater::kv {

using raft::Index;
using raft::Observation;
using raft::ObservationKind;

namespace {

ServerState recovered_state(const Observation& said) {
    ServerState state;
    state.is_up = true;
    state.term = said.term;
    state.vote = said.peer;
    state.durable = said.entry.index;
    return state;
}

}  // namespace

[[gnu::noinline]] void ServerView::truncate(Index from) {
    log_.truncate(from);
    last = log_.last().index;
    durable = std::min(durable, last);
    for (Write& write : writes_) write.last = std::min(write.last, last);
}

void ServerView::went_down() {
    is_up = false;
    role = raft::Role::follower;
    leader = nobody;
    deadline = {};
    writes_.clear();
}

[[gnu::noinline]] void ServerView::load_snapshot(const Observation& said,
                                                 const raft::TermRuns& applied_log) {
    const Index end = said.entry.index;
    if (said.peer != nobody)
        truncate(std::min(raft::TermRuns::first_difference(log_, applied_log), next(end)));
    log_.restart({});
    log_.extend_from(applied_log, std::min(previous(end), applied_log.last().index));
    log_.extend(said.entry.term, end);
    last = committed = end;
}

// A forced cluster has applied nothing, apart from the snapshot with which its survivor starts.
[[gnu::noinline]] void ServerViews::follow_survivor(const Observation& said) {
    if (said.kind == ObservationKind::forced) {
        survivors_log_ = views_[said.node.value].log();
        applied_ = {};
    } else if (said.entry.index > applied_.last().index && survivors_log_.holds(said.entry)) {
        applied_.extend_from(survivors_log_, said.entry.index);
    }
}

void ServerViews::follow(const Observation& said) {
    if (said.kind == ObservationKind::applied && said.entry.index > applied_.last().index)
        applied_.extend(said.entry.term, said.entry.index);
    if (said.kind == ObservationKind::forced || said.kind == ObservationKind::snapshot_loaded)
        follow_survivor(said);
    views_[said.node.value].follow(said, applied_);
}

void ServerView::follow(const Observation& said, const raft::TermRuns& applied_log) {
    switch (said.kind) {
        case ObservationKind::recovered:
            static_cast<ServerState&>(*this) = recovered_state(said);
            log_.restart({});  // which keeps the runs for load_snapshot()
            inherited_ = {};
            writes_.clear();
            break;
        case ObservationKind::role_changed:
            if (role != raft::Role::leader) inherited_ = last;
            role = said.role;
            term = said.term;
            leader = said.role == raft::Role::leader ? said.node : said.peer;
            if (said.role == raft::Role::leader) deadline = {};
            break;
        case ObservationKind::term_changed:
            term = said.term;
            vote = nobody;
            leader = nobody;
            break;
        case ObservationKind::voted:
            vote = said.peer;
            break;
        case ObservationKind::appended:
            if (said.entry.index <= last) truncate(said.entry.index);
            log_.extend(said.entry.term, said.entry.index);
            last = said.entry.index;
            break;
        case ObservationKind::truncated:
            truncate(said.entry.index);
            break;
        case ObservationKind::commit_advanced:
            committed = said.entry.index;
            break;
        case ObservationKind::snapshot_loaded:
            load_snapshot(said, applied_log);
            break;
        case ObservationKind::restored:
        case ObservationKind::applied:
            applied = said.entry.index;
            hash = said.hash;
            break;
        case ObservationKind::persisting:
            writes_.push_back({said.token, last});
            break;
        case ObservationKind::persisted:
            for (; !writes_.empty() && writes_.front().token <= said.token; writes_.pop_front())
                durable = std::max(durable, writes_.front().last);
            break;
        case ObservationKind::vote_received:
        case ObservationKind::match_advanced:
        case ObservationKind::vote_sent:
        case ObservationKind::ack_sent:
        case ObservationKind::read_confirmed:
        case ObservationKind::snapshot_taken:
        case ObservationKind::configured:
        case ObservationKind::transferring:
        case ObservationKind::leased:
        case ObservationKind::overloaded:
        case ObservationKind::replaced:
        case ObservationKind::forced:
        case ObservationKind::dropped:
        case ObservationKind::unreported:
            break;
    }
}

}  // namespace whitewater::kv
