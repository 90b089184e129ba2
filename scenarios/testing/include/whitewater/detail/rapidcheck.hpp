// Lets RapidCheck draw and shrink the cases of the engine. This is no public interface.
#pragma once

#include <rapidcheck.h>
#include <rapidcheck/detail/TestListenerAdapter.h>

#include <cstdlib>
#include <iostream>
#include <optional>
#include <sstream>
#include <whitewater/detail/property_search.hpp>

namespace whitewater::test::detail {

// RC_ASSERT, RC_PRE, and RC_SUCCEED all throw.
inline Objection current_exception() {
    using Type = rc::detail::CaseResult::Type;
    try {
        throw;
    } catch (const rc::detail::CaseResult& result) {
        if (result.type == Type::Success) return {};
        const bool has_failed = result.type == Type::Failure;
        return {has_failed ? Objection::Kind::failure : Objection::Kind::discard,
                result.description};
    } catch (const rc::GenerationFailure& failure) {
        return {Objection::Kind::discard, failure.what()};
    } catch (const std::exception& error) {
        return {Objection::Kind::failure, std::string("the test has thrown: ") + error.what()};
    } catch (...) {
        return {Objection::Kind::failure, "the test has thrown an unknown exception"};
    }
}

// Gives each `*generator` of a case its shrunk value at once. RapidCheck itself would reach that by
// running every larger case on the way, and a debugger would stop in the first of those.
//
// Each step of the path numbers the shrinks of all values in the order of their draws, from the
// value that the previous step has shrunk. So [1, 5] takes shrink 1 of the first value and, if that
// has two shrinks of its own, shrink 3 of the second.
class ShrunkValues final : public rc::gen::detail::GenerationHandler {
  public:
    using Current = rc::detail::ImplicitParam<rc::gen::detail::param::CurrentHandler>;

    explicit ShrunkValues(std::vector<std::size_t> path) : path_(std::move(path)) {}

    rc::detail::Any onGenerate(const rc::Gen<rc::detail::Any>& gen) override {
        return outer_->onGenerate(
            [&](const rc::Random& random, int size) { return follow_path(gen(random, size)); });
    }

  private:
    using Value = rc::Shrinkable<rc::detail::Any>;

    Value follow_path(Value value) {
        for (; step_ < path_.size(); ++step_) {
            rc::Seq<Value> shrinks = value.shrinks();
            rc::Maybe<Value> shrink = shrinks.next();
            for (; shrink && path_[step_] > 0; --path_[step_]) shrink = shrinks.next();
            if (!shrink) break;
            value = *shrink;
        }
        return value;
    }

    GenerationHandler* outer_ = Current::value();
    std::vector<std::size_t> path_;
    std::size_t step_ = 0;
    Current is_current_{this};
};

// WHITEWATER_CASE works like `reproduce` in RC_PARAMS, which would also switch off a property of
// RapidCheck around the search.
inline rc::detail::Configuration configuration() {
    const char* const one_case = std::getenv("WHITEWATER_CASE");
    return rc::detail::configFromString(one_case == nullptr ? "" : one_case,
                                        rc::detail::configuration());
}

inline rc::detail::TestResult run_cases(PropertySearch& search, rc::detail::Configuration config,
                                        std::optional<std::uint64_t> only_seed) {
    using rc::detail::CaseResult;
    std::vector<std::size_t> path;
    if (config.reproduce.contains(search.id())) path.swap(config.reproduce[search.id()].shrinkPath);
    rc::detail::Property property = rc::detail::toProperty([&] {
        const ShrunkValues values(path);
        // A smaller seed would be no simpler.
        const std::uint32_t seed =
            *rc::gen::noShrink(rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<unsigned>()));
        const Objection result = search.run_case(only_seed.value_or(seed));
        if (result.kind == Objection::Kind::discard)
            return CaseResult(CaseResult::Type::Discard, result.message);
        const bool has_passed = result.kind == Objection::Kind::none;
        return CaseResult(has_passed ? CaseResult::Type::Success : CaseResult::Type::Failure);
    });
    if (only_seed) {
        config.testParams.seed = *only_seed;
        config.testParams.maxSuccess = 1;
        // A first case has empty lists.
        property = rc::gen::resize(config.testParams.maxSize, property);
    }
    rc::detail::TestListenerAdapter silent;
    rc::detail::TestResult result = checkProperty(property, {search.id(), search.id()},
                                                  config.testParams, silent, config.reproduce);
    if (result.is<rc::detail::FailureResult>() && !config.reproduce.empty())
        result.get<rc::detail::FailureResult>().reproduce.shrinkPath = path;
    return result;
}

inline SearchEnd end_of(const rc::detail::TestResult& result, const std::string& id) {
    std::ostringstream message;
    printResultMessage(result, message);
    if (result.is<rc::detail::SuccessResult>()) {
        const bool has_tags = !result.get<rc::detail::SuccessResult>().distribution.empty();
        if (has_tags) std::cout << message.str() << '\n';
        return {};
    }
    // RapidCheck calls it an error if a case that it should reproduce passes, but that is a fix.
    if (result.is<rc::detail::Error>()) return {};
    if (!result.is<rc::detail::FailureResult>()) return {message.str()};
    const auto& failure = result.get<rc::detail::FailureResult>();
    rc::detail::Configuration only_this;
    only_this.reproduce = {{id, failure.reproduce}};
    SearchEnd end{message.str(), configToMinimalString(only_this), "", failure.description};
    for (std::size_t i = 1; i < failure.counterExample.size(); ++i)  // the first one is the seed
        end.values += failure.counterExample[i].second + "\n";
    return end;
}

// Runs a whole test, and returns its result. `test` needs only its caller and name.
inline Objection search_with_rapidcheck(RunningTest test, Cases cases,
                                        std::optional<std::uint64_t> only_seed = {}) {
    const rc::detail::Configuration config = configuration();
    test.rapidcheck_params = configToMinimalString(rc::detail::configuration());
    if (!config.reproduce.empty()) test.wanted_case = config.reproduce.begin()->first;
    test.shrinks = !config.testParams.disableShrinking;
    test.is_inside_property =
        ShrunkValues::Current::value() != rc::gen::detail::param::CurrentHandler::defaultValue();
    test.current_exception = current_exception;
    const std::unique_ptr<PropertySearch> search = begin_search(std::move(test), std::move(cases));
    if (!search->wants_cases()) return search->conclude({});
    return search->conclude(end_of(run_cases(*search, config, only_seed), search->id()));
}

}  // namespace whitewater::test::detail
