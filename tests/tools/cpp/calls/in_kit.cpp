// A server that runs probes when it starts, and then leads.
#include <cstdlib>
#include <whitewater.hpp>

#include "tests/tools/cpp/calls/probes.hpp"

namespace probes {

class Prober : public ww::Server {
  public:
    Prober(ww::Host& host, const ww::Start& /*start*/) {
        run_chosen();
        host.save({1, 1});
    }

    void on_propose(ww::RequestId /*request*/, const std::string& /*command*/) override {}
    ww::Status status() override { return {ww::Role::leader, 1}; }
};

}  // namespace probes

const ww_raft* whitewater_raft() {
    ww::Raft raft{"prober"};
    raft.has_files_in_memory = std::getenv("REAL_FILES") == nullptr;
    return ww::describe<probes::Prober>(raft);
}
