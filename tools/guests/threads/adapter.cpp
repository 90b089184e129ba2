// Connects the Raft of raft.hpp to Whitewater. Copy this file for a Raft of your own.
#include <raft.hpp>
#include <sstream>
#include <whitewater.hpp>

namespace {

using example::Number;

std::string encode(const example::Message& m) {
    std::ostringstream text;
    text << m.kind << ' ' << m.term << ' ' << m.index << ' ' << m.index_term << ' '
         << m.commit_index << ' ' << m.is_accepted;
    for (const example::Entry& each : m.entries)
        text << ' ' << each.term << ' ' << each.command.size() << ':' << each.command;
    return text.str();
}

example::Message decode(const std::string& data) {
    std::istringstream text(data);
    example::Message m;
    Number kind = 0;
    text >> kind >> m.term >> m.index >> m.index_term >> m.commit_index >> m.is_accepted;
    m.kind = static_cast<example::Message::Kind>(kind);
    std::streamsize size = 0;
    for (example::Entry each; (text >> each.term >> size).ignore(); m.entries.push_back(each)) {
        each.command.resize(static_cast<std::size_t>(size));
        text.read(each.command.data(), size);
    }
    return m;
}

example::Settings settings_of(const ww::Start& start) {
    example::Settings settings{start.id, {}, start.election_timeout_min, start.heartbeat_interval};
    for (const ww::Member& each : start.members)
        if (each.id != start.id) settings.peers.push_back(each.id);
    return settings;
}

std::vector<example::Entry> log_of(const ww::Save& disk) {
    std::vector<example::Entry> log;
    log.reserve(disk.entries.size());
    for (const ww::Entry& each : disk.entries) log.push_back({each.term, each.data});
    return log;
}

class Adapter : public ww::Server, example::Environment {
  public:
    Adapter(ww::Host& host, const ww::Start& start)
        : host_(host),
          raft_(settings_of(start), *this, {start.disk.term, start.disk.voted_for},
                log_of(start.disk)) {}

    void on_message(ww::ServerId from, const std::string& data) override {
        raft_.receive(from, decode(data));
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
        ww::Save save{term, static_cast<ww::ServerId>(vote), first_index};
        for (const example::Entry& each : entries)
            save.entries.push_back(
                {each.term, each.command,
                 each.command.empty() ? ww::EntryKind::noop : ww::EntryKind::command});
        host_.save(save);
    }

    // The more a message says about itself, the more checks apply.
    void send(Number to, const example::Message& m) override {
        using Kind = ww::MessageKind;
        constexpr Kind kinds[] = {Kind::request_vote, Kind::request_vote_reply,
                                  Kind::append_entries, Kind::append_entries_reply};
        ww::Message sent{static_cast<ww::ServerId>(to), kinds[m.kind], encode(m), m.term};
        if (sent.kind == Kind::request_vote_reply || sent.kind == Kind::append_entries_reply) {
            sent.answer = m.is_accepted ? ww::Answer::accepted : ww::Answer::rejected;
            sent.index = m.is_accepted ? m.index : 0;
        } else {
            sent.index = m.index + m.entries.size();
            sent.last_term = m.entries.empty() ? m.index_term : m.entries.back().term;
        }
        if (sent.kind == Kind::append_entries) {
            sent.prev_index = m.index;
            sent.prev_term = m.index_term;
            sent.commit_index = m.commit_index;
        }
        host_.send(sent);
    }

    void apply(Number index, const std::string& command) override { host_.apply(index, command); }

    ww::Host& host_;
    example::Raft raft_;
};

}  // namespace

const ww_raft* whitewater_raft() {
    return ww::describe<Adapter>({"threads", "1", WW_NEVER_PRE_VOTE | WW_NEVER_CHECK_QUORUM});
}
