// Puts the events of all journals into one order.
#include "tools/importers/journals/merge.hpp"

#include <algorithm>
#include <map>

#include "kv/store/trace_schema.hpp"
#include "sim/trace/files/invariants.hpp"
#include "tools/importers/journals/translator.hpp"

namespace whitewater::tools {

namespace {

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
            if (event.kind == static_cast<sim::Kind>(kv::TraceKind::invoke))
                translator_.preview(events.text_of(event.seq));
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

}  // namespace whitewater::tools
