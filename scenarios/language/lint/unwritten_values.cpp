// Collects what the operations write, and compares it with what the conditions name.
#include "scenarios/language/lint/warnings.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/language/quantity.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

// A message lists or compares at most this many keys or values, because a file can have thousands.
constexpr std::size_t max_listed = 9;
constexpr std::size_t max_compared = 64;
constexpr std::size_t max_quoted = 100;  // characters of a key or value
// A file shows at most this many warnings, so messages of further ones can be short.
constexpr std::size_t max_shown = 20;

using Texts = std::set<std::string, std::less<>>;

// Returns true for the keys of a load: "x", "y", "z", "k4", and so on, up to `count` keys.
bool is_load_key(std::string_view key, std::uint64_t count) {
    if (key.size() == 1)
        return key[0] >= 'x' && key[0] <= 'z' &&
               key[0] - 'w' <= static_cast<int>(std::min<std::uint64_t>(count, 3));
    if (!key.starts_with('k') || key[1] == '0') return false;
    const auto number = read_count(key.substr(1)).value;
    return number && *number > 3 && *number <= count;
}

// Returns true for the values that loads write, such as "v1.7" or, for the second load, "2v1.7".
bool is_load_value(std::string_view value) {
    const std::size_t tag = value.find('v');
    const std::size_t point = value.find('.');
    if (value.ends_with(';')) value.remove_suffix(1);  // the end of an appended value
    return tag != std::string_view::npos && point != std::string_view::npos && tag < point &&
           value.find_first_not_of("0123456789v.") == std::string_view::npos;
}

// The keys and values that the operations of a scenario write.
class Writes {
  public:
    explicit Writes(const Scenario& scenario) {
        for (const Step& step : scenario.steps) {
            if (const auto* operation = std::get_if<ClientOperation>(&step.action)) add(*operation);
            if (const auto* load = std::get_if<Load>(&step.action)) add(*load);
        }
    }

    bool has_key(const std::string& key) const {
        return keys_.contains(key) || is_load_key(key, load_keys_);
    }
    // Returns true if an operation writes `value`, to any key.
    bool has_value(const std::string& value) const {
        return values_.contains(value) || (load_keys_ > 0 && is_load_value(value));
    }
    // Returns true if the key can have this value.
    bool can_hold(const std::string& key, const std::string& value) const {
        const bool is_loaded = is_load_key(key, load_keys_);
        if (is_loaded && (is_load_value(value) || load_appends_)) return true;
        const auto found = keys_.find(key);
        return found != keys_.end() &&
               (found->second.is_appended_to || found->second.values.contains(value));
    }

    const Texts& values() const { return values_; }
    const Texts& values_of(const std::string& key) const {
        static const Texts none;
        const auto found = keys_.find(key);
        return found != keys_.end() ? found->second.values : none;
    }
    const Texts& keys() const { return key_names_; }

  private:
    struct Key {
        Texts values;
        bool is_appended_to = false;
    };

    void add(const ClientOperation& operation) {
        if (operation.kind == OperationKind::get || operation.kind == OperationKind::remove) return;
        Key& key = keys_[operation.key];
        key_names_.insert(operation.key);
        key.values.insert(operation.value);
        key.is_appended_to = key.is_appended_to || operation.kind == OperationKind::append;
        values_.insert(operation.value);
    }

    void add(const Load& load) {
        for (const Load::Share& share : load.mix) {
            if (share.kind == OperationKind::get || share.kind == OperationKind::remove) continue;
            load_keys_ = std::max(load_keys_, load.keys);
            load_appends_ = load_appends_ || share.kind == OperationKind::append;
            for (const char* key : {"x", "y", "z"})
                if (is_load_key(key, load.keys)) key_names_.insert(key);
        }
    }

    std::map<std::string, Key> keys_;  // without those of loads
    Texts key_names_;                  // including the first ones of loads
    Texts values_;                     // of all keys
    std::uint64_t load_keys_ = 0;      // 0 if no load writes
    bool load_appends_ = false;
};

// Returns the text as messages quote it, without control characters.
std::string in_quotes(const std::string& text) {
    const std::string_view start = first_characters(text, max_quoted);
    const std::string word = print_text(start);
    return (word == start ? fmt::format("'{}'", word) : word) + (start == text ? "" : "...");
}

class Finder {
  public:
    explicit Finder(const Scenario& scenario) : scenario_(scenario), writes_(scenario) {
        for (const Step& step : scenario.steps)
            if (const auto* operation = std::get_if<ClientOperation>(&step.action))
                if (!operation->name.empty()) named_[operation->name] = operation;
    }

    std::vector<Warning> find() {
        for (const Step& step : scenario_.steps) {
            if (const Condition* condition = condition_of(step)) check(*condition);
            if (const auto* operation = std::get_if<ClientOperation>(&step.action))
                check(*operation, operation->outcomes, step.at);
        }
        return std::move(found_);
    }

  private:
    void check(const Condition& condition) {
        if (const auto* test = std::get_if<HasOutcome>(&condition.test)) {
            const auto named = named_.find(test->operation);
            if (named == named_.end()) return;
            check(*named->second, test->outcomes, condition.at);
        }
        Condition::Test copy = condition.test;
        const std::string* key = nullptr;
        for (const Syntax::Part& part : syntax_of(copy).parts) {
            if (const auto* named = std::get_if<Syntax::StoreKey>(&part)) {
                key = named->text;
                if (!check_key(*key, condition.at)) return;
            }
            if (const auto* value = std::get_if<Syntax::Value>(&part)) {
                if (key == nullptr) return check_value(*value->text, condition.at);
                check_pair(*key, *value->text, condition.at);
            }
        }
    }

    void check(const ClientOperation& operation, const std::vector<Outcome>& outcomes,
               const Spot& at) {
        if (operation.kind == OperationKind::call) return;
        const auto allows = [&outcomes](Outcome::Kind kind) {
            return std::ranges::contains(outcomes, kind, &Outcome::kind);
        };
        for (const Outcome& outcome : outcomes)
            if (outcome.kind == Outcome::Kind::value)
                check_pair(operation.key, outcome.value, at, "none");
        if (allows(Outcome::Kind::ok) && !allows(Outcome::Kind::failed) &&
            operation.kind == OperationKind::cas)
            check_pair(operation.key, operation.expected, at);
    }

    void check_value(const std::string& value, const Spot& line) {
        if (writes_.has_value(value)) return;
        report({.text = value,
                .line = line,
                .message = "no operation writes " + in_quotes(value),
                .known = writes_.values()});
    }

    bool check_key(const std::string& key, const Spot& line) {
        if (writes_.has_key(key)) return true;
        report({.text = key,
                .line = line,
                .message = "no operation writes the key " + in_quotes(key),
                .known = writes_.keys()});
        return false;
    }

    // `other` is a word that could have been meant, too, or empty.
    void check_pair(const std::string& key, const std::string& value, const Spot& line,
                    std::string_view other = {}) {
        if (writes_.can_hold(key, value)) return;
        std::string message =
            fmt::format("no operation writes {} to {}", in_quotes(value), in_quotes(key));
        if (!our_word_for(value, {"refused"}).empty())
            message += "; for an operation that doesn't succeed, write 'refused or timeout'";
        report({.text = value,
                .line = line,
                .message = message,
                .known = writes_.values_of(key),
                .other = other});
    }

    struct Problem {
        const std::string& text;
        const Spot& line;  // or the part of it that contains `text`
        std::string message;
        const Texts& known;
        std::string_view other{};
    };

    void report(Problem problem) {
        std::string& message = problem.message;
        if (found_.size() >= max_shown) return found_.push_back({problem.line, std::move(message)});
        std::vector<std::string> words;
        if (!problem.other.empty()) words.emplace_back(problem.other);
        for (const std::string& each : problem.known)
            if (words.size() < max_compared) words.push_back(print_text(each));
        std::vector<std::string_view> candidates(words.begin(), words.end());
        const std::string guess = did_you_mean(print_text(problem.text), candidates);
        message += guess;
        if (!candidates.empty()) {
            const bool is_long = candidates.size() > max_listed;
            if (is_long) candidates.resize(max_listed);
            message += fmt::format("{} known: {}{}", guess.empty() ? ";" : "",
                                   fmt::join(candidates, " "), is_long ? " ..." : "");
        }
        found_.push_back({place_of(problem.text, problem.line), std::move(message)});
    }

    // Returns the place of the last such word in the part of the line that `part` covers.
    Spot place_of(const std::string& text, const Spot& part) const {
        Spot place = part;
        const std::vector<std::string>& lines = scenario_.source.lines;
        const auto index = static_cast<std::size_t>(part.line) - 1;
        if (index >= lines.size()) return place;
        for (const Token& token : lex_line(lines[index], part.line).tokens)
            if (token.text == text && token.at.column >= part.column) place = token.at;
        return place;
    }

    const Scenario& scenario_;
    Writes writes_;
    std::map<std::string_view, const ClientOperation*> named_;
    std::vector<Warning> found_;
};

}  // namespace

std::vector<Warning> unwritten_values(const Scenario& scenario) {
    return Finder(scenario).find();
}

}  // namespace whitewater::scenarios
