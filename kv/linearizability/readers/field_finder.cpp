// Flattens a nested record, and matches the paths of its fields against names from the end.
#include "kv/linearizability/readers/field_finder.hpp"

#include <fmt/format.h>

#include <charconv>

#include "sim/base/text.hpp"

namespace whitewater::linearizability {
namespace {

// Removes the end that both names share, whatever their case and their separators.
void remove_common_end(std::string_view& a, std::string_view& b) {
    const auto trim_and_has_more = [](std::string_view& name) {
        while (name.ends_with('_') || name.ends_with('-') || name.ends_with(' '))
            name.remove_suffix(1);
        return !name.empty();
    };
    while (trim_and_has_more(a) && trim_and_has_more(b) && (a.back() | ' ') == (b.back() | ' ')) {
        a.remove_suffix(1);
        b.remove_suffix(1);
    }
}

std::string ambiguity_text(std::string_view name, std::string_view path,
                           std::string_view other_path) {
    if (path == other_path)
        return fmt::format(
            "{} occurs here with two values; write it once for each event or operation", path);
    return fmt::format("\"{0}\" may be {1} or {2}; choose one with --field {0}=NAME", name, path,
                       other_path);
}

}  // namespace

bool is_blank(const Datum& value) {
    return value.kind != Datum::Kind::integer && value.kind != Datum::Kind::boolean &&
           value.text.empty() && value.items.empty();
}

bool may_stand_for_nil(const Datum& value) {
    std::string letters = in_lower_case(value.text);
    std::erase_if(letters, [](char c) { return c == '_' || c == '-' || c == ' '; });
    return value.kind == Datum::Kind::text &&
           (letters.empty() || letters == "none" || letters == "missing" ||
            has_any(letters, {"notfound", "nokey", "nosuchkey", "notexist"}));
}

Datum datum_of_word(std::string_view word, int line, std::size_t column) {
    const auto is = [word](std::string_view keyword) { return is_same_word(word, keyword); };
    const auto datum = [&](Datum::Kind kind, std::int64_t number, std::string_view text = {}) {
        return Datum{kind, line, static_cast<int>(column), number, text, {}};
    };
    if (is("") || is("null") || is("nil") || is("<nil>") || is("none"))
        return datum(Datum::Kind::nil, 0);
    if (is("true") || is("false")) return datum(Datum::Kind::boolean, is("true") ? 1 : 0);
    std::int64_t number = 0;
    std::from_chars(word.data(), word.data() + word.size(), number);
    return word == fmt::format_int(number).c_str() ? datum(Datum::Kind::integer, number)
                                                   : datum(Datum::Kind::text, 0, word);
}

void FieldFinder::assign(const Datum& map) {
    fields_.clear();
    ambiguity_.clear();
    preferred_map_ = 0;
    add(map, 0);
}

void FieldFinder::add(const Datum& map, std::size_t parent) {
    if (map.kind == Datum::Kind::list)
        for (const Datum& item : map.items) add(item, parent);
    for (std::size_t i = 0; map.kind == Datum::Kind::map && i < map.items.size(); i += 2) {
        fields_.push_back({&map.items[i], &map.items[i + 1], parent});
        if (!map.items[i + 1].items.empty()) add(map.items[i + 1], fields_.size());
    }
}

bool FieldFinder::has_path(const Field& field, std::string_view path) const {
    std::string_view name = field.name->text;
    if (name == path) return true;
    remove_common_end(name, path);
    if (path.empty()) return name.empty() || name.ends_with('.');  // logfmt nests as raft.term
    return name.empty() && path.ends_with('.') && field.parent > 0 &&
           has_path(fields_[field.parent - 1], path.substr(0, path.size() - 1));
}

bool FieldFinder::is_used(const Field& field) const {
    return field.is_taken || (field.parent > 0 && is_used(fields_[field.parent - 1]));
}

// Looks a field up under the name that the user gave with --field, and then under each of `names`.
// If several fields fit one name, the nearest wins: one in the preferred map, and then one that
// isn't nested. If two are equally near and have different values, ambiguity() says so afterwards.
const FieldFinder::Field* FieldFinder::find(Names names, Reach reach) {
    const auto distance = [this](const Field& field) {
        const bool is_nested = field.parent > 0 || field.name->text.contains('.');
        return (field.parent == preferred_map_ ? 0 : 2) + (is_nested ? 1 : 0);
    };
    const auto nearest = [&](std::string_view path, auto is_eligible) {
        const Field* best = nullptr;
        const Field* rival = nullptr;
        for (const Field& field : fields_) {
            const std::string_view name = field.name->text;
            // A quick test of the last letters, ignoring case.
            if (name.empty() || (name.back() | ' ') != (path.back() | ' ')) continue;
            if (!has_path(field, path) || !is_eligible(field)) continue;
            if (best == nullptr || distance(field) < distance(*best))
                best = &field;
            else if (distance(field) == distance(*best) &&
                     !is_same_value(*field.value, *best->value))
                rival = &field;
        }
        // A nearer field may have replaced `best` since the rival was found, which settles the tie.
        if (rival != nullptr && distance(*rival) == distance(*best))
            ambiguity_ = ambiguity_text(*names.begin(), path_of(*best), path_of(*rival));
        return best;
    };
    // The first of `names` is the one that --field uses. The user's choice may be any field, even
    // one that is already taken.
    for (const auto& [ours, theirs] : renamings_)
        if (ours == *names.begin())
            if (const Field* match = nearest(theirs, [](const Field&) { return true; }))
                return match;
    // A field is open once a field within it was taken. It then can't be a value of its own.
    const auto is_free = [&](const Field& field) {
        return !field.is_open && !is_used(field) &&
               (reach == Reach::anywhere || field.parent == preferred_map_);
    };
    for (const std::string_view name : names)
        if (const Field* match = nearest(name, is_free)) return match;
    return nullptr;
}

const Datum* FieldFinder::take(Names names, Reach reach) {
    const Field* const field = find(names, reach);
    if (field == nullptr) return nullptr;
    fields_[static_cast<std::size_t>(field - fields_.data())].is_taken = true;
    for (std::size_t ancestor = field->parent; ancestor > 0;
         ancestor = fields_[ancestor - 1].parent)
        fields_[ancestor - 1].is_open = true;
    return field->value;
}

void FieldFinder::add_unused(std::vector<Datum>& unused) const {
    for (const Field& field : fields_)
        if (!field.is_taken && !field.is_open &&
            (field.parent == 0 || fields_[field.parent - 1].is_open))
            unused.insert(unused.end(), {*field.name, *field.value});
}

std::string FieldFinder::path_of(const Field& field) const {
    return (field.parent == 0 ? "" : path_of(fields_[field.parent - 1]) + '.') +
           printable(field.name->text.substr(0, 40));
}

std::string FieldFinder::missing(std::string_view name) const {
    constexpr std::size_t most_paths = 16;
    std::vector<std::string> paths;
    for (const Field& field : fields_)
        if (field.value->kind != Datum::Kind::map && paths.size() < most_paths)
            paths.push_back(path_of(field));
    return fmt::format(
        "\"{0}\" is missing among the fields ({1}); if it has another name, add --field {0}=NAME",
        name, fmt::join(paths, ", "));
}

}  // namespace whitewater::linearizability
