// The clocks of this process, as the files of the clock library share them.
#ifndef ORDEAL_SKEWED_CLOCK_H
#define ORDEAL_SKEWED_CLOCK_H

#include "clock.h"
#include "kernel.h"

#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdbool.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <mqueue.h>

// The functions of the C library that ours stand before and still call, as true_NAME.
#define FUNCTIONS(FUNCTION)            \
    FUNCTION(clock_nanosleep)          \
    FUNCTION(epoll_pwait)              \
    FUNCTION(getitimer)                \
    FUNCTION(mq_timedreceive)          \
    FUNCTION(mq_timedsend)             \
    FUNCTION(ppoll)                    \
    FUNCTION(pselect)                  \
    FUNCTION(pthread_clockjoin_np)     \
    FUNCTION(pthread_cond_broadcast)   \
    FUNCTION(pthread_cond_clockwait)   \
    FUNCTION(pthread_cond_signal)      \
    FUNCTION(pthread_mutex_clocklock)  \
    FUNCTION(pthread_rwlock_clockrdlock) \
    FUNCTION(pthread_rwlock_clockwrlock) \
    FUNCTION(sem_clockwait)            \
    FUNCTION(setitimer)                \
    FUNCTION(sigaction)                \
    FUNCTION(signal)                   \
    FUNCTION(sigtimedwait)             \
    FUNCTION(syscall)                  \
    FUNCTION(timer_create)             \
    FUNCTION(timer_delete)             \
    FUNCTION(timer_gettime)            \
    FUNCTION(timer_settime)            \
    FUNCTION(timerfd_create)           \
    FUNCTION(timerfd_gettime)          \
    FUNCTION(timerfd_settime)

#pragma GCC visibility push(hidden)

#define DECLARE(name) extern __typeof__(name) *true_##name;
FUNCTIONS(DECLARE)
#undef DECLARE

struct reading {
    int64_t nanos;
    int64_t percent;
    uint64_t version;   // of the skew
    int64_t step;       // by how much a strobe moves the clock next; 0 without one
    int64_t until_step; // true time until then
};

// Finds the functions above. Called by each function that may run before this library is initialized.
void begin(void);

int64_t true_time(clockid_t clock);
bool is_skewed(clockid_t clock);
struct reading reading_of(clockid_t clock);

// Returns the true time from a reading of a clock until that clock shows `deadline`; 0 if that has passed.
int64_t until(struct reading now, int64_t deadline);

// Adjusts armed timers to the skew of this version.
void adjust_timers(uint64_t version);

bool has_armed_timers(void);

// Returns whether a wait with this time has to be cut into slices.
bool follows(clockid_t clock, const struct timespec *time);

// Returns the length of the next slice of a wait, in true time; 0 at its end.
int64_t slice_until(clockid_t clock, int64_t deadline);

// The result of a function of C11 for that of the same function of POSIX.
int thread_result(int result);

#pragma GCC visibility pop

#define NEVER INT64_MAX

// Calls a function of the C library.
#define TRUE(name) (begin(), true_##name)

// True times for the end of a slice, and for its length.
#define END(clock, left) ((struct timespec[]){timespec_of(true_time(clock) + left)})
#define LENGTH(left) ((struct timespec[]){timespec_of(left)})

// Repeats a call, which waits for `left` at most, until it has another result than a timeout or the clock shows the deadline.
//
// To other threads, one between two slices is like one that is about to wait. It misses nothing where the call looks at what they have
// changed before they wake others: locks, semaphores, queues, files, and the word of a futex. Condition variables keep nothing.
#define IN_SLICES(clock, deadline, call, is_timeout)  \
    ({                                                \
        int64_t left;                                 \
        __typeof__(call) result;                      \
        do {                                          \
            left = slice_until(clock, deadline);      \
            result = (call);                          \
        } while (left > 0 && (is_timeout));           \
        result;                                       \
    })

static inline int64_t deadline_of(const struct timespec *time) {
    return time->tv_sec > INT64_MAX / SECOND - 1 ? NEVER : nanos(time);
}

static inline int64_t deadline_after(int64_t duration) {
    int64_t now = reading_of(CLOCK_MONOTONIC).nanos;
    return duration > NEVER - now ? NEVER : now + duration;
}

static inline bool is_valid(const struct timespec *time) {
    return time->tv_sec >= 0 && time->tv_nsec >= 0 && time->tv_nsec < SECOND;
}

#endif
