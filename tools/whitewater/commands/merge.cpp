// whitewater merge: reports on the shards of a campaign as if one machine had run them all.
#include "tools/whitewater/campaign/explorer.hpp"
#include "tools/whitewater/campaign/saved/folder.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/outputs.hpp"

namespace whitewater::tools {

namespace po = boost::program_options;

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
    return merge_shards(parsed.files, junit_file);
}

}  // namespace whitewater::tools
