// Converts between violations, findings, and the findings of a trace.
#include "scenarios/verdict/findings/findings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <new>
#include <utility>

#include "raft/invariants/judge/table.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "raft/invariants/safety/old_signatures.hpp"
#include "scenarios/verdict/findings/crash.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::scenarios {

namespace {

template <class Item>
void add_once(std::vector<Item>& items, Item item) {
    if (!std::ranges::contains(items, item)) items.push_back(item);
}

// Gives the finding an ID from the crash's reason and place. `failure.relation` holds the guest's
// message. If the guest's process has exited, it holds the standard error instead, preceded by one
// line with the message if the guest reported a kind or frames.
void identify_crash(Finding& finding, const raft::ConsensusFailure& failure) {
    const bool has_fields = !failure.kind.empty() || !failure.frames.empty();
    const bool has_ended = finding.kind.is(Family::exit);
    std::string_view text = failure.relation;
    if (text.starts_with(broken_promise_prefix)) {
        text.remove_prefix(broken_promise_prefix.size());
        if (finding.kind.is(Family::failure)) finding.subcase = Subcase::broken_promise;
    }
    // There are two sources. `reported` comes from the fields that the guest has filled in, and
    // wins if there are any. `printed` is parsed from the text, as earlier versions did, so it also
    // gives the old IDs.
    const std::vector<std::string> functions = functions_in(failure.frames);
    const CrashReport reported{crash_reason(failure.kind, text), first_own_function(functions)};
    if (has_ended && has_fields) text.remove_prefix(text.find('\n') + 1);
    const CrashReport fallback =
        has_ended ? CrashReport{std::string(last_own_line_in(text))} : reported;
    const CrashReport printed = crash_in(text).value_or(fallback);
    CrashReport crash = printed;
    if (has_fields)
        crash = reported;
    else if (has_ended)
        crash = crash_at_end_of(text).value_or(fallback);
    // Python prints the line that raised, which tells two bare asserts of one function apart.
    if (crash.place.name == printed.place.name) crash.place.code = printed.place.code;
    identify(finding, crash, printed);
    finding.crash.stack = abridged_stack(has_fields ? failure.frames : crash.frames);
    if (failure.kind == "exit" || (failure.kind == "abort" && text.empty()))
        finding.crash.exit_path = exit_path_in(functions);
    // All panics of a kit share one ID. --known still takes the specific one.
    if (is_adapter_kit_panic(crash, functions))
        finding.aliases.former_ids.push_back(std::exchange(finding.id, "adapter.kit_panic"));
}

}  // namespace

Finding make_finding(Verdict verdict, std::string id, std::string sentence,
                     const std::vector<std::string>& parts) {
    std::string signature = raft::old_signature(id, parts);
    return {.verdict = verdict,
            .kind = finding_kind(id),
            .id = std::move(id),
            .aliases = {.signature = std::move(signature)},
            .sentence = std::move(sentence)};
}

void mark_as_after_recovery(Finding& finding) {
    finding.sentence += after_recovery_suffix;
    if (finding.subcase == Subcase::stale_read) finding.subcase = Subcase::lost_data;
}

Finding found_now(Finding finding, sim::World& world) {
    finding.at = world.now();
    finding.event = world.recorder().last();
    return finding;
}

std::string id_for(std::string_view stem, std::string_view code) {
    return fmt::format("{}_{:08x}", stem, hash_text(code) >> 32);
}

// Converts a failure that a Raft or its adapter has raised into a finding with a stable ID. A crash
// gets its ID from its reason and place. Exceeding a limit of the simulator, or calling it with an
// invalid argument, is an error of usage, and no safety violation.
Finding finding_of(const raft::ConsensusFailure& failure) {
    std::string id = failure.name;
    std::ranges::replace_if(id, [](char c) { return c == ' ' || c == ':' || c == '.'; }, '_');
    if (!failure.variant.empty())
        id += "." + failure.variant;
    else
        id = id_for(id + ".reported", failure.relation);
    Finding finding = make_finding(Verdict::safety, id, failure.sentence);
    if (finding.kind.is(Family::too_much) || finding.kind.is(Variant::misused_simulator))
        finding.verdict = Verdict::usage;
    if (finding.kind.is(Family::downgrade)) finding.verdict = Verdict::expectation;
    finding.aliases = {.name = failure.name, .signature = failure.name};
    finding.crash.message = failure.message;
    finding.hint = failure.hint;
    if (failure.server != nobody) finding.servers = {failure.server};
    // Such an ID would be the same for every crash, so the reason and the place make a better one.
    if (finding.kind.is(Variant::unnamed_crash))
        identify_crash(finding, failure);
    else if (!failure.relation.empty())
        finding.aliases.signature += ": " + failure.relation;
    return finding;
}

Finding finding_of(const CheckFailure& failure, Verdict verdict) {
    const std::string stem = verdict == Verdict::safety ? "invariant.condition" : "check.condition";
    Finding finding = make_finding(verdict, id_for(stem, failure.condition()), failure.what(),
                                   {raft::old_path(failure.file())});
    finding.aliases.name = finding.name() + ":" + failure.file();
    return finding;
}

Finding finding_of(const std::exception& failure) {
    if (const auto* check = dynamic_cast<const CheckFailure*>(&failure))
        return finding_of(*check, Verdict::internal_error);
    if (dynamic_cast<const std::bad_alloc*>(&failure) != nullptr)
        return make_finding(Verdict::usage, "too_much.memory",
                            "there is not enough memory for this run; allow more, or shorten it");
    return make_finding(Verdict::internal_error, "exception.uncaught", failure.what());
}

Finding finding_of(const raft::Violation& violation) {
    Finding finding = make_finding(Verdict::safety, violation.id, violation.sentence);
    finding.aliases.signature = violation.signature;
    finding.at = violation.at;
    finding.event = violation.event;
    finding.servers = violation.involved;
    finding.entries = violation.entries;
    finding.events = violation.events;
    finding.gravity = violation.gravity;
    if (violation.is_about_read) finding.subcase = Subcase::logged_read;
    return finding;
}

std::vector<Finding> findings_of(const raft::Findings& violations) {
    std::vector<Finding> findings;
    for (const raft::Violation& violation : violations.all())
        findings.insert(&violation == violations.verdict() ? findings.begin() : findings.end(),
                        finding_of(violation));
    return findings;
}

// Converts a history without a linearization into a finding at the time of the wrong answer. It
// lists the events, servers, and entries of the conflicting operations, so that a report can point
// to them. `result_of` returns the event with an operation's answer.
Finding finding_of(const linearizability::Violation& violation,
                   const std::function<sim::Record(OperationId)>& result_of) {
    Finding finding =
        make_finding(Verdict::not_linearizable, "linearizability.no_order", violation.sentence);
    if (violation.is_stale_read) finding.subcase = Subcase::stale_read;
    // The core begins with the first answer that can't be explained.
    const sim::Record wrong = result_of(violation.core.front());
    finding.at = wrong.time;
    finding.event = wrong.seq;
    finding.operations = violation.core;
    // The last operations of the core matter only as a group, and there can be thousands.
    finding.operations.resize(violation.core.size() - violation.superseded_count);
    for (const OperationId op : finding.operations) {
        // `seq` is 0 without an answer. `peer` is the server, and `term` and `a` are the term and
        // the index of the operation's entry.
        const sim::Record answer = result_of(op);
        if (answer.seq != 0) finding.events.push_back(answer.seq);
        if (is_node(answer.peer)) add_once(finding.servers, answer.peer);
        if (answer.term != 0) add_once(finding.entries, {{answer.term}, {answer.a}});
    }
    return finding;
}

std::string_view gravity_of(const Finding& finding) {
    const Verdict verdict = finding.verdict;
    const bool is_about_raft = verdict == Verdict::safety || verdict == Verdict::not_linearizable ||
                               verdict == Verdict::liveness || verdict == Verdict::expectation;
    const raft::JudgeRow* row = raft::row_for(finding.id, {});
    const bool is_blameless = row != nullptr && row->ruling == raft::Ruling::blameless;
    return is_about_raft && !is_blameless ? name_of(finding.gravity) : "";
}

// Stores a run's findings in its trace, with a verdict line for the first, so that the trace can be
// shown without its scenario.
void set_findings(sim::Trace& trace, const std::vector<Finding>& findings) {
    trace.verdict = findings.empty()
                        ? name_of(Verdict::passed)
                        : fmt::format("{}: {}: {}", name_of(findings.front().verdict),
                                      findings.front().name(), findings.front().sentence);
    trace.findings.clear();
    for (const Finding& finding : findings) {
        std::vector<sim::TraceFinding::Entry> entries;
        entries.reserve(finding.entries.size());
        for (const raft::EntryId entry : finding.entries)
            entries.push_back({entry.index.value, entry.term.value});
        trace.findings.push_back({name_of(finding.verdict), finding.name(), finding.id,
                                  finding.sentence, finding.at, finding.event,
                                  static_cast<std::uint64_t>(finding.where.line), finding.servers,
                                  std::move(entries), finding.events, finding.operations,
                                  std::string(gravity_of(finding)), finding.crash.message});
    }
}

// Returns the findings that a trace has stored, and skips those with an unknown verdict.
std::vector<Finding> findings_of(const sim::Trace& trace) {
    std::vector<Finding> findings;
    for (const sim::TraceFinding& stored : trace.findings) {
        const std::optional<Verdict> verdict = verdict_named(stored.verdict);
        if (!verdict) continue;
        Finding& finding =
            findings.emplace_back(make_finding(*verdict, stored.id, stored.sentence));
        finding.aliases.name = stored.name;
        finding.crash.message = stored.message;
        finding.at = stored.at;
        finding.event = stored.event;
        finding.where.line = static_cast<int>(stored.line);
        finding.servers = stored.servers;
        finding.events = stored.events;
        finding.operations = stored.operations;
        resolve_stored(finding, stored.gravity);
        for (const sim::TraceFinding::Entry entry : stored.entries)
            finding.entries.push_back({{entry.term}, {entry.index}});
    }
    return findings;
}

// The names of the subcases, and the phrases that mark them in files without those names.

namespace {

constexpr std::array<std::string_view, 5> subcase_names = {"plain", "logged_read", "stale_read",
                                                           "lost_data", "broken_promise"};

constexpr std::pair<std::string_view, std::string_view> headlines_by_id[] = {
    {"election_safety.elected_twice", "A server is elected twice in one term"},
    {"persisted_before_sent.acknowledgement", "A server sends an unsafe acknowledgment"},
    {"persisted_before_sent.other_entries", "A server acknowledges entries that its disk lacks"},
    {"quorum_recount.votes", "A leader is elected without a quorum of durable votes"},
    {"quorum_recount.acknowledgements", "A leader commits without a quorum of durable copies"},
    {"state_machine_safety.applied_again", "A server applies an entry twice"},
    {"state_machine_safety.applied_with_gap", "A server skips an entry"},
    {"state_machine_safety.applied_uncommitted", "A server applies an uncommitted entry"},
    {"state_machine_safety.snapshot_not_committed", "A snapshot ends with an uncommitted entry"},
};

Subcase subcase_in_sentence(const Finding& finding) {
    const auto says = [&](std::string_view phrase) { return finding.sentence.contains(phrase); };
    if (finding.verdict == Verdict::not_linearizable && says(" before the get was called"))
        return says(after_recovery_suffix) ? Subcase::lost_data : Subcase::stale_read;
    if (finding_kind(finding.id).is(Family::failure) && says(broken_promise_prefix))
        return Subcase::broken_promise;
    const bool is_about_entry = finding.kind.is(raft::Check::durability) ||
                                finding.kind.is(raft::Check::acknowledged_before_durable) ||
                                finding.kind.is(raft::Check::exactly_once);
    return is_about_entry && says(raft::logged_read) ? Subcase::logged_read : Subcase::plain;
}

}  // namespace

std::string_view name_of(Subcase subcase) {
    return subcase_names.at(static_cast<std::size_t>(subcase));
}

void resolve_stored(Finding& finding, std::string_view gravity, std::string_view subcase) {
    // In format 1, the ID is a signature, which has the name before its colon.
    const std::string name = finding.name();
    finding.kind = finding_kind(finding.id, name.substr(0, name.find(':')));
    const std::optional<raft::Check> check = finding.kind.check;
    const raft::Gravity worst = check ? check_row(*check).gravity : raft::Gravity::harm;
    finding.gravity = raft::gravity_named(gravity).value_or(worst);
    finding.subcase = subcase_in_sentence(finding);
    for (std::size_t i = 0; i < subcase_names.size(); ++i)
        if (subcase_names[i] == subcase) finding.subcase = static_cast<Subcase>(i);
}

std::string_view headline_of(raft::Check check, const Finding& violation) {
    for (const auto& [id, headline] : headlines_by_id)
        if (id == violation.id) return headline;
    if (violation.subcase != Subcase::logged_read) return check_row(check).title;
    if (check == raft::Check::durability) return "The entry of an answered read is lost";
    if (check == raft::Check::exactly_once) return "A read is executed twice";
    return "A read is answered before its entry is safe";
}

}  // namespace whitewater::scenarios
