// Fuzzes cluster.yaml. It is refused with the places of its mistakes, or a server can use it.
#include "tools/server/config/config.hpp"
#include "sim/base/check.hpp"
#include "tests/fuzz/fuzz.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace whitewater;
    const auto config = server::parse_config(std::string(as_text({data, size})), "c.yaml");
    if (!config) {
        for (const Diagnostic& error : config.errors())
            CHECK(error.place.line > 0 && error.place.column > 0 && !to_text(error).empty());
        return 0;
    }
    const server::Config& read = config.value();
    CHECK(!read.servers.empty() && read.snapshot_every > 0);
    CHECK(Duration{} < read.heartbeat && read.heartbeat < read.election.min &&
          read.election.min < read.election.max);
    for (const server::ServerConfig& each : read.servers)
        CHECK(server::parse_address(to_text(each.peer)) == each.peer);
    return 0;
}
