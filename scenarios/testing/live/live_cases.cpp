// The cases of simulate(): the runs of a test's body.
#include <cxxabi.h>
#include <fmt/format.h>

#include <cstdlib>
#include <typeinfo>

#include "scenarios/testing/application/referee.hpp"
#include "scenarios/testing/live/case.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/start.hpp"
#include "scenarios/verdict/findings/crash.hpp"

namespace whitewater::test::detail {

namespace {

// Returns "Bank" for make<my::Bank>(). It makes no object, because a constructor may crash.
std::string class_name_in(const UserCode& code) {
    const char* const symbol = code.options.state_machine.target_type().name();
    const std::unique_ptr<char, void (*)(void*)> function(
        abi::__cxa_demangle(symbol, nullptr, nullptr, nullptr), std::free);
    constexpr std::string_view maker = "test::make<";
    std::string_view type = function == nullptr ? "" : function.get();
    if (!type.contains(maker)) return "StateMachine";
    type.remove_prefix(type.find(maker) + maker.size());
    return scenarios::function_in(type.substr(0, type.find_first_of("<,>")));
}

class LiveCases final : public CaseSource {
  public:
    // Shrinking outlives the body, so all runs get the state machine while this object lives.
    LiveCases(const UserCode& code, const std::function<void(Cluster&)>& body)
        : CaseSource(Author::body), code_(code), body_(body) {
        if (code.options.state_machine)
            testing::run_options().application = [code] { return refereed_applications(code); };
    }
    ~LiveCases() override { testing::run_options().application = nullptr; }
    LiveCases(const LiveCases&) = delete;
    LiveCases& operator=(const LiveCases&) = delete;

    Objection prepare(const SharedByCases& shared) override {
        Result<scenarios::Scenario> start = start_of(code_.options);
        if (!start) return shared.about_test(Objection::Kind::mistake, to_text(start.errors()[0]));
        start_ = std::move(start.value());
        start_.source.file = shared.name;
        if (code_.options.state_machine)
            start_.setup.application = fmt::format("{} in {}", class_name_in(code_), shared.name);
        else if (code_.options.model)
            return shared.about_test(Objection::Kind::mistake,
                                     "Options::model needs a state_machine to compare with");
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
    UserCode code_;
    const std::function<void(Cluster&)>& body_;
    scenarios::Scenario start_;
};

}  // namespace

Cases live_cases(const Options& options, const std::function<void(Cluster&)>& body,
                 Objection (*current_exception)()) {
    return std::make_shared<LiveCases>(UserCode{options, current_exception}, body);
}

}  // namespace whitewater::test::detail
