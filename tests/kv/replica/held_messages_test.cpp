// Held messages leave when their write is durable, in order, and without those that are redundant.
#include "kv/replica/held_messages.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <string>
#include <vector>

namespace whitewater::kv::held_messages_test {
namespace {

raft::Outgoing message(std::uint32_t to, std::uint64_t after, bool is_cumulative) {
    raft::Outgoing message;
    message.to = node(to);
    message.after = raft::Token{after};
    message.is_cumulative = is_cumulative;
    return message;
}

std::vector<std::string> released(HeldMessages& held, std::uint64_t durable) {
    std::vector<std::string> texts;
    held.release(raft::Token{durable}, [&texts](const raft::Outgoing&, ByteView bytes) {
        texts.emplace_back(as_text(bytes));
    });
    return texts;
}

using Texts = std::vector<std::string>;

TEST(HeldMessages, LeaveInOrderOnceTheirWriteIsDurable) {
    HeldMessages held;
    held.hold(message(2, 5, false), as_bytes("a"));
    held.hold(message(2, 3, false), as_bytes("b"));
    held.hold(message(3, 4, false), as_bytes("c"));
    held.hold(message(2, 9, false), as_bytes("d"));
    EXPECT_EQ(released(held, 2), Texts{});
    EXPECT_EQ(released(held, 3), Texts{"b"});
    EXPECT_EQ(released(held, 6), (Texts{"a", "c"}));
    EXPECT_EQ(released(held, 6), Texts{});
    EXPECT_EQ(released(held, 9), Texts{"d"});
}

TEST(HeldMessages, OnlyTheLastOfSeveralAcknowledgementsLeaves) {
    HeldMessages held;
    held.hold(message(2, 1, true), as_bytes("a"));
    held.hold(message(3, 1, true), as_bytes("b"));
    held.hold(message(2, 2, true), as_bytes("c"));
    held.hold(message(2, 3, true), as_bytes("d"));
    EXPECT_EQ(released(held, 2), (Texts{"b", "c"}));
    EXPECT_EQ(released(held, 3), Texts{"d"});
}

// Keeps the messages in a list, and searches all of it.
class SimpleList {
  public:
    void hold(const raft::Outgoing& message, const std::string& text) {
        held_.push_back({message, text});
    }
    Texts release(raft::Token durable) {
        Texts texts;
        for (std::size_t i = 0; i < held_.size(); ++i)
            if (held_[i].message.after <= durable && !is_superseded(i, durable))
                texts.push_back(held_[i].text);
        std::erase_if(held_, [&](const Held& held) { return held.message.after <= durable; });
        return texts;
    }

  private:
    struct Held {
        raft::Outgoing message;
        std::string text;
    };
    bool is_superseded(std::size_t at, raft::Token durable) const {
        const raft::Outgoing& message = held_[at].message;
        if (!message.is_cumulative) return false;
        for (std::size_t later = at + 1; later < held_.size(); ++later) {
            const raft::Outgoing& other = held_[later].message;
            if (other.is_cumulative && other.to == message.to && other.term == message.term)
                return other.after <= durable;
        }
        return false;
    }
    std::vector<Held> held_;
};

// Each word of the script holds a message, advances the term, or makes more tokens durable.
RC_GTEST_PROP(HeldMessages, BehaveLikeAList, (const std::vector<std::uint16_t>& script)) {
    HeldMessages held;
    SimpleList list;
    raft::Token durable;
    raft::Term term{1};
    std::uint64_t count = 0;
    for (const std::uint16_t word : script) {
        const std::uint64_t any = word / 8;
        if (word % 8 == 0) {
            durable.value += any % 4;
            RC_ASSERT(released(held, durable.value) == list.release(durable));
        } else if (word % 8 == 1) {
            ++term.value;
        } else {
            raft::Outgoing next = message(2 + word % 2, durable.value + any % 8, word % 3 != 0);
            next.term = term;
            const std::string text = std::to_string(++count);
            held.hold(next, as_bytes(text));
            list.hold(next, text);
        }
    }
}

}  // namespace
}  // namespace whitewater::kv::held_messages_test
