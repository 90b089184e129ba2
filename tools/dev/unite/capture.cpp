// Holds each declaration of a neighbor against the names that a source uses.
#include "tools/dev/unite/capture.hpp"

#include <algorithm>
#include <functional>

namespace whitewater::source {

namespace {

using Kind = Declaration::Kind;
using Filter = std::function<bool(const Declaration&)>;

bool declares(const Compilation& compilation, const std::string& name, const Filter& fits) {
    const auto range = compilation.declared.equal_range(name);
    return std::any_of(range.first, range.second,
                       [&](const auto& each) { return fits(*each.second); });
}

// Returns true for a name of our types. No system header has such a name outside its namespace.
bool is_upper_camel(const std::string& name) {
    return name.size() > 1 && name[0] >= 'A' && name[0] <= 'Z' && name[1] >= 'a' && name[1] <= 'z';
}

// Returns "kv" for "whitewater::kv::". REQUIRES: it isn't the global scope.
std::string innermost_of(std::string scope) {
    scope.resize(scope.size() - 2);
    return scope.substr(scope.rfind(':') + 1);
}

// Judges what the declarations of `neighbor` do to the names in `user`.
class Exposure {
  public:
    Exposure(const Compilation& user, const Compilation& neighbor)
        : user_(user), uses_(*user.source), neighbor_(neighbor) {}

    std::string captured_by_headers() const {
        for (const auto& [path, header] : neighbor_.headers) {
            if (user_.headers.contains(path)) continue;
            for (const Declaration& other : header->declared.all)
                if (const std::string name = captured_by(other); !name.empty())
                    return ("'" + name).append("' of ").append(path);
        }
        return "";
    }

    // `is_visible` says which of the neighbor's own declarations count.
    std::string captured_by_source(const Filter& is_visible) const {
        for (const Declaration& other : neighbor_.source->declared.all) {
            if (!is_visible(other) || is_from_a_header(other)) continue;
            if (const std::string name = captured_by(other); !name.empty()) return "'" + name + "'";
        }
        return "";
    }

  private:
    // Returns true if a function only defines what a header declares. -Wmissing-declarations
    // catches an overload that differs in nothing but the types of its parameters.
    bool is_from_a_header(const Declaration& function) const {
        return function.kind == Kind::function && !function.is_private &&
               declares(neighbor_, function.name, [&](auto& it) {
                   return it.is_in_header && it.scope == function.scope &&
                          it.arguments.most == function.arguments.most;
               });
    }

    std::string captured_by(const Declaration& other) const {
        if (other.kind == Kind::import && other.name.empty()) {
            if (!is_inside(other.scope) && !uses_.mentioned.contains(innermost_of(other.scope)))
                return "";
            for (const std::string& name : uses_.mentioned)
                if (is_changed_by_import(name, other.origin)) return name;
            return "";
        }
        return captures(other) ? other.name : "";
    }

    bool captures(const Declaration& other) const {
        if (other.kind == Kind::function) return may_call(other) || passes_a_namesake(other);
        if (!uses_.mentioned.contains(other.name)) return false;
        const bool is_declared = declares(user_, other.name, [](auto&) { return true; });
        if (other.kind == Kind::import)
            return !is_declared || is_changed_by_import(other.name, other.origin);
        // The user may have the same alias, or a forward declaration of the same type.
        const auto is_same = [&](const Declaration& own) {
            return own.scope == other.scope && own.is_private == other.is_private &&
                   (other.kind == Kind::alias ? own.required == other.required : !own.is_private);
        };
        // Unless the user has such a name in a namespace, it means a member or a local name, and
        // these hide the neighbor's. But -Wshadow would complain about a local one.
        const bool has_rival = is_declared || uses_.types.contains(other.name);
        return is_inside(other.scope) && (has_rival || !is_upper_camel(other.name)) &&
               !declares(user_, other.name, is_same);
    }

    bool may_call(const Declaration& function) const {
        const std::string innermost =
            function.scope.empty() ? "" : innermost_of(function.scope) + "::";
        // A header that both include meets the neighbor's other headers in any build.
        const auto fits = [&](const auto& each) {
            const Call& call = each.second;
            return call.arguments.least <= function.arguments.most &&
                   call.arguments.most >= function.arguments.least &&
                   !(function.is_in_header && neighbor_.headers.contains(call.header));
        };
        const auto has_call = [&](const std::string& name) {
            const auto range = user_.calls.equal_range(name);
            return std::any_of(range.first, range.second, fits);
        };
        return (has_call(function.name) || has_call(innermost + function.name)) &&
               !needs_unknown_type(function);
    }

    // Returns true if the user has a namesake, and names it without calling it.
    bool passes_a_namesake(const Declaration& function) const {
        return uses_.passed.contains(function.name) && function.name != "operator" &&
               declares(user_, function.name, [](auto&) { return true; });
    }

    // Returns true if the user can't have the arguments of a function.
    bool needs_unknown_type(const Declaration& function) const {
        const auto is_class = [](const Declaration& it) {
            return it.kind == Kind::type && !it.converts;
        };
        const auto is_class_or_alias_of_one = [&](const Declaration& it) {
            return is_class(it) ||
                   (it.kind == Kind::alias && !it.converts && names_unknown(it, is_class));
        };
        return names_unknown(function, is_class_or_alias_of_one);
    }

    // Returns true if a required word names only such types as `is_type` accepts, and if the user
    // sees none of them.
    bool names_unknown(const Declaration& declaration, const Filter& is_type) const {
        const auto is_unknown = [&](const Declaration& it) {
            const auto is_same = [&](const Declaration& own) { return own.scope == it.scope; };
            return is_type(it) && !declares(user_, it.name, is_same);
        };
        const auto is_known = [&](auto& it) { return it.kind != Kind::import && !is_unknown(it); };
        return std::any_of(declaration.required.begin(), declaration.required.end(),
                           [&](const std::string& word) {
                               return declares(neighbor_, word, is_unknown) &&
                                      !declares(neighbor_, word, is_known);
                           });
    }

    // Returns true if the namespace `origin` has `name`, but the user may mean another one.
    bool is_changed_by_import(const std::string& name, const std::string& origin) const {
        const auto is_imported = [&](auto& it) { return it.scope.ends_with(origin); };
        const auto is_same_import = [&](auto& it) { return it.origin == origin; };
        const auto is_rival = [&](const Declaration& it) {
            return it.kind == Kind::import ? !is_same_import(it) : !is_imported(it);
        };
        // A namespace of a library may have any name, but we use no literal as a name.
        const bool is_foreign = !origin.ends_with("literals::") && !is_ours(origin);
        return (is_foreign || declares(user_, name, is_imported) ||
                declares(neighbor_, name, is_imported)) &&
               declares(user_, name, is_rival) && !declares(user_, name, is_same_import) &&
               !declares(user_, "", is_same_import);
    }

    bool is_ours(std::string scope) const {
        scope.resize(scope.size() - 2);
        return declares(neighbor_, scope, [](auto& it) { return it.kind == Kind::other; });
    }

    bool is_inside(const std::string& scope) const {
        return scope.empty() ||
               std::any_of(uses_.declared.scopes.begin(), uses_.declared.scopes.end(),
                           [&](const std::string& own) { return own.starts_with(scope); });
    }

    const Compilation& user_;
    const Names& uses_;
    const Compilation& neighbor_;
};

}  // namespace

std::string captured_name(const Compilation& earlier, const Compilation& later) {
    if (earlier.source->has_directive || later.source->has_directive) return "a directive";
    const Exposure of_later(later, earlier);
    const Exposure of_earlier(earlier, later);
    // A template also finds later functions, in the namespaces of its arguments.
    const auto is_found_later = [](auto& it) {
        return it.kind == Kind::function && !it.is_unnamed;
    };
    for (const std::string& name :
         {of_later.captured_by_source([](auto&) { return true; }), of_later.captured_by_headers(),
          of_earlier.captured_by_source(is_found_later), of_earlier.captured_by_headers()})
        if (!name.empty()) return name;
    return "";
}

}  // namespace whitewater::source
