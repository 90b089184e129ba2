// The table of the features that an adapter can declare, with the words for a pass that lacks them.
#include "scenarios/campaign/plan/untried_features.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "scenarios/run/observers/checked_files.hpp"
#include "scenarios/run/observers/feature_watch.hpp"

namespace whitewater::campaign {

namespace {

namespace used = scenarios::feature_names;

struct DeclarableFeature {
    std::string_view name;        // as in RunFigures::worked
    std::uint64_t flag;           // of ww_raft.supports
    std::string_view noun;        // for a list of features
    std::string_view fact;        // what no run did
    std::string_view scenario;    // how to try it; this follows "add a scenario"
    std::string_view if_asked{};  // what to do if runs have asked for it in vain
    std::string_view needs{};     // the name of a feature without which it can't happen
};

// The most important rows come first, because the default output has room for only a few.
constexpr DeclarableFeature declarable_features[] = {
    {.name = "snapshots",
     .flag = WW_SUPPORTS_SNAPSHOTS,
     .noun = "snapshots",
     .fact = "no snapshot was taken",
     .scenario = "with 'raft snapshot-every 10' and a load",
     .if_asked = "let your Raft take one when it is asked to, or lower its threshold"},
    {.name = used::snapshot_installs,
     .flag = WW_SUPPORTS_SNAPSHOTS,
     .noun = "installing a snapshot",
     .fact = "no server installed a snapshot from another one",
     .scenario = "that isolates a follower during several snapshots, and let your Raft keep few "
                 "entries behind a snapshot",
     .needs = "snapshots"},
    {.name = used::snapshot_restarts,
     .flag = WW_SUPPORTS_SNAPSHOTS,
     .noun = "restarting from a snapshot",
     .fact = "no server restarted from a snapshot",
     .scenario = "that crashes and restarts a server after a snapshot",
     .needs = "snapshots"},
    {.name = "membership",
     .flag = WW_SUPPORTS_MEMBERSHIP,
     .noun = "membership changes",
     .fact = "no member was added or removed",
     .scenario = "with 'nodes 3', 'spares 1', and 'add n4'",
     .if_asked = "check that it passes each change on, and that its status has the new members"},
    {.name = "transfers",
     .flag = WW_SUPPORTS_TRANSFER,
     .noun = "leadership transfers",
     .fact = "no leadership transfer succeeded",
     .scenario = "with 'transfer leadership to n2'",
     .if_asked = "check that it passes the request on, or run more seeds"},
    {.name = "reads",
     .flag = WW_SUPPORTS_READS,
     .noun = "reads without the log",
     .fact = "no read was served without the log",
     .scenario = "with 'raft reads index' and 'c1 get x'",
     .if_asked = "check that it calls serve_read()"},
    {.name = used::files,
     .flag = WW_SUPPORTS_FILES,
     .noun = "real files",
     .fact = "no run used real files",
     .scenario = ""},  // the remedy is an option instead
    {.name = "learners",
     .flag = WW_SUPPORTS_LEARNERS,
     .noun = "new learners",
     .fact = "no learner was added",
     .scenario = "with 'nodes 3', 'spares 1', and 'add n4 as learner'",
     .if_asked = "check that its status has the new learner",
     .needs = "membership"},
    {.name = "joint_consensus",
     .flag = WW_SUPPORTS_JOINT_CONSENSUS,
     .noun = "joint configurations",
     .fact = "no joint configuration was used",
     .scenario = "with 'nodes 3', 'spares 2', and 'members n1 n4 n5'",
     .if_asked = "check that its status has both sets of voters",
     .needs = "membership"},
    {.name = "leases",
     .flag = WW_SUPPORTS_LEASES,
     .noun = "leases",
     .fact = "no lease was used",
     .scenario = "with 'raft reads lease' and 'c1 get x'",
     .if_asked = "check that its status has the end of the lease",
     .needs = "reads"},
    {.name = used::follower_reads,
     .flag = WW_SUPPORTS_FOLLOWER_READS,
     .noun = "follower reads",
     .fact = "no read was served by a follower",
     .scenario = "with 'raft follower-reads on' and a load",
     .needs = "reads"},
    {.name = used::shutdowns,
     .flag = WW_SUPPORTS_SHUTDOWN,
     .noun = "clean shutdowns",
     .fact = "no clean shutdown happened",
     .scenario = "with 'stop n1'"},
};

constexpr std::uint64_t flags_of_reads =
    WW_SUPPORTS_READS | WW_SUPPORTS_LEASES | WW_SUPPORTS_FOLLOWER_READS;

// Returns "store=files", or an empty string if the adapter has no such option.
std::string option_for_files(const raft::guest::Adapter& adapter) {
    const char* const name = adapter.functions().files_option;
    if (name == nullptr) return {};
    for (const raft::guest::Option& option : adapter.options())
        if (option.name == name && option.values.size() > 1)
            return fmt::format("{}={}", name, option.values[1]);
    return {};
}

// Returns the flags of the features that a run of this Raft can show.
std::uint64_t visible_flags(const scenarios::GuestRaft* guest) {
    if (guest == nullptr) return ~std::uint64_t{WW_SUPPORTS_FILES | WW_SUPPORTS_SHUTDOWN};
    std::uint64_t flags = guest->adapter().functions().supports;
    // Without an option that chooses the store, each run has files.
    if (option_for_files(guest->adapter()).empty()) flags &= ~std::uint64_t{WW_SUPPORTS_FILES};
    // etcd declares reads, but answers a `get` itself, and never calls serve_read(). So we can't
    // see how it reads, and only note that it got that request.
    if (guest->adapter().supports(WW_OWN_STATE)) return flags & ~flags_of_reads;
    return flags;
}

void add_requests_and_operations(const raft::guest::Adapter& adapter,
                                 std::vector<std::string>& names) {
    const std::uint32_t known = adapter.functions().requests;
    for (const scenarios::WatchedRequest& request : scenarios::watched_requests)
        if (adapter.supports(WW_OWN_STATE) && (known == 0 || (known & request.kind) != 0))
            names.emplace_back(request.name);
    for (const std::string& operation : adapter.operations())
        names.push_back(used::operation_prefix + operation);
}

class UntriedList {
  public:
    UntriedList(const DeclaredFeatures& declared, const FeatureEvidence& evidence)
        : declared_(declared), evidence_(evidence) {}

    std::vector<UntriedFeature> build() {
        if (hides_snapshots()) add_hidden_snapshots();
        if (declared_.is_whole) add_if_no_states_were_compared();
        if (declared_.is_whole) add_undeclared();
        for (const DeclarableFeature& feature : declarable_features) add_if_untried(feature);
        for (const scenarios::CheckedField& field : scenarios::checked_fields)
            add_if_unmatched(field.name);
        add_named("requests", used::request_prefix);
        add_named("operations", used::operation_prefix);
        return std::move(list_);
    }

  private:
    bool is_declared(std::string_view name) const {
        return std::ranges::contains(declared_.names, name);
    }
    bool has_worked(std::string_view name) const {
        return evidence_.tally.worked.contains(std::string(name));
    }
    bool is_untried(std::string_view name) const { return is_declared(name) && !has_worked(name); }

    bool hides_snapshots() const {
        return declared_.is_whole && is_declared("snapshots") &&
               !has_worked(used::snapshot_reports);
    }

    void add_hidden_snapshots() {
        list_.push_back({"snapshots", "snapshots",
                         "Whitewater can't tell whether your server took or restored a snapshot; "
                         "let your adapter report them with m.ReportSnapshots()"});
    }

    // Clients read few keys, so without observations a server can restore a wrong state unnoticed.
    void add_if_no_states_were_compared() {
        const auto check = static_cast<std::size_t>(raft::Check::agreed_observations);
        if (evidence_.tally.checked && evidence_.tally.checked->test(check)) return;
        list_.push_back({"observations", "comparing the servers' states",
                         "the servers' states were never compared; let your adapter report a "
                         "checksum with m.Observe()"});
    }

    // Adds an item for the usual features that a whole server's adapter doesn't declare. The
    // adapter for a library has no code for a feature that it doesn't declare. But a whole server
    // runs unchanged, so its users expect that all of it is tested. A server that takes a snapshot
    // after 8,192 entries takes none in any run, unless its adapter lowers that number.
    void add_undeclared() {
        constexpr std::uint64_t usual =
            WW_SUPPORTS_SNAPSHOTS | WW_SUPPORTS_MEMBERSHIP | WW_SUPPORTS_TRANSFER;
        std::vector<std::string_view> nouns;
        for (const DeclarableFeature& feature : declarable_features)
            if ((feature.flag & usual) != 0 && feature.needs.empty() && !is_declared(feature.name))
                nouns.push_back(feature.noun);
        if (nouns.empty()) return;
        const std::string names = fmt::format("{}", fmt::join(nouns, ", "));
        list_.push_back({"undeclared", names,
                         fmt::format("no run asked for what your adapter doesn't declare: {}; if "
                                     "your server has them, add them to Supports",
                                     names)});
    }

    void add_if_untried(const DeclarableFeature& feature) {
        if (!is_untried(feature.name) || is_untried(feature.needs)) return;
        if (feature.flag == WW_SUPPORTS_SNAPSHOTS && hides_snapshots()) return;
        const char* const owner = evidence_.is_ours ? "this Raft" : "your adapter";
        const char* const object = feature.name == "snapshots" ? "them" : "that";
        list_.push_back({std::string(feature.name), std::string(feature.noun),
                         fmt::format("{}{}, although {} supports {}; {}", feature.fact, sample(),
                                     owner, object, remedy_for(feature))});
    }

    // Only a search flips bits by itself. A written `rots` that meets nothing has its own warning.
    void add_if_unmatched(std::string_view field) {
        if (!evidence_.is_swarm || !has_worked(used::files) || !is_untried(field)) return;
        list_.push_back({std::string(field), fmt::format("corruption of {}", field),
                         fmt::format("no server was seen to restart with a file that matches {}; "
                                     "check that pattern, or run more seeds",
                                     field)});
    }

    // Adds one item for all requests, or for all operations, that no server got. `id` is the plural
    // for the sentence, and `prefix` marks that kind among the declared names.
    void add_named(const std::string& id, std::string_view prefix) {
        std::vector<std::string> words;
        for (const std::string& name : declared_.names)
            if (name.starts_with(prefix) && !has_worked(name))
                words.push_back(name.substr(prefix.size()));
        if (words.empty()) return;
        const std::string names = fmt::format("'{}'", fmt::join(words, "', '"));
        std::string step = fmt::format("with the request '{}'", words.front());
        if (prefix == used::operation_prefix)
            step = fmt::format("with 'do {} on n1'", words.front());
        list_.push_back({id, fmt::format("{} ({})", id, names),
                         fmt::format("no server got these {}, although your adapter supports them: "
                                     "{}; {}",
                                     id, names, advice_to_add(step))});
    }

    // Returns " in a sample of N of the runs", or an empty string if all runs were watched. Only a
    // long search of our own Raft has runs that weren't, and they may have done more.
    std::string sample() const {
        if (evidence_.watched == evidence_.tally.runs) return {};
        return fmt::format(" in a sample of {} of the runs", evidence_.watched);
    }

    bool was_asked_for(const DeclarableFeature& feature) const {
        // A request for a snapshot counts as such only if the log is long. But a Raft that has let
        // shorter chances pass needs a lower threshold, and not another scenario.
        if (feature.name == "snapshots")
            return evidence_.tally.asked.contains(used::snapshot_offers);
        return evidence_.tally.asked.contains(std::string(feature.name));
    }

    std::string remedy_for(const DeclarableFeature& feature) const {
        if (feature.name == used::files)
            return "run again with --raft-option " + declared_.files_option;
        // A whole server counts the entries itself, so we can't tell if a snapshot was due.
        if (feature.name == "snapshots" && declared_.is_whole)
            return "pass m.SnapshotEvery on to your server and shorten its timer for snapshots, or "
                   "else " +
                   advice_to_add(feature.scenario);
        if (was_asked_for(feature) && !feature.if_asked.empty())
            return std::string(feature.if_asked);
        return advice_to_add(feature.scenario);
    }

    std::string advice_to_add(std::string_view scenario) const {
        const char* const more_seeds = evidence_.is_swarm ? "run more seeds, or " : "";
        return fmt::format("{}add a scenario {}", more_seeds, scenario);
    }

    const DeclaredFeatures& declared_;
    const FeatureEvidence& evidence_;
    std::vector<UntriedFeature> list_;
};

}  // namespace

DeclaredFeatures features_declared_by(const scenarios::GuestRaft* guest) {
    DeclaredFeatures declared;
    for (const DeclarableFeature& feature : declarable_features)
        if ((visible_flags(guest) & feature.flag) != 0) declared.names.emplace_back(feature.name);
    if (guest == nullptr) return declared;
    add_requests_and_operations(guest->adapter(), declared.names);
    for (const scenarios::CheckedField& field : scenarios::checked_fields)
        if (guest->checked_files().contains(field.area)) declared.names.emplace_back(field.name);
    declared.is_whole = guest->adapter().supports(WW_HIDDEN_LOG);
    declared.files_option = option_for_files(guest->adapter());
    declared.lab_part = scenarios::declared_lab_part(*guest);
    declared.has_failing_lab_part = scenarios::has_failing_lab_part(*guest);
    return declared;
}

std::vector<UntriedFeature> untried_features(const DeclaredFeatures& declared,
                                             const FeatureEvidence& evidence) {
    if (evidence.watched == 0) return {};
    return UntriedList(declared, evidence).build();
}

}  // namespace whitewater::campaign
