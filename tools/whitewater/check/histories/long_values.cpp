// Groups values by their short form, and quotes the text around their first difference.
#include "tools/whitewater/check/histories/long_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "kv/linearizability/history/history.hpp"
#include "sim/base/printable.hpp"
#include "sim/base/text.hpp"

namespace whitewater::tools {

namespace {

std::string excerpt_around(std::string_view text, std::size_t position) {
    constexpr std::size_t context = 16;
    const std::string_view start = utf8_prefix(text, position);
    return printable(fmt::format("...{}{}...", utf8_suffix(start, context),
                                 utf8_prefix(text.substr(start.size()), context)));
}

}  // namespace

std::vector<std::string> hidden_differences(const linearizability::Log& log,
                                            const std::vector<std::size_t>& operations) {
    constexpr std::size_t most_sentences = 3;
    struct Seen {
        std::string text;
        int line = 0;
    };
    std::map<std::string, Seen> first_by_short_form;
    std::set<std::string> texts;
    std::vector<std::string> sentences;
    const auto look_at = [&](const linearizability::Datum& value, int line) {
        const std::string text = text_of(value);
        if (!texts.insert(text).second || sentences.size() == most_sentences) return;
        const auto [entry, is_first] = first_by_short_form.try_emplace(
            linearizability::describe(linearizability::ValueView(text)), Seen{text, line});
        if (is_first) return;
        const Seen& other = entry->second;
        const auto position = static_cast<std::size_t>(
            std::mismatch(text.begin(), text.end(), other.text.begin(), other.text.end()).first -
            text.begin());
        sentences.push_back(fmt::format("line {} has {}, but line {} has {}",
                                        log.place_of(other.line).line,
                                        excerpt_around(other.text, position),
                                        log.place_of(line).line, excerpt_around(text, position)));
    };
    for (const std::size_t index : operations) {
        const linearizability::Logged& operation = log.operations[index];
        for (const auto& [value, line] : {std::pair(operation.argument, operation.call_line),
                                          std::pair(operation.result, operation.end_line)}) {
            look_at(value, line);
            for (const linearizability::Datum& item : value.items) look_at(item, line);
        }
    }
    return sentences;
}

}  // namespace whitewater::tools
