// An adapter that goes wrong in the way that the environment variable HOSTILE names.
#include <unistd.h>

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <stdexcept>

#include "raft/guest/whitewater.h"

// A failed assert() calls this.
extern "C" void __assert_fail(const char*, const char*, unsigned, const char*);

namespace {

struct Server {
    ww_harness* harness;
    std::uint64_t term = 0;
    std::uint64_t next_tick = 0;
};

bool goes_wrong(const char* how) {
    const char* chosen = std::getenv("HOSTILE");
    return chosen != nullptr && std::strcmp(chosen, how) == 0;
}

// Fails with one value of its first option.
void check_options(ww_harness* harness, const ww_start& from) {
    if (std::strcmp(from.options[0], "async") == 0) harness->fail(harness, "async is broken");
}

__attribute__((noinline)) void follow_null() {
    static int* volatile nowhere = nullptr;  // otherwise, the compiler removes the call
    *nowhere = 2;                            // NOLINT(clang-analyzer-core.NullDereference)
}

__attribute__((noinline)) void require(bool holds) {
    if (!holds) std::abort();
}

void* start(ww_harness* harness, const ww_start* from) {
    if (goes_wrong("options")) check_options(harness, *from);
    if (goes_wrong("start")) return nullptr;
    return new Server{harness, from->term, from->now_us + 1'000};
}

__attribute__((noinline)) void go_wrong(Server& server) {
    if (goes_wrong("other crash")) follow_null();
    require(!goes_wrong("helper"));
    if (goes_wrong("exception")) throw std::runtime_error("no entry 7");
    if (goes_wrong("last words")) {
        for (int line = 1; line <= 20'000; ++line) std::fprintf(stderr, "this is line %d\n", line);
        std::fprintf(stderr, "the log at %p is damaged\n", static_cast<void*>(&server));
        std::abort();
    }
    if (goes_wrong("crash")) *static_cast<volatile int*>(nullptr) = 1;
    if (goes_wrong("exit")) std::_Exit(0);
    if (goes_wrong("abort")) std::abort();
    if (goes_wrong("assertion")) __assert_fail("1 == 2", "hostile.c", 7, "go_wrong");
    while (goes_wrong("hang")) {
    }
    if (goes_wrong("endless actions"))
        for (;;) server.harness->refuse(server.harness, 2, 1);
    if (goes_wrong("refusal")) server.harness->refuse(server.harness, 12'345, 99);
    if (goes_wrong("failure")) server.harness->fail(server.harness, "no more memory");
    if (goes_wrong("receiver")) {
        ww_message message{};
        message.struct_size = sizeof message;
        message.to = 77;
        server.harness->send(server.harness, &message);
    }
}

void step(void* self, const ww_event* event) {
    Server& server = *static_cast<Server*>(self);
    server.next_tick = event->now_us + 10'000;
    if (event->now_us > 50'000) go_wrong(server);
}

void status(void* self, ww_status* out) {
    const Server& server = *static_cast<Server*>(self);
    out->role = WW_FOLLOWER;
    out->term = server.term;
    out->next_tick_us = server.next_tick;
}

void crash(void* self) {
    delete static_cast<Server*>(self);
}

}  // namespace

extern "C" const ww_raft* whitewater_raft() {
    static ww_raft raft{};
    raft.struct_size = sizeof raft;
    raft.header_version = goes_wrong("newer header") ? WW_HEADER_VERSION + 1 : WW_HEADER_VERSION;
    if (goes_wrong("first header") || goes_wrong("first header with members"))
        raft.header_version = 1;
    raft.supports = goes_wrong("first header with members") ? WW_SUPPORTS_MEMBERSHIP : 0;
    raft.name = "hostile";
    static const ww_option options[] = {{"storage", "sync async"}, {"cache", "off on"}};
    raft.options = options;
    raft.option_count = goes_wrong("options") ? 2 : 0;
    raft.start = start;
    raft.step = step;
    raft.status = status;
    raft.crash = crash;
    return &raft;
}
