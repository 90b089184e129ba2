// Dates are read in each spelling that logs use, and impossible ones are refused.
#include "kv/linearizability/readers/times.hpp"

#include <gtest/gtest.h>

namespace whitewater::linearizability::times_test {
namespace {

constexpr std::int64_t second = 1'000'000;
constexpr std::int64_t minute = 60 * second;
constexpr std::int64_t noon = 1'835'438'400 * second;  // date -u -d 2028-02-29T12:00 +%s

TEST(Dates, EachSpellingOfAnInstantGivesTheSameTime) {
    for (const char* text :
         {"2028-02-29T12:00:00Z", "2028-02-29t12:00:00z", "2028/02/29 12:00:00", "2028-02-29T12:00",
          "2028-02-29T12:00Z", "2028-02-29T17:45+05:45", "2028-02-29 04:00:00 -0800",
          "2028-03-01T01:00:00.000+13", "2028-02-29T11:59:60Z"})
        EXPECT_EQ(date_in(text), noon) << text;
}

TEST(Dates, AFractionIsCutAfterItsMicroseconds) {
    EXPECT_EQ(date_in("2028-02-29T12:00:07,5"), noon + 7'500'000);
    EXPECT_EQ(date_in("2028-02-29T12:00:07.123456999Z"), noon + 7'123'456);
}

TEST(Dates, AnOffsetIsLessThanADay) {
    EXPECT_EQ(date_in("2028-02-29T12:00+23:59"), noon - 1'439 * minute);
    EXPECT_EQ(date_in("2028-02-29T12:00-2359"), noon + 1'439 * minute);
    for (const char* zone : {"+24:00", "-24", "+00:60", "-0160", "+77:88", "+01:3", "+013", "+"})
        EXPECT_EQ(date_in(std::string("2028-02-29T12:00:00") + zone), std::nullopt) << zone;
}

TEST(Dates, ImpossibleAndIncompleteOnesAreRefused) {
    for (const char* text :
         {"2027-02-29T12:00:00", "2028-13-01T12:00:00", "2028-02-29T24:00:00", "2028-02-29T12:60",
          "2028-02-29T12:00:61", "2028-02-29T12:00:5", "2028-02-29T12:00.5", "2028-2-9T12:00:00Z",
          "2028-02-29T12", "2028-02-29", "2028-02-29T12:00:00 tomorrow", "2028-2-9T1:00+01", ""})
        EXPECT_EQ(date_in(text), std::nullopt) << text;
}

TEST(Dates, TheYearIsFrom1970To2199) {
    EXPECT_EQ(date_in("1970-01-01T00:00"), 0);
    EXPECT_EQ(date_in("2199-12-31T23:59:59"), 7'258'118'399 * second);
    EXPECT_EQ(date_in("1969-12-31T23:59:59"), std::nullopt);
    EXPECT_EQ(date_in("2200-01-01T00:00:00"), std::nullopt);
}

TEST(Dates, TheRestOfALogLineStays) {
    std::string_view line = "2028-02-29 13:00:02,25+0100: became leader";
    EXPECT_EQ(take_date(line), noon + 2'250'000);
    EXPECT_EQ(line, ": became leader");
}

}  // namespace
}  // namespace whitewater::linearizability::times_test
