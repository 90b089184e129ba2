// Keeps a process, and all that it starts, from using certain files, and notes an attempt.
//
// This uses seccomp's notifications. They need no privileges, work in a container, and concern
// only the watched processes, so an editor may read the same files meanwhile.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>

namespace whitewater::adapters {

// Ends a command once an older version has used a forbidden file in the middle of a run.
struct BreachOfWatch : std::runtime_error {
    using std::runtime_error::runtime_error;
};

class FileWatch {
  public:
    // Gets the canonical path of a regular file. Returns why it must not be used, or an empty
    // string. It runs on a thread of its own, in a process that was forked from this one.
    using Objection = std::function<std::string(const std::filesystem::path&)>;

    // While this object exists, its watch applies to each build that runs, and to each adapter that
    // is opened. It also applies wherever such an adapter runs later. An empty objection means no
    // watch.
    class Scope {
      public:
        explicit Scope(Objection objection);
        ~Scope();
        Scope(const Scope&) = delete;
        Scope& operator=(const Scope&) = delete;
    };
    // Returns the watch of the present Scope, or null.
    static std::shared_ptr<const FileWatch> of_scope();

    explicit FileWatch(Objection objection) : objection_(std::move(objection)) {}

    // Watches this process and its future descendants, for as long as it lives. Descendants that
    // outlive it can't open files. Returns false if this process is watched already.
    // REQUIRES: this is a child process, and doesn't call exec().
    bool begin() const;

    // Returns the first objection of any watch of this command, or an empty string.
    static std::string breach();

  private:
    Objection objection_;
};

}  // namespace whitewater::adapters
