// Applies file calls to the files and folders in memory.
#include "sim/disk/file_system/file_tree.hpp"

#include <algorithm>
#include <limits>
#include <set>

namespace whitewater::sim {

const FileTree::File* FileTree::find(FileNumber file) const {
    const auto found = files_.find(file);
    return found == files_.end() ? nullptr : &found->second;
}

FileNumber FileTree::find(const FileName& name) const {
    const File* folder = find(name.folder);
    if (folder == nullptr) return 0;
    const auto found = folder->names.find(name.text);
    return found == folder->names.end() ? 0 : found->second;
}

std::string FileTree::path_of(FileNumber file) const {
    if (file == root_folder) return ".";
    const File* found = find(file);
    return found == nullptr ? "(removed)" : path_of(found->links.back());
}

std::string FileTree::path_of(const FileName& name) const {
    return name.folder == root_folder ? name.text : path_of(name.folder) + "/" + name.text;
}

std::vector<FileTree::PathEntry> FileTree::list() const {
    std::vector<PathEntry> entries;
    for (const auto& [name, number] : files_.at(root_folder).names)
        entries.push_back({number, name});
    for (std::size_t i = 0; i < entries.size(); ++i)
        for (const auto& [name, number] : files_.at(entries[i].number).names)
            entries.push_back({number, entries[i].path + "/" + name});
    std::ranges::sort(entries, {}, &PathEntry::path);
    return entries;
}

std::uint64_t FileTree::stored_bytes() const {
    std::uint64_t blocks = 0;
    for (const auto& [number, file] : files_) blocks += file.blocks.size();
    return blocks * block_size;
}

const char* FileTree::problem_with(const FileChange& change) const {
    constexpr std::uint64_t largest_file = std::uint64_t{1} << 40;
    if (change.is_of_name()) return problem_with_name(change);
    if (change.file == 0 || change.file >= next_number_) return "no file has that number";
    if (change.offset > largest_file - change.data.size()) return "a file may have at most 1 TiB";
    const File* file = find(change.file);
    const bool is_folder = file != nullptr && file->is_folder;
    return is_folder && !change.is_sync() ? "a folder has no data" : nullptr;
}

// Returns why no file system could create, link, remove, or rename this name; null if one could.
const char* FileTree::problem_with_name(const FileChange& change) const {
    using enum FileChange::Kind;
    const FileName& name = change.kind == rename ? change.new_name : change.name;
    const File* folder = find(name.folder);
    if (folder == nullptr || !folder->is_folder) return "no folder has that number";
    if (name.text.empty() || name.text == "." || name.text == ".." || name.text.contains('/') ||
        name.text.contains('\0'))
        return "a name must be one part of a path";
    const FileNumber named = find(change.name);
    if (change.kind == unlink || change.kind == rename) {
        if (named == 0) return "there is no such name";
        if (change.kind == rename) return problem_with_rename(change);
        return find(named)->names.empty() ? nullptr : "that folder isn't empty";
    }
    if (named != 0) return "that name exists";
    // add() sets `next_number_` to one more than this number, which must not wrap around.
    if (change.file == std::numeric_limits<FileNumber>::max()) return "that number is too high";
    if (change.kind != link)
        return change.file < next_number_ ? "a new file needs a higher number" : nullptr;
    const File* file = find(change.file);
    return file == nullptr || file->is_folder ? "only a file that has a name can get another"
                                              : nullptr;
}

const char* FileTree::problem_with_rename(const FileChange& change) const {
    const File* moved = find(find(change.name));
    const File* replaced = find(find(change.new_name));
    for (FileNumber ancestor = change.new_name.folder; ancestor != root_folder;
         ancestor = find(ancestor)->links[0].folder)
        if (find(ancestor) == moved) return "a folder can't move into itself";
    if (replaced == nullptr || replaced == moved) return nullptr;
    if (replaced->is_folder != moved->is_folder)
        return "a file and a folder can't replace each other";
    return replaced->names.empty() ? nullptr : "that folder isn't empty";
}

void FileTree::apply(const FileChange& change) {
    using enum FileChange::Kind;
    if (change.kind == unlink || change.kind == rename) {
        change_name({change.kind, find(change.name), change.name, change.new_name});
    } else if (change.is_of_name()) {
        if (change.kind != link) add(change);
        change_name(change);
    } else if (const auto file = files_.find(change.file); file != files_.end()) {
        if (change.kind == resize) FileTree::resize(change.file, change.offset);
        if (change.kind == write) FileTree::write(file->second, change.offset, change.data);
    }
}

void FileTree::add(const FileChange& creation) {
    files_[creation.file].is_folder = creation.kind == FileChange::Kind::create_folder;
    next_number_ = creation.file + 1;
}

void FileTree::change_name(const FileChange& change) {
    if (change.kind == FileChange::Kind::unlink) return remove_name(change.name);
    const bool is_rename = change.kind == FileChange::Kind::rename;
    const FileName& name = is_rename ? change.new_name : change.name;
    const FileNumber replaced = find(name);
    if (replaced == change.file) return;  // a rename between two names of one file does nothing
    if (replaced != 0) remove_name(name);
    files_.at(name.folder).names[name.text] = change.file;
    files_.at(change.file).links.push_back(name);
    if (is_rename) remove_name(change.name);
}

void FileTree::remove_name(const FileName& name) {
    const FileNumber number = find(name);
    files_.at(name.folder).names.erase(name.text);
    auto& links = files_.at(number).links;
    std::erase_if(links, [&name](const FileName& link) {
        return link.folder == name.folder && link.text == name.text;
    });
    if (links.empty()) files_.erase(number);
}

void FileTree::write(File& file, std::uint64_t offset, ByteView data) {
    while (!data.empty()) {
        const auto begin = static_cast<std::size_t>(offset % block_size);
        const std::size_t size = std::min<std::size_t>(data.size(), block_size - begin);
        Block& block = file.blocks[offset / block_size];
        auto changed =
            block ? std::make_shared<BlockBytes>(*block) : std::make_shared<BlockBytes>();
        std::copy_n(data.begin(), size, changed->data() + begin);
        block = std::move(changed);
        data = data.subspan(size);
        offset += size;
        file.size = std::max(file.size, offset);
    }
}

void FileTree::resize(FileNumber file, std::uint64_t size) {
    File& changed = files_.at(file);
    changed.size = size;
    auto& blocks = changed.blocks;
    blocks.erase(blocks.lower_bound((size + block_size - 1) / block_size), blocks.end());
    if (const auto last = blocks.find(size / block_size); last != blocks.end())
        last->second = cut(last->second, size % block_size);
}

void FileTree::put(FileNumber file, std::uint64_t end, const Block& block) {
    File& changed = files_.at(file);
    const std::uint64_t position = (end - 1) / block_size;
    changed.size = std::max(changed.size, end);
    changed.blocks[position] = cut(block, changed.size - position * block_size);
}

FileTree::Block FileTree::cut(const Block& block, std::uint64_t size) {
    static constexpr BlockBytes zeros{};
    if (size >= block_size || std::equal(block->begin() + size, block->end(), zeros.begin()))
        return block;
    auto shorter = std::make_shared<BlockBytes>();
    std::copy_n(block->begin(), size, shorter->begin());
    return shorter;
}

void FileTree::remove_unreachable() {
    std::set<FileNumber> named{root_folder};
    for (const PathEntry& entry : list()) named.insert(entry.number);
    std::erase_if(files_, [&named](const auto& file) { return !named.contains(file.first); });
    for (auto& [number, file] : files_)
        std::erase_if(file.links,
                      [&named](const FileName& link) { return !named.contains(link.folder); });
}

}  // namespace whitewater::sim
