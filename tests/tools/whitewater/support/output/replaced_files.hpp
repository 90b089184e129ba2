// Runs every command that writes files, and looks at what it leaves in their folder.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools {

// A command that replaces one file.
struct WritingCommand {
    int (*command)(const Words&);
    Words words;
    std::string file;      // in the folder that only these commands use
    std::string old_text;  // its content before each run
};

// An empty folder with the inputs of the commands in another one.
class ReplacedFiles {
  public:
    ReplacedFiles();

    const std::vector<WritingCommand>& commands() const { return commands_; }
    // Removes everything from the folder, and writes the command's old file.
    void prepare(const WritingCommand& one) const;
    // Returns the names of the files in the folder other than that of the command.
    std::vector<std::string> leftovers(const WritingCommand& one) const;

  private:
    void add(int (*command)(const Words&), Words words, const std::string& name);

    std::filesystem::path folder_;
    std::vector<WritingCommand> commands_;
};

}  // namespace whitewater::tools
