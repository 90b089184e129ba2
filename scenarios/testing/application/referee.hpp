// Runs a test's StateMachine on the servers, and checks that all its objects behave alike.
//
// A reference object executes each call once, in the order of the log, and never restores. Each
// server must give its answers, and reach its digests. So must two twins, which restore its
// snapshot just before a call: a new object, and for every second call, a used one. Servers restore
// too rarely to find what a snapshot lacks, and never into a used object.
//
// Objects are compared only after the same sequence of commands. So if a broken Raft gives two
// servers different ones, Raft's own checks report that, and the application gets no blame.
#pragma once

#include "kv/store/application.hpp"
#include "scenarios/testing/application/user_machine.hpp"

namespace whitewater::test::detail {

// Returns the factory for the servers of one run. Its applications share one reference.
kv::ApplicationFactory refereed_applications(const UserCode& code);

// Returns the user's object in an application from such a factory.
const StateMachine& object_in(const kv::Application& application);

}  // namespace whitewater::test::detail
