// A single server with files, for the test `host`. It makes the calls that PROBE names when a
// client first proposes something, and prints their results.
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cassert>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <utility>
#include <whitewater.hpp>

namespace host_probes {

bool is_chosen(const std::string& probe) {
    const char* const chosen = std::getenv("PROBE");
    return chosen != nullptr && chosen == probe;
}

void print(const std::string& call, long result) {
    const std::string text = result < 0 ? strerrorname_np(errno) : std::to_string(result);
    std::printf("%s gives %s\n", call.c_str(), text.c_str());
}

const int early_file = is_chosen("outside") ? open("early.txt", O_WRONLY | O_CREAT, 0600) : -1;

void use_file(const std::string& path) {
    const int file = open(path.c_str(), O_RDWR);
    char byte = 0;
    for (const char* count : {"first", "second"}) {
        print(path + ": the " + count + " read", pread(file, &byte, 1, 0));
        print(path + ": the " + count + " write", pwrite(file, "12345678", 8, 4));
        print(path + ": the " + count + " sync", fsync(file));
    }
    print(path + ": a new name", link(path.c_str(), (path + ".link").c_str()));
}

void write_outside() {
    const std::string folder = std::getenv("OUTSIDE");
    print("create", open((folder + "/new.txt").c_str(), O_WRONLY | O_CREAT, 0600));
    print("truncate", truncate((folder + "/early.txt").c_str(), 9));
    print("unlink", unlink((folder + "/early.txt").c_str()));
    print("mkdir", mkdir((folder + "/new").c_str(), 0700));
    print("rename", rename("log/1", (folder + "/moved").c_str()));
    print("write", write(early_file, "x", 1));
    print("climb", open("../whitewater-escape", O_WRONLY | O_CREAT, 0600));
}

void end_process(ww::Host& host) {
    print("write", write(open("meta", O_WRONLY), "x", 1));
    if (is_chosen("halt")) host.halt("on purpose");
    if (is_chosen("throw")) throw std::runtime_error("on purpose");
    if (is_chosen("abort")) std::abort();
    if (is_chosen("exit")) std::exit(1);
    if (is_chosen("signal")) *static_cast<volatile int*>(nullptr) = 1;
    assert(!is_chosen("assert"));
}

class Storing : public ww::Server {
  public:
    Storing(ww::Host& host, const ww::Start& start) : host_(host), term_(start.incarnation) {
        std::filesystem::create_directory("log");
        for (const char* path : {"log/1", "meta"}) std::ofstream(path) << "abcd";
        if (is_chosen("no_recovery")) return;
        if (is_chosen("early_write")) host.store().persist({term_, 1}, [] {});
        if (is_chosen("two_recoveries")) recover();
        recover();
        host.store().persist({term_, 1, term_, {{term_, "", ww::EntryKind::noop}}}, [] {});
    }

    void on_propose(ww::RequestId request, const std::string& /*command*/) override {
        host_.refuse(request);
        if (std::exchange(has_probed_, true)) return;
        if (is_chosen("faults")) {
            use_file("log/1");
            use_file("meta");
        } else if (is_chosen("outside")) {
            write_outside();
        } else if (is_chosen("address")) {
            std::printf("the heap is at %p\n", std::malloc(1'000));
        } else if (is_chosen("right_entry") || is_chosen("wrong_entry")) {
            const ww::Term term = is_chosen("right_entry") ? 1 : 2;
            host_.store().load(1, [&] { return ww::Entry{term, "", ww::EntryKind::noop}; });
        } else {
            end_process(host_);
        }
    }

    void on_shutdown() override { std::puts("it closes its store"); }
    ww::Status status() override { return {ww::Role::leader, term_}; }

  private:
    // Each earlier start has voted for itself, and has appended a no-op.
    void recover() {
        ww::Save found{term_ - 1, term_ > 1 ? 1U : 0U, 1};
        found.entries.reserve(term_);
        for (ww::Term term = 1; term < term_; ++term)
            found.entries.push_back({term, "", ww::EntryKind::noop});
        host_.store().recover([&] {
            if (std::ifstream("meta").get() != 'a') throw std::runtime_error("a fault has hit");
            return found;
        });
    }

    ww::Host& host_;
    ww::Term term_;
    bool has_probed_ = false;
};

}  // namespace host_probes

const ww_raft* whitewater_raft() {
    return ww::describe<host_probes::Storing>(
        {"storing", "1", WW_SUPPORTS_FILES | WW_SUPPORTS_SHUTDOWN});
}
