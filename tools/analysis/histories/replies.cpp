// The fast checker knows nothing of replies. So this first tries the order that it has found, and
// searches with a model of the store only if a reply contradicts that order.
#include "tools/analysis/histories/doubts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "kv/linearizability/models/causes.hpp"
#include "kv/linearizability/models/model_checker.hpp"
#include "kv/linearizability/readers/field_finder.hpp"
#include "kv/linearizability/readers/store_history.hpp"
#include "tools/analysis/histories/judge_log.hpp"

namespace whitewater::analysis {

using namespace linearizability;

namespace {

using ReplyRole = StatedValue::Role;

struct StoreWithReplies {
    using State = Value;
    using Call = RequestView;
    struct Answer {
        ResponseView response;
        std::optional<bool> found{};
        // Stores write a missing value as nil or as "", so these two don't tell those apart.
        std::optional<std::string> before{};
        std::optional<std::string> after{};
    };

    static State initial() { return {}; }
    static std::string key(const Call& call) { return std::string(call.key); }

    static bool step(State& state, const Call& call, const Answer* answer) {
        const bool writes = call.kind != Kind::cas || state == call.expected_value();
        if (answer != nullptr && !fits_before(state, call, *answer)) return false;
        if (answer != nullptr && writes != (answer->response.outcome == Outcome::ok)) return false;
        if (call.kind == Kind::remove) state.reset();
        if (call.kind == Kind::append) state = state.value_or("").append(call.argument);
        if (call.kind == Kind::put || (call.kind == Kind::cas && writes)) state = call.argument;
        return answer == nullptr || !answer->after || answer->after == state.value_or("");
    }

    static bool fits_before(const State& state, const Call& call, const Answer& answer) {
        const bool reads =
            call.kind == Kind::get || answer.response.outcome == Outcome::failed_seeing;
        return (!reads || answer.response.value == ValueView(state)) &&
               (!answer.found || answer.found == state.has_value()) &&
               (!answer.before || answer.before == state.value_or(""));
    }
};

// A store gives a field one meaning in all replies of one sort, such as those to a failed cas.
struct SortOfReply {
    std::string_view field;
    Kind kind{};
    Outcome outcome{};
    auto operator<=>(const SortOfReply&) const = default;
};
using RolesOfReplies = std::map<SortOfReply, ReplyRole>;

class ReplyJudge {
  public:
    ReplyJudge(const Log& log, const HistoryOptions& options, History history,
               const LogVerdict& without_replies)
        : log_(log),
          ignore_(options.ignore),
          history_(std::move(history)),
          deadline_(options.budget) {
        std::vector<std::size_t> position(log.operations.size(), SIZE_MAX);
        for (std::size_t i = 0; i < position.size(); ++i) {
            const Operation& operation = history_.operations()[i];
            const Outcome outcome = operation.response.outcome;
            const bool is_lost_read =
                outcome == Outcome::unknown && operation.request.kind == Kind::get;
            if (outcome == Outcome::not_done || is_lost_read) continue;
            position[i] = in_log_.size();
            in_log_.push_back(i);
        }
        for (const std::size_t i : without_replies.order)
            if (position[i] != SIZE_MAX) first_order_.push_back(position[i]);
    }

    // Returns one reply of each sort whose meaning is unknown, unless all of them are blank.
    std::map<SortOfReply, StatedValue> unclear_sorts() const {
        std::map<SortOfReply, StatedValue> sorts;
        for (const std::size_t index : in_log_)
            for (const StatedValue& reply : replies_of(index))
                if (reply.role == ReplyRole::unclear && !is_blank(reply.value))
                    sorts.try_emplace(sort_of(reply, index), reply);
        return sorts;
    }

    // Returns one reply of each sort that is always blank, such as the cells that a table has for
    // deletes in a column that only puts use.
    std::map<SortOfReply, StatedValue> blank_sorts() const {
        std::map<SortOfReply, StatedValue> sorts;
        std::set<SortOfReply> given;
        for (const std::size_t index : in_log_)
            for (const StatedValue& reply : replies_of(index)) {
                sorts.try_emplace(sort_of(reply, index), reply);
                if (!is_blank(reply.value)) given.insert(sort_of(reply, index));
            }
        std::erase_if(sorts, [&given](const auto& keyed) { return given.contains(keyed.first); });
        return sorts;
    }

    // Judges the history with the known replies, and with the unclear ones that `roles` names. The
    // result has indices of the log.
    ModelVerdict judge(const RolesOfReplies& roles) const {
        std::vector<ModelOperation<StoreWithReplies>> operations;
        for (const std::size_t index : in_log_) {
            const Operation& operation = history_.operations()[index];
            auto& added = operations.emplace_back();
            added.call = operation.request;
            added.called = operation.call_position;
            added.returned = operation.return_position;
            if (operation.response.outcome == Outcome::unknown) continue;
            added.answer = answer_of(index, roles);
            if (!added.answer)
                return {.judgement = Judgement::not_linearizable, .order = {}, .core = {}};
        }
        ModelVerdict verdict{.judgement = Judgement::ok, .order = first_order_, .core = {}};
        const auto mistake =
            verify_model_order<StoreWithReplies>(operations, first_order_, history_.initial());
        if (mistake)
            verdict = until(deadline_.verdict, [&](const SearchBudget& search) {
                return check_model<StoreWithReplies>(operations, search, history_.initial());
            });
        for (std::size_t& index : verdict.order) index = in_log_[index];
        for (std::size_t& index : verdict.core) index = in_log_[index];
        return verdict;
    }

    std::string sentence_about(const std::vector<std::size_t>& core) const {
        std::vector<std::string> replies;
        for (const std::size_t index : core)
            for (const StatedValue& reply : replies_of(index))
                if (reply.role != ReplyRole::unclear)
                    replies.push_back(fmt::format("{} had '{}': {} in line {}",
                                                  describe(history_.operations()[index]),
                                                  reply.field, short_text(reply.value),
                                                  log_.place_of(reply.value.line).line));
        return fmt::format("No order of the operations explains that the reply to {}",
                           fmt::join(replies, ", and that to "));
    }

  private:
    std::vector<StatedValue> replies_of(std::size_t index) const {
        std::vector<StatedValue> replies;
        const auto [first, end] = log_.replies_to_writes.equal_range(log_.operations[index].number);
        for (auto reply = first; reply != end; ++reply)
            if (!std::ranges::contains(ignore_, reply->second.field))
                replies.push_back(reply->second);
        return replies;
    }

    SortOfReply sort_of(const StatedValue& reply, std::size_t index) const {
        const Operation& operation = history_.operations()[index];
        return {reply.field, operation.request.kind, operation.response.outcome};
    }

    // Returns nullopt if a value can't have its role.
    std::optional<StoreWithReplies::Answer> answer_of(std::size_t index,
                                                      const RolesOfReplies& roles) const {
        StoreWithReplies::Answer answer{history_.operations()[index].response};
        for (const StatedValue& reply : replies_of(index)) {
            const auto chosen = roles.find(sort_of(reply, index));
            const ReplyRole role = chosen == roles.end() ? reply.role : chosen->second;
            const std::string text = reply.value.is_nil() ? "" : text_of(reply.value);
            if (role == ReplyRole::before) answer.before = text;
            if (role == ReplyRole::after) answer.after = text;
            if (role == ReplyRole::found) answer.found = as_flag(reply.value);
            if (role == ReplyRole::found && !answer.found) return std::nullopt;
        }
        return answer;
    }

    const Log& log_;
    const std::vector<std::string>& ignore_;
    History history_;
    Deadline deadline_;
    std::vector<std::size_t> in_log_;       // the operations that may have taken effect
    std::vector<std::size_t> first_order_;  // indices of `in_log_`
};

DoubtfulLine doubt_about_reply(const Log& log, const StatedValue& reply, std::string_view why) {
    std::string readings = as_flag(reply.value) ? "--field found=NAME\n" : "";
    readings += "--field before=NAME\n--field after=NAME";
    if (reply.value.is_word())
        readings += fmt::format("\n--field fail={0}\n--field info={0}", text_of(reply.value));
    return {{Ignored::Kind::field, reply.field, Doubt::of_any_verdict, why, "",
             log.store->keep(readings)},
            reply.value.line};
}

DoubtfulLine doubt_about_blanks(const Log& log, const StatedValue& reply) {
    const std::string_view why = log.store->keep(fmt::format(
        "has a blank '{}', as all such operations do, which may mean that the key was missing",
        reply.field));
    return {{Ignored::Kind::assumption, "blanks", Doubt::of_any_verdict, why, "", "--exact"},
            reply.value.line};
}

// Returns the replies that may contradict a history which passes with these `roles`: blank ones
// that don't fit if they are taken at their word, and unclear ones that fit in no role.
std::vector<DoubtfulLine> doubts_about_pass(const Log& log, const ReplyJudge& judge,
                                            const std::map<SortOfReply, StatedValue>& blanks,
                                            RolesOfReplies roles) {
    std::vector<DoubtfulLine> doubts;
    for (const auto& [sort, example] : blanks) {
        if (example.role == ReplyRole::unclear) continue;
        RolesOfReplies as_written = roles;
        as_written.erase(sort);
        if (judge.judge(as_written).judgement != Judgement::ok)
            doubts.push_back(doubt_about_blanks(log, example));
    }
    // Each sort keeps the first role that fits while the next ones are tried.
    for (const auto& [sort, example] : judge.unclear_sorts()) {
        const auto try_role = [&](ReplyRole role) {
            roles[sort] = role;
            return judge.judge(roles).judgement == Judgement::ok;
        };
        if (try_role(ReplyRole::before) || try_role(ReplyRole::after) || try_role(ReplyRole::found))
            continue;
        roles.erase(sort);
        if (doubts.empty() || doubts.back().doubt.name != example.field)
            doubts.push_back(doubt_about_reply(
                log, example,
                "may say what a write has found or left, but fits no order of the operations"));
    }
    return doubts;
}

// A result such as "ErrWrongLeader", which nobody has written, may say that the write has failed.
std::vector<DoubtfulLine> doubts_about_outcomes(const Log& log) {
    std::set<std::string> written;
    for (const Logged& operation : log.operations) {
        written.insert(text_of(operation.argument));
        for (const Datum& item : operation.argument.items) written.insert(text_of(item));
    }
    for (const auto& [number, reply] : log.replies_to_writes) {
        if (reply.role != ReplyRole::unclear || !reply.value.is_word() || is_blank(reply.value) ||
            written.contains(text_of(reply.value)))
            continue;
        return {doubt_about_reply(log, reply, "may say that the write has failed")};
    }
    return {};
}

}  // namespace

std::vector<DoubtfulLine> judge_replies(const Log& log, const HistoryOptions& options,
                                        LogVerdict& verdict) {
    const std::optional<StoreModel> model = store_model_named(verdict.model);
    if (log.replies_to_writes.empty() || !model) return {};
    if (verdict.judgement != Judgement::ok) return doubts_about_outcomes(log);
    Result<History> history = store_history(log, *model);
    if (!history) return {};  // it has transactions
    const ReplyJudge judge(log, options, std::move(*history), verdict);
    RolesOfReplies roles;
    std::map<SortOfReply, StatedValue> blanks;
    if (!options.is_exact) blanks = judge.blank_sorts();
    for (const auto& [sort, example] : blanks) roles[sort] = ReplyRole::unclear;
    const ModelVerdict known = judge.judge(roles);
    verdict.judgement = known.judgement;
    verdict.order = known.order;
    verdict.core = known.core;
    if (known.judgement != Judgement::ok) {
        verdict.path = "search";
        verdict.advice = "record a shorter history, or pass --ignore for the fields of its replies";
        verdict.timeline.sentence = judge.sentence_about(known.core);
        draw_core(log, verdict);
        return {};
    }
    return doubts_about_pass(log, judge, blanks, std::move(roles));
}

}  // namespace whitewater::analysis
