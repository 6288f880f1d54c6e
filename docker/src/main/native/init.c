// Process 1 of a container whose image knows nothing of faults. It runs the image's own command as its child, so that the
// command can end and start again, while the container keeps its address, its published ports and its output.
//
//   init run [--data FOLDER] COMMAND ARGUMENT...    as process 1
//   init exec [--data FOLDER] COMMAND ARGUMENT...   becomes the command, where another container's process 1 does the rest
//   init ask REQUEST                                from a process in the same network namespace
//   init processes [FOLDER]                         lists the processes of this container (processes.h)
//
// Both of the first preload the libraries that change the command's clocks and make its disk fail, if its C library can. The
// data that may fail is in FOLDER. Requests:
//
//   state        nothing but the answer
//   kill         kill all other processes
//   end N        send signal N to the command, which ends it
//   start        start the command again, if it is down
//   pause        stop all other processes
//   resume       let them go on
//   ports        for another answer: the ports on which programs listen that have the libraries
//
// The answer is the state: "running", "paused", or "down" and the exit status. The command is down once no other process is
// left. If its first process ends without having been asked to, and without an error of its disk, init ends with the same status,
// and the container with it. After a restart init stays, so that a command that fails to start can be tried again.
// Other signals than SIGCHLD are passed on to the command; while it is down, they end init.
//
// The libraries themselves send "listens PORT", and "memory clock" or "memory disk" to receive the memory that outlives them.
#define _GNU_SOURCE
#include "disk.h"
#include "linkage.h"
#include "process1.h"
#include "processes.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/signalfd.h>

enum { FAILED = 125, PORTS = 64 };

static const char CLOCK_LIBRARY[] = "/opt/ordeal/clock-shim.so";
static const char DISK_LIBRARY[] = "/opt/ordeal/disk-shim.so";

static char **command;
static sigset_t former;
static pid_t child; // 0 once it has ended
static int status;
static int asked;  // to end
static int restarted;
static int paused;
static int down;
static int clock_memory = -1;
static int disk_memory = -1;
static int ports[PORTS]; // 0: none

static int fail(const char *what) {
    fprintf(stderr, "init: %s: %s\n", what, strerror(errno));
    return FAILED;
}

static int disk_has_failed(void) {
    int32_t failed = 0;
    return pread(disk_memory, &failed, sizeof failed, offsetof(struct disk, failed)) > 0 && failed;
}

static void launch(void) {
    const int32_t none = 0;
    asked = paused = down = 0;
    memset(ports, 0, sizeof ports);
    if (disk_has_failed()) {
        pwrite(disk_memory, &none, sizeof none, offsetof(struct disk, failed));
    }
    child = fork();
    if (child == 0) {
        sigprocmask(SIG_SETMASK, &former, NULL);
        setsid();
        execvp(command[0], command);
        fprintf(stderr, "%s: %s\n", command[0], strerror(errno));
        _exit(errno == ENOENT ? 127 : 126);
    }
    if (child < 0) {
        exit(fail("fork"));
    }
}

// Takes the status of processes that have ended. Orphans are children of process 1, too.
static void reap(void) {
    pid_t gone;
    int result;
    while ((gone = waitpid(-1, &result, WNOHANG)) > 0) {
        if (gone == child) {
            status = WIFEXITED(result) ? WEXITSTATUS(result) : 128 + WTERMSIG(result);
            child = 0;
            if (!asked && !restarted && !disk_has_failed()) {
                exit(status);
            }
            kill(-1, SIGKILL); // as the kernel does when process 1 ends
        }
    }
    if (gone < 0 && errno == ECHILD && child == 0) {
        down = 1;
        paused = 0;
    }
}

static void add_port(int port) {
    int i = 0;
    while (i < PORTS - 1 && ports[i] != 0 && ports[i] != port) {
        i++;
    }
    ports[i] = port;
}

static void obey(const char *request) {
    int number;
    if (!strcmp(request, "start") && down) {
        restarted = 1;
        launch();
    } else if (!strcmp(request, "pause") && !down) {
        paused = 1;
        kill(-1, SIGSTOP);
    } else if (!strcmp(request, "resume") && paused) {
        paused = 0;
        kill(-1, SIGCONT);
    } else if (!strcmp(request, "kill") && child > 0) {
        asked = 1;
        kill(-1, SIGKILL);
    } else if (sscanf(request, "end %d", &number) == 1 && child > 0) {
        asked = 1;
        kill(child, number);
    } else if (sscanf(request, "listens %d", &number) == 1) {
        add_port(number);
    }
}

static void list_ports(char *text) {
    size_t length = 0;
    text[0] = 0;
    for (int i = 0; i < PORTS && ports[i] != 0; i++) {
        length += (size_t)sprintf(text + length, "%d ", ports[i]);
    }
}

static void answer(int requests) {
    char text[LONGEST + 1];
    struct sockaddr_un sender;
    socklen_t size = sizeof sender;
    ssize_t length = recvfrom(requests, text, LONGEST, MSG_DONTWAIT, (struct sockaddr *)&sender, &size);
    if (length < 0) {
        return;
    }
    text[length] = 0;
    int memory = !strcmp(text, "memory clock") ? clock_memory : !strcmp(text, "memory disk") ? disk_memory : -1;
    int lists = !strcmp(text, "ports");
    obey(text);
    reap();
    if (lists) {
        list_ports(text);
    } else if (down) {
        snprintf(text, sizeof text, "down %d", status);
    } else {
        strcpy(text, paused ? "paused" : "running");
    }
    send_with(requests, &sender, size, text, memory);
}

static int run(void) {
    if (getpid() != 1) { // kill(-1) would reach processes outside of the container
        fputs("init: runs only as process 1 of a container with processes of its own\n", stderr);
        return FAILED;
    }
    sigset_t all;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, &former);
    signal(SIGCHLD, SIG_DFL);
    int signals = signalfd(-1, &all, SFD_CLOEXEC);
    int requests = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (signals < 0 || requests < 0 || bind(requests, (const struct sockaddr *)&PROCESS1, sizeof PROCESS1) < 0) {
        return fail("its socket");
    }
    clock_memory = memfd_create("clock", MFD_CLOEXEC);
    disk_memory = memfd_create("disk", MFD_CLOEXEC);
    launch();
    struct pollfd sources[] = {{.fd = signals, .events = POLLIN}, {.fd = requests, .events = POLLIN}};
    for (;;) {
        poll(sources, 2, -1);
        struct signalfd_siginfo signal;
        if (sources[0].revents && read(signals, &signal, sizeof signal) == sizeof signal) {
            if (signal.ssi_signo == SIGCHLD) {
                reap();
            } else if (down) {
                return 128 + (int)signal.ssi_signo;
            } else if (child > 0) {
                kill(child, (int)signal.ssi_signo);
            }
        }
        if (sources[1].revents) {
            answer(requests);
        }
    }
}

static int ask(const char *request) {
    char text[LONGEST + 1];
    int ignored;
    int result = ask_process1(request, text, &ignored);
    puts(result == GONE ? "gone" : result == SILENT ? "silent" : text);
    return result;
}

// Other libraries that the image preloads stay.
static void preload(const char *folder) {
    char path[PATH_MAX];
    find_program(command[0], path);
    if (linkage_of(path) == MUSL || !is_loadable(CLOCK_LIBRARY) || !is_loadable(DISK_LIBRARY)) {
        return;
    }
    char text[3 * PATH_MAX];
    const char *others = getenv("LD_PRELOAD");
    snprintf(text, sizeof text, "%s:%s%s%s", CLOCK_LIBRARY, DISK_LIBRARY, others != NULL ? ":" : "", others != NULL ? others : "");
    setenv("LD_PRELOAD", text, 1);
    setenv("ORDEAL_CLOCK", "@clock", 1);
    if (folder != NULL) {
        snprintf(text, sizeof text, "@disk:%s:%s/" BACKUP, folder, folder);
        setenv("ORDEAL_DISK", text, 1);
    }
}

int main(int count, char **words) {
    const char *verb = count > 1 ? words[1] : "";
    int has_folder = count > 3 && !strcmp(words[2], "--data");
    command = words + (has_folder ? 4 : 2);
    if (count == 3 && !strcmp(verb, "ask")) {
        return ask(words[2]);
    }
    if (!strcmp(verb, "processes")) {
        return list_processes(count > 2 ? words[2] : "", CLOCK_LIBRARY);
    }
    if (count > 2 && *command != NULL && (!strcmp(verb, "run") || !strcmp(verb, "exec"))) {
        preload(has_folder ? words[3] : NULL);
        if (!strcmp(verb, "run")) {
            return run();
        }
        execvp(command[0], command);
        int cause = errno;
        fail(command[0]);
        return cause == ENOENT ? 127 : 126;
    }
    fputs("usage: init run|exec [--data FOLDER] COMMAND ARGUMENT... | init ask REQUEST | init processes [FOLDER]\n", stderr);
    return FAILED;
}
