// Reads initial values, and tries whether another one would explain a violation.
#include "tools/whitewater/check/histories/initial_value.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kv/linearizability/explain/observed.hpp"
#include "sim/base/text.hpp"
#include "tools/importers/histories/parse_data.hpp"
#include "tools/whitewater/support/output/text_lines.hpp"

namespace whitewater::tools {

using namespace linearizability;

std::string as_argument(const std::string& value) {
    constexpr std::size_t longest = 40;
    return value.size() <= longest && printable(value) == value ? shell_word(value) : "VALUE";
}

std::string hint_at(const std::string& value, std::string_view state) {
    return fmt::format(
        "If {} at first, this history would be linearizable. In this case, add --init {}.", state,
        as_argument(value));
}

std::string hint_at_start(const Log& log, StoreModel model, const Operation& culprit,
                          const Deadline& deadline) {
    if (!shows_value(culprit)) return {};
    const Value shown = value_shown(culprit);
    const History history = store_history(log, model, shown).value();
    const linearizability::Verdict verdict = until(
        deadline.explanation(), [&](const SearchBudget& search) { return judge(history, search); });
    if (verdict.judgement != linearizability::Judgement::ok) return {};
    DataStore store;
    const bool needs_quotes = shown && (shown == "nil" || shown->empty() ||
                                        text_of(initial_value(*shown, store)) != *shown);
    const std::string value = !shown ? "nil" : needs_quotes ? '"' + *shown + '"' : *shown;
    return hint_at(value, fmt::format("every key held {}", describe(shown)));
}

Datum initial_value(std::string_view text, DataStore& store) {
    Datum whole;
    whole.kind = Datum::Kind::text;
    whole.text = text;
    Datum value;
    Datum other;
    DataParser parser(text, Syntax::edn, store, 0);  // it is in no line of the file
    const bool is_value = parser.next(value) && !parser.next(other) && !parser.error("");
    const bool is_another_number = value.kind == Datum::Kind::integer && to_text(value) != text;
    return is_value && !is_another_number ? value : whole;
}

}  // namespace whitewater::tools
