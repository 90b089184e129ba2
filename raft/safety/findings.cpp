// Counts violations, keeps the first few of each check, and ignores those of skipped checks.
#include "raft/safety/findings.hpp"

#include <algorithm>
#include <utility>

#include "raft/safety/old_signatures.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft {

Violation violation_of(Check check, std::string_view variant, std::string sentence) {
    Violation violation;
    violation.property = name_of(check);
    violation.id = fmt::format("{}.{}", violation.property, variant);
    violation.signature = old_signature(violation.id);
    violation.sentence = std::move(sentence);
    violation.gravity = check_row(check).gravity;
    return violation;
}

std::set<std::string> excuses_for(std::string_view id, std::string_view signature,
                                  const std::set<std::string>& known) {
    std::set<std::string> excuses;
    for (const std::string& word : known)
        if (!word.empty() && (word == id || word == check_in(id) || word == signature))
            excuses.insert(word);
    return excuses;
}

void Findings::add(Check check, Violation violation) {
    CHECK(violation.property == name_of(check), "a violation of {} was added as one of {}",
          violation.property, name_of(check));
    std::set<std::string> excuses = excuses_for(violation.id, violation.signature, known_);
    if (!excuses.empty()) return ignored_.merge(excuses);
    violation.severity = is_property(check) ? Violation::property_broken : Violation::rule_broken;
    violation.gravity = std::max(violation.gravity, check_row(check).gravity);
    if (!fails(violation.gravity)) {
        const auto is_same = [&](const Violation& each) { return each.id == violation.id; };
        if (!is_skipped(check) && std::none_of(advice_.begin(), advice_.end(), is_same))
            advice_.push_back(std::move(violation));
        return;
    }
    const bool is_kept = has_room(check);
    count_only(check);
    if (!is_kept) return;
    std::optional<std::size_t>& first = is_property(check) ? first_property_ : first_rule_;
    if (!first) first = kept_.size();
    kept_.push_back(std::move(violation));
}

void Findings::skip_without(Evidence evidence) {
    CHECK(static_cast<std::size_t>(evidence) < evidence_count, "there is no evidence {}",
          static_cast<int>(evidence));
    missing_.insert(evidence);
    for (const SkippedCheck& each : skipped())
        is_skipped_.set(static_cast<std::size_t>(each.check));
}

const Violation* Findings::verdict() const {
    return first_property_ ? first_property() : first_rule();
}

}  // namespace whitewater::raft
