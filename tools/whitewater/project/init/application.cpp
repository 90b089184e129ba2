// Plans the test of a whole server in Go, or of a state machine.
#include "tools/whitewater/project/init/application.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/text.hpp"
#include "tools/whitewater/support/early_exit.hpp"

namespace whitewater::tools::init {

namespace fs = std::filesystem;

namespace {

constexpr const char* advice_on_requests =
    "The test needs a get and a put, because it checks what clients read. If your server has no "
    "keys and values, map them to something that it has, such as rows or documents.";

// Returns the sentence that tells a server in Go how to obey a scenario's settings for snapshots.
const char* how_to_force_snapshots(const RaftDependency& library) {
    if (library.adapter == "@hashicorp")
        return "In raft.Config, set SnapshotThreshold to machine.SnapshotEvery unless that is 0, "
               "TrailingLogs to machine.Keep, and SnapshotInterval to a second.";
    if (library.adapter == "@etcd")
        return "Call CreateSnapshot after machine.SnapshotEvery entries unless that is 0, and let "
               "Compact leave machine.Keep entries.";
    return "Take one after machine.SnapshotEvery entries unless that is 0, and leave machine.Keep "
           "entries in the log.";
}

// Returns what `init` tells the owner of a whole server, without any files. `library` has no name
// if the server imports no Raft that we know. The caller may replace the first step.
NewProject advice_for_go_server(const RaftDependency& library, const std::string& adapter) {
    NewProject project{
        .about =
            "Whitewater can test your server end to end, with its own storage and network code. It "
            "is NOT tested until you connect it.",
        .next_steps = {fmt::format(
                           "In {}, start your server, and report its role. If that is the wrong "
                           "program, move the file, and change `build` in whitewater.toml.",
                           adapter),
                       fmt::format("Pass requests on in Execute. {}", advice_on_requests),
                       fmt::format("Force snapshots, because runs are too short to reach the usual "
                                   "thresholds. {} Then declare ww.SupportsSnapshots.",
                                   how_to_force_snapshots(library)),
                       "Run 'whitewater test', and commit these files."},
        .guide = "storage.md#end-to-end-tests"};
    if (!library.name.empty())
        project.about =
            fmt::format("This looks like an application of {}. {}", library.name, project.about);
    if (library.adapter == "@hashicorp")
        project.about +=
            " To test only your FSM, which takes far less work, run 'whitewater init "
            "--kind service'.";
    return project;
}

}  // namespace

NewProject project_for_go_server(const GoPackages& packages) {
    if (go_module().empty()) refuse(missing_go_module());
    const RaftDependency library = raft_imported_by(packages).value_or(RaftDependency{});
    const std::string program = folder_of_server(packages, library.name);
    const bool has_program = !program.empty() && fits_in_settings(program);
    // The adapter goes into the server's own package. If there is none, or its path can't be quoted
    // in whitewater.toml, the adapter gets a new program.
    const fs::path folder = has_program ? program : "whitewater/_adapter";
    const fs::path adapter = (folder / "whitewater.go").lexically_normal();
    NewProject project = advice_for_go_server(library, adapter);

    TextPairs templates;  // each file to write, and its source in guests/
    const bool has_adapter = has_any(source_text(adapter), {"whole.Main("});
    if (has_adapter)
        project.about = fmt::format(
            "{} already connects your server. Check it against these steps.", adapter.string());
    else
        templates.emplace_back(adapter, "skeletons/server.go.in");
    if (!has_program && !has_adapter) {
        templates.emplace_back(folder / "main.go", "skeletons/server_main.go.in");
        project.next_steps.front() = fmt::format(
            "Found no program that runs your server, so start it in {}/main.go. Report its role in "
            "whitewater.go beside that file. To test only a log store, read 'Real storage' in the "
            "guide instead.",
            folder.string());
    }
    const std::string quoted_library = library.name.empty() ? "" : '"' + library.name + '"';
    project.files =
        changed_copies(templates, {{"{library}", quoted_library}, {"{module}", go_module()}});
    std::error_code none;
    if (!fs::exists("whitewater/.gitignore", none))
        project.files.emplace_back("whitewater/.gitignore", "/server\n");
    // Without "./", Go would take the folder for an import path.
    const fs::path package = folder == "." ? folder : "." / folder;
    return with_settings(project, "server", {{"{package}", package}, {"{seeds}", "20"}});
}

// The project gets a copy of the package, so that its CI needs nothing but `go test`.
NewProject project_for_go_fsm(const GoPackages& packages) {
    if (go_module().empty()) refuse(missing_go_module());
    const auto found =
        std::ranges::find_if(packages, [](const auto& entry) { return !entry.second.fsm.empty(); });
    if (found == packages.end())
        refuse("--kind", "no type of this module has the method Apply(*raft.Log)");
    const GoPackage& package = found->second;
    const std::string test = (fs::path(package.folder) / "whitewater_test.go").lexically_normal();
    TextPairs templates{{test, "skeletons/fsm_test.go.in"}};
    for (const std::string name : {"fsmtest.go", "object.go", "report.go", "trial.go"})
        templates.emplace_back("whitewater/fsmtest/" + name, "go/fsmtest/" + name);
    const TextPairs files = changed_copies(
        templates,
        {{"{module}", go_module()}, {"{package}", package.name}, {"{type}", package.fsm}});
    return NewProject{
        .files = files,
        .about = fmt::format("Your FSM {} is NOT tested until you finish its test.", package.fsm),
        .next_steps = {"Run 'go get pgregory.net/rapid@v1.3.0 github.com/davecgh/go-spew@v1.1.1'.",
                       fmt::format("Fill in the three TODOs of {}.", test),
                       "Run 'go test ./...', and commit these files."},
        .guide = "services.md#go"};
}

NewProject project_for_state_machine(const RaftDependency& library) {
    const NewProject project{
        .about = fmt::format("This looks like an application of {}. Your server is NOT tested yet: "
                             "these settings run only that library. End-to-end tests need a server "
                             "in Go, but Whitewater can test your state machine and its snapshots.",
                             library.name),
        .next_steps =
            {"Run 'whitewater init --own-adapter', to copy the library's adapter.",
             fmt::format("In the copy, let your code apply the commands and answer the clients. {}",
                         advice_on_requests),
             "Force snapshots, because runs are too short to reach the usual thresholds. Save your "
             "state whenever Whitewater asks the adapter for a snapshot. In a scenario, write "
             "'raft snapshot-every 10' and 'raft keep 0'.",
             "Run 'whitewater test', and commit these files."},
        .guide = "storage.md#your-own-state-machine"};
    return with_settings(project, "application",
                         {{"{adapter}", library.adapter},
                          {"{library}", library.name},
                          {"{known_bugs}", known_bugs_of(library.adapter)},
                          {"{seeds}", "100"}});
}

}  // namespace whitewater::tools::init
