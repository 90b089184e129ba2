// Copies an adapter's declarations out of the child process that has loaded it.
#include "scenarios/rafts/deferred_object.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <link.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstddef>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <utility>

#include "raft/guest/adapter.hpp"
#include "scenarios/adapters/captured_output.hpp"
#include "scenarios/adapters/transport/file_watch.hpp"
#include "scenarios/host/files.hpp"
#include "sim/base/check.hpp"

namespace whitewater::rafts {

namespace {

static_assert(sizeof(ww_raft) - offsetof(ww_raft, save_errors_option) <= sizeof(void*),
              "if the new field of ww_raft points to data, copy that in this file");

enum class LoadOutcome : std::uint8_t { crashed, refused, described };

// Returns the address of each pointer to a text, except those that are null.
std::vector<const char**> text_fields_of(ww_raft& raft, std::vector<ww_option>& options) {
    std::vector fields{&raft.name,
                       &raft.version,
                       &raft.files_option,
                       &raft.operations,
                       &raft.checked_log,
                       &raft.checked_meta,
                       &raft.checked_snapshot,
                       &raft.rot_option,
                       &raft.save_errors_option};
    for (ww_option& option : options) fields.insert(fields.end(), {&option.name, &option.values});
    std::erase_if(fields, [](const char** field) { return *field == nullptr; });
    return fields;
}

template <class Struct>
void write_structs(const Struct* first, std::size_t count, Writer& writer) {
    writer.blob({reinterpret_cast<const std::uint8_t*>(first), count * sizeof(Struct)});
}

template <class Struct>
std::vector<Struct> read_structs(Reader& reader) {
    const ByteView bytes = reader.blob();
    std::vector<Struct> structs(bytes.size() / sizeof(Struct));
    std::ranges::copy(bytes, reinterpret_cast<std::uint8_t*>(structs.data()));
    return structs;
}

// Runs in the child: loads the object, and writes what its adapter declares, or why it can't be
// loaded. Pointers mean nothing in the parent, so the arrays and texts behind them follow, and then
// the names of all loaded objects. DeferredObject's constructor reads them in this order.
void load_and_describe(const std::string& file, const DeferredObject::Loader& loader,
                       Writer writer) {
    const Result<const ww_raft*> loaded = loader(file);
    writer.u8(std::to_underlying(loaded ? LoadOutcome::described : LoadOutcome::refused));
    if (!loaded) return writer.blob(as_bytes(loaded.errors().front().message));

    // `raft` and `options` are copies because text_fields_of() takes them as mutable. The parent
    // uses the same function to replace the pointers.
    ww_raft raft = raft::guest::complete(**loaded);
    std::vector<ww_option> options(raft.options, raft.options + raft.option_count);
    write_structs(&raft, 1, writer);
    write_structs(raft.options, raft.option_count, writer);
    write_structs(raft.quorums, raft.quorum_count, writer);
    for (const char** field : text_fields_of(raft, options)) writer.blob(as_bytes(*field));
    const auto write_name = [](dl_phdr_info* object, std::size_t, void* context) {
        static_cast<Writer*>(context)->blob(as_bytes(object->dlpi_name));
        return 0;
    };
    ::dl_iterate_phdr(write_name, &writer);
}

std::string path_of_descriptor(int descriptor) {
    return fmt::format("/proc/self/fd/{}", descriptor);
}

[[noreturn]] void answer_parent(const std::string& file, const DeferredObject::Loader& loader,
                                int descriptor) noexcept {
    if (const auto watch = adapters::FileWatch::of_scope()) watch->begin();
    Bytes description;
    load_and_describe(file, loader, Writer(description));
    ::_exit(::write(descriptor, description.data(), description.size()) < 0 ? 1 : 0);
}

}  // namespace

// Learns what the adapter in `file` declares, without loading it here: a child process loads it,
// and writes its answer to a file in memory. If the child dies first, that file is empty, which
// reads as `crashed`.
Result<std::shared_ptr<DeferredObject>> DeferredObject::describe(const std::string& file,
                                                                 const Loader& loader) {
    const adapters::CapturedOutput answer;
    std::fflush(nullptr);  // or the child would have the same text in its buffer
    const pid_t child = ::fork();
    if (child < 0) return about(file, fmt::format("cannot load it: {}", std::strerror(errno)));
    if (child == 0) answer_parent(file, loader, answer.file());  // never returns
    while (::waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
    }
    const Result<Bytes> description = host::read_file(path_of_descriptor(answer.file()));
    if (!description) return description.errors();
    Reader reader(*description);
    const auto outcome = static_cast<LoadOutcome>(reader.u8());
    if (outcome == LoadOutcome::crashed)
        return about("--raft", fmt::format("{} ends the process that loads it", file));
    if (outcome == LoadOutcome::refused)
        return about("--raft", std::string(as_text(reader.blob())));
    // The file is loaded later, so its path must not depend on the working directory.
    return std::shared_ptr<DeferredObject>(
        new DeferredObject(std::filesystem::absolute(file), reader));
}

DeferredObject::DeferredObject(std::string file, Reader& description)
    : file_(std::move(file)),
      raft_(read_structs<ww_raft>(description).at(0)),
      options_(read_structs<ww_option>(description)),
      quorums_(read_structs<ww_quorum>(description)) {
    raft_.options = options_.data();
    raft_.quorums = quorums_.data();
    for (const char** field : text_fields_of(raft_, options_))
        *field = texts_.emplace_back(as_text(description.blob())).c_str();
    while (description.ok() && !description.at_end())
        libraries_.emplace_back(as_text(description.blob()));
}

DeferredObject::~DeferredObject() {
    if (held_file_ >= 0) ::close(held_file_);
}

void DeferredObject::hold_file() {
    if (held_file_ < 0) held_file_ = ::open(file_.c_str(), O_RDONLY | O_CLOEXEC);
}

// Loads the object by its real path, because it may find libraries beside it. Only if a build has
// replaced that file, it uses the one that hold_file() has kept open.
const ww_raft& DeferredObject::load(const Loader& loader) const {
    const std::string held = path_of_descriptor(held_file_);
    std::error_code ignored;
    const bool is_replaced = held_file_ >= 0 && !std::filesystem::equivalent(file_, held, ignored);
    const Result<const ww_raft*> loaded = loader(is_replaced ? held : file_);
    CHECK(bool(loaded), "the adapter has changed while the test was running: {}",
          loaded.errors().front().message);
    return *loaded.value();
}

}  // namespace whitewater::rafts
