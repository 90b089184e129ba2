// The calls that name a file by its path. Each takes the arguments of the variant that ends in
// "at".
#pragma once

#include <fcntl.h>

#include <threads/kernel.hpp>

namespace ww::threads {

// These answer openat, newfstatat, faccessat, readlinkat, mkdirat, unlinkat, and renameat.
long open_path(const SystemCall& call);
long describe_path(const SystemCall& call);
long check_access(const SystemCall& call);
long read_link(const SystemCall& call);
long make_folder(const SystemCall& call);
long remove_path(const SystemCall& call);
long rename_path(const SystemCall& call);

// Answers an older call, such as mkdir, which lacks the folder in front of its path. It has `count`
// arguments, and `flags` follow those.
template <long (*answer)(const SystemCall&), std::size_t count, int flags = 0>
long in_working_folder(const SystemCall& call) {
    SystemCall newer{call.number, {AT_FDCWD}};
    for (std::size_t i = 0; i < count; ++i) newer.arguments[i + 1] = call.arguments[i];
    newer.arguments[count + 1] = flags;
    return answer(newer);
}

// Answers rename, which has two paths.
long rename_in_working_folder(const SystemCall& call);

}  // namespace ww::threads
