// Reads a history from a text that the test need not keep.
#pragma once

#include <memory>
#include <string>

#include "kv/linearizability/readers/formats.hpp"

namespace whitewater::linearizability {

// Does what read_logs() does for one file, but the log owns a copy of the text.
inline Result<Log> read_log(std::string_view text, const std::string& file) {
    const auto copy = std::make_shared<const std::string>(text);
    Result<Log> log = read_logs({{*copy, file}});
    if (!log) return log;
    std::shared_ptr<DataStore>& store = log.value().store;
    store = {store.get(), [store, copy](DataStore*) {}};
    return log;
}

}  // namespace whitewater::linearizability
