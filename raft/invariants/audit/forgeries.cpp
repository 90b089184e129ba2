// Makes impossible messages from real ones. Random damage would never get past the checksum.
#include "raft/invariants/audit/auditors.hpp"
#include "raft/server/codec.hpp"

namespace whitewater::raft::audit {

namespace {

template <class M>
Bytes encoded(const M& m) {
    Bytes bytes;
    encode(m, bytes);
    return bytes;
}

void forge_entries(AppendEntries m, std::vector<Bytes>& forged) {
    const auto add = [&](std::uint32_t count, ByteView entries) {
        m.entries = {count, entries};
        forged.push_back(encoded(m));
    };
    const Bytes good = encoded(Entry{m.term, EntryKind::command, as_bytes("forged")});
    for (const std::uint32_t wrong_count : {0U, 2U, UINT32_MAX}) add(wrong_count, good);
    for (const std::size_t size : {entry_header_size - 1, good.size() - 1})
        add(1, ByteView(good).first(size));
    add(1, encoded(Entry{m.term, EntryKind{UINT8_MAX}, {}}));
    add(1, encoded(Entry{next(m.term), EntryKind::noop, {}}));
    Bytes falling = good;
    encode(Entry{{m.term.value - 1}, EntryKind::noop, {}}, falling);
    add(2, falling);
}

void forge_promises(const Step& step, AppendEntriesReply m, std::vector<Bytes>& forged) {
    m.outcome = AppendOutcome::accepted;
    AppendEntriesReply unsent_entry = m;
    unsent_entry.match = next(step.after.last.index);
    forged.push_back(encoded(unsent_entry));
    m.read_round = step.after.read_round + 1;
    forged.push_back(encoded(m));
}

}  // namespace

std::vector<Bytes> forgeries(const Step& step) {
    if (!step.message) return {};
    const auto with_huge_term = [](auto m) {
        m.term = {message_limit};
        return encoded(m);
    };
    std::vector<Bytes> forged{std::visit(with_huge_term, *step.message)};
    if (const auto* request = step.got<AppendEntries>()) forge_entries(*request, forged);
    if (const auto* reply = step.answer_of_follower()) forge_promises(step, *reply, forged);
    if (const auto* request = step.got<InstallSnapshot>()) {
        InstallSnapshot too_new = *request;
        too_new.last.term = next(request->term);
        forged.push_back(encoded(too_new));
    }
    return forged;
}

}  // namespace whitewater::raft::audit
