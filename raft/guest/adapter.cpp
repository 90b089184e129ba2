// Checking an adapter, and its first entry.
#include "raft/guest/adapter.hpp"

#include <fmt/format.h>

#include <bit>
#include <set>
#include <span>
#include <sstream>

#include "raft/interface/consensus.hpp"
#include "sim/base/activity.hpp"
#include "sim/base/check_failure.hpp"
#include "sim/base/text.hpp"

namespace whitewater::raft::guest {

namespace {

bool is_same(const ww_member& a, const ww_member& b) {
    return a.id == b.id && a.voter == b.voter;
}

constexpr const char* alphabet = "must consist of letters, digits, '-', '_', and '.'";

std::vector<std::string> words_in(const char* text) {
    std::vector<std::string> words;
    std::istringstream stream(text == nullptr ? "" : text);
    for (std::string word; stream >> word;) words.push_back(word);
    return words;
}

std::vector<Option> options_of(const ww_raft& raft) {
    std::vector<Option> options;
    for (const ww_option& given : std::span(raft.options, raft.option_count))
        options.push_back({given.name == nullptr ? "" : given.name, words_in(given.values)});
    return options;
}

std::string problem_with_options(const ww_raft& raft) {
    if (raft.options == nullptr && raft.option_count > 0) return "ww_raft.options is NULL";
    std::set<std::string> names;
    for (const Option& option : options_of(raft)) {
        const std::string& name = option.name;
        if (!is_word(name)) return fmt::format("the name of the option '{}' {}", name, alphabet);
        if (!names.insert(name).second) return fmt::format("two options are called '{}'", name);
        if (option.values.empty()) return fmt::format("the option '{}' has no values", name);
        std::set<std::string> values;
        for (const std::string& value : option.values) {
            if (!is_word(value))
                return fmt::format("the value '{}' of the option '{}' {}", value, name, alphabet);
            if (!values.insert(value).second)
                return fmt::format("the option '{}' has the value '{}' twice", name, value);
        }
    }
    const std::pair<const char*, const char*> switches[] = {
        {"files_option", raft.files_option},
        {"rot_option", raft.rot_option},
        {"save_errors_option", raft.save_errors_option}};
    for (const auto& [field, option] : switches)
        if (option != nullptr && !names.contains(option))
            return fmt::format("ww_raft.{} is '{}', which is no option", field, option);
    return {};
}

bool has_checked_files(const ww_raft& raft) {
    return !words_in(raft.checked_log).empty() || !words_in(raft.checked_meta).empty() ||
           !words_in(raft.checked_snapshot).empty();
}

std::string problem_with_patterns(const ww_raft& raft) {
    for (const char* patterns : {raft.checked_log, raft.checked_meta, raft.checked_snapshot})
        for (const std::string& pattern : words_in(patterns))
            if (pattern.starts_with('/') || pattern.starts_with("./"))
                return fmt::format(
                    "the checked file '{}' must begin with a name in the server's folder, as in "
                    "'data/*.log'",
                    printable(pattern));
    return {};
}

std::string problem_with_storage(const ww_raft& raft) {
    const auto has = [&](std::uint64_t flag) { return (raft.supports & flag) != 0; };
    if (raft.save_errors_option != nullptr && !has(WW_SUPPORTS_SAVE_ERRORS))
        return "ww_raft.save_errors_option needs WW_SUPPORTS_SAVE_ERRORS";
    if (raft.rot_option != nullptr && !has_checked_files(raft))
        return "ww_raft.rot_option needs checked_log, checked_meta, or checked_snapshot";
    if (has(WW_SUPPORTS_FILES)) return {};
    if (raft.files_option != nullptr) return "ww_raft.files_option needs WW_SUPPORTS_FILES";
    if (has(WW_SUPPORTS_FILE_FAULTS)) return "WW_SUPPORTS_FILE_FAULTS needs WW_SUPPORTS_FILES";
    if (has_checked_files(raft)) return "the checked files of ww_raft need WW_SUPPORTS_FILES";
    return {};
}

// Returns null if a Raft can be safe with these sizes.
const char* problem_with_sizes(const ww_quorum& quorum) {
    if (std::min(quorum.to_elect, quorum.to_commit) == 0 ||
        std::max(quorum.to_elect, quorum.to_commit) > quorum.voters)
        return "each size must be between 1 and the number of voters";
    const std::uint32_t others = quorum.voters - quorum.to_elect;
    if (quorum.to_elect <= others) return "two candidates could win the same term";
    if (quorum.to_commit <= others) return "a leader could be elected without a committed entry";
    return nullptr;
}

std::string problem_with_quorums(const ww_raft& raft) {
    if (raft.quorums == nullptr && raft.quorum_count > 0) return "ww_raft.quorums is NULL";
    std::set<std::uint32_t> sizes;
    for (const ww_quorum& quorum : std::span(raft.quorums, raft.quorum_count)) {
        if (const char* problem = problem_with_sizes(quorum))
            return fmt::format("{} voters cannot elect with {} and commit with {}: {}",
                               quorum.voters, quorum.to_elect, quorum.to_commit, problem);
        if (!sizes.insert(quorum.voters).second)
            return fmt::format("the quorums of {} voters are declared twice", quorum.voters);
    }
    return {};
}

std::string problem_with_switches(const ww_raft& raft) {
    constexpr std::pair<const char*, std::uint64_t> switches[] = {
        {"PRE_VOTE", WW_SUPPORTS_PRE_VOTE | WW_ALWAYS_PRE_VOTE | WW_NEVER_PRE_VOTE},
        {"CHECK_QUORUM",
         WW_SUPPORTS_CHECK_QUORUM | WW_ALWAYS_CHECK_QUORUM | WW_NEVER_CHECK_QUORUM}};
    for (const auto& [name, flags] : switches)
        if (std::popcount(raft.supports & flags) > 1)
            return fmt::format(
                "declare only one of WW_SUPPORTS_{0} (it can be switched), WW_ALWAYS_{0}, and "
                "WW_NEVER_{0}",
                name);
    if ((raft.needs & WW_NEEDS_RETIREMENT) != 0 && (raft.supports & WW_SUPPORTS_TRANSFER) == 0)
        return "WW_NEEDS_RETIREMENT works only with WW_SUPPORTS_TRANSFER";
    return {};
}

std::string problem_with_own_state(const ww_raft& raft) {
    const auto has = [&](std::uint64_t flags) { return (raft.supports & flags) == flags; };
    if (has(WW_HIDDEN_LOG) &&
        (!has(WW_OWN_STATE | WW_SUPPORTS_FILES) || raft.files_option != nullptr))
        return "WW_HIDDEN_LOG needs WW_OWN_STATE and WW_SUPPORTS_FILES, and no files_option";
    if (raft.requests != 0 && (!has(WW_OWN_STATE) || (~raft.requests & (WW_GET | WW_PUT)) != 0))
        return "ww_raft.requests needs WW_OWN_STATE, and must include WW_GET and WW_PUT";
    if (raft.min_heartbeats_per_election > 1'000)
        return "ww_raft.min_heartbeats_per_election can be at most 1000";
    for (const std::string& name : words_in(raft.operations))
        if (!is_word(name)) return fmt::format("the name of the operation '{}' {}", name, alphabet);
    return {};
}

[[noreturn]] void report_exception(const std::string& what) {
    const NodeId server = activity().server;
    ConsensusFailure failure{"exception",
                             fmt::format("{} threw an exception: {}", name_of(server), what), what,
                             "uncaught", server};
    failure.message = what;
    throw ConsensusFailure(std::move(failure));
}

template <class Call>
auto guarded(Call call) {
    try {
        return call();
    } catch (const CheckFailure&) {  // these two are ours
        throw;
    } catch (const ConsensusFailure&) {
        throw;
    } catch (const std::exception& thrown) {
        report_exception(thrown.what());
    } catch (...) {
        report_exception("it is no std::exception");
    }
}

}  // namespace

bool is_word(const std::string& text) {
    return !text.empty() && std::ranges::all_of(text, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '-' || c == '_' || c == '.';
    });
}

std::string Adapter::problem_with(const ww_raft* given) {
    if (given == nullptr) return "whitewater_raft() returned NULL";
    if (given->struct_size < offsetof(ww_raft, bootstrap_entry))
        return "ww_raft.struct_size is not set; write sizeof(ww_raft)";
    if (given->header_version > WW_HEADER_VERSION)
        return fmt::format(
            "it was built for version {} of whitewater.h, but this Whitewater knows only version "
            "{}; use a newer Whitewater",
            given->header_version, WW_HEADER_VERSION);
    if (given->header_version == 0) return "ww_raft.header_version is not set";
    if (given->name == nullptr || *given->name == '\0') return "ww_raft.name is not set";
    if (given->start == nullptr || given->step == nullptr || given->status == nullptr ||
        given->crash == nullptr)
        return "ww_raft needs the functions start, step, status, and crash";
    for (const auto check : {problem_with_switches, problem_with_quorums, problem_with_storage,
                             problem_with_patterns, problem_with_options, problem_with_own_state})
        if (std::string problem = check(complete(*given)); !problem.empty()) return problem;
    return {};
}

std::vector<Option> Adapter::options() const {
    return options_of(raft_);
}

std::vector<std::string> Adapter::operations() const {
    return words_in(raft_.operations);
}

// Returns true if the option has another value than its default. An adapter that names no option
// for a feature always has that feature.
bool Adapter::is_switched_on(const char* option, const std::vector<std::string>& values) const {
    if (option == nullptr) return true;
    const std::vector<Option> all = options();
    for (std::size_t i = 0; i < values.size(); ++i)
        if (all[i].name == option) return values[i] != all[i].values.front();
    return false;
}

bool Adapter::has_files(const std::vector<std::string>& values) const {
    return supports(WW_SUPPORTS_FILES) && is_switched_on(raft_.files_option, values);
}

bool Adapter::detects_rot(const std::vector<std::string>& values) const {
    return has_files(values) && has_checked_files(raft_) &&
           is_switched_on(raft_.rot_option, values);
}

std::vector<std::string> Adapter::checked_files(DiskRots::Area area) const {
    if (area == DiskRots::Area::log) return words_in(raft_.checked_log);
    return words_in(area == DiskRots::Area::meta ? raft_.checked_meta : raft_.checked_snapshot);
}

bool Adapter::gets_save_errors(const std::vector<std::string>& values) const {
    return supports(WW_SUPPORTS_SAVE_ERRORS) && !has_files(values) &&
           is_switched_on(raft_.save_errors_option, values);
}

void* Adapter::start(ww_harness& harness, const ww_start& from) const {
    return guarded([&] { return raft_.start(&harness, &from); });
}

void Adapter::step(void* server, const ww_event& event) const {
    guarded([&] { raft_.step(server, &event); });
}

std::optional<ww_entry> Adapter::first_entry(const std::vector<ww_member>& members) {
    if (raft_.bootstrap_entry == nullptr) return std::nullopt;
    if (!std::ranges::equal(members, members_, is_same)) {
        members_ = members;
        first_entry_ =
            raft_.bootstrap_entry(members.data(), static_cast<std::uint32_t>(members.size()));
        const auto* data = static_cast<const std::uint8_t*>(first_entry_.data.data);
        data_.assign(data, data + first_entry_.data.size);
        first_entry_.data.data = data_.data();
        first_entry_.term = 1;
    }
    return first_entry_;
}

}  // namespace whitewater::raft::guest
