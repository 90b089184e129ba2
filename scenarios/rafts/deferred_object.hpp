// A shared object with an adapter, which only the workers that run it ever load.
//
// A process has only one library of each name, and one copy of each `inline` variable of C++. So
// if it loaded a change and its base, both would run the change's code.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "raft/guest/whitewater.h"
#include "sim/base/bytes.hpp"
#include "sim/base/result.hpp"

namespace whitewater::rafts {

class DeferredObject {
  public:
    // Calls a function of shared_object.hpp.
    using Loader = std::function<Result<const ww_raft*>(const std::string& file)>;

    // Lets a child process load the file, and say what its adapter declares.
    static Result<std::shared_ptr<DeferredObject>> describe(const std::string& file,
                                                            const Loader& loader);
    ~DeferredObject();
    DeferredObject(const DeferredObject&) = delete;
    DeferredObject& operator=(const DeferredObject&) = delete;

    const std::string& file() const { return file_; }
    // Returns what the adapter declares. Nobody may call its functions.
    const ww_raft& declared() const { return raft_; }
    // Returns the files of all shared objects that a process has once it has loaded this one.
    const std::vector<std::string>& libraries() const { return libraries_; }

    // Makes load() use the present file, even if the user builds again while the test runs.
    void hold_file();
    // Loads the object into this process.
    const ww_raft& load(const Loader& loader) const;

  private:
    DeferredObject(std::string file, Reader& description);

    std::string file_;
    int held_file_ = -1;
    ww_raft raft_{};
    std::vector<ww_option> options_;
    std::vector<ww_quorum> quorums_;
    std::deque<std::string> texts_;
    std::vector<std::string> libraries_;
};

}  // namespace whitewater::rafts
