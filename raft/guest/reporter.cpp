// Infers the order of roles, commits, and configurations within a call.
#include "raft/guest/reporter.hpp"

#include <algorithm>

namespace whitewater::raft::guest {

namespace {

bool is_from_a_leader(MessageKind kind) {
    return kind == MessageKind::append_entries || kind == MessageKind::install_snapshot ||
           kind == MessageKind::timeout_now;
}

bool removes_entries(const Observation& change) {
    return change.kind == ObservationKind::truncated ||
           change.kind == ObservationKind::snapshot_loaded;
}

// Returns true if these changes remove the entry at `index`.
bool truncates(const Call& call, Call::Part changes, Index index) {
    for (std::size_t i = changes.begin; i < changes.end; ++i) {
        const Observation& change = call.changes[i];
        if (change.kind == ObservationKind::truncated && change.entry.index <= index) return true;
    }
    return false;
}

bool leads_in(const ww_status& status, Term term) {
    return status.role == WW_LEADER && Term{status.term} == term;
}

}  // namespace

void Reporter::saves(std::size_t at, const Call::Saving& saving) {
    const ww_status& status = call_.status_from(at);
    if (shown_ <= saving.changes.end) show_changes(status, saving.changes);
    for (std::size_t i = saving.changes.begin; i < saving.changes.end; ++i) {
        const Observation& change = call_.changes[i];
        if (change.kind == ObservationKind::voted) own_vote_ = saving.write.token;
    }
    if (!adapter_.supports(WW_APPLIES_MEMBERS)) show_members(status);
    observer_.wrote(call_.changes[saving.changes.end]);
    if (!adapter_.supports(WW_SUPPORTS_MEMBERSHIP) || adapter_.supports(WW_APPLIES_MEMBERS)) return;
    // The members in use have lost their entry, so the next ones can't wait for a later save.
    const Index in_use = observer_.configured().index;
    if (!truncates(call_, saving.changes, in_use)) return;
    const std::optional<EntryId> source = source_of_members(status);
    if (!source) return;
    show_log_up_to(status, std::max(source->index, in_use));
    show_members(status);
}

// Messages carry the commit index, so no receiver may know it before the checkers do.
void Reporter::sends(std::size_t at, const Outgoing& message) {
    const ww_status& status = call_.status_from(at);
    if (is_from_a_leader(message.kind) && message.after <= durable_ &&
        observer_.role() != Role::leader && leads_in(status, message.term))
        observer_.role(status);
    const Index commit{status.commit_index};
    if (observer_.role() == Role::leader && commit > observer_.commit() && commit < first_hidden())
        show_knowledge(status, commit);
}

void Reporter::relies_on(std::size_t at, Index index) {
    if (index <= observer_.commit()) return;
    const ww_status& status = call_.status_from(at);
    show_log_up_to(status, index);
    if (leads_in(status, observer_.term())) observer_.role(status);
    // If a later save brings more to commit, then what it applies until that one is committed now.
    Index commit{status.commit_index};
    if (const Index hidden = first_hidden(); commit >= hidden) {
        commit = index;
        for (const Applied& each : call_.applied)
            if (each.entry.index < hidden) commit = std::max(commit, each.entry.index);
    }
    if (status.commit_index == 0 && index > bootstrapped_) observer_.missing(Evidence::commits);
    if (commit > observer_.commit()) show_knowledge(status, commit);
}

void Reporter::reports(const ww_status& status) {
    const Index commit{status.commit_index};
    if (commit > observer_.commit()) show_log_up_to(status, commit);
    const bool is_elected = status.role == WW_LEADER && observer_.role() != Role::leader;
    waits_to_lead_ = is_elected && own_vote_ > durable_ && commit <= observer_.commit();
    if (waits_to_lead_) return observer_.term({status.term});
    if (is_elected) observer_.role(status);
    if (commit > observer_.commit()) show_knowledge(status, commit);
    if (observer_.role() == Role::leader && Term{status.term} != observer_.term())
        observer_.step_down();
    observer_.role(status);
    observer_.knowledge(status, disk_.log(), bootstrapped_);
    show_members(status);
    settled_ = std::min(durable_last_, commit);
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
        observer_.role(status);
}

// Reports what one save changed in the server's memory.
void Reporter::show_changes(const ww_status& status, Call::Part changes) {
    const auto first = call_.changes.begin() + static_cast<std::ptrdiff_t>(changes.begin);
    const auto last = call_.changes.begin() + static_cast<std::ptrdiff_t>(changes.end);
    const Term term = last->term;
    if (observer_.role() == Role::leader && !leads_in(status, observer_.term()) &&
        (term > observer_.term() || std::any_of(first, last, removes_entries))) {
        const Index commit{status.commit_index};
        if (commit > observer_.commit() && commit < first_hidden()) show_knowledge(status, commit);
        observer_.step_down();
    }
    if (term > observer_.term()) observer_.term(term);
    const bool follows = status.role == WW_FOLLOWER || status.role == WW_LEARNER;
    if (follows && observer_.role() != Role::leader && Term{status.term} == observer_.term())
        observer_.role(status);
    for (auto change = first; change != last; ++change) observer_.wrote(*change);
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

// Reports a higher commit index, and the members that were counted for it.
void Reporter::show_knowledge(const ww_status& status, Index commit) {
    if (observer_.role() == Role::leader && Term{status.term} != observer_.term() &&
        hears_a_leader())
        observer_.step_down();
    if (!adapter_.supports(WW_APPLIES_MEMBERS)) {
        show_members(status);
    } else if (const std::optional<EntryId> source = source_of_members(status);
               source && source->index > bootstrapped_ && source->index < commit) {
        // It may have applied the new members and then committed more by counting those.
        observer_.missing(Evidence::configurations);
    }
    if (commit > observer_.commit()) observer_.commit(commit, disk_.log(), bootstrapped_);
}

// A leader may have committed one configuration and appended the next. Then the commit is first,
// unless only the new voters can have made it.
void Reporter::show_members(const ww_status& status) {
    if (!adapter_.supports(WW_SUPPORTS_MEMBERSHIP)) return;
    const std::optional<EntryId> source = source_of_members(status);
    // It waits until a save brings the new entry, or removes the one in use.
    if (!source || std::max(source->index, observer_.configured().index) >= first_hidden()) return;
    const bool is_first = source->index <= bootstrapped_;
    if (adapter_.supports(WW_APPLIES_MEMBERS) && !is_first)
        observer_.missing(Evidence::configurations);
    if (may_have_passed_one_before(*source, status)) observer_.missing(Evidence::changes);
    if (observer_.role() == Role::leader && !observer_.is_settled()) {
        Index commit{status.commit_index};
        if (commit >= source->index)
            commit = std::max(observer_.configured().index,
                              disk_.log().first_with_term_at_least(observer_.term()));
        if (commit > observer_.commit() && commit < source->index &&
            observer_.could_commit(status, commit))
            observer_.commit(commit, disk_.log(), bootstrapped_);
    }
    observer_.configuration(status, is_first ? EntryId{} : *source);
}

// Returns the entry that the members of the status come from; nullopt if nothing has changed. The
// entries are opaque, so only a change of the members tells what one holds.
std::optional<EntryId> Reporter::source_of_members(const ww_status& status) const {
    const Log& log = disk_.log();
    const EntryId known = observer_.configured();
    const bool is_gone = known.index > log.base().index && !log.matches(known);
    // After a restart, the last entry may have brought the initial members back.
    const bool is_unseen = !has_reported_ && !adapter_.supports(WW_APPLIES_MEMBERS);
    if (!is_gone && !is_unseen && observer_.uses_members_of(status)) return std::nullopt;
    if (status.members_index > log.last().index.value) return std::nullopt;  // not saved yet
    if (status.members_index != 0) return disk_.configured_at({status.members_index});
    if (adapter_.supports(WW_APPLIES_MEMBERS))
        return disk_.configured_at({std::max(status.applied_index, log.base().index.value)});
    // If this call saved no configuration, the server has switched because a write has ended.
    const EntryId latest = disk_.configured_at(log.last().index);
    const EntryId durable = disk_.configured_at(durable_last_);
    const bool is_new = std::any_of(call_.changes.begin(), call_.changes.end(), [&](const auto& o) {
        return removes_entries(o) || (o.kind == ObservationKind::appended && o.entry == latest);
    });
    return !is_new && durable.index > known.index && durable_ != Token{} ? durable : latest;
}

// A leader may switch when a write ends, commit, and begin the next change before its next status.
bool Reporter::may_have_passed_one_before(EntryId source, const ww_status& status) const {
    if (observer_.role() != Role::leader || adapter_.supports(WW_APPLIES_MEMBERS)) return false;
    const Index durable = disk_.configured_at(durable_last_).index;
    const Index known = std::max({observer_.configured().index, settled_, bootstrapped_});
    return known < durable && durable < source.index && durable.value <= status.commit_index;
}

bool Reporter::hears_a_leader() const {
    return is_from_a_leader(call_.message) || call_.message == MessageKind::other;
}

}  // namespace whitewater::raft::guest
