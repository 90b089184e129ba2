// The cases of holds_for_*: the scenarios of the swarm, or those of a test's own generator.
#include "scenarios/run/setup/overrides.hpp"
#include "scenarios/testing/case_source.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/test_project.hpp"

namespace whitewater::test::detail {

namespace {

class DrawnCases final : public CaseSource {
  public:
    using Draw = std::function<Result<scenarios::Scenario>(std::uint64_t, const std::string& name)>;

    DrawnCases(Author author, Draw draw, const testing::Property& property)
        : CaseSource(author, property), draw_(std::move(draw)) {}

    Objection prepare(const SharedByCases& shared) override {
        const std::string kept = testing::TestProject::current().retry_kept();
        return kept.empty() ? Objection{} : shared.about_test(Objection::Kind::failure, kept);
    }

    CaseEnd run(std::uint64_t seed, SharedByCases& shared) override {
        Result<scenarios::Scenario> drawn = draw_(seed, shared.name);
        const std::vector<Diagnostic> mistakes =
            drawn ? testing::fit_to_test(drawn.value()) : drawn.errors();
        if (!mistakes.empty())
            return {.objection = shared.about_test(Objection::Kind::mistake, to_text(mistakes[0]))};
        if (!testing::obstacle_for_raft(drawn.value()).empty())
            return {.objection = {Objection::Kind::discard, "not applicable to this Raft"}};
        drawn.value().setup.seed = seed;
        drawn.value().source.file = shared.name;
        drawn.value().source.is_random = true;
        return run_whole(std::move(drawn.value()), shared);
    }

  private:
    Draw draw_;
};

}  // namespace

Cases random_cases(const testing::Property& property) {
    const auto draw = [](std::uint64_t seed, const std::string& /*name*/) {
        return Result<scenarios::Scenario>(scenarios::random_scenario(seed, testing::swarm()));
    };
    return std::make_shared<DrawnCases>(Author::swarm, draw, property);
}

Cases generated_cases(const std::function<std::string()>& draw, const testing::Property& property) {
    const auto parse = [&draw](std::uint64_t /*seed*/, const std::string& name) {
        Result<scenarios::Scenario> parsed = scenarios::parse(draw(), name);
        if (!parsed) return parsed;
        const std::vector<Diagnostic> mistakes =
            override_setup(parsed.value(), testing::TestProject::current().settings());
        return mistakes.empty() ? parsed : mistakes;
    };
    return std::make_shared<DrawnCases>(Author::generator, parse, property);
}

}  // namespace whitewater::test::detail
