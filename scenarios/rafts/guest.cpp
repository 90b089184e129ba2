// Opens an adapter, alone or beside an old version, and says what it can run.
#include "scenarios/rafts/guest.hpp"

#include <dlfcn.h>
#include <fmt/ranges.h>

#include <cstring>
#include <filesystem>
#include <map>
#include <utility>

#include "scenarios/adapters/child.hpp"
#include "scenarios/adapters/pipe_protocol/pipe.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/report/markdown/course_lab.hpp"
#include "scenarios/run/run.hpp"
#include "scenarios/run/setup/common_ground.hpp"
#include "scenarios/workers/pool.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"

namespace whitewater::rafts {

namespace {

bool keeps_versions_apart = false;
std::map<std::filesystem::path, std::filesystem::path> copies_of_adapters;

std::string digits_of(std::uint64_t hash) {
    return fmt::format("{:08x}", hash >> 32);
}

std::string hash_of_files_in(const std::string& command, const std::filesystem::path& directory) {
    std::uint64_t hash = hash_text(command);
    for (const std::filesystem::path& name : files_named_by(command, directory))
        if (const Result<Bytes> file = host::read_file(Guest::copy_of(name)))
            hash = combine(hash, hash_text(as_text(*file)));
    return digits_of(hash);
}

std::string with_copies(const std::string& command, const std::filesystem::path& directory) {
    Words words = split_at_each(command, ' ');
    for (std::string& word : words)
        if (const auto copy = Guest::copy_of(directory / word); copy != directory / word)
            word = shell_word(copy);
    return fmt::to_string(fmt::join(words, " "));
}

struct SendCounter final : sim::Sink {
    std::uint64_t sent = 0;
    void on_record(const sim::Record& record, std::string_view /*text*/) override {
        if (record.kind == sim::Kind::send) ++sent;
    }
    void on_fact(const sim::Fact& /*fact*/) override {}
};

// Ends the name of a Raft in saved results, because they prove less.
constexpr std::string_view saves_first_mark = ", with --saves-first";

// The order of its actions is a property of the adapter, and no promise of the Raft, so it stays.
ww_raft on_terms(const ww_raft& raft, Guest::Terms terms) {
    ww_raft changed = raft::guest::complete(raft);
    if (terms.saves_first) changed.needs |= WW_NEEDS_SAVES_FIRST;
    if (!terms.is_beyond_needs) return changed;
    changed.needs &= WW_NEEDS_SAVES_FIRST;
    changed.min_election_timeout_ms = 0;
    changed.min_heartbeat_interval_ms = 0;
    return changed;
}

// Commands and folders name the version that was built. Then they still run the same code once
// "main" has moved on, or a later Whitewater pins another version.
std::string version_to_save(const LibraryManifest& manifest, const BuildRequest& request,
                            const ww_raft& raft) {
    const bool is_by_version =
        request.checkout.empty() && (manifest.is_shipped() || !request.version.empty());
    // The pinned version is exact even with two numbers, as MicroRaft's releases have.
    const bool is_told = raft.version != nullptr &&
                         (is_exact_version(raft.version) || raft.version == manifest.version);
    return is_by_version && is_told ? raft.version : request.version;
}

adapters::OnNote notes_for(host::Notifier& notifier) {
    return [&notifier](std::string_view text) { notifier.on_note(text); };
}

}  // namespace

std::vector<std::filesystem::path> files_named_by(const std::string& command,
                                                  const std::filesystem::path& directory) {
    std::vector<std::filesystem::path> files;
    std::error_code none;
    for (const std::string_view word : parts_between(command))
        if (std::filesystem::is_regular_file(directory / word, none))
            files.push_back((directory / word).lexically_normal());
    return files;
}

Words Guest::Terms::flags() const {
    Words flags;
    if (is_beyond_needs) flags.emplace_back("--beyond-needs");
    if (saves_first) flags.emplace_back("--saves-first");
    return flags;
}

void Guest::Terms::add(const Words& flags) {
    for (const std::string& flag : flags) {
        is_beyond_needs |= flag == "--beyond-needs";
        saves_first |= flag == "--saves-first";
    }
}

struct Guest::Adapter {
    const ww_raft* declared = nullptr;
    std::shared_ptr<DeferredObject> deferred{};

    static Result<Adapter> from(const Result<const ww_raft*>& opened) {
        if (!opened) return opened.errors();
        return Adapter{opened.value()};
    }
};

void Guest::keep_versions_apart() {
    keeps_versions_apart = true;
}

void Guest::use_copy(const std::filesystem::path& file, const std::filesystem::path& copy) {
    copies_of_adapters[std::filesystem::canonical(file)] = copy;
}

std::filesystem::path Guest::copy_of(const std::filesystem::path& file) {
    std::error_code is_missing;
    const auto copy = copies_of_adapters.find(std::filesystem::weakly_canonical(file, is_missing));
    return copy == copies_of_adapters.end() ? file : copy->second;
}

Result<Guest::Adapter> Guest::adapter_in_object(const std::string& file) {
    if (!keeps_versions_apart) return Adapter::from(adapters::load_shared_object(file));
    const Result<std::shared_ptr<DeferredObject>> object =
        DeferredObject::describe(file, adapters::load_shared_object);
    if (!object) return object.errors();
    return Adapter{&object.value()->declared(), *object};
}

Guest::Guest(const Adapter& adapter, std::string hash, scenarios::RaftSource source, Terms terms)
    : raft_(on_terms(*adapter.declared, terms)),
      terms_(terms),
      deferred_(adapter.deferred),
      hash_(std::move(hash).append(terms.saves_first ? saves_first_mark : "")),
      source_(std::move(source)),
      option_(raft_words(source_)) {
    for (const std::string& flag : terms.flags()) option_ += " " + flag;
}

Result<std::shared_ptr<Guest>> Guest::open(const std::string& file, Terms terms) {
    const Result<Bytes> content = host::read_file(copy_of(file));
    if (!content && manifest_of("@" + file))
        return about("--raft", fmt::format("there is no file {0}; did you mean '@{0}'?", file));
    if (!content) return content.errors();
    const Result<Adapter> raft = adapter_in_object(copy_of(file));
    if (!raft) return raft.errors();
    std::shared_ptr<Guest> guest(
        new Guest(*raft, digits_of(hash_text(as_text(*content))), {.file = file}, terms));
    guest->raft_.has_only_one_server = guest->is_example_of_one_server();
    return guest;
}

// The example that `init` writes in C works only with one server. A setting for that would outlive
// the example, and so might its name. So this also asks whether it still commits without its peer.
bool Guest::is_example_of_one_server() {
    if (raft_.adapter().name() != "example (not your Raft)") return false;
    const auto run_two_servers = [this](const workers::Assignment&) {
        SendCounter counter;
        scenarios::RunOptions options;
        options.consensus = factory();
        options.raft.guest = &raft_;
        options.recording = &counter;
        const auto scenario = scenarios::parse("nodes 2\nliveness off\nwait 1s\n", "");
        const bool has_committed = run(scenario.value(), options).figures.committed > 0;
        return has_committed && counter.sent == 0 ? Bytes{1} : Bytes();
    };
    return !workers::outcome_alone(run_two_servers, {0, 1, [] { return false; }}).answer.empty();
}

Result<std::shared_ptr<Guest>> Guest::build(const std::string& name, const BuildRequest& request,
                                            Terms terms, host::Notifier& notifier) {
    const Result<LibraryManifest> manifest = manifest_of(name);
    if (!manifest) return manifest.errors();
    // The builder prints a compiler's errors as they come, so say first what may explain them.
    std::string caveat;
    if (is_untried(*manifest, request.version)) {
        caveat = fmt::format("{} has been tested only with {}; ", name, tried_versions(*manifest));
        notifier.note("{}trying {}", caveat, request.version);
    }
    const Result<BuiltAdapter> built = build_adapter(*manifest, request, notifier);
    if (!built)
        return about(built.errors().front().place.file, caveat + built.errors().front().message);
    const std::filesystem::path& file = built->file;
    const Result<Adapter> raft =
        adapters::is_shared_object(file)
            ? adapter_in_object(file)
            : Adapter::from(adapters::open_pipe(shell_word(file), name, notes_for(notifier)));
    if (!raft) return about("--raft", caveat + raft.errors().front().message);
    const scenarios::RaftSource source{
        .file = name,
        .version = version_to_save(*manifest, request, *raft->declared),
        .checkout = request.checkout};
    std::shared_ptr<Guest> guest(new Guest(*raft, digits_of(built->hash), source, terms));
    guest->built_ = *built;
    return guest;
}

Result<std::shared_ptr<Guest>> Guest::start(const std::string& command, Terms terms,
                                            host::Notifier& notifier,
                                            const std::string& directory) {
    const std::string opening =
        directory == "." ? "" : fmt::format("cd {} && ", shell_word("./" + directory));
    const std::string whole = opening + command;
    const Result<const ww_raft*> raft =
        adapters::open_pipe(opening + with_copies(command, directory), whole, notes_for(notifier));
    if (!raft) return raft.errors();
    return std::shared_ptr<Guest>(
        new Guest({*raft}, hash_of_files_in(command, directory), {.command = whole}, terms));
}

kv::ConsensusFactory Guest::factory() {
    return [this, create = raft_.factory()](const raft::Settings& settings) {
        if (old_version_ != nullptr) adapters::Child::forbid_shared_memory();
        // A shared object, or a program in our memory, makes this worker a process of the base.
        if (watch_ != nullptr && old_version_ == nullptr) watch_->begin();
        load();
        return settings.mixes_versions ? server_of_mixed_cluster(settings) : create(settings);
    };
}

void Guest::load() {
    if (deferred_ == nullptr || has_loaded_) return;
    raft_.use_functions_of(on_terms(deferred_->load(loader_), terms_));
    has_loaded_ = true;
}

void Guest::save_coverage(const std::string& folder, host::Notifier& notifier) const {
    if (is_program()) return adapters::save_coverage(folder, notes_for(notifier));
    const auto file = built_ ? built_->file : std::filesystem::absolute(copy_of(source_.file));
    void* object = dlopen(file.c_str(), RTLD_NOW | RTLD_NOLOAD);
    const auto save =
        reinterpret_cast<int (*)(const char*)>(dlsym(object, "whitewater_save_coverage"));
    if (const int error = save == nullptr ? 0 : save(folder.c_str()))
        notifier.note("cannot save the coverage: {}", std::strerror(error));
}

std::vector<scenarios::Exemption> Guest::keep_runnable(std::vector<scenarios::Scenario>& all,
                                                       host::Notifier& notifier) const {
    std::vector<scenarios::Exemption> left_out;
    std::set<std::string> changes;
    std::erase_if(all, [&](scenarios::Scenario& scenario) {
        std::string reason = raft_.obstacle(scenario);
        if (reason.empty())
            reason =
                scenarios::fit_to_lab(scenario, scenarios::last_finished_part({.guest = &raft_}));
        if (!reason.empty()) {
            left_out.push_back({id_of(scenarios::ExemptionKind::inapplicable_scenario),
                                scenario.source.file, reason});
            return true;
        }
        if (drop_mutation(scenario))
            changes.insert("'mutation' lines are ignored: they only apply to Whitewater's Raft");
        if (has_old_version() && !mixes_versions(scenario))
            changes.insert(
                "a scenario without 'upgrade' runs only the new version, unless a search adds that "
                "step");
        scenarios::Scenario fitted = scenario;  // each run fits it again
        changes.merge(raft_.fit(fitted));
        return false;
    });
    for (const std::string& change : changes) notifier.note("{}", change);
    return left_out;
}

// Lets a guest run its servers in two versions.
//
// The versions must share no code or variable. Two programs are two processes. Two shared objects
// are in one process, so the old one gets a namespace of the dynamic linker for itself.

// Returns why the old version can't run beside this one; empty if it can.
std::string Guest::why_not_beside(const Guest& old_version) const {
    const auto is_shipped = [](const Guest& guest) {
        return guest.built_ && guest.built_->manifest.is_shipped();
    };
    if (is_shipped(*this) && is_shipped(old_version) && source_.file != old_version.source_.file)
        return fmt::format("the old one is another library, {} instead of {}",
                           old_version.source_.file, source_.file);
    std::string problem = scenarios::why_unmixable(old_version.raft_.adapter(), raft_.adapter());
    if (!problem.empty() || old_version.deferred_ == nullptr) return problem;

    // Each of two objects may load alone, but a process has only one AddressSanitizer, and little
    // room for static thread-local storage. So a child process tries what each worker would do.
    const auto load_both = [this](const std::string& old_file) {
        Guest(*this).load();
        return adapters::load_shared_object_apart(old_file);
    };
    const auto loaded = DeferredObject::describe(old_version.deferred_->file(), load_both);
    if (loaded) return {};
    return fmt::format(
        "they don't fit into one process ({}); build the old one without sanitizers and static "
        "thread-local storage",
        loaded.errors().front().message);
}

Result<std::shared_ptr<Guest>> Guest::upgraded_from(const Guest& old_version,
                                                    const std::string& name) const {
    if (const std::string problem = why_not_beside(old_version); !problem.empty())
        return about("--upgrade-from", "these versions can't run in one cluster: " + problem);
    auto both = std::make_shared<Guest>(*this);
    both->old_version_ = std::make_shared<Guest>(old_version);
    both->old_version_->loader_ = adapters::load_shared_object_apart;
    both->raft_.mix_with(old_version.raft_);
    both->source_.upgrade_from = name;
    both->option_ += upgrade_words(both->source_);
    // The hash follows a title's last comma, so this part has none.
    const std::string old_hash = old_version.hash_.substr(0, old_version.hash_.find(','));
    both->hash_ += fmt::format(" (old version: {} {})", old_version.title(), old_hash);
    return both;
}

Result<std::shared_ptr<Guest>> Guest::upgraded_like(const Guest& other) const {
    if (!other.has_old_version()) return std::make_shared<Guest>(*this);
    return upgraded_from(*other.old_version_, other.source_.upgrade_from);
}

std::shared_ptr<Guest> Guest::running(Versions versions) const {
    auto copy = std::make_shared<Guest>(*this);
    copy->versions_ = versions;
    return copy;
}

std::unique_ptr<raft::Consensus> Guest::server_of_mixed_cluster(const raft::Settings& settings) {
    if (versions_ == Versions::only_new) return raft_.factory()(settings);
    old_version_->load();
    if (versions_ == Versions::only_old || settings.runs_old_version)
        return old_version_->raft_.factory()(settings);
    if (!upgraded_) {
        // The old version has founded the cluster. If n3 is wiped and upgraded, its new disk must
        // get the same first entry as the others, even if the new version would write another.
        ww_raft functions = raft_.adapter().functions();
        functions.struct_size = sizeof functions;
        functions.bootstrap_entry = old_version_->raft_.adapter().functions().bootstrap_entry;
        upgraded_.emplace(functions);
    }
    return upgraded_->factory()(settings);
}

}  // namespace whitewater::rafts
