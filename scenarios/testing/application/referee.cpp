// Hands each new call to the reference, the model, and the old version, and judges the servers.
#include "scenarios/testing/application/referee.hpp"

#include <fmt/format.h>

#include <map>
#include <optional>
#include <ranges>
#include <utility>

#include "scenarios/testing/application/reference.hpp"
#include "sim/base/bytes.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::test::detail {

namespace {

// A hash of the calls that an object has executed, in their order; 0: none.
using CallsHash = std::uint64_t;

CallsHash with_call(CallsHash calls, const kv::LoggedCall& call) {
    const std::uint64_t entry = combine(combine(calls, call.index), call.term);
    return mix(hash_text(call.command, combine(entry, static_cast<std::uint64_t>(call.stamp.us))));
}

constexpr Diagnosis upgraded{"upgrade_differs", "one that has applied the log",
                             "restore() must turn the old snapshot into the state that the same "
                             "calls give the new version"};
constexpr Diagnosis downgraded{"downgrade_differs", upgraded.rival,
                               "both are objects of the old version"};

// Both versions of a service, which execute only the commands that the old one has.
//
// The new version must get the same state from the old one's snapshot as from the log. The versions
// are never compared with each other, because an upgrade may change both states and answers.
struct Versions {
    Reference older;
    Reference newer;
};

class Referee {
  public:
    explicit Referee(TestedService& service) : service_(service) { start_again(0); }
    ~Referee() { service_.log = reference_ ? reference_->log() : std::vector<ServiceCall>(); }
    Referee(const Referee&) = delete;
    Referee& operator=(const Referee&) = delete;

    // Returns the call with the reference's answer. It turns the hash `before` into `after`.
    const ServiceCall& judged(const kv::LoggedCall& call, CallsHash before, CallsHash after) {
        if (const auto known = links_.find(after); known != links_.end()) return known->second.call;
        if (before != calls_) start_again(before);
        const WallTime time = start_of_run + Duration(call.stamp.us);
        const bool has_twins = service_.sampler.chooses_call();
        if (has_twins && before == 0) restore_twins();
        apply({{call.index, call.term, time}, std::string(call.command)});
        if (has_twins) restore_twins();
        calls_ = after;
        return links_.emplace(after, Link{before, reference_->log().back()}).first->second.call;
    }

    const Reference& reference() const { return *reference_; }
    CallsHash calls() const { return calls_; }

  private:
    struct Link {
        CallsHash before;
        ServiceCall call;
    };

    // Makes new objects that have executed these calls. `force cluster` may discard committed
    // calls, and so may a broken Raft. The reference then follows the server that has a new one.
    void start_again(CallsHash calls) {
        const UserCode& code = service_.code;
        reference_.emplace(code);
        if (code.options.model) code.run({"constructor"}, [&] { model_ = code.options.model(); });
        if (code.options.upgrade_from)
            versions_.emplace(
                Versions{Reference({code.options, code.current_exception, true}), Reference(code)});
        std::vector<const ServiceCall*> newest_first;
        for (calls_ = calls; calls != 0; calls = links_.at(calls).before)
            newest_first.push_back(&links_.at(calls).call);
        for (const ServiceCall* call : std::views::reverse(newest_first)) apply(*call);
    }

    void restore_twins() {
        // A snapshot that leaves out what has expired by the wall clock is empty in 2200.
        reference_->restore_twins({paid_snapshot(*reference_, Era::future)});
        if (!versions_ || versions_->newer.has_twins()) return;
        auto& [older, newer] = *versions_;
        newer.restore_twins(snapshot_of_older());
        if (service_.code.options.can_downgrade)
            older.restore_twins({paid_snapshot(newer), "the new version's snapshot", downgraded});
    }

    void apply(const ServiceCall& call) {
        reference_->apply(call);
        if (model_) ask_model(reference_->log().back());
        if (!versions_) return;
        if (!is_new(call)) {
            service_.has_run_old_version = true;
            versions_->older.apply(call);
            versions_->newer.apply(call);
        } else if (reference_->log().back().had_twins) {
            // This may be the first call after the upgrade, but the versions go on without it.
            Reference copy(service_.code);
            for (const ServiceCall& earlier : versions_->newer.log()) copy.apply(earlier);
            copy.restore_twins(snapshot_of_older());
            copy.apply(call);
        }
    }

    bool is_new(const ServiceCall& call) const {
        const UserCode& code = service_.code;
        bool result = false;
        if (code.options.is_new_command)
            code.run({"is_new_command", Era::of_entry, &call},
                     [&] { result = code.options.is_new_command(call.command); });
        return result;
    }

    GivenSnapshot snapshot_of_older() {
        return {paid_snapshot(versions_->older), "the old version's snapshot", upgraded};
    }

    std::string paid_snapshot(const Reference& reference, Era era = Era::of_entry) {
        std::string bytes = reference.machine().snapshot(era);
        if (service_.sampler.is_on) service_.sampler.credit -= std::ssize(bytes);
        return bytes;
    }

    void ask_model(const ServiceCall& call) {
        std::string answer;
        service_.code.run({"apply", Era::of_entry, &call},
                          [&] { answer = model_->apply(call.command); });
        if (answer != call.answer)
            fail_application(
                "model_differs",
                fmt::format("the state machine answers the call {} with {}, but the model with {}",
                            service_.code.described(call.command), in_quotes(call.answer.value()),
                            in_quotes(answer)));
    }

    TestedService& service_;
    std::optional<Reference> reference_;
    std::unique_ptr<ReferenceModel> model_;  // may be null
    std::optional<Versions> versions_;
    CallsHash calls_ = 0;              // of these three
    std::map<CallsHash, Link> links_;  // each call of the run, by the hash that it ends
};

// The state machine of one server. Its snapshot begins with the hash of its calls.
class RefereedApplication final : public kv::Application {
  public:
    RefereedApplication(const UserCode& code, std::shared_ptr<Referee> referee, NodeId server)
        : referee_(std::move(referee)),
          machine_(code),
          id_(server),
          server_{name_of(server), never_restored} {}

    std::string apply(const kv::LoggedCall& logged) override {
        const CallsHash before = std::exchange(calls_, with_call(calls_, logged));
        const ServiceCall& call = referee_->judged(logged, before, calls_);
        std::string answer = machine_.apply(call);
        referee_->reference().require_answer(call, answer, server_);
        if (call.had_twins) compare_state();
        return answer;
    }

    std::string snapshot() const override {
        Bytes hash;
        Writer(hash).u64(calls_);
        return std::string(as_text(hash)) + machine_.snapshot();
    }

    void restore(std::string_view snapshot) override {
        server_ = {name_of(id_) + ", which has restored a snapshot,",
                   calls_ == 0 ? restored_when_new : restored_when_used};
        calls_ = Reader(as_bytes(snapshot)).u64();
        machine_.restore(snapshot.substr(sizeof calls_));
        compare_state();
    }

    std::uint64_t hash() const override { return calls_; }
    const StateMachine& object() const { return machine_.object(); }

  private:
    void compare_state() const {
        if (calls_ == referee_->calls()) referee_->reference().require_state(machine_, server_);
    }

    std::shared_ptr<Referee> referee_;
    UserMachine machine_;
    NodeId id_;
    Contestant server_;
    CallsHash calls_ = 0;
};

}  // namespace

kv::ApplicationFactory refereed_applications(TestedService& service) {
    service.log.clear();
    // The user's code may run only inside the simulator, which turns its failures into findings.
    return [&service, referee = std::make_shared<std::optional<Referee>>()](NodeId server) {
        if (!*referee) referee->emplace(service);
        return std::make_unique<RefereedApplication>(
            service.code, std::shared_ptr<Referee>(referee, &**referee), server);
    };
}

const StateMachine& object_in(const kv::Application& application) {
    return static_cast<const RefereedApplication&>(application).object();
}

}  // namespace whitewater::test::detail
