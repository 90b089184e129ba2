// Puts the values of values.hpp into the forms of whitewater.h. Only the kit itself calls these.
#pragma once

#include <string>
#include <string_view>
#include <vector>
#include <whitewater/values.hpp>

namespace ww::internal {

inline ww_bytes bytes_of(std::string_view text) {
    return {text.data(), text.size()};
}

inline std::string text_of(ww_bytes bytes) {
    return bytes.size == 0 ? "" : std::string(static_cast<const char*>(bytes.data), bytes.size);
}

// The result refers to the data of `entry`.
inline ww_entry entry_of(const Entry& entry) {
    return {entry.term, static_cast<std::uint32_t>(entry.kind), entry.tag, bytes_of(entry.data)};
}

// A Save in the form of whitewater.h, which refers to the bytes of that Save.
class SaveView {
  public:
    SaveView(const Save& save, SaveId id) {
        entries_.reserve(save.entries.size());
        for (const Entry& entry : save.entries) entries_.push_back(entry_of(entry));
        keys_.reserve(save.keys.size());
        for (const auto& [key, value] : save.keys)
            keys_.push_back({bytes_of(key), bytes_of(value)});
        view_.struct_size = sizeof view_;
        view_.id = id;
        view_.term = save.term;
        view_.voted_for = save.voted_for;
        view_.first_index = save.first_index;
        view_.entries = entries_.data();
        view_.entry_count = entries_.size();
        view_.snapshot = {save.snapshot.index, save.snapshot.term, bytes_of(save.snapshot.state),
                          bytes_of(save.snapshot.metadata)};
        view_.keys = keys_.data();
        view_.key_count = keys_.size();
        view_.keeps_log = save.keeps_log ? 1 : 0;
        view_.compact_index = save.compact_index;
        view_.snapshot_members = save.snapshot_members.data();
        view_.snapshot_member_count = save.snapshot_members.size();
    }
    SaveView(const SaveView&) = delete;
    SaveView& operator=(const SaveView&) = delete;

    const ww_save* get() const { return &view_; }

  private:
    std::vector<ww_entry> entries_;
    std::vector<ww_key> keys_;
    ww_save view_{};
};

// Returns the message in the form of whitewater.h. The result points into `message`.
inline ww_message message_of(const Message& message) {
    ww_message sent{};
    sent.struct_size = sizeof sent;
    sent.to = message.to;
    sent.kind = static_cast<std::uint32_t>(message.kind);
    sent.accepted = static_cast<std::uint32_t>(message.answer);
    sent.data = bytes_of(message.data);
    sent.term = message.term;
    sent.index = message.index;
    sent.last_term = message.last_term;
    sent.prev_index = message.prev_index;
    sent.prev_term = message.prev_term;
    sent.commit_index = message.commit_index;
    sent.after_save = message.after_save;
    if (!message.text.empty()) sent.text = message.text.c_str();
    return sent;
}

// Decodes the data of WW_REQUEST, which a thread may get long after `request` is gone.
inline Request request_in(std::string_view data) {
    const auto take_number = [&data] {
        std::uint64_t number = 0;
        data.remove_prefix(data.copy(reinterpret_cast<char*>(&number), sizeof number));
        return number;
    };
    Request request{static_cast<std::uint32_t>(take_number())};
    for (std::string* field : {&request.key, &request.value, &request.expected}) {
        const std::uint64_t size = take_number();
        *field = data.substr(0, size);
        data.remove_prefix(size);
    }
    return request;
}

}  // namespace ww::internal
