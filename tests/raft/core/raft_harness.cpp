// Actions on servers, and the transcript.
#include "tests/raft/core/raft_harness.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "raft/codec/codec.hpp"
#include "sim/base/check.hpp"
#include "tests/raft/core/text.hpp"

namespace whitewater::raft {

namespace {

std::string at_time(LocalTime now) {
    return fmt::format("{}.{:03}ms", now.us / 1000, now.us % 1000);
}

}  // namespace

Settings settings_for(std::uint32_t voters) {
    Settings settings;
    settings.voters = NodeSet::first(voters);
    return settings;
}

RaftHarness::RaftHarness(std::uint32_t servers, Disks disks)
    : RaftHarness(settings_for(servers), disks) {}

RaftHarness::RaftHarness(const Settings& settings, Disks disks) : disks_(disks) {
    for (NodeId server : settings.voters) {
        members_[server.value].settings = settings;
        members_[server.value].settings.self = server;
        restart(server);
    }
    text_.clear();
}

void RaftHarness::title(const std::string& sentence) {
    if (!text_.empty()) text_ += '\n';
    add_line("# " + sentence);
}

void RaftHarness::time_out(NodeId server) {
    const LocalTime due = core(server).deadline();
    CHECK(due != LocalTime::never(), "{} has no deadline", name_of(server));
    now_ = std::max(now_, due);
    step(server, DeadlinePassed{}, fmt::format("{}: deadline passes", name_of(server)));
}

void RaftHarness::wait(Duration span) {
    const LocalTime end = now_ + span;
    for (;;) {
        NodeId first = nobody;
        LocalTime due = end;
        for (const auto& [id, member] : members_) {
            if (!member.server || member.server->raft().deadline() > due) continue;
            if (first != nobody && member.server->raft().deadline() == due) continue;
            first = node(id);
            due = member.server->raft().deadline();
        }
        if (first == nobody) break;
        time_out(first);
    }
    now_ = end;
}

void RaftHarness::skip(Duration span) {
    now_ = now_ + span;
}

void RaftHarness::set_back(Duration span) {
    now_ = now_ - span;
    add_line(fmt::format("all clocks are set back by {}", to_text(span)));
}

EntryId RaftHarness::propose(NodeId server, std::string_view command) {
    step(server, Propose{as_bytes(command)},
         fmt::format("{} gets the command '{}'", name_of(server), command));
    const auto& proposed = members_.at(server.value).effects.proposed;
    return proposed ? proposed->entry : EntryId{};
}

void RaftHarness::read(NodeId server, std::uint64_t id) {
    step(server, ReadRequest{{id}}, fmt::format("{} gets read {}", name_of(server), id));
}

void RaftHarness::deliver(NodeId from, NodeId to) {
    auto& link = links_[{from, to}];
    CHECK(!link.empty(), "no message from {} to {}", name_of(from), name_of(to));
    const Bytes bytes = std::move(link.front());
    link.pop_front();
    if (!members_.at(to.value).server)
        return add_line(fmt::format("{} is down, so a message is lost", name_of(to)));
    const auto message = decode(bytes);
    step(to, Packet{from, bytes},
         fmt::format("{} <- {}: {}", name_of(to), name_of(from),
                     message ? to_text(*message) : "garbage"));
}

void RaftHarness::deliver_last(NodeId from, NodeId to) {
    auto& link = links_[{from, to}];
    CHECK(!link.empty(), "no message from {} to {}", name_of(from), name_of(to));
    std::rotate(link.begin(), link.end() - 1, link.end());
    deliver(from, to);
}

void RaftHarness::duplicate(NodeId from, NodeId to) {
    auto& link = links_[{from, to}];
    CHECK(!link.empty(), "no message from {} to {}", name_of(from), name_of(to));
    link.push_front(link.front());
    deliver(from, to);
}

void RaftHarness::deliver_between(NodeSet servers) {
    for (bool moved = true; moved;) {
        moved = false;
        for (NodeId from : servers) {
            for (NodeId to : servers) {
                if (links_[{from, to}].empty()) continue;
                deliver(from, to);
                moved = true;
            }
        }
    }
}

void RaftHarness::deliver_all() {
    NodeSet all;
    for (const auto& [id, member] : members_) all.insert(node(id));
    deliver_between(all);
}

void RaftHarness::lose(NodeId from, NodeId to) {
    auto& link = links_[{from, to}];
    CHECK(!link.empty(), "no message from {} to {}", name_of(from), name_of(to));
    const auto message = decode(link.front());
    add_line(fmt::format("lost: {} -> {}: {}", name_of(from), name_of(to), to_text(*message)));
    link.pop_front();
}

void RaftHarness::lose_all() {
    for (auto& [ends, link] : links_) {
        while (!link.empty()) lose(ends.first, ends.second);
    }
}

void RaftHarness::inject(NodeId from, NodeId to, const Message& message) {
    Bytes bytes;
    std::visit([&bytes](const auto& m) { encode(m, bytes); }, message);
    links_[{from, to}].push_front(std::move(bytes));
    deliver(from, to);
}

void RaftHarness::sync(NodeId server) {
    while (!members_.at(server.value).disk.asked.empty()) sync_once(server);
}

void RaftHarness::sync_once(NodeId server) {
    Member& member = members_.at(server.value);
    const FileSync sync = member.disk.asked.front();
    member.disk.asked.erase(member.disk.asked.begin());
    const auto file = static_cast<std::size_t>(sync.file);
    member.disk.durable[file] = member.disk.written[file];
    const Synced input{sync.token, sync.file, SyncOutcome::durable};
    if (disks_ == Disks::sync_by_hand)
        step(server, input, fmt::format("{}: sync #{} is done", name_of(server), sync.token.value));
    else
        step(member, input, member.effects_of_sync);
}

void RaftHarness::fail_sync(NodeId server, FileId file) {
    auto& asked = members_.at(server.value).disk.asked;
    const auto found = std::ranges::find(asked, file, &FileSync::file);
    CHECK(found != asked.end(), "{} has not requested this sync", name_of(server));
    const FileSync sync = *found;
    asked.erase(found);
    step(server, Synced{sync.token, file, SyncOutcome::failed},
         fmt::format("{}: sync #{} fails", name_of(server), sync.token.value));
}

void RaftHarness::crash(NodeId server) {
    Member& member = members_.at(server.value);
    add_line(fmt::format("{} crashes", name_of(server)));
    member.server.reset();
    member.held.clear();
    member.disk.asked.clear();
    member.disk.written = member.disk.durable;
}

void RaftHarness::restart(NodeId server) {
    Member& member = members_.at(server.value);
    add_line(fmt::format("{} starts", name_of(server)));
    DiskImage image;
    for (std::size_t i = 0; i < file_count; ++i) image.files[i] = member.disk.durable[i];
    member.server.emplace(member.settings);
    member.server->start(now_, image, member.effects);
    execute_effects(member, member.effects);
}

void RaftHarness::elect(NodeId server, NodeSet voters) {
    const auto leads = [&] { return core(server).role() == Role::leader; };
    for (int attempt = 0; attempt < 10 && !leads(); ++attempt) {
        time_out(server);
        sync(server);
        for (int round = 0; round < 2; ++round) {  // the pre-vote, then the vote
            for (NodeId voter : voters) {
                while (!leads() && in_flight(server, voter) > 0) deliver(server, voter);
                sync(voter);
                while (!leads() && in_flight(voter, server) > 0) deliver(voter, server);
                if (!leads()) sync(server);
            }
        }
    }
    CHECK(leads(), "{} was not elected", name_of(server));
}

std::string RaftHarness::log_of(NodeId server) const {
    const Log& log = core(server).log();
    std::string text;
    for (Index i{1}; i <= log.last().index; i = next(i))
        text += (text.empty() ? "" : " ") + to_text(log.id_at(i));
    return text;
}

std::size_t RaftHarness::in_flight(NodeId from, NodeId to) const {
    const auto found = links_.find({from, to});
    return found == links_.end() ? 0 : found->second.size();
}

void RaftHarness::step(NodeId server, const Input& input, const std::string& heading) {
    Member& member = members_.at(server.value);
    add_line(heading + "   (" + at_time(now_) + ")");
    if (const auto* packet = std::get_if<Packet>(&input)) explain(server, *packet);
    step(member, input, member.effects);
}

void RaftHarness::step(Member& member, const Input& input, Effects& effects) {
    member.server->step(now_, input, effects);
    execute_effects(member, effects);
}

// Adds the comparison on which the reply depends.
void RaftHarness::explain(NodeId server, const Packet& packet) {
    const auto message = decode(packet.bytes);
    if (!message) return;
    const Log& log = core(server).log();
    if (const auto* m = std::get_if<RequestVote>(&*message)) {
        const auto order = m->last <=> log.last();
        add_line(fmt::format("    the candidate's log {} is {} its own {}", to_text(m->last),
                             order < 0   ? "behind"
                             : order > 0 ? "ahead of"
                                         : "equal to",
                             to_text(log.last())));
    } else if (const auto* a = std::get_if<AppendEntries>(&*message)) {
        if (a->prev.index == Index{}) return;
        add_line(fmt::format("    its log {} {}", log.matches(a->prev) ? "has" : "does not have",
                             to_text(a->prev)));
    }
}

void RaftHarness::execute_effects(Member& member, const Effects& effects) {
    add_observations(effects);
    if (effects.halted) {
        add_line("    halts");
        member.held.clear();
        return;
    }
    write_to_disk(member, effects);
    send_ready_messages(member, effects);
    for (const ReadAnswer& answer : effects.reads) {
        const bool is_served = answer.answer == ReadAnswer::Answer::at_index;
        answers_.push_back(is_served ? fmt::format("{} at {}", answer.id.value, answer.index.value)
                                     : fmt::format("{} refused", answer.id.value));
        add_line("    answers read " + answers_.back());
    }
    if (disks_ == Disks::sync_at_once && !member.disk.asked.empty())
        sync_once(member.settings.self);
}

void RaftHarness::add_observations(const Effects& effects) {
    for (const Observation& o : effects.observations) {
        const bool is_of_disk =
            o.kind == ObservationKind::persisting || o.kind == ObservationKind::persisted;
        if (!is_of_disk || disks_ == Disks::sync_by_hand) add_line("    " + to_text(o));
    }
}

void RaftHarness::write_to_disk(Member& member, const Effects& effects) {
    for (const FileWrite& write : effects.writes) {
        Bytes& file = member.disk.written[static_cast<std::size_t>(write.file)];
        const ByteView bytes = effects.view(write.bytes);
        file.resize(std::max(file.size(), static_cast<std::size_t>(write.offset) + bytes.size()));
        std::ranges::copy(bytes, file.begin() + static_cast<std::ptrdiff_t>(write.offset));
    }
    for (const FileSync& sync : effects.syncs) member.disk.asked.push_back(sync);
}

void RaftHarness::send_ready_messages(Member& member, const Effects& effects) {
    for (const Outgoing& outgoing : effects.messages) {
        const ByteView bytes = effects.view(outgoing.bytes);
        member.held.emplace_back(outgoing, Bytes(bytes.begin(), bytes.end()));
    }
    const auto may_go = [&effects](const auto& held) {
        return held.first.after <= effects.durable;
    };
    for (const auto& held : member.held) {
        if (!may_go(held)) continue;
        const auto message = decode(held.second);
        const std::string text = message ? to_text(*message) : "a message that nobody accepts";
        add_line(fmt::format("    -> {}: {}", name_of(held.first.to), text));
        links_[{member.settings.self, held.first.to}].push_back(held.second);
    }
    std::erase_if(member.held, may_go);
}

}  // namespace whitewater::raft
