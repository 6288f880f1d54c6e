// The page of memory that a node's process and the control program share: how the clocks of the process are skewed.
#ifndef ORDEAL_CLOCK_H
#define ORDEAL_CLOCK_H

#include "memory.h"

#include <stdatomic.h>
#include <stdint.h>
#include <time.h>

#define SECOND 1000000000LL

// All times are nanoseconds. True times are those of the kernel.
struct skew {
    int64_t since;         // true monotonic time from which this skew applies
    int64_t mono;          // what the skewed clocks show at that time
    int64_t wall;
    int64_t percent;       // rate, relative to the true clocks
    int64_t strobe_since;  // from here on the wall clock is off by strobe_by in every other period
    int64_t strobe_by;
    int64_t strobe_period; // 0: no strobe
};

// The clocks at one moment, as the process reads them.
struct sample {
    int64_t true_mono;
    int64_t true_wall;
    int64_t mono;
    int64_t wall;
};

struct page {
    _Atomic uint64_t version; // odd while the skew is being written, 0 before the first skew
    struct skew skew;
    _Atomic uint32_t wakeups;    // incremented when the skew has changed, or a sample is requested
    _Atomic uint32_t requested;
    _Atomic uint32_t claimed; // by the thread that takes the sample
    _Atomic uint32_t completed;
    struct sample sample;
};

static inline int64_t mono_at(const struct skew *skew, int64_t now) {
    return skew->mono + (now - skew->since) * skew->percent / 100;
}

static inline int64_t steady_wall_at(const struct skew *skew, int64_t now) {
    return skew->wall + (now - skew->since) * skew->percent / 100;
}

static inline bool is_strobed(const struct skew *skew, int64_t now) {
    return skew->strobe_period > 0 && (now - skew->strobe_since) / skew->strobe_period % 2 == 0;
}

static inline int64_t wall_at(const struct skew *skew, int64_t now) {
    return steady_wall_at(skew, now) + (is_strobed(skew, now) ? skew->strobe_by : 0);
}

static inline int64_t nanos(const struct timespec *time) {
    return time->tv_sec * SECOND + time->tv_nsec;
}

static inline struct timespec timespec_of(int64_t nanos) {
    struct timespec time = {nanos / SECOND, nanos % SECOND};
    if (time.tv_nsec < 0) {
        time.tv_sec--;
        time.tv_nsec += SECOND;
    }
    return time;
}

static inline struct page *map_page(const char *file, int flags) {
    return map_memory(file, flags, sizeof(struct page));
}

#endif
