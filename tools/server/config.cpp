// Reads cluster.yaml. Quantities are written as in scenarios.
#include "tools/server/config.hpp"

#include <fmt/ranges.h>

#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <functional>
#include <set>

#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/quantity.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/utf8.hpp"
#include "tools/whitewater/support/files.hpp"

namespace whitewater::server {

namespace {

using Value = const YAML::Node&;

class ConfigReader {
  public:
    ConfigReader(const std::string& text, const std::string& file) : text_(text), file_(file) {}

    Result<Config> read() {
        try {
            read_cluster(YAML::Load(text_));
        } catch (const YAML::Exception& error) {
            fail(error.mark, "this is not valid YAML: " + error.msg);
        }
        if (errors_.empty()) return config_;
        return errors_;
    }

  private:
    enum class Need : std::uint8_t { optional, required };
    struct Field {
        std::string_view name;
        std::function<void(Value)> read;
        Need need = Need::optional;
    };

    void read_cluster(Value top) {
        Config& c = config_;
        YAML::Mark timing;
        const auto heartbeat = [&](Value v) { c.heartbeat = duration(v, text(v)); };
        read_map(
            top,
            {{"name", [&](Value v) { c.name = text(v); }, Need::required},
             {"servers", [&](Value v) { read_servers(v); }, Need::required},
             {"election", [&](Value v) { timing = v.Mark(), read_election(v); }},
             {"heartbeat", [&](Value v) { timing = v.Mark(), heartbeat(v); }},
             {"request-timeout", [&](Value v) { c.request_timeout = duration(v, text(v)); }},
             {"snapshot-every", [&](Value v) { c.snapshot_every = count(v); }},
             {"max-request", [&](Value v) { c.max_request = size(v, 4U << 20U); }},
             {"max-store", [&](Value v) { c.max_store = size(v, 1U << 30U); }},
             {"journal", [&](Value v) { c.journal = text(v) == "off" ? 0 : size(v, 1U << 30U); }},
             {"client-tls", [&](Value v) { c.client_tls = tls(v, Need::optional); }},
             {"peer-tls", [&](Value v) { c.peer_tls = tls(v, Need::required); }}});
        if (errors_.empty() && c.heartbeat * 2 > c.election.min)
            fail(timing, fmt::format("the heartbeat, {}, must be at most half of the shortest "
                                     "election timeout, {}",
                                     to_text(c.heartbeat), to_text(c.election.min)));
    }

    void read_servers(Value list) {
        if (!list.IsSequence() || list.size() == 0 || list.size() > max_nodes)
            return fail(list.Mark(), fmt::format("expected a list of 1 to {} servers", max_nodes));
        for (const YAML::Node& each : list) {
            ServerConfig& s = config_.servers.emplace_back();
            const std::string number = std::to_string(config_.servers.size());
            s.data = beside_file("n" + number);
            const auto check_id = [&](Value v) {
                if (text(v) != number)
                    fail(v.Mark(), "servers are numbered in their order, so expected " + number);
            };
            read_map(each, {{"id", check_id, Need::required},
                            {"client", [&](Value v) { s.client = address(v); }, Need::required},
                            {"peer", [&](Value v) { s.peer = address(v); }, Need::required},
                            {"metrics", [&](Value v) { s.metrics = address(v); }},
                            {"data", [&](Value v) { s.data = beside_file(text(v)); }}});
        }
    }

    void read_election(Value value) {
        const std::string range = text(value);
        const std::size_t dots = range.find("..");
        if (dots == std::string::npos)
            return fail(value.Mark(), "expected a range of timeouts, such as 500ms..1s");
        config_.election = {duration(value, range.substr(0, dots)),
                            duration(value, range.substr(dots + 2))};
        if (config_.election.min >= config_.election.max)
            fail(value.Mark(), "the first timeout must be shorter than the second");
    }

    // Peers always verify each other, so they need an authority.
    TlsFiles tls(Value map, Need authority) {
        TlsFiles files;
        const auto into = [this](std::string& name) {
            return [this, &name](Value v) { name = beside_file(text(v)); };
        };
        read_map(map, {{"certificate", into(files.certificate), Need::required},
                       {"key", into(files.key), Need::required},
                       {"authority", into(files.authority), authority}});
        return files;
    }

    void read_map(Value map, const std::vector<Field>& fields) {
        std::vector<std::string_view> names;
        names.reserve(fields.size());
        for (const Field& field : fields) names.push_back(field.name);
        const std::string known = fmt::format("{}", fmt::join(names, ", "));
        if (!map.IsMap()) return fail(map.Mark(), "expected 'name: value' for these: " + known);
        std::set<std::string> seen;
        for (const auto& pair : map) {
            const std::string name = text(pair.first);
            const auto field = std::find_if(fields.begin(), fields.end(),
                                            [&name](const Field& f) { return f.name == name; });
            const std::string hint = scenarios::did_you_mean(name, names);
            if (field == fields.end())
                fail(pair.first.Mark(), fmt::format("unknown setting '{}'{}", name,
                                                    hint.empty() ? "; known: " + known : hint));
            else if (!seen.insert(name).second)
                fail(pair.first.Mark(), fmt::format("'{}' is set twice", name));
            else if (pair.second.IsNull())
                fail(pair.first.Mark(), fmt::format("'{}' needs a value", name));
            else
                field->read(pair.second);
        }
        for (const Field& field : fields)
            if (field.need == Need::required && !seen.contains(std::string(field.name)))
                fail(map.Mark(), fmt::format("the setting '{}' is missing", field.name));
    }

    // -- Values. After an error, these return anything --------------------------------------------

    std::string text(Value value) {
        if (value.IsScalar() && !value.Scalar().empty()) return value.Scalar();
        fail(value.Mark(), "expected a single value");
        return "";
    }

    template <class T>
    T checked(Value value, const scenarios::Quantity<T>& quantity) {
        if (!quantity.value) fail(value.Mark(), quantity.problem);
        return quantity.value.value_or(T{});
    }

    Duration duration(Value value, std::string_view word) {
        const Duration result = checked(value, scenarios::read_duration(word));
        if (result < milliseconds(1)) fail(value.Mark(), "expected at least 1ms");
        return result;
    }

    std::uint64_t count(Value value) {
        const std::uint64_t result = checked(value, scenarios::read_count(text(value)));
        if (result == 0) fail(value.Mark(), "expected at least 1");
        return result;
    }

    std::uint64_t size(Value value, std::uint64_t most) {
        const std::uint64_t result = checked(value, scenarios::read_size(text(value)));
        if (result < 1'024 || result > most)
            fail(value.Mark(), "expected a size from 1KiB to " + scenarios::size_to_text(most));
        return result;
    }

    Address address(Value value) {
        const std::optional<Address> result = parse_address(text(value));
        if (!result)
            fail(value.Mark(), "expected a host and a port, such as 127.0.0.1:2379");
        else if (!addresses_.insert(to_text(*result)).second)
            fail(value.Mark(), "this address is used twice");
        return result.value_or(Address());
    }

    std::filesystem::path beside_file(const std::string& name) const {
        return std::filesystem::path(file_).parent_path() / name;
    }

    // Reports only the first mistake in a value.
    void fail(const YAML::Mark& mark, std::string message) {
        const int line = std::max(mark.line, 0);
        std::string_view rest = text_;
        for (int i = 0; i < line; ++i) rest.remove_prefix(rest.find('\n') + 1);
        const std::string_view source = rest.substr(0, rest.find_first_of("\r\n"));
        const auto bytes = static_cast<std::size_t>(std::max(mark.column, 0));
        const Place place{file_, line + 1,
                          static_cast<int>(count_characters(source.substr(0, bytes))) + 1};
        if (!errors_.empty() && errors_.back().place.line == place.line &&
            errors_.back().place.column == place.column)
            return;
        errors_.push_back({place, std::move(message), std::string(source.substr(0, 200))});
    }

    const std::string& text_;
    const std::string& file_;
    Config config_;
    std::set<std::string> addresses_;
    std::vector<Diagnostic> errors_;
};

}  // namespace

std::uint64_t Config::id() const {
    return hash_text(name, servers.size());
}

Result<Config> parse_config(const std::string& text, const std::string& file) {
    return ConfigReader(text, file).read();
}

Result<Config> load_config(const std::string& file) {
    const Result<Bytes> bytes = tools::read_file(file);
    if (!bytes) return bytes.errors();
    return parse_config(std::string(as_text(bytes.value())), file);
}

}  // namespace whitewater::server
