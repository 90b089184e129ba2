// The subcommands. Each takes the command-line words after its name and returns an exit code.
#pragma once

#include "sim/base/text.hpp"

#include <string_view>

namespace whitewater::tools {

// A paragraph for the help of each command that takes scenarios.
inline constexpr std::string_view about_names =
    "FILE is a path or a built-in scenario, such as @election/a_leader_emerges. @election selects "
    "that whole folder. @all selects everything except the short examples in @recipes and the "
    "library bugs in @upstream. @standard also omits the scenarios for the planted bugs in "
    "Whitewater's own Raft.\n";

struct Parsed;

int test_command(const Words& words);
bool is_option_of_test(const std::string& name);  // without its dashes
int keep_command(const Words& words);
int run_command(const Words& words);
int explore_command(const Words& words);
int merge_command(const Words& words);
int replay_command(const Words& words);
int replay_as_parsed(Parsed parsed);  // for `view`, which has some of its options
int shrink_command(const Words& words);
int explain_command(const Words& words);
int show_command(const Words& words);
int list_command(const Words& words);
int init_command(const Words& words);
int format_command(const Words& words);
int check_command(const Words& words);
int trace_command(const Words& words);
int trace_merge_command(const Words& words);
int diff_command(const Words& words);
int view_command(const Words& words);
int kit_command(const Words& words);
// Replaces this program by whitewater-server. The first word is the name of the command.
int server_command(const Words& words);

}  // namespace whitewater::tools
