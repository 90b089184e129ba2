// A single server without threads, for the test `host`. It halts when a save fails.
#include <whitewater.hpp>

namespace host_probes {

class Unlucky : public ww::Server {
  public:
    Unlucky(ww::Host& host, const ww::Start& start) : host_(host), term_(start.disk.term + 1) {
        host.save({term_, 1});
    }

    void on_propose(ww::RequestId request, const std::string& command) override {
        host_.refuse(request);
        ww::Save save{term_, 1};
        save.keys["refused"] = command;
        host_.begin_save(save);
    }

    void on_save_failed(ww::SaveId /*save*/, std::errc error) override {
        host_.halt(std::make_error_code(error).message());
    }

    ww::Status status() override { return {ww::Role::leader, term_}; }

  private:
    ww::Host& host_;
    ww::Term term_;
};

}  // namespace host_probes

const ww_raft* whitewater_raft() {
    ww::Raft raft{"unlucky", "1", WW_SUPPORTS_SAVE_ERRORS};
    raft.options = {{"errors", "stop return"}};
    raft.save_errors_option = "errors";
    return ww::describe<host_probes::Unlucky>(raft);
}
