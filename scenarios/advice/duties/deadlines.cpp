// Decides how much time a server has had, and judges what was expected of it.
#include <utility>

#include "scenarios/advice/duties/model.hpp"

namespace whitewater::scenarios::duties {

namespace {

// The share of the true time that an accurate clock has certainly counted. It may drift by 2%.
constexpr std::int64_t certain_percent = 97;

}  // namespace

Time TrackedClock::true_time(LocalTime reading) const {
    const std::int64_t rate = Ratio::one + drift_ppm;
    if (rate <= 0) return changed;
    const std::int64_t rounding_us = drift_ppm == 0 ? 0 : 2;
    const std::int64_t local_us = reading.us - (changed + offset).us - rounding_us;
    // Divide in two parts, so that the product can't overflow.
    return changed + Duration{local_us / rate * Ratio::one + local_us % rate * Ratio::one / rate};
}

// Subtracts a heartbeat, because a Raft that counts ticks may time out one tick early.
bool Model::is_within_timeout(const TrackedServer& server, Time since) const {
    return server.clock.is_accurate() && server.clock.last_ran_fast < since &&
           now_ - since < raft.election.min * certain_percent / 100 - raft.heartbeat;
}

Duration Model::time_since(const TrackedServer& server, Time since) const {
    if (!server.is_up || server.is_paused || !server.clock.is_accurate()) return {};
    return (now_ - std::max(since, server.disturbed_until)) * certain_percent / 100;
}

Duration Model::free_time_since(const TrackedServer& server, Time since) const {
    return server.syncs > 0 ? Duration{} : time_since(server, std::max(since, server.synced));
}

bool Model::is_link_steady(const TrackedServer& server, NodeId other) const {
    const TrackedServer& peer = servers_[other.value];
    const Time last_trouble = std::max({server.links[other.value].last_loss_or_delay,
                                        peer.links[server.id.value].last_loss_or_delay,
                                        server.restarted, peer.restarted});
    // n1's call with entry 5 is lost, and its later calls on that connection wait behind it. Only
    // the transport knows for how long, but the next leader has new connections.
    if (uses_rpcs() && last_trouble >= (server.leads() ? server : peer).role_began) return false;
    return now_ - last_trouble > raft.election.max * 2;
}

// Allows two election timeouts, because a leader should abort a transfer after about one (§3.10).
bool Model::may_be_transferring(const TrackedServer& server) const {
    const Time asked = server.leading.asked_to_transfer;
    return asked != long_ago && time_since(server, std::max(asked, server.slow_sync_ended)) <
                                    raft.election.max * 2 + heartbeat_limit;
}

void Model::count_case(Duty duty, const TrackedServer& server, DutyCase outcome) {
    count_at(duty, server.id, now_, outcome);
}

void Model::count_at(Duty duty, NodeId server, Time time, DutyCase outcome) {
    Count& count = counts_[duty.row];
    ++count.cost.all;
    if (!outcome.is_neglected) return;
    if (++count.cost.needless > 1) return;
    count.server = server;
    count.first_bad_time = time;
}

void Model::expect(Duty duty, const TrackedServer& server, Duration within,
                   std::function<bool()> is_done) {
    new_expectations_.push_back({duty, &server, now_, within, std::move(is_done)});
}

void Model::advance_to(Time time) {
    now_ = time;
    disturb_slow_servers();
    for (Expectation& expectation : new_expectations_) judge(expectation);
    new_expectations_.clear();
    while (!open_expectations_.empty() && open_expectations_.begin()->first < now_)
        judge(open_expectations_.extract(open_expectations_.begin()).mapped());
}

// Counts the expectation if it is met or overdue, and otherwise keeps it until it is due. Its time
// runs only from the end of the server's last sync. It is dropped without a count if a fault has
// disturbed the server, or if syncs have postponed it for a whole election timeout.
void Model::judge(Expectation& expectation) {
    const TrackedServer& server = *expectation.server;
    const Time began = expectation.began;
    const bool is_excused = server.disturbed_until >= began || !server.is_up || server.is_paused ||
                            !server.clock.is_accurate();
    if (is_excused) return;
    const Time unblocked_since = server.syncs > 0 ? now_ : std::max(began, server.synced);
    const Time due = unblocked_since + expectation.within;
    const bool is_done = expectation.is_done();
    if (is_done || due < now_)
        count_at(expectation.duty, server.id, began, {.is_neglected = !is_done});
    else if (now_ - began < raft.election.max + expectation.within)
        open_expectations_.emplace(due, std::move(expectation));
}

}  // namespace whitewater::scenarios::duties
