// Explains transactions that read a value that nobody had written, a value that had been
// overwritten, or only a part of what another transaction wrote.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>

#include "kv/linearizability/models/causes.hpp"
#include "kv/linearizability/models/transactions.hpp"
#include "sim/base/text.hpp"

namespace whitewater::linearizability {
namespace {

// The values that a transaction found in registers before it wrote to them, and what it left in
// those that it wrote.
struct Transaction {
    const Logged* logged = nullptr;
    std::map<std::string, std::string> found;
    std::map<std::string, std::string> left;
    std::string inconsistent_register;  // a register that contradicts its own reads or writes
};

Transaction transaction_of(const Logged& logged) {
    Transaction all;
    all.logged = &logged;
    const Datum::Items& parts = logged.argument.items;
    const Datum::Items& answers = logged.result.items;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const std::string name = to_text(parts[i].items[1]);
        if (is_write(parts[i])) {
            all.left[name] = list_text(parts[i].items[2]);
            continue;
        }
        if (!is_answered(logged)) continue;
        const std::string value = list_text(answers[i].items[2]);
        const auto own = all.left.find(name);
        const std::string& expected =
            own != all.left.end() ? own->second : all.found.try_emplace(name, value).first->second;
        if (expected != value) all.inconsistent_register = name;
    }
    return all;
}

class RegistersCause {
  public:
    RegistersCause(const Log& log, const Core& core, const ShouldStop& should_stop)
        : log_(log),
          initial_value_(log.initial ? list_text(*log.initial) : "nil"),
          should_stop_(should_stop) {
        for (const Logged& logged : log.operations)
            if (may_have_happened(logged)) all_.push_back(transaction_of(logged));
        for (const Transaction& each : all_)
            for (const Datum& part : each.logged->argument.items) has_appends_ |= is_append(part);
        for (const std::size_t index : std::views::take(core, max_core_examined))
            core_.push_back(transaction_of(log.operations[index]));
        for (const Transaction& each : all_)
            for (const auto& written : each.left) writers_[written].push_back(&each);
    }

    Cause cause() const {
        if (has_appends_) return lists_cause(log_);  // a read then shows several writes
        for (const Transaction& reader : core_) {
            if (!reader.inconsistent_register.empty())
                return cause_about(
                    log_,
                    fmt::format(
                        "{}, but its value of {} differs from what it had read or written before",
                        answer_text(*reader.logged), printable(reader.inconsistent_register)),
                    {reader.logged});
            for (const auto attempt : {&RegistersCause::never_written, &RegistersCause::overwritten,
                                       &RegistersCause::torn})
                for (const auto& [name, value] : reader.found) {
                    if (must_stop(should_stop_)) return {};
                    Cause cause = (this->*attempt)(reader, name, value);
                    if (!cause.empty()) return cause;
                }
        }
        return {};
    }

  private:
    std::string reading(const Transaction& reader, const std::string& name,
                        const std::string& value) const {
        return fmt::format("c{}'s txn read {} = {} {}", reader.logged->process, printable(name),
                           printable(value), when_ended(*reader.logged));
    }

    // Returns the transactions that may have written the value before `reader` read it.
    std::vector<const Transaction*> writers(const Transaction& reader, const std::string& name,
                                            const std::string& value) const {
        std::vector<const Transaction*> writers;
        const auto of_value = writers_.find({name, value});
        if (of_value == writers_.end()) return writers;
        for (const Transaction* each : of_value->second)
            if (each->logged != reader.logged && each->logged->called < reader.logged->ended)
                writers.push_back(each);
        return writers;
    }

    // Returns true if every transaction that may have written the value had ended before `later`
    // was called.
    bool is_past(const Transaction& reader, const std::string& name, const std::string& value,
                 const Logged& later) const {
        const std::vector<const Transaction*> all = writers(reader, name, value);
        return std::ranges::all_of(
            all, [&](const Transaction* writer) { return is_over_before(*writer->logged, later); });
    }

    Cause never_written(const Transaction& reader, const std::string& name,
                        const std::string& value) const {
        if (value == initial_value_ || !writers(reader, name, value).empty()) return {};
        const auto writes_it = [&](const Logged& other) {
            return transaction_of(other).left[name] == value;
        };
        return cause_about(
            log_,
            fmt::format("{}, but nothing had written {} to {} by then{}",
                        reading(reader, name, value), printable(value), printable(name),
                        except_a_failure(log_, *reader.logged, writes_it)),
            {reader.logged});
    }

    // Finds a transaction that left or found another value before the reader was called.
    Cause overwritten(const Transaction& reader, const std::string& name,
                      const std::string& value) const {
        for (const Transaction& other : core_) {
            const auto left = other.left.find(name);
            const auto found = other.found.find(name);
            const bool writes = left != other.left.end();
            if (!writes && found == other.found.end()) continue;
            const std::string& held = writes ? left->second : found->second;
            if (must_stop(should_stop_)) return {};
            if (held == value || !is_over_before(*other.logged, *reader.logged) ||
                !is_past(reader, name, value, *other.logged))
                continue;
            const std::string sentence = fmt::format(
                "{}, but c{}'s txn {} {} = {} and ended {}, before the other txn was called {}, "
                "and nothing set it to {} after that",
                reading(reader, name, value), other.logged->process, writes ? "wrote" : "read",
                printable(name), printable(held), when_ended(*other.logged),
                when_called(*reader.logged), printable(value));
            return cause_about(log_, sentence, {reader.logged, other.logged});
        }
        return {};
    }

    // Finds a transaction that the reader saw only in part. That transaction alone can have written
    // the value in one register. It also wrote to another register, but there the reader found a
    // value that can only be older.
    Cause torn(const Transaction& reader, const std::string& name, const std::string& value) const {
        const std::vector<const Transaction*> all = writers(reader, name, value);
        if (value == initial_value_ || all.size() != 1) return {};
        const Transaction& writer = *all.front();
        for (const auto& [other, held] : reader.found) {
            const auto left = writer.left.find(other);
            if (left == writer.left.end() || left->second == held) continue;
            if (!is_past(reader, other, held, *writer.logged)) continue;
            const std::string sentence = fmt::format(
                "{} and {} = {}, but only the txn that c{} called {} can have written the first "
                "value; it also wrote {} = {}, and nothing set that to {} after it was called",
                reading(reader, name, value), printable(other), printable(held),
                writer.logged->process, when_called(*writer.logged), printable(other),
                printable(left->second), printable(held));
            return cause_about(log_, sentence, {reader.logged, writer.logged});
        }
        return {};
    }

    const Log& log_;
    const std::string initial_value_;
    bool has_appends_ = false;
    const ShouldStop& should_stop_;
    std::vector<Transaction> all_;  // transactions that may have happened
    std::vector<Transaction> core_;
    // By register and value: the transactions of `all_` that left it there.
    std::map<std::pair<const std::string, std::string>, std::vector<const Transaction*>> writers_;
};

}  // namespace

Cause registers_cause(const Log& log, const Core& core, const ShouldStop& should_stop) {
    return RegistersCause(log, core, should_stop).cause();
}

}  // namespace whitewater::linearizability
