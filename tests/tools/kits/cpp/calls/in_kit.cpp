// A server that runs probes when it starts, and then leads. The variable FILES says where its files
// are: in `memory`, in `real` ones, or on the simulated `disk`.
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <whitewater.hpp>

#include "tests/tools/kits/cpp/calls/probes.hpp"

namespace probes {

class Prober : public ww::Server {
  public:
    Prober(ww::Host& host, const ww::Start& start) : term_(start.incarnation) {
        if (!start.has_files) {
            run_chosen();
            host.save({term_, 1});
            return;
        }
        if (start.incarnation == 1) {
            mkdir("given", 0755);
            for (const char* path : {"given/kept", "given/changed", "given/removed"})
                close(make_file(path, "real"));
            run_chosen();
        }
        host.store().recover([&] { return ww::Save{term_ - 1, term_ > 1 ? 1U : 0U}; });
        host.store().persist({term_, 1}, [] {});
    }

    void on_propose(ww::RequestId /*request*/, const std::string& /*command*/) override {}
    ww::Status status() override { return {ww::Role::leader, term_}; }

  private:
    ww::Term term_;
};

}  // namespace probes

const ww_raft* whitewater_raft() {
    ww::Raft raft{"prober"};
    const char* const chosen = std::getenv("FILES");
    const std::string files = chosen == nullptr ? "memory" : chosen;
    raft.has_files_in_memory = files != "real";  // tmpfile() needs that beside the disk, too
    if (files == "disk") raft.supports = WW_SUPPORTS_FILES;
    return ww::describe<probes::Prober>(raft);
}
