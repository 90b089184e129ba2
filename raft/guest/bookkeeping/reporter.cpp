// Tells the checkers of a guest's roles, commits, and configurations, each at the right point among
// its saves and messages.
#include "raft/guest/bookkeeping/reporter.hpp"

#include <algorithm>
#include <span>

#include "raft/guest/bookkeeping/status_filter.hpp"

namespace whitewater::raft::guest {

namespace {

bool appends_change(const Observation& change) {
    return change.kind == ObservationKind::appended &&
           EntryKind{change.detail} == EntryKind::configuration;
}

// Returns true if these changes remove the entry at `index`.
bool truncates(const RecordedCall& call, RecordedCall::Part changes, Index index) {
    for (std::size_t i = changes.begin; i < changes.end; ++i) {
        const Observation& change = call.changes[i];
        if (change.kind == ObservationKind::truncated && change.entry.index <= index) return true;
    }
    return false;
}

// Returns true if the message may carry a commit index that the adapter didn't report. Such a
// message lacks the optional fields, and has entries or is of an unknown kind. A heartbeat may lack
// these fields only because they are 0, as that of dragonboat to a new member.
bool may_hide_commit(const RecordedCall& call, std::size_t position) {
    const Outgoing& message = std::get<RecordedCall::Sending>(call.actions[position]).message;
    if (message.content) return false;
    if (message.kind == MessageKind::append_entries) return message.index != Index{};
    const auto envelope = Envelope::read(ByteView(call.bytes).subspan(message.bytes.begin));
    return message.kind == MessageKind::other && envelope->claim == Envelope::Claim::unknown;
}

bool leads_in(const ww_status& status, Term term) {
    return status.role == WW_LEADER && Term{status.term} == term;
}

// Marks a snapshot without members as a mistake if the members can change. Otherwise, a server gets
// them from its settings at each start, and its snapshots needn't hold them.
Observation with_demand_for_members(Observation change, const Adapter& adapter) {
    if (is_about_snapshot(change.kind) && change.configuration == Configuration() &&
        adapter.supports(WW_SUPPORTS_MEMBERSHIP))
        change.detail = 1;
    return change;
}

}  // namespace

// Tells the checkers what a save changes as it takes effect, and which members the server uses from
// then on.
void Reporter::saves(std::size_t position, const RecordedCall::Saving& saving) {
    const ww_status& status = call_.status_from(position);
    // show_log_up_to() may have reported this save early, because an earlier action needed it.
    if (shown_ <= saving.changes.end) show_changes(status, saving.changes);
    for (std::size_t i = saving.changes.begin; i < saving.changes.end; ++i) {
        const Observation& change = call_.changes[i];
        if (change.kind == ObservationKind::voted) own_vote_ = saving.token();
    }
    if (!adapter_.supports(WW_APPLIES_MEMBERS)) show_members(status);
    if (saving.early) observer_.wrote(saving.early->persisting);
    // The last observation says that a write has begun. For a guest's own store, the checkers hear
    // that only with the promise.
    if (saving.stage != RecordedCall::Saving::Stage::intent && !saving.is_overtaken)
        observer_.wrote(call_.changes[saving.changes.end]);
    if (!adapter_.supports(WW_SUPPORTS_MEMBERSHIP) || adapter_.supports(WW_APPLIES_MEMBERS)) return;
    // n2 uses the members of entry 5, and this save removes that entry. The checkers must hear of
    // n2's new members now, even if their entry comes with a later save of the call.
    const Index in_use = observer_.configured().index;
    if (!truncates(call_, saving.changes, in_use)) return;
    // The next status may not tell that entry, for example because a later save of the call
    // replaces the log by a snapshot. Then the checkers get that save now, and the members with
    // which the call ends. Otherwise, they would compare the new log with the members from before
    // the call (Mixtures.MayReplaceAConfigurationAndThenTheWholeLogInOneCall).
    const ww_status& telling =
        source_of_members(status) ? status : call_.statuses[call_.status_count - 1].fields;
    show_log_up_to(status, std::max(source_of_members(telling).value_or(EntryId{}).index, in_use));
    show_members(telling);
}

// Reports what the message reveals: that the server leads, and its commit index. If the adapter
// doesn't tell that index, the one of the last status counts.
void Reporter::sends(std::size_t position, const Outgoing& message) {
    const ww_status& status = call_.status_from(position);
    if (is_from_a_leader(message.kind) && message.after <= durable_ &&
        observer_.role() != Role::leader && leads_in(status, message.term))
        show_leader(status);
    if (message.kind == MessageKind::request_vote) show_applied_members(status);
    has_sent_ = true;
    const Index sent_commit = message.content ? message.content->commit : Index{};
    // A message that waits for a save reveals nothing yet. And we can't name an entry beyond the
    // saved log. In both cases, the checkers judge the follower that later believes the index.
    if (message.after > durable_ || sent_commit > disk_.log().last().index) return;
    const bool leads = observer_.role() == Role::leader;
    if (leads && message.term == observer_.term() && sent_commit.value > status.commit_index &&
        status.commit_index > 0) {
        // Report the commit index that the message tells the followers.
        ww_status announced = status;
        announced.commit_index = sent_commit.value;
        return show_commit(announced, sent_commit);
    }
    // `claimed_` is from the status before this message, and `status` is the one after it. Without
    // a commit index in the message, only the earlier status tells what the leader knew by then.
    if (leads && may_hide_commit(call_, position))
        show_commit(status, std::min(claimed_, disk_.log().last().index));
    else if (leads || sent_commit > observer_.commit())
        show_commit(status, sent_commit);
}

// Tells the checkers that `index` is committed, because the action at `position` relies on that.
// If n1 applies entries 5, 6, and 7 with no save between them, the checkers hear of one commit up
// to 7. Three commits would look as if n1 had decided on 5 alone, which may be of an older term.
void Reporter::relies_on(std::size_t position, Index index) {
    if (index <= observer_.commit()) return;
    const ww_status& status = call_.status_from(position);
    show_log_up_to(status, index);
    if (leads_in(status, observer_.term())) show_leader(status);
    if (status.commit_index == 0 && index > bootstrapped_) observer_.missing(Evidence::commits);
    for (; position < call_.actions.size() && index.value < status.commit_index; ++position) {
        if (std::holds_alternative<RecordedCall::Saving>(call_.actions[position])) break;
        const auto* applying = std::get_if<RecordedCall::Applying>(&call_.actions[position]);
        if (applying != nullptr && applying->entries.end > 0)
            index = std::max(index, call_.applied[applying->entries.end - 1].entry.index);
    }
    show_commit(status, index);
}

// Tells the checkers what a status shows: a new leader first, then the commit index, the role, and
// the members. A new leader whose own vote isn't durable yet is reported only once it is.
void Reporter::reports(const ww_status& status) {
    claimed_ = {status.commit_index};
    const bool is_elected = status.role == WW_LEADER && observer_.role() != Role::leader;
    waits_to_lead_ = is_elected && own_vote_ > durable_;
    if (waits_to_lead_) return observer_.term({status.term});
    if (is_elected) show_leader(status);
    // A server that switches configurations when it applies them acts as if their entry is
    // committed.
    const bool may_have_applied =
        adapter_.supports(WW_APPLIES_MEMBERS) && claimed_ > observer_.commit();
    show_commit(status,
                may_have_applied ? source_of_members(status).value_or(EntryId{}).index : Index{});
    // n1 led term 2, and is now in term 3. It must step down before it enters that term.
    if (observer_.role() == Role::leader && Term{status.term} != observer_.term())
        observer_.step_down();
    if (status.role == WW_CANDIDATE) show_applied_members(status);
    observer_.role(status);
    // knowledge() reports the commit index, too. Don't let it go beyond what show_commit() has
    // accepted, but keep an index that has fallen visible.
    ww_status counted = status;
    counted.commit_index = std::min(claimed_, observer_.commit()).value;
    observer_.knowledge(counted, disk_.log(), bootstrapped_);
    show_members(status);
    if (observer_.uses_members_of(status)) settled_ = std::min(durable_last_, claimed_);
    has_reported_ = true;
}

void Reporter::persisted(Token token, Index last) {
    durable_ = token;
    durable_last_ = last;
    observer_.persisted(token);
    if (!waits_to_lead_ || own_vote_ > durable_) return;
    waits_to_lead_ = false;
    if (const ww_status& status = call_.statuses[call_.status_count - 1].fields;
        leads_in(status, observer_.term()))
        show_leader(status);
}

// Reports what one save changed in the server's memory. A change of the term or the role comes
// first, so that the checkers don't think that a deposed leader has truncated its log.
void Reporter::show_changes(const ww_status& status, RecordedCall::Part changes) {
    const auto first = call_.changes.begin() + static_cast<std::ptrdiff_t>(changes.begin);
    const auto last = call_.changes.begin() + static_cast<std::ptrdiff_t>(changes.end);
    // `last` is no end iterator. It points to the observation that the write has begun, which has
    // the saved term, and the saved vote as its `peer`.
    const Term term = last->term;
    if (observer_.role() == Role::leader && std::any_of(first, last, appends_change))
        show_applied_members(status);
    if (observer_.role() == Role::leader && !leads_in(status, observer_.term()) &&
        (term > observer_.term() || std::any_of(first, last, removes_entries)))
        observer_.step_down();
    if (term > observer_.term()) observer_.term(term);
    const bool follows = status.role == WW_FOLLOWER || status.role == WW_LEARNER;
    if (follows && observer_.role() != Role::leader && Term{status.term} == observer_.term())
        observer_.role(status);
    // If the term may have a leader, an entry of that term may come from it, and not from
    // bootstrapping.
    const bool may_have_leader =
        status.role == WW_LEADER || status.leader != 0 || last->peer == observer_.self();
    for (Observation change :
         std::span(call_.changes).subspan(changes.begin, changes.end - changes.begin)) {
        const bool may_be_bootstrap_entry = !has_sent_ &&
                                            change.kind == ObservationKind::appended &&
                                            EntryKind{change.detail} != EntryKind::command &&
                                            (change.entry.term < term || !may_have_leader) &&
                                            change.entry.index == next(written_alone_);
        if (may_be_bootstrap_entry) {
            // This tells the checkers that the server may have written the entry by itself.
            change.peer = observer_.self();
            written_alone_ = change.entry.index;
        }
        observer_.wrote(with_demand_for_members(change, adapter_));
    }
    shown_ = changes.end + 1;
}

void Reporter::show_log_up_to(const ww_status& status, Index index) {
    while (shown_ < call_.changes.size() && index >= first_hidden()) {
        std::size_t end = shown_;
        while (call_.changes[end].kind != ObservationKind::persisting) ++end;
        show_changes(status, {shown_, end});
    }
}

// Returns the first index that a later save of the call changes; a huge one if there is none.
Index Reporter::first_hidden() const {
    Index first{~std::uint64_t{0}};
    for (std::size_t i = shown_; i < call_.changes.size(); ++i) {
        const Observation& change = call_.changes[i];
        if (change.kind == ObservationKind::snapshot_loaded) return {1};
        if (change.kind == ObservationKind::appended || change.kind == ObservationKind::truncated)
            first = std::min(first, change.entry.index);
    }
    return first;
}

bool Reporter::is_committed(Index index) const {
    return index < first_hidden() && index >= disk_.log().base().index &&
           (machine_ == nullptr || machine_->is_committed(disk_.log().id_at(index)));
}

Index Reporter::first_entries() const {
    return std::max(bootstrapped_, machine_ == nullptr ? Index{} : machine_->first_entries());
}

// Reports the status's commit index if that entry is really committed. Otherwise, reports it only
// up to `relied_on`, the index that the server has acted on.
void Reporter::show_commit(const ww_status& status, Index relied_on) {
    Index commit = std::min(Index{status.commit_index}, relied_on);
    const Index claimed_in_log = std::min(Index{status.commit_index}, disk_.log().last().index);
    if (claimed_in_log > std::max(commit, observer_.commit()) && is_committed(claimed_in_log))
        commit = claimed_in_log;
    // n1 leads term 3, and applies entry 15 of term 2, while its commit index is 17. If that is too
    // early, its mistake is to count entry 16, the first of its own term (§3.6.2).
    if (observer_.role() == Role::leader && observer_.commit() < commit &&
        commit < claimed_in_log && !is_committed(commit)) {
        const Index first_of_term = disk_.log().first_with_term_at_least(observer_.term());
        if (first_of_term <= claimed_in_log) commit = std::max(commit, first_of_term);
    }
    // The checkers judge a commit by the entries and the members, so they must hear of those first.
    if (commit <= observer_.commit()) return;
    show_log_up_to(status, commit);
    if (!adapter_.supports(WW_APPLIES_MEMBERS) || status.members == nullptr) {
        show_members(status);
    } else if (const std::optional<EntryId> source = source_of_members(status);
               source && source->index > first_entries() && source->index < commit) {
        // In one call, n1 applies the members of entry 5, and commits entry 6. We can't tell
        // whether it counted the old members or the new ones.
        observer_.missing(Evidence::configurations);
    }
    observer_.commit_part(commit, {status.commit_index}, disk_.log(), bootstrapped_);
}

// Tells the checkers which members the status has, and from which entry they come. Where that can't
// be known, it reports the evidence as missing, so that the checks that need it are skipped.
void Reporter::show_members(const ww_status& status) {
    if (!adapter_.supports(WW_SUPPORTS_MEMBERSHIP)) return;
    // A status without members means the initial ones, unless the server has committed others. Only
    // a leader's status proves that, because a server that joins may have no members for a while.
    const Index in_force{adapter_.supports(WW_APPLIES_MEMBERS) ? status.applied_index
                                                               : status.commit_index};
    if (status.members == nullptr && status.role == WW_LEADER && was_asked_ &&
        disk_.configured_at(in_force).index > first_entries())
        observer_.missing(Evidence::members);
    const std::optional<EntryId> source = source_of_members(status);
    // If a later save of this call brings the entry of the new members, or removes that of the old
    // ones, the report waits for that save.
    if (!source || std::max(source->index, observer_.configured().index) >= first_hidden()) return;
    const bool are_initial_members = source->index <= first_entries();
    // A new server writes an entry for each of n1, n2, and n3, and has the member n1 once it has
    // applied one. The checkers can't tell yet that these entries only bootstrap the cluster.
    if (!are_initial_members && !has_sent_ && source->index <= written_alone_) return;
    if (adapter_.supports(WW_APPLIES_MEMBERS) && !are_initial_members)
        observer_.missing(Evidence::configurations);
    if (may_have_passed_one_before(*source, status)) observer_.missing(Evidence::changes);
    // Report the commit first: in one batch, n5 may commit entry 17, and then append the next
    // configuration as entry 18.
    if (const Index commit{status.commit_index}; observer_.role() == Role::leader &&
                                                 observer_.commit() < commit &&
                                                 commit < source->index && is_committed(commit))
        observer_.commit(commit, disk_.log(), bootstrapped_);
    observer_.configuration(status, are_initial_members ? EntryId{} : *source);
}

// n1 applies a joint configuration, and in the same call proposes to leave it. Its status shows the
// new members only after that, but the checkers must not think that it acted with the old ones.
void Reporter::show_applied_members(const ww_status& status) {
    if (!adapter_.supports(WW_APPLIES_MEMBERS)) return;
    const std::optional<EntryId> source = source_of_members(status);
    if (source && source->index <= observer_.commit()) show_members(status);
}

// In one call, n2 applies the entry that leaves it as the only voter, stands, and wins. So the
// checkers must hear of those members before they count its votes.
void Reporter::show_leader(const ww_status& status) {
    const Role before = observer_.role();
    if (before != Role::candidate && before != Role::leader) show_applied_members(status);
    observer_.role(status);
}

// Returns the entry that the members of the status come from; nullopt if nothing has changed. The
// entries are opaque, so only a change of the members tells what one holds.
std::optional<EntryId> Reporter::source_of_members(const ww_status& status) const {
    const Log& log = disk_.log();
    const EntryId known = observer_.configured();
    // If the known entry was removed, the members need a new source even if they haven't changed.
    const bool is_gone = known.index > log.base().index && !log.matches(known);
    // After a restart, the last entry may have brought the initial members back.
    const bool is_unseen = !has_reported_ && !adapter_.supports(WW_APPLIES_MEMBERS);
    if (!is_gone && !is_unseen && observer_.uses_members_of(status)) return std::nullopt;
    // The members' entry isn't saved yet.
    if (status.members_index > log.last().index.value) return std::nullopt;
    if (status.members_index != 0) {
        // n1 has saved a snapshot with the members of entry 5, but not restored it. Members that it
        // takes from an earlier index must teach the checkers nothing about entry 5.
        const EntryId named = disk_.configured_at({status.members_index});
        return named.index.value > status.members_index ? std::nullopt : std::optional(named);
    }
    if (adapter_.supports(WW_APPLIES_MEMBERS)) {
        // n2 has saved the snapshots up to entries 3 and 5, and restored only the first. Its
        // members may be those of either, so they must teach the checkers nothing about entry 5.
        if (status.applied_index != 0 && status.applied_index < log.base().index.value)
            return known;
        const EntryId applied =
            disk_.configured_at({std::max(status.applied_index, log.base().index.value)});
        // The applied index may lag: n3 switches to the members of entry 2, and reports its status
        // before it raises that index.
        const bool is_applying = applied.index <= std::max(known.index, first_entries()) &&
                                 disk_.configured_at({status.commit_index}).index > applied.index;
        return is_applying ? std::nullopt : std::optional(applied);
    }
    // If this call saved no configuration, the server has switched because a write has ended.
    const EntryId latest = disk_.configured_at(log.last().index);
    const EntryId durable = disk_.configured_at(durable_last_);
    const bool call_changes_latest = std::ranges::any_of(call_.changes, [&](const auto& change) {
        return removes_entries(change) ||
               (change.kind == ObservationKind::appended && change.entry == latest);
    });
    const bool has_ended_a_write = durable_ != Token{};
    if (!call_changes_latest && durable.index > known.index && has_ended_a_write) return durable;
    return latest;
}

// Returns true if the leader may have used members that no status has shown. n1 takes up those of
// entry 5 when its write ends, commits it, and appends entry 6, all between two statuses.
bool Reporter::may_have_passed_one_before(EntryId source, const ww_status& status) const {
    if (observer_.role() != Role::leader || adapter_.supports(WW_APPLIES_MEMBERS)) return false;
    const Index durable = disk_.configured_at(durable_last_).index;
    const Index known = std::max({observer_.configured().index, settled_, first_entries()});
    return known < durable && durable < source.index && durable.value <= status.commit_index;
}

}  // namespace whitewater::raft::guest
