// Runs a project's `build`, so that a command tests exactly what that has produced.
#pragma once

#include "scenarios/host/notifier.hpp"
#include "scenarios/triage/project/project.hpp"

namespace whitewater::campaign {

// Keeps other commands from building or changing the project. One command may hold several.
class ProjectLock {
  public:
    ProjectLock(const scenarios::Project& project, host::Notifier& notifier);
    ~ProjectLock();
    ProjectLock(const ProjectLock&) = delete;
    ProjectLock& operator=(const ProjectLock&) = delete;

  private:
    int folder_ = -1;
};

// Runs the `build`, if there is one, while no other command builds this project. Fails unless it
// accounts for the adapter that the project names. From then on, this command runs its own copy of
// that adapter, so later builds can't disturb it.
Result<void> build_project(const scenarios::Project& project, host::Notifier& notifier);

}  // namespace whitewater::campaign
