// Compares file names by the files that they lead to.
#include "tools/whitewater/support/outputs.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <system_error>

#include "tools/whitewater/support/output/destination.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

bool is_one_file(const std::string& a, const std::string& b) {
    std::error_code none;
    const bool is_there = fs::exists(a, none) && fs::exists(b, none);
    if (is_there) return fs::is_regular_file(a, none) && fs::equivalent(a, b, none);
    return end_of_links(a) == end_of_links(b);
}

std::vector<OutputFile> outputs_given(const Parsed& parsed, const Words& options) {
    std::vector<OutputFile> outputs;
    for (const std::string& name : options)
        if (parsed.options.count(name) != 0)
            outputs.push_back({"--" + name, text_of(parsed, name.c_str())});
    return outputs;
}

std::vector<Diagnostic> output_errors(const Words& inputs, const std::vector<OutputFile>& outputs,
                                      Dash dash) {
    std::vector<Diagnostic> errors;
    const auto add_error = [&errors](const OutputFile& output, std::string message) {
        errors.push_back({{output.option, 0, 0, 1}, std::move(message), ""});
    };
    for (std::size_t i = 0; i < outputs.size(); ++i) {
        const OutputFile& output = outputs[i];
        if (output.name.empty()) {
            add_error(output, "the file name is empty");
            continue;
        }
        if (output.name == "-") {
            if (dash == Dash::is_refused)
                add_error(output,
                          "cannot write to standard output; name a file (./- if it is called '-')");
            continue;
        }
        std::error_code none;
        const fs::path folder = end_of_links(output.name).parent_path();
        if (fs::is_directory(output.name, none))
            add_error(output, fmt::format("cannot write {}: this is a folder", output.name));
        else if (!fs::is_directory(folder, none))
            add_error(output, fmt::format("cannot write {}: there is no folder {}", output.name,
                                          folder.string()));
        for (const std::string& input : inputs)
            if (is_one_file(output.name, input))
                add_error(output, fmt::format("writing '{}' would overwrite the input '{}'",
                                              output.name, input));
        for (std::size_t earlier = 0; earlier < i; ++earlier)
            if (is_one_file(output.name, outputs[earlier].name))
                add_error(output, fmt::format("'{}' is already the output of {}", output.name,
                                              outputs[earlier].option));
    }
    return errors;
}

}  // namespace whitewater::tools
