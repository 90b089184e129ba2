// Tells what a message said, how it arrived, and what a fault did to many.
#include "scenarios/explain/statements/messages.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "scenarios/explain/builder/builder.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::explain {

namespace {

std::string kind_of(const Record& sent) {
    return kv::spaced(raft::name_of(static_cast<MessageKind>(sent.label)));
}

// Describes the contents of an append: its entries, the entry before them, and the commit index.
std::string entries_in(const Record& sent, sim::Details details) {
    const std::uint64_t previous = details.number(TraceDetail::prev_index);
    const EntryId last{Term{details.number(TraceDetail::last_term)}, Index{sent.a}};
    std::string entries = "no entries";
    if (sent.a > previous)
        entries = sent.a == previous + 1 ? kv::name(last) : "entries up to " + kv::name(last);
    if (sent.a == 0 && previous == 0)
        return fmt::format("carried no entries, and commit index {}",
                           details.number(TraceDetail::commit));
    const EntryId before{Term{details.number(TraceDetail::prev_term)}, Index{previous}};
    return fmt::format(
        "carried {}, {}, and commit index {}", entries,
        previous == 0 ? "from the start of the log" : "to follow " + kv::name(before),
        details.number(TraceDetail::commit));
}

std::string answer_in(const Record& sent, sim::Details details) {
    const bool is_ack = static_cast<MessageKind>(sent.label) == MessageKind::append_entries_reply;
    if (!is_refusal(details))
        return is_ack && sent.a != 0 ? fmt::format("accepted the log up to entry {}", sent.a)
                                     : "said yes";
    const std::uint64_t next = details.number(TraceDetail::next_index);
    const Term term{details.number(TraceDetail::conflict_term)};
    // Only our own Raft gives a reason for a rejection.
    if (is_ack && !details.find(TraceDetail::reason))
        return "was a rejection" + kv::rejection_phrase(sent.a, next, term);
    return fmt::format("{}{}{}", is_ack ? "was a rejection" : "said no",
                       reason_of_refusal(details.number(TraceDetail::reason)),
                       next == 0 ? "" : fmt::format(", with the hint to go on at entry {}", next));
}

// Returns the words that follow "That message" in a sentence, such as "said yes". Returns an empty
// string if the trace has no contents for the message.
std::string contents_of(const Record& sent, sim::Details details) {
    const auto kind = static_cast<MessageKind>(sent.label);
    // `sent.a` is the last index that the message names; 0 if it names none.
    const EntryId last{Term{details.number(TraceDetail::last_term)}, Index{sent.a}};
    if (details.is_empty()) return sent.a == 0 ? "" : fmt::format("named entry {}", sent.a);
    if (details.find(TraceDetail::outcome)) return answer_in(sent, details);
    if (kind == MessageKind::append_entries) return entries_in(sent, details);
    if (kv::last_term_of_fetch(sent, details))
        return sent.a == 0 ? "asked for the whole log"
                           : "asked for the entries after " + kv::name(last);
    if (kind == MessageKind::install_snapshot)
        return fmt::format("carried bytes {} to {} of {} of a snapshot up to {}",
                           details.number(TraceDetail::offset), details.number(TraceDetail::end),
                           details.number(TraceDetail::size), kv::name(last));
    if (kind == MessageKind::install_snapshot_reply)
        return fmt::format("confirmed {} bytes", details.number(TraceDetail::end));
    // The other messages with details are requests for a vote or a pre-vote (see fill_details()).
    return sent.a == 0 ? "offered an empty log" : "offered a log that ended with " + kv::name(last);
}

// Adds what the message `sent` says to the statement, after the words `subject`. Without those, the
// previous statement has named the message, so a message without contents needs no sentence.
Statement& tell_contents(const TraceIndex& trace, const Record& sent, const std::string& subject,
                         Statement& statement) {
    statement.cite(trace.cite(sent.seq, EventPattern{Kind::send}));
    std::string contents = contents_of(sent, trace.details(sent.seq));
    if (const std::string_view words = trace.text(sent.seq); !words.empty())
        contents +=
            fmt::format("{} \"{}\"", contents.empty() ? "read" : ", or in its own words,", words);
    if (!subject.empty())
        statement.say(subject + " " + (contents.empty() ? "named no entry" : contents) + ".");
    else if (!contents.empty())
        statement.say("That message " + contents + ".");
    const Seq crash = trace.next(sent.node, sent.seq, of_kind(Kind::crash));
    if (crash == 0 || crash > statement.seq) return statement;
    return statement.say(statement.text.empty() ? "" : " ")
        .add("{0.node} had crashed since it sent it.",
             {trace.cite(crash, EventPattern{Kind::crash, sent.node})});
}

}  // namespace

const char* reason_of_refusal(std::uint64_t refusal) {
    return word_at(std::array{"", ", because the request was from an earlier term",
                              ", because the vote of that term was given",
                              ", because the candidate's log was behind",
                              ", because the candidate's log ended before the voter had joined",
                              ", because the log ended before the previous entry",
                              ", because the log had another term at the previous entry"},
                   refusal);
}

// Also says whether the message was a duplicate, or was overtaken by a later one, because many bugs
// need such a message.
std::vector<Statement> trigger_of(const TraceIndex& trace, Seq action) {
    const Record& event = trace.event(action);
    // A timer's `cause` is the call that set it, perhaps long ago, so that is no trigger.
    const Record& arrival = trace.event(event.kind == Kind::timer_fired ? 0 : event.cause);
    const bool is_from_server = arrival.kind == Kind::deliver && arrival.node == event.node &&
                                trace.servers().contains(arrival.peer);
    if (!is_from_server || arrival.msg == 0) return {};
    // Look at what else arrived while the message was in flight. `msg` is a message's `send` event,
    // which its copies share. Going backward finds the earliest copy and the latest overtaker.
    Seq first_copy = 0;
    Seq overtaker = 0;
    for (Seq seq = arrival.seq - 1; seq > arrival.msg; --seq) {
        const Record& other = trace.event(seq);
        if (other.kind != Kind::deliver || other.node != arrival.node) continue;
        if (other.msg == arrival.msg) first_copy = seq;
        const bool was_sent_later =
            other.peer == arrival.peer && other.label == arrival.label && other.msg > arrival.msg;
        if (was_sent_later && overtaker == 0) overtaker = seq;
    }
    const Record& sent = trace.event(arrival.msg);
    const EventPattern alike = gets(event.node, MessageKind{sent.label}).with(sent.node);
    Statement trigger = trace.about(action, Topic::symptom).cite(trace.cite(arrival.seq, alike));
    trigger.say(
        fmt::format("{} had just received a message from {} ({}, term {}), sent {} earlier.",
                    name_of(event.node), name_of(arrival.peer), kind_of(arrival),
                    Term{arrival.term}, span_text(arrival.time - sent.time)));
    if (overtaker != 0)
        trigger.add(" A later message of this kind had overtaken it.",
                    {trace.cite(overtaker, alike)});
    if (first_copy != 0)
        trigger.add(" It was a duplicate: the same message had arrived before.",
                    {trace.cite(first_copy, alike)});
    Statement contents = trace.about(action, Topic::message);
    return {trigger, tell_contents(trace, sent, "", contents)};
}

Statement last_message(const TraceIndex& trace, Seq last, Seq seq) {
    const Record& event = trace.event(last);
    const Record& sent = trace.event(event.msg);
    const bool is_fetch = kv::last_term_of_fetch(sent, trace.details(sent.seq)).has_value();
    const bool is_sent = event.kind == Kind::send;
    const std::string subject = fmt::format(
        fmt::runtime(is_sent ? "{}'s last message of its kind to {} ({}, term {})"
                             : "The last message of its kind that {} had from {} ({}, term {})"),
        name_of(event.node), name_of(event.peer), is_fetch ? "fetch" : kind_of(sent),
        Term{sent.term});
    Statement message = trace.about(seq, is_sent ? Topic::circumstance : Topic::message);
    const EventPattern alike = EventPattern{event.kind, event.node, event.peer}.labeled(sent.label);
    return tell_contents(trace, sent, subject, message)
        .cite(none(alike, last, is_sent ? trace.last() : seq));
}

std::optional<Statement> traffic_of(const TraceIndex& trace, Seq fault, Seq horizon) {
    using enum MessageFate;
    const std::optional<MessageFate> fate = effect_on_messages(sim::row_of(trace.event(fault)));
    if (!fate) return std::nullopt;
    const Seq undone = trace.end_of_fault(fault);
    const Seq end = std::max(fault, undone == 0 ? horizon : std::min(undone, horizon));
    // A delayed message may arrive after the fault has ended, so this reads on to the end of the
    // trace. A loss counts by when it happened, but a delay or a copy by when the message was sent.
    std::uint64_t count = 0;
    Seq example = 0;  // sends the first message or, among late ones, the slowest
    Duration longest;
    for (Seq seq = fault; seq <= trace.last(); ++seq) {
        const Record& event = trace.event(seq);
        if (!shows(*fate, event)) continue;
        const Record& sent = trace.event(event.msg);
        const Seq hit = *fate == lost ? seq : sent.seq;
        if (hit < fault || hit > end || !is_on_links(trace.details(fault), sent)) continue;
        const Duration took = *fate == late ? event.time - sent.time : Duration{};
        if (++count > 1 && took <= longest) continue;
        example = sent.seq;
        longest = took;
    }
    if (count == 0) return std::nullopt;

    const Record& sent = trace.event(example);
    Statement traffic = trace.about(fault, Topic::detail, EventPattern{Kind::fault_on});
    traffic.cite(trace.cite(example, EventPattern{Kind::send}))
        .cite(EventCount{{*fate == lost ? Kind::drop : Kind::deliver},
                         fault,
                         *fate == lost ? end : trace.last(),
                         count,
                         EventCount::Bound::at_least});
    const std::string message =
        fmt::format("{} from {} to {}", kind_of(sent), name_of(sent.node), name_of(sent.peer));
    if (*fate == late)
        return traffic.say(fmt::format("The slowest message on these links took {} ({}).",
                                       span_text(longest), message));
    const char* verb = *fate == lost ? "lost" : "duplicated";
    if (count == 1)
        return traffic.say(fmt::format("A message on these links was {} ({}).", verb, message));
    // Another fault on the same links may have hit some of them.
    return traffic.say(fmt::format("At least {} messages on these links were {} (the first: {}).",
                                   count, verb, message));
}

}  // namespace whitewater::explain
