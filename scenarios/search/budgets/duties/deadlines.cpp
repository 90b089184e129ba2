// Decides how much time a server has had, and judges what was expected of it.
#include <utility>

#include "scenarios/search/budgets/duties/model.hpp"

namespace whitewater::scenarios::duties {

Time TrackedClock::true_time(LocalTime reading) const {
    const std::int64_t rate = Ratio::one + drift_ppm;
    if (rate <= 0) return changed;
    const std::int64_t passed = reading.us - (changed + offset).us - (drift_ppm == 0 ? 0 : 2);
    return changed + Duration{passed / rate * Ratio::one + passed % rate * Ratio::one / rate};
}

// Subtracts a heartbeat, because a Raft that counts ticks may time out one tick early.
bool Model::is_within_timeout(const TrackedServer& s, Time since) const {
    return s.clock.is_accurate() && s.clock.last_ran_fast < since &&
           now_ - since < raft.election.min * 97 / 100 - raft.heartbeat;
}

Duration Model::time_since(const TrackedServer& s, Time since) const {
    if (!s.is_up || s.is_paused || !s.clock.is_accurate()) return {};
    return (now_ - std::max(since, s.disturbed_until)) * 97 / 100;
}

Duration Model::free_time_since(const TrackedServer& s, Time since) const {
    return s.syncs > 0 ? Duration{} : time_since(s, std::max(since, s.synced));
}

bool Model::is_link_steady(const TrackedServer& s, NodeId other) const {
    const TrackedServer& peer = servers_[other.value];
    const Time trouble =
        std::max({s.links[other.value].last_loss_or_delay,
                  peer.links[s.id.value].last_loss_or_delay, s.restarted, peer.restarted});
    // n1's call with entry 5 is lost, and its later calls on that connection wait behind it. Only
    // the transport knows for how long, but the next leader has new connections.
    if (uses_rpcs() && trouble >= (s.leads() ? s : peer).role_began) return false;
    return now_ - trouble > raft.election.max * 2;
}

// Allows two election timeouts, because a leader should abort a transfer after about one (§3.10).
bool Model::may_be_transferring(const TrackedServer& s) const {
    const Time asked = s.leading.asked_to_transfer;
    return asked != long_ago && time_since(s, std::max(asked, s.slow_sync_ended)) <
                                    raft.election.max * 2 + heartbeat_limit;
}

void Model::count(Duty duty, const TrackedServer& s, DutyCase one) {
    count_at(duty, s.id, now_, one);
}

void Model::count_at(Duty duty, NodeId server, Time time, DutyCase one) {
    Count& sum = counts_[duty.row];
    ++sum.cost.all;
    if (one.is_bad && sum.cost.needless++ == 0) sum = {sum.cost, server, time};
}

void Model::expect(Duty duty, const TrackedServer& s, Duration within, std::function<bool()> is_done) {
    new_expectations_.push_back({duty, &s, now_, within, std::move(is_done)});
}

void Model::advance_to(Time time) {
    now_ = time;
    disturb_slow_servers();
    for (Expectation& each : new_expectations_) judge(each);
    new_expectations_.clear();
    while (!open_expectations_.empty() && open_expectations_.begin()->first < now_)
        judge(open_expectations_.extract(open_expectations_.begin()).mapped());
}

void Model::judge(Expectation& open) {
    const TrackedServer& s = *open.server;
    if (s.disturbed_until >= open.began || !s.is_up || s.is_paused || !s.clock.is_accurate())
        return;
    const Time due = (s.syncs > 0 ? now_ : std::max(open.began, s.synced)) + open.within;
    const bool is_done = open.is_done();
    if (is_done || due < now_)
        count_at(open.duty, s.id, open.began, {!is_done});
    else if (now_ - open.began < raft.election.max + open.within)
        open_expectations_.emplace(due, std::move(open));
}

}  // namespace whitewater::scenarios::duties
