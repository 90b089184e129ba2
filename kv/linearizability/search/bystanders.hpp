// Removes operations of unknown outcome that can't matter.
#pragma once

#include "kv/linearizability/history/key_history.hpp"

namespace whitewater::linearizability {

// Removes *bystanders*: maybes that no item can need, whatever the order is. There are two kinds:
// - maybes that write a value that no item needs and that can't become a needed value by appending;
// - maybes that append a text that occurs in no needed value.
//
// If an order contains such a maybe, the order without it is just as good. Consider what follows
// the maybe, up to the next write. No read can be there, because nobody needs the maybe's result.
// Only appends can, and nobody needs their results either.
//
// Removes nothing if there is a mismatch, because a maybe that nobody needs may still make the
// mismatch legal.
void drop_bystanders(KeyHistory& history);

}  // namespace whitewater::linearizability
