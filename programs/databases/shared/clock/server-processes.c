/* Lets the simulator lead the processes of a PostgreSQL server. It is preloaded beside machine-clock.c, and shares the same file. */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/prctl.h>
#include <malloc.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/select.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* The digest of this file: a test compares it. */
__attribute__((used)) static const char source[] = SOURCE;

#define PROCESSES 4096

/* machine-file.ts reads and writes the same. Times are microseconds since 1970; 0: none. */
static volatile struct {
  int64_t now;
  uint64_t random;
  int64_t full; /* 1: the disk is */
  int64_t last; /* the number of the process that began last */
  struct {
    int64_t real; /* its number on the real machine; 0: it has ended */
    int64_t alarm; /* when it is to get SIGALRM */
    int64_t wakes; /* when it is to go on after a wait; -1: when it is called */
    int64_t called; /* 1: another process has sent it a signal; 2: one that ends what it does; 3: and waits for its reaction */
    int64_t signals; /* how many it was sent */
    int64_t heard; /* and how many when it began to wait */
    int64_t event; /* what it waits for, as the server numbers it; 0: unknown */
    int64_t logged; /* 1: it has written to the log, as each commit does that is confirmed when it is durable */
  } processes[PROCESSES];
} *machine;

/* Processes are numbered in the order in which they begin, so that their numbers are the same in each run. */
static int self;

static int number(void) {
  int free = (int)machine->last;
  do free = free % (PROCESSES - 1) + 1;
  while (machine->processes[free].real);
  machine->last = free;
  machine->processes[free].alarm = machine->processes[free].wakes = machine->processes[free].called = 0;
  machine->processes[free].logged = 0;
  machine->processes[free].signals = machine->processes[free].heard = 0;
  return free;
}

/* Only glibc has it. */
#pragma weak mallopt

/* The server's own note of what its process waits for: since version 14, it has this name. */
extern volatile uint32_t *my_wait_event_info;
#pragma weak my_wait_event_info

__attribute__((constructor)) static void begin(void) {
  const char *path = getenv("LOCKSTEP_MACHINE");
  int file = path ? (int)syscall(SYS_openat, AT_FDCWD, path, O_RDWR | O_CLOEXEC, 0) : -1;
  if (file < 0) return;
  void *at = mmap(NULL, sizeof *machine, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  close(file);
  if (at == MAP_FAILED) return;
  machine = at;
  self = number();
  machine->processes[self].real = syscall(SYS_getpid);
  /* Memory that a statement has used stays for the next one. To give it back and to get it again costs more than the statement. */
  if (mallopt) {
    mallopt(M_TRIM_THRESHOLD, 1 << 28);
    mallopt(M_MMAP_THRESHOLD, 1 << 28);
    mallopt(M_TOP_PAD, 1 << 18);
  }
}

pid_t getpid(void) { return machine ? self : (pid_t)syscall(SYS_getpid); }

pid_t fork(void) {
  pid_t (*next)(void) = (pid_t(*)(void))dlsym(RTLD_NEXT, "fork");
  int child = machine ? number() : 0;
  pid_t real = next();
  if (!machine || real < 0) return real;
  if (real == 0) self = child;
  machine->processes[child].real = real == 0 ? syscall(SYS_getpid) : real;
  return real == 0 ? 0 : child;
}

static pid_t realOf(pid_t process) {
  return machine && process > 0 && process < PROCESSES ? (pid_t)machine->processes[process].real : 0;
}

pid_t waitpid(pid_t process, int *status, int options) {
  int how = 0;
  pid_t real = (pid_t)syscall(SYS_wait4, realOf(process) ? realOf(process) : process, &how, options, NULL);
  if (status) *status = how;
  if (!machine || real <= 0) return real;
  for (int at = 1; at < PROCESSES; at += 1) {
    if (machine->processes[at].real != real) continue;
    if (WIFEXITED(how) || WIFSIGNALED(how)) machine->processes[at].real = 0;
    return at;
  }
  return real;
}

/* Whether this process, or the one that has started it, has had a connection. */
static int has_clients;

/* The idle process that this one has last sent SIGUSR1, if this one has no clients; 0: none. */
static int cancelled;

/* Who gives a lock to another process wakes it by a signal. Below 0 is a group, which has the number of its first process. */
int kill(pid_t process, int signal) {
  int at = process < 0 ? -process : process;
  if (!machine || at == 0) return (int)syscall(SYS_kill, process, signal);
  pid_t real = realOf(at);
  if (real == 0) {
    errno = ESRCH;
    return -1;
  }
  if (signal == SIGUSR1 && !has_clients && &my_wait_event_info) cancelled = machine->processes[at].wakes ? at : 0;
  int isEnd = signal == SIGINT || signal == SIGTERM;
  if (signal != 0) machine->processes[at].signals += 1;
  /* A signal handler wakes its own process with another signal, at a time that depends on the real scheduler. */
  if (signal != 0 && at != self && machine->processes[at].called < 2) machine->processes[at].called = isEnd ? 2 : 1;
  return (int)syscall(SYS_kill, process < 0 ? -real : real, signal);
}

/* A standby's startup process cancels a query that conflicts with the log, sleeps for 5 ms, and repeats the signal. One that arrives
   while the session aborts would end its connection too. So that sleep lasts until the session has reacted. */
static void await_cancelled(void) {
  int at = cancelled;
  cancelled = 0;
  if (at == 0) return;
  machine->processes[at].called = 3;
  while (machine->processes[at].real && (!machine->processes[at].wakes || machine->processes[at].signals != machine->processes[at].heard))
    syscall(SYS_nanosleep, &(struct timespec){.tv_nsec = 500000}, NULL);
}

/* The server sleeps with this up to version 15, and then with nanosleep. */
int select(int count, fd_set *restrict reading, fd_set *restrict writing, fd_set *restrict failing, struct timeval *restrict timeout) {
  if (count == 0) await_cancelled();
  return ((__typeof__(select) *)dlsym(RTLD_NEXT, "select"))(count, reading, writing, failing, timeout);
}

int nanosleep(const struct timespec *span, struct timespec *left) {
  await_cancelled();
  return (int)syscall(SYS_nanosleep, span, left);
}

/* Alarms and the ends of waits would come after real time: the simulator sends them as its clock goes on. */
int setitimer(__itimer_which_t which, const struct itimerval *restrict value, struct itimerval *restrict before) {
  if (!machine) return (int)syscall(SYS_setitimer, which, value, before);
  int64_t delay = value->it_value.tv_sec * 1000000 + value->it_value.tv_usec;
  machine->processes[self].alarm = delay > 0 ? machine->now + delay : 0;
  return 0;
}

/* The first byte of the wait events for sleeping, and the sleep after which recovery retries a request to the checkpointer. */
#define WAIT_TIMEOUT 9
#define RETRY_MS 10

int epoll_wait(int set, struct epoll_event *events, int most, int timeout) {
  /* Virtual time stands still during recovery, so this sleep takes real time. */
  if (!has_clients && timeout == RETRY_MS && &my_wait_event_info && *my_wait_event_info >> 24 == WAIT_TIMEOUT)
    return (int)syscall(SYS_epoll_pwait, set, events, most, timeout, NULL, 8);
  if (!machine || timeout == 0) return (int)syscall(SYS_epoll_pwait, set, events, most, timeout, NULL, 8);
  /* A process whose event is already there must not appear idle, not even until the system call returns. */
  int64_t signals = machine->processes[self].signals;
  int found = (int)syscall(SYS_epoll_pwait, set, events, most, 0, NULL, 8);
  if (found != 0) return found;
  machine->processes[self].heard = signals;
  machine->processes[self].event = &my_wait_event_info ? *my_wait_event_info : 0;
  machine->processes[self].wakes = timeout > 0 ? machine->now + (int64_t)timeout * 1000 : -1;
  found = (int)syscall(SYS_epoll_pwait, set, events, most, -1, NULL, 8);
  machine->processes[self].wakes = 0;
  return found;
}

int accept(int socket, struct sockaddr *restrict address, socklen_t *restrict length) {
  has_clients = 1;
  return (int)syscall(SYS_accept, socket, address, length);
}

/* Databases that few runs use begin as links to their folders in the template. One becomes the run's own before it changes: then its
   files are links. No two sessions work at the same time. */
static void ownFolder(const char *path) {
  char folder[32], copy[36];
  const char *end = strrchr(path, '/');
  struct stat now;
  if (!machine || strncmp(path, "base/", 5) != 0 || end - path >= (ptrdiff_t)sizeof folder) return;
  memcpy(folder, path, (size_t)(end - path));
  folder[end - path] = 0;
  if (lstat(folder, &now) || !S_ISLNK(now.st_mode)) return;
  memcpy(stpcpy(copy, folder), "own", 4);
  DIR *from = opendir(folder);
  int to = mkdir(copy, 0700) ? -1 : (int)syscall(SYS_openat, AT_FDCWD, copy, O_RDONLY | O_DIRECTORY, 0);
  for (struct dirent *file; from && to >= 0 && (file = readdir(from));)
    if (file->d_name[0] != '.') linkat(dirfd(from), file->d_name, to, file->d_name, 0);
  if (from) closedir(from);
  if (to < 0) return;
  close(to);
  syscall(SYS_unlinkat, AT_FDCWD, folder, 0);
  rename(copy, folder);
}

/* The server removes what it remembers of its catalogues when it starts, since they may have changed. The data of a run are a copy
   of a server that was shut down, so that they have not. */
int unlink(const char *path) {
  const char *name = strrchr(path, '/');
  if (machine && !has_clients && name && strcmp(name, "/pg_internal.init") == 0) return 0;
  ownFolder(path);
  return (int)syscall(SYS_unlinkat, AT_FDCWD, path, 0);
}

/* The processes of the server end with the first one, also those that are stopped. */
int prctl(int option, unsigned long one, unsigned long two, unsigned long three, unsigned long four) {
  if (machine && option == PR_SET_PDEATHSIG) one = SIGKILL;
  return (int)syscall(SYS_prctl, option, one, two, three, four);
}

/* Nor is a segment of shared memory left when they have all ended. */
void *shmat(int segment, const void *wanted, int flags) {
  void *at = (void *)syscall(SYS_shmat, segment, wanted, flags);
  if (machine && at != (void *)-1) syscall(SYS_shmctl, segment, IPC_RMID, NULL);
  return at;
}

/* The data of a run begin as hard links to those of the template. A file becomes the run's own when it is opened for a change. */
static void own(const char *path) {
  struct stat here, there;
  ownFolder(path);
  if (!machine || stat(path, &here) || !S_ISREG(here.st_mode) || here.st_nlink < 2) return;
  int from = (int)syscall(SYS_openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC, 0);
  if (from < 0) return;
  /* Another process may be doing the same. */
  flock(from, LOCK_EX);
  if (fstat(from, &here) == 0 && stat(path, &there) == 0 && here.st_ino == there.st_ino) {
    char copy[PATH_MAX];
    size_t length = strlen(path);
    if (length + 5 < sizeof copy) {
      memcpy(copy, path, length);
      memcpy(copy + length, ".own", 5);
      int to = (int)syscall(SYS_openat, AT_FDCWD, copy, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
      ssize_t done = to < 0 ? -1 : 1;
      while (done > 0) done = syscall(SYS_sendfile, to, from, NULL, (size_t)1 << 30);
      if (to >= 0) close(to);
      if (done == 0) rename(copy, path);
    }
  }
  close(from);
}

/* The last file of the write-ahead log that this process has opened. */
static int log_file = -1;

int open(const char *path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  int mode = flags & O_CREAT ? va_arg(rest, int) : 0;
  va_end(rest);
  if ((flags & O_ACCMODE) != O_RDONLY) own(path);
  int file = (int)syscall(SYS_openat, AT_FDCWD, path, flags, mode);
  if (strncmp(path, "pg_wal/", 7) == 0) log_file = file;
  else if (file == log_file) log_file = -1;
  return file;
}

/* On a full disk, the files of tables do not grow. The log has room: without it, the server would end. */
static int has_room(int file, off_t end) {
  struct stat now;
  char link[32], path[PATH_MAX];
  if (!machine || !machine->full || fstat(file, &now) || end <= now.st_size) return 1;
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  ssize_t length = readlink(link, path, sizeof path - 1);
  path[length < 0 ? 0 : length] = 0;
  return !strstr(path, "/base/");
}

ssize_t pwrite(int file, const void *from, size_t size, off_t at) {
  if (machine && file == log_file) machine->processes[self].logged = 1;
  if (has_room(file, at + (off_t)size)) return syscall(SYS_pwrite64, file, from, size, at);
  errno = ENOSPC;
  return -1;
}

ssize_t pwritev(int file, const struct iovec *parts, int many, off_t at) {
  off_t end = at;
  for (int part = 0; part < many; part += 1) end += (off_t)parts[part].iov_len;
  if (has_room(file, end)) return syscall(SYS_pwritev, file, parts, many, at, 0);
  errno = ENOSPC;
  return -1;
}

int posix_fallocate(int file, off_t at, off_t size) {
  if (!has_room(file, at + size)) return ENOSPC;
  return syscall(SYS_fallocate, file, 0, at, size) == 0 ? 0 : errno;
}

int truncate(const char *path, off_t length) {
  own(path);
  return (int)syscall(SYS_truncate, path, length);
}

/* A session ends without the clean-up of libraries, which costs more than the session did: its memory goes with its process. */
void exit(int status) {
  fflush(NULL);
  for (;;) syscall(SYS_exit_group, status);
}
