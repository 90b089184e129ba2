// Reads the steps that change the cluster's members, leader, or snapshots.
#include "scenarios/language/parse/grammar.hpp"

namespace whitewater::scenarios {

Administration parse_administration(Cursor& line, std::string_view statement) {
    if (statement == "transfer") {
        line.expect("leadership", "transfer leadership to n2");
        line.expect("to", "transfer leadership to n2");
    }
    using enum Administration::Kind;
    Administration request{snapshot, parse_selector(line, Naming::nodes, {"as", "for"})};
    if (statement == "snapshot") return request;
    if (statement == "transfer") request.kind = transfer;
    if (statement == "promote") request.kind = promote;
    if (statement == "remove") request.kind = remove;
    if (statement == "members") request.kind = members;
    if (request.kind == members) refuse_list_of_learners(line, request.who);
    if (statement == "add") request.kind = line.accept("as") ? add_learner : add;
    if (request.kind == add_learner) line.expect("learner", "add n6 as learner");
    if (line.accept("for")) request.lasting = line.duration();
    return request;
}

}  // namespace whitewater::scenarios
