// Writes a run as the input of a task, and reads it in the worker.
#include "tools/whitewater/campaign/runs/persistent_task.hpp"

#include <utility>

#include "tools/whitewater/campaign/workers/result_bytes.hpp"

namespace whitewater::tools {

Bytes encode_persistent_run(const scenarios::Scenario& scenario, const ScenarioTask& task) {
    return serialized(print(scenario), scenario.source.file, task.options.max_events,
                      task.options.until, task.options.known, task.is_recorded);
}

// Reads the values in the order in which encode_persistent_run() writes them, and runs that
// scenario. Only the runs of the campaign itself come without an input, and `search` runs those.
WorkerTask persistent_task(const scenarios::RunOptions& options, WorkerTask search) {
    return [options, search = std::move(search)](const Assignment& assignment) {
        if (assignment.input.empty()) return search(assignment);
        Reader reader(assignment.input);
        const auto text = read_value<std::string>(reader);
        const auto file = read_value<std::string>(reader);
        const Result<scenarios::Scenario> parsed = scenarios::parse(text, file);
        ScenarioTask task{options};
        task.options.max_events = read_value<std::uint64_t>(reader);
        task.options.until = read_value<std::optional<Time>>(reader);
        task.options.known = read_value<std::set<std::string>>(reader);
        task.is_recorded = read_value<bool>(reader);
        if (parsed) {
            const std::vector<scenarios::Scenario> only{parsed.value()};
            // The pool's "seed" is only an index here. The real seed is in the scenario's text.
            const Assignment own_seed{0, only.front().setup.seed, assignment.should_stop};
            return task_of(only, task)(own_seed);
        }
        // The search for a failure's consequences varies settings without checking that the steps
        // still fit them, so the text may not parse. Nobody could repeat such a run, so it counts
        // as one without findings.
        return to_bytes(ScenarioAnswer());
    };
}

}  // namespace whitewater::tools
