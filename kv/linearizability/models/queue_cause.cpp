// Explains how a queue or a stack returned a value that it did not hold, one value too often, or
// values in the wrong order.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/models/causes.hpp"

namespace whitewater::linearizability {
namespace {

// The words for a queue, and those for a stack.
struct Words {
    std::string_view in, out;
    std::string_view put_in, taken_out;
};
constexpr Words of_queue = {"enqueue", "dequeue", "enqueued", "dequeued"};
constexpr Words of_stack = {"push", "pop", "pushed", "popped"};

class ContainerCause {
  public:
    ContainerCause(const Log& log, const Core& core, const Words& words,
                   const ShouldStop& should_stop)
        : log_(log), words_(words), should_stop_(should_stop), object_(log, core) {}

    Cause cause() const {
        if (const Logged* excess = first_excess()) {
            Cause cause = never_put_in(*excess);
            return cause.empty() ? taken_out_too_often(*excess) : cause;
        }
        for (const Logged* out : object_.core) {
            if (out->f != words_.out) continue;
            for (const auto attempt :
                 {&ContainerCause::never_put_in, &ContainerCause::taken_out_too_often,
                  &ContainerCause::found_nothing, &ContainerCause::out_of_turn}) {
                if (must_stop(should_stop_)) return {};
                Cause cause = (this->*attempt)(*out);
                if (!cause.empty()) return cause;
            }
        }
        return {};
    }

  private:
    bool puts_in(const Logged& logged, std::string_view value) const {
        return logged.f == words_.in && to_text(logged.argument) == value;
    }
    bool takes_out(const Logged& logged, std::string_view value) const {
        return logged.f == words_.out && is_answered(logged) && to_text(logged.result) == value;
    }
    std::size_t times_put_in(std::string_view value, Position before) const {
        std::size_t times = 0;
        for (const Logged* each : object_.all)
            times += puts_in(*each, value) && each->called < before;
        return times;
    }

    Cause never_put_in(const Logged& out) const {
        if (out.result.is_nil() || times_put_in(to_text(out.result), out.ended) > 0) return {};
        const auto puts_it_in = [&](const Logged& other) {
            return other.key == out.key && puts_in(other, to_text(out.result));
        };
        Cause cause = cause_about(
            log_,
            fmt::format("{}, but nobody had called {} with {} by then{}", answer_text(out),
                        words_.in, short_text(out.result), except_a_failure(log_, out, puts_it_in)),
            {&out});
        cause.is_whole = true;
        return cause;
    }

    Cause taken_out_too_often(const Logged& out) const {
        if (out.result.is_nil()) return {};
        const std::string value = to_text(out.result);
        const Logged* earlier = nullptr;
        std::size_t times = 1;
        for (const Logged* each : object_.all) {
            if (each == &out || !takes_out(*each, value) || each->ended > out.ended) continue;
            ++times;
            earlier = each;
        }
        const std::size_t put_in = times_put_in(value, out.ended);
        if (times <= put_in) return {};
        const std::string sentence =
            put_in == 1
                ? fmt::format("{}, but {}, and {} was {} only once by then", answer_text(out),
                              answer_text(*earlier), short_text(out.result), words_.put_in)
                : fmt::format("{}, but by then it had been {} {} times and {} only {} times",
                              answer_text(out), words_.taken_out, times, words_.put_in, put_in);
        Cause cause = cause_about(log_, sentence, {&out, earlier});
        cause.is_whole = times == 2;
        return cause;
    }

    // Finds the first value that came out more often than it had been put in. This takes only one
    // pass over the log, so it finds such a value even if the core was not reduced.
    const Logged* first_excess() const {
        std::map<std::string, std::vector<Position>> calls_with;  // by value, ascending
        std::vector<const Logged*> outs;
        for (const Logged* each : object_.all) {
            if (each->f == words_.in) calls_with[to_text(each->argument)].push_back(each->called);
            if (each->f == words_.out && is_answered(*each) && !each->result.is_nil())
                outs.push_back(each);
        }
        for (auto& [value, calls] : calls_with) std::ranges::sort(calls);
        std::ranges::sort(outs, {}, &Logged::ended);
        std::map<std::string, std::size_t> taken;
        for (const Logged* out : outs) {
            const std::string value = to_text(out->result);
            const std::vector<Position>& calls = calls_with[value];
            const auto later = std::ranges::lower_bound(calls, out->ended);
            if (++taken[value] > static_cast<std::size_t>(later - calls.begin())) return out;
        }
        return nullptr;
    }

    // Explains why the value of `in` was certainly still there when `out` returned. Returns an
    // empty string if that is not certain.
    std::string still_there(const Logged& in, const Logged& out) const {
        const std::string value = to_text(in.argument);
        if (times_put_in(value, never_returned) != 1) return {};
        const Logged* taking = nullptr;
        bool may_be_gone = false;
        for (const Logged* each : object_.all) {
            if (takes_out(*each, value)) {
                if (taking != nullptr) return {};
                taking = each;
            }
            if (each->f == words_.out && !is_answered(*each) && each->called < out.ended)
                may_be_gone = true;
        }
        if (taking == nullptr && may_be_gone) return {};
        if (taking == nullptr)
            return fmt::format("nobody had {} {} by then", words_.taken_out,
                               short_text(in.argument));
        if (!is_over_before(out, *taking)) return {};
        return fmt::format("{}, which returned {}, was called only {}", operation_text(*taking),
                           short_text(in.argument), when_called(*taking));
    }

    Cause found_nothing(const Logged& out) const {
        // nil means that there was no value, unless a nil was put in.
        if (!out.result.is_nil() || times_put_in("nil", never_returned) > 0) return {};
        for (const Logged* in : object_.core) {
            if (in->f != words_.in || !is_over_before(*in, out)) continue;
            if (must_stop(should_stop_)) return {};
            const std::string how = still_there(*in, out);
            if (!how.empty())
                return cause_about(
                    log_,
                    fmt::format("{} found nothing {}, but {}, before the {} was called {}, and {}",
                                operation_text(out), when_ended(out), answer_text(*in), words_.out,
                                when_called(out), how),
                    {&out, in});
        }
        return {};
    }

    // Finds a value that was certainly still there and had to come out before the value of `out`.
    Cause out_of_turn(const Logged& out) const {
        if (out.result.is_nil()) return {};
        const Logged* own = nullptr;
        for (const Logged* each : object_.all)
            if (puts_in(*each, to_text(out.result))) own = each;
        if (own == nullptr || times_put_in(to_text(out.result), never_returned) != 1) return {};
        const bool is_queue = words_.in == of_queue.in;
        for (const Logged* in : object_.core) {
            if (in->f != words_.in || in == own) continue;
            if (must_stop(should_stop_)) return {};
            const bool is_first = is_queue ? is_over_before(*in, *own)
                                           : is_over_before(*own, *in) && is_over_before(*in, out);
            const std::string how = is_first ? still_there(*in, out) : std::string();
            if (how.empty()) continue;
            const std::string sentence =
                is_queue ? fmt::format(
                               "{}, but {} was ahead of it: {}, before {} was called {}, "
                               "and {}",
                               answer_text(out), short_text(in->argument), answer_text(*in),
                               operation_text(*own), when_called(*own), how)
                         : fmt::format(
                               "{}, but {} was on top of it: {}, before {} was called {} "
                               "and succeeded {}, and {}",
                               answer_text(out), short_text(in->argument), answer_text(*own),
                               operation_text(*in), when_called(*in), when_ended(*in), how);
            return cause_about(log_, sentence, {&out, in, own});
        }
        return {};
    }

    const Log& log_;
    const Words& words_;
    const ShouldStop& should_stop_;
    Object object_;  // the queue or stack
};

}  // namespace

Cause queue_cause(const Log& log, const Core& core, const ShouldStop& should_stop) {
    return ContainerCause(log, core, of_queue, should_stop).cause();
}
Cause stack_cause(const Log& log, const Core& core, const ShouldStop& should_stop) {
    return ContainerCause(log, core, of_stack, should_stop).cause();
}

}  // namespace whitewater::linearizability
