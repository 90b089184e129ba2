// One object of a test's StateMachine or ReferenceModel, whose failures become findings.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <whitewater/test.hpp>

namespace whitewater::test::detail {

// The user's code, and the way to understand its exceptions.
struct UserCode {
    const Options& options;
    Objection (*current_exception)();

    // Calls `act`, which runs the user's `function` with this input. If that throws, or fails an
    // assertion, this throws raft::ConsensusFailure, which alone may pass through the simulator.
    void run(const char* function, std::string_view input, const std::function<void()>& act) const;
};

// Returns the bytes in quotes for a report, and cuts long ones short.
std::string in_quotes(std::string_view bytes);

class UserMachine {
  public:
    explicit UserMachine(const UserCode& code);

    std::string apply(std::string_view command);
    std::string snapshot() const;
    void restore(std::string_view snapshot);
    std::string digest() const;

    const StateMachine& object() const { return *object_; }

  private:
    UserCode code_;
    std::unique_ptr<StateMachine> object_;
};

}  // namespace whitewater::test::detail
