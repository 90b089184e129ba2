// Counts the ignored lines, operations, and fields by their names.
#include "kv/linearizability/recorded/omissions.hpp"

namespace whitewater::linearizability {

void Omissions::note(const Ignored& ignored, std::string_view file, int line) {
    Omission* known = find(ignored);
    Ignored added = ignored;
    if (known == nullptr && all_.size() >= max_names) {
        added.name = "other";
        known = find(added);
    }
    if (known == nullptr)
        return all_.push_back({added.kind, std::string(added.name), added.doubt, added.why, 1,
                               std::string(file), line, added.role, added.readings});
    ++known->count;
    // Events may come in order of time, not of line.
    if (line < known->line && file == known->file) known->line = line;
}

Omission* Omissions::find(const Ignored& ignored) {
    for (Omission& omission : all_)
        if (omission.kind == ignored.kind && omission.doubt == ignored.doubt &&
            omission.name == ignored.name)
            return &omission;
    return nullptr;
}

}  // namespace whitewater::linearizability
