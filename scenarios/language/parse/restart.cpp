// Reads the servers of a restart, and the settings and options after its `with`.
#include "scenarios/language/parse/restart.hpp"

#include <algorithm>
#include <array>

#include "scenarios/language/parse/grammar.hpp"

namespace whitewater::scenarios {

namespace {

// The settings in which servers may differ. The checks and the clients rely on the others, such as
// the way of reading, for the whole cluster.
constexpr std::array settings_of_one_server{
    Setting::raft_pre_vote, Setting::raft_check_quorum, Setting::raft_snapshot_every,
    Setting::raft_keep,     Setting::raft_batch,        Setting::raft_inflight};

void parse_option_of_server(Cursor& line, ServerSettings& settings) {
    const Spot name_spot = line.peek().at;
    const std::string name = line.text("the name of an option, as in 'with option pipeline off'");
    const std::string value = line.text("its value, as in 'with option pipeline off'");
    if (!settings.options.emplace(name, value).second)
        line.fail(name_spot, fmt::format("the option '{}' is set twice on this line", name));
}

void parse_setting_of_server(Cursor& line, ServerSettings& settings) {
    line.accept("raft");  // people copy the line of the setup
    std::vector<std::string_view> known;
    for (const SettingRow& row : setting_table::of_raft(settings.raft)) {
        const auto& allowed = settings_of_one_server;
        if (std::find(allowed.begin(), allowed.end(), row.setting) == allowed.end()) continue;
        known.push_back(row.part());
        if (!line.is(row.part())) continue;
        if (!settings.written.insert(row.setting).second)
            return line.fail_here(fmt::format("'{}' is set twice on this line", row.part()));
        line.take();
        return parse_value(line, row);
    }
    known.emplace_back("option");
    line.fail_choice("a setting that a restart can change", known);
}

}  // namespace

bool is_planned_restart(const Cursor& line, std::string_view statement) {
    if (statement != "restart") return statement == "upgrade" || statement == "downgrade";
    // `restart minority with n1 just with learners` has the word twice, but no settings.
    for (std::size_t i = 1; line.peek(i).kind != Token::Kind::end; ++i)
        if (line.is("with", i) && !line.is("minority", i - 1) && !line.is("just", i - 1))
            return true;
    return false;
}

Administration parse_planned_restart(Cursor& line, std::string_view statement) {
    using enum Administration::Kind;
    Administration request{restart, parse_selector(line, Naming::nodes, {"with"})};
    if (statement == "upgrade") request.kind = upgrade;
    if (statement == "downgrade") request.kind = downgrade;
    if (request.changes_version() && (line.is("to") || line.is("from")))
        line.fail_here("a scenario names no version; pass the old one as --upgrade-from");
    if (!line.accept("with")) {
        line.expect_end({"with"});
        return request;
    }
    do {
        if (line.accept("option"))
            parse_option_of_server(line, request.settings);
        else
            parse_setting_of_server(line, request.settings);
    } while (!line.at_end());
    return request;
}

}  // namespace whitewater::scenarios
