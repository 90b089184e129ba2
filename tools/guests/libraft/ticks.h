/* Calls libraft's tick callback.
 *
 * Most ticks only find that no timeout has expired. If each were a simulated event, they would make
 * up three quarters of a run. So the server asks to wake up at the first tick that has work, and
 * delivers the earlier ones at its next event. The library still gets every tick, with its time. */
#ifndef TICKS_H
#define TICKS_H

#include "callbacks.h"
#include "server.h"
#include "version.h"

/* Delivers the ticks that have passed without an event. A server that was paused beyond its alarm
 * misses the later ones. */
static void catch_up(server *self, uint64_t now_us) {
    while (self->next_tick_us <= now_us && self->next_tick_us < self->alarm_us) {
        self->now_us = self->next_tick_us;
        self->next_tick_us += self->tick_interval_us;
        self->tick(&self->io);
    }
    self->now_us = now_us;
}

/* Returns the time before which a tick has no work. While a server waits for its disk, no tick
 * reaches it. So the next one may be late, which shifts all later ones, and it must be an event. */
static uint64_t idle_until_us(server *self) {
    if (self->is_closing || self->has_blocked || self->command_count > 0) return 0;
    const uint64_t timeout_us = next_timeout_ms(&self->raft, self->now_us / 1000) * 1000;
    const callback *delayed = self->after_delays.first;
    return delayed != NULL && delayed->due_us < timeout_us ? delayed->due_us : timeout_us;
}

static void set_alarm(server *self) {
    const uint64_t due_us = idle_until_us(self), interval_us = self->tick_interval_us;
    self->alarm_us = self->next_tick_us;
    if (due_us > self->alarm_us && interval_us != 0)
        self->alarm_us += (due_us - self->alarm_us + interval_us - 1) / interval_us * interval_us;
}

#endif
