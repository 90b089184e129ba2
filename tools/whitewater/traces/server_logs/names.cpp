// Looks up names, and compares unknown ones with ours by their words and their spelling.
#include "tools/whitewater/traces/server_logs/names.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <string>
#include <utility>

#include "scenarios/language/parse/suggest.hpp"

namespace whitewater::tools {

namespace {

using linearizability::Datum;
using LogKind = ServerEvent::Kind;
using WordList = std::initializer_list<std::string_view>;

constexpr std::array<std::pair<std::string_view, LogKind>, 12> kinds = {{
    {"start", LogKind::start},
    {"follower", LogKind::other_role},
    {"pre_candidate", LogKind::other_role},
    {"candidate", LogKind::other_role},
    {"learner", LogKind::other_role},
    {"leader", LogKind::leader},
    {"vote", LogKind::vote},
    {"append", LogKind::append},
    {"truncate", LogKind::truncate},
    {"commit", LogKind::commit},
    {"apply", LogKind::apply},
    {"snapshot", LogKind::snapshot},
}};

// A field's name in lower case and without separators: "entryterm" for "Entry-Term".
class Spelling {
  public:
    explicit Spelling(std::string_view name) {
        for (const char c : name) {
            if (c >= 'A' && c <= 'Z') letters_ += static_cast<char>(c - 'A' + 'a');
            if (c >= 'a' && c <= 'z') letters_ += c;
        }
    }

    bool is(WordList words) const {
        return std::find(words.begin(), words.end(), letters_) != words.end();
    }
    bool has(WordList words) const {
        return std::any_of(words.begin(), words.end(), [this](std::string_view word) {
            return letters_.find(word) != std::string::npos;
        });
    }
    bool ends_with(WordList words) const {
        return std::any_of(words.begin(), words.end(),
                           [this](std::string_view word) { return letters_.ends_with(word); });
    }

    // Returns true if at most one letter is added, missing, wrong, or swapped with the next.
    bool is_typo_of(std::string_view word) const {
        const bool is_as_long =
            letters_.size() <= word.size() + 1 && word.size() <= letters_.size() + 1;
        return is_as_long && scenarios::edit_distance(letters_, word) <= 1;
    }

  private:
    std::string letters_;
};

// Returns true for names that resemble ours, but describe the program or measure something.
bool is_of_logger(const Spelling& name) {
    return name.is({"date", "stage", "stats", "raftstate", "nodestate", "serverstate"}) ||
           name.has({"build", "version", "config", "trace", "request"}) ||
           name.is({"githash", "commithash"}) ||
           name.ends_with({"size", "len", "length", "count", "bytes", "time", "duration", "ms",
                           "us", "ns", "type", "kind", "dir", "path", "id", "index"});
}

}  // namespace

std::optional<LogKind> server_event_named(std::string_view name) {
    for (const auto& [known, kind] : kinds)
        if (known == name) return kind;
    return std::nullopt;
}

const Datum* misnamed_event_key(const Datum& object) {
    if (object.find("node") == nullptr) return nullptr;
    for (std::size_t i = 0; i + 1 < object.items.size(); i += 2) {
        const std::string_view key = object.items[i].text;
        const bool is_role = key == "role" || key == "state" || key == "from" || key == "to";
        const std::optional<LogKind> kind = server_event_named(object.items[i + 1].text);
        if (!is_role && kind && (kind == LogKind::start || object.find("term") != nullptr))
            return &object.items[i];
    }
    return nullptr;
}

bool may_name_a_group(std::string_view name) {
    return Spelling(name).has(
        {"group", "shard", "range", "region", "partition", "tablet", "cluster"});
}

bool may_void_a_vote(std::string_view name, const Datum& value) {
    const Spelling word(name);
    if (value.kind != Datum::Kind::boolean) return false;
    return value.integer == 0 ? word.has({"grant", "accept", "success"}) || word.is({"ok", "voted"})
                              : word.has({"prevote", "reject", "denied"}) || word.is({"pre"});
}

bool is_field_of(LogKind kind, std::string_view name) {
    if (name == "node" || name == "event" || name == "term") return true;
    if (name == "for" || name == "durable") return kind == LogKind::vote;
    if (name == "entry_term" || name == "data")
        return kind == LogKind::append || kind == LogKind::apply;
    if (name == "state") return kind == LogKind::apply;
    return name == "index" && kind >= LogKind::append;
}

std::string_view field_meant_by(LogKind kind, std::string_view name) {
    if (kind != LogKind::vote && kind != LogKind::append && kind != LogKind::apply) return {};
    const Spelling word(name);
    if (is_of_logger(word)) return {};
    if (kind == LogKind::vote) {
        const bool is_meant = word.is_typo_of("durable") ||
                              word.has({"durab", "persist", "sync", "disk", "flushed", "stable"}) ||
                              word.is({"saved", "stored", "written"});
        return is_meant ? "durable" : "";
    }
    if (word.is_typo_of("entryterm") || word.is({"logterm", "eterm", "termofentry", "indexterm"}))
        return "entry_term";
    const bool is_checksum =
        word.is_typo_of("checksum") || word.is({"sum", "sha", "md"}) ||
        word.has({"checksum", "cksum", "hash", "digest", "crc", "fingerprint"});
    if (word.is_typo_of("data") || word.is({"value", "val", "body", "op", "operation", "entry"}) ||
        word.ends_with({"data", "payload", "command", "cmd", "content", "contents"}) ||
        (is_checksum &&
         (kind == LogKind::append || word.has({"data", "entry", "payload", "command"}))))
        return "data";
    const bool is_state = is_checksum || word.is_typo_of("state") || word.ends_with({"state"}) ||
                          word.is({"statemachine", "fsm", "rsm", "sm", "store", "kv", "db"});
    return kind == LogKind::apply && is_state ? "state" : "";
}

}  // namespace whitewater::tools
