// Explains a wrong read of a list that transactions only append to.
//
// Such a list only grows, so each of its states begins with all earlier ones. That reveals most
// wrong reads in one pass, without a search.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "kv/linearizability/models/causes.hpp"
#include "kv/linearizability/models/transactions.hpp"

namespace whitewater::linearizability {
namespace {

// One part of a transaction: [:append key element] or [:r key list].
struct ListOperation {
    const Logged* txn = nullptr;
    std::size_t index = 0;

    const Datum& part() const {
        return (is_answered(*txn) ? txn->result : txn->argument).items[index];
    }
    std::string key() const { return to_text(part().items[1]); }
    const Datum& value() const { return part().items[2]; }
};

// The appends and reads of one key.
struct AppendedList {
    bool is_overwritten = false;  // some transaction writes the key, so it is skipped
    std::map<std::string, std::vector<ListOperation>> appends;  // by element
    std::vector<ListOperation> acknowledged;  // the appends so far, in the order of their answers
    std::vector<ListOperation> longest;       // reads so far that were longer than all before them
};

// A read, with the texts of its elements.
struct ListRead : ListOperation {
    std::set<std::string> elements;

    bool lacks(const Datum& element) const { return !elements.contains(to_text(element)); }
};

// Finds the first read that can't be a state of its list, and explains why.
class ListAnomalyFinder {
  public:
    explicit ListAnomalyFinder(const Log& log) : log_(log) {
        for (const Logged& txn : log.operations) {
            if (is_answered(txn)) answered_.push_back(&txn);
            for (std::size_t index = 0; index < txn.argument.items.size(); ++index) {
                const ListOperation operation{&txn, index};
                if (is_write(operation.part())) lists_[operation.key()].is_overwritten = true;
                if (is_append(operation.part()))
                    lists_[operation.key()].appends[to_text(operation.value())].push_back(
                        operation);
            }
        }
        std::ranges::sort(answered_, {}, &Logged::ended);
    }

    // Goes through the transactions in the order of their answers, and returns why the first wrong
    // read is wrong. Returns an empty cause if these quick checks find none.
    Cause cause() {
        for (const Logged* txn : answered_) {
            std::map<std::string, ListRead> reads;  // the transaction's last read of each list
            for (std::size_t index = 0; index < txn->result.items.size(); ++index) {
                const ListOperation operation{txn, index};
                const auto list = lists_.find(operation.key());
                // The checks assume that a list only grows, so they skip one that is overwritten.
                if (list == lists_.end() || list->second.is_overwritten) continue;
                if (is_append(operation.part())) {
                    list->second.acknowledged.push_back(operation);
                } else if (operation.value().kind == Datum::Kind::list ||
                           operation.value().is_nil()) {
                    ListRead& read = reads[list->first];
                    read = ListRead{operation, {}};  // of_read() fills in the elements
                    if (Cause anomaly = of_read(read, list->second); !anomaly.empty())
                        return anomaly;
                }
            }
            // This must come last, because it relies on each element that was read having an
            // append.
            if (Cause anomaly = fractured_read(reads); !anomaly.empty()) return anomaly;
        }
        return {};
    }

  private:
    // Checks a read against the appends and the earlier reads of its list, and returns why it is
    // wrong, or an empty cause. Remembers the read if it is the longest so far.
    Cause of_read(ListRead& read, AppendedList& list) const {
        for (const Datum& element : read.value().items)
            if (Cause anomaly = of_element(read, list, element); !anomaly.empty()) return anomaly;
        for (const auto check_read :
             {&ListAnomalyFinder::lacks_append, &ListAnomalyFinder::differs_from_read})
            if (Cause anomaly = (this->*check_read)(read, list); !anomaly.empty()) return anomaly;
        const std::size_t longest_so_far =
            list.longest.empty() ? 0 : list.longest.back().value().items.size();
        if (read.value().items.size() > longest_so_far) list.longest.push_back(read);
        return {};
    }

    // Returns why the read can't have this element, or an empty cause: nobody appended it, its
    // append failed or came too late, or the read has it twice. An element that was appended more
    // than once proves nothing. Also adds the element to `read.elements`.
    Cause of_element(ListRead& read, const AppendedList& list, const Datum& element) const {
        const auto [text, is_new] = read.elements.insert(to_text(element));
        const auto appends = list.appends.find(*text);
        const auto has = [&](std::string_view but) {
            return fmt::format("has {}, {}", short_text(element), but);
        };
        if (appends == list.appends.end())
            return about(read, has("but nobody appended that"), read);
        if (appends->second.size() > 1) return {};
        const ListOperation& append = appends->second.front();
        const Logged& txn = *append.txn;
        if (!may_have_happened(txn))
            return about(read,
                         has(fmt::format("but c{}'s txn that appended it was recorded as failed {}",
                                         txn.process, when_ended(txn))),
                         append);
        if (&txn == read.txn && append.index > read.index)
            return about(read, has("but the same txn appended it only later"), read);
        if (txn.called > read.txn->ended)
            return about(read,
                         has(fmt::format("but c{} called the txn that appended it only {}",
                                         txn.process, when_called(txn))),
                         append);
        if (is_new) return {};
        return about(
            read,
            fmt::format("has {} twice, although it was appended only once", short_text(element)),
            append);
    }

    // Returns a cause if the read misses an append that had ended before it, or one of its own
    // transaction. It stops at the first, so it takes no more steps than the read has elements,
    // unless they repeat.
    Cause lacks_append(const ListRead& read, const AppendedList& list) const {
        // The appends are in the order of their answers, so those that ended before the read come
        // first.
        for (const ListOperation& append : list.acknowledged) {
            if (!is_over_before(*append.txn, *read.txn)) break;
            if (read.lacks(append.value()))
                return about(read,
                             fmt::format("lacks {}: c{}'s txn had appended it and ended {}, before "
                                         "this one was called {}",
                                         short_text(append.value()), append.txn->process,
                                         when_ended(*append.txn), when_called(*read.txn)),
                             append);
        }
        // cause() is still within the read's transaction, so that one's appends end the vector.
        for (auto own = list.acknowledged.rbegin();
             own != list.acknowledged.rend() && own->txn == read.txn; ++own)
            if (read.lacks(own->value()))
                return about(read,
                             fmt::format("lacks {}, although the same txn had appended it",
                                         short_text(own->value())),
                             read);
        return {};
    }

    // Returns a cause if the read conflicts with an earlier read of the same list. The list only
    // grows, so of two reads, one must begin with the other. And a read can't be shorter than one
    // that had ended before it was called.
    Cause differs_from_read(const ListRead& read, const AppendedList& list) const {
        if (list.longest.empty()) return {};
        const Datum::Items& own_elements = read.value().items;
        const ListOperation& longest = list.longest.back();
        const Datum::Items& longest_elements = longest.value().items;
        // Each earlier read is a prefix of the longest, so one comparison covers them all.
        for (std::size_t i = 0; i < std::min(own_elements.size(), longest_elements.size()); ++i) {
            if (to_text(own_elements[i]) == to_text(longest_elements[i])) continue;
            const char* fault =
                read.lacks(longest_elements[i]) ? "lacks {0} before {1}" : "has {1} before {0}";
            return about(
                read,
                fmt::format("{}, but {}, and neither list begins with the other",
                            fmt::format(fmt::runtime(fault), short_text(longest_elements[i]),
                                        short_text(own_elements[i])),
                            reading(longest)),
                longest);
        }
        // `list.longest` is sorted both by end and by length. So the read just before the first
        // overlapping one is the longest that had ended before this read was called.
        const auto first_overlapping =
            std::ranges::partition_point(list.longest, [&read](const ListOperation& other_read) {
                return is_over_before(*other_read.txn, *read.txn);
            });
        if (first_overlapping == list.longest.begin()) return {};
        const ListOperation& earlier = *(first_overlapping - 1);
        if (earlier.value().items.size() <= own_elements.size()) return {};
        return about(read,
                     fmt::format("lacks {}: {}, before this one was called {}",
                                 short_text(earlier.value().items[own_elements.size()]),
                                 reading(earlier), when_called(*read.txn)),
                     earlier);
    }

    // Returns a cause if the reads of one transaction show some appends of another, but not all.
    Cause fractured_read(const std::map<std::string, ListRead>& reads) const {
        std::set<Position> examined;  // the writing transactions already compared, by their calls
        for (const auto& [key, read] : reads)
            for (const std::string& element : read.elements) {
                const std::vector<ListOperation>& appends = lists_.at(key).appends.at(element);
                const ListOperation& seen = appends.front();
                if (appends.size() > 1 || seen.txn == read.txn) continue;
                if (!examined.insert(seen.txn->called).second) continue;
                if (Cause anomaly = lacks_rest_of_txn(seen, reads); !anomaly.empty())
                    return anomaly;
            }
        return {};
    }

    // Returns a cause if `reads`, the reads of one transaction, miss an append of the transaction
    // that made the append `seen`. They have shown `seen`, and a transaction is atomic, so they
    // must show its other appends, too.
    Cause lacks_rest_of_txn(const ListOperation& seen,
                            const std::map<std::string, ListRead>& reads) const {
        for (std::size_t index = 0; index < seen.txn->argument.items.size(); ++index) {
            const ListOperation operation{seen.txn, index};
            const auto read = reads.find(operation.key());
            if (!is_append(operation.part()) || read == reads.end() ||
                !read->second.lacks(operation.value()))
                continue;
            return about(read->second,
                         fmt::format("lacks {}, although it saw {} in {}, and c{}'s txn that was "
                                     "called {} appended both",
                                     short_text(operation.value()), short_text(seen.value()),
                                     short_text(seen.part().items[1]), seen.txn->process,
                                     when_called(*seen.txn)),
                         seen);
        }
        return {};
    }

    static std::string reading(const ListOperation& read) {
        return fmt::format("c{}'s txn read {} = {} {}", read.txn->process,
                           short_text(read.part().items[1]), short_text(read.value()),
                           when_ended(*read.txn));
    }

    // Returns a cause that says "c1's txn read x = ..., which `fault`", and cites `other` as
    // evidence.
    Cause about(const ListOperation& read, const std::string& fault,
                const ListOperation& other) const {
        Cause cause =
            cause_about(log_, fmt::format("{}, which {}", reading(read), fault), {read.txn});
        if (other.txn != read.txn)
            cause.answers.push_back(static_cast<std::size_t>(other.txn - log_.operations.data()));
        cause.is_whole = true;
        return cause;
    }

    const Log& log_;
    std::map<std::string, AppendedList> lists_;  // by key
    std::vector<const Logged*> answered_;        // in the order of their ends
};

}  // namespace

// Explains the first wrong read in a history of transactions that append to lists. The quick checks
// assume that all lists start empty. For any other history, this returns an empty cause.
Cause lists_cause(const Log& log) {
    const bool starts_empty = !log.initial || list_text(*log.initial) == "nil";
    // ListOperation indexes into each part without a check, so all parts must be well formed.
    const auto is_well_formed = [&log](const Logged& txn) {
        return txn.f == "txn" && !malformed_transaction(log, txn);
    };
    const auto has_append = [](const Logged& txn) {
        return std::ranges::any_of(txn.argument.items, is_append);
    };
    const std::vector<Logged>& transactions = log.operations;
    if (!starts_empty || !std::ranges::all_of(transactions, is_well_formed)) return {};
    return std::ranges::any_of(transactions, has_append) ? ListAnomalyFinder(log).cause() : Cause();
}

}  // namespace whitewater::linearizability
