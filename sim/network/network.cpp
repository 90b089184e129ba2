// Decides the fate of one message.
#include "sim/network/network.hpp"

#include <algorithm>
#include <utility>

#include "sim/network/faults.hpp"

namespace whitewater::sim {

namespace {

// Separates the random draws for one message. Its latency uses the message key directly.
enum class Draw : std::uint64_t { loss = 1, reorder, duplicate, copy_latency, damage };

Key for_draw(Key message, Draw draw) {
    return message.with(std::to_underlying(draw));
}

// Skips the draw if the probability is zero, which is common.
bool happens(Key message, Draw draw, Ratio share) {
    return share.ppm > 0 && chance(for_draw(message, draw), share);
}

}  // namespace

Network::Network(std::uint64_t seed, const NetworkSettings& settings,
                 std::vector<std::string> message_kinds)
    : key_(Key(seed).with("network")),
      settings_(settings),
      message_kinds_(std::move(message_kinds)) {}

Network::~Network() = default;

// Most pairs of addresses never talk, so a link is made for its first message.
[[gnu::noinline]] Network::Link& Network::open_link(NodeId from, NodeId to, std::uint8_t kind) {
    std::vector<Link>& row = links_[from.value];
    if (to.value >= row.size()) row.resize(to.value + 1);
    Link& link = row[to.value];
    link.key = key_.with(from.value).with(to.value);
    link.kinds.resize(std::max(std::size_t{kind} + 1, message_kinds_.size()));
    return link;
}

std::uint64_t Network::sent(std::uint8_t kind, NodeId from, NodeId to, ReplyAnswer answer) const {
    if (to.value >= links_[from.value].size()) return 0;
    const std::vector<Traffic>& kinds = links_[from.value][to.value].kinds;
    const auto count = [answer](const Traffic& traffic) {
        if (answer != ReplyAnswer::any) return traffic.sent[std::to_underlying(answer)];
        return traffic.sent[0] + traffic.sent[1] + traffic.sent[2];
    };
    if (kind != any_kind) return kind < kinds.size() ? count(kinds[kind]) : 0;
    std::uint64_t sum = 0;
    for (const Traffic& traffic : kinds) sum += count(traffic);
    return sum;
}

Key Network::key_of(Link& link, const MessageLabel& label) {
    Traffic& traffic = link.kinds[label.kind];
    const RepeatCounter::Key used{label.term, label.index};
    const std::uint64_t nth =
        label.is_numbered ? traffic.uses.count_unique(used) : traffic.uses.count(used);
    // The count stays below 2^56, so kind and count fit into one word.
    const std::uint64_t kind_and_nth = (std::uint64_t{label.kind} << 56) | nth;
    return link.key.with(label.term).with(label.index).with(kind_and_nth);
}

Duration Network::latency(Key key) const {
    const Duration spread = settings_.latency_max - settings_.latency_min;
    if (settings_.distribution == Distribution::uniform)
        return uniform(key, settings_.latency_min, settings_.latency_max);
    return settings_.latency_min + exponential(key, spread / 2, spread * 10);
}

const Fate& Network::send(NodeId from, NodeId to, const MessageLabel& label, Time now) {
    std::vector<Link>& row = links_[from.value];
    const bool is_open = to.value < row.size() && label.kind < row[to.value].kinds.size();
    Link& on = is_open ? row[to.value] : open_link(from, to, label.kind);
    ++on.kinds[label.kind].sent[std::to_underlying(label.answer)];
    return decide_fate(from, to, label, now);
}

const Fate& Network::decide_fate(NodeId from, NodeId to, const MessageLabel& label, Time now) {
    Link& on = links_[from.value][to.value];
    MessageInTransit message{.from = from,
                             .to = to,
                             .kind = label.kind,
                             .answer = label.answer,
                             .now = now,
                             .link = on,
                             .key = key_of(on, label)};
    fate_.outcome = Fate::Outcome::delivered;
    fate_.copies = 0;
    fate_.damage.reset();
    if (stops(from, to)) return drop(DropCause::cut);
    if (acts_on_messages_) apply_faults(message);
    if (fate_.outcome != Fate::Outcome::delivered) return fate_;
    if (happens(message.key, Draw::loss, settings_.loss)) {
        ++effects_.lost;
        return drop(DropCause::loss);
    }
    arrange_arrivals(message);
    return fate_;
}

const Fate& Network::drop(DropCause cause) {
    fate_.is_aimed_at_kind = false;
    fate_.outcome = Fate::Outcome::dropped;
    fate_.cause = cause;
    return fate_;
}

[[gnu::noinline]] void Network::apply_faults(MessageInTransit& message) {
    for (const auto& active : active_faults_) {
        const auto* on = std::get_if<OnLinks>(&active->fault);
        if (on == nullptr || std::holds_alternative<Cut>(on->fault)) continue;
        if (!active->acts_on(*on, message)) continue;
        if (const auto* slow = std::get_if<Slow>(&on->fault)) {
            if (slow->by.value() > Duration{}) active->matched = 1;
            message.delay = message.delay + slow->by.value();
            continue;
        }
        const auto& rule = std::get<MessageRule>(on->fault);
        if (rule.effect != MessageRule::Effect::delay || rule.by.value() > Duration{})
            ++active->matched;
        switch (rule.effect) {
            case MessageRule::Effect::drop:
                drop(DropCause::rule);
                fate_.is_aimed_at_kind = on->message_kind != any_kind;
                return;
            case MessageRule::Effect::hold:
                fate_.outcome = Fate::Outcome::held;
                fate_.holder = active->ordinal;
                return;
            case MessageRule::Effect::delay:
                message.delay = message.delay + rule.by.value();
                break;
            case MessageRule::Effect::damage:
                fate_.damage = for_draw(message.key, Draw::damage);
                break;
            case MessageRule::Effect::duplicate:
                ++message.copies;
                message.delay_of_copies = std::max(message.delay_of_copies, rule.by.value());
                break;
        }
    }
}

// Links are FIFO, so a message arrives no earlier than the one before it. Reordered messages are
// the exception: they wait for no other message, and no other waits for them. A copy arrives after
// the original, with a latency of its own.
void Network::arrange_arrivals(MessageInTransit& message) {
    Time arrival = message.now + latency(message.key) + message.delay;
    fate_.is_delayed = message.delay > Duration{};
    if (arrival > message.now + message.delay) ++effects_.delayed;
    Link& on = message.link;
    if (happens(message.key, Draw::reorder, settings_.reorder))
        on.last_reordered = std::max(arrival, on.last_reordered);
    else
        on.last_arrival = arrival = std::max(arrival, on.last_arrival);
    if (arrival < std::max(on.last_arrival, on.last_reordered)) ++effects_.reordered;
    if (happens(message.key, Draw::duplicate, settings_.duplicate)) {
        ++effects_.duplicated;
        ++message.copies;
    }
    fate_.copies = std::min(message.copies, Fate::max_copies);
    fate_.arrivals[0] = arrival;
    for (std::size_t copy = 1; copy < fate_.copies; ++copy) {
        const Key key = for_draw(message.key, Draw::copy_latency).with(copy);
        fate_.arrivals[copy] = arrival + latency(key) + message.delay_of_copies;
    }
}

}  // namespace whitewater::sim
