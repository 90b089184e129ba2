// The frames of the pipe protocol (tools/docs/formats.md): a letter, numbers, and byte strings.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "raft/guest/whitewater.h"
#include "sim/base/bytes.hpp"

namespace whitewater::adapters {

// The version of the protocol, which both sides name in their hello. New fields and frames don't
// change it, because a program may insist on it. They come with a new WW_HEADER_VERSION.
inline constexpr std::uint64_t pipe_version = 1;

// Builds one frame after another in the same buffer.
class FrameWriter {
  public:
    // Begins a frame. end() must follow.
    void begin(char letter) {
        begin_ = size_;
        extend(5)[4] = static_cast<std::uint8_t>(letter);
    }
    void number(std::uint64_t value) { store_le(value, extend(8)); }
    void numbers(std::initializer_list<std::uint64_t> values) {
        for (const std::uint64_t value : values) number(value);
    }
    void bytes(ww_bytes value) {
        number(value.size);
        std::copy_n(static_cast<const std::uint8_t*>(value.data), value.size, extend(value.size));
    }
    void text(std::string_view value) { bytes({value.data(), value.size()}); }
    void end() { store_le(static_cast<std::uint32_t>(size_ - begin_ - 4), room_.data() + begin_); }

    ByteView frames() const { return {room_.data(), size_}; }
    void clear() { size_ = 0; }

  private:
    std::uint8_t* extend(std::size_t more) {
        size_ += more;
        if (size_ > room_.size()) room_.resize(2 * size_);
        return room_.data() + size_ - more;
    }

    Bytes room_;
    std::size_t size_ = 0;
    std::size_t begin_ = 0;
};

// Reads the fields of a frame. Fields that are missing at its end are 0 or empty.
class FrameReader {
  public:
    FrameReader(char letter, ByteView fields) : letter_(letter), rest_(fields) {}

    char letter() const { return letter_; }
    std::uint64_t number() {
        if (rest_.size() < 8) {
            ok_ = ok_ && rest_.empty();
            return 0;
        }
        const std::uint64_t value = load_le64(rest_.data());
        rest_ = rest_.subspan(8);
        return value;
    }
    std::uint32_t short_number() { return static_cast<std::uint32_t>(number()); }
    // The bytes are valid as long as the frame.
    ww_bytes bytes() {
        const std::size_t size = count_of(1);
        const ww_bytes result{rest_.data(), size};
        rest_ = rest_.subspan(size);
        return result;
    }
    std::string text() {
        const ww_bytes read = bytes();
        return {static_cast<const char*>(read.data), read.size};
    }
    // Replaces `items` by a list. `read` reads one item, which has at least one field.
    template <class Item, class Read>
    void list(std::vector<Item>& items, Read read) {
        items.resize(count_of(8));
        for (Item& item : items) item = read();
    }

    bool is_at_end() const { return rest_.empty(); }
    // Returns false after a field was cut off.
    bool ok() const { return ok_; }

  private:
    // Reads how many things follow, each of at least `size` bytes. Returns 0 if they can't be
    // there.
    std::size_t count_of(std::size_t size) {
        const std::uint64_t count = number();
        if (count <= rest_.size() / size) return static_cast<std::size_t>(count);
        ok_ = false;
        return 0;
    }

    char letter_;
    ByteView rest_;
    bool ok_ = true;
};

// The first frame that a program sends. It has its Raft's name, features, needs, and options.

class Hello {
  public:
    // Reads the fields after the version of the protocol.
    explicit Hello(FrameReader& frame) {
        raft_.struct_size = sizeof raft_;
        // The reads must follow the order of the fields in the frame. ww_raft holds only pointers,
        // so keep() stores each text in `texts_`.
        raft_.name = keep(frame.text());
        if (texts_.back().empty()) raft_.name = "unnamed";
        raft_.version = keep(frame.text());
        raft_.supports = frame.number();
        raft_.needs = frame.number();
        raft_.min_election_timeout_ms = frame.short_number();
        has_first_entry_ = frame.number() != 0;
        raft_.header_version = std::max(frame.short_number(), 1U);
        raft_.obeys = frame.number();
        raft_.min_heartbeat_interval_ms = frame.short_number();
        // Braces evaluate their elements from left to right, unlike the arguments of a call.
        frame.list(options_, [&] { return ww_option{keep(frame.text()), keep(frame.text())}; });
        frame.list(quorums_, [&] {
            return ww_quorum{frame.short_number(), frame.short_number(), frame.short_number()};
        });
        raft_.files_option = keep_or_null(frame.text());
        raft_.requests = frame.short_number();
        raft_.operations = keep(frame.text());
        raft_.min_heartbeats_per_election = frame.short_number();
        raft_.checked_log = keep_or_null(frame.text());
        raft_.checked_meta = keep_or_null(frame.text());
        raft_.checked_snapshot = keep_or_null(frame.text());
        raft_.rot_option = keep_or_null(frame.text());
        raft_.save_errors_option = keep_or_null(frame.text());
        raft_.options = options_.data();
        raft_.option_count = static_cast<std::uint32_t>(options_.size());
        raft_.quorums = quorums_.data();
        raft_.quorum_count = static_cast<std::uint32_t>(quorums_.size());
    }
    Hello(const Hello&) = delete;

    // Returns the Raft's description, with null function pointers. Its other pointers are valid as
    // long as this object.
    const ww_raft& raft() const { return raft_; }
    bool has_first_entry() const { return has_first_entry_; }

  private:
    const char* keep(const std::string& text) { return texts_.emplace_back(text).c_str(); }
    const char* keep_or_null(const std::string& text) {
        return text.empty() ? nullptr : keep(text);
    }

    std::deque<std::string> texts_;
    std::vector<ww_option> options_;
    std::vector<ww_quorum> quorums_;
    ww_raft raft_{};
    bool has_first_entry_ = false;
};

}  // namespace whitewater::adapters
