// Less common ways to name, to write and to sync files. A part of disk-shim.c.
#ifndef ORDEAL_DISK_ASYNC_H
#define ORDEAL_DISK_ASYNC_H

#include <linux/aio_abi.h>
#include <sys/sendfile.h>

#ifndef SYS_io_uring_setup
#define SYS_io_uring_setup 425
#endif

// Other descriptors of the same files.
static int copied(int from, int to) {
    if (to >= 0 && to < DESCRIPTORS) {
        inode_of[to] = from < DESCRIPTORS ? inode_of[from] : 0;
    }
    return to;
}

int dup(int descriptor) {
    return copied(descriptor, (int) kernel(SYS_dup, descriptor));
}

int dup3(int from, int to, int flags) {
    return copied(from, (int) kernel(SYS_dup3, from, to, flags));
}

int dup2(int from, int to) {
    return from != to ? dup3(from, to, 0) : true_fcntl(from, F_GETFD) < 0 ? -1 : to;
}

int fcntl64(int descriptor, int command, ...) {
    va_list more;
    va_start(more, command);
    void *argument = va_arg(more, void *);
    va_end(more);
    int result = true_fcntl(descriptor, command, argument);
    return command == F_DUPFD || command == F_DUPFD_CLOEXEC ? copied(descriptor, result) : result;
}

int fcntl(int descriptor, int command, ...) __attribute__((alias("fcntl64")));

static void all_synced(void) {
    if (disk != NULL) {
        sigset_t former;
        lock(&former);
        for (int i = 0; i < FILES; i++) {
            struct file *file = &disk->file[i];
            if (file->tracking == BY_PAGES) {
                file->inode = 0;
            } else {
                file->tracking = UNSEEN; // its shadow is out of date
            }
        }
        disk->pages = 0;
        names_synced();
        unlock(&former);
    }
}

void sync(void) {
    kernel(SYS_sync);
    all_synced();
}

int syncfs(int descriptor) {
    int result = (int) kernel(SYS_syncfs, descriptor);
    all_synced();
    return result;
}

// Linux AIO. A sync counts from its submission on, which loses less than a disk may, but never more. Of a file that is written this
// way nothing is lost.
static void see(const struct iocb *request) {
    struct stat64 state;
    int descriptor = (int) request->aio_fildes;
    int operation = request->aio_lio_opcode;
    if (disk == NULL || fstat64(descriptor, &state) != 0) {
        return;
    }
    sigset_t former;
    lock(&former);
    struct file *file = find_file(state.st_ino);
    if (operation == IOCB_CMD_FSYNC || operation == IOCB_CMD_FDSYNC) {
        struct sync sync = begin_sync(&state, 0, NOWHERE);
        if (has_shadow(state.st_ino)) {
            copy_to_shadow(&state, (struct source){descriptor, NULL}, 0, NOWHERE);
        }
        synced(&sync);
        names_synced();
    } else if (file != NULL && (operation == IOCB_CMD_PWRITE || operation == IOCB_CMD_PWRITEV)) {
        write_unseen(&state);
    }
    unlock(&former);
}

static long submit(long context, long count, struct iocb **requests) {
    for (long i = 0; i < count; i++) {
        see(requests[i]);
    }
    return kernel(SYS_io_submit, context, count, requests);
}

// The function of libaio.
int io_submit(void *context, long count, struct iocb **requests) {
    long result = submit((long) context, count, requests);
    return (int) (result < 0 ? -errno : result);
}

// Requests in an io_uring are not seen, so that disks of programs that have one cannot fail. A program that only prepares the data
// may have had one, too, and have ended.
static pid_t ring_owner;

static void has_ring(void) {
    if (disk != NULL && ring_owner != getpid()) {
        ring_owner = getpid();
        atomic_fetch_add(&disk->rings, 1);
    }
}

__attribute__((destructor)) static void end_ring(void) {
    if (ring_owner == getpid()) {
        atomic_fetch_sub(&disk->rings, 1);
    }
}

// The functions of liburing.
int io_uring_queue_init(unsigned entries, void *ring, unsigned flags) {
    has_ring();
    int (*next)(unsigned, void *, unsigned) = dlsym(RTLD_NEXT, "io_uring_queue_init");
    return next(entries, ring, flags);
}

int io_uring_queue_init_params(unsigned entries, void *ring, void *parameters) {
    has_ring();
    int (*next)(unsigned, void *, void *) = dlsym(RTLD_NEXT, "io_uring_queue_init_params");
    return next(entries, ring, parameters);
}

long syscall(long number, ...) {
    long words[6];
    va_list more;
    va_start(more, number);
    for (int i = 0; i < 6; i++) {
        words[i] = va_arg(more, long);
    }
    va_end(more);
    switch (number) {
        case SYS_fsync:
            return fsync((int) words[0]);
        case SYS_fdatasync:
            return fdatasync((int) words[0]);
        case SYS_msync:
            return msync((void *) words[0], words[1], (int) words[2]);
        case SYS_renameat2:
            return renameat2((int) words[0], (char *) words[1], (int) words[2], (char *) words[3], words[4]);
        case SYS_syncfs:
            return syncfs((int) words[0]);
        case SYS_io_submit:
            return submit(words[0], words[1], (struct iocb **) words[2]);
        case SYS_io_uring_setup:
            has_ring();
            break;
        default:
            break;
    }
    return kernel(number, words[0], words[1], words[2], words[3], words[4], words[5]);
}

// A stream writes unseen, so that it is not known what it syncs with each write.
FILE *fdopen(int descriptor, const char *mode) {
    struct stat64 state;
    if (is_ours(descriptor, &state) && true_fcntl(descriptor, F_GETFL) & O_DSYNC) {
        sigset_t former;
        lock(&former);
        write_unseen(&state);
        unlock(&former);
    }
    FILE *(*next)(int, const char *) = dlsym(RTLD_NEXT, "fdopen");
    return next(descriptor, mode);
}

// Writes that are synced one by one.
ssize_t pwritev64v2(int descriptor, const struct iovec *pieces, int count, off64_t offset, int flags) {
    struct stat64 state;
    if (!is_ours(descriptor, &state)) {
        return kernel(SYS_pwritev2, descriptor, pieces, count, offset, 0L, flags);
    }
    ssize_t written = write_pieces(descriptor, pieces, count, offset);
    return written < 0 || !(flags & (RWF_DSYNC | RWF_SYNC)) || fdatasync(descriptor) == 0 ? written : -1;
}

ssize_t pwritev2(int descriptor, const struct iovec *pieces, int count, off_t offset, int flags)
        __attribute__((alias("pwritev64v2")));

// Takes note of bytes that the kernel has copied into a file. With O_DSYNC they are synced, like those of a write.
// `end` is the offset after them, or NULL for the position of the descriptor.
static ssize_t transferred(int descriptor, const off64_t *end, ssize_t count) {
    struct flush flush = {.is_ours = true, .source = {descriptor, NULL}};
    if (count <= 0 || !is_ours(descriptor, &flush.state) || !(true_fcntl(descriptor, F_GETFL) & O_DSYNC)) {
        return count;
    }
    flush.to = end != NULL ? *end : lseek64(descriptor, 0, SEEK_CUR);
    flush.from = flush.to - count;
    return perform_flush(&flush) == 0 ? count : -1;
}

ssize_t copy_file_range(int from, off64_t *from_offset, int to, off64_t *to_offset, size_t count, unsigned flags) {
    return transferred(to, to_offset, kernel(SYS_copy_file_range, from, from_offset, to, to_offset, count, (long) flags));
}

ssize_t splice(int from, off64_t *from_offset, int to, off64_t *to_offset, size_t count, unsigned flags) {
    return transferred(to, to_offset, kernel(SYS_splice, from, from_offset, to, to_offset, count, (long) flags));
}

ssize_t sendfile64(int to, int from, off64_t *from_offset, size_t count) {
    return transferred(to, NULL, kernel(SYS_sendfile, to, from, from_offset, count));
}

ssize_t sendfile(int to, int from, off_t *from_offset, size_t count) __attribute__((alias("sendfile64")));

#endif
