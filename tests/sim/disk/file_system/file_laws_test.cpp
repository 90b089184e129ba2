// Random programs run on a FileSystemRecord, and on a naive reference that keeps every version.
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>

#include "tests/sim/disk/file_system/file_steps.hpp"

namespace whitewater::sim::file_laws_test {
namespace {

using Model = FileSystemRecord::Model;
using Paths = std::map<std::string, FileNumber>;

template <class T>
T one_of(const std::vector<T>& values) {
    return *rc::gen::elementOf(values);
}

Paths paths_in(const FileTree& files) {
    Paths paths;
    for (const auto& entry : files.list()) paths[entry.path] = entry.number;
    return paths;
}

Paths renamed(const Paths& paths, const std::string& from, const std::string& to) {
    if (paths.contains(to) && paths.at(to) == paths.at(from)) return paths;
    Paths result;
    for (const auto& [path, number] : paths) {
        const bool moves = (path + "/").starts_with(from + "/");
        if (path != to) result[moves ? to + path.substr(from.size()) : path] = number;
    }
    return result;
}

struct History {
    std::vector<std::string> versions{""};
    std::size_t synced = 0;  // no older version may come back

    // Returns true if each byte is that of some version, or a zero behind the end of one.
    bool allows(const std::string& content) const {
        const auto any_version = [this](const auto& fits) {
            return std::any_of(versions.begin() + static_cast<long>(synced), versions.end(), fits);
        };
        for (std::size_t offset = 0; offset < content.size(); offset += grain)
            if (!any_version([&](const auto& version) {
                    return content[offset] == (offset < version.size() ? version[offset] : '\0');
                }))
                return false;
        return any_version([&](const auto& version) { return version.size() <= content.size(); }) &&
               any_version([&](const auto& version) { return version.size() >= content.size(); });
    }
    static constexpr std::size_t grain = 128;  // divides all offsets and sizes
};

class Program {
  public:
    // `endings` are the ways in which a sync may end.
    Program(Model model, const std::vector<std::string>& endings) : steps("", model) {
        for (const char* step : {"create a", "mkdir d", "create d/a"}) take(step);
        for (int left = *rc::gen::inRange(0, 300); left > 0; --left) {
            take(random_step());
            if (!running_.empty() && one_of<int>({0, 1, 2}) == 0) end_sync(one_of(endings));
        }
    }

    FileTree after_any_crash() const {
        using enum CrashStyle;
        return steps.after({Key(*rc::gen::arbitrary<std::uint64_t>()),
                            one_of<CrashStyle>({losing, prefix, any, any}),
                            one_of<std::uint64_t>({512, 4096})});
    }

    FileSteps steps;
    std::vector<Paths> names{{}};
    std::map<FileNumber, History> files;

  private:
    static std::string random_step() {
        const std::vector<std::string> paths = {"a", "a", "b", "d", "e", "d/a", "d/e", "e/a"};
        const auto form = one_of<std::string>(
            {"create {0}", "create {0}", "mkdir {0}", "unlink {0}", "link {0} {1}",
             "rename {0} {1}", "resize {0} {2}", "write {0} {2} {3} {4}", "write {0} {2} {3} {4}",
             "write {0} {2} {3} {4}", "fsync {0}", "fdatasync {0}", "fsync ."});
        const std::string path = one_of(paths);
        const std::string other = one_of(paths);
        const int offset = one_of<int>({0, 128, 640, 3968, 4096, 4224, 8320});
        const int size = one_of<int>({128, 512, 4096});
        return fmt::format(fmt::runtime(form), path, other, offset, size,
                           *rc::gen::inRange('a', 'z'));
    }

    void take(const std::string& step) {
        using enum FileChange::Kind;
        const FileChange change = parse_step(step, steps.files());
        if (steps.files().problem_with(change) != nullptr) return;
        RC_LOG() << step << "; ";
        steps.take(change.is_sync() ? "begin " + step : step);
        auto& versions = files[change.file].versions;
        if (change.is_sync())
            return running_.push_back({syncs_++, change.file, versions.size() - 1});
        if (change.is_of_name()) {
            const auto words = split_at(step, " ");
            Paths paths = names.back();
            if (change.kind == rename) return names.push_back(renamed(paths, words[1], words[2]));
            paths[words.back()] = change.file;
            if (change.kind == unlink) paths.erase(words.back());
            return names.push_back(paths);
        }
        std::string content = versions.back();
        if (change.kind == resize || change.offset > content.size()) content.resize(change.offset);
        versions.push_back(
            content.replace(change.offset, change.data.size(), as_text(change.data)));
    }

    void end_sync(const std::string& ending) {
        std::swap(running_[*rc::gen::inRange<std::size_t>(0, running_.size())], running_.back());
        const Running sync = running_.back();
        running_.pop_back();
        RC_LOG() << ending << " " << sync.number << "; ";
        steps.take(fmt::format("{} {}", ending, sync.number));
        if (ending == "fail") failed_.insert(sync.file);
        std::size_t& synced = files[sync.file].synced;
        if (!failed_.contains(sync.file)) synced = std::max(synced, sync.version);
    }

    struct Running {
        int number = 0;
        FileNumber file = 0;
        std::size_t version = 0;
    };
    std::vector<Running> running_;
    std::set<FileNumber> failed_;
    int syncs_ = 0;
};

RC_GTEST_PROP(FileLaws, TheCacheIsWhatKeepingOrSyncingEverythingLeaves, ()) {
    Program program(one_of<Model>({Model::journal, Model::posix}), {"end"});
    const FileTree& cache = program.steps.files();
    RC_ASSERT(paths_in(cache) == program.names.back());
    for (const auto& entry : cache.list())
        RC_ASSERT(content_of(*cache.find(entry.number)) ==
                  program.files[entry.number].versions.back());
    RC_ASSERT(describe_files(program.steps.after({Key(0), CrashStyle::keeping})) ==
              describe_files(cache));
    program.steps.take("settle");
    RC_ASSERT(describe_files(program.after_any_crash()) == describe_files(cache));
}

RC_GTEST_PROP(FileLaws, SyncedDataSurvivesAndNoByteIsGarbage, ()) {
    Program program(one_of<Model>({Model::journal, Model::posix}), {"end", "end", "end", "fail"});
    for (int crash = 0; crash < 20; ++crash) {
        const FileTree left = program.after_any_crash();
        for (const auto& entry : left.list()) {
            RC_ASSERT(program.files[entry.number].allows(content_of(*left.find(entry.number))));
            RC_ASSERT(paths_in(left).at(left.path_of(entry.number)) == entry.number);
        }
        RC_ASSERT(left.next_number() == program.steps.files().next_number());
    }
}

RC_GTEST_PROP(FileLaws, AJournalLeavesTheNamesOfOneMoment, ()) {
    const Program program(Model::journal, {"end", "fail"});
    const Paths left = paths_in(program.after_any_crash());
    RC_ASSERT(std::ranges::contains(program.names, left));
}

}  // namespace
}  // namespace whitewater::sim::file_laws_test
