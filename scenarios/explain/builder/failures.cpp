// Why a scenario failed although no check found a violation.
#include <optional>
#include <utility>

#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/builder/parts.hpp"
#include "kv/cluster/observers/trace_words.hpp"

namespace whitewater::kv {

namespace {

// Returns how long a step lasts. Returns nullopt for anything that no scenario can contain, because
// a damaged trace may contain anything.
std::optional<Duration> lasting_of(sim::Details step) {
    constexpr std::uint64_t longest = seconds(1'000'000).us;
    const std::optional<std::uint64_t> lasting = step.find(TraceDetail::lasting_us);
    if (!lasting || *lasting > longest) return std::nullopt;
    return Duration{static_cast<std::int64_t>(*lasting)};
}

// Returns the input on which a server crashed, or failed the audit. If its process died, the trace
// may end before that call.
std::vector<Claim> circumstances_of_stop(TraceIndex& trace, const sim::TraceFinding& finding) {
    if (finding.verdict != "safety" || finding.event > trace.last()) return {};
    const Record& event = trace.event(finding.event);
    const NodeId server = finding.servers.empty() ? event.node : finding.servers.front();
    if (event.node == server && event.time == finding.at) return circumstances_of(trace, event.seq);
    return {};
}

}  // namespace

// Adds the verdict in the trace's header, and its reason if that is known.
void ExplanationBuilder::add_scenario_failure() {
    const sim::TraceFinding* finding = trace_.finding();
    if (finding == nullptr || trace_.last() == 0) return;
    std::vector<Claim> claims{VerdictClaim{trace_.event_of_verdict(), trace_.verdict()}};
    if (const std::optional<UnfinishedLoadClaim> load = unfinished_load()) {
        claims.emplace_back(*load);
        constexpr Duration recently = seconds(1);
        is_explained_by_load_ = load->last_answer != 0 && load->before < recently;
    }
    if (finding->verdict == "liveness" && !is_explained_by_load_) add_waits(trace_, steps_);
    const std::vector<Claim> known = circumstances_of_stop(trace_, *finding);
    claims.insert(claims.end(), known.begin(), known.end());
    steps_.add(essential, std::move(claims));
}

// Returns the load that was scheduled to run longest, if the last step waited for loads and failed.
std::optional<UnfinishedLoadClaim> ExplanationBuilder::unfinished_load() const {
    if (trace_.finding()->verdict != "liveness" || trace_.finding()->name != "await")
        return std::nullopt;
    const Seq await = step_before(trace_, trace_.last());
    if (await == 0 || !trace_.details(await).find(TraceDetail::for_load)) return std::nullopt;
    std::optional<UnfinishedLoadClaim> longest;
    for (Seq seq = 1; seq < await; ++seq) {
        if (trace_.is(seq, StepKind::stop_load)) longest.reset();
        if (!trace_.is(seq, StepKind::load)) continue;
        const std::optional<UnfinishedLoadClaim> load = unfinished_load(seq, await);
        if (load && (!longest || load->until > longest->until)) longest = load;
    }
    return longest;
}

// Returns nullopt if the load was scheduled to end before the deadline.
std::optional<UnfinishedLoadClaim> ExplanationBuilder::unfinished_load(Seq load, Seq await) const {
    const std::optional<Duration> lasting = lasting_of(trace_.details(load));
    const std::optional<Duration> within = lasting_of(trace_.details(await));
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
