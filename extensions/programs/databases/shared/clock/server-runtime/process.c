/*
 * Simulates the server's pids, signals and child processes.
 *
 * Invariants:
 * - The server and its children have the same pids in every run.
 * - kill and pthread_kill never send a real signal.
 * - A child never runs concurrently with its parent.
 */
#include "runtime.h"
#include <signal.h>
#include <sys/wait.h>

/* These pids are above Linux's maximum, so no real process has them. */
#define OWN_PID 4194305
#define CHILD_PID 4194306

pid_t getpid(void) { return OWN_PID; }

/*
 * The pending signal, or 0. One thread of the server waits for signals, and receives only those that the
 * server sends to itself when it shuts down.
 */
static int pending;

int sigwaitinfo(const sigset_t *signals, siginfo_t *details) {
  while (!pending) await(&pending, NEVER);
  int signal = pending;
  pending = 0;
  if (details) memset(details, 0, sizeof *details);
  return (void)signals, signal;
}

int sigwait(const sigset_t *signals, int *signal) { return *signal = sigwaitinfo(signals, NULL), 0; }

static int signalSelf(int signal) {
  /* Any signal other than SIGTERM or the probe 0 is taken to mean that the server has failed, so it exits. */
  if (signal != SIGTERM && signal != 0) die(NULL);
  pending = signal;
  return wake(&pending, 1), 0;
}

int pthread_kill(pthread_t thread, int signal) { return (void)thread, signalSelf(signal); }
int kill(pid_t process, int signal) { return process == CHILD_PID ? 0 : signalSelf(signal); }

/*
 * Forks, and runs the child to completion before the parent continues. This is sufficient for a child that
 * writes a snapshot to a file.
 */
pid_t fork(void) {
  siginfo_t details;
  pid_t child = REAL(fork)();
  if (child == 0) forgetSockets();
  if (child <= 0) return child;
  while (waitid(P_PID, (id_t)child, &details, WEXITED | WNOWAIT) < 0 && errno == EINTR) continue;
  return CHILD_PID;
}

pid_t waitpid(pid_t process, int *status, int options) {
  long ended = CALL(SYS_wait4, -1, status, options, NULL);
  return (void)process, ended > 0 ? CHILD_PID : (pid_t)ended;
}

pid_t wait3(int *status, int options, struct rusage *spent) { return (void)spent, waitpid(-1, status, options); }
