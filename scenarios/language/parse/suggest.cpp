// Compares mistyped words with known ones.
#include "scenarios/language/parse/suggest.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/language/parse/other_words.hpp"

namespace whitewater::scenarios {

namespace {

// Longer words are not typos of the language's words. Comparing them would only cost time.
constexpr std::size_t max_compared_length = 40;

}  // namespace

std::size_t edit_distance(std::string_view a, std::string_view b) {
    // Three rows of the distance matrix.
    std::vector<std::size_t> before(b.size() + 1);
    std::vector<std::size_t> above(b.size() + 1);
    std::vector<std::size_t> row(b.size() + 1);
    for (std::size_t j = 0; j <= b.size(); ++j) above[j] = j;
    for (std::size_t i = 1; i <= a.size(); ++i) {
        row[0] = i;
        for (std::size_t j = 1; j <= b.size(); ++j) {
            const std::size_t replaced = above[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
            row[j] = std::min({above[j] + 1, row[j - 1] + 1, replaced});
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
                row[j] = std::min(row[j], before[j - 2] + 1);
            }
        }
        before.swap(above);
        above.swap(row);
    }
    return above[b.size()];
}

std::string_view closest(std::string_view word, const std::vector<std::string_view>& candidates) {
    std::string_view best;
    std::size_t best_distance = 0;
    if (word.size() > max_compared_length) return best;
    for (const std::string_view candidate : candidates) {
        const std::size_t tolerated =
            std::max<std::size_t>(1, std::max(word.size(), candidate.size()) / 3);
        const std::size_t distance = edit_distance(word, candidate);
        // If every letter of `word` differs, the candidate is no help.
        if (distance > tolerated || distance >= word.size()) continue;
        if (best.empty() || distance < best_distance) {
            best = candidate;
            best_distance = distance;
        }
    }
    return best;
}

std::string did_you_mean(std::string_view word, const std::vector<std::string_view>& candidates) {
    // Our words have no capital letters.
    std::string small(word);
    for (char& c : small)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    const bool is_known =
        std::find(candidates.begin(), candidates.end(), small) != candidates.end();
    std::string_view best = is_known ? std::string_view(small) : our_word_for(word, candidates);
    if (best.empty()) best = closest(word, candidates);
    return best.empty() ? "" : fmt::format("; did you mean '{}'?", best);
}

}  // namespace whitewater::scenarios
