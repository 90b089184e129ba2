/* Declares the adapter's options, which README.md explains, and reads their values. */
#ifndef OPTIONS_H
#define OPTIONS_H

#include <stdbool.h>
#include <string.h>
#include <whitewater.h>

static const ww_option all_options[] = {
    {"save-errors", "off on"},       {"callbacks", "prompt late failing"},
    {"proposals", "single batched"}, {"memory", "zeroed dirty"},
    {"snapshots", "sync async"},     {"long-logs", "kept compacted"},
    {"shutdown", "exit close"}};

typedef struct {
    bool delays_callbacks, fails_sends, batches_proposals, dirties_memory;
    bool has_async_snapshots, compacts_long_logs, closes;
} server_options;

static bool has_option(const ww_start *from, const char *name, const char *value) {
    for (uint32_t i = 0; i < from->option_count; ++i)
        if (strcmp(all_options[i].name, name) == 0) return strcmp(from->options[i], value) == 0;
    return false;
}

static server_options options_of(const ww_start *from) {
    const bool fails_sends = has_option(from, "callbacks", "failing");
    return (server_options){
        .delays_callbacks = fails_sends || has_option(from, "callbacks", "late"),
        .fails_sends = fails_sends,
        .batches_proposals = has_option(from, "proposals", "batched"),
        .dirties_memory = has_option(from, "memory", "dirty"),
        .has_async_snapshots = has_option(from, "snapshots", "async"),
        .compacts_long_logs = has_option(from, "long-logs", "compacted"),
        .closes = has_option(from, "shutdown", "close")};
}

#endif
