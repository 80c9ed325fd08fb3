/* The scheduler. A thread runs until it would block; then the one runs that has been ready the longest. When none is ready, the
   server is idle, and the simulator decides what happens next. */
#include "runtime.h"
#include <pthread.h>
#include <linux/futex.h>

#define THREADS 1024
/* A thread that takes so many locks without blocking may be polling for the work of another. */
#define MAX_LOCKS 2000

static struct thread {
  enum { FREE, READY, WAITING } state;
  int hasTurn;
  int64_t since; /* its place among those that are ready, or that wait for the same */
  const void *awaited;
  int64_t due;
  int hasTimedOut;
  struct pollfd *files;
  nfds_t fileCount;
  pthread_t handle;
  void *(*work)(void *);
  void *argument;
  int destructorCalls;
  int locks; /* taken since it last blocked */
  int yields; /* since it last blocked */
} threads[THREADS];
static int used;
static int64_t serial;
static __thread __attribute__((tls_model("initial-exec"))) struct thread *self;
int spins;

#define EACH(name) for (struct thread *name = threads; name < threads + used; name += 1)

int isScheduled(void) { return self != NULL; }

static void ready(struct thread *thread, int hasTimedOut) {
  thread->state = READY;
  thread->since = ++serial;
  thread->hasTimedOut = hasTimedOut;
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

int wake(const void *awaited, int max) {
  int count = 0;
  for (struct thread *next; self && count < max && (next = first(awaited)); count += 1) ready(next, 0);
  return count;
}

/* The thread that runs next. Timers come before input, in the order of their times. */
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

static void handOver(void) {
  struct thread *thread = next();
  __atomic_store_n(&thread->hasTurn, 1, __ATOMIC_RELEASE);
  if (thread != self) CALL(SYS_futex, &thread->hasTurn, FUTEX_WAKE_PRIVATE, 1);
}

static void awaitTurn(void) {
  while (!__atomic_load_n(&self->hasTurn, __ATOMIC_ACQUIRE)) CALL(SYS_futex, &self->hasTurn, FUTEX_WAIT_PRIVATE, 0, NULL);
  self->hasTurn = 0;
}

/* Lets others run until this thread is woken or times out. Returns whether it has timed out. */
int await(const void *awaited, int64_t due) {
  /* A library's constructor sleeps. */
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

int awaitFiles(struct pollfd *files, nfds_t count, int64_t due) {
  if (!self) return await(NULL, due);
  self->files = files;
  self->fileCount = count;
  int hasTimedOut = await(NULL, due);
  self->files = NULL;
  return hasTimedOut;
}

/* WiredTiger yields all through its ordinary work, and a thousand times before it sleeps. So few yields let another thread run, and
   only a thread that keeps yielding lets time pass: it may wait for one that sleeps. */
#define YIELDS_PER_SWITCH 64
#define FREE_YIELDS 8192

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

void preempt(void) {
  if (!spins || !self || ++self->locks < MAX_LOCKS) return;
  self->locks = 0;
  self->state = WAITING;
  yield(YIELDS_PER_SWITCH);
  self->state = READY;
}

static pthread_key_t exitKey;

/* The last thing that a thread does: it asks to be called again until all other destructors have run. */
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

__attribute__((constructor)) static void begin(void) {
  spins = getenv("LOCKSTEP_SPINS") != NULL;
  startClock();
  pthread_key_create(&exitKey, leave);
  self = &threads[used++];
  self->handle = pthread_self();
  ready(self, 0);
}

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
