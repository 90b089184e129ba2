// Finds names that stand for more than one type in a program.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "tests/source/rules.hpp"

namespace whitewater::source {

namespace {

// A name that several types had before this rule, all of them defined by 0d518e1.
struct OldClash {
    std::string_view name;
    std::size_t types;
};

// Never add a row, or raise a number. Rename the new type instead.
// clang-format off
constexpr auto old_clashes = std::to_array<OldClash>({
    {"Action", 3}, {"Address", 2}, {"AllLinks", 2}, {"Budget", 2}, {"Call", 3}, {"CausedBy", 2},
    {"ChaosAction", 2}, {"ChaosClause", 2}, {"ChaosOnLinks", 2}, {"ChaosOnMachines", 2},
    {"ChaosPartition", 2}, {"Check", 2}, {"Clock", 2}, {"ClockSettings", 2}, {"Committed", 2},
    {"Comparison", 3}, {"Configuration", 2}, {"Disk", 3}, {"DiskSettings", 2}, {"Effect", 2},
    {"Elections", 2}, {"Entry", 3}, {"Envelope", 3}, {"Event", 2}, {"Guest", 2}, {"Heal", 2},
    {"Host", 2}, {"Json", 2}, {"Judgement", 2}, {"Kind", 2}, {"Load", 2}, {"Log", 2},
    {"Membership", 2}, {"MessageKind", 2}, {"Network", 2}, {"NetworkSettings", 2}, {"OnLinks", 2},
    {"OnMachines", 2}, {"OperationKind", 2}, {"Outcome", 3}, {"Packet", 2}, {"Part", 2},
    {"Partition", 2}, {"Plan", 2}, {"Printer", 2}, {"Problem", 2}, {"Refusal", 2}, {"Release", 2},
    {"Replication", 2}, {"Request", 4}, {"Role", 2}, {"Server", 2}, {"Source", 2}, {"Step", 3},
    {"Syntax", 2}, {"Tag", 2}, {"Tail", 2}, {"Texts", 2}, {"Timeline", 2}, {"Timer", 2},
    {"Token", 3}, {"Transaction", 2}, {"Translation", 2}, {"Translator", 2}, {"Value", 2},
    {"Verdict", 2}, {"Victims", 2}, {"Violation", 2}, {"Words", 3},
});
// clang-format on

// A struct, class, union, enum, or alias at namespace scope.
struct TypeDefinition {
    std::string name;
    std::string aliased;  // the right side of an alias, without white space; else empty
    std::string path;
    int line = 0;
};

// Returns the declaration without any leading `template <...>`.
std::string_view without_template_head(std::string_view declaration) {
    const std::vector<Word> words = words_of(declaration);
    if (words.empty() || words.front().name != "template") return declaration;
    int depth = 0;
    for (std::size_t i = 0; i < declaration.size(); ++i) {
        if (declaration[i] == '<') ++depth;
        if (declaration[i] == '>' && --depth == 0) return declaration.substr(i + 1);
    }
    return {};
}

// Returns the name of the type whose body follows `head`, or "". A nested type such as
// `struct Guest::Adapter` and a specialization such as `struct formatter<Time>` add no name to the
// namespace. In `struct stat status_of(int fd)`, a function follows.
std::string type_defined_by(std::string_view head) {
    constexpr std::array<std::string_view, 4> keywords = {"struct", "class", "union", "enum"};
    constexpr std::array<std::string_view, 2> attributes = {"nodiscard", "alignas"};
    const auto is_in = [](const auto& list, const Word& word) {
        return std::find(list.begin(), list.end(), word.name) != list.end();
    };
    const std::vector<Word> words = words_of(head);
    if (words.empty() || !is_in(keywords, words.front())) return "";
    for (const Word& word : words) {
        const bool is_number = word.name[0] <= '9';  // as in alignas(64)
        if (is_in(keywords, word) || is_in(attributes, word) || is_number) continue;
        std::string_view rest = head.substr(word.at + word.name.size());
        rest.remove_prefix(std::min(rest.find_first_not_of(" \n"), rest.size()));
        const bool has_base = rest.starts_with(':') && !rest.starts_with("::");
        return rest.empty() || has_base || rest.starts_with("final") ? word.name : "";
    }
    return "";
}

// Collects the types that one file defines at namespace scope, even in unnamed namespaces.
class TypeFinder {
  public:
    // `file` must outlive this object.
    explicit TypeFinder(const SourceFile& file) : file_(file), code_(code_of(file.text)) {}

    std::vector<TypeDefinition> run() {
        std::size_t begin = 0;  // of the current declaration
        int depth = 0;          // counts the open braces other than those of namespaces
        for (std::size_t end = 0; end < code_.size(); ++end) {
            const char c = code_[end];
            if (c != '{' && c != '}' && c != ';') continue;
            const std::string_view text = std::string_view(code_).substr(begin, end - begin);
            if (c == '{' && depth == 0) add_type(without_template_head(text));
            if (c == ';' && depth == 0) add_alias(without_template_head(text));
            if (c == '{' && (depth > 0 || !opens_namespace(text))) ++depth;
            if (c == '}' && depth > 0) --depth;
            begin = end + 1;
        }
        return std::move(types_);
    }

  private:
    static bool opens_namespace(std::string_view head) {
        const std::vector<Word> words = words_of(head);
        if (words.size() == 1 && words.front().name == "extern") return true;  // extern "C"
        return std::any_of(words.begin(), words.end(),
                           [](const Word& word) { return word.name == "namespace"; });
    }

    void add_type(std::string_view head) {
        const std::string name = type_defined_by(head);
        if (!name.empty()) add(name, "", head);
    }

    // Adds `using Name = Type`, unless it only repeats the type's own name, as in `using Role =
    // raft::Role`.
    void add_alias(std::string_view declaration) {
        const std::vector<Word> words = words_of(declaration);
        const std::size_t equals = declaration.find('=');
        if (equals == std::string_view::npos || words.size() < 3 || words[0].name != "using")
            return;
        std::string aliased(declaration.substr(equals + 1));
        std::erase_if(aliased, [](char c) { return c == ' ' || c == '\n'; });
        const std::string& name = words[1].name;
        if (!aliased.ends_with("::" + name)) add(name, aliased, declaration);
    }

    // Adds a type, unless it only stands in for a namesake in an earlier branch of an #if.
    // REQUIRES: `declaration` is a part of `code_`.
    void add(const std::string& name, const std::string& aliased, std::string_view declaration) {
        const std::size_t offset = static_cast<std::size_t>(declaration.data() - code_.data()) +
                                   declaration.find_first_not_of(" \n");
        const auto [earlier, is_first] = offsets_.try_emplace(name, offset);
        if (!is_first && file_.text.find("\n#else", earlier->second) < offset) return;
        types_.push_back({name, aliased, file_.path, line_at(code_, offset)});
    }

    const SourceFile& file_;
    std::string code_;
    std::vector<TypeDefinition> types_;
    std::map<std::string, std::size_t> offsets_;  // of the first definition of each name
};

// Returns the name of the program whose types must differ from this file's, or "" if the rule
// doesn't apply. The kit for C++ is compiled into users' adapters, apart from the rest. The
// names of <whitewater/test.hpp> are for users' tests, which see no other type of ours.
std::string_view program_of(std::string_view path) {
    if (!is_cpp(path)) return "";
    if (path.starts_with("tools/kits/cpp/")) return "kit";
    if (path.ends_with("/whitewater/test.hpp")) return "test";
    for (const std::string_view folder :
         {"sim/", "raft/", "kv/", "scenarios/", "tools/importers/", "tools/whitewater/",
          "tools/server/", "tools/page/engine/"})
        if (path.starts_with(folder)) return "whitewater";
    return "";
}

std::size_t most_types_named(std::string_view program, std::string_view name) {
    for (const OldClash& clash : old_clashes)
        if (program == "whitewater" && clash.name == name) return clash.types;
    return 1;
}

}  // namespace

Findings shared_type_names(const std::vector<SourceFile>& files) {
    // By program and name. Several files may repeat one alias, which is still one type.
    std::map<std::pair<std::string_view, std::string>, std::vector<TypeDefinition>> namesakes;
    for (const SourceFile& file : files) {
        const std::string_view program = program_of(file.path);
        if (program.empty()) continue;
        for (const TypeDefinition& type : TypeFinder(file).run()) {
            std::vector<TypeDefinition>& types = namesakes[{program, type.name}];
            const auto is_same_alias = [&type](const TypeDefinition& other) {
                return !type.aliased.empty() && type.aliased == other.aliased;
            };
            if (std::none_of(types.begin(), types.end(), is_same_alias)) types.push_back(type);
        }
    }
    Findings findings;
    for (const auto& [key, types] : namesakes) {
        if (types.size() <= most_types_named(key.first, key.second)) continue;
        const TypeDefinition& first = types.front();
        for (std::size_t i = 1; i < types.size(); ++i)
            findings.push_back({types[i].path, types[i].line,
                                fmt::format("'{}' also names a type in {}:{}: rename the newer one",
                                            first.name, first.path, first.line)});
    }
    return findings;
}

}  // namespace whitewater::source
