// The stages around a classifier, with fake versions of a Raft, and without files or processes.
#pragma once

#include <gtest/gtest.h>

#include "scenarios/triage/failure_classifier.hpp"
#include "tests/tools/whitewater/project/fake_raft.hpp"

namespace whitewater::scenarios {

class FakeCampaign final : Variants, FailureClassifier::Receiver {
  public:
    struct Versions {
        FakeEnd tested;  // the change, or the mixed cluster
        std::optional<FakeEnd> base{};
        std::optional<FakeEnd> old_alone{};  // nullopt: the scenario has no upgrade
        FakeEnd new_alone{};
    };
    explicit FakeCampaign(const Versions& versions) : versions_(versions) {}

    FailureClassifier& classifier() { return classifier_; }
    FailedRun first_failure() const { return failure_in(first_run_); }

    void keep_as_known(FakeEnd end) {
        const FailedRun failed = failure_in(FakeRaft(end, unlucky).original_run());
        const FailureCause cause{.symptoms = {failed.pattern.symptom}};
        classifier_.known().add(kept_, {}, {.cause = cause});
    }

    // Takes one run through the classifier, and returns the word that a summary would have for it.
    std::string classify_first_run() {
        FinishedRun run{.result = first_run_, .scenario = "a.scenario"};
        if (has_failed()) run.failures = {first_failure()};
        classifier_.add(run, *this);
        classifier_.finish(*this);
        EXPECT_EQ(counted_.size(), 1U);
        if (!has_failed()) return classifier_.effects().fixes().empty() ? "nothing" : "fixed";
        if (!counted_.at(0).failures.empty()) return "new";
        const std::map<std::string, std::string> words{{"kept.known_cause", "known"},
                                                       {"base.old", "pre-existing"},
                                                       {"base.unattributed", "inconclusive"}};
        return words.at(counted_.at(0).exemptions.at(0).id);
    }

  private:
    using enum FakeRaft::Luck;
    static constexpr std::uint64_t budget = 24'000'000;

    static FailedRun failure_in(const RunResult& run) {
        const Finding& finding = run.findings.at(0);
        return {.finding = finding,
                .pattern = {finding.id, {}, {"upgrade"}, run.figures.records},
                .is_drawn = false};
    }
    bool has_failed() const { return !first_run_.findings.empty(); }

    std::optional<BaseVariants> for_base() override {
        if (!versions_.base) return std::nullopt;
        return BaseVariants{tested_, base_, budget};
    }
    std::optional<UpgradeVariants> for_upgrade(const FailedRun& /*failed*/) override {
        if (!versions_.old_alone) return std::nullopt;
        return UpgradeVariants{std::make_unique<FakeRaft>(tested_),
                               std::make_unique<FakeRaft>(*versions_.old_alone, lucky),
                               std::make_unique<FakeRaft>(versions_.new_alone, lucky), budget};
    }
    bool is_interrupted() const override { return false; }

    void count_run(ClassifiedRun run) override { counted_.push_back(std::move(run)); }
    void count_failure(const FailedRun& /*failed*/) override {
        ADD_FAILURE() << "the run has only one failure";
    }
    void save_progress() override {}

    Versions versions_;
    FakeRaft tested_{versions_.tested, unlucky};
    RunResult first_run_ = tested_.original_run();
    // A rare failure comes with the first seed in only one of the two versions.
    FakeRaft base_{versions_.base.value_or(FakeEnd()), has_failed() ? lucky : unlucky};
    KeptFailure kept_{.folder = "kept", .entry = Project::Known()};
    FailureClassifier classifier_{*this};
    std::vector<ClassifiedRun> counted_;
};

}  // namespace whitewater::scenarios
