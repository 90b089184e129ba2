// Reads what happens to machines, in steps and in chaos clauses.
#include "scenarios/language/parse/grammar.hpp"
#include "sim/base/check.hpp"

namespace whitewater::scenarios {

namespace {

std::optional<CrashAt> parse_crash_at(Cursor& line) {
    if (!line.is("before") && !line.is("after")) return std::nullopt;
    CrashAt at;
    at.moment = line.word<CrashAt::Moment>();
    at.action = line.word<CrashAt::IoAction>();
    if (line.peek().kind == Token::Kind::ordinal) {
        at.nth = line.ordinal();
    } else {
        line.fail_here(
            fmt::format("expected which one, as in 'before write #1', not {}", line.here()));
    }
    return at;
}

Crash parse_crash(Cursor& line, FaultUse use) {
    Crash crash;
    if (value_for<CrashStyle>(line.peek().text)) crash.style = line.word<CrashStyle>();
    if (use == FaultUse::step) crash.at = parse_crash_at(line);
    return crash;
}

DiskFails parse_disk_failure(Cursor& line, FaultUse use) {
    DiskFails failure{line.word<DiskFails::Operation>()};
    if (use == FaultUse::step && line.accept("once")) failure.extent = DiskFails::Extent::once;
    return failure;
}

MachineFault parse_disk_fault(Cursor& line, FaultUse use) {
    if (line.accept("fails")) return parse_disk_failure(line, use);
    if (line.accept("full")) return DiskFull{};
    if (line.accept("slow")) {
        line.expect("by",
                    use == FaultUse::step ? "disk n1 slow by 50ms" : "disk slow by 20ms..200ms");
        return DiskSlow{parse_durations(line, use)};
    }
    if (line.accept("rots")) return DiskRots{line.word<DiskRots::Area>()};
    if (use == FaultUse::step && line.accept("mends")) return DiskMends{};
    std::vector<std::string_view> known{"fails", "full", "slow", "rots"};
    if (use == FaultUse::step) known.emplace_back("mends");
    line.fail_choice("what happens to the disk", known);
    return DiskFull{};
}

ClockDrift parse_clock_drift(Cursor& line, FaultUse use) {
    const Spot at = line.peek().at;
    const Range<Ratio> rate = parse_drifts(line);
    if (!line.failed() && use == FaultUse::step && rate.min != rate.max) {
        line.fail(at, "one drift, not a range: only the set-up and chaos draw one");
    }
    return {rate};
}

bool has_sign(const Token& token) {
    return token.kind == Token::Kind::word && (token.text[0] == '+' || token.text[0] == '-');
}

MachineFault parse_clock_fault(Cursor& line, FaultUse use) {
    const bool is_step = use == FaultUse::step;
    if (is_step && has_sign(line.peek())) return ClockStep{line.duration(Cursor::Sign::either)};
    if (!is_step && line.accept("offset")) return ClockStep{line.durations(Cursor::Sign::either)};
    if (line.accept("drift")) return parse_clock_drift(line, use);
    if (line.accept("freezes")) return ClockFreeze{};
    if (is_step && line.accept("mends")) return ClockMends{};
    if (is_step) {
        line.fail_choice("what happens to the clock",
                         {"+200ms", "-200ms", "drift", "freezes", "mends"});
    } else {
        line.fail_choice("what happens to the clock", {"drift", "offset", "freezes"});
    }
    return ClockFreeze{};
}

}  // namespace

Range<Duration> parse_durations(Cursor& line, FaultUse use) {
    if (use == FaultUse::step) return line.duration();
    return line.durations();
}

Words words_after_machines(std::string_view statement) {
    static const Words crash = {"losing",  "keeping", "prefix", "any",
                                "tearing", "before",  "after",  "every"};
    static const Words disk = {"fails", "full", "slow", "rots", "mends", "sync", "crash"};
    static const Words clock = {"drift", "freezes", "mends", "offset"};
    static const Words others = {"for", "every"};
    if (statement == "crash") return crash;
    if (statement == "disk") return disk;
    if (statement == "clock") return clock;
    return others;
}

MachineFault parse_machine_fault(Cursor& line, std::string_view statement, FaultUse use) {
    if (statement == "crash") return parse_crash(line, use);
    if (statement == "restart") return Restart{};
    if (statement == "pause") return Pause{};
    if (statement == "resume") return Resume{};
    if (statement == "wipe") return Wipe{};
    if (statement == "disk") return parse_disk_fault(line, use);
    CHECK(statement == "clock", "'{}' is no fault of machines", statement);
    return parse_clock_fault(line, use);
}

}  // namespace whitewater::scenarios
