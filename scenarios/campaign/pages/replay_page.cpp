// Fills the template of the replay page, which tools/page/ui builds.
#include "scenarios/campaign/pages/replay_page.hpp"

#include <boost/archive/iterators/base64_from_binary.hpp>
#include <boost/archive/iterators/transform_width.hpp>

#include "sim/base/check.hpp"

namespace whitewater::campaign {

// Defined in the source files that the build makes from tools/cmake/embedded.cpp.in.
std::string_view replay_template();
std::string_view simulator_module();

namespace {

// Placeholders. Each occurs once in the template.
constexpr std::string_view module_mark = "{{whitewater module}}";
constexpr std::string_view trace_mark = "{{whitewater trace}}";
constexpr std::string_view report_mark = "{{whitewater story}}";

void fill(std::string& page, std::string_view mark, std::string_view with) {
    const std::size_t at = page.find(mark);
    CHECK(at != std::string::npos, "the page's template has no {}", mark);
    page.replace(at, mark.size(), with);
}

}  // namespace

std::string base64(std::string_view bytes) {
    using namespace boost::archive::iterators;
    using Digits = base64_from_binary<transform_width<const char*, 6, 8>>;
    std::string text(Digits(bytes.data()), Digits(bytes.data() + bytes.size()));
    text.resize((bytes.size() + 2) / 3 * 4, '=');
    return text;
}

std::string replay_page(ByteView trace, const scenarios::ReplayReport& report) {
    static const std::string module = base64(simulator_module());  // a search writes many pages
    std::string page(replay_template());
    // The report comes last because it may contain the text of a placeholder.
    fill(page, trace_mark, base64(as_text(trace)));
    fill(page, module_mark, module);
    fill(page, report_mark, scenarios::report_json(report));
    return page;
}

scenarios::ReplayReport replay_report_of(const sim::Trace& trace,
                                         const scenarios::RunResult& result,
                                         const explain::Explanation& explanation,
                                         const std::string& reproduction) {
    scenarios::ReplayReport report = scenarios::report_of(result.findings, trace, explanation);
    report.verdict = result.verdict;
    report.reproduction = reproduction;
    return report;
}

void note_refuted_steps(const explain::Explanation& explanation, host::Notifier& notifier) {
    for (const std::string& wrong : explanation.refuted)
        notifier.note(
            "This is a bug in Whitewater, please report it. The explanation leaves out a step "
            "because {}",
            wrong);
}

}  // namespace whitewater::campaign
