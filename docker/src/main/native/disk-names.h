// Opens, creates, renames and deletes files. A part of disk-shim.c.
#ifndef ORDEAL_DISK_NAMES_H
#define ORDEAL_DISK_NAMES_H

// A file is also opened for reading if possible, so that its pages can be saved. A second descriptor would not do: closing it would
// release the program's locks.
static int open_readable(int at, const char *path, int flags, mode_t mode) {
    long descriptor = (flags & O_ACCMODE) == O_WRONLY ? kernel(SYS_openat, at, path, (flags & ~O_ACCMODE) | O_RDWR, mode) : -1;
    return (int) (descriptor >= 0 ? descriptor : kernel(SYS_openat, at, path, flags, mode));
}

static int open_ours(int at, const char *path, const char *name, int flags, mode_t mode) {
    struct stat64 state;
    if (fstatat64(at, path, &state, 0) == 0 && !S_ISREG(state.st_mode) && !S_ISDIR(state.st_mode)) {
        return (int) kernel(SYS_openat, at, path, flags, mode); // a pipe may block
    }
    sigset_t former;
    lock(&former);
    bool writes = (flags & O_ACCMODE) != O_RDONLY;
    bool creates = flags & O_CREAT && fstatat64(at, path, &state, AT_SYMLINK_NOFOLLOW) != 0;
    if (creates) {
        change(CREATED, name, "", 0);
    }
    int descriptor = open_readable(at, path, writes ? flags & ~O_TRUNC : flags, mode);
    if (creates) {
        changed(descriptor);
    }
    if (descriptor >= 0 && descriptor < DESCRIPTORS && fstat64(descriptor, &state) == 0) {
        inode_of[descriptor] = state.st_ino;
        if (creates) {
            forget(state.st_ino);
            file_of(state.st_ino, 0);
        }
    }
    unlock(&former);
    if (descriptor >= 0 && writes && flags & O_TRUNC && ftruncate64(descriptor, 0) != 0) {
        close(descriptor);
        return -1;
    }
    return descriptor;
}

int openat64(int at, const char *path, int flags, ...) {
    va_list more;
    va_start(more, flags);
    mode_t mode = flags & (O_CREAT | __O_TMPFILE) ? va_arg(more, mode_t) : 0;
    va_end(more);
    char name[NAME];
    if (find_name(at, path, name)) {
        return open_ours(at, path, name, flags, mode);
    }
    int descriptor = (int) kernel(SYS_openat, at, path, flags, mode);
    if (descriptor >= 0 && descriptor < DESCRIPTORS) {
        inode_of[descriptor] = 0;
    }
    return descriptor;
}

int open64(const char *path, int flags, ...) {
    va_list more;
    va_start(more, flags);
    mode_t mode = flags & (O_CREAT | __O_TMPFILE) ? va_arg(more, mode_t) : 0;
    va_end(more);
    return openat64(AT_FDCWD, path, flags, mode);
}

int close(int descriptor) {
    if (descriptor >= 0 && descriptor < DESCRIPTORS) {
        inode_of[descriptor] = 0;
    }
    return true_close(descriptor);
}

// Called after a change of a name that cannot be undone. It counts as synced, and so do all before it.
static int commit(long result) {
    if (result == 0) {
        int cause = errno;
        names_synced();
        errno = cause;
    }
    return (int) result;
}

int unlinkat(int at, const char *path, int flags) {
    char name[NAME];
    char absolute[PATH_MAX];
    struct stat64 state;
    if (!find_name(at, path, name) || !resolve(at, path, absolute) || lstat64(absolute, &state) != 0) {
        return (int) kernel(SYS_unlinkat, at, path, flags);
    }
    sigset_t former;
    lock(&former);
    int result = flags == 0 && !S_ISDIR(state.st_mode) ? keep_deleted(absolute, name, rename_path) : -1;
    if (result != 0) {
        result = commit(kernel(SYS_unlinkat, at, path, flags));
        if (result == 0 && state.st_nlink == 1) {
            forget(state.st_ino);
        }
    }
    unlock(&former);
    return result;
}

int unlink(const char *path) {
    return unlinkat(AT_FDCWD, path, 0);
}

int rmdir(const char *path) {
    return unlinkat(AT_FDCWD, path, AT_REMOVEDIR);
}

int remove(const char *path) {
    return unlink(path) == 0 ? 0 : errno == EISDIR ? rmdir(path) : -1;
}

int renameat2(int at, const char *from, int other_at, const char *to, unsigned flags) {
    char name[NAME];
    char other[NAME];
    char target[PATH_MAX];
    bool is_from_ours = find_name(at, from, name);
    bool is_to_ours = find_name(other_at, to, other);
    if (!is_from_ours && !is_to_ours) {
        return (int) kernel(SYS_renameat2, at, from, other_at, to, flags);
    }
    sigset_t former;
    lock(&former);
    if (disk->changes + 2 > CHANGES) {
        names_synced();
    }
    struct stat64 moved;
    struct stat64 old;
    bool exists = fstatat64(other_at, to, &old, AT_SYMLINK_NOFOLLOW) == 0;
    bool can_undo = is_from_ours && is_to_ours && (flags & ~RENAME_NOREPLACE) == 0 && resolve(other_at, to, target)
            && fstatat64(at, from, &moved, AT_SYMLINK_NOFOLLOW) == 0
            && (!exists || (old.st_ino != moved.st_ino && keep_deleted(target, other, link_path) == 0));
    int result;
    if (can_undo) {
        change(RENAMED, name, other, moved.st_ino);
        result = changed(kernel(SYS_renameat2, at, from, other_at, to, flags));
        disk->changes -= result != 0 && exists;
    } else {
        result = commit(kernel(SYS_renameat2, at, from, other_at, to, flags));
    }
    unlock(&former);
    return result;
}

int renameat(int at, const char *from, int other_at, const char *to) {
    return renameat2(at, from, other_at, to, 0);
}

int rename(const char *from, const char *to) {
    return renameat(AT_FDCWD, from, AT_FDCWD, to);
}

// Makes a system call that creates a name other than by opening a file.
static int create_by(int at, const char *path, long call, long a, long b, long c, long d, long e) {
    char name[NAME];
    struct stat64 state;
    if (!find_name(at, path, name)) {
        return (int) kernel(call, a, b, c, d, e);
    }
    sigset_t former;
    lock(&former);
    int result;
    if (name[0] == 0 || fstatat64(at, path, &state, AT_SYMLINK_NOFOLLOW) == 0) {
        result = (int) kernel(call, a, b, c, d, e);
    } else {
        change(CREATED, name, "", 0);
        result = changed(kernel(call, a, b, c, d, e));
    }
    unlock(&former);
    return result;
}

int linkat(int at, const char *from, int other_at, const char *to, int flags) {
    return create_by(other_at, to, SYS_linkat, at, (long) from, other_at, (long) to, flags);
}

int link(const char *from, const char *to) {
    return linkat(AT_FDCWD, from, AT_FDCWD, to, 0);
}

int symlinkat(const char *target, int at, const char *path) {
    return create_by(at, path, SYS_symlinkat, (long) target, at, (long) path, 0, 0);
}

int symlink(const char *target, const char *path) {
    return symlinkat(target, AT_FDCWD, path);
}

int mkdirat(int at, const char *path, mode_t mode) {
    return create_by(at, path, SYS_mkdirat, at, (long) path, mode, 0, 0);
}

int mkdir(const char *path, mode_t mode) {
    return mkdirat(AT_FDCWD, path, mode);
}

// The C library opens and writes streams unseen. What they append is known from the length of the file; a stream that can also read
// is likely to overwrite, so that its file gets a shadow.
FILE *fopen64(const char *path, const char *mode) {
    char name[NAME];
    if (mode[0] == 0 || strchr("rwa", mode[0]) == NULL || strchr(mode, ',') != NULL || !find_name(AT_FDCWD, path, name)) {
        FILE *(*next)(const char *, const char *) = dlsym(RTLD_NEXT, "fopen64");
        return next(path, mode);
    }
    bool both = strchr(mode, '+') != NULL;
    int flags = (both ? O_RDWR : mode[0] == 'r' ? O_RDONLY : O_WRONLY) | (strchr(mode, 'x') ? O_EXCL : 0)
            | (strchr(mode, 'e') ? O_CLOEXEC : 0) | (mode[0] == 'r' ? 0 : O_CREAT | (mode[0] == 'w' ? O_TRUNC : O_APPEND));
    int descriptor = open64(path, flags, 0666);
    struct stat64 state;
    if ((flags & O_ACCMODE) != O_RDONLY && is_ours(descriptor, &state)) {
        sigset_t former;
        lock(&former);
        file_of(state.st_ino, state.st_size);
        if (both && mode[0] != 'a') {
            begin_shadow(descriptor, &state);
        } else if (!both) {
            lseek64(descriptor, 0, SEEK_END);
        }
        atomic_fetch_add(&disk->writes, 1);
        unlock(&former);
    }
    return descriptor < 0 ? NULL : fdopen(descriptor, mode);
}

FILE *fopen(const char *path, const char *mode) __attribute__((alias("fopen64")));

// The C library creates temporary files unseen.
int mkostemps64(char *template, int suffix, int flags) {
    int (*next)(char *, int, int) = dlsym(RTLD_NEXT, "mkostemps64");
    int descriptor = next(template, suffix, flags);
    char name[NAME];
    struct stat64 state;
    if (descriptor >= 0 && descriptor < DESCRIPTORS && find_name(AT_FDCWD, template, name) && fstat64(descriptor, &state) == 0) {
        sigset_t former;
        lock(&former);
        inode_of[descriptor] = state.st_ino;
        change(CREATED, name, "", 0);
        forget(state.st_ino);
        file_of(state.st_ino, 0);
        unlock(&former);
    }
    return descriptor;
}

int mkostemp64(char *template, int flags) {
    return mkostemps64(template, 0, flags);
}

int mkstemp64(char *template) {
    return mkostemps64(template, 0, 0);
}

int mkostemp(char *template, int flags) __attribute__((alias("mkostemp64")));
int mkstemp(char *template) __attribute__((alias("mkstemp64")));

#endif
