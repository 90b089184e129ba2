// Parses a scenario file line by line and collects its mistakes.
#include <algorithm>
#include <functional>
#include <utility>

#include "scenarios/language/parse/grammar.hpp"
#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/step_queries.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

constexpr std::size_t max_mistakes = 20;
// Reading ends here, because a message can cost as much as reading the whole file.
constexpr std::size_t max_counted_mistakes = 120;
constexpr std::size_t max_message = 400;  // bytes
constexpr std::size_t usual_steps = 256;
constexpr std::size_t max_nested_repeats = 8;

// Truncates a message. Messages quote words from the file, which can be as long as the file.
std::string shortened(std::string message) {
    if (message.size() <= max_message) return message;
    return std::string(utf8_prefix(message, max_message)) + "...";
}

constexpr const char* place_of_quality =
    "'ideally' can only come before 'expect', 'await', 'always', 'never', 'elect', or an operation "
    "with '->'";

// Says why `ideally` can't stand before this step, and what to write instead.
const char* why_no_quality(const Action& action) {
    if (std::holds_alternative<Await>(action))
        return "the steps go on if this one fails, so it can't define a name; put 'as NAME' in a "
               "second 'await' without 'ideally'";
    const auto* operation = std::get_if<ClientOperation>(&action);
    if (operation == nullptr) return place_of_quality;
    return operation->name.empty()
               ? "this operation demands nothing; add an outcome, such as '-> ok within 100ms'"
               : "this operation demands nothing; move 'ideally' to the step that checks it, as in "
                 "'ideally await NAME -> ok within 100ms'";
}

// Reads "ideally STEP".
Action parse_quality(Cursor& line) {
    const Spot word = line.take().at;
    if (line.at_end() || is_setup_line(line)) line.fail(word, place_of_quality);
    Action action = parse_action(line);
    if (!can_be_quality(action)) line.fail(word, why_no_quality(action));
    return action;
}

class Parser {
  public:
    // `change` overrides the setup.
    Parser(std::string file, std::vector<std::string> lines, std::function<void(Setup&)> change)
        : change_(std::move(change)) {
        scenario_.source.file = std::move(file);
        scenario_.source.lines = std::move(lines);
    }

    Result<Scenario> parse() {
        int number = 0;
        for (const std::string& text : scenario_.source.lines) {
            ++number;
            if (may_define_name(text)) collect_names(lex_line(text, number), Collect::for_later);
        }
        scenario_.steps.reserve(std::min(scenario_.source.lines.size(), usual_steps));
        number = 0;
        for (const std::string& text : scenario_.source.lines)
            if (mistakes_.size() < max_counted_mistakes) read(lex_line(text, ++number));
        close_block();
        close_repeats(-1);
        check_setup();
        scenario_.source.below = std::move(above_);
        while (!scenario_.source.below.empty() && scenario_.source.below.back().empty()) {
            scenario_.source.below.pop_back();
        }
        if (mistakes_.empty() && scenario_.steps.empty()) no_steps();
        if (!mistakes_.empty()) return sorted_mistakes();
        label(scenario_);
        return std::move(scenario_);
    }

  private:
    enum class Collect { for_later, as_bound };

    static bool is_free_name(const Token& token) {
        const bool is_free =
            !is_reserved(token.text) || token.text == "before" || token.text == "after";
        return token.kind == Token::Kind::word && is_free && read_address(token.text).letter == 0;
    }

    // Spares most lines a second pass of the lexer.
    static bool may_define_name(std::string_view text) {
        return has_any(text, {"let ", "let\t", "as ", "as\t"});
    }

    // Returns true if a line that starts with `token` can end in "as NAME".
    static bool names_result(const Token& token) {
        return token.text == "await" || token.text == quality_word ||
               read_address(token.text).letter == 'c';
    }

    // Collects the names that a line defines, even if the line has mistakes. Messages about other
    // lines use them.
    void collect_names(const LexedLine& line, Collect collect) {
        const auto& tokens = line.tokens;
        for (std::size_t i = 0; i + 1 < tokens.size(); ++i) {
            const bool binds = (i == 0 && tokens[i].text == "let") ||
                               (tokens[i].text == "as" && names_result(tokens[0]));
            const Token& name = tokens[i + 1];
            if (!binds || !is_free_name(name)) continue;
            if (collect == Collect::for_later) scope_.expect_later(name.text, name.at.line);
            if (collect == Collect::as_bound)
                scope_.bind(name.text, {name.at.line, Meaning::unknown});
        }
    }

    void read(const LexedLine& line) {
        if (line.is_blank()) return keep_comment(line);
        Cursor cursor(line, scope_);
        if (block_ && line.indent > block_->indent) {
            read_clause(cursor, line);
        } else {
            close_block();
            close_repeats(line.indent);
            if (is_setup_line(cursor)) {
                read_setup(cursor, line);
            } else {
                read_step(cursor, line);
            }
        }
        if (!cursor.failed()) return;
        report_with_cause(line, cursor.mistake());
        collect_names(line, Collect::as_bound);
    }

    // Returns true for an `ideally` that doesn't begin a step: "expect ideally leaders = 1".
    bool is_stray_quality(const Token& token, const LexedLine& line) const {
        const bool is_clause = block_ && line.indent > block_->indent;
        return token.text == quality_word && scope_.find(token.text) == nullptr &&
               (is_clause || &token != &line.tokens.front());
    }

    // Reports a mistake, or the character that probably caused it.
    void report_with_cause(const LexedLine& line, const Cursor::Mistake& mistake) {
        const std::optional<Lookalike> other = first_lookalike(line, mistake.at);
        if (other && other->place.column < mistake.at.column + mistake.at.length)
            return report(other->place, fmt::format("this is {}; {}", other->name, other->advice));
        for (const Token& token : line.tokens)
            if (token.at.column == mistake.at.column && is_stray_quality(token, line))
                return report(mistake.at, fmt::format("{}; {}", mistake.message, place_of_quality));
        const bool is_cut_off = line.comment.size() > 1 && line.comment[1] != ' ' &&
                                mistake.at.column == line.tokens.back().at.column;
        report(mistake.at,
               mistake.message +
                   (is_cut_off ? "; '#' starts a comment, except in double quotes" : ""));
    }

    // Keeps a comment line or a blank line. Several blank lines in a row become one.
    void keep_comment(const LexedLine& line) {
        if (line.comment.empty() && (above_.empty() || above_.back().empty())) {
            if (above_.empty() && has_content_) above_.emplace_back();
            return;
        }
        above_.push_back(line.comment);
    }

    Layout layout_of(const LexedLine& line) {
        has_content_ = true;
        return {std::exchange(above_, {}), line.comment};
    }

    void read_setup(Cursor& cursor, const LexedLine& line) {
        Layout layout = layout_of(line);
        const Spot at = cursor.peek().at;
        if (first_step_ > 0) {
            return cursor.fail_here(
                fmt::format("{} belongs to the setup; move it above the first step, on line {}",
                            cursor.here(), first_step_));
        }
        if (cursor.is("log") || cursor.is("option")) return read_item(cursor, std::move(layout));
        const bool counts_clients = cursor.is("clients");
        const bool counts_machines =
            cursor.is("nodes") || cursor.is("learners") || cursor.is("spares");
        std::set<Setting> settings = parse_setup_line(cursor, scenario_.setup, rows_, written_);
        if (cursor.failed()) {
            if (counts_machines) machines_known_ = false;
            if (counts_clients) clients_known_ = false;
            return;
        }
        scenario_.source.setup.push_back({std::move(settings), {}, std::move(layout), at});
    }

    // Reads a statement that may have several lines.
    void read_item(Cursor& cursor, Layout layout) {
        SetupLine line =
            cursor.is("log") ? parse_log(cursor, scenario_) : parse_option(cursor, scenario_.setup);
        if (cursor.failed()) return;
        line.layout = std::move(layout);
        scenario_.source.setup.push_back(std::move(line));
    }

    // Tells the scope how many machines and clients there are. At the first step, the setup is
    // complete.
    void open_scope() {
        if (change_) change_(scenario_.setup);
        if (machines_known_) scope_.has_machines(scenario_.setup.machines());
        if (clients_known_) scope_.has_clients(scenario_.setup.clients);
    }

    void read_step(Cursor& cursor, const LexedLine& line) {
        const bool is_quality = cursor.is(quality_word);
        // An unknown statement above the steps may be a misspelled "nodes" or "clients".
        if (first_step_ == 0 && !is_quality && !statement_starts(cursor))
            machines_known_ = clients_known_ = false;
        if (first_step_ == 0) open_scope();
        const Spot first = cursor.peek().at;
        const bool is_chaos = cursor.is("chaos", is_quality ? 1 : 0);
        const bool is_repeat = cursor.is("repeat");
        count_repeated_step();
        Step step;
        step.depth = static_cast<std::uint32_t>(repeats_.size());
        step.layout = layout_of(line);
        step.is_quality = is_quality;
        step.action = is_quality ? parse_quality(cursor) : parse_action(cursor);
        step.at = cursor.since(first);
        const auto* operation = std::get_if<ClientOperation>(&step.action);
        if (operation && operation->kind == OperationKind::call && !scenario_.setup.application)
            cursor.fail(
                step.at,
                "a call needs a state machine, which a C++ test names in Options::state_machine");
        if (!cursor.failed() && first_step_ == 0) first_step_ = first.line;
        const auto* chaos = std::get_if<Chaos>(&step.action);
        const bool opens_block = is_chaos && (cursor.failed() || chaos->profile.empty());
        const bool is_broken = cursor.failed();
        if (is_broken) step.action = Wait{};  // it is incomplete
        if (is_repeat) open_repeat(cursor, line.indent, step);
        scenario_.steps.push_back(std::move(step));
        if (opens_block) block_ = Block{line.indent, first, {}, is_broken};
    }

    void open_repeat(Cursor& cursor, int indent, const Step& step) {
        if (repeats_.size() == max_nested_repeats)
            cursor.fail(step.at, "this repeat block is nested too deeply");
        const auto* repeat = std::get_if<Repeat>(&step.action);
        const std::uint64_t times = cursor.failed() || repeat == nullptr ? 1 : repeat->times;
        const std::uint64_t outer = repeats_.empty() ? 1 : repeats_.back().rounds;
        repeats_.push_back({indent, step.at, std::min(outer * times, max_repeated_steps + 1)});
    }

    // Closes the repeat blocks that a line with this indentation doesn't belong to.
    void close_repeats(int indent) {
        for (; !repeats_.empty() && indent <= repeats_.back().indent; repeats_.pop_back()) {
            if (repeats_.back().is_empty)
                report(repeats_.back().at,
                       "this repeat block is empty; indent its steps below it, and don't mix tabs "
                       "and spaces");
        }
        if (!repeats_.empty()) repeats_.back().is_empty = false;
    }

    // Limits how many steps a short file can execute.
    void count_repeated_step() {
        if (repeats_.empty() || repeated_steps_ > max_repeated_steps) return;
        repeated_steps_ += repeats_.back().rounds;
        if (repeated_steps_ > max_repeated_steps)
            report(repeats_.back().at,
                   fmt::format("all rounds together would execute more than {} steps",
                               max_repeated_steps));
    }

    void read_clause(Cursor& cursor, const LexedLine& line) {
        Layout layout = layout_of(line);
        ChaosClause clause = parse_chaos_clause(cursor);
        clause.layout = std::move(layout);
        block_->clauses.push_back(std::move(clause));
    }

    void close_block() {
        if (!block_) return;
        if (block_->clauses.empty() && !block_->is_broken) {
            report(block_->at,
                   "this chaos block is empty; indent its clauses below it, or name a profile: "
                   "calm, rough, or brutal");
        }
        if (auto* chaos = std::get_if<Chaos>(&scenario_.steps.back().action)) {
            chaos->clauses = std::move(block_->clauses);
        }
        block_.reset();
    }

    // Checks settings that depend on each other.
    void check_setup() {
        check_servers();
        const RaftSettings& raft = scenario_.setup.raft;
        if (raft.reads != ReadMethod::lease) return;
        const char* const problem =
            "'reads lease' needs 'check-quorum on'; without it, a leader that is cut off "
            "never learns that its lease has expired";
        for (const Step& step : scenario_.steps) {
            const ServerSettings* settings = new_settings_in(step);
            if (settings != nullptr && !settings->raft.check_quorum) report(step.at, problem);
        }
        // The spot has line 0 if only `change_` sets this.
        if (!raft.check_quorum) report(spot_of(scenario_, Setting::raft_reads), problem);
    }

    // The line "nodes" may follow the lines that name servers.
    void check_servers() {
        const std::uint32_t machines = scenario_.setup.machines();
        for (const SetupLine& line : scenario_.source.setup) {
            NodeSet named = line.logs_of;
            if (line.settings.contains(Setting::raft_own_election))
                named.insert(node(scenario_.setup.raft.own_election_of));
            const NodeSet missing = named - NodeSet::first(machines);
            if (missing.is_empty() || !machines_known_) continue;
            report(line.at, fmt::format("there is no {}: the nodes are n1..n{}",
                                        name_of(missing.lowest()), machines));
        }
    }

    void no_steps() {
        const int last = static_cast<int>(scenario_.source.lines.size());
        report({last, 0, 1}, "a scenario needs at least one step");
    }

    void report(const Spot& at, std::string message) {
        mistakes_.push_back(diagnostic_at(scenario_, at, shortened(std::move(message))));
    }

    // Sorts the mistakes by line and limits their number.
    std::vector<Diagnostic> sorted_mistakes() {
        std::ranges::stable_sort(
            mistakes_, [](const auto& a, const auto& b) { return a.place.line < b.place.line; });
        if (mistakes_.size() <= max_mistakes) return std::move(mistakes_);
        const std::size_t more = mistakes_.size() - max_mistakes;
        const bool is_cut_short = mistakes_.size() >= max_counted_mistakes;
        mistakes_.resize(max_mistakes);
        mistakes_.push_back(
            about(scenario_.source.file,
                  fmt::format("and {}{} more mistake{}", is_cut_short ? "at least " : "", more,
                              more == 1 ? "" : "s")));
        return std::move(mistakes_);
    }

    // The chaos block that indented lines currently belong to.
    struct Block {
        int indent = 0;
        Spot at;
        std::vector<ChaosClause> clauses;
        bool is_broken = false;  // its first line has a mistake
    };

    // A repeat block that lines deeper than `indent` belong to.
    struct OpenRepeat {
        int indent = 0;
        Spot at;
        std::uint64_t rounds = 1;  // including those of the blocks around it
        bool is_empty = true;
    };

    std::function<void(Setup&)> change_;
    Scenario scenario_;
    SettingRows rows_ = setting_rows(scenario_.setup);
    Scope scope_;
    std::vector<std::string> above_;  // comments that belong to the next line
    bool has_content_ = false;        // true after the first setup line or step
    WrittenSettings written_;
    bool machines_known_ = true;
    bool clients_known_ = true;
    int first_step_ = 0;
    std::optional<Block> block_;
    std::vector<OpenRepeat> repeats_;
    std::uint64_t repeated_steps_ = 0;
    std::vector<Diagnostic> mistakes_;
};

}  // namespace

Result<Scenario> parse(std::string_view text, std::string file_name,
                       const std::function<void(Setup&)>& change) {
    auto lines = split_lines(text, file_name);
    if (!lines) return lines.errors();
    return Parser(std::move(file_name), std::move(*lines), change).parse();
}

}  // namespace whitewater::scenarios
