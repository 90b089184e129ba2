// Checks that the shards belong together, and adds them up.
#include <fmt/ranges.h>

#include "tools/whitewater/campaign/explorer.hpp"
#include "tools/whitewater/campaign/page/page_file.hpp"
#include "tools/whitewater/campaign/summary.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

using scenarios::Verdict;

int merge_shards(const Words& folders, const std::string& junit_file,
                 const std::string& html_file) {
    const Result<Plan> first = CampaignFolder(folders.front()).read_plan();
    if (!first) return report_errors(first.errors());
    Summary summary(first.value());
    std::map<std::uint64_t, std::string> shards;  // the folders by their numbers
    for (const std::string& path : folders) {
        CampaignFolder folder(path);
        const Result<Plan> read = folder.read_plan();
        if (!read) return report_errors(read.errors());
        const Plan& plan = read.value();
        if (const std::string other = difference(first.value(), plan); !other.empty())
            return report_errors({about(path, "unlike the first one, this campaign has " + other)});
        if (const auto [same, is_new] = shards.emplace(plan.shard.number, path); !is_new)
            return report_errors({about(path, "this is the same shard as " + same->second)});
        const Result<ShardProgress> progress = summary.add_saved(folder, plan);
        if (!progress) return report_errors(progress.errors());
        if (!progress.value().is_complete(plan))
            summary.add_gap(Verdict::undecided,
                            "the shard in " + path + " is unfinished; resume it");
    }
    const std::uint64_t count = first.value().shard.count;
    std::vector<std::uint64_t> missing;
    for (std::uint64_t number = 1; number <= count; ++number)
        if (!shards.contains(number)) missing.push_back(number);
    if (!missing.empty())
        summary.add_gap(Verdict::undecided, fmt::format("no folder has shard {} of {}",
                                                        fmt::join(missing, ", "), count));
    PageFile page = html_file.empty()
                        ? PageFile("whitewater-out/index.html", PageFile::Name::by_default)
                        : PageFile(html_file, PageFile::Name::given);
    page.write(summary.page(Summary::Stage::ended));
    page.announce();
    const int code = summary.finish(junit_file);
    print_summary(summary.report());
    return code;
}

}  // namespace whitewater::tools
