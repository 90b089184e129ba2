// Decides what each file of a failure holds, and in which order they are written.
#include "scenarios/failure/folder.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <sstream>

#include "scenarios/failure/found_with.hpp"
#include "scenarios/failure/judge.hpp"
#include "scenarios/failure/report.hpp"
#include "scenarios/failure/words.hpp"
#include "scenarios/runner/report.hpp"
#include "scenarios/shrink/shrunk_text.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::scenarios {

namespace {

std::string flag_words(const Finder& finder) {
    std::string words;
    for (const std::string& flag : finder.raft_flags) words += " " + flag;
    return words;
}

// The folder may move alone, or together with the Raft. So this notes the working directory in both
// ways, and the files by which it can be recognized.
nlohmann::ordered_json source_json(const RaftSource& source, const std::string& folder) {
    std::error_code none;
    std::vector<std::string> files;
    if (!source.file.empty()) files.push_back(source.file);
    std::istringstream words(source.command);
    for (std::string word; words >> word;)
        if (std::filesystem::is_regular_file(word, none)) files.push_back(word);
    const std::filesystem::path here = std::filesystem::current_path(none);
    nlohmann::ordered_json json;
    json[source.file.empty() ? "command" : "file"] = source.file + source.command;
    json["directory"] = here.string();
    json["directory_from_folder"] = std::filesystem::proximate(here, folder, none).string();
    json["needs"] = files;
    return json;
}

}  // namespace

std::string command_for_saved(const Finder& finder, const std::string& file, std::uint64_t seed) {
    if (finder.needs_test) return finder.test_command;
    std::string command = fmt::format("whitewater run {} --seed {}{}", shell_word(file), seed,
                                      option_words(finder.options));
    const RaftSource& source = finder.source;
    if (source.is_empty()) return command;
    return fmt::format("{} --raft{} {}{}   # {}", command, source.file.empty() ? "-command" : "",
                       shell_word(source.file + source.command), flag_words(finder),
                       printable(finder.raft));
}

std::string FolderWriter::file(const char* name) const {
    return std::filesystem::path(path_) / name;
}

std::string FolderWriter::verdict_text(const Scenario& scenario, const RunResult& result) const {
    auto json =
        nlohmann::ordered_json::parse(to_json(scenario, result, WHITEWATER_VERSION, nullptr));
    json["format"] = folder_format_version;
    json["options"] = json_of(finder_.options);
    if (!finder_.raft_flags.empty()) json["raft_flags"] = finder_.raft_flags;
    if (!finder_.source.is_empty()) json["raft_source"] = source_json(finder_.source, path_);
    if (!finder_.test_command.empty()) json["test_command"] = finder_.test_command;
    return json_line(json);
}

bool FolderWriter::save(const Scenario& scenario, const RunResult& result) {
    using namespace failure_files;
    std::error_code reported_by_write;
    std::filesystem::create_directories(path_, reported_by_write);
    const std::string text = with_found_with(print(scenario), finder_.raft);
    // Line numbers must refer to the file.
    RecordedRun run{parse(text, file(failure_files::scenario)).value(), result, {}, {}, {}};
    if (!host_.write(run.scenario.source.file, text)) return false;
    for (const char* name : {shrunk, shrunk_trace, plain, trace, standard_error, report, page})
        std::filesystem::remove(file(name), reported_by_write);
    remove_harm();
    if (!host_.write(file(verdict), verdict_text(scenario, result))) return false;
    if (!result.standard_error.empty()) host_.write(file(standard_error), result.standard_error);
    if (!tell(run, text, failure_files::scenario)) return false;
    if (!run.trace.records.empty()) save_plain_form(run);
    return true;
}

// Writes the run as plain steps, if they fail in the same way.
void FolderWriter::save_plain_form(const RecordedRun& run) {
    const Finding& failure = run.result.findings.front();
    const auto plain = plain_steps(run.scenario, run.trace, failure, Loads::kept);
    const std::optional<RunResult> result = plain ? host_.result(*plain) : std::nullopt;
    if (result && !result->findings.empty() && result->findings.front().id == failure.id)
        host_.write(file(failure_files::plain), with_found_with(print(*plain), finder_.raft));
}

bool FolderWriter::add(const Shrunk& shrunk) {
    const std::string text = with_found_with(to_text(shrunk), finder_.raft);
    const Scenario saved = parse(text, file(failure_files::shrunk)).value();
    const std::optional<RunResult> result = host_.result(saved);
    if (!result || result->findings.empty()) return false;
    RecordedRun run{saved, *result, {}, {}, {}};
    // The scenario comes last, because it says that the folder is complete.
    return tell(run, text, failure_files::shrunk) && host_.write(saved.source.file, text);
}

// Other files in the folder of the harm are somebody's own, so they stay.
void FolderWriter::remove_harm() const {
    using namespace failure_files;
    std::error_code may_be_missing;
    const std::filesystem::path folder = file(harm);
    std::filesystem::remove(file(harm_note), may_be_missing);
    for (const char* name : {scenario, trace, verdict, standard_error, plain, shrunk, shrunk_trace,
                             report, reproduce, page})
        std::filesystem::remove(folder / name, may_be_missing);
    if (std::filesystem::is_directory(folder, may_be_missing))
        std::filesystem::remove(folder, may_be_missing);
}

bool FolderWriter::add(const Shrunk& shrunk, const std::optional<Shrunk>& harm,
                       std::uint64_t runs) {
    std::string note = fmt::format(
        "No harm was found in {} further runs, which doesn't prove that there is none.", runs);
    harm_section_ = harm_section(note);
    if (harm) {
        const std::optional<RunResult> result = host_.result(harm->scenario);
        if (!result || result->findings.empty()) return false;
        FolderWriter inner(file(failure_files::harm), finder_, host_);
        if (!inner.save(harm->scenario, *result) || !inner.add(*harm)) return false;
        note =
            printable(fmt::format("It leads to {}: {}", harm->finding.id, harm->finding.sentence));
        const std::string saved = fmt::format("{}/{}", failure_files::harm, failure_files::shrunk);
        harm_section_ = harm_section(note, print(scenario_of(draft_of(harm->scenario))),
                                     command_for_saved(finder_, saved, result->seed));
    }
    return add(shrunk) && host_.write(file(failure_files::harm_note), note + "\n");
}

bool FolderWriter::tell(RecordedRun& run, const std::string& text, std::string_view scenario_file) {
    using namespace failure_files;
    const bool is_shrunk = scenario_file == shrunk;
    const std::uint64_t seed = run.result.seed;
    const std::string command = command_for_saved(finder_, run.scenario.source.file, seed);
    if (!host_.write(file(reproduce), command + "\n")) return false;
    // An undecided run may have a hundred million events.
    const Bytes binary = run.result.verdict == Verdict::undecided ? Bytes() : host_.record(run);
    if (!binary.empty()) {
        if (auto judged = judge(run.trace, path_, ExplainMode::with_explanation))
            run.explanation = std::move(judged.value().explanation);
        const std::string html = host_.page(binary, run.result, command);
        if (!host_.write(file(is_shrunk ? shrunk_trace : trace), as_text(ByteView(binary))) ||
            (!html.empty() && !host_.write(file(page), html)))
            return false;
    }
    const std::string name(scenario_file);
    const ReportContext context{finder_.needs_test ? "" : name,
                                text,
                                command_for_saved(finder_, name, seed),
                                option_words(finder_.options) + flag_words(finder_),
                                is_shrunk,
                                harm_section_};
    return host_.write(file(report), failure_report(run, context));
}

}  // namespace whitewater::scenarios
