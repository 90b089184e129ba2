// Why a scenario failed although no check found a violation.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <string_view>

#include "kv/explanation/builder/builder.hpp"
#include "kv/observe/trace_words.hpp"

namespace whitewater::kv {

using sim::Record;
using sim::Seq;

namespace {

constexpr std::size_t max_servers = 7;

// Returns the server's state in the words that verdicts use.
std::string state_words(NodeId server, const ServerView& view) {
    if (!view.is_up) return fmt::format("{} down", name_of(server));
    return fmt::format("{} {} in term {} (log {}, committed {}, applied {})", name_of(server),
                       raft::name_of(view.role), view.term.value, view.last.value,
                       view.committed.value, view.applied.value);
}

// Returns the word after `word`; empty if there is none.
std::string_view word_after(std::string_view text, std::string_view word) {
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(' '), text.size());
        const bool is_it = text.substr(0, end) == word;
        text.remove_prefix(std::min(end + 1, text.size()));
        if (is_it) return text.substr(0, text.find(' '));
    }
    return {};
}

// Parses "250us", "5ms" or "2.500s". Returns nullopt for anything that no scenario can contain,
// because a damaged trace may contain anything.
std::optional<Duration> span_in(std::string_view word) {
    constexpr Duration longest = seconds(1'000'000);
    std::int64_t unit = 1;
    if (word.ends_with("us")) {
        word.remove_suffix(2);
    } else if (word.ends_with("ms")) {
        word.remove_suffix(2);
        unit = 1'000;
    } else if (word.ends_with("s")) {
        word.remove_suffix(1);
        unit = 1'000'000;
    }
    std::int64_t whole = 0;
    const char* end = word.data() + word.size();
    const auto [at, error] = std::from_chars(word.data(), end, whole);
    if (error != std::errc{} || whole < 0 || whole > longest.us / unit) return std::nullopt;
    Duration span{whole * unit};
    if (at == end) return span;
    if (*at != '.') return std::nullopt;
    for (const char* digit = at + 1; digit != end; ++digit) {
        unit /= 10;
        if (*digit < '0' || *digit > '9') return std::nullopt;
        span.us += (*digit - '0') * unit;
    }
    return span;
}

}  // namespace

// Adds the verdict in the trace's header, its reason if that is known, and the states of the
// servers.
void ExplanationBuilder::add_scenario_failure() {
    const std::string& verdict = trace_.verdict();
    if (verdict.empty() || verdict == "passed" || trace_.last() == 0) return;
    const std::string states = server_states_in(verdict);
    const std::string reason =
        states.empty() ? verdict : verdict.substr(0, verdict.size() - states.size() - 2);
    std::vector<Claim> claims{VerdictClaim{trace_.last(), reason}};
    if (const std::optional<UnfinishedLoadClaim> load = unfinished_load()) {
        claims.emplace_back(*load);
        constexpr Duration recently = seconds(1);
        is_explained_by_load_ = load->last_answer != 0 && load->before < recently;
    }
    if (!states.empty()) {
        claims.emplace_back(ServerStatesClaim{trace_.last(), states});
    } else if (!is_vacuous()) {
        // The servers' states can't explain why a planned fault never happened.
        std::size_t added = 0;
        for (const NodeId server : trace_.servers())
            if (trace_.server(server, trace_.last()).is_up && ++added <= max_servers)
                claims.emplace_back(belief(server, trace_.last()));
    }
    steps_.add(Step::Importance::essential, std::move(claims));
}

// Returns the list of server states that ends the verdict. Returns an empty string if there is
// none, or if it differs from the states at the end of the trace.
std::string ExplanationBuilder::server_states_in(const std::string& verdict) {
    const std::size_t at = verdict.rfind(": n1 ");
    if (at == std::string::npos) return {};
    std::string states = verdict.substr(at + 2);
    std::string seen;
    for (std::uint32_t id = 1; seen.size() < states.size(); ++id) {
        if (!seen.empty()) seen += "; ";
        seen += state_words(node(id), trace_.server(node(id), trace_.last()));
        if (!states.starts_with(seen)) return {};
    }
    return states;
}

// Returns the load that was scheduled to run longest, if the last step waited for loads and failed.
std::optional<UnfinishedLoadClaim> ExplanationBuilder::unfinished_load() const {
    if (!trace_.verdict().starts_with("liveness: await: ")) return std::nullopt;
    Seq await = trace_.last();
    while (await > 0 && !trace_.is(await, TraceKind::step)) --await;
    if (await == 0 || !trace_.text(await).starts_with("await load done ")) return std::nullopt;
    std::optional<UnfinishedLoadClaim> longest;
    for (Seq seq = 1; seq < await; ++seq) {
        if (!trace_.is(seq, TraceKind::step)) continue;
        if (trace_.text(seq).starts_with("stop")) longest.reset();
        if (!trace_.text(seq).starts_with("load ")) continue;
        const std::optional<UnfinishedLoadClaim> load = unfinished_load(seq, await);
        if (load && (!longest || load->until > longest->until)) longest = load;
    }
    return longest;
}

// Returns nullopt if the load was scheduled to end before the deadline.
std::optional<UnfinishedLoadClaim> ExplanationBuilder::unfinished_load(Seq load, Seq await) const {
    const std::optional<Duration> lasting = span_in(word_after(trace_.text(load), "for"));
    const std::optional<Duration> within = span_in(word_after(trace_.text(await), "within"));
    if (!lasting || !within) return std::nullopt;
    UnfinishedLoadClaim made{trace_.last(),
                             load,
                             await,
                             std::string(trace_.text(await)),
                             trace_.event(load).time + *lasting,
                             trace_.event(await).time + *within,
                             0,
                             0,
                             {}};
    if (made.until <= made.deadline) return std::nullopt;
    for (Seq seq = await; seq <= trace_.last(); ++seq) {
        const Record& each = trace_.event(seq);
        const auto word = static_cast<ResultWord>(each.label);
        const bool is_unknown = word == ResultWord::refused || word == ResultWord::timeout;
        if (!trace_.is(seq, TraceKind::result) || is_unknown) continue;
        ++made.answered;
        made.last_answer = seq;
    }
    if (made.last_answer != 0) made.before = made.deadline - trace_.event(made.last_answer).time;
    return made;
}

}  // namespace whitewater::kv
