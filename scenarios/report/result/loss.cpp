// Shortens the sentence of a finding.
#include "scenarios/report/result/loss.hpp"

#include <fmt/format.h>

#include "scenarios/explain/gist.hpp"
#include "raft/invariants/safety/names.hpp"
#include "scenarios/verdict/subcase.hpp"
#include "sim/base/printable.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

bool is_in_parentheses(std::string_view text, std::size_t position) {
    const std::size_t last = text.find_last_of("()", position);
    return last != std::string_view::npos && text[last] == '(';
}

bool is_stated_by_gist(const Finding& finding, const kv::Explanation& explanation) {
    return finding.name == explanation.check && is_at_cause(finding.event, explanation);
}

// Returns where the servers' states begin in a finding's sentence, or npos. In "had not elected a
// leader: n1 down; n2 follower in term 2", that is at the colon. "'elect n1' failed: n1 can't win"
// has none. Saved findings have only their sentence, so no field can tell.
std::size_t start_of_states(std::string_view sentence) {
    std::size_t start = sentence.find(": n1 down");
    for (int role = 0; role <= static_cast<int>(raft::Role::learner); ++role)
        start = std::min(start, sentence.find(fmt::format(": n1 {} in term ",
                                                          name_of(static_cast<raft::Role>(role)))));
    return start;
}

}  // namespace

std::string cut_at_word(const std::string& text, std::size_t room) {
    if (text.size() <= room) return text;
    const std::size_t space = text.rfind(' ', room - 3);
    return std::string(utf8_prefix(text, space < room && space > room / 2 ? space : room - 3)) +
           "...";
}

// Returns a finding's sentence, shortened for the terminal's summary. It cuts at the end of a
// clause within two lines or else three, and only as a last resort within a clause. It drops the
// list of the servers' states, because a cut after n1 would seem to blame that server.
std::string summary_opening(const Finding& finding) {
    constexpr std::size_t line_width = 71;  // columns, beside the labels of the terminal's summary
    // A wrong answer quotes keys and values, whose punctuation is no place to cut.
    if (!finding.summary.empty()) return cut_at_word(printable(finding.summary), 6 * line_width);
    std::string text = printable(finding.sentence.substr(0, finding.sentence.find('\n')));
    text = text.substr(0, start_of_states(text));
    for (const std::size_t room : {2 * line_width, 3 * line_width}) {
        if (text.size() <= room) return text;
        for (const char* joint : {". ", "; ", ", and nothing "})
            if (const std::size_t end = text.rfind(joint, room);
                end <= room && end > line_width && !is_in_parentheses(text, end))
                return text.substr(0, end) + ".";
    }
    return cut_at_word(text, 3 * line_width);
}

std::string summary_headline(const Finding& finding, const kv::Explanation& explanation) {
    const std::optional<raft::Check> check = raft::check_named(finding.name);
    // The sentence about data that the final recovery has lost says more than the history does.
    if (check == raft::Check::linearizability && finding.subcase != Subcase::lost_data &&
        !explanation.wrong_answer.empty())
        return explanation.wrong_answer;
    if (!check || !is_stated_by_gist(finding, explanation)) return summary_opening(finding);
    return fmt::format("{}.", headline_of(*check, finding));
}

std::string remarks_after_gist(const Finding& finding, const kv::Explanation& explanation) {
    if (!is_stated_by_gist(finding, explanation)) return {};
    const std::size_t stated = kv::first_sentence_of(finding.sentence).size();
    return finding.sentence.substr(std::min(stated, finding.sentence.size()));
}

}  // namespace whitewater::scenarios
