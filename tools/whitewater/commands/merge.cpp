// whitewater merge: reports on the shards of a campaign as if one machine had run them all.
#include <fmt/ranges.h>

#include "tools/whitewater/campaign/summary.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/outputs.hpp"

namespace whitewater::tools {

namespace po = boost::program_options;
using scenarios::Verdict;

namespace {

class Merge {
  public:
    explicit Merge(Plan plan) : plan_(std::move(plan)) {}

    // Returns the mistakes.
    std::vector<Diagnostic> add_shard(const std::string& path) {
        CampaignFolder folder(path);
        const Result<Plan> read = folder.read_plan();
        if (!read) return read.errors();
        const Plan& plan = read.value();
        if (const std::string other = difference(plan_, plan); !other.empty())
            return {about(path, fmt::format("unlike the first one, this campaign has {}", other))};
        const auto [same, is_new] = folders_.emplace(plan.shard.number, path);
        if (!is_new)
            return {about(path, fmt::format("this is the same shard as {}", same->second))};
        const Result<ShardProgress> progress =
            folder.read_results(plan, [&](const RunRecord& one) { summary_.add(one, folder); });
        if (!progress) return progress.errors();
        if (!progress.value().is_complete(plan))
            summary_.add_gap(Verdict::undecided,
                             fmt::format("the shard in {} is unfinished; resume it", path));
        return {};
    }

    int conclude(const std::string& junit_file) {
        std::vector<std::uint64_t> missing;
        for (std::uint64_t number = 1; number <= plan_.shard.count; ++number)
            if (!folders_.contains(number)) missing.push_back(number);
        if (!missing.empty())
            summary_.add_gap(Verdict::undecided,
                             fmt::format("no folder has shard {} of {}", fmt::join(missing, ", "),
                                         plan_.shard.count));
        summary_.write_junit(junit_file);
        print_wrapped(summary_.report());
        return exit_code(summary_.verdict());
    }

  private:
    Plan plan_;
    Summary summary_{plan_};
    std::map<std::uint64_t, std::string> folders_;  // by the number of the shard
};

}  // namespace

int merge_command(const Words& words) {
    po::options_description options("options");
    options.add_options()("junit", po::value<std::string>()->value_name("FILE"),
                          "write the results for a CI server, as JUnit XML");
    Parsed parsed;
    const Help help{"usage: whitewater merge [OPTION]... DIR...",
                    "Prints one report for the folders that 'whitewater explore --shard' wrote. "
                    "The campaign doesn't pass if a shard is missing or unfinished.\n"};
    if (const auto code = parse_words(words, options, help, parsed)) return *code;
    const std::string junit_file = text_of(parsed, "junit");
    for (const std::string& path : parsed.files) {
        if (parsed.options.count("junit") == 0) break;
        const auto errors =
            output_errors(CampaignFolder(path).own_files(), {{"--junit", junit_file}});
        if (!errors.empty()) return report_errors(errors);
    }

    const Result<Plan> plan = CampaignFolder(parsed.files.front()).read_plan();
    if (!plan) return report_errors(plan.errors());
    Merge merge(plan.value());
    for (const std::string& path : parsed.files)
        if (const auto errors = merge.add_shard(path); !errors.empty())
            return report_errors(errors);
    return merge.conclude(junit_file);
}

}  // namespace whitewater::tools
