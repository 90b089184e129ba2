// Chooses the Raft and the budget for each variant.
#include "tools/whitewater/campaign/classify/worker_variants.hpp"

#include "scenarios/language/step_queries.hpp"

namespace whitewater::tools {

WorkerVariants::WorkerVariants(Setup setup, ProgressLine& line)
    : setup_(std::move(setup)), line_(line) {
    const SimulationOptions& options = setup_.options;
    if (options.base == nullptr) return;
    change_.emplace(options.guest, setup_.original_of, options, setup_.show_comparison);
    base_.emplace(options.base, setup_.original_of, options, setup_.show_comparison);
}

std::optional<scenarios::BaseVariants> WorkerVariants::for_base() {
    if (!base_) return std::nullopt;
    return scenarios::BaseVariants{*change_, *base_, events_to_compare(*setup_.options.guest)};
}

std::optional<scenarios::UpgradeVariants> WorkerVariants::for_upgrade(
    const scenarios::FailedRun& failed) {
    const OriginalRun original = setup_.original_of(failed.run);
    if (!mixes_versions(original.scenario)) return std::nullopt;

    const std::string progress = "trying each version alone: " + failed.finding.id;
    // With a whole server, that can take minutes, and a log has no progress line.
    if (setup_.effort == Effort::thorough && !ProgressLine::is_visible() &&
        announced_.emplace(failed.run, failed.finding.id).second)
        print_err("{}\n", progress);
    const Guest& guest = *original.options.guest;
    const auto trials_with = [&](Guest::Versions versions) {
        return std::make_unique<Trials>(
            guest.running(versions), [original](const RunId&) { return OriginalRun(original); },
            original.options, [this, progress] { line_.show(progress); });
    };
    return scenarios::UpgradeVariants{trials_with(Guest::Versions::both),
                                      trials_with(Guest::Versions::only_old),
                                      trials_with(Guest::Versions::only_new),
                                      events_to_compare(guest), setup_.effort == Effort::brief};
}

void WorkerVariants::end_workers() {
    if (!base_) return;
    change_->end_workers();
    base_->end_workers();
}

}  // namespace whitewater::tools
