// Reads Jepsen's history.txt, and the operations among the other lines of its log.
#include <algorithm>
#include <array>
#include <utility>

#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/readers/parse_data.hpp"
#include "kv/linearizability/recorded/datum.hpp"

namespace whitewater::linearizability {

namespace {

// Removes the code with which a terminal returns to its usual color.
std::string_view without_color(std::string_view line) {
    if (!line.ends_with('m')) return line;
    for (const std::string_view reset : {"\x1B[m", "\x1B[0m", "\x1B[0;39m"})
        if (line.ends_with(reset)) line.remove_suffix(reset.size());
    return line;
}

// Returns true if "INFO  jepsen.util - " or the like comes before the operation. Jepsen wrote that
// in its first test of etcd, where a cas failed if it found another value.
bool is_prefix_of_etcd_test(std::string_view prefix) {
    return is_same_word(prefix.substr(0, 4), "info") && prefix.ends_with(" - ") &&
           prefix.find(" - ") + 3 == prefix.size();
}

// Returns 2 if the text before an operation names Jepsen's logger, 1 for other text, and 0 for
// none.
int rank_of_prefix(std::string_view prefix) {
    if (in_lower_case(prefix).contains("jepsen.")) return 2;
    return prefix.find_first_not_of(" \t") != std::string_view::npos ? 1 : 0;
}

// Reads a Jepsen log line by line, and passes its operations to the builder.
class LogLines {
  public:
    LogLines(std::string_view text, LogBuilder& builder) : text_(text), builder_(builder) {}

    // Reads one line. A mistake in a last line that ends before its value only means that the file
    // was cut off there.
    Result<void> take(std::string_view line, int number) {
        is_unfinished_ = is_unfinished_line(line, text_);
        const std::optional<std::size_t> start = start_of_operation(line);
        if (start && is_reprint(line.substr(0, *start), number)) return {};
        Result<void> taken =
            start ? take_operation(without_color(line), *start, number) : skip(line, number);
        if (!taken && is_unfinished_ && !has_value_)
            return builder_.cut_off(taken.errors().front());
        return taken;
    }

  private:
    // Returns true if the line only repeats an operation. After a failed run, Jepsen's checker
    // prints a heading and parts of the history again, without the logger's prefix. If operations
    // with the prefix follow, the skipped lines may have been real, which makes the verdict
    // doubtful.
    bool is_reprint(std::string_view prefix, int number) {
        if (follows_text_ && rank_of_prefix(prefix) < rank_of_prefix(prefix_)) {
            builder_.ignore({Ignored::Kind::line, "reprint"}, number);
            last_reprint_ = number;
            return true;
        }
        if (last_reprint_ > 0)
            builder_.ignore({Ignored::Kind::line, "reprint", Doubt::of_any_verdict,
                             "has an operation without the logger's prefix, but the run goes on"},
                            std::exchange(last_reprint_, 0));
        follows_text_ = false;
        prefix_ = prefix;
        return false;
    }

    // Counts a line without an operation. Returns an error if history.txt has such a line other
    // than within an error's text, or if a second test begins in the same log.
    Result<void> skip(std::string_view line, int number) {
        follows_text_ = true;
        has_value_ = false;
        if (has_operations_ && !has_logger_ && !error_may_continue_)
            return builder_.wrong(number, "this is not a line of Jepsen's log");
        if (has_operations_ && line.contains("jepsen.core") && line.contains("Running test"))
            return builder_.wrong(
                number, "another test begins here; check the jepsen.log or history.edn of each");
        builder_.ignore({Ignored::Kind::line, "no operation"}, number);
        return {};
    }

    // Reads an event such as "0 :ok :read 3", which begins at `start` after the logger's prefix,
    // and adds it to the history. Returns an error if the event is malformed.
    Result<void> take_operation(std::string_view line, std::size_t start, int number) {
        // take() reads `has_value_` after an error, to tell a cut-off line from a malformed one.
        has_value_ = false;
        DataParser parser(line, Syntax::edn, *builder_.log().store, number);
        parser.skip(start);
        Datum process;
        Datum type;
        Datum operation;
        if (!parser.next(process) || !parser.next(type) || !parser.next(operation))
            return parser.error(builder_.log().file)
                .value_or(
                    builder_.wrong(number, "a line needs a process, a type, and an operation"));
        LoggedEvent event;
        event.line = number;
        event.f = builder_.log().store->keyword(name_in(operation, builder_));
        if (auto done = take_type_and_process(type, process, builder_, event); !done) return done;
        has_operations_ = true;
        has_logger_ |= start > line.find_first_not_of(" \t");
        // An operation that went wrong may end with its error, which can be any text.
        error_may_continue_ =
            event.type != LoggedEvent::Type::invoke && event.type != LoggedEvent::Type::ok;
        if (event.type == LoggedEvent::Type::disturbance) return builder_.add(event);
        if (auto done = take_value(parser, line, event); !done) return done;
        if (!error_may_continue_ && !is_utf8(line))
            return builder_.wrong(number, "this line is not UTF-8 text; save the file as UTF-8");
        // take_value() marks each failed cas without an error's text. But only in Jepsen's first
        // test of etcd did that mean that the cas found another value.
        event.is_mismatch = event.is_mismatch && is_prefix_of_etcd_test(line.substr(0, start));
        return builder_.add(event);
    }

    // Reads the rest of the line into `event`: its value, and perhaps an error's text, which is
    // ignored. After :invoke and :ok, a tab must come before such a text. Otherwise it would be a
    // second value, which is a mistake.
    Result<void> take_value(DataParser& parser, std::string_view line, LoggedEvent& event) {
        event.has_value = parser.next(event.value);
        if (!error_may_continue_ && !event.has_value) {
            if (auto problem = parser.error(builder_.log().file)) return *problem;
            // If all earlier lines had a value, this last one was probably cut off. take() then
            // leaves the event out, instead of reporting the error.
            if (is_unfinished_ && !has_lines_without_value_)
                return builder_.wrong(event.line, "this operation has no value");
            has_lines_without_value_ = true;
        }
        if (!event.has_value) event.value = Datum();
        has_value_ = event.has_value;
        Datum extra;
        // An error's text need not be valid EDN, so a parse error also means that more follows.
        const bool has_more = parser.next(extra) || parser.error("");
        event.is_mismatch = event.type == LoggedEvent::Type::fail && !has_more && event.f == "cas";
        if (!has_more) return is_unfinished_ ? check_cut_off(event) : Result<void>();
        // Columns count from 1, so the character before `extra` has the index column - 2.
        const auto follows_tab = [&] {
            return extra.column >= 2 && line[static_cast<std::size_t>(extra.column) - 2] == '\t';
        };
        if (!error_may_continue_ && !follows_tab())
            return builder_.wrong(extra.line > 0 ? extra : event.value,
                                  "an operation has only one value, so this is one too many");
        error_may_continue_ = true;
        builder_.ignore({Ignored::Kind::field, "error"}, event.line);
        return {};
    }

    // Checks the last value of a file that ends within a line. Nothing marks the end of a number,
    // so a read of 12 may be a read of 123 that was cut off.
    Result<void> check_cut_off(const LoggedEvent& event) {
        const bool is_bare =
            event.value.kind == Datum::Kind::integer || event.value.kind == Datum::Kind::name;
        if (!is_bare || event.type != LoggedEvent::Type::ok) return {};
        const std::string word = to_text(event.value);
        const auto extends_word = [&word](const Datum& value) {
            const std::string whole = to_text(value);
            return whole.size() > word.size() && whole.starts_with(word);
        };
        const auto writes_longer_value = [&extends_word](const Logged& other) {
            const Datum::Items& items = other.argument.items;
            return extends_word(other.argument) || std::ranges::any_of(items, extends_word);
        };
        // Clearing `has_value_` makes take() treat the error as a cut-off line.
        if (extends_word(Datum())) {  // the word is the beginning of "nil"
            has_value_ = false;
            return builder_.wrong(event.value, "this value is incomplete");
        }
        const std::vector<Logged>& operations = builder_.log().operations;
        // A read of 12 is in doubt only if some operation has an argument such as 123.
        const bool reads = event.f == "read" || event.f == "dequeue" || event.f == "pop";
        if (reads && std::ranges::any_of(operations, writes_longer_value))
            builder_.ignore({Ignored::Kind::line, "cut-off", Doubt::of_violation,
                             "has no end, so its value may be the beginning of a longer one"},
                            event.line);
        return {};
    }

    const std::string_view text_;
    LogBuilder& builder_;
    std::string_view prefix_;    // the logger's text before the latest operation
    bool follows_text_ = false;  // a line without an operation has followed the latest operation
    int last_reprint_ = 0;
    bool has_operations_ = false;
    bool has_logger_ = false;  // true in a log, false in history.txt
    bool has_lines_without_value_ = false;
    bool error_may_continue_ = false;  // true if an error of several lines may follow
    bool is_unfinished_ = false;       // true if the file ends within the current line
    bool has_value_ = false;           // true if the current line goes on to the end of its value
};

}  // namespace

Result<void> read_etcd_log(std::string_view text, LogBuilder& builder) {
    LogLines lines(text, builder);
    return for_each_line(text, [&](std::string_view line, int number) {
        return lines.take(line, builder.lines_before() + number);
    });
}

// Skips what loggers and terminals put before an operation.

namespace {

constexpr std::size_t not_in_line = std::string_view::npos;

// Skips ": ", " - ", colors, and the time in brackets that some forks of Jepsen add.
std::size_t start_of_message(std::string_view line, std::size_t position) {
    constexpr char escape = '\x1B';  // begins a color, which ends with an m
    while (position < line.size()) {
        const char c = line[position];
        // In ":nemesis" and "-1", the first character belongs to the process.
        const std::size_t next = position + 1;
        const bool begins_word = next < line.size() && (is_digit(line[next]) || line[next] >= 'A');
        const bool is_separator = is_space(c) || ((c == ':' || c == '-') && !begins_word);
        if (c == escape || c == '[') {
            const char closing = c == '[' ? ']' : 'm';
            // Without the closing character, skip the rest of the line.
            position = std::min(line.find(closing, position), line.size() - 1);
        } else if (!is_separator) {
            break;
        }
        ++position;
    }
    return position;
}

// Returns true if a process and a keyword come first. They may still be malformed.
bool begins_like_operation(std::string_view message) {
    const std::size_t second = message.find_first_not_of(" \t", message.find_first_of(" \t"));
    return second != not_in_line && message[second] == ':' &&
           (message[0] == ':' || looks_like_a_number(message));
}

// Returns the start of the word before a type such as "\t:ok\t", or nullopt. Jepsen puts tabs
// around the type of an operation, which other log lines hardly do.
std::optional<std::size_t> start_by_tabs(std::string_view line) {
    constexpr std::array<std::string_view, 4> types = {"\t:invoke\t", "\t:ok\t", "\t:fail\t",
                                                       "\t:info\t"};
    for (std::size_t tab = line.find("\t:"); tab != not_in_line; tab = line.find("\t:", tab + 1))
        for (const std::string_view type : types)
            if (tab > 0 && line.substr(tab).starts_with(type))
                return line.find_last_of(" \t", tab - 1) + 1;
    return std::nullopt;
}

}  // namespace

// Returns true if the line begins with a process and the type of an event, as in "0 :invoke".
bool is_history_txt(std::string_view line) {
    constexpr std::string_view nemesis = ":nemesis";
    std::size_t position =
        is_same_word(line.substr(0, nemesis.size()), nemesis) ? nemesis.size() : 0;
    while (position < line.size() && is_digit(line[position])) ++position;
    if (position == 0) return false;
    while (position < line.size() && is_space(line[position])) ++position;
    const std::string rest = in_lower_case(line.substr(position, nemesis.size()));
    return starts_with_any(rest, {":invoke", ":ok", ":fail", ":info"});
}

// Tries each layout in which Jepsen logs an operation: without a prefix, after the name of one of
// its loggers, after any prefix that ends with " - ", and with tabs around the type.
std::optional<std::size_t> start_of_operation(std::string_view written) {
    const std::string lower = in_lower_case(written);
    const std::string_view line = lower;
    const std::size_t indent = std::min(line.find_first_not_of(" \t"), line.size());
    if (is_history_txt(line.substr(indent))) return indent;
    for (const std::string_view logger : {"jepsen.util", "jepsen.print"}) {
        const std::size_t logger_start = line.find(logger);
        if (logger_start == not_in_line) continue;
        const std::size_t message = start_of_message(line, logger_start + logger.size());
        if (begins_like_operation(line.substr(message))) return message;
    }
    const std::size_t dash = line.find(" - ");
    if (dash != not_in_line && is_history_txt(line.substr(dash + 3))) return dash + 3;
    return start_by_tabs(line);
}

bool has_logged_call(std::string_view written) {
    const std::string text = in_lower_case(written);
    for (std::size_t keyword = text.find(":invoke"); keyword != not_in_line;) {
        const std::size_t start = text.rfind('\n', keyword) + 1;
        const std::size_t end = std::min(text.find('\n', keyword), text.size());
        if (start_of_operation(text.substr(start, end - start))) return true;
        keyword = text.find(":invoke", end);
    }
    return false;
}

}  // namespace whitewater::linearizability
