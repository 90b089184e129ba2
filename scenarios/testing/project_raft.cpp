// Asks the program `whitewater` for the project's adapter, because only it knows how to build one.
#include "scenarios/testing/project_raft.hpp"

#include <fmt/format.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <nlohmann/json.hpp>

#include "scenarios/triage/project/project.hpp"
#include "scenarios/explain/events/words.hpp"
#include "scenarios/adapters/pipe.hpp"
#include "scenarios/adapters/shared_object.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/test_project.hpp"

namespace whitewater::test::detail {

namespace {

struct ProjectAdapter {
    const ww_raft* raft = nullptr;  // null: the project tests Whitewater's own Raft
    scenarios::RaftSource source{};
};

// Returns the standard output of the command, or nullopt if it fails.
std::optional<std::string> output_of_command(const std::string& command) {
    FILE* const pipe = ::popen(command.c_str(), "r");  // NOLINT(cert-env33-c)
    if (pipe == nullptr) return std::nullopt;
    std::string output;
    for (int byte = std::fgetc(pipe); byte != EOF; byte = std::fgetc(pipe))
        output += static_cast<char>(byte);
    return ::pclose(pipe) == 0 ? std::optional(output) : std::nullopt;
}

Result<ProjectAdapter> build_and_open(const std::string& file) {
    const Result<scenarios::Project> project = scenarios::read_project(file);
    if (!project) return project.errors();
    scenarios::RaftSource source = raft_of(project.value());
    if (source.is_empty()) return ProjectAdapter{};

    const char* const program = std::getenv("WHITEWATER");
    const std::string command =
        fmt::format("{} kit adapter {}", scenarios::shell_word(program ? program : "whitewater"),
                    scenarios::shell_word(file));
    const nlohmann::json answer =
        nlohmann::json::parse(output_of_command(command).value_or(""), nullptr, false);
    if (!answer.is_object())
        return Diagnostic{{file},
                          fmt::format("cannot build its Raft, because '{}' has failed; see the "
                                      "message above",
                                      command),
                          ""};
    if (!source.command.empty()) source.command = answer.value("command", "");
    if (answer.contains("command")) std::signal(SIGPIPE, SIG_IGN);  // its end is a finding
    const Result<const ww_raft*> raft =
        answer.contains("command") ? programs::open_pipe(answer.value("command", ""), source.file)
                                   : programs::load_shared_object(answer.value("file", ""));
    if (!raft) return raft.errors();
    return ProjectAdapter{raft.value(), source};
}

// Builds it only once for all tests of the program.
const Result<ProjectAdapter>& adapter_of_project(const std::string& file) {
    static std::map<std::string, Result<ProjectAdapter>> adapters;
    if (!adapters.contains(file)) adapters.emplace(file, build_and_open(file));
    return adapters.at(file);
}

}  // namespace

ProjectRaft::ProjectRaft() {
    const std::string file = testing::file_of_project();
    if (file.empty() || !testing::name_of_raft().empty()) return;
    const Result<ProjectAdapter>& adapter = adapter_of_project(file);
    if (!adapter) {
        for (const Diagnostic& error : adapter.errors()) mistake_ += to_text(error);
        return;
    }
    if (adapter.value().raft == nullptr) return;
    testing::use_raft(*adapter.value().raft);
    testing::raft_under_test().source = adapter.value().source;
    is_in_use_ = true;
}

ProjectRaft::~ProjectRaft() {
    if (is_in_use_) testing::use_our_raft();
}

}  // namespace whitewater::test::detail
