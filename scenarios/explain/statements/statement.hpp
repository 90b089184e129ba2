// Defines the statements that explanations consist of: a few sentences, and the facts behind them.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/explain/statements/facts.hpp"
#include "scenarios/language/out_of_line.hpp"

namespace whitewater::explain {

// A few words that a picture can show beside a server, such as "voted twice".
struct Remark {
    NodeId server;
    std::string words;
};

// Sentences about the event `seq`. An explanation prints them only if the trace confirms all their
// facts (verification.hpp).
struct Statement {
    // Says how an explanation arranges a statement, and when it leaves it out. Steps about the same
    // event are listed in this order.
    enum class Topic : std::uint8_t {
        event,          // only that the event happened
        action,         // an election, an acknowledgment, or the copies that a server relied on
        fate,           // whether an operation took effect
        violation,      // what a check found
        contradiction,  // answers that can't be linearized
        consequence,    // what the event meant for an entry or an operation
        detail,
        loss,          // a server lost the entry
        disk,          // what a disk held
        symptom,       // the input on which a server erred, or a start that failed
        message,       // the contents of that input; the second cited event sends it
        circumstance,  // what a server believed, had received, or keeps sending
        step,          // of the scenario
        silence,       // a server sent no requests at the end
        wait,          // the requests that it kept sending
        verdict,       // how the run ended
    };

    DECLARE_SPECIAL_MEMBERS(Statement);
    explicit Statement(sim::Seq event, Topic its_topic = Topic::detail);

    // Appends the template `form`, and cites `its_facts`. In the template, "{1.node}" stands for a
    // field of the second of those. statement.cpp lists the fields.
    Statement& add(const char* form, std::initializer_list<CitedFact> its_facts = {});
    // Appends finished text. The caller cites the facts behind it.
    Statement& say(std::string_view words);
    Statement& cite(CitedFact fact);
    // Sets the event that the gist describes, which a report marks.
    Statement& about(sim::Seq event);
    // Marks it as a mistake, and says what a correct server does instead.
    Statement& with_rule(const char* its_rule);
    // Sets the gist from a template, in which {0} is the first fact that the statement has cited.
    Statement& with_summary(const char* form);
    // These mark it as a mistake, and set the gist: to finished text, or from such a template.
    Statement& as_mistake(std::string its_gist);
    Statement& as_mistake_from(const char* form);

    // Returns the event `seq`. REQUIRES: it is the first cited fact.
    const CitedEvent& subject() const { return std::get<CitedEvent>(facts.front()); }
    // Returns the statement's own event, followed by the others that it cites.
    std::vector<sim::Seq> events() const;
    // Returns the text, followed by the rule.
    std::string words() const { return rule.empty() ? text : text + " " + rule; }

    sim::Seq seq = 0;
    Topic topic = Topic::detail;
    std::string text;
    std::vector<CitedFact> facts;
    std::vector<raft::EntryId> entries;  // that it is about
    std::vector<Remark> remarks;
    std::string check;  // that it reports as violated; empty: none
    // It shows that a server has erred. Otherwise, a statement about a stall or a panic is only the
    // place to start. For a violation, the check decides instead.
    bool is_mistake = false;
    std::string gist;  // one sentence that sums up the mistake, the violation, or that place
    std::string rule;  // a sentence about what a correct server does instead
};

// Describes a message: "an append of entry 3 (after entry 2 of term 1, commit index 2)".
std::string message_phrase(const CitedEvent& message);

}  // namespace whitewater::explain
