// Fills units by first fit, and reads each file only once.
#include "tools/dev/unite/units.hpp"

#include <algorithm>

namespace whitewater::source {

const Names& Uniter::names_of(const std::string& path) {
    if (!names_.contains(path)) {
        names_[path] = names_in(read_(path));
        for (Declaration& each : names_[path].declared.all)
            each.is_in_header = !path.ends_with(".cpp");
    }
    return names_[path];
}

void Uniter::add_includes(const Names& file, Compilation& compilation) {
    for (const Declaration& each : file.declared.all)
        compilation.declared.emplace(each.name, &each);
    for (const auto& [name, arity] : file.macro_calls)
        compilation.calls.emplace(name, Call{arity, ""});
    for (const std::string& path : file.includes)
        if (compilation.headers.emplace(path, &names_of(path)).second)
            add_includes(names_of(path), compilation);
}

const Compilation& Uniter::compilation_of(const std::string& source) {
    Compilation& compilation = compilations_[source];
    if (compilation.source == nullptr) {
        compilation.source = &names_of(source);
        add_includes(*compilation.source, compilation);
        for (const auto& [name, arity] : compilation.source->calls)
            compilation.calls.emplace(name, Call{arity, ""});
        for (const auto& [path, header] : compilation.headers)
            for (const auto& [name, arity] : header->sure_calls)
                compilation.calls.emplace(name, Call{arity, path});
    }
    return compilation;
}

std::string Uniter::insert(const std::string& source, Unit& unit) {
    const Compilation& own = compilation_of(source);
    // It must come before the first source that would capture one of its names.
    const auto place =
        std::find_if(unit.sources.begin(), unit.sources.end(), [&](const std::string& other) {
            return !captured_name(compilation_of(other), own).empty();
        });
    for (auto later = place; later != unit.sources.end(); ++later)
        if (std::string name = captured_name(own, compilation_of(*later)); !name.empty())
            return name.append(" keeps ").append(source).append(" apart from ").append(*later);
    unit.sources.insert(place, source);
    for (const std::string& header : own.source->includes)
        if (std::find(unit.headers.begin(), unit.headers.end(), header) == unit.headers.end())
            unit.headers.push_back(header);
    return "";
}

std::vector<Unit> Uniter::unite(std::vector<std::string> sources) {
    // Those with the most headers go first, so that the other units have little to compile.
    std::stable_sort(sources.begin(), sources.end(), [&](const auto& a, const auto& b) {
        return compilation_of(a).headers.size() > compilation_of(b).headers.size();
    });
    std::vector<Unit> units;
    for (const std::string& source : sources) {
        std::vector<std::string> reasons;
        for (std::size_t number = 0;; ++number) {
            if (number == units.size()) units.emplace_back();
            Unit& unit = units[number];
            if (std::string reason = insert(source, unit); !reason.empty()) {
                reasons.push_back(std::move(reason));
                continue;
            }
            unit.reasons.insert(unit.reasons.end(), reasons.begin(), reasons.end());
            break;
        }
    }
    return units;
}

std::string text_of(const Unit& unit) {
    std::string text = "// Made by tools/dev/unite.\n";
    for (const std::string& reason : unit.reasons) text += "// " + reason + "\n";
    // The headers come first, so that none of them sees a private name.
    for (const std::string& path : unit.headers) text += "#include \"" + path + "\"\n";
    for (const std::string& path : unit.sources) text += "#include \"" + path + "\"\n";
    return text;
}

}  // namespace whitewater::source
