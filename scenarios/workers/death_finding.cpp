// Turns the crash, exit, or hang of a worker into a finding with an ID and a sentence.
#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "raft/invariants/safety/old_signatures.hpp"
#include "scenarios/verdict/findings/crash.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "scenarios/workers/worker.hpp"
#include "sim/base/text.hpp"

namespace whitewater::workers {

using scenarios::CrashReport;
using scenarios::Finding;
using scenarios::make_finding;
using scenarios::Verdict;

namespace {

// Returns " while n2 handled an append_entries from n3", or "" if no server's code was running.
std::string activity_text(const Activity& activity) {
    if (const std::string_view function = activity.service_function.view(); !function.empty())
        return fmt::format(" while your {}() ran", function);
    if (activity.server == nobody) return {};
    const std::string server = name_of(activity.server);
    std::string call(activity.call.view());
    if (call == "start") return fmt::format(" while {} started", server);
    if (call == "end_of_save") return fmt::format(" while {} handled the end of a save", server);
    std::ranges::replace(call, '_', ' ');
    const bool starts_with_vowel = call.find_first_of("aeio") == 0;
    const std::string sender = activity.peer == nobody ? "" : " from " + name_of(activity.peer);
    return fmt::format(" while {} handled {} {}{}", server, starts_with_vowel ? "an" : "a", call,
                       sender);
}

std::string signal_word(int signal) {
    constexpr std::pair<int, const char*> words[] = {{SIGSEGV, "sigsegv"},
                                                     {SIGABRT, "sigabrt"},
                                                     {SIGFPE, "sigfpe"},
                                                     {SIGILL, "sigill"},
                                                     {SIGBUS, "sigbus"}};
    for (const auto& [number, word] : words)
        if (number == signal) return word;
    return fmt::format("signal_{}", signal);
}

// Returns true if the stack may name a place in the ID. That of exit() never has, and IDs don't
// change.
bool has_crash_stack(const Death& death) {
    return !death.top_frames.empty() && death.cause != Death::Cause::exit;
}

// Takes the crash's location from the stack if it has none, or only a helper such as check(bool).
CrashReport with_stack(CrashReport crash, const Death& death) {
    if (!has_crash_stack(death)) return crash;
    const std::vector<std::string>& frames = death.top_frames;
    if (crash.place.name.empty() || scenarios::is_helper(crash.place.name))
        crash.place.name =
            *std::find_if_not(frames.begin(), frames.end() - 1, scenarios::is_helper);
    if (crash.old_place.name.empty()) crash.old_place.name = frames.front();
    return crash;
}

// Returns the assert() that has ended the worker, or nullopt. The old version of an upgrade has its
// own C library, so failed_assertion.cpp doesn't see its assertions. They must get the same ID, so
// this reads the line "whitewater: log.c:12: append: Assertion `size > 0' failed."
std::optional<FailedAssertion> assertion_in(const Death& death) {
    if (death.code != SIGABRT) return std::nullopt;
    if (!death.activity.assertion.expression.view().empty()) return death.activity.assertion;
    std::string_view rest = scenarios::last_line_of(death.output);
    std::vector<std::string> parts;
    for (const std::string_view separator : {": ", ":", ": ", ": Assertion `", "' failed."}) {
        const std::size_t end = rest.find(separator);
        if (end == std::string_view::npos) return std::nullopt;
        parts.emplace_back(rest.substr(0, end));
        rest.remove_prefix(end + separator.size());
    }
    if (parts[0] != program_invocation_short_name) return std::nullopt;
    FailedAssertion failed;
    failed.file = parts[1];
    failed.line = static_cast<unsigned>(std::strtoul(parts[2].c_str(), nullptr, 10));
    failed.function = parts[3];
    failed.expression = parts[4];
    return failed;
}

// Returns the finding for a failed assert(). `when` is the result of activity_text().
Finding assertion_finding(const FailedAssertion& failed, const Death& death,
                          const std::string& when) {
    const std::string expression(failed.expression.view());
    const std::string function(failed.function.view());
    const std::string file(failed.file.view());
    Finding finding = make_finding(
        Verdict::safety, scenarios::id_for("assertion.condition", function + " " + expression),
        fmt::format("assertion `{}` failed in {} ({}:{}){}", expression, function, file,
                    failed.line, when),
        {expression, function, file});
    // The expression stands for the reason of the crash. It comes from shared memory, and not from
    // the output, so the same report serves for the new ID and for the old one.
    const scenarios::CrashPlace place{scenarios::function_in(function), function + expression};
    const CrashReport crash = with_stack({expression, place}, death);
    identify(finding, crash, crash);
    return finding;
}

// Returns the reason that the process printed before it ended, such as a panic's message. `printed`
// is the crash report in its output, if there is one. A signal such as SIGSEGV comes without
// warning, so it has no such reason.
std::optional<CrashReport> reason_in_output(const Death& death,
                                            std::optional<CrashReport> printed) {
    const bool has_exited = death.cause == Death::Cause::exit;
    if (!has_exited && (death.code == SIGSEGV || death.code == SIGBUS || death.code == SIGFPE))
        return std::nullopt;
    if (printed) return printed;
    const std::string_view line = scenarios::last_line_of(death.output);
    if (line.empty() || (!has_exited && death.code != SIGABRT)) return std::nullopt;
    return CrashReport{std::string(line)};
}

// Adds the printed reason and the crashed function to the finding's sentence and ID.
Finding with_reason(Finding finding, const Death& death) {
    constexpr std::size_t longest_reason = 300;
    // Earlier versions looked for the reason in another way. Users may have saved the ID that this
    // gave, so the finding keeps it as its old ID.
    const auto reason = reason_in_output(death, scenarios::crash_at_end_of(death.output));
    const auto reason_for_old_id = reason_in_output(death, scenarios::crash_in(death.output));
    // Use "Segmentation fault", and not signal_word()'s "sigsegv". Otherwise, a crash in a function
    // named "tick" would get crash.sigsegv_in_tick, the old ID for any crash during a tick.
    const CrashReport signal{has_crash_stack(death) ? ::strsignal(death.code) : ""};
    const CrashReport crash = with_stack(reason.value_or(signal), death);
    if (!crash.place.name.empty()) finding.sentence += " in " + crash.place.name;
    if (reason) finding.sentence += fmt::format(": {}", utf8_prefix(crash.reason, longest_reason));
    identify(finding, crash, with_stack(reason_for_old_id.value_or(signal), death));
    if (!reason && (death.cause == Death::Cause::exit || death.code == SIGABRT))
        finding.crash.exit_path = scenarios::exit_path_in(death.top_frames);
    return finding;
}

// Returns the finding for a worker that was killed because one event took too long. `place` ends
// the ID, as in "hang.in_tick". `call` is the call to the Raft that was running, or empty.
Finding hang_finding(const Death& death, const std::string& place, const std::string& call) {
    const std::string when = activity_text(death.activity);
    const char* symptom = death.cause == Death::Cause::sleep
                              ? "slept for seconds without using the CPU"
                              : "did not end";
    // Without a program behind a pipe, the Raft ran in the worker itself. In both cases, the last
    // argument of make_finding() only keeps the signature as earlier versions computed it.
    if (death.activity.program == Activity::Program::none)
        return make_finding(Verdict::safety, "hang." + place,
                            fmt::format("an event {}{}, so the process was killed", symptom, when),
                            {raft::old_call_words(call)});
    Finding finding = make_finding(
        Verdict::safety, "hang." + place,
        fmt::format("an event {}{}, so the program was killed{}", symptom, when,
                    death.cause == Death::Cause::sleep ? "; does it write `D` and flush?" : ""),
        {""});
    finding.aliases.former_ids = {"hang.program"};  // users may have saved it
    return finding;
}

// Returns the finding that says why a worker died, without its time and server. Ctrl-C and a
// SIGKILL from outside aren't the Raft's fault. Any other exit, hang, or crash is a failure of
// safety, and its ID names the call to the Raft that was running.
Finding finding_for_cause(const Death& death) {
    const Activity& activity = death.activity;
    if (death.cause == Death::Cause::stopped)
        return make_finding(Verdict::interrupted, "interrupted.by_user",
                            "interrupted at " + to_text(activity.now));
    const std::string call(activity.server == nobody ? "" : activity.call.view());
    const std::string place = call.empty() ? "between_calls" : "in_" + call;
    const std::string when = activity_text(activity);
    if (death.cause == Death::Cause::exit)
        return with_reason(
            make_finding(Verdict::safety, "exit." + place,
                         fmt::format("the process exited with code {}{}, before the end of the run",
                                     death.code, when),
                         {raft::old_call_words(call)}),
            death);
    if (death.cause == Death::Cause::hang || death.cause == Death::Cause::sleep)
        return hang_finding(death, place, call);
    // From here on, `code` is a signal. If the pool had sent the SIGKILL, Worker::death() would
    // have named one of the causes above.
    if (death.code == SIGKILL)
        return make_finding(
            Verdict::internal_error, "lost.killed",
            "this seed has no result: its process was killed, perhaps because memory ran out");
    if (const auto assertion = assertion_in(death))
        return assertion_finding(*assertion, death, when);
    const char* signal = ::strsignal(death.code);
    return with_reason(
        make_finding(Verdict::safety, fmt::format("crash.{}_{}", signal_word(death.code), place),
                     fmt::format("the process crashed{}: {}", when, signal),
                     {raft::old_call_words(call), signal}),
        death);
}

}  // namespace

Finding finding_for(const Death& death) {
    Finding finding = finding_for_cause(death);
    finding.at = death.activity.now;
    finding.event = death.activity.event;
    if (death.activity.server != nobody) finding.servers = {death.activity.server};
    return finding;
}

}  // namespace whitewater::workers
