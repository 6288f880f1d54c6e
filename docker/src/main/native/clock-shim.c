// Library to preload into a node's process. Skews its clocks as the shared page describes, and makes its timed waits
// (clock-waits.c) and timers (clock-timers.c) follow the skewed clocks. Does nothing without ORDEAL_CLOCK, which names the page.
//
// If that is a file, it works in java and in the program that checks this library only; in java a thread of its own measures the
// clocks. If process 1 keeps the page, it works in every program, without a thread, which would end when the program forks.
// There the program itself takes the samples, whenever it reads a clock; and only one that serves clients, since nothing follows
// from what its launcher sees.
//
// No clock runs backwards unless a skew says so: a reading is a function of the true monotonic time, which is read
// while the skew does not change, and a new skew starts from the reading of the old one at that moment.
#define _GNU_SOURCE
#include "skewed-clock.h"

#include <dlfcn.h>
#include <linux/futex.h>
#include <netinet/in.h>
#include <sched.h>
#include <stdlib.h>
#include <string.h>

// The longest wait: ten years.
#define FOREVER (315360000 * SECOND)

#define DEFINE(name) __typeof__(name) *true_##name;
FUNCTIONS(DEFINE)

static struct page *page;
static bool has_thread;
static bool serves; // whether this process, or the one that it was forked from, listens on a port

// Memory allocators read the clock before this library is initialized, and dlsym allocates memory.
static int early_gettime(clockid_t clock, struct timespec *time) {
    return (int) kernel(SYS_clock_gettime, clock, time);
}

static int (*true_gettime)(clockid_t, struct timespec *) = early_gettime;
static int (*process_gettime)(clockid_t, struct timespec *);

// What these clocks are ahead of the monotonic one.
static int64_t boot_offset;
static int64_t raw_offset;

static void start_thread(void);

static void *find(void *handle, const char *name) {
    static const char *const VERSIONS[] = {"GLIBC_2.34", "GLIBC_2.17", "GLIBC_2.2.5"};
    static __typeof__(dlsym) *true_dlsym;
    for (int i = 0; true_dlsym == NULL; i++) {
        true_dlsym = dlvsym(RTLD_NEXT, "dlsym", VERSIONS[i]);
    }
    return true_dlsym(handle, name);
}

// Condition variables of programs have the layout of this version, which only their oldest functions have. No other one may be asked
// for it: an allocator that waits for input while it begins would be called for the memory of the error, and wait for itself.
static void *find_next(const char *name) {
    bool is_old = strcmp(name, "pthread_cond_broadcast") == 0 || strcmp(name, "pthread_cond_signal") == 0;
    void *found = is_old ? dlvsym(RTLD_NEXT, name, "GLIBC_2.3.2") : NULL;
    return found != NULL ? found : find(RTLD_NEXT, name);
}

int64_t true_time(clockid_t clock) {
    struct timespec time;
    true_gettime(clock, &time);
    return nanos(&time);
}

// Also called by the functions below, since other libraries' constructors may use them first; then there is only one
// thread.
__attribute__((constructor)) void begin(void) {
    static bool begun;
    if (begun) {
        return;
    }
    begun = true;
#define FIND(name) true_##name = find_next(#name);
    FUNCTIONS(FIND)
    process_gettime = find(RTLD_DEFAULT, "clock_gettime");
    true_gettime = find(RTLD_NEXT, "clock_gettime");
    boot_offset = true_time(CLOCK_BOOTTIME) - true_time(CLOCK_MONOTONIC);
    raw_offset = true_time(CLOCK_MONOTONIC_RAW) - true_time(CLOCK_MONOTONIC);
    const char *file = getenv("ORDEAL_CLOCK");
    bool is_java = strcmp(program_invocation_short_name, "java") == 0;
    if (file != NULL
            && (is_kept_by_process1(file) || is_java || strcmp(program_invocation_short_name, "clock-check") == 0)) {
        page = map_page(file, 0);
        has_thread = page != NULL && is_java && !is_kept_by_process1(file);
    }
    if (has_thread) {
        start_thread();
    }
}

static bool is_wall(clockid_t clock) {
    return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
}

bool is_skewed(clockid_t clock) {
    return page != NULL
            && (is_wall(clock) || clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_COARSE
                    || clock == CLOCK_MONOTONIC_RAW || clock == CLOCK_BOOTTIME);
}

static int64_t skewed_time(const struct skew *skew, clockid_t clock, int64_t now) {
    return is_wall(clock)              ? wall_at(skew, now)
            : clock == CLOCK_BOOTTIME      ? mono_at(skew, now) + boot_offset
            : clock == CLOCK_MONOTONIC_RAW ? mono_at(skew, now) + raw_offset
                                           : mono_at(skew, now);
}

static struct reading skewed_reading(const struct skew *skew, uint64_t version, clockid_t clock, int64_t now) {
    struct reading reading = {skewed_time(skew, clock, now), skew->percent, version};
    if (is_wall(clock) && skew->strobe_period > 0) {
        reading.step = is_strobed(skew, now) ? -skew->strobe_by : skew->strobe_by;
        reading.until_step = skew->strobe_period - (now - skew->strobe_since) % skew->strobe_period;
    }
    return reading;
}

struct reading reading_of(clockid_t clock) {
    for (int attempt = 1;; attempt++) {
        uint64_t version = atomic_load(&page->version);
        struct skew skew = page->skew;
        int64_t now = true_time(version == 0 ? clock : CLOCK_MONOTONIC);
        atomic_thread_fence(memory_order_seq_cst);
        if (version % 2 == 0 && version == atomic_load(&page->version)) {
            return version == 0 ? (struct reading){now, 100, version} : skewed_reading(&skew, version, clock, now);
        }
        if (attempt % 64 == 0) {
            sched_yield();
        }
    }
}

int64_t until(struct reading now, int64_t deadline) {
    if (deadline <= now.nanos) {
        return 0;
    }
    __int128 left = ((__int128) deadline - now.nanos) * 100 / now.percent + 1;
    return left < FOREVER ? (int64_t) left : FOREVER;
}

static int64_t process_time(clockid_t clock) {
    struct timespec time;
    process_gettime(clock, &time);
    return nanos(&time);
}

// Reads the clocks by the function that the rest of the process is linked to.
static void complete_request(void) {
    uint32_t requested = atomic_load(&page->requested);
    uint32_t claimed = atomic_load(&page->claimed);
    if (claimed == requested || !atomic_compare_exchange_strong(&page->claimed, &claimed, requested)) {
        return;
    }
    struct sample sample;
    int64_t lasted;
    int attempt = 0;
    do {
        sample.true_mono = true_time(CLOCK_MONOTONIC);
        sample.true_wall = true_time(CLOCK_REALTIME);
        sample.mono = process_time(CLOCK_MONOTONIC);
        sample.wall = process_time(CLOCK_REALTIME);
        lasted = true_time(CLOCK_MONOTONIC) - sample.true_mono;
    } while (lasted > 20000 && ++attempt < 20);
    page->sample = sample;
    atomic_store(&page->completed, requested);
    kernel(SYS_futex, &page->completed, FUTEX_WAKE, INT32_MAX);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (!is_skewed(clock)) {
        return true_gettime(clock, time);
    }
    if (serves) {
        complete_request();
    }
    *time = timespec_of(reading_of(clock).nanos);
    return 0;
}

// Headers say that the time is never NULL, unlike the kernel; under that name the compiler would drop the comparison.
static int time_of_day(struct timeval *restrict time, void *restrict zone) {
    if (zone != NULL) {
        memset(zone, 0, sizeof(struct timezone));
    }
    if (time != NULL) {
        struct timespec precise;
        clock_gettime(CLOCK_REALTIME, &precise);
        *time = (struct timeval){precise.tv_sec, precise.tv_nsec / 1000};
    }
    return 0;
}

int gettimeofday(struct timeval *restrict time, void *restrict zone) __attribute__((alias("time_of_day")));

time_t time(time_t *seconds) {
    struct timespec precise;
    clock_gettime(CLOCK_REALTIME, &precise);
    if (seconds != NULL) {
        *seconds = precise.tv_sec;
    }
    return precise.tv_sec;
}

int timespec_get(struct timespec *time, int base) {
    return base == TIME_UTC && clock_gettime(CLOCK_REALTIME, time) == 0 ? base : 0;
}

// Java 8 to 15 and others look for this function in a library that they open. A caller that asks for the next library gets it
// from there: the call at the end is a jump, after which the C library still sees who has called.
void *dlsym(void *restrict handle, const char *restrict name) {
    return handle != RTLD_NEXT && strcmp(name, "clock_gettime") == 0 ? (void *) clock_gettime : find(handle, name);
}

// Process 1 learns on which ports there are programs that this library reaches.
int listen(int socket, int backlog) {
    int result = (int) kernel(SYS_listen, socket, backlog);
    struct sockaddr_storage address;
    socklen_t size = sizeof address;
    if (result == 0 && page != NULL && !has_thread && getsockname(socket, (struct sockaddr *) &address, &size) == 0
            && (address.ss_family == AF_INET || address.ss_family == AF_INET6)) {
        // The port is in the same place for both families.
        char request[32];
        char answer[LONGEST + 1];
        int none;
        snprintf(request, sizeof request, "listens %d", ntohs(((struct sockaddr_in *) &address)->sin_port));
        ask_process1(request, answer, &none);
        serves = true;
    }
    return result;
}

static void *run_thread(void *unused) {
    for (;;) {
        uint32_t wakeups = atomic_load(&page->wakeups);
        complete_request();
        adjust_timers(reading_of(CLOCK_MONOTONIC).version);
        kernel(SYS_futex, &page->wakeups, FUTEX_WAIT, wakeups, NULL);
    }
    return unused;
}

static void start_thread(void) {
    sigset_t all, former;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &former);
    pthread_t thread;
    if (pthread_create(&thread, NULL, run_thread, NULL) == 0) {
        pthread_setname_np(thread, "clocks");
        pthread_detach(thread);
    }
    pthread_sigmask(SIG_SETMASK, &former, NULL);
}
