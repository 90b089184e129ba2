// Connects the Raft of raft.hpp to Whitewater. Copy this file for a Raft of your own.
#include <file_store.hpp>
#include <raft.hpp>
#include <transport.hpp>
#include <whitewater.hpp>

namespace {

using example::Number;

// Tells Whitewater what the transport writes. The more a message says, the more checks apply.
std::optional<ww::Message> decode(const ww::Connection& connection, std::string_view bytes) {
    using Kind = ww::MessageKind;
    // These are in the order of example::Message::Kind.
    constexpr Kind kinds[] = {Kind::request_vote, Kind::request_vote_reply, Kind::append_entries,
                              Kind::append_entries_reply};
    const std::optional<example::Frame> frame = example::first_frame(bytes);
    if (!frame) return std::nullopt;
    const example::Message& message = frame->message;
    ww::Message sent{connection.peer, kinds[message.kind],
                     std::string(bytes.substr(0, frame->size)), message.term};
    if (sent.kind == Kind::request_vote_reply || sent.kind == Kind::append_entries_reply) {
        sent.answer = message.is_accepted ? ww::Answer::accepted : ww::Answer::rejected;
        // A refusal's index only says where to retry, so it acknowledges nothing.
        sent.index = message.is_accepted ? message.index : 0;
    } else {
        sent.index = message.index + message.entries.size();
        sent.last_term = message.entries.empty() ? message.index_term : message.entries.back().term;
    }
    if (sent.kind == Kind::append_entries) {
        sent.prev_index = message.index;
        sent.prev_term = message.index_term;
        sent.commit_index = message.commit_index;
    }
    return sent;
}

example::Settings settings_of(const ww::Start& start) {
    example::Settings settings{start.id, {}, start.election_timeout_min, start.heartbeat_interval};
    for (const ww::Member& member : start.members)
        if (member.id != start.id) settings.peers.push_back(member.id);
    return settings;
}

ww::Save save_of(Number term, Number vote, Number first_index,
                 const std::vector<example::Entry>& entries) {
    ww::Save save{term, static_cast<ww::ServerId>(vote), first_index};
    save.entries.reserve(entries.size());
    for (const example::Entry& entry : entries)
        save.entries.push_back(
            {entry.term, entry.command,
             entry.command.empty() ? ww::EntryKind::noop : ww::EntryKind::command});
    return save;
}

// The Raft's disk: its own store if the option `store` is `files`, and otherwise Whitewater's.
class Disk {
  public:
    Disk(ww::Host& host, const ww::Start& start) : host_(host) {
        if (start.has_files) {
            store_.emplace(std::filesystem::path(ww::disk_folder) / "data");
            found_ = store_->recovered();
            host.store().recover([&] { return save_of(found_.term, found_.vote, 1, found_.log); });
            return;
        }
        found_ = {start.disk.term, start.disk.voted_for, {}};
        found_.log.reserve(start.disk.entries.size());
        for (const ww::Entry& entry : start.disk.entries)
            found_.log.push_back({entry.term, entry.data});
    }

    const example::Saved& found() const { return found_; }

    void save(Number term, Number vote, Number first_index,
              const std::vector<example::Entry>& entries) {
        const ww::Save change = save_of(term, vote, first_index, entries);
        if (!store_) return host_.save(change);
        host_.store().persist(change, [&] { store_->save(term, vote, first_index, entries); });
    }

  private:
    ww::Host& host_;
    std::optional<example::Store> store_;
    example::Saved found_;
};

class Adapter : public ww::Server, example::Environment {
  public:
    Adapter(ww::Host& host, const ww::Start& start)
        : host_(host),
          disk_(host, start),
          transport_(start.id),
          raft_(settings_of(start), *this, {disk_.found().term, disk_.found().vote},
                disk_.found().log) {
        transport_.listen(
            [this](Number from, const auto& message) { raft_.receive(from, message); });
    }

    void on_propose(ww::RequestId request, const std::string& command) override {
        if (!raft_.propose(command)) host_.refuse(request);
    }

    ww::Status status() override {
        constexpr ww::Role roles[] = {ww::Role::follower, ww::Role::candidate, ww::Role::leader};
        const example::State state = raft_.state();
        return {roles[static_cast<int>(state.role)], state.term, state.commit_index};
    }

  private:
    void save(Number term, Number vote, Number first_index,
              const std::vector<example::Entry>& entries) override {
        disk_.save(term, vote, first_index, entries);
    }

    void send(Number to, const example::Message& message) override { transport_.send(to, message); }
    void apply(Number index, const std::string& command) override { host_.apply(index, command); }

    ww::Host& host_;
    Disk disk_;
    example::Transport transport_;
    example::Raft raft_;
};

}  // namespace

const ww_raft* whitewater_raft() {
    ww::Raft raft{"threads", "1", WW_NEVER_PRE_VOTE | WW_NEVER_CHECK_QUORUM | WW_SUPPORTS_FILES};
    raft.decode = decode;
    raft.options = {{"store", "save files"}};
    raft.files_option = "store";
    raft.checked_log = "data/log";
    raft.checked_meta = "data/meta";
    return ww::describe<Adapter>(raft);
}
