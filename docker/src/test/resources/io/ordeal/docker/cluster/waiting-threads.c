// Counts how often 60 threads wake up that wait for an hour, in all ways that the clock library cuts into slices: before, during and
// after clock faults. Then checks that the waits still follow a later fault.
//
//   waiting-threads CLOCK-CONTROL    with clock-shim.so preloaded
//
// Ends with 1 if a check fails. The limits grow with the time that has passed, so that a busy machine fails none.
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/futex.h>
#include <mqueue.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/times.h>
#include <time.h>
#include <unistd.h>

enum { THREADS = 60, KINDS = 20, HOUR = 3600, PATIENCE = 20 };

#define LENGTH (&(struct timespec){HOUR, 0})

static const char *program;
static pthread_mutex_t held = PTHREAD_MUTEX_INITIALIZER;
static pthread_rwlock_t written = PTHREAD_RWLOCK_INITIALIZER;
static atomic_int ids[THREADS];
static atomic_int ended;
static bool has_failed;

// The library changes neither the ticks of the kernel nor this system call.
static double true_seconds(void) {
    return (double) times(&(struct tms){0}) / sysconf(_SC_CLK_TCK);
}

static void rest(int millis) {
    syscall(SYS_ppoll, NULL, 0, &(struct timespec){0, millis * 1000000L}, NULL, 0);
}

static struct timespec in_an_hour(clockid_t clock) {
    struct timespec end;
    clock_gettime(clock, &end);
    end.tv_sec += HOUR;
    return end;
}

static mqd_t empty_queue(long number) {
    char name[64];
    snprintf(name, sizeof name, "/waiting-%d-%ld", getpid(), number);
    mqd_t queue = mq_open(name, O_RDWR | O_CREAT, 0600, &(struct mq_attr){.mq_maxmsg = 1, .mq_msgsize = 1});
    mq_unlink(name);
    return queue;
}

static void await_timer(void) {
    int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    timerfd_settime(timer, 0, &(struct itimerspec){.it_value = *LENGTH}, NULL);
    poll(&(struct pollfd){timer, POLLIN}, 1, -1);
}

static void *never_end(void *unused) {
    for (;;) {
        pause();
    }
    return unused;
}

static void *wait_an_hour(void *argument) {
    long number = (long) argument;
    struct timespec wall = in_an_hour(CLOCK_REALTIME), mono = in_an_hour(CLOCK_MONOTONIC);
    pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
    pthread_cond_t condition = PTHREAD_COND_INITIALIZER;
    pthread_t other;
    sem_t semaphore;
    sigset_t none;
    struct epoll_event event;
    int word = 0;
    sem_init(&semaphore, 0, 0);
    sigemptyset(&none);
    pthread_mutex_lock(&mutex);
    ids[number] = gettid();
    switch (number % KINDS) {
        case 0: clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &wall, NULL); break;
        case 1: nanosleep(LENGTH, NULL); break;
        case 2: poll(NULL, 0, HOUR * 1000); break;
        case 3: select(0, NULL, NULL, NULL, &(struct timeval){HOUR, 0}); break;
        case 4: epoll_wait(epoll_create1(0), &event, 1, HOUR * 1000); break;
        case 5: pthread_cond_timedwait(&condition, &mutex, &wall); break;
        case 6: pthread_cond_clockwait(&condition, &mutex, CLOCK_MONOTONIC, &mono); break;
        case 7: pthread_mutex_timedlock(&held, &wall); break;
        case 8: pthread_mutex_clocklock(&held, CLOCK_MONOTONIC, &mono); break;
        case 9: pthread_rwlock_timedrdlock(&written, &wall); break;
        case 10: pthread_rwlock_clockwrlock(&written, CLOCK_MONOTONIC, &mono); break;
        case 11: sem_timedwait(&semaphore, &wall); break;
        case 12: sem_clockwait(&semaphore, CLOCK_MONOTONIC, &mono); break;
        case 13: pthread_create(&other, NULL, never_end, NULL), pthread_timedjoin_np(other, NULL, &wall); break;
        case 14: mq_timedreceive(empty_queue(number), (char[1]){0}, 1, NULL, &wall); break;
        case 15: sigtimedwait(&none, NULL, LENGTH); break;
        case 16: syscall(SYS_futex, &word, FUTEX_WAIT, 0, LENGTH); break;
        case 17: syscall(SYS_futex, &word, FUTEX_WAIT_BITSET, 0, &mono, NULL, FUTEX_BITSET_MATCH_ANY); break;
        case 18: syscall(SYS_futex, &word, FUTEX_WAIT_BITSET | FUTEX_CLOCK_REALTIME, 0, &wall, NULL, FUTEX_BITSET_MATCH_ANY); break;
        default: await_timer();
    }
    ended++;
    return NULL;
}

static void start(long number) {
    pthread_t thread;
    pthread_create(&thread, NULL, wait_an_hour, (void *) number);
    while (ids[number] == 0) {
        rest(1);
    }
}

static long wakeups(void) {
    long sum = 0;
    for (int i = 0; i < THREADS; i++) {
        char line[256];
        snprintf(line, sizeof line, "/proc/self/task/%d/status", ids[i]);
        FILE *status = fopen(line, "r");
        for (long count; status != NULL && fgets(line, sizeof line, status) != NULL;) {
            sum += sscanf(line, "voluntary_ctxt_switches: %ld", &count) == 1 ? count : 0;
        }
        if (status != NULL) {
            fclose(status);
        }
    }
    return sum;
}

static void control(const char *words) {
    char command[512];
    snprintf(command, sizeof command, "LD_PRELOAD= %s \"$ORDEAL_CLOCK\" %s", program, words);
    if (system(command) != 0) {
        exit(2);
    }
}

static void check(bool holds, const char *what) {
    if (!holds) {
        printf("FAILED: %s\n", what);
        has_failed = true;
    }
}

// Each thread may wake up once a second, and once more at each end of the time.
static void count(const char *phase) {
    double began = true_seconds();
    long before = wakeups();
    rest(550);
    rest(550);
    long woken = wakeups() - before;
    double seconds = true_seconds() - began;
    printf("%s: %.0f wake-ups per second\n", phase, woken / seconds);
    check(woken <= THREADS * (seconds + 2), "threads wake up too often");
    check(ended == 0, "a wait has ended early");
}

static bool await_ends(int count) {
    for (double began = true_seconds(); ended < count && true_seconds() < began + PATIENCE;) {
        rest(10);
    }
    return ended == count;
}

// Slices of a second would always end in the half of this strobe in which the clock is right.
static void check_strobe(void) {
    time_t right = time(NULL);
    control("strobe 7200000000000 500000000");
    while (time(NULL) > right + HOUR) {
        rest(1);
    }
    struct timespec end = {right + HOUR, 0};
    alarm(PATIENCE);
    clock_nanosleep(CLOCK_REALTIME, TIMER_ABSTIME, &end, NULL);
    alarm(0);
}

int main(int count_of_words, char **words) {
    setvbuf(stdout, NULL, _IONBF, 0);
    program = words[count_of_words - 1];
    pthread_mutex_lock(&held);
    pthread_rwlock_wrlock(&written);
    for (long i = 0; i < THREADS; i++) {
        start(i);
    }
    count("before");
    control("jump 200000000");
    control("drift 50");
    control("strobe 400000000 20000000");
    count("during a jump, a drift and a strobe");
    control("reset");
    count("after");
    check(wakeups() >= THREADS, "the kernel counts no wake-ups");
    control("drift 1000000");
    check(await_ends(THREADS), "waits do not follow a later fault");
    control("reset");
    puts("a wait has to end when a strobe passes its deadline");
    check_strobe();
    return has_failed;
}
