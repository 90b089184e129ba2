// Probes what stores do with their files. Those whose names begin with `disk_` need the simulated
// disk.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "tests/tools/kits/cpp/calls/probes.hpp"

namespace probes {

namespace {

namespace fs = std::filesystem;

// Returns all bytes of a file, with '0' for a zero.
std::string bytes_in(const fs::path& path) {
    std::ostringstream all;
    all << std::ifstream(path).rdbuf();
    std::string bytes = all.str();
    for (char& byte : bytes) byte = byte == '\0' ? '0' : byte;
    return "[" + bytes + "]";
}

std::string tree_below(const fs::path& folder) {
    std::set<std::string> paths;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder))
        paths.insert(entry.path().string() + (entry.is_directory() ? "/" : ""));
    std::string text;
    for (const std::string& path : paths) text += path + ",";
    return text;
}

long links_of(int file) {
    return static_cast<long>(status_of(file).st_nlink);
}

}  // namespace

PROBE(buffers_of_stdio) {
    std::FILE* const file = std::fopen("buffered", "w+");
    seen.result(std::fprintf(file, "term %d", 12));
    seen.text(bytes_in("buffered"));
    seen.result(std::fflush(file));
    seen.result(fdatasync(fileno(file)));
    seen.result(std::fseek(file, -2, SEEK_END));
    seen.result(std::fputc('3', file));
    seen.result(std::ftell(file));
    std::rewind(file);
    int term = 0;
    seen.result(std::fscanf(file, "term %d", &term));
    seen.result(term);
    seen.fact(std::feof(file) != 0);
    seen.result(std::fclose(file));
    std::FILE* const appended = std::fopen("buffered", "a");
    std::fputs("!", appended);
    seen.result(std::ftell(appended));
    std::fclose(appended);
    seen.text(bytes_in("buffered"));
    seen.fact(std::fopen("buffered", "wx") == nullptr);
}

PROBE(buffers_of_streams) {
    std::ofstream("streamed") << std::string(20'000, 'a') << "end";
    std::fstream both("streamed", std::ios::in | std::ios::out);
    seen.result(both.rdbuf()->in_avail());
    both.seekp(19'999) << 'b' << std::flush;
    std::string rest;
    both.seekg(-5, std::ios::end) >> rest;
    seen.text(rest);
    std::ofstream("streamed", std::ios::app) << "more";
    seen.result(std::ifstream("streamed", std::ios::ate).tellg());
    const std::ofstream emptied("streamed");
    seen.text(bytes_in("streamed"));
    seen.fact(std::ofstream("missing/streamed").fail());
}

PROBE(filesystem_library) {
    seen.fact(fs::create_directories("tree/inner/deep"));
    seen.fact(fs::create_directories("tree/inner"));
    std::ofstream("tree/inner/deep/file") << "abcdef";
    fs::resize_file("tree/inner/deep/file", 3);
    fs::resize_file("tree/inner/deep/file", 5);
    fs::rename("tree/inner", "tree/moved");
    seen.text(bytes_in("tree/moved/deep/file"));
    seen.result(static_cast<long>(fs::file_size("tree/moved/deep/file")));
    seen.text(tree_below("tree"));
    seen.fact(fs::canonical("tree/moved/..") == fs::current_path() / "tree");
    seen.fact(fs::equivalent("tree/moved", "./tree/moved/deep/.."));
    seen.fact(fs::is_empty("tree/moved"));
    std::error_code error;
    fs::remove("tree/moved", error);
    seen.error(error.value());
    seen.result(static_cast<long>(fs::remove_all("tree")));
    seen.fact(fs::exists("tree"));
}

PROBE(vectors_and_offsets) {
    const int file = make_file("vectors", "");
    std::string first = "ab", second = "cde";
    const iovec parts[] = {{first.data(), first.size()}, {second.data(), second.size()}};
    seen.result(writev(file, parts, 2));
    seen.result(pwritev(file, parts, 2, 7));
    seen.result(preadv(file, parts, 2, 8));
    seen.text(first + second);
    seen.result(lseek(file, -4, SEEK_CUR));
    seen.result(readv(file, parts, 2));
    seen.result(pread(file, first.data(), 1, 99));
    seen.result(pread(file, first.data(), 1, -1));
    seen.result(lseek(file, -99, SEEK_END));
    seen.result(pwrite(open("vectors", O_WRONLY | O_APPEND), "!", 1, 0));
    seen.result(pwrite(open("vectors", O_RDONLY), "!", 1, 0));
    seen.result(pread(open("vectors", O_WRONLY), first.data(), 1, 0));
    seen.result(write(open("vectors", O_WRONLY | O_DSYNC), "A", 1));
    seen.text(bytes_in("vectors"));
}

PROBE(sizes_in_advance) {
    const int file = make_file("allocated", "ab");
    seen.error(posix_fallocate(file, 0, 6));
    seen.result(fallocate(file, FALLOC_FL_KEEP_SIZE, 0, 4'096));
    seen.result(fallocate(file, 0, 0, 0));
    seen.result(ftruncate(file, -1));
    seen.result(ftruncate(open("allocated", O_RDONLY), 1));
    seen.result(truncate("given", 0));
    seen.result(truncate("missing", 0));
    seen.error(posix_fadvise(file, 0, 0, POSIX_FADV_SEQUENTIAL));
    seen.result(sync_file_range(file, 0, 0, SYNC_FILE_RANGE_WRITE));
    seen.text(bytes_in("allocated"));
    const void* const mapped = mmap(nullptr, 6, PROT_READ, MAP_SHARED, file, 0);
    write(file, "c", 1);
    seen.text(static_cast<const char*>(mapped));
}

PROBE(occupied_blocks) {
    constexpr long mebibyte = 1 << 20;
    const int file = make_file("sparse", "");
    const auto note_mebibytes = [&] { seen.result(status_of(file).st_blocks * 512 / mebibyte); };
    fallocate(file, FALLOC_FL_KEEP_SIZE, 0, 2 * mebibyte);
    note_mebibytes();
    fallocate(file, 0, mebibyte, 2 * mebibyte);
    note_mebibytes();
    ftruncate(file, mebibyte);
    note_mebibytes();
    pwrite(file, "x", 1, 3 * mebibyte);
    note_mebibytes();
    ftruncate(file, 0);
    note_mebibytes();
}

PROBE(copies_of_ranges) {
    const int source = make_file("copied", "abcdef"), target = make_file("pasted", "");
    off_t from = 1, to = 4;
    seen.result(copy_file_range(source, &from, target, nullptr, 2, 0));
    seen.result(copy_file_range(source, &from, target, &to, SIZE_MAX / 4, 0));
    seen.result(from * 10 + to);
    seen.result(copy_file_range(source, nullptr, target, nullptr, 1, 0));
    lseek(source, 0, SEEK_SET);
    seen.result(sendfile(target, source, nullptr, 1));
    const Connected ends;
    seen.result(sendfile(ends.client, source, nullptr, 99));
    seen.text(read_text(ends.server));
    seen.text(bytes_in("pasted"));
    from = 0, to = 1;
    seen.result(copy_file_range(source, &from, source, &to, 3, 0));
    seen.result(copy_file_range(source, &from, ends.client, nullptr, 1, 0));
    const int appending = open("pasted", O_WRONLY | O_APPEND);
    seen.result(copy_file_range(source, &from, appending, nullptr, 1, 0));
    seen.result(sendfile(appending, source, &from, 1));
    seen.result(sendfile(target, appending, &from, 1));
}

PROBE(disk_links) {
    const int file = make_file("original", "1");
    seen.result(link("original", "second"));
    seen.result(link("original", "second"));
    seen.result(link("missing", "third"));
    seen.result(link("given", "third"));
    seen.result(link("original", "third/"));
    seen.result(link("original", "second/"));
    seen.result(link("original/", "third"));
    seen.result(links_of(file));
    seen.result(rename("original", "second"));
    seen.result(unlink("original"));
    write(file, "2", 1);
    seen.text(bytes_in("second"));
    make_file("third", "3");
    seen.result(rename("third", "second"));
    seen.result(links_of(file));
    seen.result(write(file, "4", 1));
    seen.result(fsync(file));
    seen.text(bytes_in("second"));
    seen.result(link("second", "fourth"));  // the restart must find a file with two names
}

PROBE(disk_copies) {
    fs::create_directories("source/inner");
    std::ofstream("source/inner/file") << "abc";
    fs::permissions("source/inner/file", fs::perms::owner_all);
    fs::copy("source", "copy", fs::copy_options::recursive);
    seen.text(tree_below("copy"));
    seen.text(bytes_in("copy/inner/file"));
    seen.fact(fs::status("copy/inner/file").permissions() == fs::perms::owner_all);
    seen.fact(fs::space(".").available > 0);
}

PROBE(disk_names) {
    fs::create_directories("full/inner");
    fs::create_directories("empty");
    make_file("full/inner/file", "abc");
    seen.result(rename("empty", "full"));
    seen.result(rename("full", "full/inner/file"));
    seen.result(rename("full/inner/file", "full/inner"));
    seen.result(rename("full", "empty"));
    seen.text(tree_below("empty"));
    seen.result(open("empty/inner/file/below", O_RDONLY));
    seen.result(open(std::string(300, 'x').c_str(), O_CREAT, 0600));
    mkdir("gone", 0700);
    const int gone = open("gone", O_RDONLY);
    seen.result(rmdir("gone"));
    seen.result(mkdirat(gone, "inner", 0700));
    seen.result(fsync(gone));
}

PROBE(disk_time_of_folder) {
    mkdir("dated", 0700);
    const fs::file_time_type before = fs::last_write_time("dated");
    usleep(20'000);
    make_file("dated/file", "");
    seen.fact(fs::last_write_time("dated") > before);
}

PROBE(disk_permissions) {
    fchmod(make_file("forbidden", ""), 0400);
    seen.success(open("forbidden", O_WRONLY));
}

PROBE(disk_direct_alignment) {
    seen.result(write(open("direct", O_WRONLY | O_CREAT | O_DIRECT, 0600), "x", 1));
}

PROBE(disk_file_without_a_name) {
    seen.success(open(".", O_TMPFILE | O_RDWR, 0600));
}

PROBE(disk_mapping_made_writable) {
    const int file = make_file("protected", "x");
    seen.result(mprotect(mmap(nullptr, 1, PROT_READ, MAP_SHARED, file, 0), 1, PROT_WRITE));
}

}  // namespace probes
