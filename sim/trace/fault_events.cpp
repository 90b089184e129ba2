// Converts between a fault and the label and details of its events.
#include "sim/trace/fault_events.hpp"

#include <fmt/format.h>

#include "sim/base/overloaded.hpp"
#include "sim/base/text.hpp"

namespace whitewater::sim {

namespace {

using enum DetailKey;

// A visitor that adds the parameters of a fault to a list of details.
struct FaultToDetails {
    DetailList& list;

    void operator()(const OnMachines& on) const {
        list.add(nodes, on.nodes);
        std::visit(*this, on.fault);
    }
    void operator()(const OnLinks& on) const {
        (*this)(Release{on.message_kind, on.from, on.to});
        if (on.direction == Direction::both_ways) list.add(both_ways, true);
        std::visit(*this, on.fault);
    }
    void operator()(const Partition& partition) const { list.add(groups, partition.groups); }
    void operator()(const Release& release) const {
        list.add(from, release.from).add(to, release.to);
        if (release.message_kind != any_kind) list.add(messages, release.message_kind);
    }
    void operator()(const Heal& heal) const { list.add(nodes, heal.nodes); }

    void operator()(const Crash& crash) const {
        if (crash.style) list.add(style, *crash.style);
        if (!crash.at) return;
        list.add(crash.at->moment == CrashAt::Moment::before ? before : after, crash.at->action);
        list.add(nth, crash.at->nth);
    }
    void operator()(const DiskFails& fails) const {
        if (fails.nth != 0) list.add(nth, fails.nth);
        if (!fails.files.is_empty()) list.add(in_files, true);
    }
    void operator()(const DiskRots& rot) const {
        if (!rot.files.is_empty()) list.add(in_files, true);
    }
    void operator()(const DiskLoses& loss) const {
        if (!loss.files.is_empty()) list.add(in_files, true);
    }
    void operator()(const MessageRule& rule) const {
        if (rule.nth != 0) list.add(nth, rule.nth);
        if (rule.share != Ratio::percent(100)) list.add(share_ppm, rule.share.max.ppm);
        if (rule.has_latency()) list.add(by_us, rule.by.max.us);
        if (rule.answer != ReplyAnswer::any)
            list.add(accepted, rule.answer == ReplyAnswer::accepted);
    }
    template <class Other>
    void operator()(const Other& fault) const {
        if constexpr (requires { fault.by; }) list.add(by_us, fault.by.max.us);
        if constexpr (requires { fault.rate; }) list.add(rate_ppm, fault.rate.max.ppm);
    }
};

// A visitor that sets the parameters of a fault, such as its delay, from an event's details.
struct FaultFromDetails {
    Details details;

    std::int64_t number(DetailKey key, std::int64_t otherwise = 0) const {
        return static_cast<std::int64_t>(details.find(key).value_or(otherwise));
    }
    void operator()(Crash& crash) const {
        if (details.find(style)) crash.style = static_cast<CrashStyle>(number(style));
        if (!crash.at) return;
        if (details.find(after)) crash.at->moment = CrashAt::Moment::after;
        crash.at->action = static_cast<CrashAt::IoAction>(number(after, number(before)));
        crash.at->nth = details.find(nth).value_or(1);
    }
    template <class Other>
    void operator()(Other& fault) const {
        if constexpr (requires { fault.by; }) fault.by = Duration{number(by_us)};
        if constexpr (requires { fault.rate; }) fault.rate = Ratio{number(rate_ppm)};
        if constexpr (requires { fault.share; }) fault.share = Ratio{number(share_ppm, Ratio::one)};
        if constexpr (requires { fault.nth; }) fault.nth = details.find(nth).value_or(0);
        if constexpr (requires { fault.answer; })
            if (details.find(accepted))
                fault.answer =
                    number(accepted) != 0 ? ReplyAnswer::accepted : ReplyAnswer::rejected;
    }
};

}  // namespace

const FaultRow& row_of(const Record& event) {
    return fault_rows[event.label < fault_rows.size() ? event.label : 0];
}

Seq record_fault(Timeline& timeline, Record event, const Fault& fault,
                 const std::vector<std::string>& message_kinds) {
    event.label = static_cast<std::uint8_t>(&row_of(fault) - fault_rows.data());
    DetailList details;
    std::visit(FaultToDetails{details}, fault);
    return timeline.record(Record(event), details.view(),
                           timeline.recorder.is_tracing() ? to_text(fault, message_kinds) : "");
}

// Rebuilds a fault from the trace's event that began or ended it: the label gives its kind, and the
// details give its targets and parameters. Returns nullopt for any other event.
std::optional<Fault> fault_of(const Record& event, Details details) {
    if (event.kind != Kind::fault_on && event.kind != Kind::fault_off) return std::nullopt;
    const auto message_kind = static_cast<std::uint8_t>(details.find(messages).value_or(any_kind));
    if (event.label == partition_label) return Partition{details.groups(groups)};
    if (event.label == heal_label) return Heal{details.nodes(nodes)};
    if (event.label == release_label)
        return Release{message_kind, details.nodes(from), details.nodes(to)};
    // Copy the row's blank fault, and let FaultFromDetails fill in its parameters.
    FaultRow::What what = row_of(event).what;
    if (auto* fault = std::get_if<MachineFault>(&what)) {
        std::visit(FaultFromDetails{details}, *fault);
        return OnMachines{details.nodes(nodes), *fault};
    }
    auto* fault = std::get_if<LinkFault>(&what);
    if (fault == nullptr) return std::nullopt;
    std::visit(FaultFromDetails{details}, *fault);
    const auto direction = details.find(both_ways) == 1 ? Direction::both_ways : Direction::one_way;
    return OnLinks{details.nodes(from), details.nodes(to), *fault, direction, message_kind};
}

std::string fault_as_step(const Trace& trace, Seq seq) {
    if (trace.details_of(seq).find(in_files)) return std::string(trace.text_of(seq));
    const std::optional<Fault> fault = fault_of(trace, seq);
    for (const Schema::LabelList& list : trace.schema.labels)
        if (fault && list.name == "message") return to_text(*fault, list.words);
    return std::string(trace.text_of(seq));
}

std::string damage_words(const Record& event, std::string_view path) {
    const FileDamage::Kind kind{event.label};
    const std::string file = printable(path);
    if (kind == FileDamage::Kind::bit)
        return fmt::format("bit {} of byte {} of '{}' flipped", event.b, event.a, file);
    if (kind == FileDamage::Kind::end)
        return fmt::format("'{}' lost its end, the bytes {} to {}", file, event.a,
                           event.a + event.b - 1);
    return fmt::format("the file '{}' vanished", file);
}

}  // namespace whitewater::sim
