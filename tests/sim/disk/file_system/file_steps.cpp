// Reads steps, and describes files.
#include "tests/sim/disk/file_system/file_steps.hpp"

#include <algorithm>
#include <cstring>

#include "sim/base/check.hpp"

namespace whitewater::sim {

namespace {

FileName name_at(const std::string& path, const FileTree& files) {
    const std::size_t slash = path.rfind('/');
    if (slash == std::string::npos) return {root_folder, path};
    return {files.find(name_at(path.substr(0, slash), files)), path.substr(slash + 1)};
}

FileNumber file_at(const std::string& path, const FileTree& files) {
    if (path.starts_with('#')) return std::stoull(path.substr(1));
    return path == "." ? root_folder : files.find(name_at(path, files));
}

}  // namespace

std::vector<std::string> split_at(const std::string& text, const std::string& separator) {
    std::vector<std::string> parts;
    for (std::size_t begin = 0; begin < text.size();
         begin += parts.back().size() + separator.size())
        parts.push_back(text.substr(begin, text.find(separator, begin) - begin));
    return parts;
}

FileChange parse_step(const std::string& step, const FileTree& files) {
    using enum FileChange::Kind;
    const std::vector<std::string> words = split_at(step, " ");
    const std::string& verb = words.at(0);
    const FileName name = name_at(words.at(1), files);
    const FileNumber file = file_at(words.at(1), files);
    if (verb == "create") return {create, files.next_number(), name};
    if (verb == "mkdir") return {create_folder, files.next_number(), name};
    if (verb == "link") return {link, file, name_at(words.at(2), files)};
    if (verb == "unlink") return {unlink, 0, name};
    if (verb == "rename") return {rename, 0, name, name_at(words.at(2), files)};
    if (verb == "fsync") return {sync, file};
    if (verb == "fdatasync") return {sync_data, file};
    if (verb == "read") return {read, file};
    const std::uint64_t offset = std::stoull(words.at(2));
    if (verb == "resize" || verb == "allocate")
        return {.kind = resize, .file = file, .offset = offset};
    CHECK(verb == "write", "unknown step");
    const Bytes data(std::stoul(words.at(3)), static_cast<std::uint8_t>(words.at(4).at(0)));
    return {.kind = write, .file = file, .offset = offset, .data = data};
}

std::string content_of(const FileTree::File& file) {
    std::string content(file.size + FileTree::block_size, '\0');
    for (const auto& [position, block] : file.blocks) {
        CHECK(position * FileTree::block_size < file.size, "a block lies behind the end");
        std::memcpy(&content[position * FileTree::block_size], block->data(), block->size());
    }
    CHECK(content.find_first_not_of('\0', file.size) == std::string::npos, "data behind the end");
    return content.substr(0, file.size);
}

std::string describe_files(const FileTree& files) {
    std::string text;
    for (const FileTree::PathEntry& entry : files.list()) {
        const FileTree::File& file = *files.find(entry.number);
        text += " " + entry.path + (file.is_folder ? "/" : "=");
        const std::string content = content_of(file);
        for (std::size_t begin = 0, end = 0; begin < content.size(); begin = end) {
            end = std::min(content.find_first_not_of(content[begin], begin), content.size());
            text += (content[begin] == '\0' ? '_' : content[begin]) + std::to_string(end - begin);
        }
    }
    return text.empty() ? "nothing" : text.substr(1);
}

FileSteps::FileSteps(const std::string& steps, FileSystemRecord::Model model) : record_(model) {
    take(steps);
}

void FileSteps::take(const std::string& steps) {
    for (const std::string& step : split_at(steps, "; ")) take_one(step);
}

void FileSteps::take_one(const std::string& step) {
    ++event_;
    const std::string rest = step.substr(step.find(' ') + 1);
    if (step.starts_with("writeback ")) return;  // it promises nothing
    if (step.starts_with("end ")) return record_.end_sync(syncs_.at(std::stoul(rest)));
    if (step.starts_with("fail ")) return record_.fail_sync(syncs_.at(std::stoul(rest)));
    if (step == "settle") {
        record_.end_sync({FileChange::Kind::sync, root_folder, event_});
        for (const auto& entry : files().list())
            record_.end_sync({FileChange::Kind::sync, entry.number, event_});
        now_ = now_ + milliseconds(20);
        return;
    }
    const bool only_begins = step.starts_with("begin ");
    const FileChange change = parse_step(only_begins ? rest : step, files());
    CHECK(files().problem_with(change) == nullptr, "the step is impossible");
    if (only_begins) return syncs_.push_back({change.kind, change.file, event_});
    if (change.is_sync()) return record_.end_sync({change.kind, change.file, event_});
    record_.change(change, event_, now_, step);
}

FileTree FileSteps::after(const CrashDraw& draw) const {
    FileSystemRecord copy = record_;
    copy.lose_power(draw);
    return copy.files();
}

FileStates FileSteps::states(CrashStyle style, std::uint64_t sector) const {
    FileStates all;
    for (std::uint64_t seed = 1; seed <= 500; ++seed)
        all.insert(describe_files(after({Key(seed), style, sector})));
    return all;
}

}  // namespace whitewater::sim
