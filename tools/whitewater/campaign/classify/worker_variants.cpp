// Chooses the Raft and the budget for each variant.
#include "tools/whitewater/campaign/classify/worker_variants.hpp"

#include "scenarios/language/step_queries.hpp"

namespace whitewater::tools {

WorkerVariants::WorkerVariants(Setup setup, ProgressLine& line)
    : setup_(std::move(setup)), line_(line) {}

std::optional<scenarios::BaseVariants> WorkerVariants::for_base() {
    return compare_with(setup_.options.base);
}

std::optional<scenarios::BaseVariants> WorkerVariants::for_release() {
    return setup_.open_release ? compare_with(setup_.open_release()) : std::nullopt;
}

std::optional<scenarios::BaseVariants> WorkerVariants::compare_with(
    const std::shared_ptr<Guest>& base) {
    if (base == nullptr) return std::nullopt;
    const SimulationOptions& options = setup_.options;
    change_.emplace(options.guest, setup_.original_of, options, setup_.show_comparison);
    base_.emplace(base, setup_.original_of, options, setup_.show_comparison);
    return scenarios::BaseVariants{*change_, *base_, events_to_compare(*options.guest)};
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
