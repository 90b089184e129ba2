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
                          "write the results for a CI server, as JUnit XML")(
        "html", po::value<std::string>()->value_name("FILE"),
        "write the campaign's page to this file (default: whitewater-out/index.html)");
    Parsed parsed;
    const Help help{"usage: whitewater merge [OPTION]... DIR...",
                    "Prints one report for the folders that 'whitewater explore --shard' wrote. "
                    "The campaign doesn't pass if a shard is missing or unfinished.\n"};
    if (const auto code = parse_words(words, options, help, parsed)) return *code;
    std::vector<OutputFile> outputs;
    for (const char* name : {"junit", "html"})
        if (parsed.options.count(name) != 0)
            outputs.push_back({std::string("--") + name, text_of(parsed, name)});
    for (const std::string& path : parsed.files)
        if (const auto errors = output_errors(CampaignFolder(path).own_files(), outputs);
            !errors.empty())
            return report_errors(errors);
    return merge_shards(parsed.files, text_of(parsed, "junit"), text_of(parsed, "html"));
}

}  // namespace whitewater::tools
