// Follows a file line by line, and words the hints for each wrong one.
#include "scenarios/language/hints/hints.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>

#include "scenarios/language/hints/correction.hpp"
#include "scenarios/language/hints/examples.hpp"
#include "scenarios/language/parse/grammar.hpp"

namespace whitewater::scenarios {

namespace {

using HintLines = std::vector<std::string>;

// Each draft of a correction copies the scope, so it must stay small.
constexpr std::size_t max_hinted_names = 100;

void add_hint_block(HintLines& hints, const char* heading, const HintLines& lines) {
    if (!lines.empty()) hints.emplace_back(heading);
    for (const std::string& line : lines) hints.push_back("  " + line);
}

// Returns the highest number of a node ('n') or a client ('c') that the lines name and that can
// exist, or 0.
std::uint32_t highest_address(const HintLines& lines, char letter) {
    const std::uint32_t limit = letter == 'n' ? max_nodes : max_clients;
    std::uint32_t highest = 0;
    for (const std::string& line : lines) {
        for (const std::string& word : phrase_of(line)) {
            const Address address = read_address(word.substr(word.rfind('.') + 1));
            if (address.letter == letter && address.number <= limit)
                highest = std::max(highest, address.number);
        }
    }
    return highest;
}

// Returns the hints for a line that has no correction. REQUIRES: `phrase` has a word.
HintLines hints_from_examples(LineWords phrase) {
    const LineWords synonyms = synonyms_of(phrase.front());
    if (!is_reserved(phrase.front()) && !synonyms.empty()) phrase.front() = synonyms.front();
    const std::string& statement = phrase.front();
    const char* topic = belongs_to_setup(line_of(phrase)) ? "setup" : "steps";
    if (statement == "expect" || statement == "await" || value_for<Watch::Demand>(statement))
        topic = "conditions";
    HintLines hints;
    add_hint_block(hints, "valid lines look like this:", examples_like(phrase));
    hints.push_back(fmt::format("'whitewater explain {}' lists what you can write.", topic));
    return hints;
}

// Removes the parser's guess for one word from a message, unless the correction has that word, too.
// For "corrupt n2 log", the parser guesses 'damage', which is about messages. The correction sees
// the whole line, and is "disk n2 rots log".
void drop_other_guess(std::string& message, const HintLines& correction) {
    constexpr std::string_view opening = "; did you mean '";
    constexpr std::string_view closing = "'?";
    const std::size_t start = message.rfind(opening);
    const std::size_t end = message.find(closing, start);
    if (end == std::string::npos) return;
    const std::size_t guess_start = start + opening.size();
    const std::string guess = " " + message.substr(guess_start, end - guess_start) + " ";
    for (const std::string& line : correction)
        if ((" " + line + " ").contains(guess)) return;
    const std::size_t rest_start = end + closing.size();
    const bool has_rest = rest_start < message.size();
    message.replace(start, rest_start - start, has_rest ? ";" : "");
}

class HintWriter {
  public:
    explicit HintWriter(const HintLines& file)
        : named_machines_(highest_address(file, 'n')), named_clients_(highest_address(file, 'c')) {}

    // Notes what a line means for those below it.
    void follow(const std::string& line) {
        const LexedLine lexed = lex_line(line, 1);
        if (lexed.is_blank() || section_of(lexed) == FileSection::chaos) return;
        Cursor cursor(lexed, scope_);
        chaos_indent_ = cursor.is("chaos") ? std::optional(lexed.indent) : std::nullopt;
        if (!is_setup_line(cursor)) {
            has_steps_ = has_steps_ || statement_starts(cursor);
            bind_names(phrase_of(line));
        } else if (!cursor.is("log") && !cursor.is("option")) {
            WrittenSettings written;
            parse_setup_line(cursor, setup_, setting_rows(setup_), written);
        }
    }

    // Returns the hints for a wrong line, and follows its correction. Makes the parser's `message`
    // about that line agree with them.
    HintLines correct(const std::string& line, std::string& message) {
        const LexedLine lexed = lex_line(line, 1);
        if (!lexed.mistake.empty()) return {};  // its message says what to type
        const LineWords phrase = phrase_of(line);
        if (phrase.empty()) return {"Delete this line, or begin it with '#' to make it a comment."};
        const FileSection section = section_of(lexed);
        const HintLines correction = correction_of(phrase, section, scope_);
        if (correction.empty()) {
            follow(line);
            return hints_from_examples(section == FileSection::chaos ? LineWords{"chaos"} : phrase);
        }
        drop_other_guess(message, correction);
        HintLines hints = hints_from(correction, lexed);
        const std::string indentation(static_cast<std::size_t>(lexed.indent), ' ');
        // The lines below get their hints as if the user had accepted this correction.
        for (const std::string& corrected : correction) follow(indentation + corrected);
        return hints.empty() ? hints_from_examples(phrase) : hints;
    }

  private:
    FileSection section_of(const LexedLine& line) const {
        if (chaos_indent_ && line.indent > *chaos_indent_) return FileSection::chaos;
        return has_steps_ ? FileSection::steps : FileSection::setup;
    }

    void bind_names(const LineWords& phrase) {
        for (std::size_t i = 1; i < phrase.size(); ++i) {
            const bool is_name =
                phrase[i - 1] == "let" || (phrase[i - 1] == "as" && !is_reserved(phrase[i]));
            if (is_name && ++name_count_ <= max_hinted_names)
                scope_.bind(phrase[i], {1, Meaning::unknown});
        }
    }

    // Returns the setup lines that create the machines and clients of `lines`. Their numbers
    // suffice for the whole file, so that all hints agree.
    HintLines missing_setup(const HintLines& lines) {
        HintLines missing;
        if (const std::uint32_t client = highest_address(lines, 'c'); client > setup_.clients)
            missing.push_back(fmt::format("clients {}", std::max(client, named_clients_)));
        const std::uint32_t machine = highest_address(lines, 'n');
        if (machine <= setup_.machines()) return missing;
        const std::uint32_t lacking = std::max(machine, named_machines_) - setup_.machines();
        adds_members_ =
            adds_members_ || lines[0].starts_with("add ") || lines[0].starts_with("members ");
        missing.push_back(adds_members_ ? fmt::format("spares {}", setup_.spares + lacking)
                                        : fmt::format("nodes {}", setup_.nodes + lacking));
        return missing;
    }

    // Turns a correction of the line `written` into hints: the lines to write in its place, those
    // to add to the setup, and the idioms' remarks, which begin with "# ".
    HintLines hints_from(const HintLines& correction, const LexedLine& written) {
        HintLines in_place;
        HintLines in_setup = missing_setup(correction);
        HintLines remarks;
        for (const std::string& line : correction) {
            const std::string text = line.substr(line.find_first_not_of(' '));
            if (text.starts_with("# "))
                remarks.push_back(text.substr(2));
            else if (section_of(written) == FileSection::steps && belongs_to_setup(line))
                in_setup.push_back(text);
            else
                in_place.push_back(line);
        }
        if (in_place.empty() && remarks.empty()) remarks.emplace_back("Then delete this line.");
        HintLines hints;
        // Don't suggest the very line that the user wrote. Then only the setup has to change.
        if (in_place.size() != 1 || !has_same_words(lex_line(in_place[0], 1), written))
            add_hint_block(hints, "you probably meant:", in_place);
        add_hint_block(hints, "above the first step, write:", in_setup);
        hints.append_range(remarks);
        return hints;
    }

    static bool has_same_words(const LexedLine& left, const LexedLine& right) {
        return std::ranges::equal(
            left.tokens, right.tokens,
            [](const Token& one, const Token& other) { return one.text == other.text; });
    }

    std::uint32_t named_machines_;
    std::uint32_t named_clients_;
    Setup setup_;
    Scope scope_;  // has every possible node and client
    std::size_t name_count_ = 0;
    std::optional<int> chaos_indent_;
    bool has_steps_ = false;
    bool adds_members_ = false;
};

}  // namespace

Result<Scenario> parse_with_hints(std::string_view text, const std::string& file_name) {
    Result<Scenario> scenario = parse(text, file_name);
    if (scenario) return scenario;
    const Result<HintLines> lines = split_lines(text, file_name);
    if (!lines) return scenario;

    std::vector<Diagnostic> mistakes = scenario.errors();
    std::map<int, Diagnostic*> first_by_line;
    for (Diagnostic& mistake : mistakes)
        // Only a mistake at a place in a line gets hints. emplace() keeps the first of each line.
        if (mistake.place.column > 0 && !mistake.source_line.empty())
            first_by_line.emplace(mistake.place.line, &mistake);
    HintWriter writer(*lines);
    // The writer sees the correct lines, too, because they define names and open chaos blocks.
    int number = 0;
    for (const std::string& line : *lines) {
        if (const auto wrong = first_by_line.find(++number); wrong != first_by_line.end())
            wrong->second->hints = writer.correct(line, wrong->second->message);
        else
            writer.follow(line);
    }
    return mistakes;
}

// Looks at the neighbors of a step, to tell whether time has passed around it.

namespace {

std::vector<Step>::const_iterator step_on_line(const Scenario& scenario, int line) {
    return std::ranges::find_if(scenario.steps,
                                [line](const Step& step) { return step.at.line == line; });
}

bool only_starts_something(const Step& step) {
    if (const auto* operation = std::get_if<ClientOperation>(&step.action))
        return operation->outcomes.empty();
    return std::holds_alternative<FaultStep>(step.action) ||
           std::holds_alternative<Administration>(step.action);
}

// Returns true for a condition such as `term of leader = before`, which limits a number that never
// falls. If that number is too high, waiting can't help.
bool limits_growing_number(const Condition& condition) {
    using enum Comparison;
    Comparison comparison = greater;
    if (const auto* term = std::get_if<TermIs>(&condition.test)) comparison = term->comparison;
    if (const auto* sent = std::get_if<MessageCount>(&condition.test))
        comparison = sent->comparison;
    return comparison == equal || comparison == less || comparison == less_or_equal;
}

}  // namespace

std::vector<std::string> hints_for_failed_step(const Scenario& scenario, int line) {
    const auto step = step_on_line(scenario, line);
    if (step == scenario.steps.end()) return {};
    const auto* expect = std::get_if<Expect>(&step->action);
    const bool follows_wait =
        step != scenario.steps.begin() && std::holds_alternative<Wait>(std::prev(step)->action);
    if (expect == nullptr || follows_wait || limits_growing_number(expect->condition)) return {};
    return {"'expect' checks at once. If you meant to wait for this, write:",
            "  " + print(Await{expect->condition, std::nullopt, seconds(5)})};
}

std::vector<std::string> hints_for_idle_step(const Scenario& scenario, int line) {
    const auto step = step_on_line(scenario, line);
    if (step == scenario.steps.end()) return {};
    if (fault_in<OnLinks>(step->action) == nullptr) return {};
    const auto next = std::next(step);
    if (next != scenario.steps.end() && !only_starts_something(*next)) return {};
    return {"Faults and operations without '->' take no time. To let messages flow, add:",
            "  wait 100ms"};
}

}  // namespace whitewater::scenarios
