// Collects a long text and passes it on in blocks of about 64 KiB.
#pragma once

#include <fmt/format.h>

#include <cstddef>
#include <iterator>
#include <string>

#include "sim/trace/files/json.hpp"

namespace whitewater::scenarios {

class TextBuffer {
  public:
    explicit TextBuffer(const sim::TextOut& out) : out_(out) {}
    ~TextBuffer() {
        if (!text_.empty()) out_(text_);
    }
    TextBuffer(const TextBuffer&) = delete;
    TextBuffer& operator=(const TextBuffer&) = delete;

    // Append to this string. It is passed on with the next flush.
    std::string& text() { return text_; }

    // Call this after each line.
    void flush_if_large() {
        if (text_.size() < enough) return;
        out_(text_);
        text_.clear();
    }

  private:
    static constexpr std::size_t enough = std::size_t{64} * 1024;

    const sim::TextOut& out_;
    std::string text_;
};

}  // namespace whitewater::scenarios
