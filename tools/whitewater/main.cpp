// The entry point: runs the subcommand that the first word names.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <exception>
#include <filesystem>
#include <new>
#include <span>
#include <string>
#include <string_view>
#include <system_error>

#include "scenarios/adapters/transport/file_watch.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/early_exit.hpp"

namespace whitewater::tools {

namespace {

// How a command ends when its reader has gone, as after `whitewater show run.trace | head`.
enum class WithoutReader : std::uint8_t {
    dies,  // of SIGPIPE, as other programs do
    stops  // as after Ctrl-C, so that a failure keeps its files and its exit code
};

struct Subcommand {
    std::string_view name;
    std::string_view purpose{};
    int (*run)(const Words&) = nullptr;  // null: whitewater-server has it
    WithoutReader without_reader = WithoutReader::dies;
};

// The help sets these apart, because a new user needs no others.
constexpr std::size_t first_commands = 8;

constexpr std::array subcommands = {
    Subcommand{"run", "run scenarios and check safety, liveness, and linearizability", run_command,
               WithoutReader::stops},
    Subcommand{"replay", "reproduce a seed or a saved failure against the current code",
               replay_command, WithoutReader::stops},
    Subcommand{"view", "write a replay page for a scenario, a trace, or a failure", view_command},
    Subcommand{"test", "test your project's Raft, and fail only on new failures", test_command,
               WithoutReader::stops},
    Subcommand{"init", "set up a project, with an adapter skeleton if needed", init_command},
    Subcommand{"keep", "save a failure as a regression test or a known bug", keep_command,
               WithoutReader::stops},
    Subcommand{"explore", "fuzz a Raft with many seeds or random scenarios", explore_command,
               WithoutReader::stops},
    Subcommand{"explain", "look up a term, a failure ID, or the scenario syntax", explain_command},
    Subcommand{"shrink", "minimize a failure to the shortest scenario that reproduces it",
               shrink_command, WithoutReader::stops},
    Subcommand{"merge", "combine the shards of a search into one report", merge_command,
               WithoutReader::stops},
    Subcommand{"show", "print a trace as text, with one column per node", show_command},
    Subcommand{"trace", "convert a trace for ShiViz, Perfetto, Mermaid, jq, or other checkers",
               trace_command},
    Subcommand{"diff", "show where two traces diverge, and the consequences", diff_command,
               WithoutReader::stops},
    Subcommand{"check", "check a trace, a recorded client history, or server logs", check_command,
               WithoutReader::stops},
    Subcommand{"list", "list the built-in scenarios or the bundled adapters", list_command},
    Subcommand{"format", "print scenario files in canonical form", format_command},
    Subcommand{"cluster"},
    Subcommand{"serve"},
    Subcommand{"put"},
    Subcommand{"get"},
    Subcommand{"delete"},
    Subcommand{"bench"},
};

// Returns the part of the help that -h and --help share.
std::string opening() {
    std::string text =
        "Whitewater: deterministic simulation testing for Raft. It runs a cluster in\n"
        "simulated time, with fault injection, and reproduces any failure from its seed.\n\n"
        "usage: whitewater COMMAND [OPTION]... FILE...\n\n";
    for (std::size_t i = 0; i < first_commands; ++i)
        text += fmt::format("  {:<8} {}\n", subcommands[i].name, subcommands[i].purpose);
    return text;
}

// completion.bash reads the commands from this text.
std::string usage() {
    std::string text = opening() + "\nOther commands:\n";
    std::vector<std::string_view> of_server;
    for (const Subcommand& command : std::span(subcommands).subspan(first_commands)) {
        if (command.run == nullptr)
            of_server.push_back(command.name);
        else
            text += fmt::format("  {:<8} {}\n", command.name, command.purpose);
    }
    return text + fmt::format("\nReal server (etcd API): {}\n\n", fmt::join(of_server, ", ")) +
           "Use 'whitewater COMMAND --help' for options, and --version for the version.\n"
           "Exit codes: 0 passed, 1 safety, 2 bad input, 3 not linearizable, 4 liveness,\n"
           "5 expectation, 6 nondeterministic, 7 vacuous, 8 undecided, 70 internal error,\n"
           "74 passed but the output could not be written, 130 interrupted.\n";
}

std::string short_usage() {
    return opening() + "\n'whitewater --help' lists all commands.\n";
}

int unknown(const std::string& word) {
    std::vector<std::string_view> names;
    for (const Subcommand& command : subcommands) names.push_back(command.name);
    std::string hint = scenarios::did_you_mean(word, names);
    if (word == "search" || word == "fuzz" || word == "swarm")
        hint = "; did you mean 'explore --swarm'?";
    if (word.ends_with(".scenario") || word.starts_with('@'))
        hint = fmt::format("; did you mean 'whitewater run {}'?", word);
    print_err("whitewater: unknown command '{}'{}\n'whitewater --help' lists all commands\n", word,
              hint);
    return scenarios::exit_code(scenarios::Verdict::usage);
}

int dispatch(const Words& words) {
    if (words.empty()) {
        print_err_lines(usage());
        return scenarios::exit_code(scenarios::Verdict::usage);
    }
    const std::string& first = words.front();
    if (first == "help" && words.size() > 1 && words[1] != "help")
        return dispatch({words[1], "--help"});
    if (first == "--help" || first == "-h" || first == "help") {
        print_lines(first == "-h" ? short_usage() : usage());
        return 0;
    }
    if (first == "--version" || first == "version") {
        print_out("whitewater {}\n", WHITEWATER_VERSION);
        return 0;
    }
    if (first == "kit") return kit_command({words.begin() + 1, words.end()});  // not for people
    if (first == "trace" && words.size() > 1 && words[1] == "merge")
        return trace_merge_command({words.begin() + 2, words.end()});
    for (const Subcommand& command : subcommands) {
        if (command.name != first) continue;
        if (command.run == nullptr) return server_command(words);
        host::exit_if_terminated();
        if (command.without_reader == WithoutReader::stops) std::signal(SIGPIPE, SIG_IGN);
        return command.run(Words(words.begin() + 1, words.end()));
    }
    return unknown(first);
}

// Returns the message for a command that runs out of memory. It names the largest file of the
// command line that the command doesn't write.
std::string lack_of_memory(const Words& words) {
    constexpr std::array<std::string_view, 5> outputs = {"-o", "--output", "--html", "--order",
                                                         "--trace"};
    std::string input;
    std::uintmax_t largest = 0;
    for (std::size_t i = 1; i < words.size(); ++i) {
        std::error_code error;
        if (std::ranges::contains(outputs, words[i - 1]) ||
            (words[i] != "-" && !std::filesystem::exists(words[i], error)))
            continue;
        const std::uintmax_t size = host::known_size_of(words[i]);
        if (!input.empty() && size <= largest) continue;
        input = words[i];
        largest = size;
    }
    return fmt::format(
        "{}: there is not enough memory for this; allow more (see 'ulimit -v'), or give less "
        "input. tools/docs/figures.md says how much to expect",
        input.empty() ? "whitewater" : input);
}

std::string out_of_memory_message;  // made while there is memory
std::terminate_handler usual_termination = nullptr;

// Memory can also run out where no exception may pass, as in the destructor of a JSON value.
void terminate_program() {
    try {
        if (const std::exception_ptr thrown = std::current_exception())
            std::rethrow_exception(thrown);
    } catch (const std::bad_alloc&) {
        print_err("{}\n", out_of_memory_message);
        std::_Exit(exit_code(scenarios::Verdict::usage));
    } catch (...) {
        usual_termination();
    }
    usual_termination();
}

int run_program(const Words& words) {
    try {
        out_of_memory_message = lack_of_memory(words);
        usual_termination = std::set_terminate(terminate_program);
        return call_command(dispatch, words);
    } catch (const std::bad_alloc&) {
        print_err("{}\n", out_of_memory_message);
        return exit_code(scenarios::Verdict::usage);
    } catch (const adapters::BreachOfWatch& breach) {
        print_err("whitewater: {}\n", breach.what());
        return exit_code(scenarios::Verdict::usage);
    } catch (const std::exception& failure) {
        print_err("whitewater: internal error: {}\n", failure.what());
        return exit_code(scenarios::Verdict::internal_error);
    }
}

}  // namespace

}  // namespace whitewater::tools

int main(int argc, char** argv) {
    whitewater::tools::prepare_output();
    const int code = whitewater::tools::run_program({argv + 1, argv + argc});
    return whitewater::tools::final_exit_code(code);
}
