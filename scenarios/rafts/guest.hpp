// The Raft that --raft or --raft-command names, to be tested instead of our own.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/adapters/shared_object.hpp"
#include "scenarios/adapters/transport/file_watch.hpp"
#include "scenarios/host/notifier.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/rafts/build/builder.hpp"
#include "scenarios/rafts/deferred_object.hpp"
#include "scenarios/report/saved/saved_options.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/run/setup/raft_under_test.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "sim/base/result.hpp"

namespace whitewater::rafts {

// Returns the files that the words of a command name, such as the script of an interpreter.
std::vector<std::filesystem::path> files_named_by(const std::string& command,
                                                  const std::filesystem::path& directory);

class Guest {
  public:
    // How the command line changes what the adapter declares.
    struct Terms {
        bool is_beyond_needs = false;  // it doesn't get what it needs, such as ordered links
        bool saves_first = false;      // as if it had WW_NEEDS_SAVES_FIRST

        // Returns the flags that ask for these terms. Saved results hold them.
        Words flags() const;
        // Adds the terms that these flags ask for, and ignores other words.
        void add(const Words& flags);
        friend bool operator==(const Terms&, const Terms&) = default;
    };

    // From now on, only workers load shared objects, so that two versions of a Raft share nothing.
    // That isn't the default, because it costs each worker about a millisecond.
    static void keep_versions_apart();

    // From now on, open() and start() run `copy` wherever they are told to run `file`.
    static void use_copy(const std::filesystem::path& file, const std::filesystem::path& copy);
    // Returns that copy, or else the file itself.
    static std::filesystem::path copy_of(const std::filesystem::path& file);

    // Opens a shared object with an adapter. Returns an error if there is none, or if it was built
    // for a newer whitewater.h.
    static Result<std::shared_ptr<Guest>> open(const std::string& file, Terms terms);

    // Starts a program that speaks the protocol of tools/docs/formats.md. `command` is for the
    // shell, which runs it in `directory`.
    static Result<std::shared_ptr<Guest>> start(const std::string& command, Terms terms,
                                                host::Notifier& notifier,
                                                const std::string& directory = ".");

    // Builds the adapter of a library if necessary, and opens or starts it. `name` is as for
    // --raft.
    static Result<std::shared_ptr<Guest>> build(const std::string& name,
                                                const BuildRequest& request, Terms terms,
                                                host::Notifier& notifier);

    // Returns this guest with an older version beside it, on which a scenario with upgrades begins.
    // `name` is as for --upgrade-from. REQUIRES: `old_version` was opened after
    // keep_versions_apart().
    Result<std::shared_ptr<Guest>> upgraded_from(const Guest& old_version,
                                                 const std::string& name) const;
    // Does the same with the old version of `other`. Returns a plain copy if that has none.
    Result<std::shared_ptr<Guest>> upgraded_like(const Guest& other) const;
    bool has_old_version() const { return old_version_ != nullptr; }
    // REQUIRES: has_old_version().
    const Guest& old_version() const { return *old_version_; }
    // Returns this guest with all servers in one version, so that an upgrade is only a restart.
    // REQUIRES: has_old_version().
    enum class Versions : std::uint8_t { both, only_old, only_new };
    std::shared_ptr<Guest> running(Versions versions) const;

    // Returns "libmine 1.4.0".
    std::string title() const { return raft_.title(); }
    // Returns "libmine 1.4.0, 5f0c21ab". The digits identify the file, or the files that the
    // command names.
    std::string title_and_hash() const { return title() + ", " + hash_; }
    // Returns the option that names this guest: "--raft ./mine_adapter.so".
    const std::string& option() const { return option_; }
    const scenarios::RaftSource& source() const { return source_; }
    bool is_program() const {
        return built_ ? !adapters::is_shared_object(built_->file) : source_.file.empty();
    }
    const std::optional<BuiltAdapter>& built() const { return built_; }
    // Lets the adapter of this process save its counters in the folder.
    void save_coverage(const std::string& folder, host::Notifier& notifier) const;

    const scenarios::GuestRaft& raft() const { return raft_; }
    // Returns this guest as the options of a run name it. The guest must outlive the result.
    scenarios::RaftUnderTest under_test() const {
        return {title_and_hash(), &raft_, terms_.flags(), is_program()};
    }
    // Creates its servers. The guest must outlive them.
    kv::ConsensusFactory factory();
    // Makes the functions of raft() ready for calls in this process. factory() does that itself.
    void load();
    // Returns null unless the adapter is a shared object that is kept apart.
    DeferredObject* deferred_object() const { return deferred_.get(); }

    // Removes the scenarios that this Raft can't run, and returns an exemption for each. Removes
    // the planted bugs of the others, and notes what changes for them.
    std::vector<scenarios::Exemption> keep_runnable(std::vector<scenarios::Scenario>& all,
                                                    host::Notifier& notifier) const;

  private:
    struct Adapter;
    static Result<Adapter> adapter_in_object(const std::string& file);
    bool is_example_of_one_server();

    Guest(const Adapter& adapter, std::string hash, scenarios::RaftSource source, Terms terms);

    std::string why_not_beside(const Guest& old_version) const;
    std::unique_ptr<raft::Consensus> server_of_mixed_cluster(const raft::Settings& settings);

    scenarios::GuestRaft raft_;
    Terms terms_;
    std::shared_ptr<DeferredObject> deferred_;
    bool has_loaded_ = false;
    std::string hash_;
    scenarios::RaftSource source_;
    std::string option_;
    std::optional<BuiltAdapter> built_;
    std::shared_ptr<const adapters::FileWatch> watch_ = adapters::FileWatch::of_scope();
    DeferredObject::Loader loader_ = adapters::load_shared_object;

    // Only with an old version.
    std::shared_ptr<Guest> old_version_;
    Versions versions_ = Versions::both;
    std::optional<scenarios::GuestRaft>
        upgraded_;  // the new version, as it runs beside the old one
};

}  // namespace whitewater::rafts
