// The cases of simulate(): the runs of a test's body.
#include <cxxabi.h>
#include <fmt/format.h>

#include <cstdlib>
#include <optional>
#include <set>

#include "scenarios/testing/application/referee.hpp"
#include "scenarios/testing/live/case.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/start.hpp"
#include "sim/base/activity.hpp"

namespace whitewater::test::detail {

namespace {

// Returns "Bank" for make<my::Bank>(). It makes no object, because a constructor may crash.
std::string class_name_in(const MachineFactory& factory) {
    if (factory.type == nullptr) return "StateMachine";
    const std::unique_ptr<char, void (*)(void*)> demangled(
        abi::__cxa_demangle(factory.type->name(), nullptr, nullptr, nullptr), std::free);
    std::string_view name = demangled == nullptr ? "StateMachine" : demangled.get();
    name = name.substr(0, name.find('<'));
    return std::string(name.substr(name.rfind(':') + 1));
}

// Returns what is wrong with the options for a service, or "".
std::string_view mistake_in(const Options& options) {
    if (!options.state_machine && (options.model || options.upgrade_from))
        return "Options::model or upgrade_from needs a state_machine to compare with";
    if (!options.upgrade_from && (options.is_new_command || options.can_downgrade))
        return "Options::is_new_command or can_downgrade needs the old version in upgrade_from";
    if (options.state_machine.declares_equality && options.state_machine.equals == nullptr)
        return "your state machine's == isn't const, or it is deleted because a member or a base "
               "has no ==; make it usable, or override digest()";
    if (options.state_machine && !options.uses_real_clock && !can_show_time())
        return "the linker has hidden Whitewater's clock functions, so the test can't tell if your "
               "state machine reads the clock; link without --exclude-libs or a version script, or "
               "set Options::uses_real_clock";
    return "";
}

class LiveCases final : public CaseSource {
  public:
    // Shrinking outlives the body, so all runs get the state machine while this object lives.
    LiveCases(const UserCode& code, const std::function<void(Cluster&)>& body)
        : CaseSource(Author::body), options_(code.options), service_(code), body_(body) {
        if (options_.state_machine)
            testing::run_options().application = [this] { return refereed_applications(service_); };
    }
    ~LiveCases() override { testing::run_options().application = nullptr; }
    LiveCases(const LiveCases&) = delete;
    LiveCases& operator=(const LiveCases&) = delete;

    Objection prepare(const SharedByCases& shared) override {
        Result<scenarios::Scenario> start = start_of(options_);
        if (!start) return shared.mistake(to_text(start.errors()[0]));
        if (const std::string_view mistake = mistake_in(options_); !mistake.empty())
            return shared.mistake(std::string(mistake));
        start_ = std::move(*start);
        start_.source.file = shared.name;
        if (options_.state_machine)
            start_.setup.application =
                fmt::format("{} in {}", class_name_in(options_.state_machine), shared.name);
        const std::string obstacle = testing::run_options().raft.obstacle(start_);
        if (obstacle.empty()) return {};
        return {kind_of_obstacle(start_), obstacle, shared.caller.file, shared.caller.line};
    }

    // The case is destroyed before this returns, because only one cluster may exist at a time.
    CaseEnd run(std::uint64_t seed, SharedByCases& shared) override {
        start_.setup.seed = seed;
        // Only twins can tell that a call has changed the state, so a sample might miss it.
        service_.sampler.is_on = shared.is_searching && !lacks_change_;
        activity() = {.seed = seed, .is_simulating = true};
        std::optional<Case> live(std::in_place, start_, shared);
        CaseEnd end;
        with_assertions_to([&live](Objection objection) { live->object(std::move(objection)); },
                           [&] { end = live->run(body_); });
        const std::optional<std::set<std::string>> workload = live->background().take_commands();
        live.reset();
        service_.sampler.is_on = false;
        if (options_.state_machine) note_evidence(workload, shared);
        return end;
    }

    const CallReport* call_report() const override {
        return options_.state_machine ? &service_ : nullptr;
    }

  private:
    // A body that makes its calls itself sees their answers, and so does a model. But nobody would
    // notice that each command of a workload is rejected for a typing mistake.
    void note_evidence(const std::optional<std::set<std::string>>& workload,
                       SharedByCases& shared) {
        const auto goal = [&shared](const char* words, const char* remedy) -> Goal& {
            return shared.goals.try_emplace(words, Goal{shared.caller, remedy}).first->second;
        };
        goal("vacuous: a call reached your state machine",
             "; use Client::call(), or pass commands to start_workload()")
            .is_reached_in_this_case = !service_.log.empty();
        if (options_.upgrade_from)
            goal("vacuous: a call reached your state machine's old version",
                 "; is_new_command must be false for its commands")
                .is_reached_in_this_case = std::exchange(service_.has_run_old_version, false);
        if (workload && !options_.model) {
            Goal& change = goal("vacuous: a command of start_workload() changed the state",
                                "; check that your state machine accepts them, or add a model");
            for (const ServiceCall& call : service_.log)
                if (call.has_changed_state && workload->contains(call.command))
                    change.is_reached_in_this_case = true;
            lacks_change_ = !change.is_reached && !change.is_reached_in_this_case;
        }
        if (const Sampler& sampler = service_.sampler; sampler.chosen < sampler.calls)
            shared.remarks = fmt::format(
                "  the state is large, so snapshots and clocks were checked at {} of {} calls\n",
                sampler.chosen, sampler.calls);
    }

    const Options& options_;
    TestedService service_;
    const std::function<void(Cluster&)>& body_;
    scenarios::Scenario start_;
    bool lacks_change_ = false;
};

}  // namespace

Cases live_cases(const Options& options, const std::function<void(Cluster&)>& body,
                 Objection (*current_exception)()) {
    return std::make_shared<LiveCases>(UserCode{options, current_exception}, body);
}

}  // namespace whitewater::test::detail
