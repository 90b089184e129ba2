// How the clients of a load choose their requests, and what they record.
#include "tools/server/commands/load.hpp"

#include <csignal>
#include <deque>
#include <nlohmann/json.hpp>

#include "sim/base/prng.hpp"
#include "tools/server/disk/data_directory.hpp"
#include "tools/server/etcd/api.pb.h"
#include "tools/server/etcd/methods.hpp"

namespace whitewater::server {

namespace {

class Load {
  public:
    explicit Load(const LoadSettings& settings) : settings_(settings) {
        for (std::uint64_t i = 0; i < settings.connections; ++i)
            channels_.emplace_back(loop_, settings.targets[i % settings.targets.size()]);
        for (std::uint64_t i = 0; i < settings.clients; ++i) clients_.emplace_back(*this, i);
    }

    LoadResult run() {
        for (const int number : {SIGINT, SIGTERM})
            loop_.on_signal(number, [this] {
                result_.was_interrupted = true;
                loop_.stop();
            });
        for (Client& client : clients_) send(client);
        tick_.set_in(seconds(1));
        loop_.run();
        result_.lasted = steady_now() - began_;
        return result_;
    }

  private:
    struct Client {
        Client(Load& load, std::uint64_t its_number)
            : number(its_number),
              channel(its_number),
              pause(load.loop_, [&] { load.send(*this); }) {}

        std::uint64_t number;
        std::uint64_t channel;
        Timer pause;
        std::uint64_t operation = 0;
        bool is_reading = false;
        LocalTime sent;
    };

    void send(Client& client) {
        client.sent = steady_now();
        if (client.sent - began_ >= settings_.lasting) {
            if (++finished_ == clients_.size()) loop_.stop();
            return;
        }
        client.operation = ++operations_;
        const Key draw = Key(run_).with(client.operation);
        client.is_reading = std::cmp_less(uniform(draw, 0, Ratio::one - 1), settings_.reads.ppm);
        const std::string key = fmt::format("bench/{:08x}/{}", run_ >> 32,
                                            uniform(draw.with("key"), 1, settings_.keys));
        channels_[client.channel % channels_.size()].call(
            client.is_reading ? get(client, key) : put(client, key),
            [this, &client](const Status& status, const std::string& response) {
                end(client, status, response);
            });
    }

    Call get(const Client& client, const std::string& key) {
        etcd::RangeRequest request;
        request.set_key(key);
        if (settings_.record) record(client, "invoke", {{"f", "get"}, {"k", key}});
        return {path_of(KvMethod::range), request.SerializeAsString()};
    }

    Call put(const Client& client, const std::string& key) {
        etcd::PutRequest request;
        request.set_key(key);
        request.set_value(fmt::format("{:.<{}}", client.operation, settings_.value_size));
        if (settings_.record)
            record(client, "invoke", {{"f", "put"}, {"k", key}, {"v", request.value()}});
        return {path_of(KvMethod::put), request.SerializeAsString()};
    }

    // After an error, the client waits a little and turns to the next connection.
    void end(Client& client, const Status& status, const std::string& response) {
        if (settings_.record) record_end(client, status, response);
        if (status.code == Code::ok) {
            result_.latencies.add(steady_now() - client.sent);
            return send(client);
        }
        ++result_.errors[status.message];
        ++client.channel;
        client.pause.set_in(milliseconds(20));
    }

    void record_end(const Client& client, const Status& status, const std::string& bytes) {
        nlohmann::json fields = nlohmann::json::object();
        etcd::RangeResponse response;
        if (status.code != Code::ok || (client.is_reading && !response.ParseFromString(bytes)))
            return record(client, Channel::is_unsent(status) ? "fail" : "info", fields);
        if (!response.kvs().empty()) fields["v"] = response.kvs(0).value();
        record(client, "ok", fields);
    }

    void record(const Client& client, const char* event, nlohmann::json fields) {
        fields.update({{"t", (steady_now() - began_).us},
                       {"p", client.number},
                       {"id", client.operation},
                       {"e", event}});
        settings_.record(fields.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) +
                         "\n");
    }

    void tick() {
        if (settings_.progress)
            settings_.progress(steady_now() - began_, result_.latencies.count());
        tick_.set_in(seconds(1));
    }

    const LoadSettings& settings_;
    EventLoop loop_;
    std::deque<Channel> channels_;
    std::deque<Client> clients_;
    Timer tick_{loop_, [this] { tick(); }};
    std::uint64_t run_ = random_number();
    LocalTime began_ = steady_now();
    std::uint64_t operations_ = 0;
    std::size_t finished_ = 0;
    LoadResult result_;
};

}  // namespace

LoadResult run_load(const LoadSettings& settings) {
    return Load(settings).run();
}

}  // namespace whitewater::server
