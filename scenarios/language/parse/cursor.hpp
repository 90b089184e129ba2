// A cursor over the tokens of one line. The parser reads a line through it.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/language/parse/lexer.hpp"
#include "scenarios/language/parse/scope.hpp"
#include "scenarios/language/quantity.hpp"
#include "scenarios/language/vocabulary.hpp"

namespace whitewater::scenarios {

using Words = std::initializer_list<std::string_view>;

// The cursor remembers the first mistake. From then on, it acts as if the line had ended, and every
// value that it returns is a default. So the parser doesn't check for errors at each step, and its
// caller checks failed() once.
class Cursor {
  public:
    enum class Sign { positive, either };  // `either` also accepts negative quantities

    // `line` and `scope` must outlive the cursor.
    Cursor(const LexedLine& line, Scope& scope);

    Scope& scope() const { return scope_; }

    const Token& peek(std::size_t ahead = 0) const {
        return tokens_[mistake_ || next_ + ahead > last_ ? last_ : next_ + ahead];
    }
    // Returns true if the next token is this word or symbol, without quotes.
    bool is(std::string_view word, std::size_t ahead = 0) const;
    bool at_end() const { return peek().kind == Token::Kind::end; }

    const Token& take();
    // Takes the word if it is the next one.
    bool accept(std::string_view word);
    // Takes the word, or fails with "expected 'within', as in EXAMPLE, but found 'whitin'".
    void expect(std::string_view word, std::string_view example);
    // Fails unless the line ends here. `options` lists the words that could have followed. The
    // message suggests one of them if it looks like a typo.
    void expect_end(Words options = {});

    Duration duration(Sign sign = Sign::positive);
    // Takes "5ms..20ms", "0..20ms", or "5ms", which means 5ms..5ms.
    Range<Duration> durations(Sign sign = Sign::positive);
    Ratio ratio(Sign sign = Sign::positive);
    Range<Ratio> ratios(Sign sign = Sign::positive);
    Time time();
    // Takes a whole number in `range`. Messages call it `what`: "the number of nodes".
    std::uint64_t count(std::string_view what, Range<std::uint64_t> range);
    Range<std::uint32_t> counts(std::string_view what, Range<std::uint32_t> range);
    std::uint64_t size(std::string_view what);
    // Takes "#3" and returns 3.
    std::uint64_t ordinal();
    // Takes a key or a value: any word, or anything in quotes. Messages call it `what`: "a key".
    std::string text(std::string_view what);
    // Does the same, but lets escapes write any bytes.
    std::string bytes(std::string_view what);
    // Fails if the next token has escapes that don't form UTF-8.
    void require_utf8();
    // Takes a name that the line defines. Fails if the name is reserved or already defined. Times
    // and terms can be called `before` and `after`, because they never stand among nodes.
    std::string new_name(Meaning meaning = Meaning::nodes);
    // Returns true if the next token is a word that starts with a letter.
    bool name_starts() const;
    // Returns true if the next token is a word that begins with a digit.
    bool number_starts() const;
    // Takes a name that an earlier line has defined with this meaning.
    std::string defined_name(Meaning meaning);
    // Returns true if some line defines the name `token`. Fails if that line comes later, or gives
    // the name another meaning.
    bool is_defined(const Token& token, Meaning meaning);
    // Takes the name of an existing client: "c2".
    NodeId client();
    // Takes an existing client or a range of them: "c2" or "c1..c20".
    Range<NodeId> clients();
    // Returns the client that a token names, which has been taken already.
    NodeId client_of(const Token& token);
    // Takes one of the words for the enumeration E.
    template <class E>
    E word() {
        const Token& token = peek();
        if (token.kind != Token::Kind::quoted && token.kind != Token::Kind::end) {
            if (const auto value = value_for<E>(token.text)) {
                take();
                return *value;
            }
        }
        fail_choice(noun<E>(), words_for<E>());
        return E{};
    }

    // Records a mistake, unless the line already has one.
    void fail(const Spot& at, std::string message);
    void fail_here(std::string message) { fail(peek().at, std::move(message)); }
    // Splits a range such as "1ms..5ms" into its two ends. Without "..", returns `token` twice.
    static std::pair<Token, Token> ends_of(const Token& token);
    void fail_backwards(const Token& range);
    // Fails with "expected WHAT, but found 'leadr'; did you mean 'leader'? known: leader follower".
    void fail_choice(std::string_view what, const std::vector<std::string_view>& choices);
    bool failed() const { return mistake_.has_value(); }

    // Describes the next token for a message: "'word'" or "the end of the line".
    std::string here() const;
    // Returns the text from `first` to the last token taken.
    Spot since(const Spot& first) const;

    struct Mistake {
        Spot at;
        std::string message;
    };
    // REQUIRES: failed().
    const Mistake& mistake() const { return *mistake_; }

  private:
    // Returns the value of `quantity`, or fails at `token` with its problem.
    template <class T>
    T accepted(const Token& token, const Quantity<T>& quantity);
    Duration duration_of(const Token& token, Sign sign);
    Ratio ratio_of(const Token& token, Sign sign);
    template <class T>
    Range<T> range_of(std::string_view what, T (Cursor::*read)(const Token&, Sign), Sign sign);
    std::uint64_t count_of(const Token& token, std::string_view what, Range<std::uint64_t> range);
    // Takes the next token if it is a word. Otherwise fails with "expected WHAT".
    std::optional<Token> take_word(std::string_view what);
    // Does the same, but joins the words of a quantity with spaces: "5 ms .. 20 ms".
    std::optional<Token> take_quantity(std::string_view what);

    const Token* tokens_;
    std::size_t last_;  // the index of the token `end`
    Scope& scope_;
    std::size_t next_ = 0;
    std::optional<Mistake> mistake_;
};

}  // namespace whitewater::scenarios
