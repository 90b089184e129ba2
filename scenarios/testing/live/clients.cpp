// Turns the operations of a test's clients into steps, and their results into replies.
#include <fmt/format.h>

#include <stdexcept>

#include "scenarios/language/print/print.hpp"
#include "scenarios/testing/live/case.hpp"

namespace whitewater::test {

using OutcomeKind = scenarios::Outcome::Kind;

namespace {

void require_origin(const detail::Case* origin) {
    if (origin == nullptr) throw std::logic_error("this Reply is the result of no operation");
}

bool returns_value(const Operation& operation) {
    return operation.kind == Operation::Kind::get || operation.kind == Operation::Kind::call;
}

}  // namespace

void Reply::expect_ok(Caller caller) const {
    require_origin(case_);
    const scenarios::Outcome demanded{
        returns_value(*this) ? OutcomeKind::any_answer : OutcomeKind::ok, ""};
    if (!ok()) case_->refute(step_, demanded, caller);
    case_->confirm(step_, demanded);
}

void Reply::expect_value(const std::optional<std::string>& wanted, Caller caller) const {
    require_origin(case_);
    if (!returns_value(*this))
        case_->refuse("only a get or a call has a value; call expect_ok()", caller);
    const scenarios::Outcome demanded{wanted ? OutcomeKind::value : OutcomeKind::none,
                                      wanted.value_or("")};
    case_->require(
        (kind == Kind::get ? "c1 get x " : "c1 call x ") + scenarios::print_outcomes({demanded}),
        caller);
    if (!ok() || value != wanted) case_->refute(step_, demanded, caller);
    case_->confirm(step_, demanded);
}

// Stands for the operation of the latest step.
PendingReply::PendingReply(detail::Case& in_case)
    : case_(&in_case),
      step_(in_case.recording().steps.size() - 1),
      operation_(in_case.loop().last_operation().value) {}

bool PendingReply::is_done() const {
    return case_->has_finished() || case_->observations().has_ended({operation_});
}

Reply PendingReply::await(Caller caller) const {
    if (!is_done())
        case_->wait_for_clients([this](const ClusterView&) { return is_done(); }, caller);
    const auto index = case_->cluster().operations().history().find({operation_});
    if (!index)
        case_->refuse("the run has ended before this operation could begin; await it earlier",
                      caller);
    Reply reply;
    static_cast<Operation&>(reply) = detail::operation_at(*index, *case_);
    reply.case_ = case_;
    reply.step_ = step_;
    return reply;
}

Client Client::via(Node server) const {
    Client handle = *this;
    handle.via_ = server;
    return handle;
}

std::string Client::step_for(const char* verb, const Texts& texts, Caller caller) const {
    const auto clients = static_cast<int>(case_->recording().setup.clients);
    if (number_ < 1 || number_ > clients)
        case_->refuse(
            fmt::format("there is no c{}, because Options::clients is {}", number_, clients),
            caller);
    std::string line = fmt::format("c{} {}", number_, verb);
    for (const std::string& text : texts) line += " " + scenarios::print_text(text);
    return via_ ? line + " via " + to_string(*via_) : line;
}

PendingReply Client::begin(const char* verb, const Texts& texts, Caller caller) const {
    case_->perform(step_for(verb, texts, caller), caller);
    return PendingReply(*case_);
}

// One step that waits reads best, but no step of the background could begin during it.
Reply Client::complete(const char* verb, const Texts& texts, Caller caller) const {
    if (!case_->background().is_idle()) return begin(verb, texts, caller).await(caller);
    case_->perform(step_for(verb, texts, caller) + " -> any outcome", caller);
    return PendingReply(*case_).await(caller);
}

Reply Client::call(const std::string& command, Caller caller) const {
    return complete("call", {command}, caller);
}

Reply Client::get(const std::string& key, Caller caller) const {
    return complete("get", {key}, caller);
}

Reply Client::put(const std::string& key, const std::string& value, Caller caller) const {
    return complete("put", {key, value}, caller);
}

Reply Client::append(const std::string& key, const std::string& value, Caller caller) const {
    return complete("append", {key, value}, caller);
}

Reply Client::remove(const std::string& key, Caller caller) const {
    return complete("delete", {key}, caller);
}

Reply Client::cas(const std::string& key, const std::string& expected, const std::string& value,
                  Caller caller) const {
    return complete("cas", {key, expected, value}, caller);
}

PendingReply Client::begin_call(const std::string& command, Caller caller) const {
    return begin("call", {command}, caller);
}

PendingReply Client::begin_get(const std::string& key, Caller caller) const {
    return begin("get", {key}, caller);
}

PendingReply Client::begin_put(const std::string& key, const std::string& value,
                               Caller caller) const {
    return begin("put", {key, value}, caller);
}

PendingReply Client::begin_append(const std::string& key, const std::string& value,
                                  Caller caller) const {
    return begin("append", {key, value}, caller);
}

PendingReply Client::begin_remove(const std::string& key, Caller caller) const {
    return begin("delete", {key}, caller);
}

PendingReply Client::begin_cas(const std::string& key, const std::string& expected,
                               const std::string& value, Caller caller) const {
    return begin("cas", {key, expected, value}, caller);
}

}  // namespace whitewater::test
