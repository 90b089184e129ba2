// Reads the messages of a run, and finds the request that a reply answers.
#include "kv/observe/fetch.hpp"
#include "kv/trace_schema.hpp"
#include "scenarios/search/budgets/duties/model.hpp"

namespace whitewater::scenarios::duties {

namespace {

void read_detail(const sim::Detail& detail, TrackedMessage& m) {
    using Key = kv::TraceDetail;
    using enum kv::MessageOutcome;
    const auto key = static_cast<Key>(detail.key);
    if (key == Key::outcome) {
        const auto said = static_cast<kv::MessageOutcome>(detail.value);
        const bool is_no = said == refused || said == rejected || said == busy;
        m.answer = is_no ? TrackedMessage::Answer::no : TrackedMessage::Answer::yes;
    }
    if (key == Key::prev_index) m.prev = detail.value;
    if (key == Key::prev_term) m.prev_term = detail.value;
    if (key == Key::last_term) m.last_term = detail.value;
    if (key == Key::commit) m.commit = detail.value;
    if (key == Key::offset) m.offset = detail.value;
    if (key == Key::end) m.end = detail.value;
    if (key == Key::size) m.size = detail.value;
    // The transport repeats a message of unknown age, so it can't count as an expected reaction.
    if (key == Key::retransmission) m.sent = long_ago;
    if (key == Key::leader) m.leader = {static_cast<std::uint32_t>(detail.value)};
}

}  // namespace

TrackedEvent Model::read(Trigger what, const sim::Record& record, sim::Details details) {
    seq_ = record.seq;
    TrackedEvent event{what, record, (*this)[record.node]};
    if (what == Trigger::sends || what == Trigger::answers_client) read_sent(event, details);
    if (what == Trigger::gets) read_delivered(event);
    if (what == Trigger::gets_request) event.can_handle_now = is_unblocked(event.server);
    if (what == Trigger::changes_members)
        event.members = raft::Configuration(details.nodes(kv::TraceDetail::voters) & machines,
                                            details.nodes(kv::TraceDetail::learners) & machines,
                                            details.nodes(kv::TraceDetail::old_voters) & machines);
    if (is_node(record.peer) && !machines.contains(record.peer)) event.what = Trigger::nothing;
    return event;
}

void Model::read_sent(TrackedEvent& event, sim::Details details) {
    const sim::Record& record = event.record;
    const TrackedServer& s = event.server;
    TrackedMessage& m = event.is(Trigger::sends) ? messages_.emplace_back() : to_client_ = {};
    event.message = &m;
    m.seq = seq_;
    m.sent = now_;
    m.kind =
        std::min(MessageKind{record.label}, MessageKind::other);  // adapters have no later ones
    // n2 follows, and passes a chunk of its own snapshot to n3. That doesn't make it n3's leader.
    if (m.kind == MessageKind::install_snapshot && !s.leads() && s.leading.term != record.term)
        m.kind = MessageKind::other;
    m.term = record.term;
    m.senders_term = s.term;
    m.index = record.a;
    m.bytes = record.b;
    m.may_be_damaged = !damage_faults_.empty();
    // n2 fetches after its entry 7. That says neither yes nor no, so n2 may have the whole log.
    const bool is_fetch = kv::last_term_of_fetch(record, details).has_value();
    has_seen_fetch_ = has_seen_fetch_ || is_fetch;
    m.has_details = !details.is_empty() && !is_fetch;
    for (const sim::Detail& detail : details) read_detail(detail, m);
    if (!event.is(Trigger::sends)) return;
    if (by_seq_.size() <= seq_) by_seq_.resize(2 * seq_ + 1);
    by_seq_[seq_] = &m;
    m.previous = s.links[record.peer.value].sent;
    if (m.sent == long_ago)
        event.what = Trigger::nothing;  // the transport resent it, not the server
    m.is_for_transfer = m.kind == MessageKind::request_vote && m.term == s.candidacy.transfer_term;
    const TrackedMessage* cause = s.cause_of(record);
    if (cause == nullptr || s.received_from != record.peer) return;
    if (s.links[record.peer.value].unanswered == 1 &&
        (cause->replicates() ? m.answers_leader() : cause->asks_for_vote() && m.answers_vote()))
        m.request = cause;
}

void Model::read_delivered(TrackedEvent& event) {
    const sim::Record& record = event.record;
    event.message = record.msg < by_seq_.size() ? by_seq_[record.msg] : nullptr;
    if (event.message == nullptr) {
        event.what = Trigger::nothing;
        return;
    }
    const TrackedMessage& m = *event.message;
    Link& link = event.server.links[record.peer.value];
    const bool may_have_timed_out = uses_rpcs() && now_ - m.sent > raft.election.min / 2;
    if (m.previous != link.newest_received || may_have_timed_out) link.last_loss_or_delay = now_;
    const bool may_be_dropped = uses_rpcs() && (m.replicates() || m.answers_leader()) &&
                                !is_link_steady(event.server, record.peer);
    event.is_intact = !m.may_be_damaged && !may_be_dropped && m.term != 0 &&
                      m.seq > link.newest_received && m.sent != long_ago;
    event.can_handle_now = event.is_intact && is_unblocked(event.server);
}

// Updates the link for a sent message. If its kind, term, or answer is unknown, it counts as
// whatever reply we expect of the server, so that we never blame it wrongly.
void Model::follow_sent(const TrackedEvent& event) {
    const TrackedMessage& m = *event.message;
    Link& link = event.server.links[event.record.peer.value];
    event.server.sent = link.sent = seq_;
    link.sent_at = now_;
    if (m.replicates() || m.kind == MessageKind::other)
        link.term_as_leader = std::max(m.term, event.server.term);
    const bool is_reply = m.answers_vote() || m.answers_leader();
    const bool answers_several = link.unanswered > 1;
    if (is_reply) link.unanswered = 0;
    if (m.answers_leader() && event.record.peer == event.server.leader)
        event.server.answered_leader =
            m.request != nullptr && m.request->term == m.term ? now_ : event.server.heard_leader;
    if (!is_reply && m.kind != MessageKind::other) return;
    link.answered = seq_;
    if (m.answer != TrackedMessage::Answer::no) link.last_grant_or_ack = seq_;
    if (m.answers_vote() && m.answer != TrackedMessage::Answer::no) event.server.quiet_since = now_;
    if (m.answers_vote()) return;
    const std::uint64_t term = is_reply && m.term != 0 ? m.term : event.server.term;
    if (term > link.term) link.acknowledged = 0;
    link.term = std::max(link.term, term);
    if (m.answer == TrackedMessage::Answer::no) return;
    link.acknowledged = std::max(link.acknowledged,
                                 m.index == 0 || answers_several ? event.server.last() : m.index);
}

void Model::follow_delivered(const TrackedEvent& event) {
    const TrackedMessage& m = *event.message;
    TrackedServer& s = event.server;
    Link& link = s.links[event.record.peer.value];
    link.newest_received = std::max(link.newest_received, m.seq);
    if (m.replicates() || m.asks_for_vote()) ++link.unanswered;
    s.last_received = is_unblocked(s) ? &m : nullptr;
    s.received_seq = seq_;
    s.received_from = event.record.peer;
    if (m.kind != MessageKind::pre_vote && m.kind != MessageKind::pre_vote_reply)
        s.highest_term_heard = std::max(s.highest_term_heard, m.term);
    if (m.term == 0 || m.answer == TrackedMessage::Answer::no)
        s.highest_term_heard = std::max(s.highest_term_heard, (*this)[s.received_from].term);
    if (m.answers_vote() || m.answers_leader()) return;
    // A request for a vote must not restart the election timer. We allow it only if the candidate
    // is no voter in this server's configuration, so that this server can't ask it in turn.
    if (!m.asks_for_vote() || !s.members.voters().contains(s.received_from)) s.quiet_since = now_;
    if (m.asks_for_vote()) return;
    s.may_have_heard_leader = now_;
    if (!event.can_handle_now || !m.replicates() || m.term < s.term) return;
    s.heard_leader = now_;
    s.heard_from = m.term == s.term ? event.record.peer : nobody;
    s.candidacy.attempts = 0;
    s.candidacy.may_block_candidate = false;
}

}  // namespace whitewater::scenarios::duties
