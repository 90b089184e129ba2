// whitewater put, get, and delete: one request to a real cluster.
#include <unistd.h>

#include <iostream>
#include <iterator>

#include "tools/server/commands/commands.hpp"
#include "tools/server/etcd/api.pb.h"
#include "tools/server/etcd/translation.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::server {

namespace po = boost::program_options;
using tools::report_errors;

namespace {

// Sends one call, and only once. It goes to the first server that says that it has a leader. So a
// server that is down, paused, or cut off costs no time.
class Request {
  public:
    Request(const Targets& targets, Call call) : targets_(targets), call_(std::move(call)) {
        for (const Connection::Target& each : targets.servers) channels_.emplace_back(loop_, each);
        deadline_.set_in(targets.servers.front().patience);
    }

    // Returns the exit code. If it is 0, `response` has been filled in.
    int perform(google::protobuf::MessageLite& response) {
        ask_all();
        loop_.run();
        if (chosen_ == nullptr && stranger_) return report_errors({*stranger_});
        if (chosen_ == nullptr) {
            tools::print_err("whitewater: no server can take the request; nothing was sent\n");
            for (const Channel& each : channels_)
                tools::print_err("  {}: {}\n", to_text(each.address()),
                                 problems_.emplace(&each, "no answer").first->second);
            return exit_unavailable;
        }
        if (status_.code == Code::ok && response.ParseFromString(response_)) return 0;
        const bool is_wrong = status_.code == Code::invalid_argument;
        const bool had_no_effect = is_wrong || status_.code == Code::resource_exhausted ||
                                   status_ == errors::no_leader || status_ == errors::stopped ||
                                   call_.method == path_of(KvMethod::range);
        tools::print_err("whitewater: {}: {}{}\n", to_text(chosen_->address()), status_.message,
                         had_no_effect ? "" : "; the request may still take effect");
        if (is_wrong) return 2;
        return had_no_effect ? exit_unavailable : exit_unknown;
    }

  private:
    void ask_all() {
        for (Channel& channel : channels_) {
            if (!asked_.insert(&channel).second) continue;
            channel.call({std::string(status_path)},
                         [this, &channel](const Status& status, const std::string& bytes) {
                             consider(channel, status, bytes);
                         });
        }
    }

    void consider(Channel& channel, const Status& status, const std::string& bytes) {
        if (chosen_ != nullptr) return;
        if (const auto error = targets_.stranger(channel.address(), status, bytes);
            error && call_.method != path_of(KvMethod::range)) {
            stranger_ = error;
            return consider(channel, {Code::unavailable}, "");
        }
        etcd::StatusResponse state;
        if (status.code == Code::ok && state.ParseFromString(bytes) && state.leader() != 0)
            return send(channel);
        asked_.erase(&channel);
        problems_[&channel] = status.code == Code::ok ? "it has no leader" : status.message;
        has_answer_ = has_answer_ || status.code == Code::ok;
        if (asked_.empty() && !has_answer_) loop_.stop();  // no election is worth waiting for
        if (has_answer_) again_.set_in(milliseconds(50));
    }

    void send(Channel& channel) {
        chosen_ = &channel;
        deadline_.set(LocalTime::never());
        again_.set(LocalTime::never());
        channel.call(call_, [this](const Status& status, const std::string& bytes) {
            status_ = status;
            response_ = bytes;
            loop_.stop();
        });
    }

    EventLoop loop_;
    const Targets& targets_;
    Call call_;
    std::list<Channel> channels_;
    std::set<const Channel*> asked_;
    std::map<const Channel*, std::string> problems_;
    std::optional<Diagnostic> stranger_;
    bool has_answer_ = false;
    Channel* chosen_ = nullptr;
    Status status_;
    std::string response_;
    Timer again_{loop_, [this] { ask_all(); }};
    Timer deadline_{loop_, [this] { loop_.stop(); }};
};

int perform(const Parsed& parsed, KvMethod method, const google::protobuf::MessageLite& request,
            google::protobuf::MessageLite& response) {
    const auto targets = tools::or_refuse(targets_of(parsed));
    return Request(targets, {path_of(method), request.SerializeAsString()}).perform(response);
}

// Parses the words of a command with this many operands, and adds the exit codes to its help.
Parsed parse(const Words& words, tools::Help help, std::size_t operands) {
    help.about +=
        "\nExit codes: 0 done, 1 no such key, 2 bad input, 4 not done, 8 the outcome is unknown.\n";
    help.needs_file = false;
    po::options_description options("options");
    if (operands == 1) options.add_options()("prefix", "match all keys that start with KEY");
    add_target_options(options);
    Parsed parsed = tools::parse_words(words, options, help);
    if (parsed.files.size() == operands) return parsed;
    tools::print_err("whitewater: name a key{}\n{}\n", operands == 1 ? "" : " and a value",
                     help.usage);
    throw tools::EarlyExit(2);
}

template <class Message>
Message for_keys(const Parsed& parsed) {
    Message message;
    std::string key = parsed.files.front();
    message.set_key(key);
    if (!parsed.has("prefix")) return message;
    const std::string zero(1, '\0');
    if (key.empty()) message.set_key(zero);
    key.erase(key.find_last_not_of('\xFF') + 1);
    if (!key.empty()) ++key.back();
    message.set_range_end(key.empty() ? zero : key);
    return message;
}

}  // namespace

int key_put_command(const Words& words) {
    const tools::Help help{"usage: whitewater put [OPTION]... KEY VALUE",
                           "Writes a key to a real cluster. If VALUE is -, it is read from "
                           "standard input. Arguments after -- may start with a dash."};
    const Parsed parsed = parse(words, help, 2);
    etcd::PutRequest request;
    request.set_key(parsed.files[0]);
    request.set_value(parsed.files[1]);
    if (request.value() == "-")
        request.set_value(std::string(std::istreambuf_iterator<char>(std::cin), {}));
    etcd::PutResponse response;
    if (const int code = perform(parsed, KvMethod::put, request, response)) return code;
    tools::print_out("ok, revision {}\n", response.header().revision());
    return 0;
}

int key_get_command(const Words& words) {
    const tools::Help help{
        "usage: whitewater get [OPTION]... KEY",
        "Reads a key from a real cluster and prints its value. The read is linearizable. With "
        "--prefix, it prints one line per key: the key, a tab, and the value."};
    const Parsed parsed = parse(words, help, 1);
    etcd::RangeResponse response;
    const auto request = for_keys<etcd::RangeRequest>(parsed);
    if (const int code = perform(parsed, KvMethod::range, request, response)) return code;
    for (const etcd::KeyValue& pair : response.kvs()) {
        if (!request.range_end().empty())
            tools::print_lines(printable(pair.key()) + "\t" + printable(pair.value()) + "\n");
        else
            (isatty(STDOUT_FILENO) != 0 ? tools::print_lines
                                        : tools::print_bytes)(pair.value() + "\n");
    }
    if (!response.kvs().empty()) return 0;
    tools::print_err("whitewater: there is no such key\n");
    return exit_not_found;
}

int key_delete_command(const Words& words) {
    const tools::Help help{"usage: whitewater delete [OPTION]... KEY",
                           "Deletes a key from a real cluster. A missing key is not an error."};
    const Parsed parsed = parse(words, help, 1);
    etcd::DeleteRangeResponse response;
    const auto request = for_keys<etcd::DeleteRangeRequest>(parsed);
    if (const int code = perform(parsed, KvMethod::delete_range, request, response)) return code;
    tools::print_out("deleted {} {}\n", response.deleted(),
                     response.deleted() == 1 ? "key" : "keys");
    return 0;
}

}  // namespace whitewater::server
