// whitewater trace merge: finds the journals of real servers, and writes their trace.
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>

#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/host/outputs.hpp"
#include "sim/trace/files/binary.hpp"
#include "tools/importers/journals/merge.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

Words journals_in(const Words& paths) {
    Words names;
    for (const std::string& path : paths) {
        std::error_code error;
        if (!fs::is_directory(path, error)) {
            names.push_back(path);
            continue;
        }
        const Words journals = or_refuse(host::files_below(path, ".journal", console()));
        names.append_range(journals);
        if (journals.empty())
            refuse(path,
                   "this folder has no journals; start a new cluster with 'whitewater cluster "
                   "start --trace', or with the setting 'journal'");
    }
    std::ranges::sort(names);
    return names;
}

// A server locks its journal as long as it runs.
bool is_locked(const std::string& name) {
    const int descriptor = open(name.c_str(), O_RDONLY | O_CLOEXEC);
    if (descriptor < 0) return false;
    const bool is_taken = flock(descriptor, LOCK_SH | LOCK_NB) != 0;
    close(descriptor);
    return is_taken;
}

// An event of a journal takes 13 bytes or more, so the events stay below the limit of a trace.
void check_size_of_journals(const Words& names) {
    constexpr std::uintmax_t most_bytes = std::uintmax_t{1} << 30;
    std::uintmax_t bytes = 0;
    for (const std::string& name : names) {
        bytes += host::known_size_of(name);
        if (bytes > most_bytes)
            refuse(name,
                   "with this one, the journals exceed the limit of 1 GiB; cut the last "
                   "journals short with 'head -c', or lower the setting 'journal'");
    }
}

Result<importers::MergedTrace> merge_files(const Words& names) {
    check_size_of_journals(names);
    const auto since_1970 = std::chrono::system_clock::now().time_since_epoch();
    const Time now{std::chrono::duration_cast<std::chrono::microseconds>(since_1970).count()};
    std::vector<importers::JournalFile> files;
    Time until = Time::never();
    for (const std::string& name : names) {
        const bool is_open = is_locked(name);
        if (is_open) until = now;
        const Bytes bytes = or_refuse(host::read_file(name));
        files.push_back({name, or_refuse(sim::read_journal(bytes, name)), is_open});
    }
    return importers::merge_journals(files, until);
}

}  // namespace

int trace_merge_command(const Words& words) {
    po::options_description options("options");
    options.add_options()("output,o", text_value("FILE")->default_value("cluster.trace"),
                          "write the trace to this file");
    const Help help{
        "usage: whitewater trace merge FOLDER|JOURNAL... [-o FILE]",
        "Merges the journals of real servers into one trace, for 'check', 'show', and 'view'. "
        "Folders are searched recursively. The servers may still be running.\n"};
    const Parsed parsed = parse_words(words, options, help);
    const Words names = journals_in(parsed.files);
    const std::string output = text_of(parsed, "output");
    const host::NameSource source = parsed.options.at("output").defaulted()
                                        ? host::NameSource::derived
                                        : host::NameSource::given;
    refuse_any(host::output_errors(names, {{"--output", output, host::FileKind::trace, source}}));

    const importers::MergedTrace merged = or_refuse(merge_files(names));
    const sim::Trace& trace = merged.trace;
    for (const std::string& remark : merged.remarks) print_err("note: {}\n", remark);
    if (write_output(output, as_text(sim::to_binary(trace))))
        print_out(
            "wrote {0}: {1} events from {2} journals\n"
            "check it with 'whitewater check {0}', and replay it with 'whitewater view {0}'\n",
            output, trace.records.size(), names.size());
    return 0;
}

}  // namespace whitewater::tools
