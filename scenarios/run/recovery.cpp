// Runs the liveness phase, and the checks that follow a recovery.
#include <algorithm>
#include <utility>

#include "scenarios/run/run_loop.hpp"

namespace whitewater::scenarios {

// Repairs all faults. Returns false if a server has failed at once.
bool RunLoop::begin_liveness_phase(const Setup& setup) {
    steps_.stop_everything();
    operations_of_steps_ = cluster_.operations().history().size();
    cluster_.note_failures([&] {
        phase_.emplace(setup, cluster_, steps_.administrator(), options_.seed, judge_.patience(),
                       LivenessPhase::Clients::wait);
    });
    return phase_.has_value();
}

// Our own Raft gets the checks of the open write and of each member only with `each-voter`,
// because they would change the fingerprint of every run that users have recorded.
void RunLoop::check_liveness() {
    const Setup& setup = scenario_.setup;
    if (!begin_liveness_phase(setup)) return;
    const bool is_thorough = !is_ours() || setup.liveness == LivenessScope::each_voter;
    const auto open_write = check_open_write(cluster_, phase_->deadline());
    if (is_thorough && !await(*open_write)) return;
    if (const auto stall = await_recovery([] { return false; })) judge_.admit(*stall, result_);
    if (!result_.figures.recovery || cluster_.first_property()) return;
    // Only a recovery shows that nothing but a later write was missing.
    if (open_write->failure) return judge_.admit(*open_write->failure, result_);
    if (judge_.traits.has_own_state && !passes(*read_back_keys(setup, cluster_, judge_.patience())))
        return;
    if (is_thorough && !passes(*check_each_member(setup, cluster_))) return;
    if (const auto check = service_check(setup, cluster_, judge_.patience())) passes(*check);
}

// A step has timed out. The phase ends once that step has got what it waited for, because no
// stall can explain it then. After unfinished steps, any other failure of the phase may be
// unfair.
void RunLoop::look_for_known_stall() {
    Setup all_run = scenario_.setup;
    all_run.liveness = LivenessScope::all;
    if (!begin_liveness_phase(all_run)) return;
    const auto stall = await_recovery(
        [this] { return steps_.failure() && steps_.is_met_too_late(phase_->clients()); });
    if (stall && judge_.knows(*stall)) judge_.admit(*stall, result_);
}

// Returns what is missing at the deadline.
std::optional<Finding> RunLoop::await_recovery(const std::function<bool()>& is_needless) {
    cluster_.note_failures([this] { phase_->start_clients(); });
    std::optional<Finding> stall;
    while (!has_failed() && !phase_->is_over() && !is_finished() && !is_needless()) {
        if (cluster_.world().now() >= phase_->deadline()) {
            stall = phase_->failure();
            break;
        }
        advance(phase_->deadline());
        if (!has_failed()) cluster_.note_failures([this] { phase_->tend(); });
    }
    for (Exemption& exemption : phase_->exemptions())
        result_.exemptions.push_back(std::move(exemption));
    if (has_failed() || !phase_->is_over()) return stall;
    result_.figures.recovery = phase_->recovery();
    recovered_ = cluster_.world().recorder().last();
    cluster_.check_converged();
    return std::nullopt;
}

// Returns false if the run has ended before the check.
bool RunLoop::await(ServiceCheck& check) {
    for (bool is_over = false; !is_finished();) {
        cluster_.note_failures([&] { is_over = check.advance(); });
        if (is_over || has_failed()) return !has_failed();
        advance(
            std::min(check.wakes_at(), cluster_.world().now() + scenario_.setup.raft.heartbeat));
        if (!has_failed()) cluster_.note_failures([this] { phase_->stop_removed_servers(); });
    }
    return false;
}

bool RunLoop::passes(ServiceCheck& check) {
    const std::size_t before = result_.findings.size();
    bool is_complete = await(check);
    while (check.failure) {
        judge_.admit(*std::exchange(check.failure, std::nullopt), result_);
        is_complete = result_.findings.size() == before && check.resume() && await(check);
    }
    for (const Exemption& exemption : check.exemptions) result_.exemptions.push_back(exemption);
    return is_complete;
}

}  // namespace whitewater::scenarios
