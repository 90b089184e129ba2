// The words of the language: their values, and which of them are reserved.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "sim/base/check_failure.hpp"

namespace whitewater::scenarios {

// A word for a value. If a value has several words, the first one is canonical.
template <class E>
struct Entry {
    std::string_view word;
    E value;
};

// Returns the words for an enumeration, and what messages call such a word ("a crash style").
// vocabulary.cpp instantiates both for each enumeration that has words.
template <class E>
std::span<const Entry<E>> entries();
template <class E>
std::string_view noun();

// The words for features come from their table, so features.cpp defines these.
template <>
std::span<const Entry<Feature>> entries<Feature>();
template <>
std::string_view noun<Feature>();

// Returns the canonical word for `value`. REQUIRES: there is one.
template <class E>
std::string_view word_for(E value) {
    for (const Entry<E>& entry : entries<E>()) {
        if (entry.value == value) return entry.word;
    }
    check_failed("this value has no word");
}

// Returns the value that `word` stands for, or nullopt.
template <class E>
std::optional<E> value_for(std::string_view word) {
    for (const Entry<E>& entry : entries<E>()) {
        if (entry.word == word) return entry.value;
    }
    return std::nullopt;
}

// Returns the canonical words, in the order of the reference.
template <class E>
std::vector<std::string_view> words_for() {
    std::vector<std::string_view> words;
    for (const Entry<E>& entry : entries<E>()) {
        if (word_for(entry.value) == entry.word) words.push_back(entry.word);
    }
    return words;
}

// Return the words that can start a setup line and a step. "disk" and "clock" can start both.
std::span<const std::string_view> setup_words();
std::span<const std::string_view> step_words();

// Returns the words that can't be used as names, sorted.
std::span<const std::string_view> reserved_words();
bool is_reserved(std::string_view word);

}  // namespace whitewater::scenarios
