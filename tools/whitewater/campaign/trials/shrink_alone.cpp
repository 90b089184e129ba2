// Gives a single failure a classifier of its own.
#include "tools/whitewater/campaign/trials/shrink_alone.hpp"

#include "scenarios/language/step_queries.hpp"
#include "tools/whitewater/campaign/options/saved_verdict.hpp"
#include "tools/whitewater/campaign/runs/pool_executor.hpp"
#include "tools/whitewater/campaign/trials/trials.hpp"

namespace whitewater::tools {

std::optional<scenarios::Shrunk> shrink_alone(
    const FailureToShrink& failure, ProgressLine& progress,
    const scenarios::FailureClassifier::Shrink& shrink_with) {
    if (!mixes_versions(failure.scenario)) return shrink_with({});
    const std::vector<scenarios::FailedRun> failures =
        failures_in({result_in_new_process(failure.scenario, failure.options)}, nullptr,
                    scenarios::SeparationScope::as_run);
    if (failures.empty()) return shrink_with({});

    const auto original_of = [&](const RunId&) {
        return OriginalRun{failure.scenario, failure.options};
    };
    WorkerVariants variants({original_of, failure.options}, progress);
    scenarios::FailureClassifier classifier(variants);
    if (!failure.folder.empty())
        if (const auto saved = upgrade_verdict_in(FailureFolder(failure.folder)))
            classifier.recall(failures.front(), *saved);
    classifier.classify_upgrade(failures.front());
    return classifier.shrink(failures.front(), shrink_with);
}

}  // namespace whitewater::tools
