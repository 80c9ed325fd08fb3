/*
 * Replaces the calls in which a thread would block: locks, condition variables, sleeps and socket I/O.
 * Each waits in the scheduler (threads.c) instead, which runs another thread.
 *
 * Invariants:
 * - These calls must not block in the kernel, because no other thread could run to unblock them.
 * - Their timeouts are measured in virtual time.
 */
#include "runtime.h"
#include <limits.h>
#include <linux/futex.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/epoll.h>
#include <sys/random.h>
#include <sys/select.h>
#include <sys/socket.h>

/* Locks, condition variables and semaphores. */

#define LOCK(name, attempt, type) \
  int name(type *lock) { \
    int error; \
    preempt(); \
    while ((error = attempt(lock)) == EBUSY) await(lock, NEVER); \
    return error; \
  }
#define UNLOCK(name, type) \
  int name(type *lock) { \
    wake(lock, INT_MAX); \
    return REAL(name)(lock); \
  }
LOCK(pthread_mutex_lock, pthread_mutex_trylock, pthread_mutex_t)
LOCK(pthread_rwlock_rdlock, pthread_rwlock_tryrdlock, pthread_rwlock_t)
LOCK(pthread_rwlock_wrlock, pthread_rwlock_trywrlock, pthread_rwlock_t)
UNLOCK(pthread_mutex_unlock, pthread_mutex_t)
UNLOCK(pthread_rwlock_unlock, pthread_rwlock_t)

/*
 * The duration in microseconds of a wait whose deadline has already passed. A server that busy-waits may
 * repeat such a wait until its clock is past the deadline, so the wait must let time advance.
 */
#define MIN_WAIT 250

static int awaitCondition(pthread_cond_t *condition, pthread_mutex_t *lock, int64_t due) {
  pthread_mutex_unlock(lock);
  int hasTimedOut = await(condition, spins && due <= after(0) ? after(MIN_WAIT) : due);
  pthread_mutex_lock(lock);
  return hasTimedOut ? ETIMEDOUT : 0;
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *lock) { return awaitCondition(condition, lock, NEVER); }

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *lock, const struct timespec *due) {
  return awaitCondition(condition, lock, micros(due));
}

int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *lock, clockid_t clock, const struct timespec *due) {
  return (void)clock, awaitCondition(condition, lock, micros(due));
}

int pthread_cond_signal(pthread_cond_t *condition) { return wake(condition, 1), 0; }
int pthread_cond_broadcast(pthread_cond_t *condition) { return wake(condition, INT_MAX), 0; }

static int awaitSemaphore(sem_t *semaphore, int64_t due) {
  while (sem_trywait(semaphore) != 0)
    if (await(semaphore, due)) return errno = ETIMEDOUT, -1;
  return 0;
}

int sem_wait(sem_t *semaphore) { return awaitSemaphore(semaphore, NEVER); }
int sem_timedwait(sem_t *semaphore, const struct timespec *due) { return awaitSemaphore(semaphore, micros(due)); }
int sem_post(sem_t *semaphore) { return wake(semaphore, INT_MAX), REAL(sem_post)(semaphore); }

/*
 * Yields while another thread runs the initialiser, since the real call would block. In glibc, the state
 * is odd during that time.
 */
int pthread_once(pthread_once_t *state, void (*work)(void)) {
  while (*state % 2 == 1) sched_yield();
  return REAL(pthread_once)(state, work);
}

static long futex(int *word, int operation, int value, const struct timespec *timeout) {
  if (operation == FUTEX_WAKE || operation == FUTEX_WAKE_BITSET) return wake(word, value);
  if (operation != FUTEX_WAIT && operation != FUTEX_WAIT_BITSET) die("the server uses a futex operation that is not simulated\n");
  if (*word != value) return errno = EAGAIN, -1;
  int64_t due = !timeout ? NEVER : operation == FUTEX_WAIT ? after(micros(timeout)) : micros(timeout);
  return await(word, due) ? (errno = ETIMEDOUT, -1) : 0;
}

/* Intercepts raw futex and getrandom system calls. InnoDB and Abseil build their own locks from futexes. */
long syscall(long call, ...) {
  long given[6];
  va_list list;
  va_start(list, call);
  for (int at = 0; at < 6; at += 1) given[at] = va_arg(list, long);
  va_end(list);
  if (isScheduled() && call == SYS_getrandom) return getrandom((void *)given[0], (size_t)given[1], 0);
  if (isScheduled() && call == SYS_futex)
    return futex((int *)given[0], (int)given[1] & FUTEX_CMD_MASK, (int)given[2], (struct timespec *)given[3]);
  return CALL(call, given[0], given[1], given[2], given[3], given[4], given[5]);
}

/* Sleep. */

static int sleepFor(int64_t span) { return await(NULL, after(span)), 0; }

int nanosleep(const struct timespec *span, struct timespec *left) { return (void)left, sleepFor(micros(span)); }
int usleep(useconds_t span) { return sleepFor(span); }
unsigned sleep(unsigned seconds) { return (unsigned)sleepFor(seconds * 1000000L); }

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time, struct timespec *left) {
  return (void)clock, (void)left, sleepFor(micros(time) - (flags & TIMER_ABSTIME ? after(0) : 0));
}

/* Input and output. */

/* Waits for up to `span` microseconds until a descriptor is ready, and returns what poll would. */
int pollFor(struct pollfd *files, nfds_t count, int64_t span) {
  int64_t due = after(span);
  for (;;) {
    int found = REAL(poll)(files, count, 0);
    if (found || span == 0) return found;
    if (awaitFiles(files, count, due)) return 0;
  }
}

int poll(struct pollfd *files, nfds_t count, int milliseconds) {
  return pollFor(files, count, milliseconds < 0 ? NEVER : milliseconds * 1000L);
}

/* The signal masks of ppoll, pselect and epoll_pwait are ignored, because a simulated server gets no signals. */
int ppoll(struct pollfd *files, nfds_t count, const struct timespec *span, const sigset_t *mask) {
  return (void)mask, pollFor(files, count, span ? micros(span) : NEVER);
}

/* The events that select waits for in each of its three sets, and those that make a descriptor ready there. */
static const short SELECTED[] = {POLLIN, POLLOUT, POLLPRI};
static const short READY[] = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};

/* Implements select with poll. */
static int selectFor(int count, fd_set *const sets[3], int64_t span) {
  if (count < 0 || count > FD_SETSIZE) return errno = EINVAL, -1;
  if (count == 0) return sleepFor(span);
  struct pollfd files[count];
  for (int file = 0; file < count; file += 1) {
    short events = 0;
    for (int set = 0; set < 3; set += 1)
      if (sets[set] && FD_ISSET(file, sets[set])) events |= SELECTED[set];
    files[file] = (struct pollfd){events ? file : -1, events, 0};
  }
  if (pollFor(files, (nfds_t)count, span) < 0) return -1;
  for (int file = 0; file < count; file += 1)
    if (files[file].revents & POLLNVAL) return errno = EBADF, -1;
  int found = 0;
  for (int file = 0; file < count; file += 1)
    for (int set = 0; set < 3; set += 1) {
      if (!(files[file].events & SELECTED[set])) continue;
      if (files[file].revents & READY[set]) found += 1;
      else FD_CLR(file, sets[set]);
    }
  return found;
}

/* As on Linux, `span` is set to the time that was left. */
int select(int count, fd_set *reading, fd_set *writing, fd_set *failing, struct timeval *span) {
  int64_t length = span ? micros(&(struct timespec){span->tv_sec, span->tv_usec * 1000}) : NEVER, due = after(length);
  int found = selectFor(count, (fd_set *[]){reading, writing, failing}, length);
  int64_t left = due > after(0) ? due - after(0) : 0;
  if (length != NEVER) *span = (struct timeval){left / 1000000, left % 1000000};
  return found;
}

int pselect(int count, fd_set *reading, fd_set *writing, fd_set *failing, const struct timespec *span, const sigset_t *mask) {
  return (void)mask, selectFor(count, (fd_set *[]){reading, writing, failing}, span ? micros(span) : NEVER);
}

int __poll_chk(struct pollfd *files, nfds_t count, int milliseconds, size_t size) {
  return (void)size, poll(files, count, milliseconds);
}

/*
 * The number of consecutive empty polls with a zero timeout at which a thread waits for up to MIN_WAIT. An
 * event loop polls in this way while its next timer is less than a millisecond away, so time must advance.
 */
#define MAX_EMPTY_POLLS 3

int epoll_wait(int set, struct epoll_event *events, int max, int milliseconds) {
  static __thread __attribute__((tls_model("initial-exec"))) int emptyPolls;
  int found = REAL(epoll_wait)(set, events, max, 0);
  if (found || (milliseconds == 0 && ++emptyPolls < MAX_EMPTY_POLLS)) return emptyPolls *= !found, found;
  emptyPolls = 0;
  awaitFiles(&(struct pollfd){set, POLLIN, 0}, 1, milliseconds < 0 ? NEVER : after(milliseconds ? milliseconds * 1000L : MIN_WAIT));
  return REAL(epoll_wait)(set, events, max, 0);
}

int epoll_pwait(int set, struct epoll_event *events, int max, int milliseconds, const sigset_t *mask) {
  return (void)mask, epoll_wait(set, events, max, milliseconds);
}

/*
 * Returns whether a failed socket call should be retried. If the call would have blocked on a blocking
 * socket, this first waits until the socket is ready for `event`. After the socket's timeout, the call fails
 * with EAGAIN.
 */
static int becomesReady(int file, int flags, short event) {
  if (errno != EAGAIN || flags & MSG_DONTWAIT || fcntl(file, F_GETFL) & O_NONBLOCK) return 0;
  return pollFor(&(struct pollfd){file, event, 0}, 1, timeoutOf(file, event)) > 0;
}

/*
 * The body of a blocking socket call. It makes the call without blocking, and waits in the scheduler
 * between attempts.
 */
#define BLOCKING(name, event, ...) \
  ssize_t count; \
  while ((count = REAL(name)(file, __VA_ARGS__, flags | MSG_DONTWAIT)) < 0 && becomesReady(file, flags, event)) continue; \
  return count;

ssize_t recv(int file, void *into, size_t size, int flags) { BLOCKING(recv, POLLIN, into, size) }
ssize_t send(int file, const void *from, size_t size, int flags) { BLOCKING(send, POLLOUT, from, size) }
ssize_t recvmsg(int file, struct msghdr *message, int flags) { BLOCKING(recvmsg, POLLIN, message) }
ssize_t sendmsg(int file, const struct msghdr *message, int flags) { BLOCKING(sendmsg, POLLOUT, message) }

ssize_t __recv_chk(int file, void *into, size_t size, size_t room, int flags) { return (void)room, recv(file, into, size, flags); }
