// The engine of all tests, which needs neither GoogleTest nor RapidCheck. This is no public
// interface.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace whitewater::testing {
struct EndedRun;
// Judges a run that passed all checks of Whitewater. Returns what is wrong, or an empty string.
using Property = std::function<std::string(const EndedRun&)>;
}  // namespace whitewater::testing

namespace whitewater::test {

class Cluster;
struct Options;

// The place of a call in your test, for the scenario and for messages. Leave this argument out.
struct Caller {
    // NOLINTNEXTLINE(google-explicit-constructor)
    Caller(const char* in_file = __builtin_FILE(), int on_line = __builtin_LINE())
        : file(in_file), line(on_line) {}
    const char* file;
    int line;
};

namespace detail {

// A reason to end a case or a test.
struct Objection {
    enum class Kind {
        none,
        failure,
        mistake,  // the test itself is wrong
        skip,
        discard,  // only this case doesn't count
    };
    enum class Macro { other, expect_of_googletest, assert_of_googletest };

    Kind kind = Kind::none;
    std::string message{};
    std::string file{};  // empty if the place is unknown
    int line = 0;
    Macro macro = Macro::other;
};
using ObjectionSink = std::function<void(Objection)>;

// The calls of GoogleTest. They are null in a program without it.
struct GoogleTestCalls {
    struct Test {
        std::string name;        // "SUITE.TEST", or empty between tests
        std::int64_t start = 0;  // with --gtest_repeat, only this tells a test from its repetition
    };
    Test (*current_test)() = nullptr;
    // Calls `code`, and hands its failures to `sink` in place of GoogleTest.
    void (*intercept)(const std::function<void()>& code, const ObjectionSink& sink) = nullptr;
    void (*report)(const Objection& result) = nullptr;
    void (*record_reason)(const std::string& reason) = nullptr;  // as a property in JUnit's XML
};
GoogleTestCalls& googletest();

// Makes the cases of a test. The arguments of these functions must outlive their result.
class CaseSource;
using Cases = std::shared_ptr<CaseSource>;
Cases live_cases(const Options& options, const std::function<void(Cluster&)>& body,
                 Objection (*current_exception)());
Cases random_cases(const testing::Property& property);
Cases generated_cases(const std::function<std::string()>& draw, const testing::Property& property);

struct RunningTest {
    Caller caller;
    std::string name{};  // for its files; empty: that of GoogleTest
    // The rest comes from RapidCheck.
    std::string rapidcheck_params{};  // that give the same cases again
    std::string wanted_case{};        // the id() of the only case to run, if any
    bool shrinks = true;
    bool is_inside_property = false;             // of RapidCheck
    Objection (*current_exception)() = nullptr;  // may be called only in a catch block
};

// How the loop over the cases has ended.
struct SearchEnd {
    std::string problem{};  // empty if it has seen nothing but passes
    // These describe the smallest case that has failed.
    std::string reproduction{};  // the value of WHITEWATER_CASE that runs only this one
    std::string values{};        // that were generated for it
    std::string log{};           // of RC_LOG
};

// Judges the cases of one test, and remembers the latest that has failed.
class PropertySearch {
  public:
    virtual ~PropertySearch() = default;

    // Returns "SUITE.TEST#2" for the second search of that test.
    virtual std::string id() const = 0;
    // Returns false if the result is clear without a further case.
    virtual bool wants_cases() const = 0;
    // Returns `none`, `failure`, or `discard`. After the first failure, a case fails only if it
    // does so in the same way.
    virtual Objection run_case(std::uint64_t seed) = 0;
    // Saves the failure, if there is one. Returns the result of the test.
    virtual Objection conclude(const SearchEnd& end) = 0;
};
std::unique_ptr<PropertySearch> begin_search(RunningTest test, Cases cases);

// Reports the result of a holds_for_* function, and returns its value.
bool holds(const Objection& result);

}  // namespace detail
}  // namespace whitewater::test
