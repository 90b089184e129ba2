// whitewater merge: reports on the shards of a campaign as if one machine had run them all.
#include <fmt/ranges.h>

#include <filesystem>

#include "scenarios/campaign/pipeline.hpp"
#include "scenarios/campaign/runs/situations.hpp"
#include "scenarios/campaign/summarize/upstream_bugs.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/host/outputs.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/summary/terminal_listener.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

using scenarios::Verdict;

namespace {

// Archives and CI servers add a folder or two around a shard. The limit also ends a circle of
// links.
constexpr int max_shard_depth = 4;

struct FoundShards {
    Words folders;
    std::vector<Diagnostic> skipped;
};

// Adds the shards' folders at or below `path`, and the outermost files and folders that have none.
void add_shards(const std::string& path, int depth, FoundShards& found) {
    const auto skip = [&](const std::string& reason) {
        found.skipped.push_back(about(path, reason));
    };
    // A folder with results but no description of its campaign is a damaged shard. That must cause
    // an error.
    if (const campaign::CampaignFolder folder(path); folder.has_plan() || folder.has_results())
        return found.folders.push_back(path);
    std::error_code unknown;
    if (!std::filesystem::is_directory(path, unknown))
        return skip(unknown ? unknown.message() : "it is not a folder");
    if (host::is_system_junk(path)) return skip("the system made it");
    const Result<Words> entries = host::entries_of(path);
    if (!entries) return skip(entries.errors().front().message);
    if (depth == max_shard_depth) return;
    // Collect these apart, so that a folder without any shard is reported once, and not file by
    // file.
    FoundShards below;
    for (const std::string& entry : *entries) add_shards(entry, depth + 1, below);
    if (below.folders.empty()) return skip("no campaign.json was found in it");
    found.folders.append_range(below.folders);
    found.skipped.append_range(below.skipped);
}

// Returns the folders of the shards at or below these paths, and prints what it has skipped. If
// there is no shard at all, the skipped paths become errors.
Result<Words> shards_in(const Words& paths) {
    FoundShards found;
    for (const std::string& path : paths) {
        std::error_code ignored;
        // A path that doesn't exist is an error. A broken link exists, and add_shards() only skips
        // it.
        if (std::filesystem::symlink_status(path, ignored).type() ==
            std::filesystem::file_type::not_found)
            return about(path, "there is no such folder");
        add_shards(path, 0, found);
    }
    if (found.folders.empty()) {
        for (Diagnostic& skipped : found.skipped)
            skipped.message = "this is not a search folder: " + skipped.message;
        return found.skipped;
    }
    for (const Diagnostic& skipped : found.skipped)
        print_err("skipped {}: {}\n", skipped.place.file, skipped.message);
    return found.folders;
}

host::OutputFile page_of_merge(const Parsed& parsed) {
    if (parsed.has("html"))
        return {"--html", text_of(parsed, "html"), host::FileKind::campaign_page};
    return {"--html", "whitewater-out/index.html", host::FileKind::campaign_page,
            host::NameSource::derived};
}

// Shards that refuse to resume after a commit leave the results of the previous one. The Raft of a
// project's search ends with the hash of its sources, such as "-5f0c21ab".
bool is_out_of_date(const campaign::Plan& plan) {
    const Result<scenarios::Project> project = campaign::project_here();
    if (!project) return false;
    const std::string sources = hash_of_tracked_files(project->path_of("."));
    const bool has_sources = plan.raft.rfind('-') + sources.size() == plan.raft.size();
    return !sources.empty() && has_sources && !plan.raft.ends_with(sources);
}

// Checks that the shards belong together, prints one report for them, and returns the exit code.
// Also writes their page. REQUIRES: there is at least one folder.
int merge_shards(const Words& folders, const Parsed& parsed) {
    const campaign::Plan first = or_refuse(campaign::CampaignFolder(folders.front()).read_plan());
    if (is_out_of_date(first))
        refuse(folders.front(),
               "this search tested other sources than the project has; repeat "
               "it, or merge outside the project");
    // `source` keeps a reference to `current_shard`, which the loop below sets before it reads a
    // shard's results. It gets no runs, because `merge` simulates nothing.
    std::string current_shard;
    const campaign::SearchSource source(first, current_shard, nullptr);
    TerminalListener terminal;
    campaign::Pipeline pipeline(first, source, terminal,
                                {.saving = {.has_fixed_folder_names = true},
                                 .page = campaign::PageFile(page_of_merge(parsed).name)});
    campaign::Summary& summary = pipeline.summary();
    summary.expect_bugs(campaign::bugs_of_unchanged_release(first));
    std::map<std::uint64_t, std::string> shards;  // the folders by their numbers
    campaign::SituationGrowth situations;
    const auto count_run = [&](campaign::RunRecord record) {
        situations.add_run(record.run, record.situations);
        pipeline.count(record);
    };
    for (const std::string& path : folders) {
        campaign::CampaignFolder folder(path);
        const campaign::Plan plan = or_refuse(folder.read_plan());
        if (const std::string other = campaign::difference(first, plan); !other.empty())
            refuse(path, "unlike the first one, this search has " + other);
        if (const auto [same, is_new] = shards.emplace(plan.shard.number, path); !is_new)
            refuse(path, "this is the same shard as " + same->second);
        refuse_any(folder.add_times_to(summary.times()));
        current_shard = path;
        const campaign::ShardProgress progress = or_refuse(folder.read_results(plan, count_run));
        if (!progress.is_complete(plan))
            summary.note_early_end(Verdict::undecided,
                                   "the shard in " + path + " is unfinished; resume it");
    }
    const std::uint64_t count = first.shard.count;
    std::vector<std::uint64_t> missing;
    for (std::uint64_t number = 1; number <= count; ++number)
        if (!shards.contains(number)) missing.push_back(number);
    if (!missing.empty())
        summary.note_early_end(Verdict::undecided, fmt::format("no folder has shard {} of {}",
                                                               fmt::join(missing, ", "), count));
    const auto has_time_to_shrink = [] { return false; };
    campaign::Digest digest = pipeline.summarize(has_time_to_shrink);
    if (!situations.is_empty()) digest.notes.push_back(situations.text());
    const int code = pipeline.finish(digest);
    publish(digest, digest_options_in(parsed));
    return code;
}

}  // namespace

// Runs `whitewater merge`, and returns the exit code. It refuses an output file that would replace
// a file of a shard.
int merge_command(const Words& words) {
    po::options_description options("options");
    options.add_options()(
        "html", text_value("FILE"),
        "write the HTML report to this file (default: whitewater-out/index.html)");
    add_digest_options(options);
    const Help help{"usage: whitewater merge [OPTION]... DIR...",
                    "Combines the results of 'whitewater explore --shard' into one report. Each "
                    "DIR is a shard's folder, or contains such folders up to four levels deep. The "
                    "search fails if a shard is missing or unfinished.\n"};
    const Parsed parsed = parse_words(words, options, help);
    std::vector<host::OutputFile> outputs = outputs_given(parsed, {"junit", "markdown"});
    outputs.push_back(page_of_merge(parsed));
    const Words shards = or_refuse(shards_in(parsed.files));
    for (const std::string& path : shards)
        refuse_any(host::output_errors(campaign::CampaignFolder(path).own_files(), outputs));
    return merge_shards(shards, parsed);
}

}  // namespace whitewater::tools
