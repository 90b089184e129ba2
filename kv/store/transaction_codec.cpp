// The byte forms of transactions and answers. One list of fields serves both directions.
#include <type_traits>

#include "kv/store/transaction.hpp"

namespace whitewater::kv {

namespace {

// Passes the fields of `value` to `code`, in the order of their bytes. An enum comes with its last
// value. `T` is const for encoding.
template <class T, class Code>
void fields(T& value, Code& code) {
    using Type = std::remove_const_t<T>;
    if constexpr (std::is_same_v<Type, KeyRange>) {
        code.all(value.key, value.end);
    } else if constexpr (std::is_same_v<Type, Comparison>) {
        code.all(value.keys, value.number, value.text);
        code.choice(value.attribute, Attribute::lease);
        code.choice(value.relation, Comparison::Relation::not_equal);
    } else if constexpr (std::is_same_v<Type, Read>) {
        code.all(value.keys, value.limit, value.revision, value.created.min, value.created.max,
                 value.modified.min, value.modified.max);
        code.choice(value.detail, Read::Detail::count);
        code.choice(value.sort_by, Attribute::lease);
        code.choice(value.order, Read::Order::descending);
    } else if constexpr (std::is_same_v<Type, Put>) {
        code.all(value.key, value.value, value.wants_previous, value.must_exist);
    } else if constexpr (std::is_same_v<Type, Delete>) {
        code.all(value.keys, value.wants_previous);
    } else if constexpr (std::is_same_v<Type, Transaction>) {
        code.all(value.conditions, value.on_success, value.on_failure, value.is_light);
    } else if constexpr (std::is_same_v<Type, Pair>) {
        code.all(value.key, value.value, value.stamp.created, value.stamp.modified,
                 value.stamp.version);
    } else {
        code.choice(value.failure, Failure::lost_answer);
        code.all(value.revision, value.succeeded, value.has_more, value.count, value.pairs,
                 value.parts);
    }
}

class Encoder {
  public:
    template <class... T>
    void all(const T&... values) {
        (one(values), ...);
    }
    template <class Enum>
    void choice(Enum value, Enum) {
        to_.u8(static_cast<std::uint8_t>(value));
    }
    std::string text() const { return std::string(as_text(bytes_)); }

  private:
    void one(const bool& flag) { choice(flag, true); }
    void one(const std::int64_t& number) { to_.u64(static_cast<std::uint64_t>(number)); }
    void one(const std::string& text) { to_.blob(as_bytes(text)); }
    void one(const std::optional<std::string>& text) {
        one(text.has_value());
        if (text) one(*text);
    }
    void one(const Action& action) {
        to_.u8(static_cast<std::uint8_t>(action.what.index()));
        std::visit([this](const auto& what) { all(what); }, action.what);
    }
    template <class T>
    void one(const std::vector<T>& list) {
        to_.u32(static_cast<std::uint32_t>(list.size()));
        for (const T& each : list) one(each);
    }
    template <class T>
    void one(const T& value) {
        fields(value, *this);
    }

    Bytes bytes_;
    Writer to_{bytes_};
};

class Decoder {
  public:
    explicit Decoder(std::string_view bytes) : from_(as_bytes(bytes)) {}

    template <class... T>
    void all(T&... values) {
        (one(values), ...);
    }
    template <class Enum>
    void choice(Enum& value, Enum last) {
        const std::uint8_t number = from_.u8();
        if (number > static_cast<std::uint8_t>(last)) is_valid_ = false;
        if (is_valid_) value = static_cast<Enum>(number);
    }
    bool is_done() const { return is_valid_ && from_.ok() && from_.at_end(); }

  private:
    void one(bool& flag) { choice(flag, true); }
    void one(std::int64_t& number) { number = static_cast<std::int64_t>(from_.u64()); }
    void one(std::string& text) { text = as_text(from_.blob()); }
    void one(std::optional<std::string>& text) {
        bool is_there = false;
        one(is_there);
        if (is_there) one(text.emplace());
    }
    void one(Action& action) {
        int index = 0;
        choice(index, 3);
        if (index == 1) action.what = Put();
        if (index == 2) action.what = Delete();
        if (index == 3) action.what = Transaction();
        std::visit([this](auto& what) { all(what); }, action.what);
    }
    // The list grows while it is read, so a false length costs no memory. The pairs of the deepest
    // answer are in one more list than the deepest action.
    template <class T>
    void one(std::vector<T>& list) {
        std::uint32_t left = from_.u32();
        if (++depth_ > Transaction::max_depth + 1 && left > 0) is_valid_ = false;
        for (; left > 0 && is_valid_ && from_.ok(); --left) one(list.emplace_back());
        --depth_;
    }
    template <class T>
    void one(T& value) {
        fields(value, *this);
    }

    Reader from_;
    bool is_valid_ = true;
    int depth_ = 0;
};

template <class T>
std::string encoded(const T& value) {
    Encoder encoder;
    encoder.all(value);
    return encoder.text();
}

template <class T>
std::optional<T> decoded(std::string_view bytes) {
    T value;
    Decoder decoder(bytes);
    decoder.all(value);
    if (!decoder.is_done()) return std::nullopt;
    return value;
}

}  // namespace

std::string encode(const Transaction& transaction) {
    return encoded(transaction);
}

std::string encode(const Answer& answer) {
    return encoded(answer);
}

std::optional<Transaction> decode_transaction(std::string_view bytes) {
    return decoded<Transaction>(bytes);
}

std::optional<Answer> decode_answer(std::string_view bytes) {
    return decoded<Answer>(bytes);
}

}  // namespace whitewater::kv
