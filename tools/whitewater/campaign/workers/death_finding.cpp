// Finds the words for the death of a worker.
#include <fmt/format.h>

#include <csignal>
#include <cstring>
#include <utility>
#include "raft/safety/old_signatures.hpp"
#include "scenarios/runner/findings.hpp"
#include "tools/whitewater/campaign/workers/scenario_task.hpp"

namespace whitewater::tools {

using scenarios::Finding;
using scenarios::make_finding;
using scenarios::Verdict;

namespace {

// Returns " while n2 handled an append_entries from n3", or "" if no server's code was running.
std::string circumstances(const Activity& activity) {
    if (activity.server == nobody) return {};
    const std::string server = name_of(activity.server);
    std::string call(activity.call.view());
    if (call == "start") return fmt::format(" while {} started", server);
    if (call == "end_of_save") return fmt::format(" while {} handled the end of a save", server);
    if (call == "membership_change") call = "membership change";
    return fmt::format(" while {} handled {} {}{}", server,
                       call.find_first_of("aeio") == 0 ? "an" : "a", call,
                       activity.peer == nobody ? "" : " from " + name_of(activity.peer));
}

std::string word_for(int signal) {
    constexpr std::pair<int, const char*> words[] = {{SIGSEGV, "sigsegv"},
                                                     {SIGABRT, "sigabrt"},
                                                     {SIGFPE, "sigfpe"},
                                                     {SIGILL, "sigill"},
                                                     {SIGBUS, "sigbus"}};
    for (const auto& [number, word] : words)
        if (number == signal) return word;
    return fmt::format("signal_{}", signal);
}

Finding finding_for(const FailedAssertion& failed, const std::string& when) {
    const std::string expression(failed.expression.view());
    const std::string function(failed.function.view());
    const std::string file(failed.file.view());
    return make_finding(Verdict::safety,
                        scenarios::id_for("assertion.condition", function + " " + expression),
                        fmt::format("assertion `{}` failed in {} ({}:{}){}", expression, function,
                                    file, failed.line, when),
                        {expression, function, file});
}

Finding cause_of(const Death& death) {
    const Activity& activity = death.activity;
    if (death.cause == Death::Cause::stopped)
        return make_finding(Verdict::interrupted, "interrupted.by_user",
                            "interrupted at " + to_text(activity.now));
    const std::string call(activity.server == nobody ? "" : activity.call.view());
    const std::string place = call.empty() ? "between_calls" : "in_" + call;
    const std::string when = circumstances(activity);
    if (death.cause == Death::Cause::exit)
        return make_finding(
            Verdict::safety, "exit." + place,
            fmt::format("the process exited with code {}{}, before the end of the run", death.code,
                        when),
            {raft::old_circumstances(call)});
    if (death.cause == Death::Cause::hang)
        return make_finding(Verdict::safety, "hang." + place,
                            fmt::format("an event did not end{}, so the process was killed", when),
                            {raft::old_circumstances(call)});
    if (death.code == SIGKILL)
        return make_finding(
            Verdict::internal_error, "lost.killed",
            "this seed has no result: its process was killed, perhaps because memory ran out");
    if (death.code == SIGABRT && !activity.assertion.expression.view().empty())
        return finding_for(activity.assertion, when);
    const char* signal = ::strsignal(death.code);
    return make_finding(Verdict::safety, fmt::format("crash.{}_{}", word_for(death.code), place),
                        fmt::format("the process crashed{}: {}", when, signal),
                        {raft::old_circumstances(call), signal});
}

}  // namespace

Finding finding_for(const Death& death) {
    Finding finding = cause_of(death);
    finding.at = death.activity.now;
    finding.event = death.activity.event;
    if (death.activity.server != nobody) finding.servers = {death.activity.server};
    return finding;
}

}  // namespace whitewater::tools
