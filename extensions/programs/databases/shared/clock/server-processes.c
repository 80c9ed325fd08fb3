/*
 * Lets the simulator control the processes of a PostgreSQL server: their pids, timers, signals and data
 * files. The library is preloaded together with machine-clock.c, and maps the same machine file.
 *
 * Invariants:
 * - The server sees virtual pids, which are the same in every run. Each indexes a slot of the machine
 *   file.
 * - A process is idle only if `wakes` is not 0 and `signals` equals `heard`.
 * - The simulator delivers alarms and epoll timeouts in virtual time, except for one sleep during
 *   recovery.
 * - Data files start as links to a template, and are copied before they change, so the template stays
 *   intact.
 */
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

/* The digest of the source, which compile.ts defines. A test uses it to detect an outdated binary. */
__attribute__((used)) static const char source[] = SOURCE;

#define PROCESSES 4096

/*
 * The memory-mapped machine file, or NULL if there is none. The layout must match machine-file.ts. Times
 * are in microseconds since the Unix epoch, and 0 means that a time is not set.
 */
static volatile struct {
  int64_t now;
  uint64_t random;
  /* 1 if the disk is full, otherwise 0. */
  int64_t full;
  /* The most recently assigned virtual pid. */
  int64_t last;
  struct {
    /* The process's pid on the real machine, or 0 if the slot is free because the process has exited. */
    int64_t real;
    /* The time at which the process is due to receive SIGALRM. */
    int64_t alarm;
    /* The time at which the process's current wait times out. -1: it has no timeout. 0: it is not waiting. */
    int64_t wakes;
    /*
     * Whether another process has sent a signal to this one. 0: no. 1: yes. 2: the signal was SIGINT or
     * SIGTERM, which abort the current work. 3: the signal cancels a query, and its sender waits for the
     * reaction.
     */
    int64_t called;
    /* The number of signals that have been sent to the process. */
    int64_t signals;
    /* The value of `signals` when the process began its latest wait. */
    int64_t heard;
    /* PostgreSQL's wait event for the process's latest wait, or 0 if it is unknown. */
    int64_t event;
    /* 1 if the process has written to the write-ahead log, as every synchronous commit does. */
    int64_t logged;
  } processes[PROCESSES];
} *machine;

/*
 * This process's virtual pid. Pids are assigned in the order in which processes start, so that they are
 * the same in every run.
 */
static int self;

/* Allocates the next free virtual pid, and resets its slot. Pids wrap around, and 0 is never used. */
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

/* The reference is weak because only glibc has mallopt. */
#pragma weak mallopt

/*
 * The variable in which PostgreSQL publishes the process's wait event. It has this name since version 14.
 * The reference is weak, so its address is NULL in older versions.
 */
extern volatile uint32_t *my_wait_event_info;
#pragma weak my_wait_event_info

/* Maps the machine file and assigns this process its virtual pid, when the library is loaded. */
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
  /*
   * Keep freed memory for the next statement. Returning it to the kernel and requesting it again costs
   * more than the statement itself.
   */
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

/* Returns the real pid for a virtual pid, or 0 if there is no such process. */
static pid_t realOf(pid_t process) {
  return machine && process > 0 && process < PROCESSES ? (pid_t)machine->processes[process].real : 0;
}

/* Waits for a child and returns its virtual pid. Frees the child's slot if it has terminated. */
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

/* Whether this process, or its parent before the fork, has accepted a client connection. */
static int has_clients;

/*
 * The virtual pid of the process to which this one last sent SIGUSR1, if that process was waiting;
 * otherwise 0. It is set only in processes without clients, such as a standby's startup process.
 */
static int cancelled;

/*
 * Sends a signal to a virtual pid, and records it in the receiver's slot. The simulator needs this record
 * because a process that passes a lock to another wakes it with a signal. A negative pid names a process
 * group, whose id is the pid of its first process.
 */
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
  /*
   * A signal to the process itself does not set `called`: signal handlers send one to wake their own
   * process, at a time that depends on the real scheduler.
   */
  if (signal != 0 && at != self && machine->processes[at].called < 2) machine->processes[at].called = isEnd ? 2 : 1;
  return (int)syscall(SYS_kill, process < 0 ? -real : real, signal);
}

/*
 * Waits until the session whose query this process has cancelled is idle again, or has exited. A standby's
 * startup process cancels a query that conflicts with recovery, sleeps for 5 ms, and repeats the signal. A
 * signal that arrived while the session was aborting would also close its connection. The sleep is
 * therefore extended until the session has reacted.
 */
static void await_cancelled(void) {
  int at = cancelled;
  cancelled = 0;
  if (at == 0) return;
  machine->processes[at].called = 3;
  while (machine->processes[at].real && (!machine->processes[at].wakes || machine->processes[at].signals != machine->processes[at].heard))
    syscall(SYS_nanosleep, &(struct timespec){.tv_nsec = 500000}, NULL);
}

/* PostgreSQL sleeps with select up to version 15, and with nanosleep in later versions. */
int select(int count, fd_set *restrict reading, fd_set *restrict writing, fd_set *restrict failing, struct timeval *restrict timeout) {
  if (count == 0) await_cancelled();
  return ((__typeof__(select) *)dlsym(RTLD_NEXT, "select"))(count, reading, writing, failing, timeout);
}

int nanosleep(const struct timespec *span, struct timespec *left) {
  await_cancelled();
  return (int)syscall(SYS_nanosleep, span, left);
}

/*
 * Records the alarm in the machine file, because a kernel timer would fire in real time. The simulator
 * sends SIGALRM when the virtual clock reaches that time.
 */
int setitimer(__itimer_which_t which, const struct itimerval *restrict value, struct itimerval *restrict before) {
  if (!machine) return (int)syscall(SYS_setitimer, which, value, before);
  int64_t delay = value->it_value.tv_sec * 1000000 + value->it_value.tv_usec;
  machine->processes[self].alarm = delay > 0 ? machine->now + delay : 0;
  return 0;
}

/*
 * WAIT_TIMEOUT is the class (the high byte) of PostgreSQL's wait events for sleeping. RETRY_MS is the
 * sleep after which recovery retries a request to the checkpointer.
 */
#define WAIT_TIMEOUT 9
#define RETRY_MS 10

/*
 * Publishes the wait event and the deadline in the machine file, and then blocks without a real timeout.
 * The simulator wakes the process when the virtual clock reaches the deadline.
 */
int epoll_wait(int set, struct epoll_event *events, int most, int timeout) {
  /* Virtual time stands still during recovery, so this sleep takes real time. */
  if (!has_clients && timeout == RETRY_MS && &my_wait_event_info && *my_wait_event_info >> 24 == WAIT_TIMEOUT)
    return (int)syscall(SYS_epoll_pwait, set, events, most, timeout, NULL, 8);
  if (!machine || timeout == 0) return (int)syscall(SYS_epoll_pwait, set, events, most, timeout, NULL, 8);
  /*
   * Poll first: a process with a pending event must not appear idle, even for the duration of the system
   * call.
   */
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

/*
 * Makes the database folder that contains `path` private to the run, before a file in it changes. The
 * folders of rarely used databases start as symbolic links into the template. Such a link is replaced by a
 * real folder of hard links. No lock is needed, because no two sessions run at the same time.
 */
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

/*
 * Removes a file, but keeps the catalogue cache pg_internal.init during startup. PostgreSQL deletes the
 * cache then, because the catalogues may have changed. Here they cannot have changed, since a run's data
 * is a copy of a server that was shut down.
 */
int unlink(const char *path) {
  const char *name = strrchr(path, '/');
  if (machine && !has_clients && name && strcmp(name, "/pg_internal.init") == 0) return 0;
  ownFolder(path);
  return (int)syscall(SYS_unlinkat, AT_FDCWD, path, 0);
}

/*
 * Makes SIGKILL the parent-death signal, so that all processes exit with the postmaster, even stopped
 * ones.
 */
int prctl(int option, unsigned long one, unsigned long two, unsigned long three, unsigned long four) {
  if (machine && option == PR_SET_PDEATHSIG) one = SIGKILL;
  return (int)syscall(SYS_prctl, option, one, two, three, four);
}

/*
 * Attaches a shared memory segment and marks it for removal, so that it does not outlive the server's
 * processes.
 */
void *shmat(int segment, const void *wanted, int flags) {
  void *at = (void *)syscall(SYS_shmat, segment, wanted, flags);
  if (machine && at != (void *)-1) syscall(SYS_shmctl, segment, IPC_RMID, NULL);
  return at;
}

/*
 * Replaces a hard-linked file with a private copy (copy-on-write). A run's data files start as hard links
 * to the template's files, so this must precede any change to a file.
 */
static void own(const char *path) {
  struct stat here, there;
  ownFolder(path);
  if (!machine || stat(path, &here) || !S_ISREG(here.st_mode) || here.st_nlink < 2) return;
  int from = (int)syscall(SYS_openat, AT_FDCWD, path, O_RDONLY | O_CLOEXEC, 0);
  if (from < 0) return;
  /* Another process may be copying the same file. If it has finished first, the inodes differ. */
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

/* The descriptor of the write-ahead log file that this process opened last, or -1. */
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

/*
 * Returns whether a file may extend to the offset `end`. While the disk is full, the files of tables
 * (below base/) cannot grow. The write-ahead log still can, because the server would otherwise exit.
 */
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

/*
 * Exits without running the libraries' exit handlers, which cost more than the session itself. The kernel
 * frees the process's memory anyway.
 */
void exit(int status) {
  fflush(NULL);
  for (;;) syscall(SYS_exit_group, status);
}
