// Reads the fields "Bug", "IDs", and "Issue" of the scenarios in @upstream.
#include "tools/whitewater/adapters/libraries/upstream_bugs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <sstream>

#include "tools/whitewater/support/library.hpp"

namespace whitewater::tools {

namespace {

// Returns the folder in @upstream for the name that an adapter declares. Going by that name also
// works for a fork, whose copy of the adapter declares the same one.
std::string adapter_named(const std::string& raft) {
    const std::map<std::string, std::string> others{
        {"etcd", "etcd-server"}, {"etcd raft", "etcd"}, {"hashicorp/raft", "hashicorp"}};
    return others.contains(raft) ? others.at(raft) : raft;
}

bool matches_id_patterns(const std::string& id, const std::string& patterns) {
    std::istringstream words(patterns);
    for (std::string word; words >> word;)
        if (word.ends_with('*') ? id.starts_with(word.substr(0, word.size() - 1)) : id == word)
            return true;
    return false;
}

}  // namespace

Words similar_upstream_bugs(const std::string& raft, const std::string& id,
                            const Words& other_ids) {
    constexpr std::size_t most_bugs = 2;
    const auto files =
        find_scenarios({fmt::format("@{}/{}", upstream_folder, adapter_named(raft))});
    if (!files) return {};
    std::map<std::string, std::string> closest;  // by title, because a bug may have two scenarios
    std::ptrdiff_t most_in_common = 0;
    for (const ScenarioFile& file : files.value()) {
        const Result<std::string> text = read_scenario_text(file);
        if (!text) continue;
        const std::string ids = field_of_comment(text.value(), "IDs");
        if (!matches_id_patterns(id, ids)) continue;
        const auto in_common =
            std::count_if(other_ids.begin(), other_ids.end(),
                          [&ids](const auto& each) { return matches_id_patterns(each, ids); });
        if (in_common < most_in_common) continue;
        if (in_common > std::exchange(most_in_common, in_common)) closest.clear();
        const std::string title = field_of_comment(text.value(), "Bug");
        const std::string issue = field_of_comment(text.value(), "Issue");
        closest.try_emplace(title, fmt::format("It resembles \"{}\": {}", title,
                                               issue.starts_with("https://") ? issue : file.name));
    }
    Words sentences;
    for (const auto& each : closest) sentences.push_back(each.second);
    // If many known bugs match, as for a stalled cluster, the match says too little, so name none.
    return sentences.size() > most_bugs ? Words() : sentences;
}

}  // namespace whitewater::tools
