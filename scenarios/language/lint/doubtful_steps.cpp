// Finds steps that contradict earlier ones: about time, and about which nodes are cut off.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>

#include "scenarios/language/lint/warnings.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/step_queries.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

// Follows the time of the steps. Waits are exact, and all other steps may take no time.
class Schedule {
  public:
    Schedule(const Scenario& scenario, std::vector<Warning>& found)
        : setup_(scenario.setup), found_(found) {}

    void follow(const Step& step) {
        if (step.depth > 0) load_left_ = {};  // it is unknown how long the other rounds take
        if (const auto* wait = std::get_if<Wait>(&step.action)) pass(wait->lasting, step);
        if (const auto* at = std::get_if<At>(&step.action)) follow(*at, step);
        if (const auto* watch = std::get_if<Watch>(&step.action))
            pass(watch->lasting.value_or(Duration{}), step);
        if (const auto* await = std::get_if<Await>(&step.action)) follow(*await, step);
        if (const auto* operation = std::get_if<ClientOperation>(&step.action))
            if (!operation->outcomes.empty()) shorten_load(setup_.timeout);
        if (const auto* load = std::get_if<Load>(&step.action))
            load_left_ = std::max(load_left_, load->lasting.value_or(Duration{}));
        const bool may_take_long = std::holds_alternative<Elect>(step.action);
        if (std::holds_alternative<StopLoad>(step.action) || may_take_long) load_left_ = {};
    }

  private:
    void follow(const At& at, const Step& step) {
        load_left_ = {};  // it is unknown how long this waits
        if (!at.base.empty()) return;
        const Duration time = at.time - Time{};
        if (time < now_)
            found_.push_back(
                {step.at, fmt::format("this time has passed already, because the steps "
                                      "before take at least {}",
                                      to_text(now_))});
        pass(std::max(time, now_) - now_, step);
    }

    void follow(const Await& await, const Step& step) {
        if (std::holds_alternative<LoadDone>(await.condition.test) && load_left_ > await.within)
            found_.push_back(
                {step.at, fmt::format("the load runs for at least {} more, so it can't be done "
                                      "within {}",
                                      to_text(load_left_), to_text(await.within))});
        shorten_load(await.within);
    }

    void pass(Duration time, const Step& step) {
        const bool was_in_time = now_ <= setup_.limit;
        now_ = now_ + time;
        shorten_load(time);
        if (was_in_time && now_ > setup_.limit)
            found_.push_back(
                {step.at, fmt::format("the steps up to here take at least {}, but the "
                                      "limit is {}; write 'limit {}' in the setup",
                                      to_text(now_), to_text(setup_.limit),
                                      to_text(std::min(now_ + setup_.limit, longest_duration)))});
    }

    void shorten_load(Duration most) { load_left_ = std::max(load_left_ - most, Duration{}); }

    const Setup& setup_;
    std::vector<Warning>& found_;
    Duration now_;        // at least
    Duration load_left_;  // how long a load will still run, at least
};

// Follows which nodes are cut off.
class Partitions {
  public:
    explicit Partitions(std::vector<Warning>& found) : found_(found) {}

    void follow(const Step& step) {
        if (const auto* let = std::get_if<Let>(&step.action))
            if (const auto* nodes = std::get_if<Selector>(&let->value)) check_rest({nodes}, step);
        if (const auto* fault = std::get_if<FaultStep>(&step.action))
            std::visit([&](const auto& one) { follow(one, selectors_of(*fault), step); },
                       fault->fault);
    }

  private:
    using Names = std::set<std::string>;
    using Selectors = std::vector<const Selector*>;

    // The line that isolated nodes, and what it calls them.
    // For a partition with a `rest`, these are its line and the other nodes that it names.
    struct InForce {
        int line = 0;
        Names named;
    };

    static bool has_rest(const Selectors& selectors) {
        return std::ranges::any_of(selectors, [](const Selector* selector) {
            return std::ranges::contains(selector->items, Pick::rest, &SelectorItem::pick);
        });
    }

    // Returns the words for nodes in a line, except `rest`.
    static Names names_in(const Selectors& selectors) {
        Names names;
        for (const Selector* selector : selectors)
            for (const auto* items : {&selector->items, &selector->except})
                for (const SelectorItem& item : *items)
                    if (item.pick != Pick::rest) names.insert(print_selector({{item}, {}, {}}));
        return names;
    }

    void follow(const Heal&, const Selectors&, const Step&) {
        isolated_.reset();
        partitioned_.reset();
    }
    void follow(const Isolate& isolate, const Selectors& selectors, const Step& step) {
        check_rest(selectors, step);
        const bool is_about_clients = std::ranges::any_of(
            isolate.who.items, [](const auto& item) { return is_client(item.node); });
        if (!isolate.from && !is_about_clients)
            isolated_ = InForce{step.at.line, names_in({&isolate.who})};
    }
    void follow(const Partition&, const Selectors& groups, const Step& step) {
        const bool is_alone =
            isolated_ && std::ranges::any_of(groups, [this](auto* group) {
                return names_in({group}) == isolated_->named && !has_rest({group});
            });
        if (!is_alone) check_isolation(step);
        partitioned_.reset();
        if (has_rest(groups)) partitioned_ = InForce{step.at.line, names_in(groups)};
    }
    void follow(const Bridge&, const Selectors&, const Step& step) {
        check_isolation(step);
        partitioned_.reset();
    }
    template <class OnLinksOrMachines>
    void follow(const OnLinksOrMachines&, const Selectors& nodes, const Step& step) {
        check_rest(nodes, step);
    }
    void follow(const Release&, const Selectors&, const Step&) {}

    // People expect that a partition replaces an isolation, because it replaces a partition.
    void check_isolation(const Step& step) {
        if (!isolated_) return;
        found_.push_back(
            {step.at, fmt::format("the isolation on line {} stays in force; to end it, "
                                  "write 'heal' above this line",
                                  isolated_->line)});
    }

    // People expect that `rest` means the group of that name in the last partition.
    void check_rest(const Selectors& selectors, const Step& step) {
        if (!partitioned_ || !has_rest(selectors) || names_in(selectors) == partitioned_->named)
            return;
        found_.push_back(
            {step.at, fmt::format("'rest' means all nodes that this line doesn't name, "
                                  "not the group on line {}; name that group with 'let'",
                                  partitioned_->line)});
    }

    std::vector<Warning>& found_;
    std::optional<InForce> isolated_;
    std::optional<InForce> partitioned_;
};

// A watch without `for` ends with the steps. That is at once, unless something is still running.
void check_last_watch(const std::vector<Step>& steps, std::vector<Warning>& found) {
    const auto* watch = steps.empty() ? nullptr : std::get_if<Watch>(&steps.back().action);
    if (watch == nullptr || watch->lasting || steps.back().depth > 0) return;
    for (const Step& step : steps) {
        const auto* operation = std::get_if<ClientOperation>(&step.action);
        if (std::holds_alternative<Load>(step.action) ||
            std::holds_alternative<Chaos>(step.action) ||
            (operation != nullptr && operation->outcomes.empty()))
            return;
    }
    found.push_back(
        {steps.back().at, "the steps end here, so this watches for no time; add 'for 1s'"});
}

}  // namespace

std::vector<Warning> doubtful_steps(const Scenario& scenario) {
    std::vector<Warning> found;
    Schedule schedule(scenario, found);
    Partitions partitions(found);
    for (const Step& step : scenario.steps) {
        schedule.follow(step);
        partitions.follow(step);
    }
    check_last_watch(scenario.steps, found);
    return found;
}

std::vector<Diagnostic> warnings_about(const Scenario& scenario) {
    constexpr std::size_t most_warnings = 20;
    constexpr std::size_t longest_warning = 400;  // bytes; it may quote a long value
    std::vector<Warning> found;
    for (const auto part : {doubtful_words, doubtful_settings, doubtful_steps})
        if (part != doubtful_steps || !scenario.setup.is_lenient)
            found.append_range(part(scenario));
    std::ranges::stable_sort(
        found, [](const Warning& a, const Warning& b) { return a.at.line < b.at.line; });
    if (found.size() > most_warnings + 1) {
        found[most_warnings] = {{}, fmt::format("and {} more", found.size() - most_warnings)};
        found.resize(most_warnings + 1);
    }
    std::vector<Diagnostic> warnings;
    warnings.reserve(found.size());
    for (const Warning& warning : found)
        warnings.push_back(diagnostic_at(
            scenario, warning.at,
            fmt::format("warning: {}", utf8_prefix(warning.message, longest_warning))));
    return warnings;
}

}  // namespace whitewater::scenarios
