// Tries whether an operation that "failed" explains a violation, and knows where Knossos differs.
#include "tools/whitewater/histories/recording_hints.hpp"

#include <fmt/format.h>

#include "kv/linearizability/explain/observed.hpp"
#include "kv/linearizability/models/logged_words.hpp"

namespace whitewater::tools {

using namespace linearizability;

std::string hint_at_failed_write(const Log& log, StoreModel model, std::size_t culprit,
                                 const Deadline& deadline) {
    const History history = store_history(log, model).value();
    const Operation& wrong = history.operations()[culprit];
    const Operation* failed = shows_value(wrong) ? failed_write_shown_by(history, wrong) : nullptr;
    if (failed == nullptr) return {};
    const auto index = static_cast<std::size_t>(failed - history.operations().data());
    Log doubting = log;
    doubting.operations[index].ending = Ending::info;
    const History other = store_history(doubting, model).value();
    const Verdict verdict = until(deadline.explanation(),
                                  [&](const SearchBudget& search) { return judge(other, search); });
    if (verdict.judgement != Judgement::ok) return {};
    return fmt::format(
        "If {}, which was recorded as failed {}, had taken effect, this history would be "
        "linearizable. After a timeout, nobody knows that, so record it as info.",
        describe(*failed), when_ended(log.operations[index]));
}

std::string hint_at_knossos(const Log& log, const Operation& culprit) {
    const bool is_of_jepsen = log.format == Format::jepsen_edn ||
                              log.format == Format::jepsen_json || log.format == Format::etcd;
    if (!is_of_jepsen || culprit.request.kind != Kind::get || culprit.response.value) return {};
    return "Knossos takes a read of nil for unknown, so it accepts this one. Here, nil means that "
           "nothing was there.";
}

}  // namespace whitewater::tools
