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
    EXPECT_EQ(page.find("<script"), std::string::npos);
    EXPECT_EQ(page.find("http"), std::string::npos);
    EXPECT_NE(page.find("&#60;script&#62;alert(&#34;&#38;&#34;)"), std::string::npos);
    EXPECT_NE(page.find("prefers-color-scheme: dark"), std::string::npos);
    EXPECT_NE(page.find("1500 of 20000 operations<"), std::string::npos);
}

TEST(TimelinePage, ShowsTheWrongAnswerInTheConflictAndAmongAllOperations) {
    Timeline timeline;
    timeline.sentence = "nothing wrote \"3\" after that";
    timeline.bars = {{"c1", "put x \"9\" ?", 0, linearizability::never_returned},
                     {"c1", "put x \"5\"", 1, 2, Bar::Part::core},
                     {"c2", "get x = \"3\"", 3, 4, Bar::Part::culprit}};
    const std::string page = to_html(timeline);
    const std::string answer = "><title>c2 get x = &#34;3&#34;</title>";
    EXPECT_NE(page.find("class=\"bar culprit\"" + answer), std::string::npos);
    EXPECT_NE(page.find("id=\"culprit\"" + answer), std::string::npos);
    EXPECT_NE(page.find("nothing wrote &#34;3&#34; after that"), std::string::npos);
    EXPECT_NE(page.find("class=\"bar open\""), std::string::npos);
}

}  // namespace
}  // namespace whitewater::tools::timeline_html_test
