/* Lets the threads of a server work one at a time, in an order that follows from what they do, and by the clock of the machine.
   A thread goes on until it would wait; then the one works that has been ready the longest. When none is, the simulator decides
   what happens next. It is preloaded before machine-clock.c. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/times.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

/* The digest of this file: a test compares it. */
__attribute__((used)) static const char source[] = SOURCE;

/* The function of the C library that has this name. */
#define REAL(name) \
  ({ \
    static __typeof__(name) *real; \
    if (!real) real = (__typeof__(name) *)dlsym(RTLD_NEXT, #name); \
    real; \
  })
#define CALL(...) REAL(syscall)(__VA_ARGS__)

#define NEVER INT64_MAX
#define THREADS 1024

static struct thread {
  enum { FREE, READY, WAITING } state;
  int hasTurn;
  int64_t since; /* its place among those that are ready, or that wait for the same */
  const void *awaited;
  int64_t due; /* microseconds since 1970 */
  int isLate; /* whether its time was over first */
  struct pollfd *files;
  nfds_t fileCount;
  pthread_t handle;
  void *(*work)(void *);
  void *argument;
  int farewells;
} threads[THREADS];
static int used;
static int64_t serial;
static __thread __attribute__((tls_model("initial-exec"))) struct thread *self;

#define EACH(name) for (struct thread *name = threads; name < threads + used; name += 1)

static int64_t micros(const struct timespec *time) {
  return time->tv_sec > INT32_MAX * 100L ? NEVER : time->tv_sec * 1000000 + (time->tv_nsec + 999) / 1000;
}

/* A server that starts measures its clock, and would look ten million times at one that stands still. So each look takes a little
   while until it first comes to rest; the clock of the machine catches up later. */
static int hasRested;

int clock_gettime(clockid_t clock, struct timespec *out) {
  static int64_t latest;
  int error = REAL(clock_gettime)(clock, out);
  if (error || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID) return error;
  latest = micros(out) > latest ? micros(out) : latest + !hasRested;
  *out = (struct timespec){latest / 1000000, latest % 1000000 * 1000};
  return 0;
}

static int64_t after(int64_t span) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  return span == NEVER ? NEVER : micros(&now) + span;
}

/* It measures this one, too, which counts hundredths of a second. */
clock_t times(struct tms *spent) {
  memset(spent, 0, sizeof *spent);
  return (clock_t)(after(0) / 10000);
}

static void ready(struct thread *thread, int isLate) {
  thread->state = READY;
  thread->since = ++serial;
  thread->isLate = isLate;
}

/* The first of those that are ready, or that wait for this. */
static struct thread *first(const void *awaited) {
  struct thread *found = NULL;
  EACH(each) {
    int fits = awaited ? each->state == WAITING && each->awaited == awaited : each->state == READY;
    if (fits && (!found || each->since < found->since)) found = each;
  }
  return found;
}

static int wake(const void *awaited, int most) {
  int count = 0;
  for (struct thread *next; self && count < most && (next = first(awaited)); count += 1) ready(next, 0);
  return count;
}

/* The clients are here, and not in the simulator: so nothing is under way when the server has come to rest. */

/* server-threads.ts reads and writes the same. */
struct frame {
  enum { CONNECT, DATA, CLOSE, REST } kind;
  int client;
  int64_t value; /* of DATA, how many bytes follow; of REST, when the server goes on by itself, or -1 */
};

#define CLIENTS 1024
static int clients[CLIENTS]; /* 0: none */
static char bytes[65536];

static _Noreturn void end(const char *why) {
  if (why) fputs(why, stderr);
  for (;;) CALL(SYS_exit_group, 1);
}

/* A connection to the socket that is named as the file of the machine, with another ending; -1: nothing listens there. */
static int connection(const char *ending, int flags) {
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  snprintf(address.sun_path, sizeof address.sun_path, "%s.%s", getenv("LOCKSTEP_MACHINE"), ending);
  int file = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | flags, 0);
  if (connect(file, (struct sockaddr *)&address, sizeof address) == 0) return file;
  close(file);
  return -1;
}

/* Reads from the simulator, or writes to it. The server ends with it. */
static void carry(long call, void *data, int64_t size) {
  static int simulator;
  if (!simulator) simulator = connection("rounds", 0);
  for (long done = 0, count; done < size; done += count) {
    count = CALL(call, simulator, (char *)data + done, size - done);
    if (count < 0 && errno == EINTR) count = 0;
    else if (count <= 0) end(NULL);
  }
}

static void tell(struct frame frame) {
  carry(SYS_write, &frame, sizeof frame);
  if (frame.kind == DATA) carry(SYS_write, bytes, frame.value);
}

static void hangUp(int client) {
  if (clients[client] > 0) close(clients[client]);
  clients[client] = 0;
}

/* Passes on what the server has written. Returns whether there was anything. */
static int passOn(void) {
  int found = 0;
  for (int client = 0; client < CLIENTS; client += 1) {
    while (clients[client]) {
      long count = CALL(SYS_read, clients[client], bytes, sizeof bytes);
      if (count < 0 && errno == EAGAIN) break;
      found = 1;
      tell((struct frame){count > 0 ? DATA : CLOSE, client, count});
      if (count <= 0) hangUp(client);
    }
  }
  return found;
}

static void obey(void) {
  struct frame order;
  carry(SYS_read, &order, sizeof order);
  if (order.kind == CONNECT) clients[order.client] = connection("socket", SOCK_NONBLOCK);
  if (order.kind == CLOSE) hangUp(order.client);
  if (order.kind != DATA) return;
  carry(SYS_read, bytes, order.value);
  long count = REAL(send)(clients[order.client], bytes, (size_t)order.value, MSG_NOSIGNAL);
  if (count < 0 ? errno == EAGAIN : count < order.value) end("a client sends more than a session that waits can hold\n");
}

/* The thread that works next. What is due comes before what has arrived, in the order of its times. */
static struct thread *next(void) {
  for (;;) {
    struct thread *found = first(NULL), *earliest = NULL;
    if (found) return found;
    EACH(each)
      if (each->state == WAITING && each->due != NEVER && (!earliest || each->due < earliest->due)) earliest = each;
    if (earliest && earliest->due <= after(0)) {
      ready(earliest, 1);
      continue;
    }
    EACH(each) if (each->state == WAITING && each->files && REAL(poll)(each->files, each->fileCount, 0)) ready(each, 0);
    if (first(NULL) || passOn()) continue;
    hasRested = 1;
    tell((struct frame){REST, 0, earliest ? earliest->due : -1});
    obey();
  }
}

static void handOver(void) {
  struct thread *thread = next();
  __atomic_store_n(&thread->hasTurn, 1, __ATOMIC_RELEASE);
  if (thread != self) CALL(SYS_futex, &thread->hasTurn, FUTEX_WAKE_PRIVATE, 1);
}

static void awaitTurn(void) {
  while (!__atomic_load_n(&self->hasTurn, __ATOMIC_ACQUIRE)) CALL(SYS_futex, &self->hasTurn, FUTEX_WAIT_PRIVATE, 0, NULL);
  self->hasTurn = 0;
}

/* Lets others work until this thread is woken, or its time is over. Returns whether it is. */
static int await(const void *awaited, int64_t due) {
  if (!self) end("a thread that Lockstep has not seen begin has to wait\n");
  int error = errno;
  self->state = WAITING;
  self->since = ++serial;
  self->awaited = awaited;
  self->due = due;
  handOver();
  awaitTurn();
  errno = error;
  return self->isLate;
}

/* The lives of threads. */

static pthread_key_t farewell;

/* The last thing that a thread does: it asks to be called again until all others have cleared up after it. */
static void leave(void *thread) {
  if (++self->farewells < 4) {
    pthread_setspecific(farewell, thread);
    return;
  }
  wake(self, THREADS);
  self->state = FREE;
  self = NULL;
  handOver();
}

__attribute__((constructor)) static void begin(void) {
  pthread_key_create(&farewell, leave);
  self = &threads[used++];
  self->handle = pthread_self();
  ready(self, 0);
}

static void *live(void *thread) {
  self = thread;
  awaitTurn();
  pthread_setspecific(farewell, self);
  return self->work(self->argument);
}

int pthread_create(pthread_t *handle, const pthread_attr_t *how, void *(*work)(void *), void *argument) {
  struct thread *made = threads;
  while (made < threads + used && made->state != FREE) made += 1;
  if (made == threads + THREADS) return EAGAIN;
  if (made == threads + used) used += 1;
  made->work = work;
  made->argument = argument;
  made->farewells = 0;
  int error = REAL(pthread_create)(handle, how, live, made);
  if (error) return error;
  made->handle = *handle;
  ready(made, 0);
  return 0;
}

int pthread_join(pthread_t handle, void **result) {
  EACH(each) if (each->state != FREE && each->handle == handle) await(each, NEVER);
  return REAL(pthread_join)(handle, result);
}

/* Locks and conditions. */

#define LOCK(name, attempt, type) \
  int name(type *lock) { \
    int error; \
    while ((error = attempt(lock)) == EBUSY) await(lock, NEVER); \
    return error; \
  }
#define UNLOCK(name, type) \
  int name(type *lock) { \
    wake(lock, THREADS); \
    return REAL(name)(lock); \
  }
LOCK(pthread_mutex_lock, pthread_mutex_trylock, pthread_mutex_t)
LOCK(pthread_rwlock_rdlock, pthread_rwlock_tryrdlock, pthread_rwlock_t)
LOCK(pthread_rwlock_wrlock, pthread_rwlock_trywrlock, pthread_rwlock_t)
UNLOCK(pthread_mutex_unlock, pthread_mutex_t)
UNLOCK(pthread_rwlock_unlock, pthread_rwlock_t)

static int awaitCondition(pthread_cond_t *condition, pthread_mutex_t *lock, int64_t due) {
  pthread_mutex_unlock(lock);
  int isLate = await(condition, due);
  pthread_mutex_lock(lock);
  return isLate ? ETIMEDOUT : 0;
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *lock) { return awaitCondition(condition, lock, NEVER); }

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *lock, const struct timespec *due) {
  return awaitCondition(condition, lock, micros(due));
}

/* All clocks of the machine show the same. */
int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *lock, clockid_t clock, const struct timespec *due) {
  return (void)clock, awaitCondition(condition, lock, micros(due));
}

int pthread_cond_signal(pthread_cond_t *condition) { return wake(condition, 1), 0; }
int pthread_cond_broadcast(pthread_cond_t *condition) { return wake(condition, THREADS), 0; }

/* InnoDB makes locks of its own from the futexes of Linux. */
long syscall(long call, ...) {
  long given[6];
  va_list list;
  va_start(list, call);
  for (int at = 0; at < 6; at += 1) given[at] = va_arg(list, long);
  va_end(list);
  if (call != SYS_futex || !self) return CALL(call, given[0], given[1], given[2], given[3], given[4], given[5]);
  int *word = (int *)given[0], operation = (int)given[1] & FUTEX_CMD_MASK, value = (int)given[2];
  if (operation == FUTEX_WAKE) return wake(word, value);
  if (operation != FUTEX_WAIT) end("the server uses a kind of futex that Lockstep does not know\n");
  if (*word != value) return errno = EAGAIN, -1;
  return await(word, given[3] ? after(micros((struct timespec *)given[3])) : NEVER) ? (errno = ETIMEDOUT, -1) : 0;
}

/* Waits for time to pass. */

static int rest(int64_t span) { return await(NULL, after(span)), 0; }

int nanosleep(const struct timespec *span, struct timespec *left) { return (void)left, rest(micros(span)); }
int usleep(useconds_t span) { return rest(span); }
unsigned sleep(unsigned seconds) { return (unsigned)rest(seconds * 1000000L); }

int select(int count, fd_set *reading, fd_set *writing, fd_set *failing, struct timeval *span) {
  if (count > 0 || !span) return REAL(select)(count, reading, writing, failing, span);
  return rest(span->tv_sec * 1000000 + span->tv_usec);
}

/* A thread that does so in a loop may wait for one that sleeps, so time has to pass if no other is ready. */
int sched_yield(void) {
  self->state = WAITING;
  return rest(first(NULL) ? 0 : 10);
}

/* Waits for connections. */

int poll(struct pollfd *files, nfds_t count, int milliseconds) {
  int64_t due = milliseconds < 0 ? NEVER : after(milliseconds * 1000L);
  for (;;) {
    int found = REAL(poll)(files, count, 0);
    if (found || milliseconds == 0) return found;
    self->files = files;
    self->fileCount = count;
    int isLate = await(NULL, due);
    self->files = NULL;
    if (isLate) return 0;
  }
}

int __poll_chk(struct pollfd *files, nfds_t count, int milliseconds, size_t size) {
  return (void)size, poll(files, count, milliseconds);
}

/* Whether a call that has found a connection not ready is to be made again: it is ready then. */
static int awaitsFile(int file, int flags, short event) {
  if (errno != EAGAIN || flags & MSG_DONTWAIT || fcntl(file, F_GETFL) & O_NONBLOCK) return 0;
  return poll(&(struct pollfd){file, event, 0}, 1, -1) > 0;
}

ssize_t recv(int file, void *into, size_t size, int flags) {
  ssize_t count;
  while ((count = REAL(recv)(file, into, size, flags | MSG_DONTWAIT)) < 0 && awaitsFile(file, flags, POLLIN)) continue;
  return count;
}

ssize_t send(int file, const void *from, size_t size, int flags) {
  ssize_t count;
  while ((count = REAL(send)(file, from, size, flags | MSG_DONTWAIT)) < 0 && awaitsFile(file, flags, POLLOUT)) continue;
  return count;
}

/* Signals: one thread waits for them, and hears only those that the server sends itself when it shuts down. */

static int signalled;

int sigwaitinfo(const sigset_t *signals, siginfo_t *details) {
  while (!signalled) await(&signalled, NEVER);
  int signal = signalled;
  signalled = 0;
  if (details) memset(details, 0, sizeof *details);
  return (void)signals, signal;
}

static int raised(int signal) {
  /* A server that has failed is to end. */
  if (signal != SIGTERM && signal != 0) end(NULL);
  signalled = signal;
  return wake(&signalled, 1), 0;
}

int pthread_kill(pthread_t thread, int signal) { return (void)thread, raised(signal); }
int kill(pid_t process, int signal) { return (void)process, raised(signal); }

/* Nothing is known of the real machine. */

pid_t getpid(void) { return 4194305; }
int get_nprocs(void) { return 1; }

long sysconf(int name) { return name == _SC_NPROCESSORS_ONLN || name == _SC_NPROCESSORS_CONF ? 1 : REAL(sysconf)(name); }

int gethostname(char *name, size_t size) { return snprintf(name, size, "localhost"), 0; }

/* UUID() would have the address of a network card in it. */
int ioctl(int file, unsigned long request, ...) {
  va_list list;
  va_start(list, request);
  void *argument = va_arg(list, void *);
  va_end(list);
  return request == SIOCGIFHWADDR ? (errno = ENODEV, -1) : REAL(ioctl)(file, request, argument);
}

/* What is written is kept: only the process is ended. */
int fsync(int file) { return (void)file, 0; }
int fdatasync(int file) { return (void)file, 0; }
