// Weaves planted bugs into a copy of the sources, when the project is built.
//
// usage: weave PROJECT OUTPUT BUG-FILE...
//
// Writes each source that a bug touches to OUTPUT, under its path in the project, and
// OUTPUT/planted_bugs.cpp with the names of all bugs. So raft/ reads like the paper, and programs
// that need no bugs link the sources as they are.
//
// A bug file begins with a comment, which this program ignores. The page
// (tools/page/ui/library.mjs) reads its fields, and leaves out a file without a title. An indented
// line continues a field.
//
//     # title:    what the broken code does
//     # rule:     what correct code does, and why
//     # bug:      why the broken code is wrong
//     # leads to: the harm that its scenario in bug_demos shows, in a few words
//     # seen in:  links to the same mistake in other Rafts; or else `similar:` or `origin:`
//     # label:    a few words that follow "Bug:" above a run
//     # room:     an ID of tools/page/ui/src/start/rooms.json, and optionally the place there
//     # menu:     optional: the place in the menu "Add a bug"
//     # fails at: when its scenario in bug_demos fails, rounded up: 1074ms
//     # also violates: optional: checks other than its scenario's, which a test confirms
//
//     raft/core/election.cpp
//     - is_up_to_date(m.last, log_.last())
//     + m.last.index >= log_.last().index
//
// - A line with a path names the source that the next changes apply to. It must be a .cpp file,
//   because clean and planted code share the headers. An empty line ends a change.
// - `-` is the correct text, and `+` is the bug. Without `-`, the text is inserted, and without
//   `+`, it is removed. Indented lines are context.
// - White space and comments don't matter. The text must occur exactly once in the source, so add
//   context if it doesn't.
// - Statements end with `;`, or with the `}` of a block. Anything else is an expression. Text
//   inside a macro such as CHECK can't be changed, so replace the whole statement.
// - A bug can't add a member. It may keep numbers in `bugs::memory[SERVER]`, which guards.bug
// clears
//   when that server starts.
//
// The changes of guards.bug apply whenever any bug is planted. A file that doesn't end in .bug is
// no bug. Its changes apply whenever the C++ condition in its line `# when: ...` is true, also
// together with a bug. If both change the same text, the bug wins.
#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <map>
#include <sstream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace {

namespace fs = std::filesystem;

// The bug file whose changes apply whenever any bug is planted.
constexpr std::string_view guards = "guards";
constexpr std::string_view when = "# when:";

std::string read(const fs::path& path) {
    std::ifstream file(path, std::ios::binary);
    if (!file) throw std::runtime_error("cannot read " + path.string());
    return {std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
}

// Writes only what changed, so that nothing is compiled again without need.
void write(const fs::path& path, const std::string& text) {
    if (fs::exists(path) && read(path) == text) return;
    fs::create_directories(path.parent_path());
    std::ofstream file(path, std::ios::binary);
    file << text;
    if (!file.flush()) throw std::runtime_error("cannot write " + path.string());
}

// -- Tokens: C++ without white space and comments -------------------------------------------------

struct Token {
    std::string_view text;
    std::size_t begin = 0;
};

bool is_word(char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

// Returns the end of the comment, literal, word, or single character that begins at `at`.
std::size_t end_of_token(std::string_view code, std::size_t at) {
    if (code.substr(at, 2) == "//") return std::min(code.find('\n', at), code.size());
    std::size_t end = at + 1;
    if (code[at] == '"' || code[at] == '\'') {
        while (end < code.size() && code[end] != code[at]) end += code[end] == '\\' ? 2 : 1;
        return std::min(end + 1, code.size());
    }
    const bool is_number = std::isdigit(static_cast<unsigned char>(code[at])) != 0;
    const auto continues = [&](char c) { return is_word(c) || (is_number && c == '\''); };
    if (is_word(code[at]))
        while (end < code.size() && continues(code[end])) ++end;
    return end;
}

std::vector<Token> tokens_of(std::string_view code) {
    std::vector<Token> tokens;
    for (std::size_t at = 0; at < code.size();) {
        const std::size_t end = end_of_token(code, at);
        const bool is_code =
            std::isspace(static_cast<unsigned char>(code[at])) == 0 && code.substr(at, 2) != "//";
        if (is_code) tokens.push_back({code.substr(at, end - at), at});
        at = end;
    }
    return tokens;
}

// A statement ends in a semicolon, or in the blocks around one. `x == Index{}` is an expression.
bool is_statement(std::vector<Token> tokens) {
    while (!tokens.empty() && tokens.back().text == "}") tokens.pop_back();
    return tokens.empty() || tokens.back().text == ";";
}

// -- Bug files ------------------------------------------------------------------------------------

// One change of a bug file: `removed` stands between `before` and `after`, and `added` replaces it.
struct Change {
    std::string bug;     // the name of the bug
    std::string source;  // the source that it changes, from the project's root
    std::string place;   // FILE:LINE, for errors
    std::string line;    // "LINE \"FILE\"", for #line
    std::string before;
    std::string removed;
    std::string added;
    std::string after;
    std::string when;  // empty for a bug

    bool is_empty() const { return removed.empty() && added.empty(); }
};

// Reads all changes of a bug file. An empty line or another source ends a change.
std::vector<Change> changes_of(const fs::path& path) {
    std::vector<Change> changes;
    Change change;
    std::istringstream lines(read(path));
    int number = 0;
    const auto finish = [&] {
        if (!change.is_empty()) changes.push_back(change);
        change = {path.stem().string(), change.source, {}, {}, {}, {}, {}, {}, change.when};
    };
    finish();
    for (std::string line; std::getline(lines, line);) {
        ++number;
        if (line.starts_with(when)) change.when = line.substr(when.size());
        if (!line.empty() && line[0] == '#') continue;
        const bool is_change = !line.empty() && (line[0] == '-' || line[0] == '+');
        if (is_change && change.is_empty()) {
            change.place = path.string() + ":" + std::to_string(number);
            change.line = std::to_string(number) + " \"" + path.string() + '"';
        }
        if (line.empty()) {
            finish();
        } else if (is_change) {
            (line[0] == '-' ? change.removed : change.added) += line.substr(1) + '\n';
        } else if (line[0] == ' ') {
            (change.is_empty() ? change.before : change.after) += line + '\n';
        } else {
            finish();
            change.source = line;
        }
    }
    finish();
    return changes;
}

// -- Weaving --------------------------------------------------------------------------------------

// A change at its place in the source.
struct Edit {
    const Change* change = nullptr;
    int number = 0;  // of the bug, as bugs::planted has it; 0: applies to all bugs
    std::size_t begin = 0;
    std::size_t end = 0;

    bool is_insertion() const { return begin == end; }
    bool is_in(const Edit& other) const {
        return is_insertion() ? begin > other.begin && end < other.end
                              : begin >= other.begin && end <= other.end;
    }
};

// Finds the one place that the change means.
Edit locate(const Change& change, std::string_view source) {
    const std::vector<Token> tokens = tokens_of(source);
    const std::string text = change.before + change.removed + change.after;
    const std::vector<Token> wanted = tokens_of(text);
    if (wanted.empty() || tokens_of(change.removed + change.added).empty())
        throw std::runtime_error(change.place + ": error: this change has no code or no context");
    const std::size_t first = tokens_of(change.before).size();
    const std::size_t count = tokens_of(change.removed).size();
    const auto is_same = [](const Token& a, const Token& b) { return a.text == b.text; };
    const auto find = [&](auto from) {
        return std::search(from, tokens.end(), wanted.begin(), wanted.end(), is_same);
    };
    const auto found = find(tokens.begin());
    if (found == tokens.end())
        throw std::runtime_error(change.place + ": error: " + change.source +
                                 " no longer has this text:\n" + text);
    if (find(found + 1) != tokens.end())
        throw std::runtime_error(change.place + ": error: " + change.source +
                                 " has this text more than once: add lines of context");
    const auto at = [&](std::size_t i) { return found + static_cast<std::ptrdiff_t>(i); };
    const auto end_of = [&](std::size_t i) { return at(i)->begin + at(i)->text.size(); };
    if (count > 0) return {&change, 0, at(first)->begin, end_of(first + count - 1)};
    // An insertion goes right behind the context, or right before it.
    const std::size_t gap = first > 0 ? end_of(first - 1) : found->begin;
    return {&change, 0, gap, gap};
}

class Weaver {
  public:
    Weaver(const std::string& source, std::string path) : source_(source), path_(std::move(path)) {}

    std::string weave(const std::vector<Edit>& edits) const {
        return "namespace whitewater::bugs {\nextern int planted;\nextern unsigned long long "
               "memory[64][64];\n}\n#line 1 \"" +
               path_ + "\"\n" + render(0, source_.size(), edits);
    }

  private:
    // Returns the source from `begin` to `end` with all edits, which lie in there.
    std::string render(std::size_t begin, std::size_t end, std::vector<Edit> edits) const {
        std::ranges::sort(edits, [](const Edit& a, const Edit& b) {
            if (a.begin != b.begin) return a.begin < b.begin;
            if (a.is_insertion() != b.is_insertion()) return a.is_insertion();
            if (a.end != b.end) return a.end > b.end;
            return a.number < b.number;  // so that the guards end up innermost
        });
        std::string out;
        std::size_t at = begin;
        for (std::size_t i = 0; i < edits.size();) {
            const Edit& outer = edits[i];
            std::vector<Edit> inner;
            std::size_t next = i;
            while (next < edits.size() && edits[next].begin == outer.begin &&
                   edits[next].end == outer.end)
                ++next;
            const std::size_t same = next;
            for (; next < edits.size() && edits[next].is_in(outer); ++next)
                inner.push_back(edits[next]);
            if (next < edits.size() && edits[next].begin < outer.end)
                throw std::runtime_error(edits[next].change->place + ": error: overlaps with " +
                                         outer.change->place);
            out += source_.substr(at, outer.begin - at);
            std::string text = render(outer.begin, outer.end, inner);
            for (; i < same; ++i) text = choice(edits[i], text);
            out += text + "\n#line " + std::to_string(line_at(outer.end)) + " \"" + path_ + "\"\n";
            at = outer.end;
            i = next;
        }
        return out + source_.substr(at, end - at);
    }

    // Returns C++ that chooses between the bug and the correct text.
    static std::string choice(const Edit& edit, const std::string& correct) {
        const Change& change = *edit.change;
        const std::string planted =
            !change.when.empty() ? change.when
            : edit.number == 0   ? "::whitewater::bugs::planted != 0"
                                 : "::whitewater::bugs::planted == " + std::to_string(edit.number);
        const std::string added = "\n#line " + change.line + "\n" + change.added;
        if (is_statement(tokens_of(change.removed)))
            return "{ if (" + planted + ") {" + added + "} else {" + correct + "\n} }";
        return "((" + planted + ") ? (" + added + ") : (" + correct + "))";
    }

    std::size_t line_at(std::size_t offset) const {
        const auto end = source_.begin() + static_cast<std::ptrdiff_t>(offset);
        return 1 + static_cast<std::size_t>(std::count(source_.begin(), end, '\n'));
    }

    const std::string& source_;
    std::string path_;
};

std::string table_of(const std::vector<std::string>& names) {
    std::string text =
        "#include <array>\n\n#include \"scenarios/bugs/planted.hpp\"\n\n"
        "namespace whitewater::bugs {\n\nextern int planted;\nint planted = 0;\n\n"
        "std::span<const std::string_view> names() {\n"
        "    static constexpr std::array<std::string_view, " +
        std::to_string(names.size()) + "> all = {\n";
    for (const std::string& name : names) text += "        \"" + name + "\",\n";
    return text + "    };\n    return all;\n}\n\n}  // namespace whitewater::bugs\n";
}

void weave_all(const fs::path& project, const fs::path& output, std::vector<fs::path> files) {
    std::ranges::sort(files);
    std::vector<std::string> names;
    std::map<std::string, std::vector<Change>> by_source;
    for (const fs::path& file : files) {
        if (file.extension() == ".bug" && file.stem() != guards)
            names.push_back(file.stem().string());
        for (const Change& change : changes_of(file)) by_source[change.source].push_back(change);
    }
    std::string outdated;
    for (const auto& [path, touching] : by_source) {
        const std::string source = read(project / path);
        std::vector<Edit> edits;
        for (const Change& change : touching) {
            const auto name = std::ranges::find(names, change.bug);
            try {
                edits.push_back(locate(change, source));
                if (name != names.end())
                    edits.back().number = static_cast<int>(name - names.begin()) + 1;
            } catch (const std::runtime_error& error) {
                outdated += std::string(error.what()) + "\n";  // report all of them
            }
        }
        if (outdated.empty())
            write(output / path, Weaver(source, (project / path).lexically_normal()).weave(edits));
    }
    if (!outdated.empty())
        throw std::runtime_error(outdated + "Change these diffs so that they match the sources.");
    write(output / "planted_bugs.cpp", table_of(names));
}

}  // namespace

int main(int count, char** arguments) {
    if (count < 4) {
        std::cerr << "usage: weave PROJECT OUTPUT BUG-FILE...\n";
        return 2;
    }
    try {
        weave_all(arguments[1], arguments[2], {arguments + 3, arguments + count});
    } catch (const std::exception& error) {
        std::cerr << error.what() << '\n';
        return 1;
    }
}
