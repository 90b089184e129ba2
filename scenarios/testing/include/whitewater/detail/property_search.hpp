// The part of simulate() that needs neither GoogleTest nor RapidCheck. This is no public interface.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace whitewater::test {

class Cluster;
struct Options;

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
    Kind kind = Kind::none;
    std::string message{};
    std::string file{};  // empty if the place is unknown
    int line = 0;
};

struct RunningTest {
    std::string name;  // "SUITE.TEST"
    int ordinal = 1;   // of this call of simulate() in the test
    std::string file;  // of that call
    int line = 0;
    std::string rapidcheck_params;     // that give the same cases again
    std::string (*selector)();         // returns the argument that runs only this test
    Objection (*current_exception)();  // may be called only in a catch block
};

// RapidCheck's account of the smallest case that has failed.
struct SmallestCase {
    std::string rapidcheck_params;  // that run only this case
    std::string values;             // that were generated for it
};

// Runs the cases of one call of simulate(), and remembers the latest that has failed.
class PropertySearch {
  public:
    PropertySearch(const Options& options, RunningTest test);
    ~PropertySearch();
    PropertySearch(const PropertySearch&) = delete;
    PropertySearch& operator=(const PropertySearch&) = delete;

    // Returns `none`, `failure`, or `discard`. After the first failure, a case fails only if it
    // does so in the same way.
    Objection run_case(std::uint64_t seed, const std::function<void(Cluster&)>& body);
    // Takes what GoogleTest reports while a case is running.
    void object(Objection objection);
    // Saves the failure, if there is one. Returns the result of the test.
    Objection conclude(const SmallestCase& smallest);

  private:
    class State;
    std::unique_ptr<State> state_;
};

}  // namespace detail
}  // namespace whitewater::test
