// Removes the options of steps, and rounds their times and amounts.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "kv/cluster/workload.hpp"
#include "scenarios/language/fault_selectors.hpp"
#include "scenarios/shrink/simpler.hpp"

namespace whitewater::scenarios {

namespace {

// Returns simpler durations: zero, rounder ones near `d`, or shorter ones that are as round.
std::vector<Duration> rounder(Duration d) {
    std::vector<Duration> simpler;
    if (d > Duration{}) simpler.push_back({});
    for (const std::int64_t unit : {1'000'000, 100'000, 10'000, 1'000, 100}) {
        const Duration down{d.us - d.us % unit};
        if (down == d) {
            const Duration half{d.us / 2 / unit * unit};
            if (half > Duration{}) simpler.push_back(half);
            if (d - Duration{unit} > half) simpler.push_back(d - Duration{unit});
            break;  // other shorter durations are less round
        }
        if (down > Duration{}) simpler.push_back(down);
        simpler.push_back(down + Duration{unit});
    }
    return simpler;
}

// Rounds the amounts of a fault towards zero, but not to zero.
template <class... Faults>
void round_amounts(std::variant<Faults...>& fault, std::int64_t unit) {
    const auto rounded = [unit](std::int64_t n) { return n / unit == 0 ? n : n / unit * unit; };
    const auto round_each = [&](auto& one) {
        if constexpr (requires { one.by; }) one.by = Duration{rounded(one.by.value().us)};
        if constexpr (requires { one.rate; }) one.rate = Ratio{rounded(one.rate.value().ppm)};
        if constexpr (requires { one.share; }) one.share = Ratio{rounded(one.share.value().ppm)};
    };
    std::visit(round_each, fault);
}

bool is_repair(const FaultStep& step) {
    const auto* on = std::get_if<OnMachines>(&step.fault);
    return on != nullptr && (std::holds_alternative<Restart>(on->fault) ||
                             std::holds_alternative<Resume>(on->fault));
}

// Collects variants of one step.
class StepVariants {
  public:
    StepVariants(const Draft& draft, std::size_t step) : draft_(draft), step_(step) {}

    std::vector<Draft> drafts() { return std::move(drafts_); }

    // Simplifies each kind of step that has something to simplify.
    void simplify(const FaultStep& fault) {
        if (fault.lasting) change<FaultStep>([](FaultStep& f) { f.lasting.reset(); });
        if (fault.is_precaution && !is_repair(fault))
            change<FaultStep>([](FaultStep& f) { f.is_precaution = false; });
        simplify_nodes(fault);
        if (const auto* on = std::get_if<OnMachines>(&fault.fault))
            if (const auto* crash = std::get_if<Crash>(&on->fault)) simplify_crash(*crash);
        if (const auto* on = std::get_if<OnLinks>(&fault.fault)) simplify_links(*on);
        if (const auto* partition = std::get_if<Partition>(&fault.fault))
            for (const Selector& group : partition->groups)
                if (group.items.size() == 1) become(Isolate{group, std::nullopt});
    }
    void simplify(const ClientOperation& operation) {
        if (operation.via) change<ClientOperation>([](ClientOperation& o) { o.via.reset(); });
        if (operation.kind != OperationKind::put && operation.kind != OperationKind::get)
            change<ClientOperation>([](ClientOperation& o) {
                o.kind = OperationKind::put;
                o.expected.clear();
                if (o.value.empty()) o.value = std::string(1, '0');
            });
    }
    void simplify(const Administration& request) {
        if (request.lasting) change<Administration>([](Administration& r) { r.lasting.reset(); });
    }
    void simplify(const Elect& elect) {
        if (elect.within) change<Elect>([](Elect& e) { e.within.reset(); });
    }
    void simplify(const Load& load) {
        if (load.is_precaution) change<Load>([](Load& l) { l.is_precaution = false; });
        if (load.keys > 1) change<Load>([](Load& l) { l.keys = 1; });
        if (load.mix.size() > 1)
            for (std::size_t i = 0; i < load.mix.size(); ++i)
                change<Load>([i](Load& l) {
                    const Ratio share = l.mix[i].share;
                    l.mix.erase(l.mix.begin() + static_cast<std::ptrdiff_t>(i));
                    l.mix.front().share.ppm += share.ppm;
                });
    }
    void simplify(const Chaos& chaos) {
        if (chaos.clauses.size() > 1)
            for (std::size_t i = 0; i < chaos.clauses.size(); ++i)
                change<Chaos>([i](Chaos& c) {
                    c.clauses.erase(c.clauses.begin() + static_cast<std::ptrdiff_t>(i));
                });
    }
    template <class Other>
    void simplify(const Other&) {}

    // Rounds everything that has an amount.
    void round(const FaultStep& fault) {
        if (fault.lasting)
            for (const Duration lasting : rounder(*fault.lasting))
                if (lasting > Duration{})
                    change<FaultStep>([lasting](FaultStep& f) { f.lasting = lasting; });
        if (const auto* on = std::get_if<OnMachines>(&fault.fault))
            round_fault<OnMachines>(on->fault);
        if (const auto* on = std::get_if<OnLinks>(&fault.fault)) round_fault<OnLinks>(on->fault);
    }
    void round(const Chaos& chaos) { shorten(chaos); }
    void round(const Load& load) { shorten(load); }
    void round(const Administration& request) { shorten(request); }
    template <class Other>
    void round(const Other&) {}

  private:
    template <class Kind>
    void shorten(const Kind& step) {
        const std::optional<Duration> before = step.lasting;
        for (const Duration lasting : rounder(before.value_or(Duration{})))
            if (lasting > Duration{} && lasting < before)
                change<Kind>([lasting](Kind& shorter) { shorter.lasting = lasting; });
    }
    // Adds a draft in which `edit` has changed the step.
    template <class Kind, class Edit>
    void change(Edit edit) {
        drafts_.push_back(draft_);
        edit(std::get<Kind>(drafts_.back().steps[step_].action));
    }
    template <class Fault>
    void become(Fault fault) {
        change<FaultStep>([&fault](FaultStep& f) { f.fault = std::move(fault); });
    }

    void simplify_nodes(const FaultStep& fault) {
        const std::vector<const Selector*> selectors = selectors_of(fault);
        for (std::size_t s = 0; s < selectors.size(); ++s)
            for (std::size_t i = 0;
                 selectors[s]->items.size() > 1 && i < selectors[s]->items.size(); ++i)
                change<FaultStep>([s, i](FaultStep& f) {
                    std::vector<SelectorItem>& items = selectors_of(f)[s]->items;
                    items.erase(items.begin() + static_cast<std::ptrdiff_t>(i));
                });
    }
    void simplify_crash(const Crash& crash) {
        const auto edit = [this](auto simplified) {
            change<FaultStep>([&simplified](FaultStep& f) {
                simplified(std::get<Crash>(std::get<OnMachines>(f.fault).fault));
            });
        };
        if (crash.at) edit([](Crash& c) { c.at.reset(); });
        if (crash.style) edit([](Crash& c) { c.style.reset(); });
    }
    void simplify_links(const OnLinks& on) {
        const bool is_one_node = on.links.from.items.size() == 1;
        if (std::holds_alternative<Cut>(on.fault) && is_one_node)
            become(Isolate{on.links.from, std::nullopt});
        const auto* rule = std::get_if<MessageRule>(&on.fault);
        if (rule != nullptr && rule->share != Range<Ratio>(Ratio::percent(100)))
            change<FaultStep>([](FaultStep& f) {
                std::get<MessageRule>(std::get<OnLinks>(f.fault).fault).share = Ratio::percent(100);
            });
    }

    template <class On, class Fault>
    void round_fault(const Fault& fault) {
        for (const std::int64_t unit : {100'000, 10'000, 1'000, 100}) {
            Fault rounder_fault = fault;
            round_amounts(rounder_fault, unit);
            if (!(rounder_fault == fault))
                change<FaultStep>(
                    [&](FaultStep& f) { std::get<On>(f.fault).fault = rounder_fault; });
        }
    }

    const Draft& draft_;
    std::size_t step_;
    std::vector<Draft> drafts_;
};

}  // namespace

std::vector<Draft> with_simpler_step(const Draft& draft, std::size_t step) {
    StepVariants variants(draft, step);
    std::visit([&variants](const auto& action) { variants.simplify(action); },
               draft.steps[step].action);
    return variants.drafts();
}

std::vector<Draft> with_rounder_times(const Draft& draft, std::size_t step) {
    std::vector<Draft> drafts;
    const bool is_rest = step == draft.steps.size();
    for (const Duration pause : rounder(is_rest ? draft.rest : draft.steps[step].after)) {
        drafts.push_back(draft);
        (is_rest ? drafts.back().rest : drafts.back().steps[step].after) = pause;
    }
    if (is_rest) return drafts;
    StepVariants variants(draft, step);
    std::visit([&variants](const auto& action) { variants.round(action); },
               draft.steps[step].action);
    for (Draft& variant : variants.drafts()) drafts.push_back(std::move(variant));
    return drafts;
}

std::vector<Draft> with_plain_values(const Draft& draft) {
    std::vector<Draft> drafts;
    std::map<std::string, std::string> names;
    Draft plain = draft;
    for (Draft::TimedStep& step : plain.steps) {
        auto* operation = std::get_if<ClientOperation>(&step.action);
        if (operation == nullptr) continue;
        for (std::string* value : {&operation->expected, &operation->value}) {
            if (value->empty()) continue;
            const auto [name, is_new] = names.try_emplace(*value, std::to_string(names.size() + 1));
            if (*value == name->second) continue;
            *value = name->second;
            drafts.push_back(plain);
        }
    }
    std::reverse(drafts.begin(), drafts.end());  // the one with all values comes first
    return drafts;
}

std::vector<Draft> with_plain_keys(const Draft& draft) {
    std::map<std::string, std::string> names;
    Draft plain = draft;
    bool is_changed = false;
    for (Draft::TimedStep& step : plain.steps) {
        auto* operation = std::get_if<ClientOperation>(&step.action);
        if (operation == nullptr) continue;
        const auto name = names.try_emplace(operation->key, kv::key_name(names.size() + 1)).first;
        is_changed = is_changed || operation->key != name->second;
        operation->key = name->second;
    }
    if (!is_changed) return {};
    return {plain};
}

Draft with_cautious_repairs(Draft draft) {
    for (Draft::TimedStep& step : draft.steps)
        if (auto* fault = std::get_if<FaultStep>(&step.action); fault && is_repair(*fault))
            fault->is_precaution = true;
    return draft;
}

std::vector<Draft> without_caution(const Draft& draft, std::size_t step) {
    const auto* fault = std::get_if<FaultStep>(&draft.steps[step].action);
    if (fault == nullptr || !fault->is_precaution) return {};
    Draft plain = draft;
    std::get<FaultStep>(plain.steps[step].action).is_precaution = false;
    return {plain, without_steps(draft, step, step + 1)};
}

std::vector<Draft> with_leader_first(const Draft& draft) {
    if (draft.steps.empty() || draft.steps.front().after == Duration{}) return {};
    Draft readable = draft;
    readable.steps.front().after = {};
    const Await leader{{HasLeader{}, {}}, {}, seconds(5)};
    readable.steps.insert(readable.steps.begin(), Draft::TimedStep{{}, leader});
    return {readable};
}

}  // namespace whitewater::scenarios
