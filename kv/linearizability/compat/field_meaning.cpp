// Guesses the content of a field from its name, for programs that use the installed headers.
#include <array>
#include <utility>

#include "kv/linearizability/readers/ignored/other_fields.hpp"

namespace whitewater::linearizability {
namespace {

// The first row with one of the name's words decides, so "error_code" is an error, and "node_value"
// is a value.
constexpr std::array<std::pair<FieldMeaning, std::string_view>, 6> words_of_fields = {{
    {FieldMeaning::error, " error errors err exception "},
    {FieldMeaning::value, " value values val data payload "},
    {FieldMeaning::result,
     " result results res ret return returned output out response reply answer got found seen "
     "read status outcome ok success succeeded swapped applied "},
    {FieldMeaning::argument,
     " key keys expect expected old new prev previous if cond condition compare arg args input "},
    {FieldMeaning::time, " time timestamp ts wall clock date at "},
    {FieldMeaning::remark,
     " node server host hostname endpoint addr address port leader replica shard region client "
     "process thread worker session pid id uuid index seq number count attempt attempts retries "
     "latency duration elapsed took ms us ns term rev revision note notes comment remark msg "
     "message description label tag tags meta metadata level logger source trace span debug run "
     "test seed phase final extra "},
}};

// Returns the words of "clientID" or "op-index" in lower case, each between blanks.
std::vector<std::string> words_in_name(std::string_view name) {
    std::vector<std::string> words(1, " ");
    bool follows_lower_case = false;
    for (const char c : name) {
        const bool is_upper = c >= 'A' && c <= 'Z';
        const bool is_lower = c >= 'a' && c <= 'z';
        if (!is_lower && (!is_upper || follows_lower_case)) words.emplace_back(" ");
        if (is_upper || is_lower) words.back() += is_upper ? static_cast<char>(c - 'A' + 'a') : c;
        follows_lower_case = is_lower;
    }
    for (std::string& word : words) word += ' ';
    return words;
}

}  // namespace

FieldMeaning meaning_of_field(std::string_view name) {
    const std::vector<std::string> words = words_in_name(name);
    for (const auto& [meaning, known] : words_of_fields)
        for (const std::string& word : words)
            if (known.find(word) != std::string_view::npos) return meaning;
    return FieldMeaning::unknown;
}

}  // namespace whitewater::linearizability
