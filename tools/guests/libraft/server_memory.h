/* Gives each server its own memory, so that a crash can free all of it at once.
 *
 * libraft has one allocator for the whole process, and that process holds all servers. So each
 * block comes from the server that is being called. The log is in small blocks, for which malloc()
 * would take longer than libraft's own work, so those are cut from large ones. */
#ifndef SERVER_MEMORY_H
#define SERVER_MEMORY_H

#include <assert.h>
#include <raft.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#ifdef __SANITIZE_ADDRESS__
enum { SMALL_SIZES = 1 }; /* the sanitizer watches only what comes from malloc() */
#else
enum { SMALL_SIZES = 64 };
#endif
enum { ROOM_UNITS = 2048 };

/* Fills dirty memory. As a pointer, it is no valid address. */
enum { DIRTY_BYTE = 0xa5 };
static const size_t DIRTY_SIZE = (size_t)-1 / 0xff * DIRTY_BYTE; /* as a size_t reads it */

/* Precedes the data. Sizes count in units of this header, and include it. */
typedef struct block {
    size_t units; /* 0: it was released */
    struct block *next_released;
} block;

/* Precedes all that comes from malloc(). */
typedef struct links {
    struct links *previous, *next;
} links;

typedef struct {
    links large;                  /* the head of their list */
    block *released[SMALL_SIZES]; /* a list for each size */
    block *room;                  /* for more small blocks */
    size_t room_units;
    bool is_dirty; /* new and released blocks hold DIRTY_BYTE */
} server_memory;

static server_memory *memory; /* of the current server */

static block *new_large(size_t units) {
    links *new = malloc(sizeof(links) + units * sizeof(block));
    if (new == NULL) abort();
    *new = (links){&memory->large, memory->large.next};
    if (new->next != NULL) new->next->previous = new;
    memory->large.next = new;
    return (block *)(new + 1);
}

static void release_large(links *old) {
    old->previous->next = old->next;
    if (old->next != NULL) old->next->previous = old->previous;
    free(old);
}

static block *new_small(size_t units) {
    block *found = memory->released[units];
    if (found != NULL) return memory->released[units] = found->next_released, found;
    if (memory->room_units < units) memory->room = new_large(memory->room_units = ROOM_UNITS);
    memory->room += units, memory->room_units -= units;
    return memory->room - units;
}

/* Fills the data, because libraft also saves and sends the padding of its structs. */
static void *allocate(void *unused, size_t size) {
    (void)unused;
    const size_t units = 1 + (size + sizeof(block) - 1) / sizeof(block);
    block *new = units < SMALL_SIZES ? new_small(units) : new_large(units);
    new->units = units;
    return memset(new + 1, memory->is_dirty ? DIRTY_BYTE : 0, size);
}

static void *allocate_array(void *unused, size_t count, size_t size) {
    return memset(allocate(unused, count * size), 0, count * size);
}

static void release(void *unused, void *data) {
    (void)unused;
    if (data == NULL) return;
    block *old = (block *)data - 1;
    const size_t units = old->units;
    assert(units != 0 && "a block is freed only once");
    if (memory->is_dirty) memset(data, DIRTY_BYTE, (units - 1) * sizeof(block));
    if (units < SMALL_SIZES)
        *old = (block){0, memory->released[units]}, memory->released[units] = old;
    else
        release_large((links *)old - 1);
}

static void *reallocate(void *unused, void *data, size_t size) {
    void *moved = allocate(unused, size);
    if (data == NULL) return moved;
    const size_t had = (((block *)data - 1)->units - 1) * sizeof(block);
    memcpy(moved, data, had < size ? had : size);
    release(unused, data);
    return moved;
}

static void release_all(void) {
    while (memory->large.next != NULL) release_large(memory->large.next);
    memset(memory, 0, sizeof *memory);
}

static struct raft_heap heap = {
    .malloc = allocate, .calloc = allocate_array, .realloc = reallocate, .free = release};

#endif
