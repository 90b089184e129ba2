// The entry point of whitewater-server. `whitewater` starts it for the commands that it has.
#include <csignal>
#include <system_error>

#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/server/commands/commands.hpp"
#include "tools/whitewater/support/early_exit.hpp"

namespace whitewater::server {

namespace {

int dispatch(const Words& words) {
    const std::map<std::string, int (*)(const Words&)> commands{
        {"serve", serve_command}, {"cluster", cluster_command},   {"put", key_put_command},
        {"get", key_get_command}, {"delete", key_delete_command}, {"bench", bench_command}};
    if (words.empty() || !commands.contains(words.front()))
        return tools::report_errors(
            {about("whitewater-server", "'whitewater --help' lists the commands")});
    try {
        return tools::call_command(commands.at(words.front()), {words.begin() + 1, words.end()});
    } catch (const std::system_error& failure) {
        return tools::report_errors({about("whitewater", failure.what())});
    } catch (const std::exception& failure) {
        tools::print_err("whitewater: internal error: {}\n", failure.what());
        return exit_code(scenarios::Verdict::internal_error);
    }
}

}  // namespace

}  // namespace whitewater::server

int main(int argc, char** argv) {
    whitewater::tools::prepare_output();
    std::signal(SIGPIPE, SIG_IGN);
    const int code = whitewater::server::dispatch({argv + 1, argv + argc});
    return whitewater::tools::final_exit_code(code);
}
