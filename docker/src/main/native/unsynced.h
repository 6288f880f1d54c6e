// What a power failure would lose of a node's files, as the library records it in the memory that it shares with the control
// program. All functions need the lock of that memory.
#ifndef ORDEAL_UNSYNCED_H
#define ORDEAL_UNSYNCED_H

#include "disk.h"
#include "kernel.h"

#include <limits.h>
#include <sys/stat.h>

static struct disk *disk;
static bool is_strict; // for Ordeal's server: only a sync of a folder commits names, and a restart does not repair a failed sync
static char backup[PATH_MAX];
static int32_t program; // drawn when it starts, since a new container may give it the same process ID

// Returns a number, not 0, that tells this process from others.
static int32_t this_process(void) {
    return (program + getpid()) * 2 + 1;
}

static int rename_path(const char *from, const char *to) {
    return (int) kernel(SYS_renameat, AT_FDCWD, from, AT_FDCWD, to);
}

static int link_path(const char *from, const char *to) {
    return (int) kernel(SYS_linkat, AT_FDCWD, from, AT_FDCWD, to, 0);
}

static int unlink_path(const char *path) {
    return (int) kernel(SYS_unlinkat, AT_FDCWD, path, 0);
}

static void shadow_path(uint64_t inode, char path[PATH_MAX + NAME]) {
    snprintf(path, PATH_MAX + NAME, SHADOW, backup, (unsigned long long) inode);
}

// Creates the backup folder. One user may prepare the data for another.
static bool make_backup(void) {
    return kernel(SYS_mkdirat, AT_FDCWD, backup, 0700) == 0 && chmod(backup, 0777) == 0;
}

static void forget(uint64_t inode) {
    for (int i = 0; i < FILES; i++) {
        if (disk->file[i].inode == inode) {
            disk->file[i].inode = 0;
            if (disk->file[i].tracking == BY_SHADOW) {
                char path[PATH_MAX + NAME];
                shadow_path(inode, path);
                unlink_path(path);
            }
        }
    }
    for (uint32_t i = 0; i < disk->pages; i++) {
        if (disk->page[i].inode == inode) {
            disk->page[i].inode = 0;
        }
    }
}

static struct file *find_file(uint64_t inode) {
    for (int i = 0; i < FILES; i++) {
        if (disk->file[i].inode == inode) {
            return &disk->file[i];
        }
    }
    return NULL;
}

// Returns the record of a file; a new one takes `length` for synced. If there are too many records, the file that was
// written longest ago is taken for synced, since the kernel may write back any file at any time.
static struct file *file_of(uint64_t inode, int64_t length) {
    struct file *found = find_file(inode);
    if (found != NULL) {
        return found;
    }
    struct file *oldest = &disk->file[0];
    for (int i = 0; i < FILES && oldest->inode != 0; i++) {
        struct file *file = &disk->file[i];
        bool is_older = oldest->tracking != BY_PAGES || file->touched < oldest->touched;
        if (file->inode == 0 || (file->tracking == BY_PAGES && is_older)) {
            oldest = file;
        }
    }
    if (oldest->inode != 0) {
        forget(oldest->inode);
    }
    uint64_t now = ++disk->time;
    *oldest = (struct file){.synced = length, .as_of = now, .cut = NOWHERE, .touched = now};
    atomic_thread_fence(memory_order_seq_cst);
    oldest->inode = inode;
    return oldest;
}

// Takes the truncation of a file for synced.
static void keep_cut(struct file *file) {
    file->synced = file->cut;
    file->syncing = file->began > file->cut_at ? file->syncing : 0;
    file->as_of = file->cut_at;
    for (uint32_t i = 0; i < disk->pages; i++) {
        struct page *page = &disk->page[i];
        int64_t left = file->cut - page->number * PAGE;
        if (page->inode == file->inode && left <= 0) {
            page->inode = 0;
        } else if (page->inode == file->inode && left < PAGE) {
            memset(disk->bytes[i] + left, 0, PAGE - left);
        }
    }
    file->cut = NOWHERE;
}

// Returns a record for a page. If there are too many, the one that was written longest ago is taken for synced.
static struct page *free_page(void) {
    struct page *oldest = &disk->page[0];
    for (uint32_t i = 0; i < disk->pages && oldest->inode != 0; i++) {
        if (disk->page[i].inode == 0 || disk->page[i].touched < oldest->touched) {
            oldest = &disk->page[i];
        }
    }
    if (disk->pages < PAGES && (disk->pages == 0 || oldest->inode != 0)) {
        return &disk->page[disk->pages++];
    }
    struct file *owner = oldest->inode == 0 ? NULL : find_file(oldest->inode);
    if (owner != NULL && owner->cut < (oldest->number + 1) * PAGE) {
        keep_cut(owner); // without this page it cannot be undone
    }
    oldest->inode = 0;
    return oldest;
}

// Records the content of a page before a range within it is written; NULL stands for zeros.
static void add_page(const struct file *file, int64_t number, const char *bytes, uint64_t changed, int32_t from, int32_t to) {
    static const char zeros[PAGE];
    struct page *page = free_page();
    *page = (struct page){0, number, changed, disk->time, 0, from, to, bytes == NULL || memcmp(bytes, zeros, PAGE) == 0, 0};
    if (!page->zero) {
        memcpy(disk->bytes[page - disk->page], bytes, PAGE);
    }
    atomic_thread_fence(memory_order_seq_cst);
    page->inode = file->inode;
}

// Returns how much of a file is on the disk, or on its way there.
static int64_t settled(const struct file *file) {
    return file->synced > file->syncing ? file->synced : file->syncing;
}

// Returns an offset of a file as one within a page, or as the nearer end of that page.
static int32_t within(int64_t number, int64_t offset) {
    int64_t at = offset - number * PAGE;
    return at < 0 ? 0 : at > PAGE ? PAGE : (int32_t) at;
}

// Notes that a range of a page is written again after a failed sync has lost it. One in the middle counts for all of it.
static void write_again(struct page *page, int32_t from, int32_t to) {
    if (to <= page->from || from >= page->to) {
        return;
    }
    if (from <= page->from && to < page->to) {
        page->from = to;
    } else if (from > page->from && to >= page->to) {
        page->to = from;
    } else {
        page->lost = 0;
    }
}

// Saves the pages before these bytes are overwritten or truncated.
static void save(int descriptor, struct file *file, int64_t from, int64_t to) {
    static _Alignas(PAGE) char bytes[PAGE]; // aligned for O_DIRECT
    for (int64_t number = from / PAGE; number * PAGE < to && number * PAGE < settled(file); number++) {
        int32_t first = within(number, from);
        int32_t end = within(number, to);
        bool is_saved = false;
        for (uint32_t i = 0; i < disk->pages; i++) {
            struct page *page = &disk->page[i];
            if (page->inode != file->inode || page->number != number) {
                continue;
            }
            page->touched = disk->time;
            if (page->lost != 0) {
                write_again(page, first, end);
            } else if (page->changed > file->began) {
                page->from = first < page->from ? first : page->from;
                page->to = end > page->to ? end : page->to;
                is_saved = true;
            }
        }
        if (!is_saved) {
            memset(bytes, 0, PAGE);
            if (kernel(SYS_pread64, descriptor, bytes, (long) PAGE, number * PAGE) < 0) {
                file->tracking = UNSEEN;
                return;
            }
            add_page(file, number, bytes, disk->time, first, end);
        }
    }
}

// Notes a write before it happens.
static struct file *touch(int descriptor, const struct stat64 *state, int64_t from, int64_t to) {
    struct file *file = file_of(state->st_ino, state->st_size);
    file->touched = ++disk->time;
    if (file->tracking == BY_PAGES) {
        save(descriptor, file, from, to);
    }
    return file;
}

// Notes before it happens that a file gets shorter.
static void shorten(int descriptor, const struct stat64 *state, int64_t length) {
    struct file *file = file_of(state->st_ino, state->st_size);
    file->touched = ++disk->time;
    if (file->tracking != BY_PAGES || length >= settled(file)) {
        return;
    }
    bool has_earlier = file->cut != NOWHERE && file->cut_at > file->began;
    int64_t cut = has_earlier && file->cut < length ? file->cut : length;
    bool is_large = settled(file) - length > (int64_t) PAGES / 4 * PAGE;
    if (!is_large) {
        save(descriptor, file, length, state->st_size);
    }
    file->cut = cut;
    file->cut_at = disk->time;
    if (is_large) {
        keep_cut(file);
    }
}

// Notes that a file was extended without a write. That counts as synced at once.
static void extended(const struct stat64 *state, int64_t length) {
    struct file *file = file_of(state->st_ino, state->st_size);
    if (file->tracking == BY_PAGES && !is_strict) {
        if (file->cut != NOWHERE) {
            keep_cut(file);
        }
        file->synced = length;
    }
}

// Takes a file for one that is written without this library, of which nothing is lost.
static void write_unseen(const struct stat64 *state) {
    forget(state->st_ino);
    file_of(state->st_ino, state->st_size)->tracking = UNSEEN;
}

// A sync of the bytes of a file between two offsets. It covers only what was written before it began.
struct sync {
    uint64_t inode;
    int64_t from;
    int64_t to;
    int64_t length;  // of the file when it began
    uint64_t time;
};

static struct sync begin_sync(const struct stat64 *state, int64_t from, int64_t to) {
    struct sync sync = {state->st_ino, from, to, state->st_size, ++disk->time};
    struct file *file = find_file(sync.inode);
    if (file != NULL && file->tracking == BY_PAGES) {
        file->began = sync.time;
        file->syncing = sync.length > file->syncing ? sync.length : file->syncing;
    }
    return sync;
}

static bool covers(const struct sync *sync, int64_t number) {
    return number >= sync->from / PAGE && number * PAGE < sync->to;
}

// Records that the disk has zeros in the pages that were appended, up to an offset. Any sync that covers them ends that.
static void add_holes(const struct file *file, int64_t to) {
    int64_t first = (file->synced + PAGE - 1) / PAGE;
    for (int64_t number = first; number * PAGE < to && number < first + PAGES / 4; number++) {
        bool is_known = false;
        for (const struct page *page = disk->page; page < disk->page + disk->pages && !is_known; page++) {
            is_known = page->inode == file->inode && page->number == number && page->changed == 0;
        }
        if (!is_known) {
            add_page(file, number, NULL, 0, 0, within(number, to));
        }
    }
}

// Marks what a sync covers as synced, except pages that a failed sync of this process has lost and that were not written again.
static void synced(const struct sync *sync) {
    struct file *file = find_file(sync->inode);
    if (file == NULL || file->tracking != BY_PAGES) {
        return;
    }
    if (file->cut != NOWHERE && file->cut_at <= sync->time) {
        keep_cut(file);
    }
    if (sync->time > file->as_of) {
        int64_t reached = sync->to < sync->length ? sync->to : sync->length;
        if (reached > file->synced) {
            add_holes(file, sync->from / PAGE * PAGE);
            file->synced = reached;
        }
        file->as_of = sync->to == NOWHERE ? sync->time : file->as_of;
    }
    file->syncing = sync->time == file->began ? 0 : file->syncing;
    int32_t process = this_process();
    for (uint32_t i = 0; i < disk->pages; i++) {
        struct page *page = &disk->page[i];
        bool was_lost = page->lost != 0 && page->lost_at < sync->time;
        bool is_written = was_lost ? !is_strict && page->lost != process
                                   : page->changed <= sync->time && covers(sync, page->number);
        if (page->inode == file->inode && is_written) {
            page->inode = 0;
        }
    }
    while (disk->pages > 0 && disk->page[disk->pages - 1].inode == 0) {
        disk->pages--;
    }
}

// After a failed sync the kernel takes the pages for clean, though they are not on the disk.
static void lost(const struct sync *sync) {
    struct file *file = find_file(sync->inode);
    if (file == NULL || file->tracking != BY_PAGES) {
        return;
    }
    if (file->cut != NOWHERE) {
        keep_cut(file);
    }
    add_holes(file, sync->to < sync->length ? sync->to : sync->length);
    int32_t process = this_process();
    for (uint32_t i = 0; i < disk->pages; i++) {
        struct page *page = &disk->page[i];
        if (page->inode == file->inode && covers(sync, page->number)) {
            page->lost_at = page->lost == 0 ? sync->time : page->lost_at;
            page->lost = process;
        }
    }
}

// Commits the journal of the file system, which has the changes of names and, as on ext4, truncations.
static void names_synced(void) {
    for (struct file *file = disk->file; file < disk->file + FILES && !is_strict; file++) {
        if (file->inode != 0 && file->cut != NOWHERE) {
            keep_cut(file);
        }
    }
    uint32_t changes = disk->changes;
    disk->changes = 0;
    for (uint32_t i = 0; i < changes; i++) {
        if (disk->change[i].kind == DELETED) {
            char kept[PATH_MAX + NAME];
            snprintf(kept, sizeof kept, "%s/%s", backup, disk->change[i].other);
            struct stat64 state;
            if (lstat64(kept, &state) == 0) {
                if (state.st_nlink == 1) {
                    forget(state.st_ino);
                }
                unlink_path(kept);
            }
        }
    }
}

// Records a change of a name before it happens, since the process may be killed just after it. If there are too many changes, all
// earlier ones are taken for synced.
static void change(enum kind kind, const char *name, const char *other, uint64_t inode) {
    if (disk->changes == CHANGES) {
        names_synced();
    }
    struct change *change = &disk->change[disk->changes];
    change->kind = kind;
    change->inode = inode;
    strcpy(change->name, name);
    strcpy(change->other, other);
    atomic_thread_fence(memory_order_seq_cst);
    disk->changes++;
}

// Returns the result of the call that performs the last change, which is dropped if that has failed.
static int changed(long result) {
    disk->changes -= result < 0;
    return (int) result;
}

// Keeps a file in the backup folder until its deletion is synced. `keep` moves it, or gives it another name.
static int keep_deleted(const char *path, const char *name, int (*keep)(const char *, const char *)) {
    char number[16];
    snprintf(number, sizeof number, "%u", disk->kept++);
    change(DELETED, name, number, 0);
    char kept[PATH_MAX + NAME];
    snprintf(kept, sizeof kept, "%s/%s", backup, number);
    int result = keep(path, kept);
    return changed(result != 0 && errno == ENOENT && make_backup() ? keep(path, kept) : result);
}

#endif
