// Probes files and folders. `compare` has made given/kept, given/changed, and given/removed, and
// each holds "real".
#include <dirent.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <atomic>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <set>
#include <thread>

#include "tests/tools/kits/cpp/calls/probes.hpp"

namespace probes {

namespace {

std::string listing_of(DIR* folder) {
    std::set<std::string> names;
    while (const dirent* const entry = readdir(folder)) names.insert(entry->d_name);
    closedir(folder);
    std::string text;
    for (const std::string& name : names) text += name + ",";
    return text;
}

}  // namespace

// LogCabin does this when it starts, and when it saves a snapshot.
PROBE(folders_by_descriptor) {
    seen.result(mkdir("storage", 0755));
    seen.result(fsync(open("storage/..", O_RDONLY)));
    const int top = open("storage", O_RDONLY | O_DIRECTORY);
    seen.result(mkdirat(top, "server1", 0755));
    seen.result(mkdirat(top, "server1", 0755));
    const int server = openat(top, "server1", O_RDONLY | O_DIRECTORY);
    seen.result(flock(openat(server, "lock", O_CREAT, 0644), LOCK_EX | LOCK_NB));
    seen.result(fsync(make_file("partial", "state", server)));
    seen.result(renameat(server, "partial", server, "snapshot"));
    seen.text(listing_of(fdopendir(dup(server))));
    const int snapshot = openat(server, "snapshot", O_RDONLY);
    seen.text(static_cast<const char*>(mmap(nullptr, 5, PROT_READ, MAP_SHARED, snapshot, 0)));
    seen.result(unlinkat(server, "snapshot", 0));
    seen.result(unlinkat(server, "snapshot", 0));
}

PROBE(path_errors) {
    const int file = make_file("plain", "");
    seen.result(mkdirat(AT_FDCWD, "missing/inner", 0700));
    seen.result(mkdirat(AT_FDCWD, "plain/inner", 0700));
    seen.result(mkdirat(file, "inner", 0700));
    seen.result(mkdirat(99, "inner", 0700));
    seen.result(mkdir("", 0700));
    seen.result(open("plain", O_CREAT | O_EXCL, 0600));
    seen.result(open("plain", O_DIRECTORY));
    seen.result(open("given", O_WRONLY));
    seen.text(read_text(open("given", O_RDONLY)));
    seen.result(unlink("given"));
    seen.result(rmdir("given"));
    seen.result(rmdir("plain"));
    seen.result(rename("plain", "given"));
    seen.result(rename("missing", "other"));
    seen.result(access("plain", 8));
    seen.result(access(std::string(300, 'x').c_str(), F_OK));
    seen.result(access(std::string(5'000, '/').c_str(), F_OK));
    struct stat status{};
    seen.result(fstatat(AT_FDCWD, "", &status, AT_EMPTY_PATH));
    seen.result(fstatat(AT_FDCWD, "plain", &status, 1));
}

PROBE(slashes_and_dots) {
    make_file("leaf", "");
    seen.result(mkdir("branch/", 0700));
    for (const char* path : {"leaf/", "leaf/../leaf", "missing/../leaf", "branch/../leaf"})
        seen.success(open(path, O_RDONLY));
    seen.result(open("new/", O_CREAT, 0600));
    seen.result(unlink("leaf/"));
    seen.result(open("leaf/", O_CREAT, 0600));
    seen.result(mkdir("leaf/", 0700));
    seen.result(rename("leaf", "new/"));
    seen.result(rename("leaf/", "new"));
    seen.result(rename("branch/.", "new"));
    for (const char* path : {".", "branch/.", "branch/./", "branch/.."}) seen.result(rmdir(path));
    seen.result(rename("branch", "twig/"));
    seen.result(rmdir("twig/"));
}

PROBE(positions_and_sizes) {
    const int file = make_file("sized", "abcdef");
    seen.result(pwrite(file, "X", 1, 1));
    seen.result(ftruncate(file, 4));
    seen.result(write(open("sized", O_WRONLY | O_APPEND), "!", 1));
    seen.result(lseek(file, 0, SEEK_CUR));
    seen.text(content_of("sized"));
    seen.result(write(open("sized", O_RDONLY), "x", 1));
    struct stat status{};
    seen.result(stat("sized", &status));
    seen.result(status.st_size);
    seen.result(status.st_mode);
    seen.result(access("sized", R_OK | W_OK));
    seen.result(unlink("sized"));
    seen.result(static_cast<long>(status_of(file).st_nlink));
    lseek(file, 0, SEEK_SET);
    seen.text(read_text(file));
}

PROBE(changes_to_real_files) {
    seen.text(content_of("given/kept"));
    seen.result(write(open("given/changed", O_WRONLY | O_APPEND), " and more", 9));
    seen.text(content_of("given/changed"));
    seen.result(rename("given/removed", "given/moved"));
    seen.text(content_of("given/removed"));
    seen.text(content_of("given/moved"));
    seen.text(listing_of(opendir("given")));
}

PROBE(rename_a_folder) {
    mkdir("before", 0700);
    const int folder = open("before", O_RDONLY);
    make_file("before/first", "1");
    seen.result(rename("before", "before/inner"));
    seen.result(rename("before", "after"));
    make_file("second", "2", folder);
    seen.text(listing_of(opendir("after")));
    seen.text(content_of("before/first"));
    for (const char* path : {"after", "after/first", "after/second", "after"})
        seen.result(std::remove(path));
}

PROBE(temporary_files) {
    std::string name = "temporary-XXXXXX";
    seen.fact(mkdtemp(name.data()) != nullptr);
    char* const whole_path = realpath(name.c_str(), nullptr);
    seen.fact(whole_path != nullptr);
    std::free(whole_path);
    std::FILE* const nameless = std::tmpfile();
    seen.result(std::fputc('x', nameless));
    seen.result(std::fclose(nameless));
    const int direct = open(P_tmpdir, O_TMPFILE | O_RDWR, 0600);
    seen.result(write(direct, "x", 1));
    seen.result(static_cast<long>(status_of(direct).st_nlink));
    seen.result(open(P_tmpdir, O_TMPFILE | O_RDONLY, 0600));
}

PROBE(locks_of_files) {
    const int first = make_file("locked", ""), second = open("locked", O_RDONLY);
    seen.result(flock(first, LOCK_SH));
    seen.result(flock(second, LOCK_SH | LOCK_NB));
    seen.result(flock(second, LOCK_EX | LOCK_NB));
    seen.result(flock(dup(first), LOCK_EX | LOCK_NB));
    seen.result(flock(second, LOCK_SH | LOCK_NB));
    seen.result(flock(first, 0));
    seen.result(flock(open(".", O_RDONLY), LOCK_SH));
}

PROBE(lock_waits_for_a_close) {
    const int first = make_file("awaited", ""), second = open("awaited", O_RDONLY);
    flock(first, LOCK_EX);
    std::atomic<bool> is_released = false;
    std::thread holder([&] {
        usleep(2'000);
        is_released = true;
        close(first);
    });
    seen.result(flock(second, LOCK_EX));
    seen.fact(is_released);
    holder.join();
}

PROBE(devices) {
    seen.result(write(open("/dev/null", O_WRONLY | O_CREAT | O_TRUNC, 0600), "x", 1));
    seen.text(content_of("/dev/null"));
    seen.result(static_cast<long>(content_of("/dev/urandom").size()));
    seen.result(write(open("/dev/urandom", O_WRONLY), "x", 1));
    seen.result(write(open("/dev/full", O_WRONLY), "x", 1));
    seen.result(fsync(open("/dev/null", O_WRONLY)));
}

// The kit's own descriptors have other numbers than the server's.
PROBE(links_to_descriptors) {
    const std::string link = "/proc/self/fd/" + std::to_string(make_file("linked", "abc"));
    std::string target(PATH_MAX, ' ');
    target.resize(std::max(0L, readlink(link.c_str(), target.data(), target.size())));
    seen.text(content_of(target.c_str()));
    seen.text(content_of(link.c_str()));
    const std::string in_folder = "/dev/fd/" + std::to_string(open(".", O_PATH)) + "/linked";
    seen.text(content_of(in_folder.c_str()));
    seen.result(access("/dev/fd/20", F_OK));
}

// /dev/fd is a link to a folder in /proc, which has "status" beside it.
PROBE(parent_of_symbolic_link) {
    seen.result(access("/dev/fd/../status", F_OK));
}

// `compare` holds this lock.
PROBE(lock_of_another_program) {
    seen.result(flock(open("given/kept", O_RDONLY), LOCK_EX | LOCK_NB));
}

PROBE(description_of_the_machine) {
    seen.success(open("/proc/cpuinfo", O_RDONLY));
}

PROBE(writable_mapping) {
    const int file = make_file("mapped", "x");
    seen.fact(mmap(nullptr, 1, PROT_WRITE, MAP_SHARED, file, 0) != MAP_FAILED);
}

// No crash touches this file, even if the server has a disk.
PROBE(mapping_made_writable) {
    const int file = open(P_tmpdir, O_TMPFILE | O_RDWR, 0600);
    write(file, "x", 1);
    seen.result(mprotect(mmap(nullptr, 1, PROT_READ, MAP_SHARED, file, 0), 1, PROT_WRITE));
}

PROBE(symbolic_link) {
    seen.result(symlink("given", "link"));
}

}  // namespace probes
