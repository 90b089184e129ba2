/* Reads and writes the numbers of a message, so that one function describes a format for both. */
#ifndef BYTES_H
#define BYTES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

typedef struct {
    char* data; /* NULL: only count the bytes */
    size_t size;
    bool reading;
} message_bytes;

static inline uint64_t read_or_write(message_bytes* bytes, uint64_t number) {
    bytes->size += sizeof number;
    if (bytes->data == NULL) return number;
    uint64_t* slot = (uint64_t*)(bytes->data + bytes->size) - 1;
    return bytes->reading ? *slot : (*slot = number);
}

/* Reads or writes a number of any type. */
#define PASS(field) ((field) = read_or_write(bytes, (field)))

#endif
