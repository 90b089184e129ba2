// Chooses between the two traces of a failure.
#include "tools/whitewater/traces/trace_of_folder.hpp"

#include "scenarios/report/saved/files.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

// Lets users name a failure's folder where a command expects a trace. Replaces each such folder in
// `files` with its trace, preferably that of the shrunk run. Returns an error for each folder
// without one.
std::vector<Diagnostic> use_traces_of_folders(std::vector<std::string>& files) {
    using namespace scenarios::failure_files;
    std::vector<Diagnostic> errors;
    for (std::string& file : files) {
        const scenarios::FailureFolder folder(file);
        if (const std::string lacking = folder.lack(); !lacking.empty()) {
            errors.push_back(about(file, lacking));
        } else if (!folder.is_complete()) {
            // This is no failure's folder. Unless it is a search, it stays in `files` as it is.
            if (folder.has("failures"))
                errors.push_back(about(file, "this is a search; name a folder in its failures/"));
        } else if (folder.has(shrunk_trace)) {
            file = folder.file(shrunk_trace);
        } else if (folder.has(trace)) {
            print_err(
                "{}: this is the run as it was found; 'whitewater shrink' adds a shorter one\n",
                file);
            file = folder.file(trace);
        } else {
            errors.push_back(about(file,
                                   "this failure has no trace; 'whitewater replay --trace FILE' "
                                   "records one, and 'whitewater shrink' adds one"));
        }
    }
    return errors;
}

}  // namespace whitewater::tools
