// The timed waits of a process whose clocks are skewed. Each lasts until the process' clock shows its end, whatever happens to that
// clock meanwhile: it waits for a slice of true time, and looks at the clock again.
#define _GNU_SOURCE
#include "skewed-clock.h"

#include <linux/futex.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <threads.h>

// The longest slice, and so the most by which a wait ends late when a new skew brings its end forward. It is the same with and without
// a skew: short slices let a program with many waiting threads overload its host.
#define SLICE SECOND
#define KERNEL_SIGNALS (_NSIG / 8)
// Headers may be older than the kernel.
#ifndef FUTEX_LOCK_PI2
#define FUTEX_LOCK_PI2 13
#endif
#ifndef SYS_epoll_pwait2
#define SYS_epoll_pwait2 441
#endif

// Repeats a call that waits with the signal mask `awaited`. Between slices signals are held back: they would not end the wait.
#define INTERRUPTIBLE(clock, signals, deadline, call)                  \
    ({                                                                 \
        sigset_t former;                                               \
        const sigset_t *awaited = hold_signals(signals, &former);      \
        int ready = IN_SLICES(clock, deadline, call, result == 0);     \
        pthread_sigmask(SIG_SETMASK, &former, NULL);                   \
        ready;                                                         \
    })

static const sigset_t *hold_signals(const sigset_t *signals, sigset_t *former) {
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, former);
    return signals != NULL ? signals : former;
}

int64_t slice_until(clockid_t clock, int64_t deadline) {
    struct reading now = reading_of(clock);
    adjust_timers(now.version);
    int64_t left = until(now, deadline);
    if (now.step > 0) { // a strobe may put the clock past the deadline sooner
        int64_t stepped = until((struct reading){now.nanos + now.step, now.percent}, deadline);
        int64_t soonest = stepped > now.until_step ? stepped : now.until_step;
        left = soonest < left ? soonest : left;
    }
    return left < SLICE ? left : SLICE;
}

bool follows(clockid_t clock, const struct timespec *time) {
    begin();
    return is_skewed(clock) && time != NULL && is_valid(time);
}

// Handlers of signals are counted: a wait that signals end has to end, too, if one arrives between two slices. Signals by which the
// kernel reports faults of the program end no wait.
static _Thread_local volatile uint32_t handled __attribute__((tls_model("initial-exec")));
static void (*volatile handlers[_NSIG])(int, siginfo_t *, void *);

static void count(int signal, siginfo_t *details, void *context) {
    handled++;
    handlers[signal](signal, details, context);
}

// Returns what to install in the place of a handler.
static void *counted(int signal, void *handler) {
    bool ends_waits = signal > 0 && signal < _NSIG && signal != SIGSEGV && signal != SIGBUS && signal != SIGFPE
            && signal != SIGILL && signal != SIGTRAP;
    if (!ends_waits || !is_skewed(CLOCK_MONOTONIC) || handler == SIG_DFL || handler == SIG_IGN || handler == SIG_ERR
            || handler == count) {
        return handler;
    }
    handlers[signal] = handler;
    return count;
}

int sigaction(int signal, const struct sigaction *restrict new, struct sigaction *restrict old) {
    begin();
    void *former = signal > 0 && signal < _NSIG ? handlers[signal] : NULL;
    struct sigaction action;
    if (new != NULL) {
        action = *new;
        action.sa_sigaction = counted(signal, new->sa_sigaction);
    }
    int result = true_sigaction(signal, new == NULL ? NULL : &action, old);
    if (result == 0 && old != NULL && old->sa_sigaction == count) {
        old->sa_sigaction = former;
    }
    return result;
}

sighandler_t signal(int signal, sighandler_t handler) {
    begin();
    void *former = signal > 0 && signal < _NSIG ? handlers[signal] : NULL;
    void *old = true_signal(signal, counted(signal, handler));
    return old == count ? former : old;
}

// Repeats a call that a signal ends, too. The kernel does not tell of one that arrives between slices: it is noticed after the next
// slice.
#define UNTIL_SIGNAL(clock, deadline, call, timeout)                                                                 \
    ({                                                                                                               \
        uint32_t before = handled;                                                                                   \
        long outcome = IN_SLICES(clock, deadline, call, result < 0 && errno == timeout && handled == before);        \
        if (outcome < 0 && errno == timeout && handled != before) {                                                  \
            errno = EINTR;                                                                                           \
        }                                                                                                            \
        outcome;                                                                                                     \
    })

// Locks and semaphores.
typedef int (*take)(void *, clockid_t, const struct timespec *);

static int take_until(take take, void *object, clockid_t clock, const struct timespec *end) {
    return follows(clock, end)
            ? IN_SLICES(clock, deadline_of(end), take(object, clock, END(clock, left)), result == ETIMEDOUT)
            : take(object, clock, end);
}

int pthread_mutex_clocklock(pthread_mutex_t *mutex, clockid_t clock, const struct timespec *end) {
    return take_until((take) TRUE(pthread_mutex_clocklock), mutex, clock, end);
}

int pthread_mutex_timedlock(pthread_mutex_t *restrict mutex, const struct timespec *restrict end) {
    return pthread_mutex_clocklock(mutex, CLOCK_REALTIME, end);
}

int mtx_timedlock(mtx_t *restrict mutex, const struct timespec *restrict end) {
    return thread_result(pthread_mutex_timedlock((pthread_mutex_t *) mutex, end));
}

int pthread_rwlock_clockrdlock(
        pthread_rwlock_t *restrict lock, clockid_t clock, const struct timespec *restrict end) {
    return take_until((take) TRUE(pthread_rwlock_clockrdlock), lock, clock, end);
}

int pthread_rwlock_timedrdlock(pthread_rwlock_t *restrict lock, const struct timespec *restrict end) {
    return pthread_rwlock_clockrdlock(lock, CLOCK_REALTIME, end);
}

int pthread_rwlock_clockwrlock(
        pthread_rwlock_t *restrict lock, clockid_t clock, const struct timespec *restrict end) {
    return take_until((take) TRUE(pthread_rwlock_clockwrlock), lock, clock, end);
}

int pthread_rwlock_timedwrlock(pthread_rwlock_t *restrict lock, const struct timespec *restrict end) {
    return pthread_rwlock_clockwrlock(lock, CLOCK_REALTIME, end);
}

static int failure(int error) {
    if (error == 0) {
        return 0;
    }
    errno = error;
    return -1;
}

int sem_clockwait(sem_t *restrict semaphore, clockid_t clock, const struct timespec *restrict end) {
    return follows(clock, end)
            ? UNTIL_SIGNAL(clock, deadline_of(end), true_sem_clockwait(semaphore, clock, END(clock, left)), ETIMEDOUT)
            : true_sem_clockwait(semaphore, clock, end);
}

int sem_timedwait(sem_t *restrict semaphore, const struct timespec *restrict end) {
    return sem_clockwait(semaphore, CLOCK_REALTIME, end);
}

int pthread_clockjoin_np(pthread_t thread, void **value, clockid_t clock, const struct timespec *end) {
    return follows(clock, end) ? IN_SLICES(clock, deadline_of(end),
                                         true_pthread_clockjoin_np(thread, value, clock, END(clock, left)),
                                         result == ETIMEDOUT)
                               : true_pthread_clockjoin_np(thread, value, clock, end);
}

int pthread_timedjoin_np(pthread_t thread, void **value, const struct timespec *end) {
    return pthread_clockjoin_np(thread, value, CLOCK_REALTIME, end);
}

// Messages and signals.
ssize_t mq_timedreceive(
        mqd_t queue,
        char *restrict bytes,
        size_t size,
        unsigned *restrict priority,
        const struct timespec *restrict end) {
    return follows(CLOCK_REALTIME, end)
            ? UNTIL_SIGNAL(CLOCK_REALTIME, deadline_of(end),
                      true_mq_timedreceive(queue, bytes, size, priority, END(CLOCK_REALTIME, left)), ETIMEDOUT)
            : true_mq_timedreceive(queue, bytes, size, priority, end);
}

int mq_timedsend(mqd_t queue, const char *bytes, size_t size, unsigned priority, const struct timespec *end) {
    return follows(CLOCK_REALTIME, end)
            ? UNTIL_SIGNAL(CLOCK_REALTIME, deadline_of(end),
                      true_mq_timedsend(queue, bytes, size, priority, END(CLOCK_REALTIME, left)), ETIMEDOUT)
            : true_mq_timedsend(queue, bytes, size, priority, end);
}

int sigtimedwait(
        const sigset_t *restrict signals, siginfo_t *restrict details, const struct timespec *restrict time) {
    if (!follows(CLOCK_MONOTONIC, time)) {
        return true_sigtimedwait(signals, details, time);
    }
    int64_t deadline = deadline_after(deadline_of(time));
    return UNTIL_SIGNAL(CLOCK_MONOTONIC, deadline, true_sigtimedwait(signals, details, LENGTH(left)), EAGAIN);
}

// Files. A wait without an end looks at the clock, too, as long as there are timers to adjust, which may end it.
static bool watches(const struct timespec *time) {
    begin();
    return time == NULL ? has_armed_timers()
                        : follows(CLOCK_MONOTONIC, time) && (time->tv_sec > 0 || time->tv_nsec > 0);
}

static int64_t end_of(const struct timespec *time) {
    return time == NULL ? NEVER : deadline_after(deadline_of(time));
}

// Returns NULL, which stands for a wait without an end, if this is negative.
#define OF_MILLIS(millis) (millis < 0 ? NULL : LENGTH(millis * 1000000LL))

int epoll_pwait2(
        int descriptor, struct epoll_event *events, int most, const struct timespec *time, const sigset_t *signals) {
#define EPOLL(time, signals) \
    (int) true_syscall(SYS_epoll_pwait2, descriptor, events, most, time, signals, (long) KERNEL_SIGNALS)
    if (!watches(time)) {
        return EPOLL(time, signals);
    }
    int64_t deadline = end_of(time);
    return INTERRUPTIBLE(CLOCK_MONOTONIC, signals, deadline, EPOLL(LENGTH(left), awaited));
}

int epoll_pwait(int descriptor, struct epoll_event *events, int most, int millis, const sigset_t *signals) {
    const struct timespec *time = OF_MILLIS(millis);
    if (!watches(time)) {
        return true_epoll_pwait(descriptor, events, most, millis, signals);
    }
    int64_t deadline = end_of(time);
    return INTERRUPTIBLE(CLOCK_MONOTONIC, signals, deadline,
            true_epoll_pwait(descriptor, events, most, (int) ((left + 999999) / 1000000), awaited));
}

int epoll_wait(int descriptor, struct epoll_event *events, int most, int millis) {
    return epoll_pwait(descriptor, events, most, millis, NULL);
}

int ppoll(struct pollfd *files, nfds_t count, const struct timespec *time, const sigset_t *signals) {
    if (!watches(time)) {
        return true_ppoll(files, count, time, signals);
    }
    int64_t deadline = end_of(time);
    return INTERRUPTIBLE(CLOCK_MONOTONIC, signals, deadline, true_ppoll(files, count, LENGTH(left), awaited));
}

int poll(struct pollfd *files, nfds_t count, int millis) {
    return ppoll(files, count, OF_MILLIS(millis), NULL);
}

// The names by which programs call these that were compiled with _FORTIFY_SOURCE.
int __ppoll_chk(
        struct pollfd *files, nfds_t count, const struct timespec *time, const sigset_t *signals, size_t size) {
    if (size / sizeof *files < count) {
        abort();
    }
    return ppoll(files, count, time, signals);
}

int __poll_chk(struct pollfd *files, nfds_t count, int millis, size_t size) {
    return __ppoll_chk(files, count, OF_MILLIS(millis), NULL, size);
}

// After a slice the sets are empty.
int pselect(
        int count,
        fd_set *restrict reads,
        fd_set *restrict writes,
        fd_set *restrict errors,
        const struct timespec *restrict time,
        const sigset_t *restrict signals) {
    if (!watches(time) || count < 0) {
        return true_pselect(count, reads, writes, errors, time, signals);
    }
    fd_set *sets[] = {reads, writes, errors};
    size_t words = ((size_t) count + NFDBITS - 1) / NFDBITS;
    fd_mask asked[3][words + 1];
    for (int i = 0; i < 3; i++) {
        if (sets[i] != NULL) {
            memcpy(asked[i], sets[i], words * sizeof(fd_mask));
        }
    }
    int64_t left, deadline = end_of(time);
    int ready;
    sigset_t former;
    const sigset_t *awaited = hold_signals(signals, &former);
    do {
        left = slice_until(CLOCK_MONOTONIC, deadline);
        for (int i = 0; i < 3; i++) {
            if (sets[i] != NULL) {
                memcpy(sets[i], asked[i], words * sizeof(fd_mask));
            }
        }
        ready = true_pselect(count, reads, writes, errors, LENGTH(left), awaited);
    } while (left > 0 && ready == 0);
    pthread_sigmask(SIG_SETMASK, &former, NULL);
    return ready;
}

// Linux leaves in `time` what has remained of it.
int select(
        int count,
        fd_set *restrict reads,
        fd_set *restrict writes,
        fd_set *restrict errors,
        struct timeval *restrict time) {
    if (time == NULL || time->tv_sec < 0 || time->tv_usec < 0) {
        return pselect(count, reads, writes, errors, time == NULL ? NULL : &(struct timespec){-1, 0}, NULL);
    }
    struct timespec precise = {time->tv_sec + time->tv_usec / 1000000, time->tv_usec % 1000000 * 1000};
    begin();
    struct timespec started, ended;
    clock_gettime(CLOCK_MONOTONIC, &started);
    int ready = pselect(count, reads, writes, errors, &precise, NULL);
    clock_gettime(CLOCK_MONOTONIC, &ended);
    int64_t left = deadline_of(&precise) - (nanos(&ended) - nanos(&started));
    *time = (struct timeval){left > 0 ? left / SECOND : 0, left > 0 ? left % SECOND / 1000 : 0};
    return ready;
}

// Sleep.
int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time, struct timespec *remaining) {
    if (!follows(clock, time)) {
        return true_clock_nanosleep(clock, flags, time, remaining);
    }
    bool absolute = flags & TIMER_ABSTIME;
    clock = absolute ? clock : CLOCK_MONOTONIC;
    int64_t deadline = absolute ? deadline_of(time) : end_of(time);
    int result = INTERRUPTIBLE(clock, NULL, deadline, true_ppoll(NULL, 0, LENGTH(left), awaited)) == 0 ? 0 : errno;
    if (result != 0 && remaining != NULL && !absolute) {
        int64_t rest = deadline - reading_of(clock).nanos;
        *remaining = timespec_of(rest > 0 ? rest : 0);
    }
    return result;
}

int nanosleep(const struct timespec *time, struct timespec *remaining) {
    return failure(clock_nanosleep(CLOCK_REALTIME, 0, time, remaining));
}

int thrd_sleep(const struct timespec *time, struct timespec *remaining) {
    int result = clock_nanosleep(CLOCK_REALTIME, 0, time, remaining);
    return result == 0 ? 0 : result == EINTR ? -1 : -2;
}

int usleep(useconds_t micros) {
    return nanosleep(LENGTH(micros * 1000LL), NULL);
}

// Whole seconds only: programs that sleep on with what remains would never end if signals come more often.
unsigned sleep(unsigned seconds) {
    struct timespec remaining;
    return nanosleep(LENGTH(seconds * SECOND), &remaining) == 0 ? 0 : (unsigned) remaining.tv_sec;
}

// System calls by number, as Rust, C++ and others use for futexes.
struct call {
    long number;
    long words[6];
};

static long enter(const struct call *call) {
    const long *words = call->words;
    return true_syscall == NULL
            ? kernel(call->number, words[0], words[1], words[2], words[3], words[4], words[5])
            : true_syscall(call->number, words[0], words[1], words[2], words[3], words[4], words[5]);
}

// Enters the kernel to wait for a futex. The time is the word of this index.
static long wait_for_futex(struct call *call, int index, clockid_t clock, bool absolute) {
    const struct timespec *time = (const struct timespec *) call->words[index];
    if (!follows(clock, time)) {
        return enter(call);
    }
    int64_t deadline = absolute ? deadline_of(time) : end_of(time);
    return UNTIL_SIGNAL(clock, deadline,
            (call->words[index] = (long) (absolute ? END(clock, left) : LENGTH(left)), enter(call)), ETIMEDOUT);
}

// The kernel goes on after a signal where a thread waits for a lock that inherits priorities.
static long lock_futex(struct call *call, clockid_t clock) {
    long result;
    do {
        result = wait_for_futex(call, 3, clock, true);
    } while (result < 0 && errno == EINTR);
    return result;
}

static long futex(struct call *call) {
    int operation = (int) call->words[1];
    clockid_t clock = operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    switch (operation & FUTEX_CMD_MASK) {
        case FUTEX_WAIT:
            return wait_for_futex(call, 3, CLOCK_MONOTONIC, false);
        case FUTEX_WAIT_BITSET:
            return wait_for_futex(call, 3, clock, true);
        case FUTEX_LOCK_PI:
            return lock_futex(call, CLOCK_REALTIME);
        case FUTEX_LOCK_PI2:
        case FUTEX_WAIT_REQUEUE_PI:
            return lock_futex(call, clock);
        default:
            return enter(call);
    }
}

long syscall(long number, ...) {
    struct call call = {.number = number};
    long *words = call.words;
    va_list more;
    va_start(more, number);
    for (int i = 0; i < 6; i++) {
        words[i] = va_arg(more, long);
    }
    va_end(more);
    switch (number) {
        case SYS_futex:
            return futex(&call);
#ifdef SYS_futex_waitv
        case SYS_futex_waitv:
            return wait_for_futex(&call, 3, (clockid_t) words[4], true);
#endif
        case SYS_clock_gettime:
            return clock_gettime((clockid_t) words[0], (struct timespec *) words[1]);
        case SYS_gettimeofday:
            return gettimeofday((struct timeval *) words[0], (void *) words[1]);
        case SYS_nanosleep:
            return nanosleep((const struct timespec *) words[0], (struct timespec *) words[1]);
        case SYS_clock_nanosleep:
            return failure(clock_nanosleep((clockid_t) words[0], (int) words[1], (const struct timespec *) words[2],
                    (struct timespec *) words[3]));
        case SYS_epoll_pwait2:
            return epoll_pwait2((int) words[0], (struct epoll_event *) words[1], (int) words[2],
                    (const struct timespec *) words[3], (const sigset_t *) words[4]);
        default:
            return enter(&call);
    }
}
