// Writes and parses operations, with quotes where needed.
#include "kv/cluster/observers/trace_words.hpp"

#include <vector>

#include "kv/linearizability/history/final_operations.hpp"
#include "sim/base/text.hpp"

namespace whitewater::kv {

namespace {

bool is_plain(std::string_view word) {
    return !word.empty() && word.find_first_of(" \"\\") == std::string_view::npos;
}

constexpr std::array verbs = {"get", "put", "delete", "append", "cas", "call"};

void append_quoted(std::string_view text, std::string& to) {
    to += '"';
    for (const char c : text) {
        if (c == '"' || c == '\\') to += '\\';
        to += c;
    }
    to += '"';
}

// Appends to `to`, so that a caller can reuse its memory.
void append_word(std::string_view text, std::string& to) {
    if (is_plain(text))
        to += text;
    else
        append_quoted(text, to);
}

// Splits the text at single spaces and unquotes the words. Returns nullopt if a quote isn't closed.
std::optional<std::vector<std::string>> split(std::string_view text) {
    std::vector<std::string> words;
    for (std::size_t at = 0; at < text.size(); ++at) {
        std::string word;
        const bool is_quoted = text[at] == '"';
        const char end = is_quoted ? '"' : ' ';
        for (at += is_quoted ? 1 : 0; at < text.size() && text[at] != end; ++at) {
            if (is_quoted && text[at] == '\\' && at + 1 < text.size()) ++at;
            word += text[at];
        }
        if (is_quoted && at++ >= text.size()) return std::nullopt;
        words.push_back(std::move(word));
    }
    return words;
}

}  // namespace

std::string word_of(std::string_view text) {
    std::string word;
    append_word(text, word);
    return word;
}

std::string words_of(const Request& request) {
    std::string text;
    append_words(request, text);
    return text;
}

void append_words(const Request& request, std::string& to) {
    to += name_in<OperationKind::call>(verbs, request.kind);
    if (request.kind == OperationKind::call) {  // its command may be binary
        std::string quoted = " ";
        append_quoted(request.argument, quoted);
        to += printable(quoted);
        return;
    }
    const auto add = [&to](std::string_view text) {
        to += ' ';
        append_word(text, to);
    };
    add(request.key);
    if (request.kind == OperationKind::cas) add(request.expected);
    const bool has_argument =
        request.kind != OperationKind::get && request.kind != OperationKind::remove;
    if (has_argument) add(request.argument);
}

std::optional<Request> parse_request(std::string_view text) {
    const auto words = split(text);
    if (!words.has_value() || words->size() < 2) return std::nullopt;
    const std::vector<std::string>& w = *words;
    if (w[0] == "get" && w.size() == 2) return Request::get(w[1]);
    if (w[0] == "call" && w.size() == 2) return Request::call(w[1]);
    if (w[0] == "delete" && w.size() == 2) return Request::remove(w[1]);
    if (w[0] == "put" && w.size() == 3) return Request::put(w[1], w[2]);
    if (w[0] == "append" && w.size() == 3) return Request::append(w[1], w[2]);
    if (w[0] == "cas" && w.size() == 4) return Request::cas(w[1], w[2], w[3]);
    return std::nullopt;
}

ResultWord word_for(OperationKind kind, const OperationResult& result) {
    if (result.ending == OperationResult::Ending::refused) return ResultWord::refused;
    if (result.ending == OperationResult::Ending::timed_out) return ResultWord::timeout;
    const bool has_value = result.response.value.has_value();
    if (result.response.outcome == Outcome::failed) return ResultWord::failed;
    if (result.response.outcome == Outcome::failed_seeing)
        return has_value ? ResultWord::failed_seeing_value : ResultWord::failed_seeing_none;
    if (kind == OperationKind::get || kind == OperationKind::call)
        return has_value ? ResultWord::value : ResultWord::none;
    return ResultWord::ok;
}

std::optional<Response> response_of(ResultWord word, std::string_view text) {
    switch (word) {
        case ResultWord::ok:
            return Response::done();
        case ResultWord::value:
            return Response::read(std::string(text));
        case ResultWord::none:
            return Response::read(std::nullopt);
        case ResultWord::failed:
            return Response::cas_failed();
        case ResultWord::failed_seeing_value:
            return Response::cas_failed_seeing(std::string(text));
        case ResultWord::failed_seeing_none:
            return Response::cas_failed_seeing(std::nullopt);
        case ResultWord::refused:
            if (text == never_happened) return Response::not_done();
            break;
        case ResultWord::timeout:
            break;
    }
    return std::nullopt;
}

std::string shown_request(const sim::Trace& trace, sim::Seq invoke, sim::Seq liveness_phase) {
    const std::string_view text = trace.text_of(invoke);
    const std::optional<Request> added =
        invoke > liveness_phase ? parse_request(text) : std::nullopt;
    return added ? linearizability::final_label(*added) : std::string(text);
}

bool is_final_label(std::string_view shown) {
    return shown.starts_with(linearizability::final_label_start);
}

std::optional<std::string> final_write_of(std::string_view value) {
    constexpr std::string_view stem = linearizability::final_key;
    const std::size_t dot = value.find('.');
    if (!value.starts_with(stem) || dot == std::string_view::npos) return std::nullopt;
    return linearizability::final_label(Request::put("", std::string(value))) + " by c" +
           printable(value.substr(stem.size(), dot - stem.size()));
}

}  // namespace whitewater::kv
