// Puts the events of all journals into one order.
#include "tools/importers/journals/merge.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "kv/store/transaction_requests.hpp"
#include "sim/faults/fault.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/trace/fault_events.hpp"
#include "sim/trace/files/invariants.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::importers {

namespace {

// Gives the clients the names c1 to c63, and their transactions the words of a history.
class JournalTranslator {
  public:
    // `trace` must outlive the translator.
    explicit JournalTranslator(sim::Trace& trace) : trace_(trace), collector_(trace) {
        timeline_.recorder.attach(&collector_);
    }

    // Call this for each transaction first. A history has only requests for one key. If another
    // kind of transaction can change a key, all requests for that key must be left out, or their
    // answers could look wrong.
    void preview(std::string_view transaction);
    std::uint64_t operations_left_out() const { return left_out_; }

    // Adds an event of `server`, whose time, cause, and `msg` are already those of the trace.
    // Returns its number; 0 if it was left out.
    sim::Seq add(NodeId server, sim::Record event, std::string_view text, sim::Details details);
    // Adds a fact to the last event.
    void set(NodeId server, std::uint8_t field, std::uint64_t value);
    // Records that the message of the event `sent` never arrived.
    void lose(const sim::Record& sent);
    // Records that the program of a server has ended, and with it the operations of its clients.
    void end_program(NodeId server);

    std::uint64_t fingerprint() const { return timeline_.recorder.fingerprint(); }

  private:
    struct Operation {
        NodeId server;
        NodeId client;
        kv::Request request;
    };

    NodeId renamed(NodeId address);
    bool is_judged(const std::string& key) const;
    sim::Seq add_call(NodeId server, sim::Record event, std::string_view text);
    sim::Seq add_result(sim::Record event, std::string_view text);
    sim::Seq add_partition(const std::vector<NodeSet>& groups);
    sim::Seq add_fault(const sim::Fault& fault);
    sim::Seq add_boot(NodeId server);
    sim::Seq add_crash(NodeId server);

    sim::Trace& trace_;
    sim::Collector collector_;
    sim::Timeline timeline_;
    std::map<NodeId, NodeId> clients_;  // by their addresses in the journals
    std::map<OperationId, Operation> open_;
    std::set<std::string> unjudged_keys_;
    std::set<std::pair<std::string, std::string>> unjudged_ranges_;
    std::uint64_t left_out_ = 0;
    std::map<NodeId, std::map<std::uint8_t, std::uint64_t>> fields_;
    std::map<NodeId, std::uint64_t> boots_;
    NodeSet up_;
    std::vector<NodeSet> partition_;  // its groups; empty: there is none
    std::uint64_t partition_ordinal_ = 0;
    std::uint64_t faults_ = 0;
};

using kv::Field;
using kv::TraceKind;

void JournalTranslator::preview(std::string_view transaction) {
    const std::optional<kv::Transaction> decoded = kv::decode_transaction(transaction);
    if (!decoded || kv::as_request(*decoded)) return;
    for (const kv::KeyRange& range : kv::changed_by(*decoded)) {
        if (range.end.empty())
            unjudged_keys_.insert(range.key);
        else
            unjudged_ranges_.emplace(range.key, range.end);
    }
}

bool JournalTranslator::is_judged(const std::string& key) const {
    const auto has_it = [&key](const auto& range) {
        return kv::KeyRange{range.first, range.second}.contains(key);
    };
    return !unjudged_keys_.contains(key) && std::ranges::none_of(unjudged_ranges_, has_it);
}

// If there are more than 63 clients, several share a name.
NodeId JournalTranslator::renamed(NodeId address) {
    if (address == nobody || is_node(address)) return address;
    const auto ordinal = static_cast<std::uint32_t>(clients_.size() % max_clients + 1);
    return clients_.try_emplace(address, client(ordinal)).first->second;
}

sim::Seq JournalTranslator::add(NodeId server, sim::Record event, std::string_view text,
                                sim::Details details) {
    timeline_.now = event.time;
    timeline_.cause = event.cause;
    event.node = renamed(event.node);
    event.peer = renamed(event.peer);
    if (has_kind(event, TraceKind::invoke)) return add_call(server, event, text);
    if (has_kind(event, TraceKind::result)) return add_result(event, text);
    if (event.kind == sim::Kind::fault_on)
        return add_partition(details.groups(sim::DetailKey::groups));
    if (event.kind == sim::Kind::boot) return add_boot(server);
    if (event.kind == sim::Kind::crash) return add_crash(server);
    if (event.kind == sim::Kind::send) event.msg = timeline_.recorder.last() + 1;
    timeline_.record(sim::Record(event), details, text);
    // The recorder removes the term of a client's message, but an old journal keeps all its facts.
    trace_.records.back().term = event.term;
    return timeline_.recorder.last();
}

void JournalTranslator::set(NodeId server, std::uint8_t field, std::uint64_t value) {
    timeline_.recorder.fact(server, field, std::exchange(fields_[server][field], value), value);
}

void JournalTranslator::lose(const sim::Record& sent) {
    const NodeSet side = partition_.empty() ? NodeSet() : partition_.front();
    const bool are_servers = is_node(sent.node) && is_node(sent.peer);
    sim::DropCause why = sim::DropCause::loss;
    if (is_node(sent.peer) && !up_.contains(sent.peer)) why = sim::DropCause::down;
    if (are_servers && side.contains(sent.node) != side.contains(sent.peer))
        why = sim::DropCause::cut;
    sim::Record drop = sent;
    drop.kind = sim::Kind::drop;
    drop.b = static_cast<std::uint64_t>(why);
    timeline_.cause = sent.seq;
    timeline_.record(sim::Record(drop));
    trace_.records.back().term = drop.term;  // as in add()
}

// -- Clients --------------------------------------------------------------------------------------

sim::Seq JournalTranslator::add_call(NodeId server, sim::Record event, std::string_view text) {
    const auto request = kv::decode_transaction(text).and_then(kv::as_request);
    if (!request || !is_judged(request->key)) {
        ++left_out_;
        return 0;
    }
    open_[event.op] = {server, event.node, *request};
    event.label = static_cast<std::uint8_t>(request->kind);
    return timeline_.record(std::move(event), kv::words_of(*request));
}

// In a journal, the label is the ending of the operation, and the text is its encoded answer.
sim::Seq JournalTranslator::add_result(sim::Record event, std::string_view text) {
    const auto operation = open_.extract(event.op);
    if (operation.empty()) return 0;
    const kv::Request& request = operation.mapped().request;
    using Ending = kv::OperationResult::Ending;
    kv::OperationResult result;
    const bool is_refused = event.label == static_cast<std::uint8_t>(Ending::refused);
    result.ending = is_refused ? Ending::refused : Ending::timed_out;
    const std::optional<kv::Answer> answer = kv::decode_answer(text);
    if (answer && answer->failure == kv::Failure::none) {
        result.ending = Ending::answered;
        result.response = kv::response_to(request, *answer);
    }
    event.label = static_cast<std::uint8_t>(kv::word_for(request.kind, result));
    return timeline_.record(std::move(event), result.response.value.value_or(""));
}

// -- Faults ---------------------------------------------------------------------------------------

// Each server reports the same partition, and its end as a fault without groups.
sim::Seq JournalTranslator::add_partition(const std::vector<NodeSet>& groups) {
    if (groups == partition_) return 0;
    if (!partition_.empty())
        sim::record_fault(timeline_, {.kind = sim::Kind::fault_off, .a = partition_ordinal_},
                          sim::Partition{partition_});
    partition_ = groups;
    if (groups.empty()) return 0;
    partition_ordinal_ = faults_ + 1;
    return add_fault(sim::Partition{groups});
}

// The fault causes the events that follow.
sim::Seq JournalTranslator::add_fault(const sim::Fault& fault) {
    return timeline_.cause =
               sim::record_fault(timeline_, {.kind = sim::Kind::fault_on, .a = ++faults_}, fault);
}

// A server that starts reports only the fields that are not 0.
sim::Seq JournalTranslator::add_boot(NodeId server) {
    up_.insert(server);
    if (boots_[server] > 0) add_fault(sim::OnMachines{NodeSet::of(server), Restart{}});
    const sim::Seq boot =
        timeline_.record({.kind = sim::Kind::boot, .node = server, .a = ++boots_[server]});
    for (const auto& field : fields_[server]) set(server, field.first, 0);
    return boot;
}

sim::Seq JournalTranslator::add_crash(NodeId server) {
    if (!up_.contains(server)) return 0;
    up_.erase(server);
    add_fault(sim::OnMachines{NodeSet::of(server), Crash{}});
    const auto style = static_cast<std::uint8_t>(CrashStyle::any);
    const sim::Seq crash =
        timeline_.record({.kind = sim::Kind::crash, .label = style, .node = server});
    for (const Field field : {Field::up, Field::role, Field::leader, Field::deadline})
        set(server, static_cast<std::uint8_t>(field), 0);
    return crash;
}

void JournalTranslator::end_program(NodeId server) {
    timeline_.cause = 0;
    timeline_.cause = add_crash(server);
    std::vector<sim::Record> results;
    for (const auto& [op, operation] : open_)
        if (operation.server == server)
            results.push_back({.kind = static_cast<sim::Kind>(TraceKind::result),
                               .node = operation.client,
                               .op = op});
    for (const sim::Record& result : results) add_result(result, "");
}

// A journal while it is merged.
struct Source {
    const JournalFile* file = nullptr;
    std::vector<sim::Seq> merged{0};  // by the number of an event: its number in the trace
    std::vector<bool> has_arrived{};  // by the number of a `send`
    std::size_t facts = 0;            // merged so far

    const sim::Trace& events() const { return file->journal.events; }
    bool is_exhausted() const { return merged.size() > events().records.size(); }
    const sim::Record& next() const { return events().records[merged.size() - 1]; }
};

class Merger {
  public:
    Merger(const std::vector<JournalFile>& files, Time until) : until_(until) {
        for (const JournalFile& file : files) {
            const sim::JournalHeader& header = file.journal.header;
            Source& source = sources_[{header.server, header.start}];
            source.file = &file;
            source.has_arrived.resize(source.events().records.size() + 1);
            if (header.start == 1) current_[header.server] = &source;
        }
        for (const JournalFile& file : files) preview(file.journal.events);
        // Servers that were started together all start at time 0.
        const Time together = origin_ == Time::never() ? origin_ : origin_ + milliseconds(200);
        for (const auto& [server, first] : current_)
            if (!first->is_exhausted() && first->next().time < together)
                origin_ = std::max(origin_, first->next().time);
    }

    MergedTrace merge() {
        while (Source* const source = earliest()) add_next(*source);
        if (skew_ > milliseconds(1))
            remark(
                "the clocks of the servers differ by {} or more; the order of operations on "
                "different servers may be wrong by that much",
                to_text(skew_));
        if (translator_.operations_left_out() > 0)
            remark(
                "left out {} operations: a trace has only get, put, delete, and cas of one key, "
                "and only of keys that nothing else changes",
                translator_.operations_left_out());
        result_.trace.fingerprint = translator_.fingerprint();
        return std::move(result_);
    }

  private:
    void preview(const sim::Trace& events) {
        if (!events.records.empty()) origin_ = std::min(origin_, events.records.front().time);
        for (const sim::Record& event : events.records) {
            if (has_kind(event, TraceKind::invoke)) translator_.preview(events.text_of(event.seq));
            if (event.kind != sim::Kind::deliver) continue;
            if (Source* const sender = sender_of(event))
                sender->has_arrived[sim::event_in(event.msg)] = true;
        }
    }

    // Returns the journal with the `send` of a `deliver`; null if no journal has it.
    Source* sender_of(const sim::Record& deliver) {
        const auto found =
            sources_.find({sim::server_of(deliver.peer), sim::start_in(deliver.msg)});
        if (found == sources_.end()) return nullptr;
        const std::vector<sim::Record>& records = found->second.events().records;
        const sim::Seq sent = sim::event_in(deliver.msg);
        const bool has_it = sent - 1 < records.size() && records[sent - 1].kind == sim::Kind::send;
        return has_it ? &found->second : nullptr;
    }

    // Returns the journal whose next event comes next; null at the end of the trace.
    Source* earliest() {
        Source* best = nullptr;
        for (auto& [server, source] : current_) {
            while (source != nullptr && source->is_exhausted()) {
                if (source->file->journal.ends_early) return end_at(*source, "is incomplete");
                source = successor_of(*source);
            }
            if (source == nullptr || source->next().time > until_) continue;
            if (source->next().kind == sim::Kind::deliver) {
                const Source* const sender = sender_of(source->next());
                if (sender == nullptr) return end_at(*source, "goes further than another one");
                if (sender->merged.size() <= sim::event_in(source->next().msg)) continue;
            }
            if (best == nullptr || source->next().time < best->next().time) best = source;
        }
        return best;
    }

    Source* end_at(const Source& source, std::string_view reason) {
        remark("the trace ends at {}, because the journal {} {}", to_text(now_), source.file->name,
               reason);
        return nullptr;
    }

    Source* successor_of(const Source& ended) {
        const sim::JournalHeader& header = ended.file->journal.header;
        if (!ended.file->is_open) translator_.end_program(header.server);
        const auto found = sources_.find({header.server, header.start + 1});
        return found == sources_.end() ? nullptr : &found->second;
    }

    void add_next(Source& source) {
        const NodeId server = source.file->journal.header.server;
        const sim::Record& own = source.next();
        sim::Record event = own;
        event.cause = source.merged[own.cause];
        if (own.kind == sim::Kind::deliver) {
            const Source& sender = *sender_of(own);
            const sim::Record& sent = sender.events().records[sim::event_in(own.msg) - 1];
            skew_ = std::max(skew_, sent.time - own.time);
            event = sent;
            event.kind = sim::Kind::deliver;
            event.cause = event.msg = sender.merged[sent.seq];
            std::swap(event.node, event.peer);
            event.b = 0;
        }
        event.time = now_ = std::max(now_, since_origin(own.time));
        const sim::Seq added = translator_.add(server, event, source.events().text_of(own.seq),
                                               source.events().details_of(own.seq));
        source.merged.push_back(added);
        add_facts(source, own.seq);
        const bool may_still_arrive = own.time > until_ - milliseconds(50);
        if (own.kind == sim::Kind::send && !source.has_arrived[own.seq] && !may_still_arrive)
            translator_.lose(result_.trace.records[added - 1]);
    }

    void add_facts(Source& source, sim::Seq event) {
        const std::vector<sim::Fact>& facts = source.events().facts;
        for (; source.facts < facts.size() && facts[source.facts].seq <= event; ++source.facts) {
            const sim::Fact& fact = facts[source.facts];
            std::uint64_t value = fact.after;
            if (fact.field == static_cast<std::uint8_t>(kv::Field::deadline) && value != 0)
                value -= static_cast<std::uint64_t>(origin_.us);
            translator_.set(fact.entity, fact.field, value);
        }
    }

    Time since_origin(Time time) const { return Time{} + (time - origin_); }

    template <class... Args>
    void remark(fmt::format_string<const Args&...> format, const Args&... args) {
        result_.remarks.push_back(fmt::format(format, args...));
    }

    std::map<std::pair<NodeId, std::uint64_t>, Source> sources_;  // by server and start
    std::map<NodeId, Source*> current_;                           // null: it has no more events
    Time until_;
    Time origin_ = Time::never();
    Time now_;
    Duration skew_;
    MergedTrace result_;
    JournalTranslator translator_{result_.trace};
};

// Checks that the files are all journals of one cluster, from the first start of each server.
std::optional<Diagnostic> incomplete(const std::vector<JournalFile>& files) {
    const JournalFile& first = files.front();
    std::map<NodeId, std::set<std::uint64_t>> starts;
    for (const JournalFile& file : files) {
        const sim::JournalHeader& header = file.journal.header;
        if (header.cluster != first.journal.header.cluster)
            return about(file.name, "this journal is from another cluster than " + first.name);
        if (!starts[header.server].insert(header.start).second)
            return about(file.name, "this journal is given twice");
    }
    for (const NodeId server : NodeSet::first(first.journal.header.servers)) {
        std::uint64_t missing = 1;
        while (starts[server].contains(missing)) ++missing;
        if (missing > 1 && starts[server].size() < missing) continue;
        return about("trace merge",
                     fmt::format("the journal of start {} of {} is missing; a trace needs those of "
                                 "all servers since the cluster began",
                                 missing, name_of(server)));
    }
    return std::nullopt;
}

}  // namespace

Result<MergedTrace> merge_journals(const std::vector<JournalFile>& files, Time until) {
    if (const std::optional<Diagnostic> error = incomplete(files)) return *error;
    MergedTrace merged = Merger(files, until).merge();
    sim::Trace& trace = merged.trace;
    trace.version = WHITEWATER_VERSION;
    trace.raft = "real servers";  // the replay page knows these words
    trace.scenario_file = "real cluster";
    trace.scenario = "# This run was recorded on real servers.\n\n" + files[0].journal.header.setup;
    trace.schema = kv::trace_schema();
    if (const std::optional<std::string> broken = sim::violated_invariant(trace))
        return about("trace merge", "a journal is corrupt: " + *broken);
    return merged;
}

}  // namespace whitewater::importers
