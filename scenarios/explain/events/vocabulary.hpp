// The names from lower layers that every part of an explanation uses.
#pragma once

#include "kv/cluster/observers/phrases.hpp"
#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"
#include "raft/interface/consensus.hpp"
#include "scenarios/verdict/findings/kind.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::explain {

using kv::earlier;
using kv::entry_of;
using kv::has_kind;
using kv::ResultWord;
using kv::span_text;
using kv::step_kind;
using kv::StepKind;
using kv::TraceDetail;
using kv::TraceKind;
using raft::EntryId;
using raft::Index;
using raft::MessageKind;
using raft::Term;
using scenarios::Family;
using scenarios::finding_kind;
using scenarios::FindingKind;
using scenarios::Trait;
using scenarios::Variant;
using sim::Kind;
using sim::Record;
using sim::Seq;

}  // namespace whitewater::explain
