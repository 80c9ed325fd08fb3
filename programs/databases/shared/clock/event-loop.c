/* Tells the simulator when a server with one event loop has nothing left to do, and what it has read and written by then. It is
   preloaded before machine-clock.c, and connects to the socket `loop` in the server's folder. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <unistd.h>

/* The digest of this file: a test compares it. */
__attribute__((used)) static const char source[] = SOURCE;

/* event-loop.ts reads the same. */
static struct {
  int64_t rounds; /* how often the simulator has let it go on */
  int64_t read; /* bytes, from all connections */
  int64_t written;
  int64_t open; /* the connections, and what else it listens to */
  int64_t unwritten; /* connections with more to write */
  int64_t wait; /* milliseconds until it goes on by itself; -1: it does not */
} report;

#define FILES 65536
enum { LISTENED = 1, WRITTEN = 2 };
static char uses[FILES];

static int isConnection(int file) { return file >= 0 && file < FILES && uses[file]; }

static int simulator(void) {
  static int file = -1;
  struct sockaddr_un address = {AF_UNIX, "loop"};
  if (file >= 0) return file;
  file = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (connect(file, (struct sockaddr *)&address, sizeof address) != 0) syscall(SYS_exit_group, 1);
  return file;
}

int epoll_ctl(int set, int operation, int file, struct epoll_event *event) {
  int now = operation == EPOLL_CTL_DEL ? 0 : LISTENED | (event->events & EPOLLOUT ? WRITTEN : 0);
  if (file >= 0 && file < FILES) {
    report.open += !!now - !!uses[file];
    report.unwritten += !!(now & WRITTEN) - !!(uses[file] & WRITTEN);
    uses[file] = (char)now;
  }
  return (int)syscall(SYS_epoll_ctl, set, operation, file, event);
}

/* The server goes on when the simulator says so: all that it is to find has arrived by then, and it knows what time it is. */
int epoll_wait(int set, struct epoll_event *events, int most, int timeout) {
  int found = (int)syscall(SYS_epoll_pwait, set, events, most, 0, NULL, 8);
  if (found != 0 || timeout == 0) return found;
  char order;
  report.wait = timeout;
  /* Otherwise the simulator has ended. */
  if (syscall(SYS_write, simulator(), &report, sizeof report) < 0 || syscall(SYS_read, simulator(), &order, 1) != 1)
    syscall(SYS_exit_group, 1);
  report.rounds += 1;
  return (int)syscall(SYS_epoll_pwait, set, events, most, 0, NULL, 8);
}

ssize_t read(int file, void *into, size_t size) {
  ssize_t count = syscall(SYS_read, file, into, size);
  if (count > 0 && isConnection(file)) report.read += count;
  return count;
}

/* Whether the disk of the machine is full: machine-file.ts writes it there. */
static int is_full(void) {
  int64_t full = 0;
  const char *path = getenv("LOCKSTEP_MACHINE");
  int file = path ? (int)syscall(SYS_openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC, 0) : -1;
  if (file < 0) return 0;
  if (syscall(SYS_pread64, file, &full, sizeof full, 16) < 0) full = 0;
  close(file);
  return full != 0;
}

/* What it writes besides connections is its append-only file. */
ssize_t write(int file, const void *from, size_t size) {
  if (!isConnection(file) && is_full()) {
    errno = ENOSPC;
    return -1;
  }
  ssize_t count = syscall(SYS_write, file, from, size);
  if (count > 0 && isConnection(file)) report.written += count;
  return count;
}

/* What is durable when is up to the simulated disk. */
int fsync(int file) { return (void)file, 0; }
int fdatasync(int file) { return (void)file, 0; }

ssize_t writev(int file, const struct iovec *parts, int many) {
  ssize_t count = syscall(SYS_writev, file, parts, many);
  if (count > 0 && isConnection(file)) report.written += count;
  return count;
}

/* Random numbers of servers often begin with the number of their process. No process has this one. */
#define SAME 4194305

pid_t getpid(void) { return SAME; }

int kill(pid_t process, int signal) {
  return (int)syscall(SYS_kill, process == SAME ? syscall(SYS_getpid) : process, signal);
}

/* What it finds in the place of a file of the real machine: random numbers come from the machine of the run; and a processor
   about which nothing is known has no clock that could be read past the one of the run. */
static const char *replaced(const char *path) {
  const char *machine = getenv("LOCKSTEP_MACHINE");
  if (machine && strcmp(path, "/dev/urandom") == 0) return machine;
  return machine && strcmp(path, "/proc/cpuinfo") == 0 ? "/dev/null" : path;
}

static FILE *opened(const char *name, const char *path, const char *mode) {
  FILE *(*next)(const char *, const char *) = (FILE * (*)(const char *, const char *)) dlsym(RTLD_NEXT, name);
  return next(replaced(path), mode);
}

FILE *fopen(const char *path, const char *mode) { return opened("fopen", path, mode); }
FILE *fopen64(const char *path, const char *mode) { return opened("fopen64", path, mode); }
