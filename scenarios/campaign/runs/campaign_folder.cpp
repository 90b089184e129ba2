// Reads and extends the files of a campaign.
#include "scenarios/campaign/runs/campaign_folder.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>

#include "scenarios/campaign/runs/records.hpp"
#include "scenarios/host/file_calls.hpp"
#include "scenarios/host/file_writer.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/outputs.hpp"

namespace whitewater::campaign {

namespace fs = std::filesystem;

void ShardProgress::add(const RunRecord& record, const Plan& plan) {
    ++runs;
    elapsed = record.elapsed.value_or(elapsed);
    if (record.has_failed() && !plan.is_planned_failure(record.run)) has_failed = true;
    if (record.ended_search_early) has_failed = true;
}

bool ShardProgress::is_complete(const Plan& plan) const {
    return runs == plan.size() || (plan.lasting && elapsed >= *plan.lasting) ||
           (plan.ends_at_failure && has_failed);
}

CampaignFolder::~CampaignFolder() {
    if (log_ >= 0) ::fsync(log_);
    for (const int descriptor : {log_, lock_})
        if (descriptor >= 0) ::close(descriptor);
}

std::string CampaignFolder::create_numbered() {
    for (int number = 1;; ++number) {
        std::string path = fmt::format("whitewater-out/{}", number);
        std::error_code problem;  // lock() will report it
        if (fs::create_directories(path, problem) || problem) return path;
    }
}

std::string CampaignFolder::file(const char* name) const {
    return fs::path(path_) / name;
}

std::string CampaignFolder::counters_folder() const {
    return fs::absolute(file("counters"));
}

Words CampaignFolder::own_files() const {
    return {file(plan_name_), file(log_name_), file(times_name), report_file(), coverage_file()};
}

bool CampaignFolder::has(const char* name) const {
    std::error_code none;
    return fs::exists(file(name), none);
}

Result<Plan> CampaignFolder::read_plan() const {
    if (!has_plan())
        return about(path_, fmt::format("this is not a search folder: it has no {}", plan_name_));
    return plan_in_file(file(plan_name_));
}

std::vector<Diagnostic> CampaignFolder::complete(Plan& plan) const {
    const Result<Plan> read = read_plan();
    if (!read) return read.errors();
    const Plan& saved = *read;
    if (plan.scenarios.empty()) {
        plan.scenarios = saved.scenarios;
        plan.left_out = saved.left_out;
        plan.is_swarm = saved.is_swarm;
    }
    if (plan.options == scenarios::SavedOptions()) plan.options = saved.options;
    if (plan.shard == Shard()) plan.shard = saved.shard;
    if (!plan.seeds) plan.seeds = saved.seeds;
    if (!plan.lasting) plan.lasting = saved.lasting;
    plan.has_planned_failure |= saved.has_planned_failure;
    plan.ends_at_failure |= saved.ends_at_failure;
    if (plan.raft.empty() && !saved.raft.empty()) return {unnamed_raft_error(path_, saved.raft)};
    const std::string other = plan.shard == saved.shard ? difference(plan, saved) : "another shard";
    if (other.empty()) return {};
    return {about(path_, fmt::format("this search has {}; start a new one", other))};
}

std::vector<Diagnostic> CampaignFolder::add_times_to(std::vector<Duration>& times) const {
    return has(times_name) ? add_times(file(times_name), times) : std::vector<Diagnostic>();
}

void CampaignFolder::write_times(const std::vector<Duration>& times) const {
    host::write_or_notify(file(times_name), to_json(times), *notifier_);
}

Result<ShardProgress> CampaignFolder::read_results(
    const Plan& plan, const std::function<void(const RunRecord&)>& next) {
    ShardProgress progress;
    Place place{file(log_name_), 1, 1};
    std::ifstream log(place.file, std::ios::binary);
    if (!log && errno == ENOENT) return progress;
    if (!has_plan()) return about(place.file, "this file is in the way; name another folder");
    log_size_ = 0;
    for (std::string line; std::getline(log, line) && !log.eof(); ++place.line) {
        const Result<RunRecord> record = parse_record(line, place);
        if (!record) return record.errors();
        if (progress.runs == plan.size() || record->run != plan.at(progress.runs))
            return Diagnostic{place, "the file is corrupt: this is not the next run of the plan",
                              ""};
        progress.add(*record, plan);
        log_size_ += line.size() + 1;
        next(*record);
    }
    if (!log.eof()) return about(place.file, fmt::format("cannot read: {}", std::strerror(errno)));
    return progress;
}

// A report can hold any text, so it counts as ours only in a folder that a campaign has used. Such
// a folder has a lock file or, if a CI server has copied it without hidden files, a valid plan.
std::vector<Diagnostic> CampaignFolder::foreign_file_errors() const {
    std::vector<host::OutputFile> outputs{
        {path_, page_file(), host::FileKind::campaign_page, host::NameSource::derived}};
    if (!has(".lock") && !read_plan())
        for (const std::string& name : own_files())
            outputs.push_back({path_, name, host::FileKind::other, host::NameSource::derived});
    return host::output_errors({}, outputs);
}

// Workers don't inherit this kind of lock, so it ends with the main process.
Result<void> CampaignFolder::lock(host::Notifier& notifier) {
    notifier_ = &notifier;
    if (auto errors = foreign_file_errors(); !errors.empty()) return errors;
    const bool was_used = has(".lock");
    std::error_code problem;
    fs::create_directories(path_, problem);
    if (problem == std::errc::not_a_directory || problem == std::errc::invalid_argument)
        return about(path_, "cannot create this folder: " + problem.message());
    if (!problem) lock_ = ::open(file(".lock").c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0666);
    if (lock_ < 0) {
        const std::string reason = problem ? problem.message() : std::strerror(errno);
        notifier_->on_lost_file(fmt::format("cannot write to {}: {}", path_, reason));
        return {};
    }
    // Some network file systems have no locks. That must not stop a campaign.
    if (::lockf(lock_, F_TLOCK, 0) != 0 && (errno == EACCES || errno == EAGAIN))
        return about(path_, "another search is running in this folder");
    if (was_used) host::remove_abandoned_files(path_);
    return {};
}

void CampaignFolder::forget(const char* name) const {
    std::error_code may_be_missing;
    fs::remove(file(name), may_be_missing);
}

void CampaignFolder::begin(const Plan& plan) {
    if (!host::write_or_notify(file(plan_name_), to_json(plan), *notifier_)) return;
    log_ = ::open(file(log_name_).c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0666);
    if (log_ < 0 || ::ftruncate(log_, static_cast<off_t>(log_size_)) != 0) abandon_log();
}

void CampaignFolder::append(const RunRecord& record) {
    if (log_ < 0) return;
    const std::string line = to_json(record);
    for (std::string_view rest = line; !rest.empty();) {
        const ssize_t written = host::file_calls().write(log_, rest.data(), rest.size());
        if (written < 0 && errno == EINTR) continue;
        if (written <= 0) return abandon_log();
        rest.remove_prefix(static_cast<std::size_t>(written));
    }
}

// A later line may fit on the disk again, but --resume would then find a gap in the log.
void CampaignFolder::abandon_log() {
    const char* reason = std::strerror(errno);
    notifier_->on_lost_file(fmt::format("cannot write {}: {}", file(log_name_), reason));
    if (log_ >= 0) ::close(std::exchange(log_, -1));
}

}  // namespace whitewater::campaign
