// Defines the functions of <whitewater/test.hpp> that call GoogleTest and RapidCheck.
#pragma once

#include <gtest/gtest-spi.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/detail/TestListenerAdapter.h>

#include <iostream>
#include <sstream>
#include <whitewater/detail/property_search.hpp>
#include <whitewater/test.hpp>

namespace whitewater::test {

namespace detail {

// Hands GoogleTest's failures to the search, which reports only one in the end.
class Interceptor : public ::testing::ScopedFakeTestPartResultReporter {
  public:
    explicit Interceptor(PropertySearch& search)
        : ScopedFakeTestPartResultReporter(nullptr), search_(search) {}

    void ReportTestPartResult(const ::testing::TestPartResult& part) override {
        if (part.passed()) return;
        search_.object({part.skipped() ? Objection::Kind::skip : Objection::Kind::failure,
                        part.message(), part.file_name() == nullptr ? "" : part.file_name(),
                        part.line_number()});
    }

  private:
    PropertySearch& search_;
};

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

inline std::string name_of_test() {
    const ::testing::TestInfo* info = ::testing::UnitTest::GetInstance()->current_test_info();
    return info == nullptr ? "simulate" : std::string(info->test_suite_name()) + "." + info->name();
}

inline RunningTest running_test(Caller caller) {
    const ::testing::TestInfo* info = ::testing::UnitTest::GetInstance()->current_test_info();
    const std::string name = name_of_test();
    // With --gtest_repeat, only the time tells a test from its repetition.
    const auto start = info == nullptr ? 0 : info->result()->start_timestamp();
    static RunningTest test;
    static ::testing::TimeInMillis previous_start = 0;
    const bool is_further_call = name == test.name && start == previous_start;
    previous_start = start;
    test = {name,
            is_further_call ? test.ordinal + 1 : 1,
            caller.file,
            caller.line,
            rc::detail::configToMinimalString(rc::detail::configuration()),
            [] { return "--gtest_filter=" + name_of_test(); },
            current_exception};
    return test;
}

inline rc::detail::TestResult run_cases(PropertySearch& search, const Options& options,
                                        const std::function<void(Cluster&)>& body,
                                        const std::string& id) {
    rc::detail::Property property = rc::detail::toProperty([&] {
        // A smaller seed would be no simpler.
        const std::uint32_t seed =
            *rc::gen::noShrink(rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<unsigned>()));
        const Objection result = search.run_case(options.seed.value_or(seed), body);
        if (result.kind == Objection::Kind::discard)
            return rc::detail::CaseResult(rc::detail::CaseResult::Type::Discard, result.message);
        return rc::detail::toCaseResult(result.kind == Objection::Kind::none);
    });
    rc::detail::TestParams params = rc::detail::configuration().testParams;
    if (options.seed) {
        params.seed = *options.seed;
        params.maxSuccess = 1;
        property = rc::gen::resize(params.maxSize, property);  // a first case has empty lists
    }
    const Interceptor interceptor(search);
    rc::detail::TestListenerAdapter silent;
    return checkProperty(property, {id, id}, params, silent, rc::detail::configuration().reproduce);
}

inline SmallestCase smallest_case(const rc::detail::TestResult& result, const std::string& id) {
    rc::detail::FailureResult failure;
    if (!result.match(failure)) return {};
    rc::detail::Configuration only_this = rc::detail::configuration();
    only_this.reproduce = {{id, failure.reproduce}};
    SmallestCase smallest{rc::detail::configToMinimalString(only_this), ""};
    for (std::size_t i = 1; i < failure.counterExample.size(); ++i)  // the first one is the seed
        smallest.values += failure.counterExample[i].second + "\n";
    return smallest;
}

}  // namespace detail

inline void simulate(const Options& options, const std::function<void(Cluster&)>& body,
                     Caller caller) {
    const detail::RunningTest test = detail::running_test(caller);
    const std::string id = test.name + "#" + std::to_string(test.ordinal);
    detail::PropertySearch search(options, test);
    const rc::detail::TestResult result = detail::run_cases(search, options, body, id);
    const detail::Objection objection = search.conclude(detail::smallest_case(result, id));
    if (objection.kind == detail::Objection::Kind::skip) GTEST_SKIP() << objection.message;
    if (objection.kind != detail::Objection::Kind::none) {
        ADD_FAILURE_AT(objection.file.c_str(), objection.line) << objection.message;
        return;
    }
    std::ostringstream message;
    printResultMessage(result, message);
    // RapidCheck also calls it an error if a case that it should reproduce passes. That is a fix.
    if (result.is<rc::detail::GaveUpResult>())
        ADD_FAILURE_AT(caller.file, caller.line) << message.str();
    rc::detail::SuccessResult success{};
    if (result.match(success) && !success.distribution.empty())  // the statistics of RC_TAG
        std::cout << message.str() << '\n';
}

template <class Item>
rc::Gen<std::vector<Item>> outages(Duration max_duration) {
    const auto outage = rc::gen::exec([max_duration] {
        const auto up_to = [](std::int64_t most) {
            return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange<std::int64_t>(0, most + 1));
        };
        const std::int64_t longest_ms = std::max<std::int64_t>(max_duration.count() / 1000, 1);
        return Item{static_cast<Outage::Kind>(up_to(3)), static_cast<Outage::Target>(up_to(1)),
                    std::chrono::milliseconds(up_to(1000)),
                    std::chrono::milliseconds(1 + up_to(longest_ms - 1))};
    });
    return rc::gen::withSize([outage](int size) {
        const int most = std::min(size, rc::kNominalSize) / 5;
        return rc::gen::resize(most, rc::gen::container<std::vector<Item>>(outage));
    });
}

}  // namespace whitewater::test
