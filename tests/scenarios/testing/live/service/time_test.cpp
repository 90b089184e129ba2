// The wall clock that a service sees, and the time of its entries.
#include <pthread.h>
#include <sys/time.h>

#include <condition_variable>
#include <ctime>
#include <thread>

#include "scenarios/testing/application/referee.hpp"
#include "tests/scenarios/testing/live/service/services.hpp"

namespace whitewater::test::time_test {
namespace {

using namespace std::chrono_literals;
using std::chrono::system_clock;

constexpr std::string_view reads_clock = "id: application.reads_clock";
constexpr auto year_2000 = std::chrono::sys_days(std::chrono::year(2000) / 1 / 1);

struct Stores : Text {
    explicit Stores(std::function<std::int64_t()> read) : read_seconds(std::move(read)) {}
    std::string apply(std::string_view) override {
        return text = std::to_string(read_seconds() / 86'400);
    }
    std::function<std::int64_t()> read_seconds;
};

TEST(ServiceTime, EachWayToReadTheWallClockFailsAtTheFirstCall) {
    timespec exact{};
    timeval coarse{};
    const std::vector<std::function<std::int64_t()>> ways{
        [] { return std::time(nullptr); },
        [] { return system_clock::to_time_t(system_clock::now()); },
        [&] { return ::gettimeofday(&coarse, nullptr), coarse.tv_sec; },
        [&] { return ::timespec_get(&exact, TIME_UTC), exact.tv_sec; },
        [&] { return ::clock_gettime(CLOCK_REALTIME_COARSE, &exact), exact.tv_sec; }};
    for (const auto& way : ways) {
        const std::string report = report_of_calls({.state_machine = make<Stores>(way)}, {"a"});
        EXPECT_TRUE(says(report, reads_clock));
        EXPECT_TRUE(says(report, "current_entry()"));
    }
    EXPECT_EQ(
        report_of_calls({.state_machine = make<Stores>(ways[0]), .uses_real_clock = true}, {"a"}),
        "");
}

TEST(ServiceTime, EachFieldOfTheDateMatters) {
    for (int std::tm::* const field : {&std::tm::tm_min, &std::tm::tm_hour, &std::tm::tm_mday,
                                       &std::tm::tm_wday, &std::tm::tm_mon}) {
        const auto read = [field] {
            const std::time_t now = std::time(nullptr);
            return std::gmtime(&now)->*field * std::int64_t{86'400};
        };
        EXPECT_TRUE(
            says(report_of_calls({.state_machine = make<Stores>(read)}, {"a"}), reads_clock));
    }
}

// The deadline comes from the command, so only a comparison depends on the clock.
struct Compares : Text {
    std::string apply(std::string_view command) override {
        if (command != "check") return text = command;
        return !text.empty() && std::time(nullptr) > std::stoll(text) ? "expired" : "held";
    }
};

TEST(ServiceTime, AComparisonFailsWhetherTheDeadlineIsPastOrFuture) {
    for (const char* deadline : {"100", "4000000000"})
        EXPECT_TRUE(says(report_of_calls<Compares>({deadline, "check"}), reads_clock));
}

struct DropsFromSnapshot : Text {
    std::string snapshot() const override { return std::time(nullptr) > 4'000'000'000 ? "" : text; }
    std::string digest() const override { return text; }
};
struct DropsInRestore : Text {
    void restore(std::string_view bytes) override {
        text = std::time(nullptr) > 4'000'000'000 ? "" : bytes;
    }
};

TEST(ServiceTime, SnapshotAndRestoreMustNotDependOnItEither) {
    EXPECT_TRUE(says(report_of_calls<DropsFromSnapshot>({"a", "b"}), reads_clock));
    EXPECT_TRUE(says(report_of_calls<DropsInRestore>({"a", "b"}), reads_clock));
}

struct Measures : Text {
    system_clock::time_point previous = system_clock::now();

    std::string apply(std::string_view command) override {
        const auto start = system_clock::now();
        std::mutex mutex;
        std::unique_lock held(mutex);
        std::condition_variable never;
        EXPECT_EQ(never.wait_until(held, start + 1ms), std::cv_status::timeout);
        EXPECT_EQ(never.wait_for(held, 1ms), std::cv_status::timeout);
        EXPECT_GT(system_clock::now(), start + 1ms);
        std::this_thread::sleep_until(start + 10ms);
        EXPECT_GT(start, std::exchange(previous, start));
        wait_on_monotonic_clock(mutex.native_handle());
        return Text::apply(command);
    }

    static void wait_on_monotonic_clock(pthread_mutex_t* mutex) {
        pthread_condattr_t attributes;
        pthread_condattr_init(&attributes);
        pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
        pthread_cond_t never;
        pthread_cond_init(&never, &attributes);
        const auto end = std::chrono::steady_clock::now().time_since_epoch() + 1ms;
        const timespec deadline{end / 1s, (end % 1s).count()};
        EXPECT_EQ(pthread_cond_timedwait(&never, mutex, &deadline), ETIMEDOUT);
        EXPECT_GE(std::chrono::steady_clock::now().time_since_epoch(), end);
    }
};

TEST(ServiceTime, CodeThatMeasuresOrWaitsPassesAndTheBodyHasTheRealClock) {
    simulate({.seed = 1, .state_machine = make<Measures>()}, [](Cluster& cluster) {
        for (const char* command : {"a", "b", "c"}) cluster.client().call(command).expect_ok();
        EXPECT_GT(system_clock::now(), year_2000 + std::chrono::years(20));
        EXPECT_LT(system_clock::now(), year_2000 + std::chrono::years(150));
    });
}

struct LogsAndForgets : Text {
    void restore(std::string_view) override { std::ignore = std::time(nullptr); }
};
struct Overflows : Text {
    std::string apply(std::string_view) override {
        std::ignore = std::stoi(std::to_string(std::time(nullptr)));
        return "";
    }
};

TEST(ServiceTime, TheClockIsBlamedOnlyIfItMatters) {
    EXPECT_TRUE(says(report_of_calls<LogsAndForgets>({"a", "b"}), "application.snapshot_differs"));
    EXPECT_TRUE(says(report_of_calls<Overflows>({"a"}), "which showed the year 2200"));
}

struct Stamps : Text {
    std::string apply(std::string_view) override {
        const AppliedEntry entry = current_entry();
        std::ostringstream words;
        words << entry.index << ' ' << entry.term << ' ' << (entry.time - year_2000) / 1us;
        return text = words.str();
    }
};

struct Stamp {
    explicit Stamp(const Reply& reply) {
        std::int64_t us = 0;
        std::istringstream(reply.value.value()) >> index >> term >> us;
        time = Duration(us);
    }
    std::uint64_t index = 0;
    std::uint64_t term = 0;
    Duration time;
};

TEST(CurrentEntry, HasTheIndexTheTermAndTheProposersClock) {
    simulate({.state_machine = make<Stamps>()}, [](Cluster& cluster) {
        const Node leader = cluster.await_leader();
        cluster.step("clock " + to_string(leader) + " +60s");
        const Reply reply = cluster.client().call("");
        RC_PRE(cluster.leader() == leader);
        const Stamp first(reply);
        EXPECT_EQ(first.index, cluster.server(leader).applied_index);
        EXPECT_EQ(first.term, cluster.server(leader).term);
        EXPECT_GT(first.time, reply.invoked + 60s);
        EXPECT_LT(first.time, *reply.completed + 60s);
        cluster.crash(leader);
        const Stamp second(cluster.client().call(""));
        EXPECT_GT(second.term, first.term);
        EXPECT_LT(second.time, first.time);
    });
}

struct AsksInRestore : Text {
    void restore(std::string_view) override { current_entry(); }
};

TEST(CurrentEntry, ExistsOnlyInApply) {
    EXPECT_THROW(current_entry(), std::logic_error);
    EXPECT_TRUE(says(report_of_calls<AsksInRestore>({"a"}), "your restore() has failed"));
}

// After `force cluster`, or with a broken Raft, two servers may have different entries at one
// index.
TEST(CurrentEntry, ALogThatBranchesIsNotBlamedOnTheService) {
    const Options options{.state_machine = make<Stamps>(), .model = make<Stamps>()};
    detail::TestedService service({options, detail::current_exception});
    {
        const kv::ApplicationFactory start = detail::refereed_applications(service);
        for (const std::uint32_t server : {1U, 2U}) {
            const auto application = start(NodeId{server});
            EXPECT_EQ(application->apply({2, 1, LocalTime{5}, ""}), "2 1 5");
            EXPECT_EQ(application->apply({3, 1, LocalTime{server}, ""}),
                      "3 1 " + std::to_string(server));
        }
    }
    ASSERT_EQ(service.log.size(), 2U);
    EXPECT_EQ(service.log.back().answer, "3 1 2");
}

}  // namespace
}  // namespace whitewater::test::time_test
