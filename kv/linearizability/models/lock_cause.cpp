// Explains how a lock was held by two clients at once, or released while nobody held it.
#include <fmt/format.h>

#include <algorithm>

#include "kv/linearizability/models/causes.hpp"
#include "sim/base/text.hpp"

namespace whitewater::linearizability {
namespace {

// Acquires and releases alternate. So if n operations of one kind happened within a stretch of the
// log, at least n - 1 of the other kind must have happened between them.
class LockCause {
  public:
    LockCause(const Log& log, const Core& core, const ShouldStop& should_stop)
        : log_(log), should_stop_(should_stop), object_(log, core) {}

    Cause cause() const {
        if (Cause nobody = released_too_often(); !nobody.empty()) return nobody;
        for (const Logged* other : object_.core)
            for (const Logged* one : object_.core) {
                if (one->called >= other->called) continue;
                if (must_stop(should_stop_)) return {};
                if (Cause pair = two_in_a_row(*one, *other); !pair.empty()) return pair;
            }
        for (const char* kind : {"acquire", "release"})
            if (Cause many = several_in_a_row(kind); !many.empty()) return many;
        return {};
    }

  private:
    // A part of the log, from the first call to the last end of the operations in it.
    struct Stretch {
        Position from = never_returned;
        Position to = 0;
        const Logged* first = nullptr;  // the operation that was called first
        const Logged* last = nullptr;   // the operation that ended last
        void add(const Logged& logged) {
            if (logged.called < from) first = &logged;
            from = std::min(from, logged.called);
            if (logged.ended > to) last = &logged;
            to = std::max(to, logged.ended);
        }
        // Returns text such as "from line 3 to line 9".
        std::string text() const {
            const auto moment = [](const std::string& when) { return when.substr(3); };
            return fmt::format("from {} to {}", moment(when_called(*first)),
                               moment(when_ended(*last)));
        }
    };

    static bool is_certain(const Logged& logged, const Stretch& stretch) {
        return stretch.from <= logged.called && answered_at(logged) <= stretch.to;
    }
    static bool is_possible(const Logged& logged, const Stretch& stretch) {
        return logged.called < stretch.to && answered_at(logged) > stretch.from;
    }
    // Returns the operations called `f` for which is_certain() or is_possible() holds.
    std::vector<const Logged*> those(std::string_view f, bool (*is)(const Logged&, const Stretch&),
                                     const Stretch& stretch) const {
        std::vector<const Logged*> found;
        for (const Logged* each : object_.all)
            if (each->f == f && is(*each, stretch)) found.push_back(each);
        return found;
    }

    // Finds a release that came while nobody held the lock. At first, nobody does.
    Cause released_too_often() const {
        for (const Logged* each : object_.core) {
            const Logged& release = *each;
            if (release.f != "release") continue;
            if (must_stop(should_stop_)) return {};
            const Stretch until{0, release.ended, nullptr, nullptr};
            const std::vector<const Logged*> releases = those("release", is_certain, until);
            const std::size_t acquires = those("acquire", is_possible, until).size();
            if (releases.size() <= acquires) continue;
            if (acquires == 0)
                return cause_about(log_,
                                   answer_text(release) + ", but nobody had called acquire by then",
                                   {&release});
            // Shows the release before it, too. The two clash.
            std::vector<const Logged*> last_two = {&release};
            for (auto at = releases.rbegin(); at != releases.rend() && last_two.size() < 2; ++at)
                if (*at != &release) last_two.push_back(*at);
            return cause_about(
                log_,
                fmt::format("{}, but nobody held the lock: {} releases had succeeded by then, and "
                            "only {} had been called",
                            answer_text(release), releases.size(), counted(acquires, "acquire")),
                std::move(last_two));
        }
        return {};
    }

    Cause two_in_a_row(const Logged& one, const Logged& other) const {
        if (one.f != other.f) return {};
        Stretch stretch;
        stretch.add(one);
        stretch.add(other);
        const bool acquired = one.f == "acquire";
        const char* between = acquired ? "release" : "acquire";
        if (!those(between, is_possible, stretch).empty()) return {};
        return cause_about(
            log_,
            fmt::format("the lock was {} twice in a row: {}, {}, and no {} was in progress {}",
                        acquired ? "acquired" : "released", answer_text(one), answer_text(other),
                        between, stretch.text()),
            {&one, &other});
    }

    // Finds as few operations as possible with too few of the other kind between them.
    Cause several_in_a_row(std::string_view kind) const {
        std::vector<const Logged*> of_kind;
        for (const Logged* each : object_.core)
            if (each->f == kind) of_kind.push_back(each);
        std::ranges::sort(of_kind, {}, &Logged::called);
        for (std::size_t size = 3; size <= of_kind.size(); ++size)
            for (std::size_t from = 0; from + size <= of_kind.size(); ++from) {
                if (must_stop(should_stop_)) return {};
                Stretch stretch;
                for (std::size_t i = from; i < from + size; ++i) stretch.add(*of_kind[i]);
                if (Cause cause = too_few_between(kind, stretch); !cause.empty()) return cause;
            }
        return {};
    }

    Cause too_few_between(std::string_view kind, const Stretch& stretch) const {
        const bool acquired = kind == "acquire";
        std::vector<const Logged*> all = those(kind, is_certain, stretch);
        const char* const other_kind = acquired ? "release" : "acquire";
        const std::vector<const Logged*> between = those(other_kind, is_possible, stretch);
        if (all.size() <= between.size() + 1) return {};
        const std::string sentence = fmt::format(
            "the lock was {} twice in a row: {}, {} {}s succeeded, but only {} {} in progress",
            acquired ? "acquired" : "released", stretch.text(), all.size(), kind,
            counted(between.size(), other_kind), between.size() == 1 ? "was" : "were");
        all.append_range(between);
        return cause_about(log_, sentence, std::move(all));
    }

    const Log& log_;
    const ShouldStop& should_stop_;
    Object object_;  // the lock
};

}  // namespace

Cause lock_cause(const Log& log, const Core& core, const ShouldStop& should_stop) {
    return LockCause(log, core, should_stop).cause();
}

}  // namespace whitewater::linearizability
