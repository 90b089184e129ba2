// How entries, durations and quantities are written.
#include "kv/cluster/observers/phrases.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kv/cluster/observers/trace_words.hpp"
#include "raft/interface/configuration.hpp"
#include "sim/base/text.hpp"

namespace whitewater::kv {

std::string shortened(std::string_view text) {
    constexpr std::size_t longest = 60;
    if (text.size() <= longest) return std::string(text);
    return fmt::format("{}...{}", utf8_prefix(text, longest / 2), utf8_suffix(text, longest / 3));
}

std::string first_sentence_of(std::string_view text) {
    text = text.substr(0, std::min(text.find(". "), text.find('\n')));
    return std::string(text) + (text.ends_with('.') ? "" : ".");
}

std::string quoted_request(std::string_view request) {
    return is_final_label(request) ? shortened(request) : '"' + shortened(request) + '"';
}

std::string operation_text(NodeId client, std::string_view request) {
    if (is_final_label(request)) return shortened(request) + " by " + name_of(client);
    return name_of(client) + "'s " + quoted_request(request);
}

std::string name(raft::EntryId entry) {
    return fmt::format("entry {} (term {})", entry.index.value, entry.term);
}

std::string spaced(std::string_view name) {
    std::string words(name);
    std::ranges::replace(words, '_', ' ');
    if (words.starts_with("pre ")) words[3] = '-';
    return words;
}

std::string span_text(Duration span) {
    if (span.us < 1'000) return fmt::format("{} us", span.us);
    if (span.us < 1'000'000) return fmt::format("{}.{} ms", span.us / 1'000, span.us / 100 % 10);
    return fmt::format("{}.{:02} s", span.us / 1'000'000, span.us / 10'000 % 100);
}

std::string earlier(Duration span) {
    return span == Duration{} ? "at that instant" : span_text(span) + " earlier";
}

std::string joined(const std::vector<std::string>& parts) {
    std::string text;
    for (std::size_t i = 0; i < parts.size(); ++i)
        text += (i == 0 ? "" : i + 1 == parts.size() ? " and " : ", ") + parts[i];
    return text;
}

const char* file_phrase(raft::FileId file) {
    if (file == raft::FileId::meta) return "term and vote";
    return file == raft::FileId::log ? "log" : "snapshot";
}

std::string plural(std::string_view noun, std::uint64_t count) {
    return fmt::format("{}{}", noun, count == 1 ? "" : "s");
}

std::string share_of(NodeSet nodes, const raft::Configuration& members) {
    const NodeSet voters = members.new_voters();
    const std::string share = fmt::format("{} of {}", (nodes & voters).size(), voters.size());
    if (const NodeSet old = members.old_voters(); members.is_joint())
        return fmt::format("({} of {} old voters and {} new ones; each needs a majority)",
                           (nodes & old).size(), old.size(), share);
    const NodeSet others = nodes - voters;
    return fmt::format("({} {}{}; a majority is {})", share, plural("voter", voters.size()),
                       others.is_empty() ? "" : ", not counting " + list_of(others),
                       raft::majority_of(voters));
}

std::string rejection_phrase(std::uint64_t index, std::uint64_t prev_index, raft::Term prev_term) {
    if (index == 0 && prev_index == 0) return {};
    const std::string term = prev_term == raft::Term{} ? "" : fmt::format(", term {}", prev_term);
    // One number alone may be anything. For openraft, it is the rejected index. For hashicorp/raft,
    // it is the request's last entry, and for our examples, a hint.
    if (index == 0 || prev_index == 0)
        return fmt::format(" (it names entry {}{})", std::max(index, prev_index), term);
    // libraft's hint is the end of the follower's log, even if an earlier entry conflicts.
    const char* hint = index > prev_index ? "it ends at" : "hint: go on at";
    return fmt::format(" at {} ({} {}{})", prev_index, hint, index, term);
}

}  // namespace whitewater::kv
