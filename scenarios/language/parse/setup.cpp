// Reads the setup lines, as the table of settings describes them.
#include <algorithm>
#include <limits>

#include "scenarios/language/parse/grammar.hpp"
#include "scenarios/language/print/print.hpp"

namespace whitewater::scenarios {

namespace {

// Drift must never make a clock stop or run backwards.
constexpr Ratio max_drift = Ratio::percent(50);

// Reads the value of a setting, with one overload for each type.
struct ValueReader {
    using Form = SettingRow::Form;

    Cursor& line;
    const SettingRow::Values& values;
    Spot value_spot = line.peek().at;

    void operator()(bool* is_on) const {
        *is_on = line.accept("on");
        if (!*is_on && !line.accept("off"))
            line.fail_here(fmt::format("expected 'on' or 'off', but found {}", line.here()));
    }
    void operator()(std::uint32_t* value) const {
        *value = static_cast<std::uint32_t>(values.form == Form::server
                                                ? server()
                                                : count(std::numeric_limits<std::uint32_t>::max()));
    }
    void operator()(std::uint64_t* value) const { *value = count(values.most); }
    void operator()(Duration* value) const {
        *value = line.duration(sign());
        check_positive(*value);
    }
    void operator()(Range<Duration>* value) const {
        *value = {};
        if (values.form == Form::positive_or_off && line.accept("off")) return;
        *value = line.durations(sign());
        check_positive(value->min);
    }
    void operator()(Ratio* value) const {
        *value = line.ratio();
        if (values.most < 100 && *value > Ratio::percent(static_cast<std::int64_t>(values.most)))
            line.fail(value_spot, fmt::format("{} must be at most {}%", values.noun, values.most));
    }
    void operator()(Range<Ratio>* value) const { *value = parse_drifts(line); }
    void operator()(LatencyShape* value) const {
        const bool has_shape = line.is("uniform") || line.is("exponential");
        *value = has_shape ? line.word<LatencyShape>() : LatencyShape::uniform;
    }
    void operator()(std::optional<std::string>* value) const { *value = line.text(values.noun); }
    void operator()(std::optional<MustViolate>* value) const {
        MustViolate& must = value->emplace();
        line.expect("violate", "must violate durability within 1000 seeds");
        must.at = line.peek().at;
        must.property = line.text("the name of a property");
        while (line.accept("or")) must.alternatives.push_back(line.text("the name of a property"));
        line.expect("within", "within 1000 seeds");
        must.seeds = line.count("the number of seeds", {1, values.most});
        line.expect("seeds", "within 1000 seeds");
    }
    void operator()(InitialLogs*) const {}  // parse_log() reads these lines instead
    void operator()(Requirements* value) const {
        std::set<Feature>& features = value->emplace();
        if (line.accept("nothing")) return;
        do features.insert(line.word<Feature>());
        while (!line.at_end());
    }
    void operator()(OptionValues*) const {}  // parse_option() reads these lines instead
    template <class Enum>
    void operator()(Enum* value) const {
        *value = line.word<Enum>();
    }

    // Reads a number in the setting's form: a count up to `largest`, "off" for 0, or a size.
    std::uint64_t count(std::uint64_t largest) const {
        if (values.form == Form::positive_or_off && line.accept("off")) return 0;
        if (values.form != Form::size && values.form != Form::sector)
            return line.count(values.noun, {values.form == Form::plain ? 0U : 1U,
                                            std::min(values.most, largest)});
        const auto size = line.size(fmt::format("the size of {}, such as {}", values.noun,
                                                values.form == Form::size ? "64KiB" : "4KiB"));
        if (values.form == Form::sector && size != 512 && size != 4'096)
            line.fail(value_spot, "a sector has 512B or 4KiB");
        if (size == 0) line.fail(value_spot, fmt::format("{} must be at least 1B", values.noun));
        return size;
    }
    // Parses a server such as "n3". The `nodes` line may come later, so the parser checks
    // afterwards that the server exists.
    std::uint64_t server() const {
        const Address address = read_address(line.peek().text);
        if (address.letter != 'n' || address.number == 0 || address.number > max_nodes)
            line.fail_here(
                fmt::format("expected a server, such as 'n3', but found {}", line.here()));
        else
            line.take();
        return address.number;
    }
    Cursor::Sign sign() const {
        return values.form == Form::with_sign ? Cursor::Sign::either : Cursor::Sign::positive;
    }
    void check_positive(Duration value) const {
        if ((values.form == Form::positive || values.form == Form::positive_or_off) &&
            value.us <= 0)
            line.fail(value_spot, fmt::format("{} must be longer than 0s", values.noun));
    }
};

class SetupParser {
  public:
    SetupParser(Cursor& line, Setup& setup, const SettingRows& rows, WrittenSettings& written)
        : line_(line), setup_(setup), written_(written), first_(line.take()) {
        const std::string statement = first_.text == "closing" ? "liveness" : first_.text;
        for (const SettingRow& row : rows)
            if (row.words.starts_with(statement) && row.statement() == statement)
                rows_.push_back(row);
    }

    std::set<Setting> parse() {
        if (rows_.front().part().empty())
            whole_line();
        else
            parts();
        if (line_.failed()) return {};
        for (const Setting setting : settings_) written_.emplace(setting, first_.at.line);
        return settings_;
    }

  private:
    // Reads a line that holds one setting, such as `nodes 5`.
    void whole_line() {
        const Spot value_spot = line_.peek().at;
        const std::uint32_t machines = setup_.machines();
        read(rows_.front().setting, first_);
        if (settings_.contains(Setting::mutation)) setup_.mutation_at = value_spot;
        if (setup_.machines() != machines && setup_.machines() > max_nodes) {
            line_.fail(value_spot,
                       fmt::format("nodes, learners, and spares together must be at most {}, "
                                   "not {}",
                                   max_nodes, setup_.machines()));
        }
        line_.expect_end();
    }

    // Reads a line that holds several settings, such as `raft batch 4 heartbeat 50ms`.
    void parts() {
        if (line_.at_end())
            line_.fail_here(fmt::format("'{}' needs a setting, as in '{}'", first_.text,
                                        joined(phrase_of(Setup(), {rows_.front().setting}))));
        while (!line_.at_end()) {
            const auto row = std::ranges::find_if(
                rows_, [this](const auto& candidate) { return line_.is(candidate.part()); });
            if (row == rows_.end()) return fail_part();
            read(row->setting, line_.take());
        }
    }

    // Reads the value that follows `word`. Fails if the setting was already written.
    void read(Setting setting, const Token& word) {
        const auto before = written_.find(setting);
        if (before != written_.end()) {
            return line_.fail(
                word.at, fmt::format("'{}' is already set on line {}", word.text, before->second));
        }
        if (!settings_.insert(setting).second)
            line_.fail(word.at, fmt::format("'{}' is set twice on this line", word.text));
        for (const SettingRow& row : rows_)
            if (row.setting == setting) parse_value(line_, row);
    }

    void fail_part() {
        if (first_.text == "client" && read_count(line_.peek().text).value)
            line_.fail_here("to set the number of clients, write 'clients', not 'client'");
        std::vector<std::string_view> known;
        for (const SettingRow& row : rows_) {
            if (!row.part().empty()) known.push_back(row.part());
            if (std::holds_alternative<LatencyShape*>(row.field))
                known.append_range(words_for<LatencyShape>());
        }
        line_.fail_choice(fmt::format("a {} setting", first_.text == "raft" ? "Raft" : first_.text),
                          known);
    }

    Cursor& line_;
    Setup& setup_;
    WrittenSettings& written_;
    Token first_;
    SettingRows rows_;  // the settings that begin with this line's first word
    std::set<Setting> settings_;
};

}  // namespace

void parse_value(Cursor& line, const SettingRow& row) {
    std::visit(ValueReader{line, row.values}, row.field);
}

SetupLine parse_option(Cursor& line, Setup& setup) {
    const Spot first = line.take().at;
    const Spot name_spot = line.peek().at;
    const std::string name = line.text("the name of an option, as in 'option storage async'");
    const std::string value = line.text("its value, as in 'option storage async'");
    const Spot whole = line.since(first);
    line.expect_end();
    if (!line.failed() && !setup.options.emplace(name, value).second)
        line.fail(name_spot, fmt::format("the option '{}' is already set", name));
    return {{Setting::option}, {}, {}, whole, name};
}

Range<Ratio> parse_drifts(Cursor& line) {
    const Spot value_spot = line.peek().at;
    const Range<Ratio> drifts = line.ratios(Cursor::Sign::either);
    const bool too_far = drifts.max > max_drift || drifts.min.ppm < -max_drift.ppm;
    if (!line.failed() && too_far)
        line.fail(value_spot, "clock drift must be between -50% and 50%");
    return drifts;
}

bool is_setup_line(const Cursor& line) {
    const auto words = setup_words();
    const std::string_view first = line.peek().text;
    if (!std::ranges::contains(words, first) || !line.is(first)) return false;
    if (first == "network") return !line.is("partition", 1) && !line.is("split", 1);
    if (first != "disk" && first != "clock") return true;
    // A step can start with these two words, too. In "disk sector ...", `sector` may also be a name
    // from `let`, which makes the line a step.
    for (const char* part : {"sector", "posix"})
        if (first == "disk" && line.is(part, 1)) return line.scope().find(part) == nullptr;
    for (const SettingRow& row : setting_rows())
        if (row.words.starts_with(first) && line.is(row.part(), 1)) return true;
    return false;
}

std::set<Setting> parse_setup_line(Cursor& line, Setup& setup, const SettingRows& rows,
                                   WrittenSettings& written) {
    return SetupParser(line, setup, rows, written).parse();
}

}  // namespace whitewater::scenarios
