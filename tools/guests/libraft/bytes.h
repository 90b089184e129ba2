/* Reads and writes the parts of a message, so that one function describes a format for both. */
#ifndef BYTES_H
#define BYTES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "server.h"

typedef struct {
    char* data; /* NULL: only count the bytes */
    size_t size;
    bool reading;
    size_t end; /* when reading: the size of the whole message */
} message_bytes;

static inline uint64_t read_or_write(message_bytes* bytes, uint64_t number) {
    bytes->size += sizeof number;
    if (bytes->data == NULL) return number;
    uint64_t* slot = (uint64_t*)(bytes->data + bytes->size) - 1;
    return bytes->reading ? *slot : (*slot = number);
}

/* Reads or writes a number of any type. */
#define PASS(field) ((field) = read_or_write(bytes, (field)))

/* A buffer that is read isn't copied, but points into the bytes. */
static inline void pass_buffer(message_bytes* bytes, struct raft_buffer* buffer) {
    PASS(buffer->len);
    if (bytes->reading)
        buffer->base = bytes->data + bytes->size;
    else if (bytes->data != NULL)
        /* NOLINTNEXTLINE(clang-analyzer-security.insecureAPI.*): glibc lacks memcpy_s */
        memcpy(bytes->data + bytes->size, buffer->base, buffer->len);
    bytes->size += (buffer->len + 7) / 8 * 8;
}

/* libraft exports no decoder for its own format. REQUIRES: when reading, `members` is empty. */
static inline void pass_members(message_bytes* bytes, struct raft_configuration* members) {
    const uint64_t count = read_or_write(bytes, members->n);
    for (uint64_t i = 0; i < count; ++i) {
        struct raft_server member = {0};
        if (!bytes->reading) member = members->servers[i];
        PASS(member.id), PASS(member.role);
        if (bytes->reading)
            raft_configuration_add(members, member.id, address_of(member.id), member.role);
    }
}

#endif
