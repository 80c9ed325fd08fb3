/*
 * The server's virtual clock. It follows the machine's clock in steps from one timer to the next, so that
 * several timers can fire in one round, each at its own time.
 *
 * Invariants:
 * - The clock never goes backwards.
 * - After startup, only the scheduler advances the clock, and never beyond the machine's time.
 */
#include "runtime.h"
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/times.h>
#include <signal.h>
#include <ucontext.h>

/* The digest of the source, which compile.ts defines. A test uses it to detect an outdated binary. */
__attribute__((used)) static const char source[] = SOURCE;

/*
 * The maximum lag behind the machine's clock at which a timer still fires at its own time, in
 * microseconds. A greater lag means that the process was paused, so its timers fire late.
 */
#define MAX_CATCH_UP 25000

static int64_t now;
int hasBeenIdle;

/* Converts a timespec to microseconds, rounding up. Returns NEVER for a time in the very distant future. */
int64_t micros(const struct timespec *time) {
  return time->tv_sec > INT32_MAX * 100L ? NEVER : time->tv_sec * 1000000 + (time->tv_nsec + 999) / 1000;
}

/* Returns the simulated machine's time, which machine-clock.c provides. */
static int64_t machineTime(void) {
  struct timespec time;
  REAL(clock_gettime)(CLOCK_REALTIME, &time);
  return micros(&time);
}

/*
 * Returns the current time. A starting server calibrates its clock, and would read a frozen one millions
 * of times. Until the server is first idle, each read therefore advances the clock by 1 microsecond. Every
 * 997th read advances it by 2, because MariaDB waits for a millisecond boundary to fall between an
 * even-numbered read and the next one.
 */
static int64_t readClock(void) {
  static int readings;
  if (!hasBeenIdle) now += ++readings % 997 ? 1 : 2;
  return now;
}

/* All clocks show the same time, including the CPU-time clocks. */
int clock_gettime(clockid_t clock, struct timespec *out) {
  readClock();
  *out = (struct timespec){now / 1000000, now % 1000000 * 1000};
  return (void)clock, 0;
}

/* Returns the time `span` microseconds from now, or NEVER if the span is NEVER. */
int64_t after(int64_t span) { return span == NEVER ? NEVER : now + span; }

/*
 * Advances the clock to a timer's deadline, unless that is later than the machine's time. Returns whether
 * the deadline has been reached.
 */
int advanceTo(int64_t time) {
  if (time <= now) return 1;
  int64_t machine = machineTime(), earliest = machine - MAX_CATCH_UP;
  if (time > machine) return 0;
  now = time > earliest ? time : earliest;
  return 1;
}

/* Advances the clock to the machine's time. */
void catchUp(void) {
  int64_t machine = machineTime();
  if (machine > now) now = machine;
}

clock_t times(struct tms *spent) {
  memset(spent, 0, sizeof *spent);
  return (clock_t)(readClock() / 10000);
}

int getrusage(__rusage_who_t who, struct rusage *spent) { return (void)who, memset(spent, 0, sizeof *spent), 0; }

/* Reports timerfd as unavailable, so that event libraries fall back to the timeout of epoll_wait. */
int timerfd_create(int clock, int flags) { return (void)clock, (void)flags, errno = ENOSYS, -1; }

#ifdef __x86_64__
/*
 * Whether reads of the CPU's time stamp counter are trapped, which LOCKSTEP_COUNTER enables. RDTSC and
 * RDTSCP then raise SIGSEGV, and the handler emulates them with the virtual time in nanoseconds.
 */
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

/* While the counter is trapped, the server can neither replace the SIGSEGV handler nor block that signal. */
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

/*
 * Initialises the clock from the machine's. This cannot happen before machine-clock.c has been
 * initialised, so a memory allocator that reads the clock earlier gets a time in 1970.
 */
void startClock(void) {
  now = machineTime();
  trapCounter();
}
