// Compares answers and digests with those of the reference, and says how they differ.
#include "scenarios/testing/application/referee.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <utility>

#include "raft/interface/consensus.hpp"
#include "sim/base/bytes.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::test::detail {

namespace {

// A hash of the commands that an object has executed, in their order; 0: none.
using CallsHash = std::uint64_t;

// The state of an object after a call.
struct Aftereffect {
    std::string command;  // in quotes; empty: there was no call yet
    std::string answer;
    std::string digest;
};

// What it means if an object differs from the reference.
struct Diagnosis {
    const char* variant;  // of the finding's ID
    const char* hint;
};
constexpr Diagnosis never_restored{"replicas_differ", "apply() or digest() isn't deterministic"};
constexpr Diagnosis restored_when_new{
    "snapshot_differs",
    "snapshot() or restore() may lose something, or digest() may depend on more than the state"};
constexpr Diagnosis restored_when_used{"restore_keeps_state",
                                       "restore() may keep something of the earlier state"};

// An object that is compared with the reference.
struct Contestant {
    std::string name;
    Diagnosis diagnosis;
};

// Returns the digest from just before the byte in which it differs from the other one.
std::string where_different(std::string_view digest, std::string_view other) {
    constexpr std::size_t context = 30;
    const auto same = static_cast<std::size_t>(
        std::mismatch(digest.begin(), digest.end(), other.begin(), other.end()).first -
        digest.begin());
    return same <= context ? in_quotes(digest) : "..." + in_quotes(digest.substr(same - context));
}

// A run keeps a digest for each call, so a large one is replaced by its hash.
Aftereffect kept_form(Aftereffect effect) {
    constexpr std::size_t most_bytes = 4'096;
    if (effect.digest.size() > most_bytes)
        effect.digest = fmt::format("{} bytes with the hash {:016x}", effect.digest.size(),
                                    hash_text(effect.digest));
    return effect;
}

[[noreturn]] void fail_application(const char* variant, std::string sentence) {
    throw raft::ConsensusFailure{
        .name = "application", .sentence = std::move(sentence), .variant = variant};
}

void require_equal(const Aftereffect& wanted, const Aftereffect& found,
                   const Contestant& contestant) {
    if (found.answer == wanted.answer && found.digest == wanted.digest) return;
    const auto behavior = [](const Aftereffect& one, const Aftereffect& other) {
        return one.answer != other.answer
                   ? "answers " + in_quotes(one.answer)
                   : "has the digest " + where_different(one.digest, other.digest);
    };
    fail_application(
        contestant.diagnosis.variant,
        fmt::format("{}, {} {}, but an object that never restored {} ({})",
                    wanted.command.empty() ? "before any call" : "after the call " + wanted.command,
                    contestant.name, behavior(found, wanted), behavior(wanted, found),
                    contestant.diagnosis.hint));
}

class Referee {
  public:
    explicit Referee(const UserCode& code)
        : code_(code), reference_(code), used_twins_{UserMachine(code), UserMachine(code)} {
        latest_.digest = reference_.digest();
        kept_.emplace(0, kept_form(latest_));
        if (code.options.model)
            code.run("constructor", "", [this] { model_ = code_.options.model(); });
    }

    // Judges a server that has executed the command, which has turned `calls.first` into
    // `calls.second`.
    void judge_call(std::string_view command, std::pair<CallsHash, CallsHash> calls,
                    const Aftereffect& found, const Contestant& server) {
        const bool is_next = calls.first == calls_ && !kept_.contains(calls.second);
        if (!is_next) {
            // Without the reference, as in a forced cluster, the first server stands in for it.
            const Aftereffect& wanted =
                kept_.try_emplace(calls.second, kept_form(found)).first->second;
            return require_equal(wanted, kept_form(found), server);
        }
        const std::string snapshot = reference_.snapshot();
        const Aftereffect before =
            std::exchange(latest_, {found.command, reference_.apply(command), reference_.digest()});
        calls_ = calls.second;
        kept_.emplace(calls_, kept_form(latest_));
        require_equal(latest_, found, server);
        if (model_) ask_model(command);

        const auto try_twin = [&](UserMachine& twin, const std::string& name, Diagnosis diagnosis) {
            twin.restore(snapshot);
            require_equal(before, {"", before.answer, twin.digest()},
                          {name + " that restores the snapshot", diagnosis});
            require_equal(latest_, {"", twin.apply(command), twin.digest()},
                          {name + " that has restored the snapshot before it", diagnosis});
        };
        UserMachine new_twin(code_);
        try_twin(new_twin, "a new object", restored_when_new);
        // These take turns. So each has missed the previous call, and must forget what that
        // removed.
        try_twin(used_twins_[kept_.size() % 2], "a used object", restored_when_used);
    }

    void judge_restore(CallsHash calls, std::string digest, const Contestant& server) const {
        const Aftereffect& wanted = kept_.at(calls);
        require_equal(wanted, kept_form({"", wanted.answer, std::move(digest)}), server);
    }

  private:
    void ask_model(std::string_view command) {
        std::string answer;
        code_.run("apply", command, [&] { answer = model_->apply(command); });
        if (answer != latest_.answer)
            fail_application(
                "model_differs",
                fmt::format("the state machine answers the call {} with {}, but the model with {}",
                            latest_.command, in_quotes(latest_.answer), in_quotes(answer)));
    }

    UserCode code_;
    UserMachine reference_;
    std::array<UserMachine, 2> used_twins_;
    std::unique_ptr<ReferenceModel> model_;  // may be null
    CallsHash calls_ = 0;                    // of the reference
    Aftereffect latest_;                     // likewise
    std::map<CallsHash, Aftereffect> kept_;
};

// The state machine of one server. Its snapshot begins with the hash of its calls.
class RefereedApplication final : public kv::Application {
  public:
    RefereedApplication(const UserCode& code, std::shared_ptr<Referee> referee, NodeId server)
        : referee_(std::move(referee)), machine_(code), server_{name_of(server), never_restored} {}

    std::string apply(std::string_view command) override {
        const CallsHash before = std::exchange(calls_, mix(hash_text(command, calls_ + 1)));
        const Aftereffect found{in_quotes(command), machine_.apply(command), machine_.digest()};
        referee_->judge_call(command, {before, calls_}, found, server_);
        return found.answer;
    }

    std::string snapshot() const override {
        Bytes hash;
        Writer(hash).u64(calls_);
        return std::string(as_text(hash)) + machine_.snapshot();
    }

    void restore(std::string_view snapshot) override {
        calls_ = Reader(as_bytes(snapshot)).u64();
        machine_.restore(snapshot.substr(sizeof calls_));
        server_ = {server_.name + ", which has restored a snapshot,", restored_when_new};
        referee_->judge_restore(calls_, machine_.digest(), server_);
    }

    std::uint64_t hash() const override { return calls_; }
    const StateMachine& object() const { return machine_.object(); }

  private:
    std::shared_ptr<Referee> referee_;
    UserMachine machine_;
    Contestant server_;
    CallsHash calls_ = 0;
};

}  // namespace

kv::ApplicationFactory refereed_applications(const UserCode& code) {
    // The user's code may run only inside the simulator, which turns its failures into findings.
    return [code, referee = std::make_shared<std::optional<Referee>>()](NodeId server) {
        if (!*referee) referee->emplace(code);
        return std::make_unique<RefereedApplication>(
            code, std::shared_ptr<Referee>(referee, &**referee), server);
    };
}

const StateMachine& object_in(const kv::Application& application) {
    return static_cast<const RefereedApplication&>(application).object();
}

}  // namespace whitewater::test::detail
