// The columns of the table of settings. The table itself is in setup.hpp.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "scenarios/language/feature_table.hpp"
#include "scenarios/language/written.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/range.hpp"
#include "sim/base/ratio.hpp"
#include "sim/base/time.hpp"

namespace whitewater::scenarios {

// How a leader answers a get: through the log, with a read index, under a lease, or from its local
// store. The last one is not linearizable and exists to demonstrate that.
enum class ReadMethod { log, index, lease, local };

// How message latencies are distributed over min..max.
enum class LatencyShape {
    uniform,
    exponential,  // min plus an exponential with mean (max-min)/2, capped at min + 10(max-min)
};

// Which members the liveness phase repairs.
enum class LivenessScope {
    all,
    core,  // a random quorum of the smallest size; the other members are crashed for good
    off,   // there is no liveness phase: the run ends with its last step
    // The next five repair everything, like `all`. Then a minority gets the named fault, and the
    // majority must keep serving.
    cut_off,
    one_way,
    partial,
    flapping,
    stalled_disk,
    each_voter,  // like `all`; then each voter must lead and serve
};

// "must violate PROPERTY or ALTERNATIVE within N seeds", for a Raft that is broken on purpose.
// Among N seeds, at least one run must violate PROPERTY first. In the other runs, an alternative
// may be violated first, because the same bug can cause it. Any other first violation is a failure.
// Rules don't count if PROPERTY is a property, and properties don't count if it is a rule.
struct MustViolate {
    std::string property;
    std::vector<std::string> alternatives;
    std::uint64_t seeds = 0;
    Spot at;  // a released name

    friend bool operator==(const MustViolate&, const MustViolate&) = default;
};

using InitialLogs = std::map<NodeId, std::vector<std::uint64_t>>;
// The values of the options that an adapter declares, by name. The others have their default.
using OptionValues = std::map<std::string, std::string>;

enum class Setting;

struct SettingRow {
    // The setting's place in a setup. The type decides how a value is parsed and printed.
    using Field =
        std::variant<bool*, std::uint32_t*, std::uint64_t*, Duration*, Range<Duration>*, Ratio*,
                     Range<Ratio>*, ReadMethod*, CrashStyle*, LivenessScope*, LatencyShape*,
                     std::optional<std::string>*, std::optional<MustViolate>*, InitialLogs*,
                     Requirements*, OptionValues*>;

    enum class Form {
        plain,
        positive,         // a count or a duration above zero
        positive_or_off,  // a count, or durations; "off" is 0
        size,             // a count of bytes, such as 64KiB
        with_sign,        // durations that may be negative
        sector,           // 512B or 4KiB
        server,           // a server's number, written as n3
    };
    // The values that a line may write.
    struct Values {
        Form form = Form::plain;
        std::string_view noun{};  // for error messages: "the batch size"
        std::uint64_t most = std::numeric_limits<std::uint64_t>::max();  // a count, or percent
    };

    // The scenarios in which the swarm may draw a setting.
    enum class Among {
        all,
        with_snapshots,
        with_other_servers,
        with_leases,
        unreliable,
        with_threads
    };
    // In one of `one_in` scenarios, the swarm takes one of the `values`. A switch needs none: it is
    // on in those scenarios, and off in the others.
    struct Draw {
        std::uint64_t one_in = 0;   // 0: never, or by the code in swarm/random_setup.cpp
        std::string_view values{};  // as a scenario writes them: "1 1 2 5"
        Among among = Among::all;
        std::string_view key{};  // names the random draw; empty: the setting's last word does
    };

    // The feature that a guest (another Raft) needs to obey the setting.
    struct Guests {
        std::optional<Feature> need{};
        std::optional<Feature> if_off{};  // replaces `need` for the value "off"
        bool only_tunes = false;  // only affects speed; a step that relies on it must say so
    };
    enum class Shrinker { resets_it, keeps_it };
    // How the swarm, guests, and the shrinker treat the setting.
    struct Uses {
        Draw swarm{};
        Guests guests{};
        Shrinker shrinker = Shrinker::resets_it;
    };

    Setting setting{};
    std::string_view words;  // "nodes" or "raft batch"; just "network" for a row's second value
    Field field;
    Values values{};
    Uses uses{};

    // Returns the first word: "raft".
    std::string_view statement() const { return words.substr(0, words.find(' ')); }
    // Returns the second word, or "" if there is none: "batch".
    std::string_view part() const {
        return words == statement() ? "" : words.substr(words.find(' ') + 1);
    }
};

}  // namespace whitewater::scenarios
