/*
 * Lets the simulator run a server with a single event loop (Redis) in rounds. Whenever the server becomes
 * idle, the library reports how much it has read and written, and blocks until the simulator starts the
 * next round. The library is preloaded before machine-clock.c, and connects to the Unix socket `loop` in
 * the server's working directory.
 *
 * Invariants:
 * - epoll_wait never waits for real time to pass. Only the simulator resumes an idle server.
 * - The byte counts cover exactly the descriptors that are registered with epoll.
 * - The server exits when it loses its connection to the simulator.
 */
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

/* The digest of the source, which compile.ts defines. A test uses it to detect an outdated binary. */
__attribute__((used)) static const char source[] = SOURCE;

/* The report that is sent whenever the server becomes idle. The layout must match redis/event-loop.ts. */
static struct {
  /* The number of times that the simulator has resumed the server. */
  int64_t rounds;
  /* The total bytes read from all connections. */
  int64_t read;
  /* The total bytes written to all connections. */
  int64_t written;
  /* The number of descriptors registered with epoll: connections, and others such as listening sockets. */
  int64_t open;
  /* The number of connections that have output waiting to be written. */
  int64_t unwritten;
  /* The milliseconds until the server's next timer, or -1 if it has none. */
  int64_t wait;
} report;

#define FILES 65536
/*
 * The flags of a descriptor: LISTENED if it is registered with epoll, and WRITTEN if that includes
 * EPOLLOUT.
 */
enum { LISTENED = 1, WRITTEN = 2 };
static char uses[FILES];

static int isConnection(int file) { return file >= 0 && file < FILES && uses[file]; }

/* Returns the socket to the simulator, and connects it on first use. Exits if the connection fails. */
static int simulator(void) {
  static int file = -1;
  struct sockaddr_un address = {AF_UNIX, "loop"};
  if (file >= 0) return file;
  file = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (connect(file, (struct sockaddr *)&address, sizeof address) != 0) syscall(SYS_exit_group, 1);
  return file;
}

/* Tracks the registered descriptors for the report. */
int epoll_ctl(int set, int operation, int file, struct epoll_event *event) {
  int now = operation == EPOLL_CTL_DEL ? 0 : LISTENED | (event->events & EPOLLOUT ? WRITTEN : 0);
  if (file >= 0 && file < FILES) {
    report.open += !!now - !!uses[file];
    report.unwritten += !!(now & WRITTEN) - !!(uses[file] & WRITTEN);
    uses[file] = (char)now;
  }
  return (int)syscall(SYS_epoll_ctl, set, operation, file, event);
}

/*
 * Returns the events that are ready. If there are none and the call would block, it sends the report and
 * waits for the simulator. When the simulator resumes the server, all input for the round has arrived and
 * the virtual clock is set.
 */
int epoll_wait(int set, struct epoll_event *events, int most, int timeout) {
  int found = (int)syscall(SYS_epoll_pwait, set, events, most, 0, NULL, 8);
  if (found != 0 || timeout == 0) return found;
  char order;
  report.wait = timeout;
  /* A failed write or read means that the simulator has exited. */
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

/*
 * Returns whether the simulated disk is full. machine-file.ts stores this flag at offset 16 of the machine
 * file.
 */
static int is_full(void) {
  int64_t full = 0;
  const char *path = getenv("LOCKSTEP_MACHINE");
  int file = path ? (int)syscall(SYS_openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC, 0) : -1;
  if (file < 0) return 0;
  if (syscall(SYS_pread64, file, &full, sizeof full, 16) < 0) full = 0;
  close(file);
  return full != 0;
}

/*
 * Counts the bytes written to connections. Any other write is taken to be to the append-only file, and
 * fails with ENOSPC while the disk is full.
 */
ssize_t write(int file, const void *from, size_t size) {
  if (!isConnection(file) && is_full()) {
    errno = ENOSPC;
    return -1;
  }
  ssize_t count = syscall(SYS_write, file, from, size);
  if (count > 0 && isConnection(file)) report.written += count;
  return count;
}

/* Syncing does nothing, because the simulated disk decides when data becomes durable. */
int fsync(int file) { return (void)file, 0; }
int fdatasync(int file) { return (void)file, 0; }

ssize_t writev(int file, const struct iovec *parts, int many) {
  ssize_t count = syscall(SYS_writev, file, parts, many);
  if (count > 0 && isConnection(file)) report.written += count;
  return count;
}

/*
 * The pid that the server sees in every run, because servers often seed their random numbers with their
 * pid. It is above Linux's maximum, so no real process has it.
 */
#define SAME 4194305

pid_t getpid(void) { return SAME; }

int kill(pid_t process, int signal) {
  return (int)syscall(SYS_kill, process == SAME ? syscall(SYS_getpid) : process, signal);
}

/*
 * Returns the path to open in place of `path`. /dev/urandom becomes the machine file, so that its bytes
 * are determined by the run. /proc/cpuinfo becomes empty, so that the server finds no CPU clock with which
 * it could bypass the virtual clock.
 */
static const char *replaced(const char *path) {
  const char *machine = getenv("LOCKSTEP_MACHINE");
  if (machine && strcmp(path, "/dev/urandom") == 0) return machine;
  return machine && strcmp(path, "/proc/cpuinfo") == 0 ? "/dev/null" : path;
}

/* Calls the C library's function `name` (fopen or fopen64) with the replaced path. */
static FILE *opened(const char *name, const char *path, const char *mode) {
  FILE *(*next)(const char *, const char *) = (FILE * (*)(const char *, const char *)) dlsym(RTLD_NEXT, name);
  return next(replaced(path), mode);
}

FILE *fopen(const char *path, const char *mode) { return opened("fopen", path, mode); }
FILE *fopen64(const char *path, const char *mode) { return opened("fopen64", path, mode); }
