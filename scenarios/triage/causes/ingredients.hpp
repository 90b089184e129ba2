// The ingredients of a failed run: what had happened in it, and how it was set up.
//
// Ingredients say what Raft went through, and not which fault caused it. A follower may fall behind
// through a partition, a pause, or a crash, so none of these is an ingredient. The snapshot that it
// gets in all three cases is one.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kv/store/trace_schema.hpp"
#include "raft/guest/adapter.hpp"
#include "scenarios/run/run.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// Names such as "snapshot" or "option votes atomic". People store them, so a name never changes
// its meaning.
using Ingredients = std::set<std::string>;

// Returns what the run went through up to the finding `first`, such as "snapshot".
Ingredients ingredients_of(const sim::Trace& trace, const Finding& first);
// Returns the names of the notable settings, such as leases and options. If `guest` is null, the
// adapter's defaults are unknown, so it lists only the options that the setup names.
Ingredients ingredients_of(const Setup& setup, const GuestRaft* guest);

// Returns the ingredient for CrashDetails::exit_path, such as "exit load_log > give_up", or none.
Ingredients ingredients_of(const Finding& first);

enum class IngredientKind : std::uint8_t {
    exit_path,       // the functions through which a server has exited without a message
    feature,         // a part of Raft with code of its own, which most runs never reach
    option,          // a setting or option with another value than its default
    default_option,  // an option with its default; shrinking can't tell whether that matters
    circumstance,    // anything else; many runs have it by chance
};
IngredientKind kind_of_ingredient(std::string_view name);
// Returns the names of the features and circumstances. Other kinds of ingredients have a prefix.
std::vector<std::string_view> plain_ingredient_names();
Ingredients without_kind(Ingredients ingredients, IngredientKind kind);

// Returns a phrase for an ingredient, such as "a crash during a save" for "crash_during_save".
std::string ingredient_words(std::string_view name);
// Returns phrases for the ingredients that tell a reader most: options, operations, and features,
// and then circumstances until there are three phrases.
std::vector<std::string> main_ingredient_phrases(const Ingredients& ingredients);

// Returns what is wrong with an ingredient "option NAME VALUE" for this Raft, or an empty string.
// `adapter` is null for ours.
std::string mistake_in_option(std::string_view ingredient, const raft::guest::Adapter* adapter);

// A sink that keeps only the events that show what a run went through, such as a snapshot. That
// costs far less than a whole trace.

class EventKeeper final : public sim::Sink {
  public:
    // Passes all events on to `next`, unless that is null.
    explicit EventKeeper(sim::Sink* next) : next_(next) { trace_.records.reserve(usual_events); }

    Depth depth() const override { return std::max(Depth::events, depth_of(next_)); }
    void on_record(const sim::Record& event, std::string_view text) override {
        if (!is_full()) trace_.records.push_back(event);
        if (!is_full() && has_kind(event, kv::TraceKind::requested))
            trace_.add_text(event.seq, text);
        if (next_ != nullptr) next_->on_record(event, text);
    }
    void on_details(sim::Details details) override {
        if (!is_full() && trace_.records.back().kind != sim::Kind::send)
            trace_.add_details(trace_.records.back().seq, details);
        if (next_ != nullptr) next_->on_details(details);
    }
    void on_fact(const sim::Fact& fact) override {
        if (next_ != nullptr) next_->on_fact(fact);
    }

    // Returns the first events, without facts and the content of messages. Only requests have
    // texts.
    const sim::Trace& trace() const { return trace_; }

  private:
    static constexpr std::size_t usual_events = 1U << 15U;
    static constexpr std::size_t most_events = 1U << 19U;  // about 40 MB

    bool is_full() const { return trace_.records.size() == most_events; }

    sim::Sink* next_;
    sim::Trace trace_;
};

}  // namespace whitewater::scenarios
