// Follows a path name by name, with the errors of Linux.
#include <sys/syscall.h>
#include <unistd.h>

#include <charconv>
#include <climits>
#include <threads/calls/mounts.hpp>
#include <threads/endings.hpp>
#include <threads/files/named_path.hpp>
#include <threads/files/open_files.hpp>

namespace ww::threads {

namespace {

// Goes on from `named` to one more name. Only "." and ".." need to look at the folder, as in
// "missing/../log", because they leave no trace in the path that a volume gets.
void follow_name(NamedPath& named, std::string_view name) {
    named.last_name = name;
    if (name.size() > NAME_MAX) named.error = -ENAMETOOLONG;
    if (named.ends_with_dots()) {
        const PathEntry folder = entry_at(named, 0);
        named.error = folder.error == 0 && !folder.is_folder() ? -ENOTDIR : folder.error;
    }
    // After a symbolic link, ".." leads to the parent of its target.
    if (name == ".." && S_ISLNK(entry_at(named, AT_SYMLINK_NOFOLLOW).status.st_mode)) {
        const KernelDescriptor folder(
            call_kernel({SYS_open, {as_argument(named.path.c_str()), O_PATH}}));
        named.path = folder.target();
    }
    named.path = absolute_path(named.path, name);
}

}  // namespace

NamedPath path_in(const SystemCall& call, std::size_t position) {
    if (call.arguments[position + 1] == 0) return {-EFAULT, ""};
    std::string_view rest = call.pointer<const char>(position + 1);
    if (rest.empty()) return {-ENOENT, ""};
    if (rest.size() >= PATH_MAX) return {-ENAMETOOLONG, ""};
    NamedPath named{0, rest.front() == '/' ? "/" : working_folder()};
    if (rest.front() != '/' && call.integer(position) != AT_FDCWD)
        named.error = find_open_folder(call.integer(position), named.path);
    const bool ends_with_slash = rest.back() == '/';
    while (named.error == 0 && !rest.empty()) {
        const std::string_view name = rest.substr(0, rest.find('/'));
        rest.remove_prefix(std::min(name.size() + 1, rest.size()));
        if (name.empty()) continue;
        if (const auto folder = descriptor_named(named.path)) named = path_of_descriptor(*folder);
        if (named.error == 0) follow_name(named, name);
    }
    named.ends_with_slash = ends_with_slash;
    return named;
}

PathEntry entry_at(const NamedPath& named, int flags) {
    if (named.error != 0) return failed_entry(named.error);
    // The real kernel has other descriptors with these numbers.
    if (const std::optional<int> number = descriptor_named(named.path); number && flags == 0) {
        if (open_entry_at(*number)) return entry_at(path_of_descriptor(*number), 0);
        const std::shared_ptr<Descriptor> other = descriptor_at(*number);
        return other ? PathEntry{0, other->status(), nullptr} : failed_entry(-ENOENT);
    }
    // A slash at the end asks for a folder, and so it also follows a symbolic link.
    PathEntry entry = volume_of(named.path).look_up(named.path, named.ends_with_slash ? 0 : flags);
    const bool is_no_folder = entry.error == 0 && !entry.is_folder();
    return named.ends_with_slash && is_no_folder ? failed_entry(-ENOTDIR) : entry;
}

std::optional<int> descriptor_named(std::string_view path) {
    if (path == "/dev/stdin") return STDIN_FILENO;
    if (path == "/dev/stdout") return STDOUT_FILENO;
    if (path == "/dev/stderr") return STDERR_FILENO;
    for (const std::string_view folder : {"/proc/self/fd/", "/dev/fd/"}) {
        if (path.substr(0, folder.size()) != folder) continue;
        int number = 0;
        const char* const end = path.data() + path.size();
        if (std::from_chars(path.data() + folder.size(), end, number).ptr == end) return number;
    }
    return std::nullopt;
}

NamedPath path_of_descriptor(int number) {
    if (!descriptor_or_path_at(number)) return {-ENOENT, ""};
    const std::shared_ptr<OpenEntry> file = open_entry_at(number);
    if (!file || file->status().st_nlink == 0) refuse_call("for a descriptor that has no path");
    return {0, file->link_target()};
}

}  // namespace ww::threads
