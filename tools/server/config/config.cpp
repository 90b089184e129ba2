// Reads cluster.yaml, and names the place of each mistake.
#include "tools/server/config/config.hpp"

#include <fmt/ranges.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <functional>
#include <set>

#include "scenarios/host/files.hpp"
#include "scenarios/host/input.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/quantity.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"
#include "tools/server/config/spellings.hpp"

namespace whitewater::server {

namespace {

using Value = const YAML::Node&;

// Returns a remark on a character of the line that looks right and isn't, or an empty text.
std::string_view lookalike_in(std::string_view line) {
    line = line.substr(0, line.find(" #"));
    if (has_any(line, {"“", "”", "‘", "’"}))
        return "has smart quotes, but YAML needs straight ones";
    if (line.contains("\u00A0")) return "has a no-break space, but YAML needs a plain one";
    if (line.find('\t') < line.find_first_not_of(" \t-"))
        return "is indented with a tab, but YAML needs spaces";
    return "";
}

class ConfigReader {
  public:
    ConfigReader(std::string_view text, const std::string& file)
        : text_(replace_all(text, "\r\n", "\n")), file_(file) {}

    Result<Config> read() {
        try {
            read_cluster(YAML::Load(text_));
            check_schemes();
        } catch (const YAML::Exception& error) {
            fail(error.mark, "this is not valid YAML: " + error.msg);
            if (const std::string_view cause = lookalike_in(line_at(error.mark.line - 1));
                !cause.empty())
                errors_.back().message += fmt::format("; the line before {}", cause);
        }
        if (errors_.empty()) return config_;
        return errors_;
    }

  private:
    enum class Need : std::uint8_t {
        optional,    // `null` and `~` leave it at its default
        switchable,  // so do `off`, `false`, and the like
        valued,      // it may be left out, but not be `null`
        required,
    };
    struct Field {
        std::string_view name;
        std::function<void(Value)> read;
        Need need = Need::optional;
    };
    // An address that was written as a URL.
    struct Url {
        YAML::Mark mark;
        Scheme scheme;
        std::string_view role;  // the name of its setting
    };

    void read_cluster(Value top) {
        Config& c = config_;
        YAML::Mark timing;
        const auto heartbeat = [&](Value v) { c.heartbeat = duration(v, text(v)); };
        read_map(top,
                 {{"name", [&](Value v) { c.name = text(v); }, Need::required},
                  {"servers", [&](Value v) { read_servers(v); }, Need::required},
                  {"election", [&](Value v) { timing = v.Mark(), read_election(v); }},
                  {"heartbeat", [&](Value v) { timing = v.Mark(), heartbeat(v); }},
                  {"request-timeout", [&](Value v) { c.request_timeout = duration(v, text(v)); }},
                  {"snapshot-every", [&](Value v) { c.snapshot_every = count(v); }},
                  {"max-request", [&](Value v) { c.max_request = size(v, 4U << 20U); }},
                  {"max-store", [&](Value v) { c.max_store = size(v, 1U << 30U); }},
                  {"journal", [&](Value v) { read_journal(v); }, Need::switchable},
                  {"client-tls", [&](Value v) { c.client_tls = tls(v, Need::optional); },
                   Need::switchable},
                  {"peer-tls", [&](Value v) { c.peer_tls = tls(v, Need::required); },
                   Need::switchable}});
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
            s.data = folder() / ("n" + number);
            const auto check_id = [&](Value v) {
                if (text(v) != number)
                    fail(v.Mark(), "servers are numbered in their order, so expected " + number);
            };
            read_map(
                each,
                {{"id", check_id, Need::required},
                 {"client", [&](Value v) { s.client = address(v, "client"); }, Need::required},
                 {"peer", [&](Value v) { s.peer = address(v, "peer"); }, Need::required},
                 {"metrics", [&](Value v) { s.metrics = address(v, "metrics"); }, Need::switchable},
                 {"data", [&](Value v) { s.data = path(v); }, Need::valued}});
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

    void read_journal(Value value) {
        config_.journal = is_on(text(value)) ? 64U << 20U : size(value, 1U << 30U);
    }

    // Only the settings for TLS turn it on. A URL must not promise anything else.
    void check_schemes() {
        for (const auto& [mark, scheme, role] : urls_) {
            const bool has_tls =
                (role == "client" && config_.client_tls) || (role == "peer" && config_.peer_tls);
            if (has_tls == (scheme == Scheme::https)) continue;
            if (role == "metrics")
                fail(mark, "metrics have no TLS, so write http://");
            else if (has_tls)
                fail(mark, fmt::format("'{}-tls' is set, so write https://", role));
            else
                fail(mark, fmt::format("https:// needs the setting '{}-tls'", role));
        }
    }

    // Peers always verify each other, so they need an authority.
    TlsFiles tls(Value map, Need authority) {
        TlsFiles files;
        const auto into = [this](std::string& name) {
            return [this, &name](Value v) { name = path(v); };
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
            const auto field = std::ranges::find(fields, name, &Field::name);
            const std::string hint = scenarios::did_you_mean(name, names);
            if (field == fields.end())
                fail(pair.first.Mark(), fmt::format("unknown setting '{}'{}", name,
                                                    hint.empty() ? "; known: " + known : hint));
            else if (!seen.insert(name).second)
                fail(pair.first.Mark(), fmt::format("'{}' is set twice", name));
            else
                read_field(*field, pair.first.Mark(), pair.second);
        }
        for (const Field& field : fields)
            if (field.need == Need::required && !seen.contains(std::string(field.name)))
                fail(map.Mark(), fmt::format("the setting '{}' is missing", field.name));
    }

    // An empty value is null, too, but it was probably forgotten. Its place is that of the next
    // word.
    void read_field(const Field& field, const YAML::Mark& name, Value value) {
        if (field.need == Need::switchable && value.IsScalar() && is_off(value.Scalar())) return;
        if (!value.IsNull()) return field.read(value);
        const bool is_written = value.Mark().line == name.line && value.Mark().column > name.column;
        if (is_written && (field.need == Need::optional || field.need == Need::switchable)) return;
        const bool may_mean_home = is_written && field.need == Need::valued;
        fail(name, fmt::format("'{}' needs a value{}", field.name,
                               may_mean_home ? "; in YAML, ~ alone is null, so write ~/ for your "
                                               "home, or leave out the setting"
                                             : ""));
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
        const Duration result = checked(value, read_time(word));
        if (result < milliseconds(1)) fail(value.Mark(), "expected at least 1ms");
        return result;
    }

    std::uint64_t count(Value value) {
        const std::uint64_t result = checked(value, read_number(text(value)));
        if (result == 0) fail(value.Mark(), "expected at least 1");
        return result;
    }

    std::uint64_t size(Value value, std::uint64_t most) {
        const std::uint64_t result = checked(value, read_bytes(text(value)));
        if (result < 1'024 || result > most)
            fail(value.Mark(), "expected a size from 1KiB to " + scenarios::size_to_text(most));
        return result;
    }

    Address address(Value value, std::string_view role) {
        std::string word = text(value);
        if (role == "metrics" && word.ends_with("/metrics")) word.resize(word.rfind('/'));
        const auto [scheme, result] = read_url(word);
        if (scheme != Scheme::none) urls_.push_back({value.Mark(), scheme, role});
        if (!result)
            fail(value.Mark(), "expected a host and a port, such as 127.0.0.1:2379");
        else if (!addresses_.insert(to_text(*result)).second)
            fail(value.Mark(), "this address is used twice");
        return result.value_or(Address());
    }

    std::filesystem::path folder() const { return std::filesystem::path(file_).parent_path(); }

    // A path that exists as it is written stays as it is, because a server's data may be there.
    std::filesystem::path path(Value value) {
        const std::string name = text(value);
        std::error_code ignored;
        if (std::filesystem::exists(folder() / name, ignored)) return folder() / name;
        if (name.starts_with('$'))
            fail(value.Mark(), "variables aren't replaced here; write ~/ or the whole path");
        if (name.starts_with("“") || name.starts_with("‘")) fail(value.Mark(), "expected a path");
        return folder() / with_home(name);
    }

    // Lines count from 0.
    std::string_view line_at(int line) const {
        if (line < 0) return {};
        std::string_view rest = text_;
        for (int i = 0; i < line; ++i) rest.remove_prefix(rest.find('\n') + 1);
        return rest.substr(0, rest.find('\n'));
    }

    // Reports only the first mistake in a value.
    void fail(const YAML::Mark& mark, std::string message) {
        const int line = std::max(mark.line, 0);
        const std::string_view source = line_at(line);
        const auto bytes = static_cast<std::size_t>(std::max(mark.column, 0));
        const std::size_t column = count_characters(source.substr(0, bytes));
        const Place place{file_, line + 1, static_cast<int>(column) + 1};
        if (!errors_.empty() && errors_.back().place.line == place.line &&
            errors_.back().place.column == place.column)
            return;
        if (const std::string_view cause = lookalike_in(source); !cause.empty())
            message += fmt::format("; this line {}", cause);
        errors_.push_back({place, std::move(message), std::string(source.substr(0, 200))});
    }

    std::string text_;
    const std::string& file_;
    Config config_;
    std::set<std::string> addresses_;
    std::vector<Url> urls_;
    std::vector<Diagnostic> errors_;
};

}  // namespace

std::uint64_t Config::id() const {
    return hash_text(name, servers.size());
}

Result<Config> parse_config(const std::string& text, const std::string& file) {
    const Result<std::string_view> plain = plain_text_in(text, file);
    return plain ? ConfigReader(*plain, file).read() : plain.errors();
}

Result<Config> load_config(const std::string& file) {
    const Result<Bytes> bytes = host::read_input(file);
    if (!bytes) return bytes.errors();
    return parse_config(std::string(as_text(*bytes)), file);
}

}  // namespace whitewater::server
