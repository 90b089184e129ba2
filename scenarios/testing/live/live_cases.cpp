// The cases of simulate(): the runs of a test's body.
#include "scenarios/testing/live/case.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/start.hpp"

namespace whitewater::test::detail {

namespace {

class LiveCases final : public CaseSource {
  public:
    LiveCases(const Options& options, const std::function<void(Cluster&)>& body)
        : CaseSource(Author::body), options_(options), body_(body) {}

    Objection prepare(const SharedByCases& shared) override {
        Result<scenarios::Scenario> start = start_of(options_);
        if (!start) return shared.about_test(Objection::Kind::mistake, to_text(start.errors()[0]));
        start_ = std::move(start.value());
        start_.source.file = shared.name;
        const std::string obstacle = testing::obstacle_for_raft(start_);
        return obstacle.empty() ? Objection{} : shared.about_test(Objection::Kind::skip, obstacle);
    }

    // The case is destroyed before this returns, because only one cluster may exist at a time.
    CaseEnd run(std::uint64_t seed, SharedByCases& shared) override {
        start_.setup.seed = seed;
        Case live(start_, shared);
        CaseEnd end;
        with_assertions_to([&live](Objection objection) { live.object(std::move(objection)); },
                           [&] { end = live.run(body_); });
        return end;
    }

  private:
    const Options& options_;
    const std::function<void(Cluster&)>& body_;
    scenarios::Scenario start_;
};

}  // namespace

Cases live_cases(const Options& options, const std::function<void(Cluster&)>& body) {
    return std::make_shared<LiveCases>(options, body);
}

}  // namespace whitewater::test::detail
