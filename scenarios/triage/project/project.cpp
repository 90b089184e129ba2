// Finds and opens the files of a project.
#include "scenarios/triage/project/project.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

namespace whitewater::scenarios {

namespace fs = std::filesystem;

std::string Project::path_of(const std::string& path) const {
    return (fs::path(file).parent_path() / path).lexically_normal();
}

std::optional<Diagnostic> lack_of_raft_in(const Project& project) {
    if (project.raft || project.command) return std::nullopt;
    for (const ProjectValue& setting : project.settings)
        if (setting.text.starts_with("mutation")) return std::nullopt;
    return about(project.file,
                 "it names no Raft; add 'raft' or 'command', as 'whitewater init' does");
}

RaftSource raft_of(const Project& project) {
    if (project.raft.text == "@whitewater") return {};
    const auto seen_from_here = [&project](const ProjectValue& value) {
        return !value || value.text.starts_with('@') ? value.text : project.path_of(value.text);
    };
    return {seen_from_here(project.raft), project.command.text, project.version.text,
            seen_from_here(project.source)};
}

std::optional<std::string> find_project(const std::string& folder) {
    std::error_code ignored_error;
    for (fs::path directory = fs::canonical(folder, ignored_error);;
         directory = directory.parent_path()) {
        if (fs::exists(directory / project_file, ignored_error))
            return (fs::proximate(directory, ignored_error) / project_file).lexically_normal();
        if (fs::exists(directory / ".git", ignored_error) || directory == directory.parent_path())
            return std::nullopt;
    }
}

Result<std::string> read_small_file(const std::string& file) {
    constexpr std::uintmax_t most_bytes = 1U << 20U;
    std::error_code problem;
    const std::uintmax_t size = fs::file_size(file, problem);
    if (problem) return about(file, "cannot read: " + problem.message());
    if (size > most_bytes) return about(file, "this file is larger than 1 MiB");
    std::string text(size, '\0');
    if (std::ifstream(file, std::ios::binary).read(text.data(), std::ssize(text))) return text;
    return about(file, fmt::format("cannot read: {}", std::strerror(errno)));
}

Result<Project> read_project(const std::string& file) {
    const Result<std::string> text = read_small_file(file);
    return text ? parse_project(*text, file) : text.errors();
}

}  // namespace whitewater::scenarios
