// Counts what a reader leaves out of a history, and remembers whether that could matter.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace whitewater::linearizability {

// The verdicts that could be wrong because something was left out.
enum class Doubt : std::uint8_t { none, of_violation, of_any_verdict };

// Something that is left out for one reason.
struct Ignored {
    enum class Kind : std::uint8_t { line, operation, field };

    Kind kind = Kind::line;
    std::string_view name;  // of the field, or of this sort of line or operation
    Doubt doubt = Doubt::none;
    std::string_view why{};  // if there is a doubt: a literal that goes on after the name
};

// All occurrences of one Ignored.
struct Omission {
    Ignored::Kind kind = Ignored::Kind::line;
    std::string name;
    Doubt doubt = Doubt::none;
    std::string_view why;
    std::uint64_t count = 0;
    std::string file;  // with the first one
    int line = 0;
};

class Omissions {
  public:
    // Beyond this many names, all further ones are counted as "other".
    static constexpr std::size_t max_names = 64;

    void note(const Ignored& ignored, std::string_view file, int line);

    // Returns them in the order of their first occurrences.
    const std::vector<Omission>& all() const { return all_; }

  private:
    Omission* find(const Ignored& ignored);

    std::vector<Omission> all_;
};

}  // namespace whitewater::linearizability
