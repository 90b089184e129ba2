// Chooses between the two traces of a failure.
#include "tools/whitewater/traces/trace_of_folder.hpp"

#include <filesystem>

#include "scenarios/failure/files.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

bool folder_has(const std::filesystem::path& folder, const char* name) {
    std::error_code none;
    return std::filesystem::exists(folder / name, none);
}

}  // namespace

bool is_failure_folder(const std::string& path) {
    return !path.empty() && folder_has(path, scenarios::failure_files::verdict) &&
           folder_has(path, scenarios::failure_files::scenario);
}

std::string file_that_failure_lacks(const std::string& path) {
    using namespace scenarios::failure_files;
    const bool was_one = folder_has(path, verdict) || folder_has(path, reproduce);
    if (path.empty() || !was_one || is_failure_folder(path)) return "";
    std::string text = fmt::format("this failure's folder lacks {}; copy the whole folder",
                                   folder_has(path, verdict) ? scenario : verdict);
    for (const char* name : {shrunk_trace, trace, shrunk, scenario})
        if (folder_has(path, name)) return fmt::format("{}, or name its {}", text, name);
    return text;
}

std::vector<Diagnostic> use_traces_of_folders(Words& files) {
    using namespace scenarios::failure_files;
    std::vector<Diagnostic> errors;
    for (std::string& file : files) {
        const std::filesystem::path folder = file;
        if (const std::string lacking = file_that_failure_lacks(file); !lacking.empty()) {
            errors.push_back(about(file, lacking));
        } else if (!is_failure_folder(file)) {
            if (folder_has(folder, "failures"))
                errors.push_back(about(file, "this is a campaign; name a folder in its failures/"));
        } else if (folder_has(folder, shrunk_trace)) {
            file = folder / shrunk_trace;
        } else if (folder_has(folder, trace)) {
            print_err(
                "{}: this is the run as it was found; 'whitewater shrink' adds a shorter one\n",
                file);
            file = folder / trace;
        } else {
            errors.push_back(
                about(file, "this failure has no trace; 'whitewater replay' repeats it"));
        }
    }
    return errors;
}

}  // namespace whitewater::tools
