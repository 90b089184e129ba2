// Computes the time limit of the liveness phase.
#include "scenarios/run/liveness/recovery_limit.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"

namespace whitewater::scenarios {

namespace {

// Returns the usual time limit.
Duration time_to_recover(const Setup& setup) {
    return std::max(recovery_bound(setup),
                    std::min(setup.attempt, setup.timeout) * attempts_in_usual_limit);
}

// Returns the extra time for each chunk of a snapshot. A chunk takes a round trip, plus a heartbeat
// if it is lost, and a server may need two snapshots.
Duration time_per_chunk(const Setup& setup) {
    return (longest_latency(setup) * 2 + setup.raft.heartbeat) * 2;
}

// Returns the time for one message with entries: a round trip and a sync, plus a heartbeat if it is
// lost.
Duration time_per_append(const Setup& setup) {
    return longest_latency(setup) * 2 + setup.disk.sync.max + setup.raft.heartbeat;
}

// Returns the time that the shortest log needs to catch up with the longest, window by window.
Duration time_for_backlog(const Setup& setup, const kv::Cluster& cluster) {
    constexpr std::uint64_t usual_entry_size = 128;
    const std::uint64_t window =
        std::clamp<std::uint64_t>(setup.raft.inflight_bytes / usual_entry_size, setup.raft.batch,
                                  setup.raft.batch * setup.raft.inflight);
    std::vector<std::uint64_t> lengths;
    for (const NodeId id : cluster.servers()) lengths.push_back(cluster.view(id).last.value);
    const auto [shortest, longest] = std::ranges::minmax_element(lengths);
    return time_per_append(setup) * static_cast<std::int64_t>((*longest - *shortest) / window);
}

Exemption extension(const char* variant, Duration time, const std::string& reason) {
    return {std::string("recovery.") + variant, "the usual time limit of recovery",
            fmt::format("{}, which adds {}", reason, kv::span_text(time))};
}

}  // namespace

// The generous limit allows for exponential backoff. After failures for 10 s, a server that doubles
// its pause may wait another 10 s, and one that triples it 20 s.
RecoveryLimit::RecoveryLimit(const Setup& setup, const kv::Cluster& cluster, Patience patience)
    : cluster_(cluster),
      began_(cluster.world().now()),
      usual_(time_to_recover(setup)),
      chunk_(setup.raft.chunk),
      time_per_chunk_(time_per_chunk(setup)),
      ends_at_standstill_(patience == Patience::generous && cluster.settings().traits.retries_soon),
      time_per_entry_(time_per_append(setup)),
      delays_end_(cluster.world().delays_end()) {
    add("delays", delays_end_ - began_, "a fault still delayed messages or syncs");
    add("backlog", time_for_backlog(setup, cluster), "a server lacks whole windows of entries");
    if (patience == Patience::generous)
        add("backoff", usual_ * 4 + (began_ - Time{}) * 2, "a Raft may back off");
}

void RecoveryLimit::extend(const char* variant, std::size_t count, const std::string& reason) {
    add(variant, usual_ * static_cast<std::int64_t>(count), reason);
}

void RecoveryLimit::restart() {
    began_ = cluster_.world().now();
    records_ = {};
    last_progress_ = Time::never();
}

void RecoveryLimit::add(const char* variant, Duration time, const std::string& reason) {
    if (time == Duration{}) return;
    added_ = added_ + time;
    extensions_.push_back(extension(variant, time, reason));
}

Duration RecoveryLimit::time_for_snapshots() const {
    return time_per_chunk_ * static_cast<std::int64_t>(cluster_.seen().largest_snapshot / chunk_);
}

void RecoveryLimit::watch_progress() {
    if (!ends_at_standstill_) return;
    for (const NodeId id : cluster_.up()) {
        const kv::ServerView& view = cluster_.view(id);
        const std::uint64_t progress = view.term.value + view.committed.value + view.applied.value;
        if (progress <= records_[id.value]) continue;
        records_[id.value] = progress;
        note_progress();
    }
}

// Notes progress at the present time, and computes how long the logs may need until the next. The
// repair of a log shows no progress until it ends. A leader may go back by one entry for each
// message, and then send the entries one by one.
void RecoveryLimit::note_progress() {
    raft::Index longest;
    for (const NodeId id : cluster_.up()) longest = std::max(longest, cluster_.view(id).last);
    raft::Index settled = longest;
    for (const NodeId id : cluster_.up() & cluster_.membership().possible_members())
        settled = std::min(settled, cluster_.view(id).committed);
    for_repairs_ = time_per_entry_ * static_cast<std::int64_t>(longest.value - settled.value);
    last_progress_ = std::max(cluster_.world().now(), delays_end_);
}

bool RecoveryLimit::suspects_standstill() const {
    return last_progress_ != Time::never() && cluster_.world().now() >= last_progress_ + usual_ / 2;
}

Time RecoveryLimit::deadline() const {
    Time deadline = began_ + usual_ + added_ + for_overload_;
    if (last_progress_ != Time::never())
        deadline = std::min(deadline, last_progress_ + usual_ + for_repairs_);
    return deadline + time_for_snapshots();
}

std::vector<Exemption> RecoveryLimit::exemptions() const {
    if (cluster_.world().now() <= began_ + usual_) return {};
    std::vector<Exemption> needed = extensions_;
    if (const Duration time = time_for_snapshots(); time > Duration{})
        needed.push_back(extension("large_snapshot", time, "a snapshot has several chunks"));
    if (for_overload_ > Duration{})
        needed.push_back(extension("overload", for_overload_, "the clients had to take turns"));
    return needed;
}

}  // namespace whitewater::scenarios
