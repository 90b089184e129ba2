// Lists the ingredients of failures (features, options, and circumstances), and finds a setup's.
#include "scenarios/triage/causes/ingredients.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "kv/cluster/observers/membership.hpp"
#include "kv/store/trace_schema.hpp"
#include "raft/interface/consensus.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/run/setup/options.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::string_view chosen_prefix = "option ";
constexpr std::string_view default_prefix = "default ";
constexpr std::string_view operation_prefix = "do ";  // as in the step "do compact"
constexpr std::string_view exit_prefix = "exit ";

struct IngredientRow {
    std::string_view name;
    IngredientKind kind;
    std::string_view words;
    // A report omits this row if the run also has the row of this name.
    std::string_view implied_by{};
};

// The features and circumstances that a failed run can have, the most informative first.
constexpr auto ingredient_rows = [] {
    using enum IngredientKind;
    // A fourth column names a row that implies this one. A report then mentions only that row.
    return std::to_array<IngredientRow>({
        {"downgrade", feature, "a downgrade"},
        {"upgrade", feature, "an upgrade", "downgrade"},
        {"old_version", feature, "the old version", "upgrade"},
        {"other_settings", feature, "a restart with other settings"},
        {"joint", feature, "a joint configuration"},
        {"members", feature, "a membership change", "joint"},
        {"learner", feature, "a learner"},
        {"one_voter", feature, "a single voter"},
        {"sent_snapshot", feature, "a snapshot from the leader"},
        {"snapshot", feature, "a snapshot", "sent_snapshot"},
        {"transfer", feature, "a leadership transfer"},
        {"leases", feature, "leases"},
        {"follower_reads", feature, "follower reads"},
        {"expiry", feature, "expiring sessions"},
        {"lost_disk", feature, "a lost disk"},
        {"forced_cluster", feature, "quorum-loss recovery"},
        {"rotten_file", feature, "a corrupt file"},
        {"damaged_message", feature, "a corrupt message"},
        {"crash_after_answer", circumstance, "a crash right after an answer"},
        {"crash_in_stall", circumstance, "a crash while a thread stalls"},
        {"lost_file_change", circumstance, "a power loss that takes unsynced changes"},
        {"crash_during_save", circumstance, "a crash during a save"},
        {"restart", circumstance, "a restart", "crash_during_save"},
        {"disk_error", circumstance, "a disk error"},
        {"machine_error", circumstance, "a snapshot or restore that fails"},
        {"duplicate", circumstance, "a duplicated message"},
        {"late_message", circumstance, "a held or delayed message"},
        {"conflict", circumstance, "removed entries"},
        {"second_leader", circumstance, "a second election"},
        {"thread_stall", circumstance, "a thread that stalls", "crash_in_stall"},
    });
}();

const IngredientRow* ingredient_row(std::string_view name) {
    for (const IngredientRow& row : ingredient_rows)
        if (row.name == name) return &row;
    return nullptr;
}

std::string name_of_switch(std::string_view name, std::string_view value, std::string_view usual) {
    return fmt::format("{}{} {}", value == usual ? default_prefix : chosen_prefix, name, value);
}

}  // namespace

// Returns the names of the setup's notable settings, such as "leases" or "option votes atomic", by
// which causes of failures are told apart. An option at its default gets another prefix. Without a
// guest, the defaults are unknown, so only the options that the setup names are listed.
Ingredients ingredients_of(const Setup& setup, const GuestRaft* guest) {
    const RaftSettings& raft = setup.raft;
    Ingredients ingredients{name_of_switch("pre-vote", raft.pre_vote ? "on" : "off", "on"),
                            name_of_switch("check-quorum", raft.check_quorum ? "on" : "off", "on")};
    if (raft.reads == ReadMethod::lease) ingredients.insert("leases");
    if (raft.follower_reads) ingredients.insert("follower_reads");
    if (raft.session_expiry != 0) ingredients.insert("expiry");
    if (guest == nullptr) {
        for (const auto& [name, value] : setup.options)
            ingredients.insert(name_of_switch(name, value, ""));
        return ingredients;
    }
    for (const auto& option : guest->adapter().options()) {
        const std::string& default_value = option.values.front();
        const auto chosen = setup.options.find(option.name);
        const std::string& value = chosen == setup.options.end() ? default_value : chosen->second;
        ingredients.insert(name_of_switch(option.name, value, default_value));
    }
    return ingredients;
}

std::string mistake_in_option(std::string_view ingredient, const raft::guest::Adapter* adapter) {
    if (!ingredient.starts_with(chosen_prefix)) return {};
    ingredient.remove_prefix(chosen_prefix.size());
    const std::string name(ingredient.substr(0, ingredient.find(' ')));
    if (name == "pre-vote" || name == "check-quorum") return {};  // settings of every Raft
    ingredient.remove_prefix(std::min(name.size() + 1, ingredient.size()));
    return option_mistake(adapter, name, std::string(ingredient));
}

Ingredients ingredients_of(const Finding& first) {
    if (first.crash.exit_path.empty()) return {};
    return {std::string(exit_prefix) + first.crash.exit_path};
}

IngredientKind kind_of_ingredient(std::string_view name) {
    if (name.starts_with(exit_prefix)) return IngredientKind::exit_path;
    if (name.starts_with(chosen_prefix)) return IngredientKind::option;
    if (name.starts_with(default_prefix)) return IngredientKind::default_option;
    if (name.starts_with(operation_prefix)) return IngredientKind::feature;
    const IngredientRow* row = ingredient_row(name);
    return row == nullptr ? IngredientKind::circumstance : row->kind;
}

std::vector<std::string_view> plain_ingredient_names() {
    std::vector<std::string_view> names;
    for (const IngredientRow& row : ingredient_rows) names.push_back(row.name);
    return names;
}

Ingredients without_kind(Ingredients ingredients, IngredientKind kind) {
    std::erase_if(ingredients,
                  [kind](const auto& name) { return kind_of_ingredient(name) == kind; });
    return ingredients;
}

std::string ingredient_words(std::string_view name) {
    if (name.contains(" or ") || name.starts_with(operation_prefix))
        return fmt::format("'{}'", name);
    if (const IngredientRow* row = ingredient_row(name)) return std::string(row->words);
    const char* opening = name.starts_with(exit_prefix) ? "an exit through " : "";
    return fmt::format("{}'{}'", opening, name.substr(name.find(' ') + 1));
}

std::vector<std::string> main_ingredient_phrases(const Ingredients& ingredients) {
    constexpr std::size_t enough = 3;  // no circumstance is added once there are this many phrases
    std::vector<std::string> words;
    for (const std::string& name : ingredients)
        if (starts_with_any(name, {chosen_prefix, operation_prefix, exit_prefix}))
            words.push_back(ingredient_words(name));
    const auto has = [&](std::string_view name) { return ingredients.contains(std::string(name)); };
    for (const IngredientRow& row : ingredient_rows) {
        if (row.kind == IngredientKind::circumstance && words.size() >= enough) break;
        if (has(row.name) && !has(row.implied_by)) words.emplace_back(row.words);
    }
    return words;
}

// Reads a trace up to a finding, and notes what the run went through, such as a snapshot.

namespace {

class IngredientReader {
  public:
    explicit IngredientReader(const sim::Trace& trace) : trace_(trace) {}

    Ingredients read_up_to(const Finding& first) {
        const sim::Seq size = trace_.records.size();
        const sim::Seq last = first.event == 0 ? size : std::min(first.event, size);
        for (sim::Seq seq = 1; seq <= last; ++seq) {
            read_world(event(seq));
            read_raft(event(seq));
            if (traits_.has_own_state) read_moment_of_crash(event(seq));
        }
        // A trace of one server may lack a `members` event.
        if (servers_.size() == 1) note("one_voter");
        return {seen_.begin(), seen_.end()};
    }

  private:
    struct Server {
        std::uint64_t unsynced_write = 0;  // the token of its last write, until that is durable
        std::uint64_t starts = 0;
        Time answered = Time::never();  // when it last answered a client
        Time stalled_until{};
    };

    const sim::Record& event(sim::Seq seq) const { return trace_.records[seq - 1]; }
    void note(std::string_view name) { seen_.insert(name); }

    // Notes the ingredients that an event of the simulated world shows, such as a restart or a
    // fault of a disk. Events of clients say nothing about what Raft went through.
    void read_world(const sim::Record& record) {
        using enum sim::Kind;
        if (is_client(record.node) || is_client(record.peer)) return;
        if (record.kind == deliver && !traits_.hides_log) read_message(record);
        if (record.kind == file_lost) note("lost_file_change");
        if (record.kind == file_damaged) note("rotten_file");
        if (record.kind == boot && ++servers_[record.node].starts > 1) note("restart");
        if (record.kind == boot && kv::version_in(trace_.details_of(record.seq)) == "old")
            note("old_version");
        if (record.kind == crash && std::exchange(servers_[record.node].unsynced_write, 0) != 0)
            note("crash_during_save");
        if (record.kind != fault_on) return;
        const std::string_view fault = sim::row_of(record).label;
        if (fault.ends_with("_rots")) note("rotten_file");
        if (fault == "hold" || fault == "delay" || fault == "slow") note("late_message");
        if (fault == "damage") note("damaged_message");
        if (fault == "disk_full" || fault.contains("_fails"))
            note(sim::row_of(record).verb == "apply" ? "machine_error" : "disk_error");
    }

    // Notes whether a server crashed right after it had answered a client, or while a thread
    // stalled.
    void read_moment_of_crash(const sim::Record& record) {
        if (!is_node(record.node)) return;
        Server& server = servers_[record.node];
        if (record.kind == sim::Kind::send && is_client(record.peer)) server.answered = record.time;
        if (has_kind(record, kv::TraceKind::stalled))
            server.stalled_until = std::max(
                server.stalled_until, record.time + Duration{static_cast<std::int64_t>(record.a)});
        if (record.kind != sim::Kind::crash) return;
        if (server.answered == record.time) note("crash_after_answer");
        if (std::exchange(server.stalled_until, {}) > record.time) note("crash_in_stall");
    }

    void read_message(const sim::Record& delivery) {
        const raft::MessageKind kind{delivery.label};
        if (kind == raft::MessageKind::install_snapshot) note("sent_snapshot");
        if (kind == raft::MessageKind::timeout_now) note("transfer");
        if (delivery.b != 0) note("duplicate");
    }

    // Notes the ingredients that an action of a Raft shows, such as a snapshot. Also tracks each
    // server's unsynced write, so that a crash during a save can be recognized.
    void read_raft(const sim::Record& record) {
        using enum kv::TraceKind;
        const auto kind = static_cast<kv::TraceKind>(record.kind);
        if (kind == role_changed && raft::Role{record.label} == raft::Role::leader &&
            ++leaders_ > 1)
            note("second_leader");
        if (kind == configured || kind == members) read_members(record);
        if (kind == requested) read_request(record);
        // `b` is the token of a write. Tokens grow, so the latest write is the last to become
        // durable.
        if (kind == persisting) servers_[record.node].unsynced_write = record.b;
        if (kind == persisted && record.b >= servers_[record.node].unsynced_write)
            servers_[record.node].unsynced_write = 0;
        if (kind == snapshot_taken) note("snapshot");
        if (kind == truncated) note("conflict");
        if (kind == transferring) note("transfer");
        if (kind == stalled) note("thread_stall");
        if (kind == replaced) note("lost_disk");
    }

    void read_request(const sim::Record& request) {
        const kv::RequestKind kind{request.label};
        const std::string_view step = trace_.text_of(request.seq);  // "do compact on n1"
        if (kind == kv::RequestKind::operation && !step.empty())
            note(step.substr(0, step.rfind(" on ")));
        if (kind == kv::RequestKind::upgrade) note("upgrade");
        if (kind == kv::RequestKind::downgrade) note("downgrade");
        if (kind == kv::RequestKind::restart) note("other_settings");
        if (kind == kv::RequestKind::force_cluster) note("forced_cluster");
        if (kind == kv::RequestKind::transfer) note("transfer");
        if (kind != kv::RequestKind::transfer && kind < kv::RequestKind::snapshot) note("members");
    }

    void read_members(const sim::Record& change) {
        const sim::Details details = trace_.details_of(change.seq);
        const NodeSet voters = details.nodes(kv::TraceDetail::voters);
        if (voters.size() == 1) note("one_voter");
        if (!details.nodes(kv::TraceDetail::learners).is_empty()) note("learner");
        if (!details.nodes(kv::TraceDetail::old_voters).is_empty()) note("joint");
    }

    const sim::Trace& trace_;
    raft::Traits traits_ = kv::traits_in(trace_);
    std::map<NodeId, Server> servers_;
    std::uint64_t leaders_ = 0;
    std::set<std::string_view> seen_;
};

}  // namespace

Ingredients ingredients_of(const sim::Trace& trace, const Finding& first) {
    return IngredientReader(trace).read_up_to(first);
}

}  // namespace whitewater::scenarios
