// Counts what a reader leaves out of a history, and remembers whether that could matter.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace whitewater::linearizability {

// Which verdicts could be wrong because a reader ignored a part of the file: none, only "not
// linearizable", or any.
enum class Doubt : std::uint8_t { none, of_violation, of_any_verdict };

// A line, operation, or field of a history file that a reader doesn't use.
struct Ignored {
    // With an assumption, nothing is left out, but what the file says could have another meaning.
    enum class Kind : std::uint8_t { line, operation, field, assumption };

    Kind kind = Kind::line;
    std::string_view name;  // of the field, or of this sort of line, operation, or assumption
    Doubt doubt = Doubt::none;
    // Why ignoring it could make the verdict wrong, such as "may be the outcome".
    // REQUIRES: it is a string literal.
    std::string_view why{};
    // Our own name for a field that the file may call otherwise. --ignore accepts both.
    // REQUIRES: it is a string literal.
    std::string_view role{};
    // The options of `check` that select its other readings, one reading per line. NAME stands for
    // `name`. REQUIRES: it lives as long as the log.
    std::string_view readings{};
};

// How often a reader has ignored the same thing, and where it did so first.
struct Omission {
    Ignored::Kind kind = Ignored::Kind::line;
    std::string name;
    Doubt doubt = Doubt::none;
    std::string_view why;
    std::uint64_t count = 0;
    std::string file;  // the place of the first occurrence, with `line`
    int line = 0;
    std::string_view role{};
    std::string_view readings{};
};

// Everything that the readers of one history have ignored.
class Omissions {
  public:
    // Beyond this many names, all further ones are counted as "other".
    static constexpr std::size_t max_names = 64;

    // Counts one occurrence of an ignored line, operation, or field.
    void note(const Ignored& ignored, std::string_view file, int line);

    // Returns the omissions in the order of their first occurrences.
    const std::vector<Omission>& all() const { return all_; }

  private:
    Omission* find(const Ignored& ignored);

    std::vector<Omission> all_;
};

}  // namespace whitewater::linearizability
