// The byte forms of commands and replies.
#include "kv/store/command.hpp"

#include <utility>

#include "sim/base/bytes.hpp"

namespace whitewater::kv {

namespace {

constexpr std::size_t head_size = 8 + 1 + 1 + 3 * 4;  // of a command

// Marks in the byte of a command's kind.
constexpr std::uint8_t transaction_mark = 0x80;
constexpr std::uint8_t wide_mark = 0x40;  // the high bits of the client and the sequence follow

std::uint64_t high_bits(const Command& command) {
    return command.client.value >> 8 | (command.sequence >> 32) << 32;
}

std::uint8_t address(NodeId id) {
    return static_cast<std::uint8_t>(id.value);
}

}  // namespace

void encode(const Command& command, Bytes& out) {
    const std::uint64_t high = high_bits(command);
    const std::size_t fixed = head_size + (high == 0 ? 0 : 8) + 3 * sizeof(std::uint32_t);
    FixedWriter to = appending(
        fixed + command.key.size() + command.argument.size() + command.expected.size(), out);
    const int marks = (command.is_transaction ? transaction_mark : 0) | (high == 0 ? 0 : wide_mark);
    to.u64(command.op.value);
    to.u8(address(command.client));
    to.u8(static_cast<std::uint8_t>(static_cast<int>(command.kind) | marks));
    to.u32(command.attempt);
    to.u32(static_cast<std::uint32_t>(command.sequence));
    to.u32(command.session);
    if (high != 0) to.u64(high);
    for (const std::string_view text : {command.key, command.argument, command.expected})
        to.blob(as_bytes(text));
}

[[gnu::flatten]] std::optional<Command> decode_command(ByteView bytes) {
    if (bytes.size() < head_size) return std::nullopt;
    FixedReader head(bytes.data());
    Reader reader(bytes.subspan(head_size));
    Command command;
    command.op = OperationId{head.u64()};
    command.client = NodeId{head.u8()};
    const std::uint8_t marked = head.u8();
    const int kind = marked & ~(transaction_mark | wide_mark);
    command.is_transaction = (marked & transaction_mark) != 0;
    command.attempt = head.u32();
    command.sequence = head.u32();
    command.session = head.u32();
    if ((marked & wide_mark) != 0) {
        const std::uint64_t high = reader.u64();
        command.client.value |= static_cast<std::uint32_t>(high << 8);
        command.sequence |= (high >> 32) << 32;
        if (high == 0 || high != high_bits(command)) return std::nullopt;
    }
    command.key = as_text(reader.blob());
    command.argument = as_text(reader.blob());
    command.expected = as_text(reader.blob());
    if (!reader.ok() || !reader.at_end()) return std::nullopt;
    if (kind > static_cast<int>(OperationKind::call)) return std::nullopt;
    if (!is_client(command.client)) return std::nullopt;
    command.kind = static_cast<OperationKind>(kind);
    return command;
}

Bytes encode_stamped(Command call, LocalTime stamp) {
    Bytes time;
    Writer(time).u64(static_cast<std::uint64_t>(stamp.us));
    call.expected = as_text(time);
    Bytes bytes;
    encode(call, bytes);
    return bytes;
}

LocalTime stamp_of(const Command& call) {
    return {static_cast<std::int64_t>(Reader(as_bytes(call.expected)).u64())};
}

void encode(const Reply& reply, Bytes& out) {
    constexpr std::size_t fixed = 8 + 4 + 1 + 1 + 8 + 8 + 1 + 1 + 4;
    const linearizability::Value& value = reply.response.value;
    const std::string_view text = value.has_value() ? std::string_view(*value) : std::string_view();
    FixedWriter to = appending(fixed + text.size(), out);
    to.u64(reply.op.value);
    to.u32(reply.attempt);
    to.u8(std::to_underlying(reply.status));
    to.u8(std::to_underlying(reply.response.outcome));
    to.u64(reply.index);
    to.u64(reply.entry_term);
    to.u8(address(reply.leader));
    to.u8(value.has_value() ? 1 : 0);
    to.blob(as_bytes(text));
}

std::optional<Reply> decode_reply(ByteView bytes) {
    Reader reader(bytes);
    Reply reply;
    reply.op = OperationId{reader.u64()};
    reply.attempt = reader.u32();
    const std::uint8_t status = reader.u8();
    const std::uint8_t outcome = reader.u8();
    reply.index = reader.u64();
    reply.entry_term = reader.u64();
    reply.leader = NodeId{reader.u8()};
    const std::uint8_t has_value = reader.u8();
    const std::string_view value = as_text(reader.blob());
    if (!reader.ok() || !reader.at_end()) return std::nullopt;
    if (status > std::to_underlying(ReplyStatus::unknown)) return std::nullopt;
    if (outcome > std::to_underlying(Outcome::not_done)) return std::nullopt;
    reply.status = static_cast<ReplyStatus>(status);
    reply.response.outcome = static_cast<Outcome>(outcome);
    if (reply.leader != nobody && !is_node(reply.leader)) return std::nullopt;
    if (has_value > 1 || (has_value == 0 && !value.empty())) return std::nullopt;
    if (has_value == 1) reply.response.value = std::string(value);
    return reply;
}

}  // namespace whitewater::kv
