// Reads the faults of links and machines, in steps and in chaos clauses.
#include <algorithm>

#include "scenarios/language/parse/grammar.hpp"
#include "sim/base/check.hpp"

namespace whitewater::scenarios {

namespace {

Selector nodes(Cursor& line, Words follow = {}) {
    return parse_selector(line, Naming::nodes, follow);
}
Selector anybody(Cursor& line, Words follow = {}) {
    return parse_selector(line, Naming::nodes_and_clients, follow);
}

Partition parse_partition(Cursor& line) {
    Partition partition;
    do partition.groups.push_back(anybody(line, {"for"}));
    while (line.accept("|"));
    if (partition.groups.size() < 2) line.expect("|", "partition n1 n2 | rest");
    return partition;
}

Isolate parse_isolate(Cursor& line) {
    Isolate isolate{anybody(line, {"from", "for"}), std::nullopt};
    if (line.accept("from")) isolate.from = anybody(line, {"for"});
    return isolate;
}

OnLinks parse_arrow(Cursor& line, Words follow) {
    OnLinks on;
    on.links.from = anybody(line);
    on.direction = line.word<Direction>();
    on.links.to = anybody(line, follow);
    return on;
}

OnLinks parse_slow(Cursor& line) {
    OnLinks on = parse_arrow(line, {"by"});
    line.expect("by", "slow n1 -> n2 by 50ms");
    on.fault = Slow{line.duration()};
    return on;
}

// Returns true if only "just in case" can follow.
bool is_complete(const Cursor& line) {
    return line.at_end() || line.is("just");
}

Heal parse_heal(Cursor& line) {
    if (is_complete(line) && !selector_starts(line)) return {};
    return {anybody(line)};
}

Release parse_release(Cursor& line) {
    if (is_complete(line)) return {};
    const auto kind = line.word<MessageKind>();
    if (value_for<ReplyAnswer>(line.peek().text))
        line.fail_here("'release' can't select by the answer; let 'hold' do that");
    return {kind, parse_links(line, {})};
}

void parse_rule_options(Cursor& line, MessageRule& rule, std::optional<Duration>& lasting) {
    bool has_by = false;
    while (!is_complete(line)) {
        const Spot at = line.peek().at;
        if (!has_by && line.accept("by")) {
            has_by = true;
            rule.by = line.duration();
            if (!line.failed() && rule.effect != MessageRule::Effect::delay &&
                rule.effect != MessageRule::Effect::duplicate) {
                line.fail(at, "'by' is for 'delay' and 'duplicate' only");
            }
        } else if (!lasting && line.is("for")) {
            lasting = parse_optional_for(line);
        } else if (line.peek().text.ends_with('%') || line.is("%", 1)) {
            rule.share = line.ratio();
        } else {
            line.expect_end({"by", "for"});
        }
    }
    if (!has_by && rule.effect == MessageRule::Effect::delay) {
        line.expect("by", "delay any from n1 to n2 by 30ms");
    }
}

FaultStep parse_message_rule(Cursor& line, MessageRule::Effect effect) {
    OnLinks on;
    MessageRule rule{effect};
    std::optional<Duration> lasting;
    on.message_kind = line.word<MessageKind>();
    rule.answer = parse_answer(line, on.message_kind);
    if (line.peek().kind == Token::Kind::ordinal) rule.nth = line.ordinal();
    on.links = parse_links(line, {"by", "for"});
    parse_rule_options(line, rule, lasting);
    on.fault = rule;
    return {std::move(on), lasting};
}

FaultStep parse_on_machines(Cursor& line, std::string_view statement) {
    OnMachines on;
    on.who = nodes(line, words_after_machines(statement));
    on.fault = parse_machine_fault(line, statement, FaultUse::step);
    return {std::move(on)};
}

FaultStep parse_any_fault(Cursor& line, std::string_view statement) {
    if (read_duration(line.peek().text).value)
        line.fail_here(fmt::format("'{}' is a fault; to let time pass, write 'wait {}'", statement,
                                   line.peek().text));
    const auto effect = value_for<MessageRule::Effect>(statement);
    if (effect) return parse_message_rule(line, *effect);
    if (statement == "partition") return {parse_partition(line)};
    if (statement == "isolate") return {parse_isolate(line)};
    if (statement == "bridge") return {Bridge{nodes(line, {"for"})}};
    if (statement == "cut") return {parse_arrow(line, {"for"})};
    if (statement == "slow") return {parse_slow(line)};
    if (statement == "heal") return {parse_heal(line)};
    if (statement == "release") return {parse_release(line)};
    return parse_on_machines(line, statement);
}

}  // namespace

ReplyAnswer parse_answer(Cursor& line, MessageKind kind) {
    if (!value_for<ReplyAnswer>(line.peek().text)) return ReplyAnswer::any;
    if (kind != MessageKind::request_vote_reply && kind != MessageKind::append_entries_reply &&
        kind != MessageKind::pre_vote_reply && kind != MessageKind::reply)
        line.fail_here(
            "only request_vote_reply, pre_vote_reply, append_entries_reply, and reply have an "
            "answer");
    return line.word<ReplyAnswer>();
}

bool may_have_duration(const FaultStep& step) {
    if (const auto* on = std::get_if<OnMachines>(&step.fault)) {
        // `crash n1 before sync #1 for 50ms` restarts n1 after 50 ms, or else calls the crash off.
        const auto* crash = std::get_if<Crash>(&on->fault);
        if (crash != nullptr && crash->at) return true;
        const FaultRow::Course course = row_of(on->fault).course;
        return course == FaultRow::Course::lasts || course == FaultRow::Course::awaits_io;
    }
    return !std::holds_alternative<Release>(step.fault) &&
           !std::holds_alternative<Heal>(step.fault);
}

FaultStep parse_fault(Cursor& line, std::string_view statement) {
    FaultStep step = parse_any_fault(line, statement);
    if (!step.lasting && may_have_duration(step)) step.lasting = parse_optional_for(line);
    step.is_precaution = parse_precaution(line);
    step.just_with = parse_just_with(line);
    return step;
}

// Reads what happens to machines, in steps and in chaos clauses.

namespace {

// Reads the moment of a crash, such as `before write #1` or `during stall #2`. Returns nullopt if
// the line names none, so that the crash happens at once.
std::optional<CrashAt> parse_crash_at(Cursor& line) {
    // `during stall` is stored as `after`, which means the last moment of the stall.
    CrashAt trigger{CrashAt::Moment::after, CrashAt::IoAction::stall};
    if (line.accept("during")) {
        line.expect("stall", "during stall #1");
    } else {
        if (!line.is("before") && !line.is("after")) return std::nullopt;
        trigger.moment = line.word<CrashAt::Moment>();
        trigger.action = line.word<CrashAt::IoAction>();
    }
    if (line.peek().kind == Token::Kind::ordinal) {
        trigger.nth = line.ordinal();
    } else {
        line.fail_here(
            fmt::format("expected which one, as in 'before write #1', not {}", line.here()));
    }
    return trigger;
}

Crash parse_crash(Cursor& line, FaultUse use) {
    Crash crash;
    if (value_for<CrashStyle>(line.peek().text)) crash.style = line.word<CrashStyle>();
    if (use == FaultUse::step) crash.at = parse_crash_at(line);
    return crash;
}

Range<Ratio> parse_rate(Cursor& line, FaultUse use) {
    const Spot rate_spot = line.peek().at;
    const Range<Ratio> rate = parse_drifts(line);
    if (!line.failed() && use == FaultUse::step && rate.min != rate.max) {
        line.fail(rate_spot, "one drift, not a range: only the set-up and chaos draw one");
    }
    return rate;
}

bool has_sign(const Token& token) {
    return token.kind == Token::Kind::word && (token.text[0] == '+' || token.text[0] == '-');
}

// Reads the words after a verb such as `disk`, for as long as they continue the words of some row.
// Returns the fault of the longest row that matches, so `fails sync once` wins over `fails sync`.
// If none matches, the line fails, and its error suggests the possible next words and `choices`.
MachineFault parse_words(Cursor& line, const std::vector<const FaultRow*>& rows,
                         std::vector<std::string_view> choices) {
    // Each round reads one word. Every word in `words_so_far` has a space after it, so only whole
    // words match. The caller's `choices` are alternatives to the first word only.
    for (std::string words_so_far;; choices.clear()) {
        const FaultRow* matching_row = nullptr;
        for (const FaultRow* row : rows) {
            const std::string words = row->words.empty() ? "" : std::string(row->words) + " ";
            if (words == words_so_far) matching_row = row;
            if (words == words_so_far || !words.starts_with(words_so_far)) continue;
            const std::string_view rest = row->words.substr(words_so_far.size());
            const std::string_view next = rest.substr(0, rest.find(' '));
            if (!std::ranges::contains(choices, next)) choices.push_back(next);
        }
        const auto is_next = [&line](std::string_view word) { return line.is(word); };
        if (std::ranges::any_of(choices, is_next)) {
            words_so_far += line.take().text + " ";
            continue;
        }
        if (matching_row != nullptr) return std::get<MachineFault>(matching_row->what);
        // The caller has checked that there are rows, and all of them have the same verb.
        const std::string_view verb = rows.front()->verb;
        const std::string_view part = verb == "apply" ? "state machine" : verb;
        line.fail_choice(fmt::format("what happens to the {}", part), choices);
        return {};
    }
}

FilePattern parse_file_pattern(Cursor& line) {
    if (line.peek().kind != Token::Kind::quoted) {
        line.fail_here(fmt::format(
            R"(expected a pattern of files in double quotes, such as "*.log", but found {})",
            line.here()));
        return {};
    }
    line.require_utf8();
    const Token& pattern = line.take();
    if (pattern.text.empty() || pattern.text.contains('\0'))
        line.fail(pattern.at, "no file has such a path; write \"*\" for any file");
    if (pattern.text.starts_with('/') || pattern.text.starts_with("./"))
        line.fail(pattern.at, R"(begin with a name in the server's folder, as in "data/*.log")");
    if (pattern.text.size() > FilePattern::longest)
        line.fail(pattern.at,
                  fmt::format("a pattern can have at most {} bytes; shorten it with '*'",
                              FilePattern::longest));
    return line.failed() ? FilePattern() : FilePattern(pattern.text);
}

// Reads the rest of `fails read once #3 in "*.log"`. Only that fault takes an ordinal. Reads take
// no simulated time, so no timing could hit the third read of a recovery.
void parse_failing_calls(Cursor& line, DiskFails& fails) {
    if (fails == DiskFails{DiskFails::Operation::read, DiskFails::Extent::once} &&
        line.peek().kind == Token::Kind::ordinal) {
        const Spot ordinal_spot = line.peek().at;
        fails.nth = line.ordinal();
        if (fails.nth > 10'000) line.fail(ordinal_spot, "a failing read can be at most #10000");
    }
    if (line.accept("in")) fails.files = parse_file_pattern(line);
}

// Reads the rest of `loses end of "*.log" by 10`.
void parse_lost_files(Cursor& line, DiskLoses& loss) {
    loss.files = parse_file_pattern(line);
    if (loss.part == DiskLoses::Part::end && line.accept("by"))
        loss.bytes = line.count("the number of bytes", {1, 1'000'000'000});
}

}  // namespace

Range<Duration> parse_durations(Cursor& line, FaultUse use) {
    if (use == FaultUse::step) return line.duration();
    return line.durations();
}

// Returns the keywords that may follow the machines in a fault with this verb, as `full` does in
// `disk n1 full`. The parser of the machines suggests them for a misspelled word.
Words words_after_machines(std::string_view statement) {
    static const Words crash = {"losing",   "keeping", "prefix", "any",    "tearing",
                                "garbling", "before",  "after",  "during", "every"};
    static const Words disk = {"fails", "full", "slow", "rots", "loses", "mends", "sync", "crash"};
    static const Words clock = {"drift", "freezes", "mends", "offset"};
    static const Words apply = {"slow", "fails", "mends"};
    static const Words kill = {"before", "after", "during", "for", "every"};
    static const Words others = {"for", "every"};
    if (statement == "crash") return crash;
    if (statement == "kill") return kill;
    if (statement == "disk") return disk;
    if (statement == "clock") return clock;
    if (statement == "apply") return apply;
    return others;
}

// Returns the machine faults that begin with this verb. A chaos clause can't use repairs, one-time
// faults, or manual ones, because chaos starts and ends each fault itself.
std::vector<const FaultRow*> machine_faults_with(std::string_view statement, FaultUse use) {
    std::vector<const FaultRow*> rows;
    for (const FaultRow& row : fault_rows) {
        const bool is_for_steps = row.course == FaultRow::Course::repairs ||
                                  row.course == FaultRow::Course::acts_once ||
                                  row.course == FaultRow::Course::is_manual;
        if (row.verb == statement && std::holds_alternative<MachineFault>(row.what) &&
            (use == FaultUse::step || !is_for_steps))
            rows.push_back(&row);
    }
    return rows;
}

// Reads what happens to the machines of a line such as `disk n1 slow 20ms`. The verb `statement`
// and the machines have already been read. A step has exact amounts, but a chaos clause may have
// ranges.
MachineFault parse_machine_fault(Cursor& line, std::string_view statement, FaultUse use) {
    if (statement == "crash") return parse_crash(line, use);
    if (statement == "kill")
        return Crash{CrashStyle::killed,
                     use == FaultUse::step ? parse_crash_at(line) : std::nullopt};
    std::vector<const FaultRow*> rows = machine_faults_with(statement, use);
    CHECK(!rows.empty(), "'{}' is no fault of machines", statement);
    std::vector<std::string_view> choices;
    if (std::erase(rows, &row_of(ClockStep{})) > 0) {  // a step has "+200ms", chaos has "offset"
        const bool is_step = use == FaultUse::step;
        if (is_step && has_sign(line.peek())) return ClockStep{line.duration(Cursor::Sign::either)};
        if (!is_step && line.accept("offset"))
            return ClockStep{line.durations(Cursor::Sign::either)};
        choices = {"offset"};
        if (is_step) choices = {"+200ms", "-200ms"};
    }
    MachineFault fault = parse_words(line, rows, choices);
    // The row has given only the kind of fault. Its amount follows, if this kind has one.
    std::visit(
        [&](auto& kind_of_fault) {
            if constexpr (requires { kind_of_fault.by; })
                kind_of_fault.by = parse_durations(line, use);
            if constexpr (requires { kind_of_fault.rate; })
                kind_of_fault.rate = parse_rate(line, use);
        },
        fault);
    if (auto* fails = std::get_if<DiskFails>(&fault)) parse_failing_calls(line, *fails);
    if (auto* loss = std::get_if<DiskLoses>(&fault)) parse_lost_files(line, *loss);
    auto* rot = std::get_if<DiskRots>(&fault);
    if (rot != nullptr && line.accept("in")) rot->files = parse_file_pattern(line);
    return fault;
}

}  // namespace whitewater::scenarios
