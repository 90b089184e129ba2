// The web page of a history's timeline.
#include "tools/whitewater/check/histories/timeline_html.hpp"

#include <gtest/gtest.h>

namespace whitewater::tools::timeline_html_test {
namespace {

using linearizability::Bar;
using linearizability::Position;
using linearizability::Timeline;

TEST(TimelinePage, StaysBelowAMegabyteAndNeedsNoNetwork) {
    Timeline timeline;
    timeline.title = "<script>alert(\"&\")</script>";
    for (Position i = 0; i < 20'000; ++i)
        timeline.bars.push_back({"c" + std::to_string(i % 8), "put x \"1\"", 2 * i, 2 * i + 9});
    timeline.marks.assign(100'000, {"partition", 10});
    const std::string page = to_html(timeline);
    EXPECT_LT(page.size(), 1'000'000U);
    EXPECT_GT(page.size(), 100'000U);
    EXPECT_FALSE(page.contains("<script"));
    EXPECT_FALSE(page.contains("http"));
    EXPECT_TRUE(page.contains("&#60;script&#62;alert(&#34;&#38;&#34;)"));
    EXPECT_TRUE(page.contains("prefers-color-scheme: dark"));
    EXPECT_TRUE(page.contains("1500 of 20000 operations<"));
}

TEST(TimelinePage, ShowsTheWrongAnswerInTheConflictAndAmongAllOperations) {
    Timeline timeline;
    timeline.sentence = "nothing wrote \"3\" after that";
    timeline.bars = {{"c1", "put x \"9\" ?", 0, linearizability::never_returned},
                     {"c1", "put x \"5\"", 1, 2, Bar::Part::core},
                     {"c2", "get x = \"3\"", 3, 4, Bar::Part::culprit}};
    const std::string page = to_html(timeline);
    const std::string answer = "><title>c2 get x = &#34;3&#34;</title>";
    EXPECT_TRUE(page.contains("class=\"bar culprit\"" + answer));
    EXPECT_TRUE(page.contains("id=\"culprit\"" + answer));
    EXPECT_TRUE(page.contains("nothing wrote &#34;3&#34; after that"));
    EXPECT_TRUE(page.contains("class=\"bar open\""));
}

}  // namespace
}  // namespace whitewater::tools::timeline_html_test
