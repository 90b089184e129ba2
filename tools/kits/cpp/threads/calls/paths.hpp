// The calls that name a file by its path. Each takes the arguments of the variant that ends in
// "at".
#pragma once

#include <fcntl.h>

#include <threads/kernel.hpp>

namespace ww::threads {

// These answer openat, newfstatat, faccessat, readlinkat, fchmodat, mkdirat, unlinkat, renameat,
// and linkat.
long open_path(const SystemCall& call);
long describe_path(const SystemCall& call);
long check_access(const SystemCall& call);
long read_link(const SystemCall& call);
long change_mode_of_path(const SystemCall& call);
long make_folder(const SystemCall& call);
long remove_path(const SystemCall& call);
long rename_path(const SystemCall& call);
long link_path(const SystemCall& call);
// Answers statx.
long describe_path_in_detail(const SystemCall& call);
// Answers statfs, as if that had such a variant.
long describe_volume(const SystemCall& call);

// Answers an older call, such as mkdir, which lacks the folder in front of its path. It has `count`
// arguments, and `flags` follow those.
template <long (*answer)(const SystemCall&), std::size_t count, int flags = 0>
long in_working_folder(const SystemCall& call) {
    SystemCall newer{call.number, {AT_FDCWD}};
    for (std::size_t i = 0; i < count; ++i) newer.arguments[i + 1] = call.arguments[i];
    newer.arguments[count + 1] = flags;
    return answer(newer);
}

// Answers rename or link, which have two paths.
template <long (*answer)(const SystemCall&)>
long both_in_working_folder(const SystemCall& call) {
    return answer({call.number, {AT_FDCWD, call.arguments[0], AT_FDCWD, call.arguments[1]}});
}

// These answer truncate and getcwd, with their own arguments.
long truncate_path(const SystemCall& call);
long tell_working_folder(const SystemCall& call);

}  // namespace ww::threads
