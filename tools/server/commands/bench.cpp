// whitewater bench: measures a real cluster, ours or etcd's.
#include <unistd.h>

#include <csignal>
#include <deque>
#include <nlohmann/json.hpp>

#include "scenarios/host/outputs.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "sim/base/prng.hpp"
#include "tools/server/commands/commands.hpp"
#include "tools/server/config/spellings.hpp"
#include "tools/server/disk/data_directory.hpp"
#include "tools/server/etcd/api.pb.h"
#include "tools/server/etcd/translation.hpp"
#include "tools/server/report/histogram.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::server {

using tools::text_of;

namespace {

// The load of `whitewater bench`: clients that send one request after another.

struct LoadSettings {
    std::vector<Connection::Target> targets;
    std::uint64_t clients = 0;
    std::uint64_t connections = 0;  // they take turns among the targets, and the clients among them
    Duration lasting;
    Ratio reads;
    std::uint64_t keys = 0;
    std::uint64_t value_size = 0;
    // Gets the history as JSON Lines. May be empty.
    std::function<void(std::string_view line)> record{};
    // Gets the time so far and the answers so far, each second.
    std::function<void(Duration, std::uint64_t)> progress{};
};

struct LoadResult {
    Duration lasted;
    Histogram latencies;                          // of the requests that succeeded
    std::map<std::string, std::uint64_t> errors;  // how often each text occurred
    bool was_interrupted = false;
};

class Load {
  public:
    explicit Load(const LoadSettings& settings) : settings_(settings) {
        for (std::uint64_t i = 0; i < settings.connections; ++i)
            channels_.emplace_back(loop_, settings.targets[i % settings.targets.size()]);
        for (std::uint64_t i = 0; i < settings.clients; ++i) clients_.emplace_back(*this, i);
    }

    // Each written value is unique, and so are the keys of each run. Ctrl-C ends it early.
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

constexpr std::array<std::pair<std::string_view, Ratio>, 4> percentiles{
    {{"p50", {500'000}}, {"p90", {900'000}}, {"p99", {990'000}}, {"p99.9", {999'000}}}};

std::string in_ms(Duration duration) {
    return fmt::format("{:.2f}", static_cast<double>(duration.us) / 1e3);
}

std::uint64_t per_second(std::uint64_t count, Duration duration) {
    return count * 1'000'000 / static_cast<std::uint64_t>(std::max<std::int64_t>(duration.us, 1));
}

std::uint64_t errors_in(const LoadResult& result) {
    std::uint64_t count = 0;
    for (const auto& error : result.errors) count += error.second;
    return count;
}

// Each row has the latencies up to twice the limit of the row before.
std::string bars_of(const Histogram& latencies) {
    std::string text;
    std::uint64_t below = 0;
    for (Duration limit = microseconds(16); below < latencies.count(); limit = limit * 2) {
        const std::uint64_t count = latencies.count_below(limit) - below;
        below += count;
        if (below == 0) continue;
        const std::string bar((count * 50 + latencies.count() - 1) / latencies.count(), '#');
        text += fmt::format("  < {:>8} ms {:>9}{}\n", in_ms(limit), count,
                            bar.empty() ? "" : "  " + bar);
    }
    return text;
}

void print_text(const LoadResult& result) {
    const Histogram& latencies = result.latencies;
    std::string text = bars_of(latencies);
    for (const auto& [message, count] : result.errors)
        text += fmt::format("{} times: {}\n", count, printable(message));
    if (latencies.count() > 0) {
        text += "latency in ms:";
        for (const auto& [name, share] : percentiles)
            text += fmt::format(" {} {},", name, in_ms(latencies.percentile(share)));
        text += fmt::format(" max {}\n", in_ms(latencies.max()));
    }
    tools::print_lines(
        text + fmt::format("{} requests per second: {} succeeded and {} failed in {:.1f}s\n",
                           per_second(latencies.count(), result.lasted), latencies.count(),
                           errors_in(result), static_cast<double>(result.lasted.us) / 1e6));
}

void print_json(const LoadResult& result) {
    const Histogram& latencies = result.latencies;
    std::string text = fmt::format(R"({{"per_second":{},"succeeded":{},"failed":{},"lasted_us":{})",
                                   per_second(latencies.count(), result.lasted), latencies.count(),
                                   errors_in(result), result.lasted.us);
    for (const auto& [name, share] : percentiles)
        text += fmt::format(R"(,"{}_us":{})", name, latencies.percentile(share).us);
    tools::print_json_lines(text + fmt::format(",\"max_us\":{}}}\n", latencies.max().us));
}

// Asks the servers who they are. One that is paused or cut off delays the load by a second.
std::vector<Diagnostic> strangers_among(const Targets& targets) {
    if (targets.source == Targets::Source::endpoints) return {};
    if (targets.source == Targets::Source::usual_port)
        return {about(fmt::format("{}/cluster.yaml", usual_folder),
                      "there is no such file; run 'whitewater cluster start', or name the servers "
                      "to write to with --config or --endpoints")};
    EventLoop loop;
    std::list<Channel> channels;
    std::vector<Diagnostic> errors;
    std::size_t answers = 0;
    for (Connection::Target target : targets.servers) {
        target.patience = seconds(1);
        const auto judge = [&, target](const Status& status, const std::string& bytes) {
            if (auto error = targets.stranger(target.address, status, bytes))
                errors.push_back(std::move(*error));
            if (++answers == channels.size()) loop.stop();
        };
        channels.emplace_back(loop, target).call({std::string(status_path)}, judge);
    }
    loop.run();
    return errors;
}

Result<LoadSettings> settings_of(const Parsed& parsed) {
    auto targets = targets_of(parsed);
    if (!targets) return targets.errors();
    std::vector<Diagnostic> errors;
    if (!parsed.files.empty()) errors.push_back(about(parsed.files[0], "this is not an option"));
    if (parsed.has("history"))
        errors.append_range(host::output_errors(
            {}, {{"--history", file_of(parsed, "history"), host::FileKind::history}}));
    const auto reads = scenarios::read_ratio(text_of(parsed, "reads"));
    if (reads.value < Ratio{}) errors.push_back(about("--reads", "expected 0% to 100%"));
    const auto size = read_bytes(text_of(parsed, "value-size"));
    if (!size.value) errors.push_back(about("--value-size", size.problem));
    if (size.value > 1U << 30U) errors.push_back(about("--value-size", "expected at most 1GiB"));
    const bool has_connections = parsed.has("connections");
    LoadSettings settings{
        .targets = targets->servers,
        .clients = count_within(parsed, "clients", {1, 100'000}, errors),
        .connections = has_connections ? count_within(parsed, "connections", {1, 10'000}, errors)
                                       : targets->servers.size(),
        .lasting = duration_of(parsed, "for", errors),
        .reads = reads.value.value_or(Ratio{}),
        .keys = count_within(parsed, "keys", {1, 1'000'000'000}, errors),
        .value_size = size.value.value_or(0)};
    if (errors.empty()) errors = strangers_among(*targets);
    if (!errors.empty()) return errors;
    return settings;
}

}  // namespace

int bench_command(const Words& words) {
    boost::program_options::options_description options("options");
    auto add = options.add_options();
    add("for", value("TIME", "10s"), "send requests for this long");
    add("clients", value("N", "64"), "keep N requests in flight");
    add("connections", value("N"), "share N connections (default: one per server)");
    add("reads", value("P", "0%"), "make this fraction of the requests linearizable reads");
    add("keys", value("N", "1000"), "choose among N keys");
    add("value-size", value("SIZE", "256B"), "write values of this size");
    add("history", value("FILE"), "record all requests and responses, for 'whitewater check'");
    add("json", "print the results as one line of JSON");
    add_target_options(options);
    const tools::Help help{
        "usage: whitewater bench [OPTION]...",
        "Measures the throughput and latency of a real Whitewater or etcd cluster. Each client "
        "sends its next request as soon as the previous one completes. The keys start with bench/ "
        "and are not deleted afterward. Exits with 4 if no request succeeds.\n",
        false};
    const Parsed parsed = tools::parse_words(words, options, help);
    LoadSettings settings = tools::or_refuse(settings_of(parsed));

    std::string history;
    const std::string history_file = file_of(parsed, "history");
    if (!history_file.empty()) settings.record = [&](std::string_view l) { history += l; };
    if (isatty(STDERR_FILENO) != 0)
        settings.progress = [](Duration so_far, std::uint64_t answers) {
            tools::print_err_bytes(fmt::format("\033[K{}s: {} requests per second\r",
                                               so_far.us / 1'000'000, per_second(answers, so_far)));
        };
    const LoadResult result = Load(settings).run();
    if (settings.progress) tools::print_err_bytes("\033[K");
    if (!history_file.empty()) tools::write_output(history_file, history);
    (parsed.has("json") ? print_json : print_text)(result);
    if (result.was_interrupted) return exit_code(scenarios::Verdict::interrupted);
    return result.latencies.count() > 0 ? 0 : exit_unavailable;
}

}  // namespace whitewater::server
