// Encodes and decodes records.
#include <algorithm>
#include <records.hpp>

namespace example {

namespace {

std::string bytes_of(Number number) {
    return {reinterpret_cast<const char*>(&number), sizeof number};
}

// Returns the hash FNV-1a, which isn't 0 for a run of zeros.
Number checksum_of(std::string_view bytes) {
    Number hash = 0xcbf29ce484222325;
    for (const char byte : bytes) hash = (hash ^ static_cast<unsigned char>(byte)) * 0x100000001b3;
    return hash;
}

std::string record_with(const std::string& body) {
    const std::string checked = bytes_of(body.size()) + body;
    return bytes_of(checksum_of(checked)) + checked;
}

}  // namespace

Number Record::take_number() {
    Number number = 0;
    body.remove_prefix(body.copy(reinterpret_cast<char*>(&number), sizeof number));
    return number;
}

std::string Record::take_text() {
    const Number length = take_number();
    std::string text(body.substr(0, length));
    body.remove_prefix(text.size());
    return text;
}

std::optional<Record> first_record(std::string_view bytes) {
    constexpr std::size_t size_of_head = 2 * sizeof(Number);
    if (bytes.size() < size_of_head) return std::nullopt;
    Record record{0, false, bytes};
    const Number checksum = record.take_number();
    const Number size_of_body = record.take_number();
    if (size_of_body > record.body.size()) return std::nullopt;
    record.size = size_of_head + size_of_body;
    record.body = record.body.substr(0, size_of_body);
    const std::string_view checked = bytes.substr(sizeof checksum, record.size - sizeof checksum);
    record.is_intact = checksum == checksum_of(checked);
    return record;
}

std::string record_of_vote(Number term, Number vote) {
    return record_with(bytes_of(term) + bytes_of(vote));
}

std::string record_of_entries(Number first_index, const std::vector<Entry>& entries) {
    std::string body = bytes_of(first_index);
    for (const Entry& entry : entries)
        body += bytes_of(entry.term) + bytes_of(entry.command.size()) + entry.command;
    return record_with(body);
}

void replay_entries(Record record, std::vector<Entry>& log) {
    const Number first_index = record.take_number();
    log.resize(std::min<Number>(first_index - 1, log.size()));
    // Braces evaluate their items in order.
    while (!record.body.empty()) log.push_back({record.take_number(), record.take_text()});
}

}  // namespace example
