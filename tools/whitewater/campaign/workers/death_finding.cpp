// Finds the words for the death of a worker.
#include "tools/whitewater/campaign/workers/death_finding.hpp"

#include <fmt/format.h>

#include <csignal>
#include <cstring>

namespace whitewater::tools {

using scenarios::Finding;
using scenarios::Verdict;

namespace {

// Returns " while n2 handled an append_entries from n3", or "" if no server's code was running.
std::string circumstances(const Activity& activity) {
    if (activity.server == nobody) return {};
    const std::string peer = activity.peer == nobody ? "" : " from " + name_of(activity.peer);
    return fmt::format(" while {} {}{}", name_of(activity.server), activity.call.view(), peer);
}

// Returns the same without the names of the nodes.
std::string circumstances_for_signature(const Activity& activity) {
    if (activity.server == nobody) return {};
    return fmt::format(" while a server {}", activity.call.view());
}

void describe_signal(const Death& death, Finding& finding) {
    const FailedAssertion& assertion = death.activity.assertion;
    if (death.code == SIGKILL) {
        finding.verdict = Verdict::internal_error;
        finding.name = finding.signature = "lost";
        finding.sentence =
            "this seed has no result: its process was killed, perhaps because memory ran out";
    } else if (death.code == SIGABRT && !assertion.expression.view().empty()) {
        const std::string failed = fmt::format(
            "assertion `{}` failed in {}", assertion.expression.view(), assertion.function.view());
        finding.name = "assertion";
        finding.sentence = fmt::format("{} ({}:{}){}", failed, assertion.file.view(),
                                       assertion.line, circumstances(death.activity));
        finding.signature = fmt::format("{} ({})", failed, assertion.file.view());
    } else {
        const char* signal = ::strsignal(death.code);
        finding.name = "crash";
        finding.sentence =
            fmt::format("the process crashed{}: {}", circumstances(death.activity), signal);
        finding.signature =
            fmt::format("crash{}: {}", circumstances_for_signature(death.activity), signal);
    }
}

void describe_exit(const Death& death, Finding& finding) {
    finding.name = "exit";
    finding.sentence = fmt::format("the process exited with code {}{}, before the end of the run",
                                   death.code, circumstances(death.activity));
    finding.signature = "exit" + circumstances_for_signature(death.activity);
}

void describe_hang(const Death& death, Finding& finding) {
    finding.name = "hang";
    finding.sentence = fmt::format("an event did not end{}, so the process was killed",
                                   circumstances(death.activity));
    finding.signature = "hang" + circumstances_for_signature(death.activity);
}

}  // namespace

Finding finding_of(const Death& death) {
    Finding finding;
    finding.verdict = Verdict::safety;
    finding.at = death.activity.now;
    finding.event = death.activity.event;
    switch (death.cause) {
        case Death::Cause::signal:
            describe_signal(death, finding);
            break;
        case Death::Cause::exit:
            describe_exit(death, finding);
            break;
        case Death::Cause::hang:
            describe_hang(death, finding);
            break;
        case Death::Cause::stopped:
            finding.verdict = Verdict::interrupted;
            finding.name = finding.signature = "interrupted";
            finding.sentence = fmt::format("interrupted at {}", to_text(death.activity.now));
            break;
    }
    return finding;
}

}  // namespace whitewater::tools
