// Loads a shared object, and checks its adapter.
#include "scenarios/adapters/shared_object.hpp"

#include <dlfcn.h>
#include <fmt/format.h>
#include <gnu/lib-names.h>
#include <pthread.h>

#include <climits>
#include <filesystem>
#include <fstream>

#include "raft/guest/adapter.hpp"

namespace whitewater::adapters {

namespace {

// The loader would look for a name without a slash in the library path, and not in this folder.
std::string path_for_loader(const std::string& file) {
    return std::filesystem::absolute(file);
}

// AddressSanitizer ends the process if it is loaded late, so we must notice it before. The names
// that an object imports are near its beginning.
bool lacks_address_sanitizer(const std::string& file) {
    constexpr const char* symbol = "__asan_init";
    std::string beginning(256 << 10, '\0');
    std::ifstream(file).read(beginning.data(), std::ssize(beginning));
    return beginning.contains(std::string(1, '\0') + symbol + '\0') &&
           dlsym(RTLD_DEFAULT, symbol) == nullptr;
}

// `object` is the loader's result for the file.
Result<const ww_raft*> adapter_in(void* object, const std::string& file) {
    if (object == nullptr)
        return about("--raft", fmt::format("cannot load {}: {}", file, dlerror()));
    const auto adapter = reinterpret_cast<const ww_raft* (*)()>(dlsym(object, "whitewater_raft"));
    if (adapter == nullptr)
        return about(
            "--raft",
            file + " has no function whitewater_raft(); in Rust, whitewater::export! defines it");
    const ww_raft* raft = adapter();
    if (const std::string problem = raft::guest::Adapter::problem_with(raft); !problem.empty())
        return about("--raft", fmt::format("{}: {}", file, problem));
    if ((raft->needs & WW_NEEDS_NEW_PROCESS) != 0)
        return about("--raft",
                     file + ": WW_NEEDS_NEW_PROCESS works only for a program, with --raft-command");
    // Version 1 can't declare WW_NEEDS_NEW_IDS, so the harness might break what its Raft relies on.
    if (raft->header_version == 1 && (raft->supports & WW_SUPPORTS_MEMBERSHIP) != 0)
        return about(
            "--raft",
            file +
                ": version 1 of whitewater.h is too old for changes of members; build it again, "
                "with WW_NEEDS_NEW_IDS if a removed server can't return");
    return raft;
}

}  // namespace

Result<const ww_raft*> load_shared_object(const std::string& file) {
    if (lacks_address_sanitizer(file))
        return about(
            "--raft",
            file +
                " was built with AddressSanitizer, which must be loaded first; set LD_PRELOAD=$(cc "
                "-print-file-name=libasan.so) and ASAN_OPTIONS=detect_leaks=0");
    return adapter_in(dlopen(path_for_loader(file).c_str(), RTLD_NOW | RTLD_LOCAL), file);
}

// The object gets its own C library, which numbers the keys of pthread_key_create() from 0 again.
// But a thread has only one table for their values. So the old version's key 0 would read the
// buffer that the new version has stored under its key 0. To prevent that, this uses up the lower
// half of the second library's keys, before any constructor of the object can ask for one.
Result<const ww_raft*> load_shared_object_apart(const std::string& file) {
    void* const c_library = dlmopen(LM_ID_NEWLM, LIBC_SO, RTLD_NOW);
    Lmid_t its_namespace = 0;
    if (c_library == nullptr || dlinfo(c_library, RTLD_DI_LMID, &its_namespace) != 0)
        return adapter_in(nullptr, file);
    const auto create_key =
        reinterpret_cast<decltype(&pthread_key_create)>(dlsym(c_library, "pthread_key_create"));
    pthread_key_t unused = 0;
    for (int i = 0; create_key != nullptr && i < PTHREAD_KEYS_MAX / 2; ++i)
        create_key(&unused, nullptr);
    return adapter_in(dlmopen(its_namespace, path_for_loader(file).c_str(), RTLD_NOW), file);
}

}  // namespace whitewater::adapters
