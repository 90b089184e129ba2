// The server's side of gRPC and of the protocol between servers, without sockets.
#include <gtest/gtest.h>

#include "sim/trace/files/journal.hpp"
#include "tools/server/grpc/server_session.hpp"
#include "tools/server/machine/peer_protocol.hpp"
#include "tools/server/report/histogram.hpp"

namespace whitewater::server::protocols_test {
namespace {

// A client that is connected to a session, whose service keeps its calls.
class Grpc : public ::testing::Test, private Http2::Events {
  protected:
    StreamId send(const std::string& body, Headers headers = {}) {
        headers.insert(headers.begin(), {{":method", "POST"}, {":path", "/a.B/C"}});
        if (headers.size() == 2) headers.emplace_back("content-type", "application/grpc");
        const StreamId stream = client.request(headers, body);
        exchange();
        return stream;
    }
    void exchange() {
        for (int round = 0; round < 3; ++round) {
            for (ByteView bytes; !(bytes = client.next_output()).empty();) session->receive(bytes);
            for (ByteView bytes; !(bytes = session->http2().next_output()).empty();)
                client.receive(bytes);
        }
    }

    std::vector<std::pair<Call, Respond>> calls;
    Service service{[this](const Call& c, const Respond& r) { calls.emplace_back(c, r); }, 100'000,
                    seconds(0)};
    std::optional<ServerSession> session{std::in_place, service, nullptr};
    Http2 client{Http2::Side::client, *this};
    std::map<StreamId, std::string> codes;
    std::map<StreamId, std::string> bodies;
    std::map<StreamId, std::string> encodings;

  private:
    void on_header(StreamId stream, std::string_view name, std::string_view value) override {
        if (name == "grpc-status") codes[stream] = value;
        if (name == "grpc-accept-encoding") encodings[stream] = value;
    }
    void on_data(StreamId stream, std::string_view bytes) override { bodies[stream] += bytes; }
    void on_close(StreamId) override {}
};

TEST_F(Grpc, AnswersCallsInAnyOrder) {
    const std::string large(100'000, 'x');
    const StreamId first = send(with_prefix(large));
    const StreamId second = send(with_prefix(""), {{"content-type", "application/grpc+proto"},
                                                   {"grpc-timeout", "250m"},
                                                   {"hasleader", "true"}});
    ASSERT_EQ(calls.size(), 2U);
    EXPECT_EQ(calls[0].first.method, "/a.B/C");
    EXPECT_EQ(calls[0].first.request, large);
    EXPECT_EQ(calls[1].first.timeout, milliseconds(250));
    EXPECT_TRUE(calls[1].first.needs_leader);
    calls[1].second({Code::unavailable, "later"}, "");
    calls[0].second({}, large);
    exchange();
    EXPECT_EQ(codes, (std::map<StreamId, std::string>{{first, "0"}, {second, "14"}}));
    EXPECT_EQ(bodies[first], with_prefix(large));
    EXPECT_EQ(service.memory, 0U);
    EXPECT_FALSE(session->is_stuck());
}

TEST_F(Grpc, RefusesWhatIsNoCall) {
    const std::string whole = with_prefix("abc");
    const std::vector<StreamId> streams{send(whole.substr(0, 7)), send("\1" + whole.substr(1)),
                                        send(with_prefix(std::string(100'001, 'x'))),
                                        send(whole, {{"content-type", "text/html"}})};
    EXPECT_EQ(codes[streams[0]], "13");
    EXPECT_EQ(codes[streams[1]], "12");
    EXPECT_EQ(encodings[streams[1]], "identity");
    EXPECT_EQ(codes[streams[2]], "8");
    EXPECT_EQ(codes[streams[3]], "13");
    EXPECT_TRUE(calls.empty());
    EXPECT_EQ(service.memory, 0U);
}

// A stream that stayed open would count as stuck, and end its connection with all other calls.
TEST_F(Grpc, RefusesAMethodAtItsHeadersAndClosesTheStream) {
    service.screen = [](std::string_view) { return Status{Code::unimplemented, "no"}; };
    const StreamId stream = client.request({{"content-type", "application/grpc"}}, "never sent");
    for (bool has_sent_headers = false; !has_sent_headers;) {
        const ByteView frame = client.next_output();
        ASSERT_GE(frame.size(), 9U);
        has_sent_headers = frame[3] == 1;
        session->receive(frame);
    }
    for (ByteView bytes; !(bytes = session->http2().next_output()).empty();) client.receive(bytes);
    EXPECT_EQ(codes[stream], "12");
    EXPECT_TRUE(session->is_idle());
    EXPECT_TRUE(calls.empty());
}

TEST_F(Grpc, LimitsTheMemoryOfOpenCalls) {
    service.max_memory = 2'000;
    send(with_prefix(std::string(600, 'x')));
    const StreamId second = send(with_prefix(std::string(600, 'x')));
    EXPECT_EQ(codes[second], "8");
    session.reset();
    EXPECT_EQ(service.memory, 0U);
    calls.at(0).second({}, "nobody is there to get this");
}

TEST(PeerSession, ReadsMessagesHoweverTheyAreDivided) {
    Bytes stream = encode(Greeting{7, node(2), node(1), 8, 9});
    for (const std::string_view text : {"first", "", "third"}) {
        Writer(stream).raw(encode(Envelope{sim::client_of(node(2), 900), node(1), 5}, text.size()));
        Writer(stream).raw(as_bytes(text));
    }
    for (std::size_t step = 1; step <= stream.size(); ++step) {
        std::string seen;
        PeerSession session(
            {[&](const Greeting& greeting) { return greeting.expected == 9; },
             [&](const Envelope&, ByteView bytes) { (seen += as_text(bytes)) += ";"; }});
        for (std::size_t at = 0; at < stream.size(); at += step)
            ASSERT_TRUE(
                session.receive(ByteView(stream).subspan(at, std::min(step, stream.size() - at))));
        EXPECT_EQ(seen, "first;;third;") << step;
    }
}

TEST(PeerSession, EndsAtAStrangerAForgedSenderOrAHugeMessage) {
    const auto accepts = [](std::uint64_t cluster, NodeId from, std::size_t size) {
        PeerSession session({[](const Greeting& greeting) { return greeting.cluster == 7; },
                             [](const Envelope&, ByteView) {}});
        return session.receive(encode(Greeting{cluster, node(2), node(1)})) &&
               session.receive(encode(Envelope{from, node(1)}, size));
    };
    EXPECT_TRUE(accepts(7, node(2), max_message));
    EXPECT_FALSE(accepts(6, node(2), 1));
    EXPECT_FALSE(accepts(7, node(3), 1));
    EXPECT_FALSE(accepts(7, node(2), max_message + 1));
}

TEST(Histogram, IsRightWithinThreePercent) {
    Histogram histogram;
    for (std::int64_t us = 1; us <= 100'000; ++us) histogram.add({us});
    for (const std::int64_t percent : {1, 50, 99, 100}) {
        EXPECT_GE(histogram.percentile(Ratio::percent(percent)).us, percent * 1'000);
        EXPECT_LE(histogram.percentile(Ratio::percent(percent)).us, percent * 1'032);
    }
    EXPECT_EQ(histogram.count_below({4'096}), 4'095U);
}

}  // namespace
}  // namespace whitewater::server::protocols_test
