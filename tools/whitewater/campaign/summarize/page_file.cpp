// Reads each failure's explanation and shrunk scenario from its folder, and writes the page.
#include "tools/whitewater/campaign/summarize/page_file.hpp"

#include <filesystem>
#include <utility>

#include "scenarios/report/saved_explanation.hpp"
#include "tools/whitewater/campaign/options/saved_verdict.hpp"
#include "tools/whitewater/support/output/file_writer.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

// Returns the path of `file` relative to the page. Like a browser, it doesn't follow symbolic
// links.
std::string path_relative_to_page(const std::string& page, const std::string& file) {
    std::error_code ignored;
    const fs::path base = fs::absolute(page, ignored).lexically_normal().parent_path();
    return fs::absolute(file, ignored).lexically_normal().lexically_relative(base);
}

}  // namespace

// Returns what the page shows of a failure's folder: the explanation, the shrunk scenario, and
// links to its files. The page is rewritten often, so each folder is read only once.
const FailureDetails& PageFile::details_in(const std::string& folder) {
    // When a folder gets its report or is shrunk, the store calls forget(), so it is read again.
    const auto [found, is_new] = details_by_folder_.try_emplace(folder);
    FailureDetails& details = found->second;
    if (!is_new) return details;
    const FailureFolder failure(folder);
    scenarios::SavedExplanation saved = scenarios::explanation_in(failure);
    details.scenario = std::move(saved.shrunk_scenario);
    details.opening = std::move(saved.opening);
    details.harm = failure.harm_note();
    for (const FailureDetails::Link& link :
         {FailureDetails::Link{"Watch the replay", failure_files::page},
          FailureDetails::Link{failure_files::report, failure_files::report},
          FailureDetails::Link{"Watch the harm",
                               fs::path(failure_files::harm) / failure_files::page}})
        if (failure.has(link.path))
            details.links.push_back(
                {link.title, path_relative_to_page(path_, failure.file(link.path))});
    return details;
}

// Writes the page. Returns what went wrong, or an empty string.
std::string PageFile::try_to_write(const CampaignPage& page) {
    std::error_code reported_by_commit;
    fs::create_directories(fs::path(path_).parent_path(), reported_by_commit);
    const std::string html = to_html(
        page,
        [this](const std::string& folder) -> const FailureDetails& { return details_in(folder); });
    FileWriter file(path_);
    file.write(html);
    return file.commit();
}

void PageFile::write(const CampaignPage& page) {
    const std::string before = std::exchange(problem_, try_to_write(page));
    if (!problem_.empty() && problem_ != before) print_unwritten(problem_);
}

void PageFile::announce() const {
    if (problem_.empty()) print_err("wrote {} (open it in a browser)\n", path_);
}

}  // namespace whitewater::tools
