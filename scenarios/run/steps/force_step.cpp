// Executes `force cluster from A`, and waits until the new cluster answers.
#include <fmt/format.h>

#include "scenarios/language/print/print.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "scenarios/run/conditions/what_it_saw.hpp"
#include "scenarios/run/steps/step_runner.hpp"

namespace whitewater::scenarios {

void StepRunner::force_cluster(NodeSet who, const Step& step) {
    const Time now = cluster_.world().now();
    const char* obstacle = cluster_.obstacle_to_force(who.lowest());
    if (who.size() > 1) obstacle = "only one server can survive";
    if (obstacle != nullptr)
        return fail(step,
                    {step.at, fmt::format("quorum-loss recovery can't start from {} at {}: {}",
                                          list_of(who), to_text(now), obstacle)});
    administrator_.give_up_for_new_cluster();
    const std::string text = print_request(Administration::Kind::force_cluster, names_of(who), {});
    const sim::Seq request =
        cluster_.emitter().emit_request(text, kv::RequestKind::force_cluster, who);
    cluster_.world().set_cause(request);
    cluster_.force_from(who.lowest());
    // The keys are read one by one.
    constexpr std::int64_t reads_in_bound = 20;
    const auto keys = static_cast<std::int64_t>(cluster_.operations().history().key_count());
    cursor_ = Forcing{&step, now + recovery_bound(scenario_.setup) * (1 + keys / reads_in_bound)};
}

bool StepRunner::is_forced(const Forcing& forcing) {
    if (!cluster_.is_being_forced()) return true;
    if (cluster_.world().now() < forcing.deadline) return false;
    fail(Verdict::liveness, *forcing.step, "force",
         fmt::format("'{}' timed out at {} because the survivor didn't answer reads{}: {}",
                     forcing.step->text, to_text(forcing.deadline), active_faults_.clause(),
                     describe(cluster_)));
    failure_->id = "force.no_cluster";
    return false;
}

}  // namespace whitewater::scenarios
