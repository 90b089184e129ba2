// The list of all words in the language.
#include "scenarios/language/vocabulary.hpp"

#include <algorithm>
#include <array>

namespace whitewater::scenarios {

template <class E>
struct Vocabulary;

template <class E>
std::span<const Entry<E>> entries() {
    return Vocabulary<E>::table;
}

template <class E>
std::string_view noun() {
    return Vocabulary<E>::description;
}

// VOCABULARY(type, "noun", {"word", value}, ...) defines the words of one enumeration.
#define VOCABULARY(E, text, ...)                                              \
    template <>                                                               \
    struct Vocabulary<E> {                                                    \
        using enum E;                                                         \
        static constexpr std::string_view description = text;                 \
        static constexpr auto table = std::to_array<Entry<E>>({__VA_ARGS__}); \
    };                                                                        \
    template std::span<const Entry<E>> entries<E>();                          \
    template std::string_view noun<E>();

// The words that start with "keeps-" are aliases.
VOCABULARY(CrashStyle, "a crash style",                                           //
           {"losing", losing}, {"keeping", keeping},                              //
           {"prefix", prefix}, {"any", any},                                      //
           {"tearing", tearing}, {"keeps-nothing", losing},                       //
           {"keeps-all", keeping}, {"keeps-prefix", prefix}, {"keeps-any", any},  //
           {"keeps-torn", tearing}, {"garbling", garbling})

VOCABULARY(ReadMethod, "a read mode",  //
           {"log", log}, {"index", index}, {"lease", lease}, {"local", local})

VOCABULARY(LatencyShape, "a latency distribution",  //
           {"uniform", uniform}, {"exponential", exponential})

VOCABULARY(LivenessScope, "the nodes to repair", {"all", all}, {"core", core}, {"idle", idle},
           {"off", off}, {"cut-off", cut_off}, {"one-way", one_way}, {"partial", partial},
           {"flapping", flapping}, {"stalled-disk", stalled_disk}, {"each-voter", each_voter},
           {"calm", calm})

// The selectors that are a single word. Pick::node and Pick::name have no word of their own.
VOCABULARY(Pick, "a selector",                            //
           {"leader", leader}, {"followers", followers},  //
           {"follower", follower}, {"all", all},          //
           {"rest", rest}, {"majority", majority},        //
           {"minority", minority}, {"voters", voters},    //
           {"learners", learners}, {"spares", spares})

VOCABULARY(Comparison, "a comparison",          //
           {"=", equal}, {"!=", not_equal},     //
           {"<", less}, {"<=", less_or_equal},  //
           {">", greater}, {">=", greater_or_equal})

VOCABULARY(MessageKind, "a kind of message",                                    //
           {"request_vote", request_vote},                                      //
           {"request_vote_reply", request_vote_reply},                          //
           {"pre_vote", pre_vote}, {"pre_vote_reply", pre_vote_reply},          //
           {"append_entries", append_entries},                                  //
           {"append_entries_reply", append_entries_reply},                      //
           {"install_snapshot", install_snapshot},                              //
           {"install_snapshot_reply", install_snapshot_reply},                  //
           {"timeout_now", timeout_now},                                        //
           {"read_index", read_index}, {"read_index_reply", read_index_reply},  //
           {"request", request}, {"reply", reply}, {"other", other}, {"any", any})

// ReplyAnswer::any has no word.
VOCABULARY(ReplyAnswer, "an answer",  //
           {"accepted", accepted}, {"rejected", rejected}, {"granted", accepted},
           {"refused", rejected})

VOCABULARY(FaultKind, "a fault",                                  //
           {"partition", partition}, {"isolate", isolate},        //
           {"bridge", bridge}, {"cut", cut},                      //
           {"slow", slow}, {"drop", drop},                        //
           {"delay", delay}, {"duplicate", duplicate},            //
           {"hold", hold}, {"damage", damage}, {"crash", crash},  //
           {"restart", restart}, {"pause", pause},                //
           {"wipe", wipe}, {"disk", disk},                        //
           {"clock", clock}, {"loss", loss},                      //
           {"latency", latency}, {"duplication", duplication},    //
           {"reorder", reorder}, {"apply", apply})

VOCABULARY(Role, "a role",                                  //
           {"leader", leader}, {"follower", follower},      //
           {"candidate", candidate}, {"learner", learner},  //
           {"down", down}, {"voter", voter})

VOCABULARY(Presence, "a verb", {"holds", holds}, {"lacks", lacks})

VOCABULARY(Direction, "an arrow", {"->", one_way}, {"<->", both_ways})

VOCABULARY(MessageRule::Effect, "a message fault",  //
           {"drop", drop}, {"delay", delay}, {"duplicate", duplicate}, {"hold", hold},
           {"damage", damage})

VOCABULARY(CrashAt::Moment, "a moment", {"before", before}, {"after", after})

VOCABULARY(CrashAt::IoAction, "an action", {"write", write}, {"sync", sync}, {"send", send},
           {"rename", rename}, {"answer", answer})

VOCABULARY(DiskFails::Operation, "a disk operation", {"sync", sync}, {"write", write},
           {"read", read})

VOCABULARY(DiskRots::Area, "an area of a disk", {"log", log}, {"meta", meta},
           {"snapshot", snapshot})

VOCABULARY(Watch::Demand, "a demand", {"always", always}, {"never", never})

VOCABULARY(OperationKind, "an operation",  //
           {"put", put}, {"get", get}, {"delete", remove}, {"append", append}, {"cas", cas},
           {"call", call})

// Outcome::Kind::value has no word. A scenario writes the value itself.
VOCABULARY(Outcome::Kind, "an outcome",                     //
           {"ok", ok}, {"none", none}, {"failed", failed},  //
           {"refused", refused}, {"timeout", timeout},      //
           {"any answer", any_answer}, {"any outcome", any_outcome})

#undef VOCABULARY

namespace {

// The words of new settings aren't reserved, because no name stands beside them.
constexpr auto reserved_setup_words = std::to_array<std::string_view>(
    {"nodes", "learners", "spares", "clients", "client", "limit", "seed", "raft", "network", "disk",
     "clock", "closing", "mutation", "must", "log"});

constexpr auto step_statements = std::to_array<std::string_view>(
    {"wait",    "at",      "await",    "let",       "expect",  "always", "never",   "partition",
     "isolate", "bridge",  "cut",      "slow",      "heal",    "drop",   "delay",   "duplicate",
     "hold",    "release", "crash",    "restart",   "pause",   "resume", "wipe",    "disk",
     "clock",   "chaos",   "transfer", "add",       "promote", "remove", "members", "snapshot",
     "load",    "stop",    "elect",    "repeat",    "damage",  "backup", "restore", "apply",
     "kill",    "do",      "upgrade",  "downgrade", "force"});

constexpr auto other_words = std::to_array<std::string_view>({"among",        "attempt",
                                                              "as",           "batch",
                                                              "by",           "calm",
                                                              "check-quorum", "chunk",
                                                              "brutal",       "committed",
                                                              "converged",    "done",
                                                              "drift",        "drift-bound",
                                                              "election",     "every",
                                                              "except",       "fired",
                                                              "for",          "from",
                                                              "heartbeat",    "holds",
                                                              "idle",         "inflight",
                                                              "is",           "keep",
                                                              "keys",         "leaders",
                                                              "leadership",   "link",
                                                              "links",        "key",
                                                              "messages",     "node",
                                                              "of",           "off",
                                                              "offset",       "on",
                                                              "once",         "or",
                                                              "pre-vote",     "reads",
                                                              "rough",        "seeds",
                                                              "since",        "snapshot-every",
                                                              "store",        "term",
                                                              "to",           "via",
                                                              "violate",      "with",
                                                              "within"});

// Names may be equal to these words, because their place tells them apart. Never reserve a new
// word, because files may use it as a name. selector.cpp shows how a free word can end a selector.
constexpr auto free_words = std::to_array<std::string_view>(
    {"elect",      "repeat",           "damage",    "backup",         "restore", "garbling",
     "read_index", "read_index_reply", "apply",     "kill",           "rename",  "read",
     "do",         "answer",           "pre_vote",  "pre_vote_reply", "other",   "voter",
     "loses",      "upgrade",          "downgrade", "force",          "call"});

template <class E>
void add_words(std::vector<std::string_view>& words) {
    for (const Entry<E>& entry : entries<E>()) {
        const bool is_word = entry.word[0] >= 'a' && entry.word[0] <= 'z';
        if (is_word) words.push_back(entry.word);
    }
}

template <class... E>
std::vector<std::string_view> words_of_all() {
    std::vector<std::string_view> words;
    (add_words<E>(words), ...);
    return words;
}

std::vector<std::string_view> all_words() {
    auto words = words_of_all<CrashStyle, ReadMethod, LatencyShape, Pick, MessageKind, FaultKind,
                              Role, Presence, MessageRule::Effect, CrashAt::Moment,
                              CrashAt::IoAction, DiskFails::Operation, DiskRots::Area,
                              Watch::Demand, OperationKind, Outcome::Kind>();
    words.insert(words.end(), {"core", "off"});  // the other values of `liveness` are free
    words.append_range(reserved_setup_words);
    words.append_range(step_statements);
    words.append_range(other_words);
    for (const FaultRow& row : fault_rows)  // the first of these words follows a name
        if (!row.words.empty()) words.push_back(row.words.substr(0, row.words.find(' ')));
    std::ranges::sort(words);
    words.erase(std::ranges::unique(words).begin(), words.end());
    for (const std::string_view word : free_words) std::erase(words, word);
    // No name can be equal to a phrase such as "any answer".
    std::erase_if(words, [](std::string_view word) { return word.contains(' '); });
    return words;
}

}  // namespace

std::span<const std::string_view> setup_words() {
    static const std::vector<std::string_view> words = [] {
        std::vector<std::string_view> all;
        for (const SettingRow& row : setting_rows())
            if (all.empty() || all.back() != row.statement()) all.push_back(row.statement());
        all.emplace_back("closing");  // the old word for "liveness"
        return all;
    }();
    return words;
}

std::span<const std::string_view> step_words() {
    return step_statements;
}

std::span<const std::string_view> reserved_words() {
    static const std::vector<std::string_view> words = all_words();
    return words;
}

bool is_reserved(std::string_view word) {
    const auto words = reserved_words();
    return std::ranges::binary_search(words, word);
}

}  // namespace whitewater::scenarios
