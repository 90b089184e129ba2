// The words of the output, each with what `whitewater explain` says about it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace whitewater::tools {

// One word of the output and its explanation. Any of the paragraphs may be empty.
struct GlossaryEntry {
    std::string word;  // a final * stands for any ending
    std::string kind;  // "a rule (§3.8)"
    std::string meaning{};
    std::string importance{};
    std::string remedy{};
    std::vector<std::string> related{};  // the words under "See also"
    std::string check{};  // the check for which to suggest a planted bug as an example
    std::string page{};   // printed in place of the paragraphs
};

// Returns all entries. A word may have several, as "interrupted" is a verdict and a check. The
// terms come first, because a newcomer who asks for "adapter" doesn't mean the check of that name.
const std::vector<GlossaryEntry>& glossary();

// Returns the entries for a word. Capitals and plurals don't matter, nor whether a space, a hyphen,
// or an underscore joins its parts.
std::vector<GlossaryEntry> entries_for(const std::string& word);

// Returns a few words that are spelled almost like this one, or that contain it.
std::vector<std::string> similar_words(const std::string& word);

// These return the two Markdown files of this folder. The build generates them.
std::string_view page_of_ids();
std::string_view page_of_terms();

}  // namespace whitewater::tools
