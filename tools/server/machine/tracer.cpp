// Appends to the journal until it is full. The server never stops because of it.
#include "tools/server/machine/tracer.hpp"

#include <sys/file.h>

#include "tools/server/net/event_loop.hpp"
#include "tools/server/report/log.hpp"

namespace whitewater::server {

namespace fs = std::filesystem;

Tracer::Tracer(const fs::path& folder, const sim::JournalHeader& header, std::uint64_t limit)
    : writer_(header), start_(header.start), limit_(limit) {
    if (limit == 0) return;
    file_.emplace(folder / fmt::format("start-{:04}.journal", header.start),
                  O_WRONLY | O_CREAT | O_TRUNC);
    flock(file_->number(), LOCK_EX);  // tells `trace merge` that the server runs
    timeline_.recorder.attach(&writer_);
    flush();
}

void Tracer::begin(sim::Seq cause) {
    if (is_tracing()) timeline_.now = std::max(timeline_.now, wall_now());
    timeline_.cause = cause;
}

void Tracer::begin(sim::Seq cause, sim::Record event, std::string_view text) {
    begin(cause);
    timeline_.cause = timeline_.record(std::move(event), text);
}

void Tracer::flush() {
    if (!is_tracing() || writer_.bytes().empty()) return;
    std::string end;
    if (size_ > limit_) {
        writer_.end_early();
        end = "it has reached its limit";
    }
    try {
        file_->write(size_, writer_.bytes());
    } catch (const std::system_error& error) {
        end = error.what();
    }
    size_ += writer_.bytes().size();
    writer_.clear();
    if (end.empty()) return;
    timeline_.recorder.attach(nullptr);
    log(Level::warning, "the journal ends here", {{"reason", end}});
}

}  // namespace whitewater::server
