// A sink that keeps only the events that show what a run went through, such as a snapshot. That
// costs far less than a whole trace.
#pragma once

#include "kv/store/trace_schema.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

class EventKeeper final : public sim::Sink {
  public:
    // Passes all events on to `next`, unless that is null.
    explicit EventKeeper(sim::Sink* next) : next_(next) { trace_.records.reserve(usual_events); }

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
