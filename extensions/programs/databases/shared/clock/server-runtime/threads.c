/*
 * The cooperative scheduler of the server's threads. A thread runs until it would block, and then the
 * thread that has been ready the longest runs. When no thread is ready, the server is idle, and the
 * simulator decides what happens next.
 *
 * Invariants:
 * - Only one thread runs at a time. All others wait on the futex `hasTurn` of their slot.
 * - The order of threads depends only on the server's calls and the simulator's frames, never on the
 *   kernel's scheduler.
 */
#include "runtime.h"
#include <pthread.h>
#include <linux/futex.h>

#define THREADS 1024
/*
 * The number of locks that a thread may take without blocking before it is preempted. Such a thread may be
 * polling for the result of another.
 */
#define MAX_LOCKS 2000

static struct thread {
  enum { FREE, READY, WAITING } state;
  int hasTurn;
  /*
   * The sequence number of the thread's last change of state. It orders ready threads and waiters, first
   * in, first out.
   */
  int64_t since;
  /* The address of the object that the thread waits for, such as a mutex, or NULL. */
  const void *awaited;
  /* The deadline of the thread's wait, or NEVER. */
  int64_t due;
  int hasTimedOut;
  struct pollfd *files;
  nfds_t fileCount;
  pthread_t handle;
  void *(*work)(void *);
  void *argument;
  int destructorCalls;
  /* The number of locks taken since the thread last blocked. */
  int locks;
  /* The number of yields since the thread last blocked. */
  int yields;
} threads[THREADS];
static int used;
static int64_t serial;
static __thread __attribute__((tls_model("initial-exec"))) struct thread *self;
int spins;

#define EACH(name) for (struct thread *name = threads; name < threads + used; name += 1)

/* Returns whether the calling thread is managed by the scheduler. */
int isScheduled(void) { return self != NULL; }

static void ready(struct thread *thread, int hasTimedOut) {
  thread->state = READY;
  thread->since = ++serial;
  thread->hasTimedOut = hasTimedOut;
}

/*
 * Returns the thread that has waited longest for `awaited` or, if that is NULL, has been ready the
 * longest. Returns NULL if there is none.
 */
static struct thread *first(const void *awaited) {
  struct thread *found = NULL;
  EACH(each) {
    int fits = awaited ? each->state == WAITING && each->awaited == awaited : each->state == READY;
    if (fits && (!found || each->since < found->since)) found = each;
  }
  return found;
}

/* Makes up to `max` of the threads that wait for `awaited` ready, oldest first, and returns their number. */
int wake(const void *awaited, int max) {
  int count = 0;
  for (struct thread *next; self && count < max && (next = first(awaited)); count += 1) ready(next, 0);
  return count;
}

/*
 * Returns the thread to run next. If none is ready, due timers fire in the order of their deadlines,
 * before any input is handled. If there is still no work, this reports to the simulator that the server is
 * idle, and waits for a frame.
 */
static struct thread *next(void) {
  for (;;) {
    struct thread *found = first(NULL), *earliest = NULL;
    if (found) return found;
    EACH(each)
      if (each->state == WAITING && each->due != NEVER && (!earliest || each->due < earliest->due)) earliest = each;
    if (earliest && advanceTo(earliest->due)) {
      ready(earliest, 1);
      continue;
    }
    catchUp();
    EACH(each) if (each->state == WAITING && each->files && REAL(poll)(each->files, each->fileCount, 0)) ready(each, 0);
    if (first(NULL) || forwardOutput()) continue;
    hasBeenIdle = 1;
    sendFrame((struct frame){IDLE, 0, earliest ? earliest->due : -1}, NULL);
    receiveInput();
  }
}

/* Passes the turn to the next thread, which may be the calling thread itself. */
static void handOver(void) {
  struct thread *thread = next();
  __atomic_store_n(&thread->hasTurn, 1, __ATOMIC_RELEASE);
  if (thread != self) CALL(SYS_futex, &thread->hasTurn, FUTEX_WAKE_PRIVATE, 1);
}

static void awaitTurn(void) {
  while (!__atomic_load_n(&self->hasTurn, __ATOMIC_ACQUIRE)) CALL(SYS_futex, &self->hasTurn, FUTEX_WAIT_PRIVATE, 0, NULL);
  self->hasTurn = 0;
}

/*
 * Runs other threads until the calling thread is woken through `awaited`, or the time `due` is reached.
 * Returns whether the wait timed out.
 */
int await(const void *awaited, int64_t due) {
  /*
   * Another library's constructor may sleep before the scheduler has started. Its wait times out
   * immediately.
   */
  if (!used && due != NEVER) return 1;
  if (!self) die("a thread that was not started by pthread_create has to wait\n");
  int error = errno;
  self->state = WAITING;
  self->since = ++serial;
  self->awaited = awaited;
  self->due = due;
  self->locks = self->yields = 0;
  handOver();
  awaitTurn();
  errno = error;
  return self->hasTimedOut;
}

/*
 * Waits until one of the descriptors is ready, or the time `due` is reached. Returns whether the wait
 * timed out.
 */
int awaitFiles(struct pollfd *files, nfds_t count, int64_t due) {
  if (!self) return await(NULL, due);
  self->files = files;
  self->fileCount = count;
  int hasTimedOut = await(NULL, due);
  self->files = NULL;
  return hasTimedOut;
}

/*
 * The limits for a server that busy-waits. WiredTiger yields throughout its ordinary work, and a thousand
 * times before it sleeps. Therefore only one in YIELDS_PER_SWITCH yields lets another thread run. Virtual
 * time passes only after FREE_YIELDS yields without blocking, because the thread may then be waiting for
 * one that sleeps.
 */
#define YIELDS_PER_SWITCH 64
#define FREE_YIELDS 8192

/*
 * Counts `count` yields, and switches threads when a switch is due. Beyond FREE_YIELDS, it sleeps with
 * exponential backoff.
 */
static void yield(int count) {
  int yields = self->yields += count, excess = (yields - FREE_YIELDS) / YIELDS_PER_SWITCH;
  if (yields % YIELDS_PER_SWITCH >= count || (excess <= 0 && !first(NULL))) return;
  await(NULL, after(excess <= 0 ? 0 : 10 << (excess < 8 ? excess : 8)));
  self->yields = yields;
}

int sched_yield(void) {
  if (!self) return 0;
  self->state = WAITING;
  if (spins) yield(1);
  else await(NULL, after(first(NULL) ? 0 : 10));
  self->state = READY;
  return 0;
}

/* Counts a lock acquisition in a server that busy-waits, and yields after MAX_LOCKS of them. */
void preempt(void) {
  if (!spins || !self || ++self->locks < MAX_LOCKS) return;
  self->locks = 0;
  self->state = WAITING;
  yield(YIELDS_PER_SWITCH);
  self->state = READY;
}

static pthread_key_t exitKey;

/*
 * The destructor of exitKey, which removes an exiting thread from the scheduler. It must be the thread's
 * last action, so it registers itself again until the fourth and final round of destructors.
 */
static void leave(void *thread) {
  if (++self->destructorCalls < 4) {
    pthread_setspecific(exitKey, thread);
    return;
  }
  wake(self, THREADS);
  self->state = FREE;
  self = NULL;
  handOver();
}

/* Starts the clock and registers the main thread, when the library is loaded. */
__attribute__((constructor)) static void begin(void) {
  spins = getenv("LOCKSTEP_SPINS") != NULL;
  startClock();
  pthread_key_create(&exitKey, leave);
  self = &threads[used++];
  self->handle = pthread_self();
  ready(self, 0);
}

/* The start routine of every new thread. It waits for its first turn before it runs the server's function. */
static void *live(void *thread) {
  self = thread;
  awaitTurn();
  pthread_setspecific(exitKey, self);
  return self->work(self->argument);
}

int pthread_create(pthread_t *handle, const pthread_attr_t *how, void *(*work)(void *), void *argument) {
  struct thread *made = threads;
  while (made < threads + used && made->state != FREE) made += 1;
  if (!used || made == threads + THREADS) return EAGAIN;
  if (made == threads + used) used += 1;
  *made = (struct thread){.work = work, .argument = argument};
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
