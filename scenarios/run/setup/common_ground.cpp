// Combines the declarations of two adapters, field by field.
#include "scenarios/run/setup/common_ground.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "scenarios/run/setup/options.hpp"

namespace whitewater::scenarios {

using raft::guest::Adapter;
using raft::guest::Option;

namespace {

static_assert(sizeof(ww_raft) - offsetof(ww_raft, save_errors_option) <= alignof(ww_raft),
              "say in this file what the new field of ww_raft means for two versions");

// The flags that change how clients and checks treat the whole cluster.
constexpr std::pair<std::uint64_t, const char*> flags_of_whole_cluster[] = {
    {WW_OWN_STATE, "WW_OWN_STATE"},
    {WW_HIDDEN_LOG, "WW_HIDDEN_LOG"},
    {WW_PAIRED_TERMS, "WW_PAIRED_TERMS"},
    {WW_SUPPORTS_STREAMS, "WW_SUPPORTS_STREAMS"},
    {WW_FORMS_CLUSTER, "WW_FORMS_CLUSTER"}};

// The flags that allow a server something, so the checks must expect it if either version has it.
constexpr std::uint64_t flags_of_either =
    WW_APPLIES_MEMBERS | WW_RESUMES_TERM | WW_PRIORITIES | WW_LIMITS_BYTES | WW_RETRANSMITS;

// Each pair has the flag for a setting that can be switched, and those for its fixed values.
constexpr std::pair<std::uint64_t, std::uint64_t> flags_of_switches[] = {
    {WW_SUPPORTS_PRE_VOTE, WW_ALWAYS_PRE_VOTE | WW_NEVER_PRE_VOTE},
    {WW_SUPPORTS_CHECK_QUORUM, WW_ALWAYS_CHECK_QUORUM | WW_NEVER_CHECK_QUORUM}};

std::uint64_t common_flags(std::uint64_t first, std::uint64_t second) {
    const std::uint64_t either = first | second;
    std::uint64_t common = (first & second) | (either & flags_of_either);
    // hashicorp/raft 1.6 has no pre-vote, and 1.7 can switch it. Only "off" suits them both.
    for (const auto& [switchable, fixed] : flags_of_switches)
        if ((either & switchable) != 0) common |= either & fixed;
    return common;
}

bool have_same_quorums(const ww_raft& first, const ww_raft& second) {
    const auto is_same = [](const ww_quorum& a, const ww_quorum& b) {
        return a.voters == b.voters && a.to_elect == b.to_elect && a.to_commit == b.to_commit;
    };
    return std::is_permutation(first.quorums, first.quorums + first.quorum_count, second.quorums,
                               second.quorums + second.quorum_count, is_same);
}

std::vector<std::string> values_of_option(const Adapter& adapter, const std::string& name) {
    for (const Option& option : adapter.options())
        if (option.name == name) return option.values;
    return {};
}

}  // namespace

std::string why_unmixable(const Adapter& old_version, const Adapter& new_version) {
    for (const auto& [flag, name] : flags_of_whole_cluster)
        if (old_version.supports(flag) != new_version.supports(flag))
            return fmt::format("only one of the two adapters declares {}", name);
    if (old_version.has_files({}) != new_version.has_files({}))
        return "only one of the two adapters keeps its own files";
    if (!have_same_quorums(old_version.functions(), new_version.functions()))
        return "the two adapters declare different quorums";
    return {};
}

CommonGround::CommonGround(const Adapter& old_version, const Adapter& new_version)
    : old_version_(old_version), raft_(new_version.functions()) {
    const ww_raft& older = old_version.functions();
    raft_.struct_size = sizeof raft_;
    raft_.supports = common_flags(raft_.supports, older.supports);
    raft_.needs |= older.needs;
    raft_.obeys &= older.obeys;
    for (const auto least : {&ww_raft::min_election_timeout_ms, &ww_raft::min_heartbeat_interval_ms,
                             &ww_raft::min_heartbeats_per_election})
        raft_.*least = std::max(raft_.*least, older.*least);
    // 0 stands for all kinds of requests.
    if (raft_.requests == 0) raft_.requests = older.requests;
    if (older.requests != 0) raft_.requests &= older.requests;
    raft_.operations = common_words(new_version.operations(), old_version.operations());
    const auto checked_by_both = [&](DiskRots::Area area) {
        return common_words(new_version.checked_files(area), old_version.checked_files(area));
    };
    raft_.checked_log = checked_by_both(DiskRots::Area::log);
    raft_.checked_meta = checked_by_both(DiskRots::Area::meta);
    raft_.checked_snapshot = checked_by_both(DiskRots::Area::snapshot);
    share_options(new_version);
}

// Returns the words that both lists have, separated by spaces, as a text that this object owns.
const char* CommonGround::common_words(const std::vector<std::string>& first,
                                       const std::vector<std::string>& second) {
    std::vector<std::string> words;
    for (const std::string& word : first)
        if (std::ranges::contains(second, word)) words.push_back(word);
    return texts_.emplace_back(fmt::to_string(fmt::join(words, " "))).c_str();
}

void CommonGround::share_options(const Adapter& new_version) {
    for (const Option& option : new_version.options()) {
        // The default stays, because a scenario that doesn't name the option gives each version its
        // own default.
        std::vector<std::string> possible = values_of_option(old_version_, option.name);
        possible.push_back(option.values.front());
        const char* name = texts_.emplace_back(option.name).c_str();
        options_.push_back({name, common_words(option.values, possible)});
    }
    raft_.options = options_.data();
}

// The setup and `upgrade` may name an option that the old version lacks altogether, and it takes
// effect with the upgrade. The choice of the store is an exception, because the new version must
// open the old one's disk.
std::string CommonGround::problem_with_options(const Scenario& scenario, Remedy remedy) const {
    const auto is_only_new = [this](const auto& option) {
        const bool is_store = raft_.files_option != nullptr && option.first == raft_.files_option;
        return !is_store && values_of_option(old_version_, option.first).empty();
    };
    Scenario for_old = scenario;
    std::erase_if(for_old.setup.options, is_only_new);
    for (Step& step : for_old.steps) {
        auto* request = std::get_if<Administration>(&step.action);
        if (request != nullptr && request->kind == Administration::Kind::upgrade)
            std::erase_if(request->settings.options, is_only_new);
    }
    const std::vector<Diagnostic> mistakes = option_mistakes(&old_version_, for_old, remedy);
    return mistakes.empty() ? "" : mistakes.front().message;
}

}  // namespace whitewater::scenarios
