// The files that `init` adds to the working directory. A mistake ends the command (early_exit.hpp).
#pragma once

#include <optional>
#include <string>

#include "scenarios/rafts/build/manifest.hpp"
#include "tools/whitewater/project/init/languages.hpp"

namespace whitewater::tools::init {

inline constexpr const char* own_adapter_folder = "whitewater/adapter";

// Returns the shipped library of which the working directory is a checkout or a fork, or nullopt.
std::optional<rafts::LibraryManifest> recognize_library();

// Returns the files that `init` should write, but writes nothing. A checkout of a library whose
// adapter we ship uses that adapter, and a solution of MIT's lab needs none. Any other project gets
// the files that fit its sources. A `language` or a special `kind` turns these guesses off.
NewProject plan_project(const std::string& language, SkeletonKind kind);

// Returns a copy of the adapter that ./whitewater.toml names, and that file with only its value of
// `raft` changed. Without that file, it starts from what a plain `init` would write. It writes
// nothing.
NewProject plan_own_adapter();

}  // namespace whitewater::tools::init
