// Lists the processes of a container, a line each, for ContainerProcesses.java to judge:
//
//   PID PARENT THREADS KIND USES NAME
//
// KIND says whether the preloaded libraries reach the process, or why they do not. USES is "-", followed by letters: it has a
// socket that (l)istens, its input is a (p)ipe, it has (d)ata open for writing; or all of this is (h)idden, since it changed its user.
#ifndef ORDEAL_PROCESSES_H
#define ORDEAL_PROCESSES_H

#include "linkage.h"

#include <dirent.h>
#include <stdbool.h>
#include <sys/fsuid.h>

#define LINE (PATH_MAX + 256)

struct process {
    int pid, parent, threads;
    unsigned user, group;
    char path[PATH_MAX];
    bool is_hidden, has_library, listens, is_piped, has_data;
};

static FILE *open_part(int pid, const char *part) {
    char path[64];
    snprintf(path, sizeof path, "/proc/%d/%s", pid, part);
    return fopen(path, "re");
}

// Returns false if the process has ended.
static bool read_status(struct process *process) {
    FILE *status = open_part(process->pid, "status");
    if (status == NULL) {
        return false;
    }
    char state = 'X';
    for (char line[LINE]; fgets(line, sizeof line, status) != NULL;) {
        sscanf(line, "State: %c", &state);
        sscanf(line, "PPid: %d", &process->parent);
        sscanf(line, "Uid: %u", &process->user);
        sscanf(line, "Gid: %u", &process->group);
        sscanf(line, "Threads: %d", &process->threads);
    }
    fclose(status);
    return state != 'X' && (state != 'Z' || process->threads > 1);
}

// Of a hidden process only the name is known.
static void find_file(struct process *process) {
    char link[64];
    snprintf(link, sizeof link, "/proc/%d/exe", process->pid);
    process->is_hidden = readlink(link, process->path, PATH_MAX - 1) < 0;
    FILE *words = process->is_hidden ? open_part(process->pid, "cmdline") : NULL;
    if (words != NULL) {
        char name[PATH_MAX] = "";
        if (fread(name, 1, sizeof name - 1, words) > 0) {
            find_program(name, process->path);
        }
        fclose(words);
    }
}

static bool is_in(const char *folder, const char *path) {
    return *folder != 0 && path != NULL && !strncmp(path, folder, strlen(folder)) && path[strlen(folder)] == '/';
}

static void read_maps(struct process *process, const char *folder) {
    FILE *maps = open_part(process->pid, "maps");
    if (maps == NULL) {
        return;
    }
    for (char line[LINE]; fgets(line, sizeof line, maps) != NULL;) {
        process->has_library |= strstr(line, " /memfd:clock ") != NULL;
        process->has_data |= strstr(line, " rw-s ") != NULL && is_in(folder, strchr(line, '/'));
    }
    fclose(maps);
}

// Returns whether a table of /proc/net has a socket in a state. The format reads these two from a line.
static bool has_socket(const char *table, const char *format, unsigned state, unsigned long inode) {
    FILE *sockets = fopen(table, "re");
    if (sockets == NULL) {
        return false;
    }
    bool found = false;
    for (char line[LINE]; !found && fgets(line, sizeof line, sockets) != NULL;) {
        unsigned its_state;
        unsigned long its_inode;
        found = sscanf(line, format, &its_state, &its_inode) == 2 && its_state == state && its_inode == inode;
    }
    fclose(sockets);
    return found;
}

static bool is_listening(unsigned long inode) {
    enum { LISTENS = 0x0A, UNCONNECTED = 0x07, ACCEPTS = 0x10000 };
    static const char INTERNET[] = "%*s %*s %*s %x %*s %*s %*s %*s %*s %lu";
    return has_socket("/proc/net/tcp", INTERNET, LISTENS, inode) || has_socket("/proc/net/tcp6", INTERNET, LISTENS, inode)
        || has_socket("/proc/net/udp", INTERNET, UNCONNECTED, inode) || has_socket("/proc/net/udp6", INTERNET, UNCONNECTED, inode)
        || has_socket("/proc/net/unix", "%*s %*s %*s %x %*s %*s %lu", ACCEPTS, inode);
}

// Output that is redirected into the folder is no data. Sockets matter only where the libraries may not reach.
static void read_descriptors(struct process *process, const char *folder, bool with_sockets) {
    char path[64];
    snprintf(path, sizeof path, "/proc/%d/fd", process->pid);
    DIR *descriptors = opendir(path);
    if (descriptors == NULL) {
        return;
    }
    for (struct dirent *entry; (entry = readdir(descriptors)) != NULL;) {
        char target[PATH_MAX] = "";
        struct stat link;
        unsigned long inode;
        if (readlinkat(dirfd(descriptors), entry->d_name, target, sizeof target - 1) < 0
            || fstatat(dirfd(descriptors), entry->d_name, &link, AT_SYMLINK_NOFOLLOW) != 0) {
            continue;
        }
        int number = atoi(entry->d_name);
        bool is_socket = sscanf(target, "socket:[%lu]", &inode) == 1;
        process->is_piped |= number == STDIN_FILENO && (is_socket || !strncmp(target, "pipe:", 5));
        process->has_data |= number > STDERR_FILENO && link.st_mode & S_IWUSR && is_in(folder, target);
        process->listens = process->listens || (with_sockets && is_socket && is_listening(inode));
    }
    closedir(descriptors);
}

// Servers with many processes of one program would have it searched many times.
static enum linkage remembered_linkage(const char *path) {
    static char last[PATH_MAX];
    static enum linkage linkage;
    if (strcmp(path, last) != 0) {
        strcpy(last, path);
        linkage = linkage_of(path);
    }
    return linkage;
}

// The loader itself looks like a static program, and may have been started by name.
static const char *kind_of(const struct process *process, const char *library) {
    enum linkage linkage = remembered_linkage(process->path);
    if (linkage == GO || linkage == MUSL) {
        return linkage == GO ? "GO" : "MUSL";
    }
    if (process->has_library || (process->is_hidden && linkage != STATIC)) {
        return linkage == VDSO ? "OWN_CLOCK" : "REACHED";
    }
    return linkage == STATIC ? "STATIC" : is_loadable(library) ? "NOT_PRELOADED" : "OLD_LIBRARY";
}

static void print_process(struct process *process, const char *folder, const char *library) {
    // In a container, root may look into a process only in the name of that process' user.
    setfsgid(process->group);
    setfsuid(process->user);
    find_file(process);
    read_maps(process, folder);
    setfsuid(getuid());
    const char *kind = kind_of(process, library);
    setfsuid(process->user);
    read_descriptors(process, folder, strcmp(kind, "REACHED") != 0);
    setfsuid(getuid());
    char *slash = strrchr(process->path, '/');
    char *name = slash == NULL ? process->path : slash + 1;
    if (*name != 0 && strcmp(process->path, "/opt/ordeal/init") != 0) {
        printf("%d %d %d %s -%s%s%s%s %.*s\n", process->pid, process->parent, process->threads, kind, process->listens ? "l" : "",
            process->is_piped ? "p" : "", process->has_data ? "d" : "", process->is_hidden ? "h" : "", (int)strcspn(name, "\r\n"), name);
    }
}

// `data` is the folder with the data of the store, or empty; `library` is one of those that are preloaded.
static int list_processes(const char *data, const char *library) {
    char folder[PATH_MAX];
    if (realpath(data, folder) == NULL) {
        folder[0] = 0;
    }
    DIR *processes = opendir("/proc");
    for (struct dirent *entry; processes != NULL && (entry = readdir(processes)) != NULL;) {
        struct process process = {.pid = atoi(entry->d_name)};
        if (process.pid > 0 && read_status(&process)) {
            print_process(&process, folder, library);
        }
    }
    return 0;
}

#endif
