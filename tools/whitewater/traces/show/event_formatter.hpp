// The words for events, which the command line shares with the report of a failure.
#pragma once

#include "scenarios/failure/event_formatter.hpp"

namespace whitewater::tools {

// NOLINTBEGIN(misc-unused-using-decls): the files that include this one use them
using scenarios::EventFormatter;
using scenarios::Importance;
using scenarios::message_words;
using scenarios::Phrase;
using scenarios::phrase_for;
using scenarios::word_or_number;
// NOLINTEND(misc-unused-using-decls)

}  // namespace whitewater::tools
