// Words file calls and their losses, and finds the sync that a lost change lacked.
#include "scenarios/explain/events/file_words.hpp"

#include <fmt/format.h>

#include <array>

#include "kv/cluster/observers/phrases.hpp"
#include "sim/base/text.hpp"

namespace whitewater::explain {

namespace {

constexpr std::string_view rename_arrow = " -> ";

// The phrases for one kind of file call. The table is in the order of FileChange::Kind, and its
// last row is for unknown kinds in a damaged trace.
struct FileCallForms {
    const char* noun;
    const char* active;
    const char* passive = "'{path}' was changed";
};
constexpr auto file_call_forms = std::to_array<FileCallForms>({
    {"creation of", "created '{path}'", "'{path}' was created"},
    {"creation of", "created the folder '{path}'", "'{path}' was created"},
    {"link of", "linked a file as '{path}'", "A file was linked as '{path}'"},
    {"removal of", "removed '{path}'", "'{path}' was removed"},
    {"rename of", "renamed '{path}' to '{to}'", "'{path}' was renamed to '{to}'"},
    {"write to", "wrote {bytes} to '{path}' at offset {a}", "'{path}' got {bytes} at offset {a}"},
    {"resize of", "set the size of '{path}' to {a}", "The size of '{path}' was set to {a}"},
    {"fsync of", "called fsync on '{path}'"},
    {"fdatasync of", "called fdatasync on '{path}'"},
    {"read of", "read '{path}'"},
    {"use of", "used '{path}'"},
});

// The phrases for one effect of a power loss. The table is in the order of sim::PowerLossEffect,
// and its last row is for a damaged trace.
struct FileFateForms {
    const char* word;
    const char* sentence;
};
constexpr auto file_fate_forms = std::to_array<FileFateForms>({
    {"lost", "The power loss undid that."},
    {"torn", "The power loss left only a part of that change."},
    {"zeroed", "The power loss left the file longer, but with zeros in place of the data."},
    {"lost",
     "After a failed sync, data stays readable, but later syncs skip it. "
     "So the power loss took it."},
    {"lost under POSIX", "The power loss undid that in a way that only POSIX allows."},
    {"damaged", "The power loss corrupted that."},
});

template <class Table>
const auto& row_or_last(const Table& table, std::uint64_t index) {
    return index < table.size() ? table[static_cast<std::size_t>(index)] : table.back();
}

std::string fill_in_file_call(const char* form, const sim::Record& call, std::string_view text) {
    const auto paths = paths_in(call, text);
    return fmt::format(fmt::runtime(form), fmt::arg("path", printable(paths.first)),
                       fmt::arg("to", printable(paths.second)), fmt::arg("a", call.a),
                       fmt::arg("bytes", counted(call.b, "byte")));
}

// Returns why no sync saved the call, such as "the sync of the file failed". A store may write `a`,
// rename it to `b`, and sync `b`, so this follows the renames.
std::string why_not_synced(const sim::Trace& trace, const sim::Record& call, sim::Seq loss) {
    // The kinds up to `rename` change a name, which only a sync of the folder makes durable.
    const bool changes_folder = FileChange::Kind{call.label} <= FileChange::Kind::rename;
    std::string path(paths_in(call, trace.text_of(call.seq)).second);
    if (const std::size_t slash = path.rfind('/'); changes_folder)
        path = slash == std::string::npos ? "." : path.substr(0, slash);
    const char* const target = changes_folder ? "its folder" : "the file";
    sim::Seq sync = 0;  // the first call that begins a sync of `path`; 0 until there is one
    for (sim::Seq seq = call.seq + 1; seq < loss; ++seq) {
        const sim::Record& event = trace.records[seq - 1];
        if (sync != 0 && event.cause == sync && event.kind == sim::Kind::file_error)
            return fmt::format("the sync of {} failed", target);
        if (sync != 0 && event.cause == sync && event.kind == sim::Kind::file_synced)
            return "no sync made that durable";
        if (sync != 0 || event.node != call.node || event.kind != sim::Kind::file_call) continue;
        const auto [from, to] = paths_in(event, trace.text_of(seq));
        if (is_file_sync(event) && from == path) sync = seq;
        // Follow a rename of the path itself, or of a folder above it. For any other call, `from`
        // equals `to`, so nothing changes.
        if ((path + '/').starts_with(std::string(from) + '/')) path.replace(0, from.size(), to);
    }
    return sync == 0 ? fmt::format("{} was never synced after that", target)
                     : fmt::format("the sync of {} had not finished", target);
}

}  // namespace

std::pair<std::string_view, std::string_view> paths_in(const sim::Record& call,
                                                       std::string_view text) {
    const std::size_t arrow = text.find(rename_arrow);
    if (FileChange::Kind{call.label} != FileChange::Kind::rename || arrow == std::string_view::npos)
        return {text, text};
    return {text.substr(0, arrow), text.substr(arrow + rename_arrow.size())};
}

const char* file_call_noun(const sim::Record& event) {
    return row_or_last(file_call_forms, event.label).noun;
}

std::string file_call_words(const sim::Record& call, std::string_view path) {
    if (call.kind == sim::Kind::file_error)
        return fmt::format("tried a {} '{}'", file_call_noun(call), printable(path));
    return fill_in_file_call(row_or_last(file_call_forms, call.label).active, call, path);
}

const char* file_fate_word(const sim::Record& loss) {
    return row_or_last(file_fate_forms, loss.b).word;
}

std::string file_loss_sentence(const sim::Trace& trace, const sim::Record& loss) {
    const sim::Record& call = trace.records[loss.a - 1];
    const char* const form = row_or_last(file_call_forms, call.label).passive;
    return fmt::format("{}, but {}. {}", fill_in_file_call(form, call, trace.text_of(call.seq)),
                       why_not_synced(trace, call, loss.seq),
                       row_or_last(file_fate_forms, loss.b).sentence);
}

}  // namespace whitewater::explain
