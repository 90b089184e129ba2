// The words for events, which the command line shares with the report of a failure.
#pragma once

#include "scenarios/failure/event_formatter.hpp"

namespace whitewater::tools {

using scenarios::EventFormatter;
using scenarios::Importance;
using scenarios::message_words;
using scenarios::Phrase;
using scenarios::phrase_for;
using scenarios::word_or_number;

}  // namespace whitewater::tools
