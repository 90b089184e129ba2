// Loads a shared object, and checks its adapter.
#include "scenarios/programs/shared_object.hpp"

#include <dlfcn.h>
#include <fmt/format.h>

#include <filesystem>

#include "raft/guest/adapter.hpp"

namespace whitewater::programs {

namespace {

// The loader would look for a name without a slash in the library path, and not in this folder.
std::string path_for_loader(const std::string& file) {
    return std::filesystem::absolute(file);
}

// `object` is the loader's result for the file.
Result<const ww_raft*> adapter_in(void* object, const std::string& file) {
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

}  // namespace

Result<const ww_raft*> load_shared_object(const std::string& file) {
    return adapter_in(dlopen(path_for_loader(file).c_str(), RTLD_NOW | RTLD_LOCAL), file);
}

Result<const ww_raft*> load_shared_object_apart(const std::string& file) {
    return adapter_in(dlmopen(LM_ID_NEWLM, path_for_loader(file).c_str(), RTLD_NOW), file);
}

}  // namespace whitewater::programs
