// Reads each failure's explanation and shrunk scenario from its folder, and writes the page.
#include "tools/whitewater/campaign/page/page_file.hpp"

#include <filesystem>
#include <utility>

#include "tools/whitewater/campaign/saved/saved_verdict.hpp"
#include "tools/whitewater/recordings/traces/judge.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/load.hpp"
#include "tools/whitewater/support/output/file_writer.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

// A larger trace would take too long to explain while the campaign runs.
constexpr std::uintmax_t largest_file = 1'000'000;

bool is_small_file(const std::string& name) {
    std::error_code none;
    return fs::file_size(name, none) <= largest_file && !none;
}

// Returns the file's text, or an empty string if it is missing or large.
std::string text_in(const std::string& name) {
    if (!is_small_file(name)) return {};
    const Result<Bytes> bytes = read_file(name);
    return bytes ? std::string(as_text(bytes.value())) : "";
}

kv::Explanation explanation_in(const std::string& trace_file) {
    if (!is_small_file(trace_file)) return {};
    const Result<sim::Trace> trace = load_trace(trace_file);
    if (!trace) return {};
    const Result<Judgement> judged =
        judge(trace.value(), trace_file, ExplainMode::with_explanation);
    return judged ? judged.value().explanation : kv::Explanation();
}

// Returns the path of `file` relative to the page. Like a browser, it doesn't follow symbolic
// links.
std::string path_relative_to_page(const std::string& page, const std::string& file) {
    std::error_code none;
    const fs::path base = fs::absolute(page, none).lexically_normal().parent_path();
    return fs::absolute(file, none).lexically_normal().lexically_relative(base);
}

}  // namespace

const FailureDetails& PageFile::details_in(const std::string& folder) {
    const auto [found, is_new] = details_by_folder_.try_emplace(folder);
    FailureDetails& story = found->second;
    if (!is_new) return story;
    const FailureFolder failure(folder);
    story.scenario = without_first_comment(text_in(failure.file(failure_files::shrunk)));
    story.harm = failure.harm_note();
    story.explanation = explanation_in(
        failure.file(story.scenario.empty() ? failure_files::trace : failure_files::shrunk_trace));
    for (const FailureDetails::Link& link :
         {FailureDetails::Link{"Watch the replay", failure_files::page},
          FailureDetails::Link{failure_files::report, failure_files::report},
          FailureDetails::Link{"Watch the harm",
                               fs::path(failure_files::harm) / failure_files::page}})
        if (failure.has(link.path))
            story.links.push_back(
                {link.title, path_relative_to_page(path_, failure.file(link.path))});
    return story;
}

// Writes the page. Returns what went wrong, or an empty string.
std::string PageFile::try_to_write(const CampaignPage& page) {
    if (std::error_code none; name_ == Name::by_default) {
        if (fs::exists(path_, none) && !text_in(path_).starts_with(start_of_campaign_page))
            return "did not write the search's page, because another file is in " + path_;
        fs::create_directories(fs::path(path_).parent_path(), none);
    }
    const std::string html = to_html(
        page,
        [this](const std::string& folder) -> const FailureDetails& { return details_in(folder); });
    FileWriter file(path_);
    file.write(html);
    return file.commit();
}

void PageFile::write(const CampaignPage& page) {
    const std::string before = std::exchange(problem_, try_to_write(page));
    if (problem_.empty() || problem_ == before) return;
    if (name_ == Name::given)
        print_unwritten(problem_);
    else
        print_err("whitewater: {}\n", problem_);
}

void PageFile::announce() const {
    if (problem_.empty()) print_err("wrote {} (open it in a browser)\n", path_);
}

}  // namespace whitewater::tools
