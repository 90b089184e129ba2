// Kept texts are equal to the originals, stay valid, and share memory if one begins with the other.
#include "sim/base/shared_texts.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace whitewater::shared_texts_test {
namespace {

const std::string long_text(100, 'a');

TEST(SharedTexts, TextsShareTheirBeginning) {
    SharedTexts texts;
    texts.keep(long_text);
    const std::string_view longer = texts.keep(long_text + "bc");
    EXPECT_EQ(texts.keep(long_text + "b").data(), longer.data());
    EXPECT_EQ(texts.keep(long_text + "bcd").data(), longer.data());
    EXPECT_EQ(texts.keep(long_text).data(), longer.data());
    EXPECT_NE(texts.keep(long_text + "bce").data(), longer.data());
}

TEST(SharedTexts, KnowsATextAfterManyOthers) {
    SharedTexts texts;
    const auto nth = [](std::size_t n) { return long_text + std::to_string(n) + "."; };
    std::vector<std::string_view> first;
    for (std::size_t n = 0; n < 100; ++n) first.push_back(texts.keep(nth(n)));
    for (std::size_t n = 0; n < 100; ++n) EXPECT_EQ(texts.keep(nth(n)).data(), first[n].data());
}

TEST(LongTexts, StoresOnlyTextsThatNoOtherBeginsWith) {
    LongTexts texts;
    std::vector<std::string> values(20);
    for (int round = 0; round < 50; ++round) {
        for (std::size_t i = 0; i < values.size(); ++i) {
            values[i] += round == 0 ? std::to_string(10 + i) : "x";
            EXPECT_EQ(texts.add(values[i]), i);
            EXPECT_EQ(texts.add(values[i].substr(0, 2)), i);
        }
    }
    ASSERT_EQ(texts.size(), values.size());
    for (std::size_t i = 0; i < values.size(); ++i) EXPECT_EQ(texts.at(i), values[i]);
    texts.clear();
    EXPECT_EQ(texts.size(), 0U);
    EXPECT_EQ(texts.add(values[7]), 0U);
}

// Each word of the script extends, shortens, or replaces one of three texts.
RC_GTEST_PROP(SharedTexts, KeepsEveryText, (const std::vector<std::uint16_t>& script)) {
    SharedTexts texts;
    std::vector<std::string> latest(3);
    std::vector<std::pair<std::string, std::string_view>> kept;
    for (const std::uint16_t word : script) {
        std::string& text = latest[word % 3];
        const std::size_t size = word / 16 % 200;
        if (word % 16 < 12)
            text += std::string(size, static_cast<char>('a' + word % 7));
        else
            text.resize(word % 16 == 15 ? 0 : text.size() / 2);
        kept.emplace_back(text, texts.keep(text));
    }
    for (const auto& [text, copy] : kept) RC_ASSERT(text == copy);
}

}  // namespace
}  // namespace whitewater::shared_texts_test
