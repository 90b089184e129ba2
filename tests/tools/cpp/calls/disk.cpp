// Probes what stores do with their files. Those whose names begin with `disk_` need the simulated
// disk.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "tests/tools/cpp/calls/probes.hpp"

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
    struct stat status {};
    fstat(file, &status);
    return static_cast<long>(status.st_nlink);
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

PROBE(disk_links) {
    const int file = make_file("original", "1");
    seen.result(link("original", "second"));
    seen.result(link("original", "second"));
    seen.result(link("missing", "third"));
    seen.result(link("given", "third"));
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

}  // namespace probes
