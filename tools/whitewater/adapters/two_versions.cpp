// Lets a guest run its servers in two versions.
//
// The versions must share no code or variable. Two programs are two processes. Two shared objects
// are in one process, so the old one gets a namespace of the dynamic linker for itself.
#include <fmt/format.h>

#include "scenarios/run/setup/common_ground.hpp"
#include "tools/whitewater/adapters/guest.hpp"
#include "tools/whitewater/support/files.hpp"

namespace whitewater::tools {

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
        return programs::load_shared_object_apart(old_file);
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
    const auto both = std::make_shared<Guest>(*this);
    both->old_version_ = std::make_shared<Guest>(old_version);
    both->old_version_->loader_ = programs::load_shared_object_apart;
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

}  // namespace whitewater::tools
