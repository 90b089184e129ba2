// Loads a shared object, and checks its adapter.
#include "scenarios/programs/shared_object.hpp"

#include <dlfcn.h>
#include <fmt/format.h>

#include <filesystem>

#include "raft/guest/adapter.hpp"

namespace whitewater::programs {

Result<const ww_raft*> load_shared_object(const std::string& file) {
    // dlopen() would look for a name without a slash in the library path, and not in this folder.
    const std::string path = std::filesystem::absolute(file);
    void* object = dlopen(path.c_str(), RTLD_NOW | RTLD_LOCAL);
    if (object == nullptr)
        return Diagnostic{{"--raft"}, fmt::format("cannot load {}: {}", file, dlerror()), ""};
    const auto adapter = reinterpret_cast<const ww_raft* (*)()>(dlsym(object, "whitewater_raft"));
    if (adapter == nullptr)
        return Diagnostic{
            {"--raft"},
            file + " has no function whitewater_raft(); in Rust, whitewater::export! defines it",
            ""};
    const ww_raft* raft = adapter();
    if (const std::string problem = raft::guest::Adapter::problem_with(raft); !problem.empty())
        return Diagnostic{{"--raft"}, fmt::format("{}: {}", file, problem), ""};
    if ((raft->needs & WW_NEEDS_NEW_PROCESS) != 0)
        return Diagnostic{
            {"--raft"},
            file + ": WW_NEEDS_NEW_PROCESS works only for a program, with --raft-command",
            ""};
    return raft;
}

}  // namespace whitewater::programs
