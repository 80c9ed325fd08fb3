/* The server's clock. It follows the machine's from one timer to the next, so that one round can serve several timers. */
#include "runtime.h"
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/times.h>
#include <signal.h>
#include <ucontext.h>

/* The digest of this folder: a test compares it. */
__attribute__((used)) static const char source[] = SOURCE;

/* If the machine's clock is further ahead, the process was paused, and its timers fire late. */
#define MAX_CATCH_UP 25000

static int64_t now;
int hasBeenIdle;

int64_t micros(const struct timespec *time) {
  return time->tv_sec > INT32_MAX * 100L ? NEVER : time->tv_sec * 1000000 + (time->tv_nsec + 999) / 1000;
}

static int64_t machineTime(void) {
  struct timespec time;
  REAL(clock_gettime)(CLOCK_REALTIME, &time);
  return micros(&time);
}

/* A server that starts measures its clock, and would read one that stands still millions of times. So until it is first idle, each
   reading takes a microsecond, and some take two: MariaDB waits for a millisecond to end between an even reading and the next. */
static int64_t readClock(void) {
  static int readings;
  if (!hasBeenIdle) now += ++readings % 997 ? 1 : 2;
  return now;
}

/* All clocks show the same, also those of CPU time. */
int clock_gettime(clockid_t clock, struct timespec *out) {
  readClock();
  *out = (struct timespec){now / 1000000, now % 1000000 * 1000};
  return (void)clock, 0;
}

int64_t after(int64_t span) { return span == NEVER ? NEVER : now + span; }

/* Returns whether the clock has reached this time now. */
int advanceTo(int64_t time) {
  if (time <= now) return 1;
  int64_t machine = machineTime(), earliest = machine - MAX_CATCH_UP;
  if (time > machine) return 0;
  now = time > earliest ? time : earliest;
  return 1;
}

void catchUp(void) {
  int64_t machine = machineTime();
  if (machine > now) now = machine;
}

clock_t times(struct tms *spent) {
  memset(spent, 0, sizeof *spent);
  return (clock_t)(readClock() / 10000);
}

int getrusage(__rusage_who_t who, struct rusage *spent) { return (void)who, memset(spent, 0, sizeof *spent), 0; }

/* Without it, event libraries use the timeout of epoll_wait. */
int timerfd_create(int clock, int flags) { return (void)clock, (void)flags, errno = ENOSYS, -1; }

#ifdef __x86_64__
/* With LOCKSTEP_COUNTER, reading the processor's time stamp counter is a fault, and the handler supplies virtual nanoseconds. */
static int trapsCounter;

static void emulateCounter(int signal, siginfo_t *details, void *context) {
  greg_t *registers = ((ucontext_t *)context)->uc_mcontext.gregs;
  const void *instruction = (const void *)registers[REG_RIP];
  int isRdtscp = details->si_code == SI_KERNEL && memcmp(instruction, "\x0f\x01\xf9", 3) == 0;
  if (!isRdtscp && (details->si_code != SI_KERNEL || memcmp(instruction, "\x0f\x31", 2) != 0)) die("segmentation fault\n");
  uint64_t nanoseconds = (uint64_t)readClock() * 1000;
  registers[REG_RAX] = nanoseconds & 0xffffffff;
  registers[REG_RDX] = (greg_t)(nanoseconds >> 32);
  if (isRdtscp) registers[REG_RCX] = 0;
  registers[REG_RIP] += isRdtscp ? 3 : 2;
  (void)signal;
}

int sigaction(int signal, const struct sigaction *action, struct sigaction *before) {
  return REAL(sigaction)(signal, trapsCounter && signal == SIGSEGV ? NULL : action, before);
}

int pthread_sigmask(int how, const sigset_t *signals, sigset_t *before) {
  if (!signals || !trapsCounter) return REAL(pthread_sigmask)(how, signals, before);
  sigset_t others = *signals;
  sigdelset(&others, SIGSEGV);
  return REAL(pthread_sigmask)(how, &others, before);
}

static void trapCounter(void) {
  if (!getenv("LOCKSTEP_COUNTER")) return;
  sigaction(SIGSEGV, &(struct sigaction){.sa_sigaction = emulateCounter, .sa_flags = SA_SIGINFO}, NULL);
  trapsCounter = 1;
  CALL(SYS_prctl, PR_SET_TSC, PR_TSC_SIGSEGV);
}
#else
static void trapCounter(void) {}
#endif

/* Until then, machine-clock.c has not started, and an allocator that reads the clock gets 1970. */
void startClock(void) {
  now = machineTime();
  trapCounter();
}
