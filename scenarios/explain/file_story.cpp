// Lists a server's file calls, and keeps those near a power loss, an I/O error, or the failure.
#include "scenarios/explain/file_story.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/events/file_words.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/fault_events.hpp"

namespace whitewater::explain {

namespace {

// We can't read a store's format. But a file counts if the store syncs it, or changes it for a
// save. The paths must outlive this object.
class StatePaths {
  public:
    void note_start();
    void note_change(std::string_view path) { changed_.push_back(path); }
    void note_sync(std::string_view path) { paths_.insert(path); }
    // The store has reported a save as durable.
    void note_promise();

    // Returns true if this file, or any below this folder, may hold state. Only a path that the
    // store had used before some promise can be ruled out, because a new segment has had no save.
    bool may_hold_state(std::string_view path) const;

  private:
    std::set<std::string_view> paths_;
    std::set<std::string_view> from_openings_;  // changed while the store opened
    std::vector<std::string_view> changed_;     // since the latest promise or start
    bool has_promised_since_start_ = false;
};

void StatePaths::note_start() {
    changed_.clear();
    has_promised_since_start_ = false;
}

// The trace doesn't show where the opening of a store ends. LevelDB writes to `LOG` while it opens,
// and then to `3.log` for the first save. So only the last change before that promise counts.
void StatePaths::note_promise() {
    if (!changed_.empty()) {
        const auto first = has_promised_since_start_ ? changed_.begin() : changed_.end() - 1;
        paths_.insert(first, changed_.end());
        from_openings_.insert(changed_.begin(), first);
    }
    changed_.clear();
    has_promised_since_start_ = true;
}

bool StatePaths::may_hold_state(std::string_view path) const {
    const std::string folder = std::string(path) + '/';
    return !from_openings_.contains(path) ||
           std::ranges::any_of(paths_, [&](std::string_view known) {
               return known == path || known.starts_with(folder);
           });
}

// One server's file calls, crashes, and promises. A promise is the store's report that a term, a
// vote, or entries are saved.
class FileHistory {
  public:
    FileHistory(const sim::Trace& trace, std::span<const Record> events, NodeId server)
        : trace_(trace), server_(server) {
        for (const Record& event : events)
            if (event.node == server) note_outcome(event);
        if (!has_files_ || has_saves_) return;
        for (const Record& event : events)
            if (event.node == server) add(event);
    }

    // Returns true if the store has reported no successful save since a crash or an I/O error.
    bool is_recovering() const { return std::max(crash_, error_) > last_save_event_; }

    // Returns the sentences about lost changes, and the few rows that a reader needs for a storage
    // failure: those around the last crash, I/O error, and truncation, the lost calls, and the last
    // rows. A server makes thousands of file calls, so all others are left out.
    FileStory story() const {
        FileStory story{server_, {}, losses()};
        std::set<std::size_t> shown;
        // Shows the last row up to the event, with `before` earlier rows and `after` later ones.
        const auto show = [&](Seq event, std::size_t before, std::size_t after) {
            const auto later = std::ranges::upper_bound(rows_, event, {}, &FileStory::Row::event);
            if (later == rows_.begin()) return;
            const auto row = static_cast<std::size_t>(later - rows_.begin()) - 1;
            const std::size_t last = std::min(row + after, rows_.size() - 1);
            for (std::size_t i = row - std::min(row, before); i <= last; ++i) shown.insert(i);
        };
        // An event that never happened is 0, and shows no row.
        const Seq last_event = trace_.records.size();
        show(last_event, /*before=*/3, /*after=*/0);
        show(crash_, /*before=*/6, /*after=*/1);
        show(error_, /*before=*/3, /*after=*/3);
        show(truncation_, /*before=*/0, /*after=*/1);
        if (crash_ == 0 && error_ == 0) show(last_event, /*before=*/8, /*after=*/0);
        show(damage_, /*before=*/0, /*after=*/1);
        show(earlier_loss_, /*before=*/0, /*after=*/1);
        // If no loss got a sentence, at least the first lost call gets its row.
        if (!lost_.empty() && story.losses.empty())
            show(lost_.front().a, /*before=*/0, /*after=*/0);
        for (const Sentence& loss : story.losses) {
            const Seq loss_event = loss.events[0];
            const Seq lost_call = loss.events[1];
            show(loss_event, /*before=*/0, /*after=*/0);
            show(lost_call, /*before=*/0, /*after=*/1);
        }
        for (const std::size_t i : shown) {
            story.rows.push_back(rows_[i]);
            if (rows_[i].event == removal_) story.rows.back().fate = "not replaced";
            story.rows.back().follows_gap = story.rows.size() > 1 && !shown.contains(i - 1);
        }
        return story;
    }

  private:
    // Notes what the event shows about earlier file calls: that a sync finished or failed, or that
    // a power loss hit a change. This first pass lets the row of a call say what later became of
    // it.
    void note_outcome(const Record& event) {
        has_files_ |= of_kind(Kind::file_call, Kind::file_error)(event);
        has_saves_ |= event.kind == Kind::sync_begun;
        if (has_kind(event, TraceKind::recovered)) recovery_ = event.seq;
        if (event.kind == Kind::crash) note_crash(event);
        if (event.kind == Kind::file_damaged) damage_ = event.seq;
        if (event.kind == Kind::boot) start_before_last_ = std::exchange(last_start_, event.seq);
        // The call only begins a sync. A later event, whose cause is that call, says how it ended.
        if (event.kind == Kind::file_call && is_file_sync(event))
            loss_words_[event.seq] = "unfinished";
        if (event.kind == Kind::file_synced) loss_words_.erase(event.cause);
        if (event.kind == Kind::file_error) {
            error_ = is_file_sync(event) ? event.cause : event.seq;
            loss_words_[error_] = "failed";
        }
        // `a` is the event of the lost call. Only a damaged trace has none, or one that isn't
        // earlier.
        if (event.kind != Kind::file_lost || event.a == 0 || event.a >= event.seq) return;
        loss_words_[event.a] = file_fate_word(event);
        // A loss's cause is its crash, and `lost_` keeps only the losses of the latest one.
        if (!lost_.empty() && lost_.back().cause != event.cause) lost_.clear();
        lost_.push_back(event);
    }

    // Sets aside the losses of an earlier crash from which the server has recovered. A power loss
    // tears n1's log, but n1 restarts. After its next crash, it lacks its term. We don't name the
    // torn write as the cause. But it keeps its row, because the store may have appended behind it.
    void note_crash(const Record& crash) {
        crash_ = crash.seq;
        if (lost_.empty() || recovery_ < lost_.back().seq) return;
        for (const Record& loss : lost_) loss_words_[loss.a] += " in an earlier crash";
        earlier_loss_ = lost_.front().a;
        lost_.clear();
    }

    // Tracks in `removal_` a file that was removed before the last crash, and not yet replaced. For
    // example, a store removes `meta`, and crashes before it renames `meta.new` to `meta`.
    void track_removal(const Record& call) {
        using enum FileChange::Kind;
        const FileChange::Kind kind{call.label};
        const std::string_view path = paths_in(call, trace_.text_of(call.seq)).second;
        const bool is_first_change = !is_file_sync(call) && changed_.insert(path).second;
        if (call.seq > crash_ || loss_words_.contains(call.seq)) return;
        if (kind <= rename && path == trace_.text_of(removal_)) removal_ = 0;
        if (kind == unlink && is_first_change) removal_ = call.seq;
    }

    // Returns true if the lost write can't explain a lost term or vote. n1 lacks its term, and has
    // lost a write to `log` that it hadn't yet reported as saved. That explains nothing if it saved
    // the term without touching `log`.
    bool is_unrelated_to_term(const Record& loss) const {
        return finding_kind(trace_.findings.front()).is(Variant::lost_term_or_vote) &&
               loss.a > last_save_event_ &&
               FileChange::Kind{loss.label} == FileChange::Kind::write && !term_paths_.empty() &&
               !term_paths_.contains(trace_.text_of(loss.seq));
    }

    // Returns true if the lost change concerns a file that holds none of the server's state.
    bool is_beside_state(const Record& loss) const {
        const auto [from, to] = paths_in(loss, trace_.text_of(loss.seq));
        return !state_paths_.may_hold_state(from) && !state_paths_.may_hold_state(to);
    }

    void track_state_paths(const Record& event) {
        if (event.kind == Kind::boot) state_paths_.note_start();
        if (has_kind(event, TraceKind::persisting)) state_paths_.note_promise();
        if (event.kind != Kind::file_call) return;
        const std::string_view path = paths_in(event, trace_.text_of(event.seq)).second;
        if (is_file_sync(event))
            state_paths_.note_sync(path);
        else
            state_paths_.note_change(path);
    }

    // Adds the row for one event of the server, if it is a file call, a truncation, a finished
    // save, a restart, or a crash. It also tracks what the store has reported as saved.
    void add(const Record& event) {
        if (event.kind == Kind::file_call) track_removal(event);
        track_state_paths(event);
        // A failed sync already has the row of the call that began it. Any other failed call has
        // only its error event.
        if (event.kind == Kind::file_call ||
            (event.kind == Kind::file_error && !is_file_sync(event)))
            add_call(event);
        if (has_kind(event, TraceKind::recovered)) last_saved_index_ = event.a;
        if (has_kind(event, TraceKind::truncated)) add_truncation(event);
        if (has_kind(event, TraceKind::persisting)) add_successful_save(event);
        // If we can't see the log, the trace has no reports of finished saves. An applied entry
        // then shows that the store works.
        if (has_kind(event, TraceKind::applied) && event.term == 0) note_successful_save(event.seq);
        if (event.kind == Kind::file_damaged)
            rows_.push_back({event.seq, "was corrupted: " +
                                            sim::damage_words(event, trace_.text_of(event.seq))});
        const bool is_restart = event.kind == Kind::boot && event.a > 1;  // `a` counts the starts
        if (is_restart) rows_.push_back({event.seq, "restarted"});
        if (event.kind != Kind::crash) return;
        const CrashStyle style{event.label};
        const char* without_power_loss =
            style == CrashStyle::stopped ? "shut down" : "ended without a power loss";
        rows_.push_back({event.seq, is_power_loss(style) ? "lost power" : without_power_loss});
    }

    // Adds a row for a file call. Consecutive writes to one file with the same outcome share a row.
    void add_call(const Record& call) {
        const auto known = loss_words_.find(call.seq);
        const std::string fate = known == loss_words_.end() ? "" : known->second;
        const std::string_view path = trace_.text_of(call.seq);
        const bool is_write =
            call.kind == Kind::file_call && FileChange::Kind{call.label} == FileChange::Kind::write;
        const bool continues_row =
            is_write && !rows_.empty() && rows_.back().event == writes_.first &&
            rows_.back().fate == fate && trace_.text_of(writes_.first) == path;
        if (continues_row) {
            writes_.bytes += call.b;
            rows_.back().words = fmt::format("wrote {} bytes to '{}' in {} calls", writes_.bytes,
                                             printable(path), ++writes_.count);
            return;
        }
        // Begin a new series, with one call of `call.b` bytes.
        if (is_write) writes_ = {call.seq, 1, call.b};
        rows_.push_back({call.seq, file_call_words(call, path), fate});
    }

    void add_once(Seq event, const std::string& words) {
        if (rows_.empty() || rows_.back().words != words) rows_.push_back({event, words});
    }

    // Adds a row for a truncation. One beyond the entries reported as saved is really a failed
    // append, which the trace records as a removal of those entries.
    void add_truncation(const Record& cut) {
        if (cut.a > last_saved_index_) {
            has_failed_ = true;
            return add_once(cut.seq, fmt::format("failed to append entry {}", cut.a));
        }
        add_once(cut.seq, fmt::format("began to remove the entries from {} on", cut.a));
        last_saved_index_ = cut.a - 1;
        truncation_ = cut.seq;
    }

    // Adds a row for the state that the store has reported as saved. After a failed append, the
    // trace repeats the old state, which gets no row.
    void add_successful_save(const Record& state) {
        std::vector<std::string> parts{fmt::format("term {}", raft::Term{state.term})};
        if (state.peer != nobody) parts.push_back("its vote for " + name_of(state.peer));
        if (state.a != 0) parts.push_back(fmt::format("its log up to entry {}", state.a));
        const std::string words = "promised " + kv::joined(parts);
        last_saved_index_ = state.a;
        if (std::exchange(has_failed_, false)) return;
        add_once(state.seq, words);
        const Record* before =
            last_save_event_ == 0 ? nullptr : &trace_.records[last_save_event_ - 1];
        if (before == nullptr || before->term != state.term || before->peer != state.peer)
            term_paths_ = changed_;
        note_successful_save(state.seq);
    }

    void note_successful_save(Seq event) {
        last_save_event_ = event;
        removal_ = 0;
        changed_.clear();
    }

    // Returns true if the power loss undid both the creation and the removal of the file, which
    // changes nothing. hashicorp/raft creates and removes `permTest` at each start.
    bool is_of_scratch_file(const Record& loss) const {
        const auto first = [&](FileChange::Kind kind) {
            return std::ranges::find_if(lost_, [&](const Record& other) {
                return FileChange::Kind{other.label} == kind &&
                       trace_.text_of(other.seq) == trace_.text_of(loss.seq);
            });
        };
        const auto removal = first(FileChange::Kind::unlink);
        return removal != lost_.end() && first(FileChange::Kind::create) < removal;
    }

    // Returns sentences about at most three lost changes, and about a file that was never replaced.
    // A store without syncs loses hundreds of writes to one file, so only the oldest of a kind is
    // named.
    std::vector<Sentence> losses() const {
        constexpr std::size_t most_losses = 3;
        std::vector<Sentence> sentences;
        std::set<std::tuple<std::string_view, std::uint8_t, std::uint64_t>> kinds;
        // Two losses are of one kind if they have the same path, the same kind of call (`label`),
        // and the same effect (`b`). A sentence cites the loss, and then the lost call (`a`).
        for (const Record& loss : lost_)
            if (sentences.size() < most_losses &&
                kinds.emplace(trace_.text_of(loss.seq), loss.label, loss.b).second &&
                !is_of_scratch_file(loss) && !is_unrelated_to_term(loss) && !is_beside_state(loss))
                sentences.push_back({file_loss_sentence(trace_, loss), {loss.seq, loss.a}});
        if (const std::size_t others = lost_.size() - sentences.size();
            others > 0 && !sentences.empty())
            sentences.back().text += " It also hit " + counted(others, "other change") + ".";
        // If the last start was the first to meet some damage, that is the likeliest cause.
        if (damage_ > start_before_last_) sentences.insert(sentences.begin(), damage_sentence());
        if (removal_ == 0) return sentences;
        // The removed file comes first, unless a change was lost that the store had already
        // reported as saved.
        const bool has_lost_saved_change =
            !sentences.empty() && sentences.front().events[1] < last_save_event_;
        sentences.insert(
            has_lost_saved_change ? sentences.end() : sentences.begin(),
            {fmt::format("'{}' was removed, and the server went down before another file "
                         "had taken that name for good.",
                         printable(trace_.text_of(removal_))),
             {removal_, removal_}});
        return sentences;
    }

    Sentence damage_sentence() const {
        const Record& damage = trace_.records[damage_ - 1];
        std::string text = fmt::format("While the server was down, {}.",
                                       sim::damage_words(damage, trace_.text_of(damage_)));
        if (sim::FileDamage::Kind{damage.label} != sim::FileDamage::Kind::bit)
            text += " Few stores promise to notice that.";
        return {text, {damage_, damage_}};
    }

    // A series of writes to one file, which share a row.
    struct Writes {
        Seq first = 0;
        std::uint64_t count = 0;
        std::uint64_t bytes = 0;
    };

    const sim::Trace& trace_;
    NodeId server_;
    bool has_files_ = false;
    bool has_saves_ = false;   // Whitewater keeps its files, although a write to them may fail
    bool has_failed_ = false;  // an append has failed since the latest successful save
    std::map<Seq, std::string> loss_words_;  // a word such as "torn" for each call that went wrong
    std::set<std::string_view> changed_;     // the paths changed since the latest successful save
    std::set<std::string_view> term_paths_;  // the paths changed to save the latest term or vote
    StatePaths state_paths_;
    std::vector<FileStory::Row> rows_;
    // The changes that the latest power loss hit.
    std::vector<Record> lost_;
    Writes writes_;
    std::uint64_t last_saved_index_ = 0;  // the last log index that the store has reported as saved
    Seq truncation_ = 0;
    Seq last_save_event_ = 0;
    Seq crash_ = 0;
    Seq recovery_ = 0;
    Seq removal_ = 0;
    Seq earlier_loss_ = 0;  // a call that an earlier crash lost
    Seq error_ = 0;
    Seq damage_ = 0;
    Seq last_start_ = 0;
    Seq start_before_last_ = 0;
};

}  // namespace

// Returns the file calls and lost changes of the server in the run's first finding, up to that
// finding. The story is empty unless the files may be the cause: the store itself has failed, or
// the server has failed before its first successful save after a crash or an I/O error.
FileStory file_story(const sim::Trace& trace) {
    if (trace.findings.empty()) return {};
    const sim::TraceFinding& finding = trace.findings.front();
    const FindingKind kind = finding_kind(finding);
    const bool is_about_saved_state = kind.is(raft::Check::durable_state_recovered) ||
                                      kind.is(raft::Check::monotonic_term) ||
                                      kind.is(raft::Check::persisted_before_sent);
    if (!is_about_saved_state && !kind.has(Trait::may_be_in_files)) return {};
    std::span<const Record> events(trace.records);
    if (finding.event != 0 && finding.event < events.size())
        events = events.first(static_cast<std::size_t>(finding.event));
    // End with a server's event at or before the failure. If the finding names no server, that
    // event's server is taken to be the one that failed.
    while (!events.empty() && (events.back().time > finding.at || !is_node(events.back().node)))
        events = events.first(events.size() - 1);
    if (events.empty()) return {};
    const FileHistory history(trace, events,
                              finding.servers.empty() ? events.back().node : finding.servers[0]);
    return kind.is(Family::storage) || history.is_recovering() ? history.story() : FileStory{};
}

// Turns the rows and losses of a server's file story into sentences of an explanation. Rows with
// the same time share a sentence. A crash ends its sentence, so that the losses can be printed
// between it and the restart.
std::vector<Sentence> sentences_of(const FileStory& story, const sim::Trace& trace) {
    std::vector<Sentence> sentences;
    bool is_open = false;  // the last sentence may take another row
    for (const FileStory::Row& row : story.rows) {
        const Kind kind = trace.records[row.event - 1].kind;
        // The finding already mentions this restart.
        if (kind == Kind::boot && &row == &story.rows.back()) break;
        const bool may_join = is_open && !row.follows_gap;
        is_open = kind != Kind::crash;
        if (may_join &&
            trace.records[row.event - 1].time == trace.records[sentences.back().events[0] - 1].time)
            // The previous row's period becomes a semicolon.
            sentences.back().text.back() = ';';
        else
            sentences.push_back({name_of(story.server), {}});
        sentences.back().text +=
            " " + row.words + (row.fate.empty() ? "." : " (" + row.fate + ").");
        sentences.back().events.push_back(row.event);
    }
    for (const Sentence& loss : story.losses)
        sentences.push_back(
            {fmt::format("On {}: {}", name_of(story.server), loss.text), loss.events});
    return sentences;
}

}  // namespace whitewater::explain
