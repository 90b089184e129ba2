// Fuzzes what a client sends, from HTTP/2 up to a call. All memory must be given back.
#include "sim/base/check.hpp"
#include "tests/fuzz/fuzz.hpp"
#include "tools/server/grpc/server_session.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace whitewater;
    using namespace whitewater::server;
    fuzz::Choices input({data, size});
    const std::size_t piece = 1 + input.byte();
    std::vector<Respond> waiting;
    const auto screen = [](std::string_view method) {
        return method.ends_with("Watch") ? Status{Code::unimplemented, "no"} : Status();
    };
    Service service{{}, 1'000, seconds(1), screen, nullptr, 4'000};
    service.serve = [&](const Call& call, const Respond& respond) {
        CHECK(call.request.size() <= service.max_request &&
              call.timeout.value_or(Duration{}).us >= 0);
        if (call.request.size() % 2 == 0) return respond({}, call.request);
        waiting.push_back(respond);
    };
    {
        ServerSession session(service, nullptr);
        while (!input.is_over() && session.receive(input.bytes(piece))) {
            while (!session.http2().next_output().empty()) continue;
            CHECK(service.memory <= service.max_memory);
            if (waiting.size() < 2) continue;
            waiting.back()({}, std::string(300, 'x'));
            waiting.pop_back();
        }
    }
    CHECK(service.memory == 0);
    for (const Respond& respond : waiting) respond({Code::unavailable, "too late"}, "");
    return 0;
}
