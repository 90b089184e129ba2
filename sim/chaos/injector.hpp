// Chaos: faults drawn at random, injected for a while, and undone.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/prng.hpp"
#include "sim/base/range.hpp"
#include "sim/base/time.hpp"
#include "sim/faults/fault.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/world/world.hpp"

namespace whitewater::sim {

// Returns the nodes that a clause means at this moment, such as the leader. It must take all its
// randomness from the key.
using Resolver = std::function<NodeSet(Key)>;

// The nodes that a clause hits: this many of the targets, chosen at random, or those that a
// resolver returns.
using Victims = std::variant<Range<std::uint32_t>, Resolver>;

// -- What a clause does. Amounts are drawn from their ranges --------------------------------------

struct ChaosOnMachines {
    Victims victims = Range<std::uint32_t>(1);
    MachineFault fault{};
};

struct AllLinks {};  // between all machines, clients included
struct ResolvedLinks {
    Resolver from;
    Resolver to;
};
struct ChaosOnLinks {
    // A range: this many one-way links between targets, chosen at random. Each gets its own fault.
    std::variant<AllLinks, Range<std::uint32_t>, ResolvedLinks> links{};
    LinkFault fault{};
    std::uint8_t message_kind = any_kind;  // MessageRule only
};

struct ChaosPartition {
    PartitionShape shape = PartitionShape::any;
    Victims victims = Range<std::uint32_t>(1);  // unused if the shape is `any`
};

// Anything that is not a fault of the world, such as a leadership transfer. Returns whether it had
// an effect.
using ChaosCall = std::function<bool(Key)>;

using ChaosAction = std::variant<ChaosOnMachines, ChaosOnLinks, ChaosPartition, ChaosCall>;

struct ChaosClause {
    ChaosAction action{};
    Range<Duration> every{};                   // the time from one firing to the next
    std::optional<Range<Duration>> lasting{};  // none: until the chaos ends
    // All random draws of the clause derive from its text and ordinal, the seed, and the number of
    // the firing. The ordinal distinguishes clauses with the same text.
    std::string text{};
    std::uint32_t ordinal = 0;
};

struct ChaosProfile {
    std::uint64_t seed = 1;
    NodeSet targets{};
    Duration lasting{};
    std::vector<ChaosClause> clauses{};
    // Returns true if the system can do without all of these disks. Default: if they are a
    // minority.
    std::function<bool(NodeSet)> can_lose{};
    std::function<void(Fault&)> adjust{};  // may change each fault just before its injection
};

// Fires each clause again and again. A clause first draws its victims and then drops those that
// the fault would not affect now, such as crashed nodes for a crash. So its draws don't depend on
// other clauses, and removing one clause leaves the others as they were.
//
// Permanent faults are never undone. They hit at most a minority of the targets, and disks that
// were lost in other ways count towards it.
class ChaosInjector : public Actor {
  public:
    // Starts immediately. The world must outlive the injector.
    ChaosInjector(World& world, ChaosProfile profile);
    ~ChaosInjector() override;
    ChaosInjector(const ChaosInjector&) = delete;

    bool is_over() const { return is_over_; }
    // Ends the chaos now and undoes its faults in the order they were injected. Does nothing if the
    // chaos is over.
    void stop();

    void act(std::uint64_t what) override;

    // How often a clause fired, for the vacuity check.
    struct ClauseReport {
        std::string text;
        std::uint64_t expected = 0;   // firings until now, estimated from the mean of `every`
        std::uint64_t attempted = 0;  // firings
        std::uint64_t fired = 0;      // firings that had an effect
        std::uint64_t injected = 0;   // faults that the firings drew, with or without an effect
    };
    std::vector<ClauseReport> report() const;

    // Returns every injected fault by time, which is enough to replay the chaos as single steps.
    struct Drawn {
        Time at{};
        Duration lasting{};
        Fault fault{};
        std::size_t clause = 0;     // its index in the profile
        std::uint64_t ordinal = 0;  // as returned by World::inject
    };
    const std::vector<Drawn>& drawn() const { return drawn_; }

  private:
    struct Progress {  // of one clause
        Key key;
        std::uint64_t attempted = 0;
        std::uint64_t fired = 0;
    };

    void schedule(std::size_t clause);
    void fire(std::size_t clause);

    World& world_;
    ChaosProfile profile_;
    std::vector<Progress> progress_;
    std::vector<Drawn> drawn_;
    Time began_;
    Time ends_;
    bool is_over_ = false;
};

}  // namespace whitewater::sim
