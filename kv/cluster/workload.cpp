// Which operations a load's clients issue, and when.
#include "kv/cluster/workload.hpp"

#include <fmt/compile.h>

#include <array>

#include "sim/base/check.hpp"

namespace whitewater::kv {

std::string key_name(std::uint64_t ordinal) {
    constexpr std::string_view short_names = "wxyz";
    if (ordinal < short_names.size()) return std::string(short_names.substr(ordinal, 1));
    std::array<char, 24> name;
    return {name.data(), fmt::format_to(name.data(), FMT_COMPILE("k{}"), ordinal)};
}

Workload::Workload(Cluster& cluster, WorkloadSettings settings)
    : cluster_(cluster),
      settings_(std::move(settings)),
      think_(settings_.key.with("think")),
      operation_(settings_.key.with("operation")) {
    if (settings_.lasting.has_value()) ends_ = cluster_.world().now() + *settings_.lasting;
    for (const std::uint32_t client : settings_.clients) {
        workers_.push_back({client, 0, false, {}});
        think(workers_.back());
    }
}

Workload::~Workload() {
    cluster_.world().cancel_calls(*this);
}

bool Workload::is_over() const {
    const bool issued_all = settings_.operations.has_value() && issued_ >= *settings_.operations;
    return is_stopped_ || issued_all || cluster_.world().now() >= ends_;
}

bool Workload::is_done() const {
    return is_over() && std::ranges::none_of(workers_, &Worker::is_waiting);
}

void Workload::think(Worker& worker) {
    const Key key = think_.with(worker.client).with(worker.count);
    const Duration pause = uniform(key, settings_.think_min, settings_.think_max);
    const Time next = cluster_.world().now() + pause;
    const auto slot = static_cast<std::uint64_t>(&worker - workers_.data());
    if (!is_stopped_ && next < ends_) cluster_.world().call_at(next, *this, slot);
}

void Workload::act(std::uint64_t slot) {
    if (!is_over()) issue(workers_[slot]);
}

void Workload::issue(Worker& worker) {
    const Key key = operation_.with(worker.client).with(++worker.count);
    const OperationKind kind = draw_kind(key);
    const auto slot = static_cast<std::uint32_t>(&worker - workers_.data());
    // The captures are small enough that std::function doesn't allocate.
    const auto done = [this, slot, kind](const OperationResult& result) {
        note_answer(workers_[slot], kind, result);
        think(workers_[slot]);
    };
    worker.is_waiting = true;
    if (++issued_ == settings_.operations) cluster_.end_stretch();
    cluster_.submit(worker.client, {operation_id(key.with("id")), request(worker, kind, key),
                                    settings_.via, done});
}

void Workload::note_answer(Worker& worker, OperationKind kind, const OperationResult& result) {
    worker.is_waiting = false;
    if (result.is_answered()) ++answered_;
    if (result.is_answered() && result.response.outcome != Outcome::ok) ++mismatched_;
    if (result.ending == OperationResult::Ending::refused) ++refused_;
    if (ended_++ == 0 && !result.is_answered() && settings_.on_failure) settings_.on_failure();
    const bool saw_value = result.response.value.has_value() &&
                           (kind == OperationKind::get || kind == OperationKind::cas);
    if (saw_value) worker.last_read = *result.response.value;
}

OperationKind Workload::draw_kind(Key key) const {
    auto at = static_cast<std::int64_t>(uniform(key.with("kind"), 0, Ratio::one - 1));
    for (const WorkloadSettings::Share& share : settings_.mix) {
        if (at < share.share.ppm) return share.kind;
        at -= share.share.ppm;
    }
    return settings_.mix.back().kind;
}

// A cas expects the value that the client last read, so that some of them succeed.
Request Workload::request(const Worker& worker, OperationKind kind, Key key) const {
    Request request{.kind = kind,
                    .argument = {},
                    .key = key_name(uniform(key.with("key"), 1, settings_.keys)),
                    .expected = {}};
    if (kind == OperationKind::get || kind == OperationKind::remove) return request;
    std::array<char, 32> numbers;
    char* end = fmt::format_to(numbers.data(), FMT_COMPILE("{}.{}"), worker.client, worker.count);
    if (kind == OperationKind::append) *end++ = ';';
    request.argument.append(settings_.tag).append(numbers.data(), end);
    if (kind == OperationKind::cas) request.expected = worker.last_read;
    return request;
}

}  // namespace whitewater::kv
